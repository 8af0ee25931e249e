#include "server/snapshots/snapshot_send.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

void fail_transfer(Context& context, std::uint64_t no) {
  VolatileState& memory = context.memory;
  const NodeId to = memory.snap_send.transfers.find(no)->to;
  memory.snap_send.transfers.erase(no);
  memory.raft.report_unreachable(raft_io(context), to);
  memory.raft.report_snapshot(raft_io(context), to, false);
  after_raft(context);
}

// Returns the transfer that is due first, or null, and stores its key in `number`.
const SnapshotTransfer* first_due(const VolatileState& memory, std::uint64_t* number) {
  const SnapshotTransfer* first = nullptr;
  for (const auto& [no, transfer] : memory.snap_send.transfers) {
    if (first != nullptr && first->due <= transfer.due) continue;
    first = &transfer;
    if (number != nullptr) *number = no;
  }
  return first;
}

// Returns the ID of the member at this address, or 0 if it is unknown.
NodeId id_of(const Member& member, const Address& address) {
  const auto& peers = member.plan().peers;
  const bool is_known =
      address.kind == Address::Kind::Member && address.no != 0 && address.no <= peers.size();
  return is_known ? peers[address.no - 1].id : NodeId(0);
}

}  // namespace

// The message shares the file's blocks instead of copying them. Later commits do not change what it holds.
void send_merged_snapshot(Context& context) {
  VolatileState& memory = context.memory;
  raftpb::Message message = memory.snap_send.asked.front();
  memory.snap_send.asked.drop_front(1);
  const std::uint32_t to = number_of(context.member, message.to);
  if (to == 0) return;  // removed meanwhile
  message.snapshot = applied_snapshot(context);
  const std::uint64_t no = memory.snap_send.next++;
  const Nanos give_up = context.now() + context.settings().snapshots.timeout.value();
  memory.snap_send.transfers.put(
      no,
      {.to = message.to, .to_no = to, .index = memory.applied, .arrived = false, .due = give_up});
  context.note("sends n{} a snapshot at {}", to, memory.applied.value());
  SnapshotPost post{.transfer = no, .message = std::move(message), .db = memory.backend.blocks()};
  context.send(member_address(to), Channel::Snapshot, CopyOnWrite<SnapshotPost>(std::move(post)));
}

void receive_snapshot_reply(Context& context, const SnapshotReply& reply) {
  VolatileState& memory = context.memory;
  SnapshotTransfer* transfer = memory.snap_send.transfers.edit(reply.transfer);
  if (transfer == nullptr || transfer->arrived) return;  // it has timed out
  if (!reply.ok) return fail_transfer(context, reply.transfer);
  transfer->arrived = true;
  transfer->due = context.now() + context.settings().snapshots.release.value();
  memory.raft.report_snapshot(raft_io(context), transfer->to, true);
  after_raft(context);
}

void peer_unreachable(Effects& effects, Member& member, const Packet& packet) {
  Context context(effects, member);
  if (const auto* post = get_if<CopyOnWrite<SnapshotPost>>(&packet.payload)) {
    if (context.memory.snap_send.transfers.contains((*post)->transfer)) {
      fail_transfer(context, (*post)->transfer);
    }
    return;
  }
  const auto* message = get_if<raftpb::Message>(&packet.payload);
  if (message == nullptr) return;
  context.memory.active_since.erase(message->to);
  context.memory.raft.report_unreachable(raft_io(context), message->to);
}

void receive_loss(Context& context, const Address& from) {
  const NodeId id = id_of(context.member, from);
  if (id == NodeId(0)) return;
  context.memory.active_since.erase(id);
  context.memory.raft.report_unreachable(raft_io(context), id);
}

void receive_connection(Context& context, const Address& from, NodeId sender_id) {
  if (!accepts_sender(context, from.no, sender_id)) return;
  const NodeId id = sender_id != NodeId(0) ? sender_id : id_of(context.member, from);
  if (id == NodeId(0) || context.memory.active_since.contains(id)) return;
  context.memory.active_since.put(id, context.now());
}

void peer_ended(Effects& effects, Member& member, std::uint32_t no) {
  Context context(effects, member);
  std::vector<std::uint64_t> lost;
  for (const auto& [number, transfer] : context.memory.snap_send.transfers) {
    if (transfer.to_no == no && !transfer.arrived) lost.push_back(number);
  }
  for (const std::uint64_t number : lost) fail_transfer(context, number);
}

Readiness snap_send_readiness(const ConstContext& context) {
  /// Go on only if a snapshot is on its way.
  if (context.memory.snap_send.transfers.empty()) return kBlocked;
  return ready_at(first_due(context.memory, nullptr)->due);
}

void snapshot_send_loop(Context& context) {
  std::uint64_t no = 0;
  const SnapshotTransfer* transfer = first_due(context.memory, &no);
  if (!transfer->arrived) return fail_transfer(context, no);
  context.memory.snap_send.transfers.erase(no);
}

}  // namespace orrery::server
