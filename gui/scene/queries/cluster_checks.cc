#include "gui/scene/queries/cluster_checks.h"

#include "base/invariant_catalog.h"
#include "base/digest.h"
#include "base/text.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/index_order.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/queries/look_up.h"
#include "raft/invariants/cluster_invariants.h"
#include "raft/invariants/raft_invariants.h"

namespace orrery::pictures {
namespace {

constexpr std::size_t kHashedKeys = 5'000;
constexpr std::size_t kRemembered = 4'096;
constexpr std::uint64_t kReadLog = 2'000;  // a claim that reads whole logs is left out beyond

struct Gathered {
  std::vector<const raft::Raft*> rafts;
  std::uint64_t longest = 0;
};

Gathered gather(const sim::World& world) {
  Gathered out;
  for (const server::Running* run : sim::all_running(world)) {
    const raft::Raft& raft = run->raft;
    out.rafts.push_back(&raft);
    out.longest = std::max(out.longest, raft.log().last_index() + 1 - raft.log().first_index());
  }
  return out;
}

CheckLight light(const char* name, const Violations& violations) {
  CheckLight out = unlit(name);
  std::vector<std::string> sentences;
  for (const Violation& violation : violations) sentences.push_back(violation.sentence);
  if (!sentences.empty()) out.state = CheckLight::State::Broken;
  out.sentence = joined(sentences, "; ");
  return out;
}

CheckLight log_light(const Gathered& all, const char* name, Violations (*claim)(raft::Members)) {
  if (all.longest <= kReadLog) return light(name, claim(all.rafts));
  CheckLight out = unlit(name);
  out.state = CheckLight::State::Unknown;
  out.sentence = "not looked at: there is too much of it to check at every step";
  return out;
}

CheckLight agreement_light(const sim::World& world, HashCache& hashes) {
  constexpr const char* kClaim = "HashesAgree"_claim;
  Violations found;
  for (std::uint32_t a = 1; a <= world.member_count(); ++a) {
    for (std::uint32_t b = a + 1; b <= world.member_count(); ++b) {
      const auto one = hashes.hash(world, a);
      const auto two = hashes.hash(world, b);
      if (!one || !two || *one == *two) continue;
      const auto& store = world.member(a).running().store;
      const auto& other = world.member(b).running().store;
      if (store.current_revision() != other.current_revision() ||
          store.compact_revision() != other.compact_revision()) {
        continue;
      }
      found.push_back(
          {.claim = kClaim,
           .sentence = text("n{} and n{} differ at revision {}", a, b, store.current_revision())});
    }
  }
  return light(kClaim, found);
}

CheckLight agenda_light(const sim::World& world) {
  Violations found;
  for (const std::string& words : sim::agenda_violations(world)) {
    found.push_back({"AgendaMatchesState"_claim, words});
  }
  return light("AgendaMatchesState"_claim, found);
}

CheckLight panic_light(const sim::World& world) {
  Violations found;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const auto& member = world.member(no);
    if (member.status() != server::Status::Panicked || checks::was_removed(member)) continue;
    found.push_back({"NobodyPanics"_claim, text("{}: {}", member.name(), member.panic_text())});
  }
  return light("NobodyPanics"_claim, found);
}

}  // namespace

std::optional<std::uint32_t> HashCache::hash(const sim::World& world, std::uint32_t member) {
  if (member == 0 || !world.member(member).up()) return std::nullopt;
  const server::Running& run = world.member(member).running();
  if (run.store.index().size() > kHashedKeys) return std::nullopt;
  const Key key{.member = member,
                .applied = run.applied.value(),
                .revision = run.store.current_revision(),
                .compacted = run.store.compact_revision(),
                .index = digest_of(run.store.index())};
  if (const auto at = known_.find(key); at != known_.end()) return at->second;
  const auto hash = run.store.hash_kv(run.backend, 0);
  if (!hash) return std::nullopt;
  if (known_.size() > kRemembered) known_.clear();
  return known_.emplace(key, hash->hash).first->second;
}

CheckLight claim_light(const lang::WatchedClaim& claim) {
  using State = CheckLight::State;
  CheckLight out{.name = (claim.is_break ? "break " : "always ") + claim.name + ": " +
                         lang::to_text(claim.claim),
                 .meaning = "Your own claim, looked at after every step.",
                 .state = !claim.light   ? State::Unknown
                          : *claim.light ? State::Holds
                                         : State::Broken,
                 .sentence = {}};
  if (claim.is_break) {
    // A breakpoint that does not hold is only not met yet.
    out.meaning = "A breakpoint: running stops when it becomes true.";
    if (out.state == State::Broken) out.state = State::Unknown;
    out.name = out.name + text("  met {} times", claim.hits);
  } else if (claim.broken_at) {
    out.sentence = "broken at step " + std::to_string(*claim.broken_at);
  }
  return out;
}

std::vector<CheckLight> check_lights(const sim::World& world, HashCache& hashes) {
  const Gathered all = gather(world);
  std::vector<CheckLight> out;
  out.push_back(light("Election Safety"_claim, raft::election_safety(all.rafts)));
  out.push_back(log_light(all, "Log Matching"_claim, raft::log_matching));
  out.push_back(log_light(all, "Leader Completeness"_claim, raft::leader_completeness));
  out.push_back(log_light(all, "State Machine Safety"_claim, raft::state_machine_safety));
  out.push_back(light("OrderOfProgress"_claim, checks::order_violations(world)));
  out.push_back(agreement_light(world, hashes));
  out.push_back(panic_light(world));
  out.push_back(agenda_light(world));
  return out;
}

}  // namespace orrery::pictures
