#include "gui/scene/queries/cluster_checks.h"

#include "base/digest.h"
#include "base/invariant_catalog.h"
#include "base/text.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/invariant_status.h"
#include "raft/invariants/cluster_invariants.h"
#include "raft/invariants/raft_invariants.h"
#include "sim/invariants/index_order.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kHashedKeys = 5'000;
constexpr std::size_t kCheckedStreams = 2'000;
constexpr std::size_t kRemembered = 4'096;
constexpr std::uint64_t kReadLog = 2'000;  // checks that read whole logs skip longer ones

struct Gathered {
  std::vector<const raft::Raft*> rafts;
  std::uint64_t longest = 0;
};

Gathered gather(const sim::World& world) {
  Gathered out;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const raft::Raft& raft = memory->raft;
    out.rafts.push_back(&raft);
    out.longest = std::max(out.longest, raft.log().last_index() + 1 - raft.log().first_index());
  }
  return out;
}

CheckStatus make_status(const char* name, const Violations& violations) {
  CheckStatus out = unlit(name);
  std::vector<std::string> sentences;
  for (const Violation& violation : violations) sentences.push_back(violation.sentence);
  if (!sentences.empty()) out.state = CheckStatus::State::Broken;
  out.sentence = joined(sentences, "; ");
  return out;
}

CheckStatus log_status(const Gathered& all, const char* name,
                       Violations (*invariant)(raft::Members)) {
  if (all.longest <= kReadLog) return make_status(name, invariant(all.rafts));
  CheckStatus out = unlit(name);
  out.state = CheckStatus::State::Unknown;
  out.sentence = "not checked at every step, because the logs are too long";
  out.check_command = "show violations";
  return out;
}

CheckStatus agreement_status(const sim::World& world, HashCache& hashes) {
  constexpr const char* kInvariant = "HashesAgree"_invariant;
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
          {.invariant = kInvariant,
           .sentence = text("n{} and n{} differ at revision {}", a, b, store.current_revision())});
    }
  }
  CheckStatus out = make_status(kInvariant, found);
  const auto is_too_large = [](const server::VolatileState* memory) {
    return memory->store.index().size() > kHashedKeys;
  };
  if (found.empty() && std::ranges::any_of(sim::all_running(world), is_too_large)) {
    out.state = CheckStatus::State::Unknown;
    out.sentence = "not checked at every step, because there are too many keys to hash";
    out.check_command = "show violations";
  }
  return out;
}

CheckStatus event_queue_status(const sim::World& world) {
  const auto is_too_large = [](const server::VolatileState* memory) {
    return memory->streams.size() > kCheckedStreams;
  };
  if (std::ranges::any_of(sim::all_running(world), is_too_large)) {
    CheckStatus out = unlit("AgendaMatchesState"_invariant);
    out.state = CheckStatus::State::Unknown;
    out.sentence = "not checked at every step, because there are too many watch streams";
    out.check_command = "show violations";
    return out;
  }
  Violations found;
  for (const std::string& violation : sim::event_queue_violations(world)) {
    found.push_back({"AgendaMatchesState"_invariant, violation});
  }
  return make_status("AgendaMatchesState"_invariant, found);
}

CheckStatus panic_status(const sim::World& world) {
  Violations found;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const auto& member = world.member(no);
    if (!invariants::has_panicked(member)) continue;
    found.push_back({"NobodyPanics"_invariant, text("{}: {}", member.name(), member.panic_text())});
  }
  return make_status("NobodyPanics"_invariant, found);
}

CheckStatus::State state_of_invariant(const script::WatchedInvariant& invariant) {
  using State = CheckStatus::State;
  if (!invariant.holds) return State::Unknown;
  return *invariant.holds ? State::Holds : State::Broken;
}

}  // namespace

std::optional<std::uint32_t> HashCache::hash(const sim::World& world, std::uint32_t member) {
  if (member == 0 || !world.member(member).up()) return std::nullopt;
  const server::VolatileState& memory = world.member(member).running();
  if (memory.store.index().size() > kHashedKeys) return std::nullopt;
  // The index has no values. Another branch or run may have written others to the same keys at the same revisions.
  const backend::Rows& batch =
      memory.backend.batch()[static_cast<std::size_t>(backend::Bucket::Key)];
  const Key key{.member = member,
                .records = orrery::mix(digest_of(memory.backend.committed())) + digest_of(batch),
                .revision = memory.store.current_revision(),
                .compacted = memory.store.compact_revision(),
                .index = digest_of(memory.store.index())};
  if (const auto at = known_.find(key); at != known_.end()) return at->second;
  const auto hash = memory.store.hash_kv(memory.backend, 0);
  if (!hash) return std::nullopt;
  if (known_.size() > kRemembered) known_.clear();
  return known_.emplace(key, hash->hash).first->second;
}

CheckStatus invariant_status(const script::WatchedInvariant& invariant) {
  using State = CheckStatus::State;
  CheckStatus out{.name = "always " + invariant.name + ": " + script::to_text(invariant.invariant),
                  .meaning = "Your own invariant, checked after every step.",
                  .state = state_of_invariant(invariant),
                  .sentence = {}};
  if (invariant.broken_at) {
    out.sentence = "violated at step " + std::to_string(*invariant.broken_at);
    if (out.state == State::Holds) out.state = State::Healed;
  }
  return out;
}

std::vector<CheckStatus> check_lights(const sim::World& world, HashCache& hashes) {
  const Gathered all = gather(world);
  std::vector<CheckStatus> out;
  out.push_back(make_status("Election Safety"_invariant, raft::election_safety(all.rafts)));
  out.push_back(log_status(all, "Log Matching"_invariant, raft::log_matching));
  out.push_back(log_status(all, "Leader Completeness"_invariant, raft::leader_completeness));
  out.push_back(log_status(all, "State Machine Safety"_invariant, raft::state_machine_safety));
  out.push_back(make_status("OrderOfProgress"_invariant, invariants::order_violations(world)));
  out.push_back(agreement_status(world, hashes));
  out.push_back(panic_status(world));
  out.push_back(event_queue_status(world));
  return out;
}

}  // namespace orrery::scene
