// Provides common lookups on a world or an action, for things that may not exist.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/quorum/majority.h"
#include "sim/world.h"

namespace orrery::sim {

// Returns null if the member is down or does not exist yet.
inline const server::VolatileState* find_running(const World& world, std::uint32_t no) {
  const bool is_up = no >= 1 && no <= world.member_count() && world.member(no).up();
  return is_up ? &world.member(no).running() : nullptr;
}

// Returns the volatile state of each running member, n1 first.
inline std::vector<const server::VolatileState*> all_running(const World& world) {
  std::vector<const server::VolatileState*> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (const server::VolatileState* memory = find_running(world, no)) out.push_back(memory);
  }
  return out;
}

// The running member with the highest applied index (the first, in a tie), or null if all are down.
inline const server::VolatileState* find_furthest(const World& world) {
  const server::VolatileState* out = nullptr;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = find_running(world, no);
    if (memory != nullptr && (out == nullptr || memory->applied > out->applied)) out = memory;
  }
  return out;
}

// The running leader with the highest term, or 0. Of two in the same term, which only a broken Raft elects, it is the
// one with the higher number. This is `leader` in scripts.
inline std::uint32_t leader_number(const World& world) {
  std::uint32_t leader = 0;
  Term term;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = find_running(world, no);
    if (memory == nullptr || !memory->raft.is_leader() || memory->raft.term() < term) continue;
    term = memory->raft.term();
    leader = no;
  }
  return leader;
}

// Whether the members for whose numbers `counts` is true are a majority of the voters in a member list.
template <class Counts>
bool is_majority(const World& world, const server::Membership& list, const Counts& counts) {
  std::size_t count = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const rpc::Member* known = list.find(world.member(no).id());
    if (known != nullptr && !known->is_learner && counts(no)) ++count;
  }
  return count >= raft::majority_of(list.voters());
}

// The same for the voters in Raft's configuration. A joint configuration counts as one set.
template <class Counts>
bool is_majority(const World& world, const raft::ClusterConfig& config, const Counts& counts) {
  std::size_t voters = 0;
  std::size_t count = 0;
  for (const NodeId id : config.members()) {
    if (!config.is_voter(id)) continue;
    ++voters;
    if (const std::uint32_t no = world.number_of(id); no != 0 && counts(no)) ++count;
  }
  return count >= raft::majority_of(voters);
}

// Whether a majority of the voters is running, according to a member list or to Raft's configuration.
template <class Voters>
bool is_majority_up(const World& world, const Voters& voters) {
  return is_majority(world, voters, [&](std::uint32_t no) { return world.member(no).up(); });
}

inline const client::Client* find_client(const World& world, std::uint32_t no) {
  const auto* found = world.clients().find(no);
  return found == nullptr ? nullptr : &**found;
}

// The client whose timer fires or that receives a message in this action, or 0 for any other action.
inline std::uint32_t client_reached_by(const Action& action) {
  if (const auto* late = get_if<ClientTimeout>(&action)) return late->client;
  if (const auto* wake = get_if<ClientWake>(&action)) return wake->client;
  const auto* deliver = get_if<Deliver>(&action);
  const bool is_to_client =
      deliver != nullptr && deliver->message.to.kind == server::Address::Kind::Client;
  return is_to_client ? deliver->message.to.no : 0;
}

template <class Command>
const Command* submitted(const Action& action) {
  const auto* submit = get_if<Submit>(&action);
  return submit == nullptr ? nullptr : get_if<Command>(&submit->command);
}

template <class Command>
const Command* external_client_submitted(const Action& action) {
  return get_if<Command>(submitted<client::ExternalClientCommand>(action));
}

}  // namespace orrery::sim
