#include "gui/scene/queries/invariant_status.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/invariant_catalog.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/look_up.h"
#include "gui/scene/queries/acknowledged_writes.h"

namespace orrery::pictures {
namespace {

using State = CheckLight::State;

// What a reader would not wait for is looked at when it is asked for: show violations.
constexpr std::size_t kLookedAtAtOnce = 3'000;  // steps
constexpr std::int64_t kSmallHistory = 1'000;   // revisions
constexpr std::size_t kSmallCalls = 1'000;

bool is_small(const sim::World& world) {
  for (const server::Running* run : sim::all_running(world)) {
    if (run->store.current_revision() > kSmallHistory) return false;
  }
  return std::ranges::all_of(world.clients(), [](const auto& client) {
    return client.second->calls().size() <= kSmallCalls;
  });
}

// Claims that always have a light.
struct LitClaim {
  const char* name;
  bool at_rest = false;  // looked at only when nothing is left to do
  bool mendable = true;  // it may hold again
};

constexpr std::array kLit{
    LitClaim{"CiCoupled"_claim},
    LitClaim{"AuthRevEq"_claim},
    LitClaim{"StateEq"_claim},
    LitClaim{"RevMonotone"_claim},
    LitClaim{"WatchResumable"_claim},
    LitClaim{.name = "MembersAgree"_claim, .at_rest = true},
    LitClaim{.name = "AcknowledgedWriteSurvives"_claim, .at_rest = true},
    LitClaim{.name = "ReadsTellTheTruth"_claim, .at_rest = true},
    LitClaim{.name = "LinearizableReads"_claim, .at_rest = true},
    LitClaim{.name = "NothingWithoutPermission"_claim, .mendable = false},
    LitClaim{.name = "LeaseNeverEarly"_claim, .mendable = false},
};

// Lights of their own say the same of every moment: cluster_checks.cc.
constexpr std::array<std::string_view, 7> kSaidElsewhere{
    "Election Safety"_claim,      "Log Matching"_claim,    "Leader Completeness"_claim,
    "State Machine Safety"_claim, "OrderOfProgress"_claim, "HashesAgree"_claim,
    "AgendaMatchesState"_claim};

// Of one claim.
struct FoundOf {
  std::vector<const Violation*> now;
  std::vector<const lang::Finding*> steps;
};

FoundOf gather_claim(const lang::Report& report, std::string_view claim) {
  FoundOf out;
  for (const Violations* some : {&report.standing, &report.at_rest}) {
    for (const Violation& one : *some) {
      if (one.claim == claim) out.now.push_back(&one);
    }
  }
  for (const lang::Finding& one : report.steps) {
    if (one.what.claim == claim) out.steps.push_back(&one);
  }
  return out;
}

void judge(CheckLight& light, const FoundOf& found, bool mendable) {
  if (!found.steps.empty()) light.since = found.steps.front()->position;
  if (!found.now.empty()) {
    light.state = State::Broken;
    light.sentence = found.now.front()->sentence;
    if (found.now.size() > 1) light.sentence += text("; and {} more", found.now.size() - 1);
  } else if (!found.steps.empty()) {
    light.state = mendable ? State::Mended : State::Broken;
    light.sentence = found.steps.front()->what.sentence;
  }
}

// A write may be everywhere again, at another revision than its client was told: nobody can take the answer back.
void judge_kept(CheckLight& light, const sim::World& world) {
  if (light.state != State::Broken || !every_write_is_kept(world)) return;
  light.state = State::Mended;
  light.sentence =
      "every acknowledged write is on every member; some stand at another revision than "
      "their clients were told";
}

CheckLight light_named(std::string_view claim) {
  CheckLight out = unlit(claim);
  out.claim = claim;
  return out;
}

CheckLight light_of(const LitClaim& claim, const lang::Report& report, const sim::World& world) {
  CheckLight out = light_named(claim.name);
  judge(out, gather_claim(report, claim.name), claim.mendable);
  if (out.state == State::Holds && claim.at_rest && !report.settled) {
    out.state = State::Unknown;
    out.sentence = "looked at when nothing is left to do: settle";
  }
  if (out.claim == "AcknowledgedWriteSurvives") judge_kept(out, world);
  return out;
}

bool has_a_light(std::string_view claim) {
  return std::ranges::find(kLit, claim, &LitClaim::name) != kLit.end() ||
         std::ranges::find(kSaidElsewhere, claim) != kSaidElsewhere.end();
}

// Claims that seldom break have a light only when they do.
void add_others(const lang::Report& report, std::vector<CheckLight>& out) {
  const auto add = [&](const std::string& claim) {
    const auto known =
        std::ranges::any_of(out, [&](const CheckLight& one) { return one.claim == claim; });
    if (known || has_a_light(claim)) return;
    CheckLight light = light_named(claim);
    judge(light, gather_claim(report, claim), false);
    out.push_back(std::move(light));
  };
  for (const lang::Finding& one : report.steps) add(one.what.claim);
  for (const Violation& one : report.at_rest) add(one.claim);
}

}  // namespace

// The table's words are literals, so each ends with a zero.
CheckLight unlit(std::string_view claim) {
  const Claim& words = *find_claim(claim);
  return {.name = (words.light.empty() ? words.name : words.light).data(),
          .meaning = words.says.data(),
          .sentence = {}};
}

std::vector<CheckLight> claim_lights(const std::optional<lang::Report>& report, std::size_t unseen,
                                     const sim::World& world) {
  std::vector<CheckLight> out;
  for (const LitClaim& claim : kLit) {
    if (report) {
      out.push_back(light_of(claim, *report, world));
      continue;
    }
    CheckLight light = light_named(claim.name);
    light.state = State::Unknown;
    light.sentence = text(
        "{} steps have not been looked at yet; the command show violations looks at them", unseen);
    out.push_back(std::move(light));
  }
  if (report) add_others(*report, out);
  return out;
}

std::vector<CheckLight> lights_of(lang::Interpreter& run, HashCache& hashes) {
  const sim::World& world = run.timeline().world();
  std::vector<CheckLight> out = check_lights(world, hashes);
  const std::size_t unseen = run.steps_to_look_at();
  std::optional<lang::Report> report;
  if (unseen <= kLookedAtAtOnce) report = run.report(is_small(world));
  std::ranges::move(claim_lights(report, unseen, world), std::back_inserter(out));
  for (const lang::WatchedClaim& claim : run.claims()) out.push_back(claim_light(claim));
  return out;
}

}  // namespace orrery::pictures
