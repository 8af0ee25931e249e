// Tracks a member's event queue slots, dispatches steps to its lanes and handles arriving packets.
#include "server/member.h"

#include "base/assert.h"
#include "base/text.h"
#include "server/context.h"
#include "server/failpoints.h"

namespace orrery::server {

std::string_view to_text(Status status) {
  switch (status) {
    case Status::Down: return "down";
    case Status::Running: return "running";
    case Status::Panicked: return "panicked";
  }
  return "";
}

void Member::set_status(Status status, std::string panic_text) {
  status_ = status;
  panic_text_.message = std::move(panic_text);
}

Slot& Member::edit_slot(const LaneId& lane) {
  const auto kind = static_cast<std::size_t>(lane.kind);
  return kind < kFixedLanes ? fixed_slots_.at(kind) : slots_.at_or_new(lane);
}

void Member::drop_slot(const LaneId& lane) {
  const auto kind = static_cast<std::size_t>(lane.kind);
  if (kind < kFixedLanes) {
    fixed_slots_.at(kind) = Slot{};
  } else {
    slots_.erase(lane);
  }
}

void Member::clear_slots() {
  fixed_slots_ = {};
  slots_.clear();
  touched_.clear();
}

std::vector<std::pair<LaneId, Slot>> Member::slots() const {
  std::vector<std::pair<LaneId, Slot>> out;
  for (std::size_t kind = 0; kind < kFixedLanes; ++kind) {
    if (!fixed_slots_.at(kind).scheduled) continue;
    out.emplace_back(LaneId{.kind = static_cast<LaneKind>(kind)}, fixed_slots_.at(kind));
  }
  for (const auto& [lane, slot] : slots_) out.emplace_back(lane, slot);
  return out;
}

namespace {

// Returns the number of cases of a stream's send loop. The ticker's case is the last.
std::uint8_t stream_cases(const VolatileState& run, std::uint64_t stream) {
  const StreamLane* lane = run.streams.find(stream);
  return lane == nullptr || lane->progress_every != Nanos(0) ? 4 : 3;
}

}  // namespace

void Member::touch_stream(std::uint64_t stream) {
  touch({.kind = LaneKind::StreamRecv, .no = stream, .choice = 0});
  for (std::uint8_t choice = 0; choice < stream_cases(running(), stream); ++choice) {
    touch({.kind = LaneKind::StreamSend, .no = stream, .choice = choice});
  }
}

std::vector<LaneId> lanes(const Member& member) {
  std::vector<LaneId> out;
  out.reserve(kFixedLanes);
  for (std::size_t kind = 0; kind < kFixedLanes; ++kind) {
    out.push_back({.kind = static_cast<LaneKind>(kind)});
  }
  for (const auto& [no, handler] : member.running().handlers) {
    out.push_back({.kind = LaneKind::Handler, .no = no, .choice = 0});
  }
  for (const auto& [no, stream] : member.running().streams) {
    out.push_back({.kind = LaneKind::StreamRecv, .no = no, .choice = 0});
    for (std::uint8_t choice = 0; choice < stream_cases(member.running(), no); ++choice) {
      out.push_back({.kind = LaneKind::StreamSend, .no = no, .choice = choice});
    }
  }
  for (const auto& [client, connection] : member.running().connections) {
    out.push_back({.kind = LaneKind::Transport, .no = client, .choice = 0});
  }
  return out;
}

namespace {

Readiness stream_readiness(const ConstContext& look, const LaneId& lane) {
  const StreamLane* stream = look.run.streams.find(lane.no);
  if (!look.guards(stream != nullptr, "the stream is open", {{"stream", lane.no}})) {
    return kBlocked;
  }
  if (lane.kind == LaneKind::StreamRecv) return stream_recv_readiness(look, *stream);
  return stream_send_readiness(look, lane.no, *stream, lane.choice);
}

void run_lane(Context& context, const LaneId& lane) {
  switch (lane.kind) {
    case LaneKind::Node: return run_node(context);
    case LaneKind::Raft: return run_raft(context);
    case LaneKind::Apply: return run_apply(context);
    case LaneKind::Commit: return run_commit(context);
    case LaneKind::Compact: return run_compact(context);
    case LaneKind::SyncWatchers: return run_sync(context);
    case LaneKind::SyncVictims: return run_victims(context);
    case LaneKind::Read: return run_read(context);
    case LaneKind::Lease: return run_lease(context);
    case LaneKind::Tokens: return run_tokens(context);
    case LaneKind::Compactor: return run_compactor(context);
    case LaneKind::Snapshot: return run_snapshot(context);
    case LaneKind::SnapSend: return run_snap_send(context);
    case LaneKind::SnapReceive: return run_snap_receive(context);
    case LaneKind::Purge: return run_purge(context);
    case LaneKind::Versions: return run_versions(context);
    case LaneKind::Corruption: return run_corruption(context);
    case LaneKind::Handler: return run_handler(context, lane.no);
    case LaneKind::StreamRecv: return run_stream_recv(context, lane.no);
    case LaneKind::StreamSend: return run_stream_send(context, lane.no, lane.choice);
    case LaneKind::Transport: return run_transport(context, lane.no);
    case LaneKind::Disk:
    case LaneKind::Timer: return;  // only external nodes have these
  }
}

void on_call(Context& context, const Packet& packet, const CallRequest& request) {
  context.trace_call();
  const std::uint64_t no = context.run.next_handler++;
  HandlerLane handler;
  handler.client = packet.from;
  handler.call = request.call;
  handler.request = request.request;
  handler.token = request.token;
  const auto told_of = auth::token_index(request.token);
  if (told_of && Index(*told_of) > context.run.applied) context.run.waiting_tokens.push_back(no);
  context.run.handlers.put(no, std::move(handler));
  context.touch_handler(no);
}

// The first stream of a client opens its connection.
void open_connection(Context& context, std::uint32_t client, const WatchCall& call) {
  if (context.run.connections.contains(client)) return;
  Http2Settings settings;
  if (call.window != 0) settings.window = call.window;
  if (call.frame != 0) settings.frame = call.frame;
  context.run.connections.put(client, Http2Connection(settings));
}

void on_watch_call(Context& context, const Packet& packet, const WatchCall& call) {
  context.trace_call();
  VolatileState& run = context.run;
  const std::pair key{packet.from, call.stream};
  const std::uint64_t* known = run.stream_numbers.find(key);
  if (known == nullptr && call.needs_leader && has_lost_leader(run)) {
    return send_no_leader(context, packet.from, call.stream);
  }
  open_connection(context, packet.from.no, call);
  std::uint64_t no = known == nullptr ? 0 : *known;
  if (known == nullptr) {
    no = run.next_stream++;
    run.stream_numbers.put(key, no);
    StreamLane lane;
    lane.client = packet.from;
    lane.client_stream = call.stream;
    lane.token = call.token;
    lane.needs_leader = call.needs_leader;
    lane.stream.id = watch::StreamId(no);
    open_progress_ticker(context, lane);
    run.streams.put(no, std::move(lane));
    run.watches.open_stream(watch::StreamId(no));
    run.connections.edit(packet.from.no)->open(call.stream);
  }
  if (run.streams.find(no)->closing) return;
  run.streams.edit(no)->inbox.push_back(call.request);
  run.waiting_streams.put(no, true);
  context.member.touch_stream(no);
}

void receive(Context& context, const Packet& packet) {
  if (const auto* message = get_if<raftpb::Message>(&packet.payload)) {
    // Despite its name, this failpoint makes etcd's stream reader drop every message.
    if (failpoint_error(context, "raftDropHeartbeat")) return;
    receive_raft(context, packet.from.no, *message);
  } else if (const auto* request = get_if<CallRequest>(&packet.payload)) {
    on_call(context, packet, *request);
  } else if (const auto* call = get_if<WatchCall>(&packet.payload)) {
    on_watch_call(context, packet, *call);
  } else if (const auto* answer = get_if<CallAnswer>(&packet.payload)) {
    receive_peer_answer(context, packet.from, *answer);
  } else if (const auto* reset = get_if<CallReset>(&packet.payload)) {
    receive_reset(context, packet.from, *reset);
  } else if (const auto* update = get_if<WindowUpdate>(&packet.payload)) {
    receive_credit(context, packet.from, *update);
  } else if (const auto* post = get_if<CopyOnWrite<SnapshotPost>>(&packet.payload)) {
    receive_snapshot(context, packet.from, *post);
  } else if (const auto* reply = get_if<SnapshotReply>(&packet.payload)) {
    receive_snapshot_reply(context, *reply);
  } else if (const auto* poll = get_if<v2watch::V2WatchRequest>(&packet.payload)) {
    receive_old(context, packet.from, *poll);
  } else if (const auto* notice = get_if<RemovedNotice>(&packet.payload)) {
    receive_removed(context, *notice);
  } else if (holds_alternative<ConnectionReset>(packet.payload)) {
    receive_loss(context, packet.from);
  } else if (const auto* made = get_if<ConnectionMade>(&packet.payload)) {
    receive_connection(context, packet.from, made->member);
  }
}

Readiness lane_readiness(const ConstContext& look, const LaneId& lane) {
  const Guards& guards = look.guards;
  const bool waits = awaits_initial_check(look.run) && lane.kind != LaneKind::Corruption;
  if (waits && !guards(false, "the corruption check of the start is over")) return kBlocked;
  switch (lane.kind) {
    case LaneKind::Node: return node_readiness(look);
    case LaneKind::Raft: return raft_readiness(look);
    case LaneKind::Apply: return apply_readiness(look);
    case LaneKind::Commit: return commit_readiness(look);
    case LaneKind::Compact: return compact_readiness(look);
    case LaneKind::SyncWatchers: return sync_readiness(look);
    case LaneKind::SyncVictims: return victim_readiness(look);
    case LaneKind::Read: return read_readiness(look);
    case LaneKind::Lease: return lease_readiness(look);
    case LaneKind::Tokens: return token_readiness(look);
    case LaneKind::Compactor: return compactor_readiness(look);
    case LaneKind::Snapshot: return snapshot_readiness(look);
    case LaneKind::SnapSend: return snap_send_readiness(look);
    case LaneKind::SnapReceive: return snap_receive_readiness(look);
    case LaneKind::Purge: return purge_readiness(look);
    case LaneKind::Versions: return versions_readiness(look);
    case LaneKind::Corruption: return corruption_readiness(look);
    case LaneKind::Handler: {
      const HandlerLane* handler = look.run.handlers.find(lane.no);
      if (!guards(handler != nullptr, "the call is in flight", {{"handler", lane.no}})) {
        return kBlocked;
      }
      return handler_readiness(look, *handler);
    }
    case LaneKind::StreamRecv:
    case LaneKind::StreamSend: return stream_readiness(look, lane);
    case LaneKind::Transport: return transport_readiness(look, lane.no);
    case LaneKind::Disk:
    case LaneKind::Timer: return kBlocked;
  }
  return kBlocked;
}

}  // namespace

Readiness readiness(const Member& member, const LaneId& lane, const Guards& guards) {
  const ConstContext look(member, guards);
  const InjectedFaults& faults = member.faults();
  if (faults.paused && !guards(false, "the process is not paused")) return kBlocked;
  const Readiness ready = lane_readiness(look, lane);
  return faults.sleeping.empty() ? ready : after_failpoint_sleep(look, lane, ready);
}

void run(Effects& step, Member& member, const LaneId& lane) {
  Context context(step, member);
  const InjectedFaults& faults = member.faults();
  const bool has_failpoints = !faults.failpoints.empty() || !faults.sleeping.empty();
  if (has_failpoints && stops_at_failpoint(context, lane)) return;
  const bool was_free = context.run.batch_tx.free();
  try {
    run_lane(context, lane);
  } catch (const raft::Panic& panic) {
    step.panic(panic.text);
  }
  if (!was_free || context.run.batch_tx.free()) return;
  use_backend_tx(context);
  // Lanes that are waiting for the lock, to copy or send the file, are no longer ready.
  for (const std::uint64_t no : context.run.waiting_defrags) context.touch_handler(no);
}

void deliver(Effects& step, Member& member, const Packet& packet) {
  Context context(step, member);
  try {
    receive(context, packet);
  } catch (const raft::Panic& panic) {
    step.panic(panic.text);
  }
}

rpc::ResponseHeader header(const Context& context, std::int64_t revision) {
  const bool is_applied = context.behavior().responses.header_has_applied_term;
  const Term term = is_applied ? context.run.applied_term : context.run.raft.term();
  return {.cluster_id = context.member.plan().cluster_id,
          .member_id = context.member.id().value(),
          .revision = revision,
          .raft_term = term.value()};
}

void fill_header(const Context& context, rpc::Response& response) {
  rpc::ResponseHeader* top = rpc::edit_header(response);
  if (top != nullptr) *top = header(context, top->revision);
}

std::string position_of(const Member& member, const LaneId& lane) {
  const VolatileState& run = member.running();
  const auto inside = [](std::string_view phase, const std::optional<CommitFrame>& frame) {
    return frame ? text("commit: {}", to_text(frame->phase)) : std::string(phase);
  };
  switch (lane.kind) {
    case LaneKind::Node: return "tick";
    case LaneKind::Raft: return std::string(to_text(run.raft_lane.phase));
    case LaneKind::Apply:
      if (run.apply.install) return text("install: {}", to_text(run.apply.install->phase));
      return inside(to_text(run.apply.phase), run.apply.commit);
    case LaneKind::Commit: return inside("idle", run.commit.commit);
    case LaneKind::Compact: return inside(to_text(run.compact.phase), run.compact.commit);
    case LaneKind::SyncWatchers: return std::string(to_text(run.sync.phase));
    case LaneKind::SyncVictims: return std::string(to_text(run.victims.phase));
    case LaneKind::Read: return std::string(to_text(run.read.phase));
    case LaneKind::Lease: return run.lease_lane.expired.empty() ? "find" : "revoke";
    case LaneKind::Tokens: return "expire";
    case LaneKind::Compactor: return "sample";
    case LaneKind::Snapshot: return std::string(to_text(run.snapshot.phase));
    case LaneKind::SnapSend: return "settle";
    case LaneKind::SnapReceive: return std::string(to_text(run.snap_receive.phase));
    case LaneKind::Purge: return "purge";
    case LaneKind::Versions: return std::string(to_text(run.versions.phase));
    case LaneKind::Corruption: return std::string(to_text(run.corruption.phase));
    case LaneKind::Handler: {
      const HandlerLane* handler = run.handlers.find(lane.no);
      if (handler == nullptr) return "gone";
      if (handler->snapshot && handler->snapshot->commit) {
        return inside("snapshot-commit", handler->snapshot->commit);
      }
      if (!handler->defrag) return std::string(to_text(handler->phase));
      if (handler->defrag->commit) return inside("defrag: commit", handler->defrag->commit);
      return text("defrag: {}", to_text(handler->defrag->phase));
    }
    case LaneKind::StreamRecv: return "request";
    case LaneKind::StreamSend: return std::string(case_of(lane));
    case LaneKind::Transport: return "frame";
    case LaneKind::Disk: return "save";
    case LaneKind::Timer: return "over";
  }
  return "";
}

}  // namespace orrery::server

template class orrery::CopyOnWrite<orrery::server::Member>;
