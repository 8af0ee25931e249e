#include "gui/scene/queries/invariant_status.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/invariant_catalog.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/program_lights.h"

namespace orrery::scene {
namespace {

using State = CheckLight::State;

// Checking more steps would be a noticeable delay, so that waits for `show violations`.
constexpr std::size_t kLookedAtAtOnce = 3'000;  // steps
constexpr std::int64_t kSmallHistory = 1'000;   // revisions
constexpr std::size_t kSmallCalls = 1'000;

bool is_small(const sim::World& world) {
  for (const server::VolatileState* run : sim::all_running(world)) {
    if (run->store.current_revision() > kSmallHistory) return false;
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
constexpr std::array<std::string_view, 7> kSaidElsewhere{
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

void judge(CheckLight& light, const FoundOf& found, bool repairable) {
  if (!found.steps.empty()) light.since = found.steps.front()->position;
  if (!found.now.empty()) {
    light.state = State::Broken;
    light.sentence = found.now.front()->sentence;
    if (found.now.size() > 1) light.sentence += text("; and {} more", found.now.size() - 1);
  } else if (!found.steps.empty()) {
    light.state = repairable ? State::Healed : State::Broken;
    light.sentence = found.steps.front()->what.sentence;
  }
}

// A lost write may reappear on every member at a different revision, but the response to its client is still wrong.
void judge_kept(CheckLight& light, const sim::World& world) {
  if (light.state != State::Broken || !every_write_is_kept(world)) return;
  light.state = State::Healed;
  light.sentence =
      "every acknowledged write is on every member, but some are stored at a different revision "
      "than the one returned to the client";
}

CheckLight light_named(std::string_view invariant) {
  CheckLight out = unlit(invariant);
  out.invariant = invariant;
  return out;
}

CheckLight light_of(const ListedInvariant& invariant, const script::Report& report,
                    const sim::World& world) {
  CheckLight out = light_named(invariant.name);
  judge(out, gather_invariant(report, invariant.name), invariant.repairable);
  if (out.state == State::Holds && invariant.at_rest && !report.settled) {
    out.state = State::Unknown;
    out.sentence =
        "checked only when the cluster is idle, all members are up and there are at most 1,000 "
        "revisions";
    out.check_command = "show violations";
  }
  if (out.invariant == "AcknowledgedWriteSurvives") judge_kept(out, world);
  return out;
}

bool has_a_light(std::string_view invariant) {
  return std::ranges::find(kLit, invariant, &ListedInvariant::name) != kLit.end() ||
         std::ranges::find(kSaidElsewhere, invariant) != kSaidElsewhere.end();
}

std::string unchecked_steps_text(std::size_t steps) {
  return text("not checked for the last {} steps; click, or run `show violations`", steps);
}

// Invariants that are rarely violated are listed only when they are.
void add_others(const script::Report& report, std::vector<CheckLight>& out) {
  const auto add = [&](const std::string& invariant) {
    const auto known =
        std::ranges::any_of(out, [&](const CheckLight& one) { return one.invariant == invariant; });
    if (known || has_a_light(invariant)) return;
    CheckLight light = light_named(invariant);
    judge(light, gather_invariant(report, invariant), false);
    out.push_back(std::move(light));
  };
  for (const script::Finding& one : report.steps) add(one.what.invariant);
  for (const Violation& one : report.at_rest) add(one.invariant);
}

}  // namespace

// The table's strings are literals, so they are null-terminated.
CheckLight unlit(std::string_view invariant) {
  const Invariant& words = *find_invariant(invariant);
  return {.name = (words.light.empty() ? words.name : words.light).data(),
          .meaning = words.says.data(),
          .sentence = {}};
}

std::vector<CheckLight> invariant_lights(const std::optional<script::Report>& report,
                                         std::size_t unseen, const sim::World& world) {
  std::vector<CheckLight> out;
  for (const ListedInvariant& invariant : kLit) {
    if (report) {
      out.push_back(light_of(invariant, *report, world));
      continue;
    }
    CheckLight light = light_named(invariant.name);
    light.state = State::Unknown;
    light.sentence = unchecked_steps_text(unseen);
    light.check_command = "show violations";
    out.push_back(std::move(light));
  }
  if (report) add_others(*report, out);
  return out;
}

void add_earlier_violations(std::vector<CheckLight>& lights, const script::Report& report) {
  for (const std::string_view invariant : kSaidElsewhere) {
    const auto light = std::ranges::find(lights, unlit(invariant).name, &CheckLight::name);
    const FoundOf found = gather_invariant(report, invariant);
    if (light == lights.end() || (found.now.empty() && found.steps.empty())) continue;
    light->invariant = invariant;
    judge(*light, found, false);
  }
}

InvariantSummary summarize_invariants(const std::vector<CheckLight>& lights) {
  const auto count = [&](CheckLight::State state) {
    return std::ranges::count(lights, state, &CheckLight::state);
  };
  const auto violated = count(CheckLight::State::Broken) + count(CheckLight::State::Healed);
  const auto holding = count(CheckLight::State::Holds);
  const auto unknown = count(CheckLight::State::Unknown);
  if (violated > 0) {
    return {text("Invariants: {} violated", violated), text("{} violated", violated), true};
  }
  if (unknown == 0) return {text("Invariants: all {} hold", holding), "Invariants hold"};
  return {text("Invariants: {} hold, {} not checked yet", holding, unknown),
          text("{} invariants hold", holding)};
}

std::vector<CheckLight> lights_of(script::Interpreter& run, HashCache& hashes) {
  const sim::World& world = run.timeline().world();
  std::vector<CheckLight> out = check_lights(world, hashes);
  const bool has_program = !world.config().program.empty();
  if (has_program) adapt_to_program(out, world);
  const std::size_t unseen = run.steps_to_look_at();
  std::optional<script::Report> report;
  if (unseen <= kLookedAtAtOnce) report = run.report(is_small(world));
  if (report) add_earlier_violations(out, *report);
  // Without the report, nothing at all is known about external nodes.
  for (CheckLight& light : out) {
    if (report || !has_program || light.state != State::Holds) continue;
    light.state = State::Unknown;
    light.sentence = unchecked_steps_text(unseen);
    light.check_command = "show violations";
  }
  std::ranges::move(invariant_lights(report, unseen, world), std::back_inserter(out));
  if (has_program) add_recorded_failure(out, run.timeline());
  for (const script::WatchedInvariant& invariant : run.invariants())
    out.push_back(invariant_light(invariant));
  return out;
}

}  // namespace orrery::scene
