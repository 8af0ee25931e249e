#include "gui/scene/queries/invariant_status.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/invariant_catalog.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/program_lights.h"
#include "narration/plain_names.h"

namespace orrery::scene {
namespace {

using State = CheckStatus::State;

constexpr std::int64_t kSmallHistory = 1'000;  // revisions
constexpr std::size_t kSmallCalls = 1'000;
constexpr std::size_t kSmallIndex = 2'000;  // keys
constexpr std::size_t kSmallStreams = 1'000;

// The invariants of a settled world read every key and watch, at every step of an idle cluster.
bool is_small(const sim::World& world) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    if (memory->store.current_revision() > kSmallHistory ||
        memory->store.index().size() > kSmallIndex || memory->streams.size() > kSmallStreams) {
      return false;
    }
  }
  return std::ranges::all_of(world.clients(), [](const auto& client) {
    return client.second->calls().size() <= kSmallCalls;
  });
}

// The invariants that always have a status light.
struct ListedInvariant {
  const char* name;
  bool at_rest = false;    // checked only in a settled world
  bool repairable = true;  // it may hold again
};

constexpr std::array kLit{
    ListedInvariant{"CiCoupled"_invariant},
    ListedInvariant{"AuthRevEq"_invariant},
    ListedInvariant{"StateEq"_invariant},
    ListedInvariant{"RevMonotone"_invariant},
    ListedInvariant{"WatchResumable"_invariant},
    ListedInvariant{.name = "MembersAgree"_invariant, .at_rest = true},
    ListedInvariant{.name = "AcknowledgedWriteSurvives"_invariant, .at_rest = true},
    ListedInvariant{.name = "ReadsTellTheTruth"_invariant, .at_rest = true},
    ListedInvariant{.name = "LinearizableReads"_invariant, .at_rest = true},
    ListedInvariant{.name = "NothingWithoutPermission"_invariant, .repairable = false},
    ListedInvariant{.name = "LeaseNeverEarly"_invariant, .repairable = false},
};

// Lights of their own say the same of every moment: cluster_checks.cc.
constexpr std::array<std::string_view, 7> kCheckedElsewhere{
    "Election Safety"_invariant,      "Log Matching"_invariant,    "Leader Completeness"_invariant,
    "State Machine Safety"_invariant, "OrderOfProgress"_invariant, "HashesAgree"_invariant,
    "AgendaMatchesState"_invariant};

// The findings for one invariant.
struct FoundOf {
  std::vector<const Violation*> now;
  std::vector<const script::Finding*> steps;
};

FoundOf gather_invariant(const script::Report& report, std::string_view invariant) {
  FoundOf out;
  for (const Violations* some : {&report.standing, &report.at_rest}) {
    for (const Violation& one : *some) {
      if (one.invariant == invariant) out.now.push_back(&one);
    }
  }
  for (const script::Finding& one : report.steps) {
    if (one.what.invariant == invariant) out.steps.push_back(&one);
  }
  return out;
}

void update_status(CheckStatus& status, const FoundOf& found, bool repairable) {
  if (!found.steps.empty()) status.since = found.steps.front()->position;
  if (!found.now.empty()) {
    status.state = State::Broken;
    status.sentence = found.now.front()->sentence;
    if (found.now.size() > 1) status.sentence += text("; and {} more", found.now.size() - 1);
  } else if (!found.steps.empty()) {
    status.state = repairable ? State::Healed : State::Broken;
    status.sentence = found.steps.front()->what.sentence;
  }
}

// A lost write may reappear on every member at a different revision, but the response to its client is still wrong.
void check_kept(CheckStatus& status, const sim::World& world) {
  if (status.state != State::Broken || !every_write_is_kept(world)) return;
  status.state = State::Healed;
  status.sentence =
      "every acknowledged write is on every member, but some are stored at a different revision "
      "than the one returned to the client";
}

CheckStatus status_named(std::string_view invariant) {
  CheckStatus out = unlit(invariant);
  out.invariant = invariant;
  return out;
}

CheckStatus status_of(const ListedInvariant& invariant, const script::Report& report,
                      const sim::World& world) {
  CheckStatus out = status_named(invariant.name);
  update_status(out, gather_invariant(report, invariant.name), invariant.repairable);
  if (out.state == State::Holds && invariant.at_rest && !report.settled) {
    out.state = State::Unknown;
    out.sentence = is_small(world) ? "checked when all members are up and idle"
                                   : "checked on request in a run this large";
    out.check_command = "show violations";
  }
  if (out.invariant == "AcknowledgedWriteSurvives") check_kept(out, world);
  return out;
}

bool has_status_indicator(std::string_view invariant) {
  return std::ranges::find(kLit, invariant, &ListedInvariant::name) != kLit.end() ||
         std::ranges::find(kCheckedElsewhere, invariant) != kCheckedElsewhere.end();
}

void mark_unchecked(CheckStatus& status) {
  status.state = State::Unknown;
  status.sentence = "not checked yet";
  status.check_command = "show violations";
}

// Invariants that are rarely violated are listed only when they are.
void add_others(const script::Report& report, std::vector<CheckStatus>& out) {
  const auto add = [&](const std::string& invariant) {
    const auto known = std::ranges::any_of(
        out, [&](const CheckStatus& one) { return one.invariant == invariant; });
    if (known || has_status_indicator(invariant)) return;
    CheckStatus status = status_named(invariant);
    update_status(status, gather_invariant(report, invariant), false);
    out.push_back(std::move(status));
  };
  for (const script::Finding& one : report.steps) add(one.what.invariant);
  for (const Violation& one : report.at_rest) add(one.invariant);
}

}  // namespace

// The table's strings are literals, so they are null-terminated.
CheckStatus unlit(std::string_view invariant) {
  const Invariant& definition = *find_invariant(invariant);
  return {.name = (definition.label.empty() ? definition.name : definition.label).data(),
          .meaning = definition.says.data(),
          .sentence = {}};
}

std::vector<CheckStatus> invariant_lights(const std::optional<script::Report>& report,
                                          const sim::World& world) {
  std::vector<CheckStatus> out;
  for (const ListedInvariant& invariant : kLit) {
    if (report) {
      out.push_back(status_of(invariant, *report, world));
      continue;
    }
    mark_unchecked(out.emplace_back(status_named(invariant.name)));
  }
  if (report) add_others(*report, out);
  return out;
}

void add_earlier_violations(std::vector<CheckStatus>& lights, const script::Report& report) {
  for (const std::string_view invariant : kCheckedElsewhere) {
    const auto status = std::ranges::find(lights, unlit(invariant).name, &CheckStatus::name);
    const FoundOf found = gather_invariant(report, invariant);
    if (status == lights.end() || (found.now.empty() && found.steps.empty())) continue;
    status->invariant = invariant;
    update_status(*status, found, false);
  }
}

InvariantSummary summarize_invariants(const std::vector<CheckStatus>& lights) {
  const auto count = [&](CheckStatus::State state) {
    return std::ranges::count(lights, state, &CheckStatus::state);
  };
  const auto violated = count(CheckStatus::State::Broken) + count(CheckStatus::State::Healed);
  const auto holding = count(CheckStatus::State::Holds);
  const auto unknown = count(CheckStatus::State::Unknown);
  if (violated > 0) {
    return {text("Invariants: {} violated", violated), text("{} violated", violated), true};
  }
  if (unknown == 0) return {text("Invariants: all {} hold", holding), "Invariants hold"};
  return {text("Invariants: {} hold, {} not checked yet", holding, unknown),
          text("{} unchecked", unknown)};
}

std::vector<CheckStatus> lights_of(script::Interpreter& run, HashCache& hashes) {
  const sim::World& world = run.timeline().world();
  std::vector<CheckStatus> out = check_lights(world, hashes);
  const bool has_program = !world.config().program.empty();
  if (has_program) adapt_to_program(out, world);
  std::optional<script::Report> report;
  if (run.steps_to_look_at() <= kStepsCheckedAtOnce) report = run.report(is_small(world));
  if (report) add_earlier_violations(out, *report);
  // Without the report, nothing at all is known about external nodes.
  for (CheckStatus& status : out) {
    if (!report && has_program && status.state == State::Holds) mark_unchecked(status);
  }
  std::ranges::move(invariant_lights(report, world), std::back_inserter(out));
  for (CheckStatus& status : out)
    status.sentence = narration::with_plain_names(std::move(status.sentence), world);
  if (has_program) add_recorded_failure(out, run.timeline());
  for (script::WatchedInvariant invariant : run.invariants()) {
    // A violation after the cursor has not happened yet.
    if (invariant.broken_at > run.timeline().position()) invariant.broken_at.reset();
    out.push_back(invariant_status(invariant));
  }
  return out;
}

}  // namespace orrery::scene
