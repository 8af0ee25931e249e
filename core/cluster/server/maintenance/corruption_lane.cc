#include "server/maintenance/corruption_lane.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

void begin_round(Context& context, std::int64_t revision) {
  CorruptionLane& lane = context.memory.corruption;
  lane.heard = {};
  ++lane.round;
  lane.own_revision = context.memory.store.current_revision();
  ask_peers(context, kCorruptionCall | lane.round,
            rpc::MaintenanceRequest(rpc::HashKVRequest{revision}));
  lane.give_up = context.now() + context.settings().calls.request_timeout.value();
}

void hash_own(Context& context) {
  VolatileState& memory = context.memory;
  const auto own = memory.store.hash_kv(memory.backend, 0);
  if (!own) context.panic("corruption check: " + own.error().detail);
  memory.corruption.own = *own;
  begin_round(context, own->revision);
}

void raise_corrupt_alarm(Context& context, NodeId member) {
  context.note("says that {:x} is corrupt", member.value());
  begin_own_call(context, rpc::MaintenanceRequest(rpc::AlarmRequest{
                              rpc::AlarmAction::Activate, member, rpc::AlarmType::Corrupt}));
}

void check_initial_hashes(Context& context) {
  CorruptionLane& lane = context.memory.corruption;
  std::size_t different = 0;
  for (const auto& [id, peer] : lane.heard) {
    if (!peer.answer) continue;
    const bool comparable = peer.answer->compact_revision == lane.own.compact_revision;
    /// True if the peer's hash matches this member's, or the two cannot be compared.
    const bool same = !comparable || peer.answer->hash == lane.own.hash;
    different += same ? 0U : 1U;
  }
  if (different > 0) {
    context.panic(text("{:x} found data inconsistency with peers", context.member.id().value()));
  }
  lane.give_up = {};
}

void confirm(Context& context) {
  CorruptionLane& lane = context.memory.corruption;
  // The key is irrelevant; the read only has to be linearizable.
  rpc::RangeRequest read;
  read.key = Blob("\x01");
  lane.reader = begin_own_call(context, read);
}

// Returns the first member that is certainly corrupt. etcd raises at most one alarm per round.
std::optional<NodeId> find_corrupt_member(const CorruptionLane& lane,
                                          const mvcc::KeyValueHash& again,
                                          std::int64_t revision_again, NodeId self) {
  const bool still =
      lane.own.revision == again.revision && lane.own.compact_revision == again.compact_revision;
  /// Go on only if this member's hash of the same revisions has not changed.
  if (still && lane.own.hash != again.hash) {
    return self;
  }
  for (const auto& [id, peer] : lane.heard) {
    if (!peer.answer) continue;
    const rpc::HashKVResponse& one = *peer.answer;
    /// Go on only if the peer's revision is not above the one that this member read afterward.
    if (one.header.revision > revision_again) return id;
    /// Go on only if the peer's compaction revision is not above this member's.
    if (one.compact_revision > again.compact_revision) return id;
    const bool comparable = one.compact_revision == lane.own.compact_revision;
    /// Go on only if the peer's hash matches this member's, or the two cannot be compared.
    if (comparable && one.hash != lane.own.hash) {
      return id;
    }
  }
  return std::nullopt;
}

void check_hashes(Context& context) {
  VolatileState& memory = context.memory;
  CorruptionLane& lane = memory.corruption;
  const auto again = memory.store.hash_kv(memory.backend, 0);
  if (!again) context.panic("corruption check: " + again.error().detail);
  const auto corrupt_member =
      find_corrupt_member(lane, *again, memory.store.current_revision(), context.member.id());
  if (corrupt_member) raise_corrupt_alarm(context, *corrupt_member);
}

// Returns the newest compaction hash that has not been compared yet, or null.
const mvcc::KeyValueHash* newest_hash(const VolatileState& memory) {
  const mvcc::KeyValueHash* out = nullptr;
  for (const mvcc::KeyValueHash& one : memory.store.compaction_hashes()) {
    if (one.revision > memory.corruption.compared) out = &one;
  }
  return out;
}

CorruptionPhase compare(Context& context) {
  CorruptionLane& lane = context.memory.corruption;
  lane.next_compare = next_tick_after(context.now(), context.settings().checks.compactions_every);
  const mvcc::KeyValueHash* newest = newest_hash(context.memory);
  if (newest == nullptr) {
    return CorruptionPhase::Hash;
  }
  lane.own = *newest;
  begin_round(context, newest->revision);
  return CorruptionPhase::CheckCompared;
}

// Maps each hash to its members, among those with the same compaction revision.
using Holders = std::map<std::uint32_t, std::vector<NodeId>>;

Holders group(const CorruptionLane& lane, NodeId self, std::size_t* checked) {
  Holders out{{lane.own.hash, {self}}};
  for (const auto& [id, peer] : lane.heard) {
    if (!peer.answer || peer.answer->compact_revision != lane.own.compact_revision) continue;
    ++*checked;
    out[peer.answer->hash].push_back(id);
  }
  return out;
}

void check_compared_hashes(Context& context) {
  VolatileState& memory = context.memory;
  CorruptionLane& lane = memory.corruption;
  std::size_t checked = 0;
  const Holders holders = group(lane, context.member.id(), &checked);
  const std::size_t members = memory.membership.members().size();
  /// True if all compared members have the same hash. The compaction is compared again later, unless `checked` covers
  /// all the other `members`.
  if (holders.size() == 1) {
    if (checked + 1 == members) lane.compared = lane.own.revision;
    return;
  }
  lane.compared = lane.own.revision;
  const std::size_t quorum = members / 2 + 1;
  const auto majority =
      std::ranges::find_if(holders, [&](const auto& row) { return row.second.size() >= quorum; });
  /// Go on only if a majority of the members have the same hash.
  if (majority == holders.end()) {
    return raise_corrupt_alarm(context, NodeId(0));
  }
  for (const auto& [hash, ids] : holders) {
    if (hash == majority->first) continue;
    for (const NodeId id : ids) raise_corrupt_alarm(context, id);
  }
}

bool all_received(const VolatileState& memory, NodeId self) {
  return std::ranges::all_of(memory.membership.members(), [&](const auto& row) {
    return row.first == self || memory.corruption.heard.contains(row.first);
  });
}

Readiness when_peers_answered(const ConstContext& context) {
  /// True if every peer has answered.
  const bool all = all_received(context.memory, context.member.id());
  return all ? kReady : ready_at(context.memory.corruption.give_up);
}

// Returns when the earlier of the two checks is due. A time of 0 means that the check is off.
Readiness when_due(const ConstContext& context) {
  const CorruptionLane& lane = context.memory.corruption;
  Nanos due(INT64_MAX);
  if (lane.next != Nanos(0)) due = lane.next;
  if (lane.next_compare != Nanos(0) && newest_hash(context.memory) != nullptr) {
    due = std::min(due, lane.next_compare);
  }
  /// Go on only if a corruption check is on.
  if (due == Nanos(INT64_MAX)) return kBlocked;
  /// Go on only if this member leads.
  if (!is_leader(context.memory)) return kBlocked;
  return ready_at(due);
}

CorruptionPhase start_round(Context& context) {
  CorruptionLane& lane = context.memory.corruption;
  const bool hashes =
      lane.next != Nanos(0) && (lane.next_compare == Nanos(0) || lane.next <= lane.next_compare ||
                                newest_hash(context.memory) == nullptr);
  if (!hashes) return compare(context);
  lane.next = next_tick_after(context.now(), context.settings().checks.every);
  hash_own(context);
  return CorruptionPhase::Confirm;
}

}  // namespace

std::string_view to_text(CorruptionLane::Phase phase) {
  switch (phase) {
    case CorruptionPhase::Hash: return "hash";
    case CorruptionPhase::Initial: return "initial";
    case CorruptionPhase::CheckInitial: return "judge-initial";
    case CorruptionPhase::Confirm: return "confirm";
    case CorruptionPhase::WaitConfirm: return "wait-confirm";
    case CorruptionPhase::Check: return "judge";
    case CorruptionPhase::CheckCompared: return "judge-compared";
  }
  return "";
}

bool awaits_initial_check(const VolatileState& memory) {
  const CorruptionPhase phase = memory.corruption.phase;
  return phase == CorruptionPhase::Initial || phase == CorruptionPhase::CheckInitial;
}

void start_monitors(Context& context) {
  const Settings& settings = context.settings();
  CorruptionLane& lane = context.memory.corruption;
  const Nanos now = context.now();
  // etcd skips the initial check if the member has no data directory yet. Otherwise the members of a new cluster would
  // all wait for each other's hashes. The live server, whose links have no latency, has always made the check, and its
  // recordings depend on that.
  const bool is_new = context.member.restarts() == 1 && settings.network.link_latency != Nanos(0);
  if (settings.checks.at_start && !is_new) lane.phase = CorruptionPhase::Initial;
  if (settings.checks.every != Nanos(0)) {
    lane.next = next_tick_after(now, settings.checks.every);
  }
  if (settings.checks.compactions_every != Nanos(0)) {
    lane.next_compare = next_tick_after(now, settings.checks.compactions_every);
  }
}

void receive_hash(Context& context, const Address& from, const CallAnswer& answer) {
  CorruptionLane& lane = context.memory.corruption;
  if (answer.call != (kCorruptionCall | lane.round)) return;
  PeerHash received;
  if (!answer.error) {
    const auto& held = get<rpc::MaintenanceResponse>(answer.response);
    received.answer = get<rpc::HashKVResponse>(held);
  }
  lane.heard.put(id_of_peer(context, from), received);
}

// -- The loop

CorruptionPhase corruption_loop(Context& context, CorruptionLane& lane) {
  switch (lane.phase) {
    // At startup
    case CorruptionPhase::Initial: hash_own(context); return CorruptionPhase::CheckInitial;
    case CorruptionPhase::CheckInitial:  // waits for the peers' hashes, or the deadline
      check_initial_hashes(context);
      return CorruptionPhase::Hash;

    case CorruptionPhase::Hash:     // waits for either timer, on the leader
      return start_round(context);  // to Confirm, or to CheckCompared

    // Periodically
    case CorruptionPhase::Confirm:  // waits for the peers' hashes, or the deadline
      confirm(context);
      return CorruptionPhase::WaitConfirm;
    case CorruptionPhase::WaitConfirm:  // waits for the linearizable read
      return CorruptionPhase::Check;
    case CorruptionPhase::Check: check_hashes(context); return CorruptionPhase::Hash;

    // After a compaction
    case CorruptionPhase::CheckCompared:  // waits for the peers' hashes, or the deadline
      check_compared_hashes(context);
      return CorruptionPhase::Hash;
  }
  return lane.phase;
}

// -- What each phase waits for

Readiness corruption_readiness(const ConstContext& context) {
  const CorruptionLane& lane = context.memory.corruption;
  switch (lane.phase) {
    case CorruptionPhase::Hash: return when_due(context);
    case CorruptionPhase::Confirm:
    case CorruptionPhase::CheckInitial:
    case CorruptionPhase::CheckCompared: return when_peers_answered(context);
    case CorruptionPhase::WaitConfirm:
      /// Go on only if the read is answered.
      if (context.memory.handlers.contains(lane.reader)) return kBlocked;
      return kReady;
    case CorruptionPhase::Initial:
    case CorruptionPhase::Check: return kReady;
  }
  return kBlocked;
}

}  // namespace orrery::server
