#include "debugger/flow/queues.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "base/big_endian.h"
#include "debugger/flow/backlogs.h"
#include "debugger/flow/goroutines.h"
#include "sim/world_lookups.h"

namespace orrery::flow {
namespace {

using server::LaneKind;

auto order_of(const WorkItem& item) {
  return std::tuple(item.queue, item.group, item.first);
}

bool has_current_entry(const server::ApplyLane& lane) {
  using Phase = server::ApplyLane::Phase;
  return lane.phase != Phase::Begin && lane.phase <= Phase::Wake && !lane.jobs.empty() &&
         lane.next_entry < lane.jobs.front()->entries.size();
}

bool is_parked(const server::HandlerLane& handler) {
  using enum server::CallPhase;
  return phase_of(handler) == WaitApply || phase_of(handler) == WaitPeer ||
         (phase_of(handler) == WaitRead && !handler.woken);
}

std::string_view payload_name(const server::Payload& payload) {
  if (const auto* one = get_if<raftpb::Message>(&payload)) return raftpb::to_text(one->type);
  if (const auto* one = get_if<server::CallRequest>(&payload)) return call_name(one->request);
  if (const auto* one = get_if<server::CallAnswer>(&payload))
    return one->error ? "the error" : "the response";
  if (const auto* one = get_if<server::WatchAnswer>(&payload)) return response_name(one->response);
  if (holds_alternative<server::WatchCall>(payload)) return "the watch request";
  if (holds_alternative<server::ConnectionReset>(payload)) return "a connection reset";
  if (holds_alternative<server::WindowUpdate>(payload)) return "WINDOW_UPDATE";
  if (holds_alternative<server::DataFrame>(payload)) return "a DATA frame";
  if (holds_alternative<server::CallReset>(payload)) return "RST_STREAM";
  return holds_alternative<CopyOnWrite<server::SnapshotPost>>(payload) ? "MsgSnap" : "a message";
}

WorkItem handler_item(const server::Address& at, std::uint64_t no,
                      const server::HandlerLane& handler) {
  return {is_parked(handler) ? Queue::Waiters : Queue::Handlers,
          at,
          0,
          no,
          no,
          {call_cargo(handler.client, handler.call), call_cargo(at, no)},
          call_name(handler.request)};
}

void add_open_call(const client::Client& client, std::uint64_t no, std::vector<WorkItem>& out) {
  const server::Address at = server::client_address(client.no());
  if (const client::Call* call = client.calls().find(no)) {
    out.push_back(
        {Queue::OpenCalls, at, 0, no, no, {call_cargo(at, no)}, call_name(call->request)});
  }
}

class MemberQueues {
 public:
  MemberQueues(const sim::World& world, const QueueScope& scope, std::vector<WorkItem>& out)
      : world_(world), scope_(scope), memory_(world.member(scope.at.no).running()), out_(out) {}

  void read() {
    read_raft();
    read_calls();
    read_jobs();
    if (runs(LaneKind::Raft) || runs(LaneKind::Apply)) read_apply_jobs();
    if (scope_.lane && scope_.lane->kind != LaneKind::Handler && is_at_work(memory_, *scope_.lane))
      add(Queue::InHand, static_cast<std::uint64_t>(scope_.lane->kind), 0, cargo_in_hand());
    for (const watch::WatcherKey& key : scope_.watchers) read_watcher(key);
  }

 private:
  bool runs(LaneKind kind) const { return scope_.lane && scope_.lane->kind == kind; }

  WorkItem& add(Queue queue, std::uint64_t group, std::uint64_t id, Cargoes cargo = {}) {
    return out_.emplace_back(WorkItem{queue, scope_.at, group, id, id, std::move(cargo)});
  }

  // Neighbors of one term are one item, so that a long backlog costs little.
  void add_entries(Queue queue, const Cargo& entries) {
    WorkItem* last = out_.empty() ? nullptr : &out_.back();
    if (last == nullptr || last->queue != queue || last->group != entries.scope ||
        last->last + 1 != entries.first)
      last = &add(queue, entries.scope, entries.first, {entries});
    last->last = last->cargo.front().last = entries.last;
  }

  void add_log_range(Queue queue, std::uint64_t first, std::uint64_t last) {
    if (first > last) return;
    const raft::Log& log = memory_.raft.log();
    const Term term = log.term_or_zero(Index(first));
    if (term == log.term_or_zero(Index(last)))
      return add_entries(queue, {Cargo::Kind::Entries, term.value(), first, last});
    const std::uint64_t middle = first + (last - first) / 2;
    add_log_range(queue, first, middle);
    add_log_range(queue, middle + 1, last);
  }

  // Raft fills a message in after it has queued it, so its place identifies it.
  void add_messages(Queue queue, const std::vector<raftpb::Message>& messages, std::size_t first) {
    for (std::size_t i = first; i < messages.size(); ++i) {
      WorkItem& item = add(queue, 0, i);
      add_cargo(world_, messages[i], item.cargo);
      item.name = raftpb::to_text(messages[i].type);
      item.to = server::member_address(world_.number_of(messages[i].to));
    }
  }

  void read_raft() {
    const raft::State& raft = memory_.raft.state();
    const raft::Log& log = raft.log;
    if (!memory_.raft.has_ready() && log.applying() >= log.committed()) return;
    add_log_range(Queue::NewEntries, log.unstable().in_progress().value(),
                  log.last_index().value());
    add_log_range(Queue::CommittedEntries, std::max(log.applying() + 1, log.first_index()).value(),
                  log.committed().value());
    add_messages(Queue::RaftMessages, raft.messages, scope_.first_message);
    add_messages(Queue::RaftReplies, raft.after_append, scope_.first_reply);
    for (const raft::ReadState& one : raft.read_states)
      add(Queue::ReadStates, 0, one.context.digest(), {read_cargo(one.context)});
    if (memory_.raft.has_ready()) add(Queue::RaftChanges, 0, 0);
  }

  void read_apply_jobs() {
    const server::ApplyLane& lane = memory_.apply;
    std::uint64_t begun = lane.next_entry + (has_current_entry(lane) ? 1 : 0);
    Cargoes entries;
    for (const auto& job : lane.jobs) {
      const std::span<const raftpb::Entry> all = job->entries;
      add_cargo(all.subspan(static_cast<std::size_t>(
                    std::min<std::uint64_t>(std::exchange(begun, 0), all.size()))),
                entries);
      if (!job->snapshot.empty() && job->no > lane.installed_job && !lane.install)
        add(Queue::ApplyJobs, 0, job->no).name = "the snapshot";
    }
    for (const Cargo& one : entries) add_entries(Queue::ApplyJobs, one);
  }

  void read_calls() {
    for (const std::uint64_t no : scope_.calls) {
      if (const server::HandlerLane* handler = memory_.handlers.find(no))
        out_.push_back(handler_item(scope_.at, no, *handler));
    }
    // A handler joins the readers in its own step, at their end.
    const std::span<const std::uint64_t> readers = memory_.read.waiting;
    if (runs(LaneKind::Handler) && !readers.empty() && readers.back() == scope_.lane->no)
      add(Queue::Readers, 0, readers.back(), {call_cargo(scope_.at, readers.back())});
    for (const std::uint64_t no : readers.first(runs(LaneKind::Read) ? readers.size() : 0))
      add(Queue::Readers, 0, no, {call_cargo(scope_.at, no)});
    for (const raft::ReadState& one : memory_.read_states)
      add(Queue::ReadIndexes, 0, one.context.digest(), {read_cargo(one.context)});
  }

  // A lane keeps its job at the front of the queue while it works on it.
  template <class Jobs, class IdOf>
  void add_jobs(Queue queue, LaneKind taker, const Jobs& jobs, const IdOf& id_of) {
    std::map<std::uint64_t, std::uint64_t> copies;  // the same job can be queued twice
    for (std::size_t i = is_at_work(memory_, {.kind = taker}) ? 1 : 0; i < jobs.size(); ++i) {
      const auto id = static_cast<std::uint64_t>(id_of(jobs[i]));
      add(queue, copies[id]++, id);
    }
  }

  void read_jobs() {
    add_jobs(Queue::CompactJobs, LaneKind::Compact, memory_.compact.jobs,
             [](const auto& job) { return job.revision; });
    add_jobs(Queue::SnapshotJobs, LaneKind::Snapshot, memory_.snapshot.jobs,
             [](const auto& job) { return job->snapshot.index.value(); });
    // Each sender numbers its own transfers, and begins again when it restarts.
    add_jobs(Queue::ReceivedSnapshots, LaneKind::SnapReceive, memory_.snap_receive.queue,
             [](const auto& job) {
               return combine(job->post->transfer, digest_of(job->post->message));
             });
    if (runs(LaneKind::Apply) && is_at_merge()) return add_snapshots_to_send(1);
    add_snapshots_to_send(0);
  }

  bool is_at_merge() const { return memory_.apply.phase >= server::ApplyLane::Phase::CommitMerge; }

  void add_snapshots_to_send(std::size_t first) {
    const Sequence<raftpb::Message>& messages = memory_.snap_send.asked;
    for (std::size_t i = first; i < messages.size(); ++i)
      add(Queue::SnapshotsToSend, 0, messages[i].to.value());
  }

  Cargoes cargo_in_hand() const {
    Cargoes out;
    if (runs(LaneKind::Raft)) {
      const server::RaftLane& lane = memory_.raft_lane;
      using Phase = server::RaftLane::Phase;
      const bool has_sent =
          lane.leader ? lane.phase > Phase::LeaderSend : lane.phase == Phase::Advance;
      // Only a leader has more to do with its entries at the end: it counts its own copy.
      if (lane.leader || !has_sent) add_cargo(lane.ready->entries, out);
      for (const raftpb::Message& message : lane.ready->messages) {
        if (!has_sent) add_cargo(world_, message, out);
      }
    }
    if (runs(LaneKind::Apply) && has_current_entry(memory_.apply)) {
      add_cargo(std::span(memory_.apply.jobs.front()->entries)
                    .subspan(static_cast<std::size_t>(memory_.apply.next_entry), 1),
                out);
    }
    if (runs(LaneKind::Read)) {
      for (const std::uint64_t no : memory_.read.round) out.push_back(call_cargo(scope_.at, no));
      for (const std::uint64_t id : memory_.read.ids)
        out.push_back(read_cargo(Blob(big_endian(id))));
    }
    return out;
  }

  void read_watcher(const watch::WatcherKey& key) {
    const watch::Watcher* watcher = memory_.watches.find(key);
    const server::StreamLane* lane = memory_.streams.find(key.stream.value());
    if (watcher != nullptr && lane != nullptr)
      add_watcher_item(scope_.at, {lane->client.no, lane->client_stream}, key.id, *watcher, out_);
  }

  const sim::World& world_;              // not state: lives for one call
  const QueueScope& scope_;              // not state
  const server::VolatileState& memory_;  // not state
  std::vector<WorkItem>& out_;           // not state
};

void read_client(const client::Client& client, const QueueScope& scope,
                 std::vector<WorkItem>& out) {
  for (const std::uint64_t no : scope.calls) {
    if (client.open_calls().contains(no)) add_open_call(client, no, out);
  }
}

// The watchers that the lane's next phase sends to or moves.
std::vector<watch::WatcherKey> watchers_in_turn(const server::VolatileState& memory,
                                                LaneKind lane) {
  const watch::SyncRound& sync = memory.sync.round;
  const watch::VictimRound& victims = memory.victims.round;
  if (lane == LaneKind::Apply && !memory.apply.notify.done())
    return {memory.apply.notify.sends.front().who};
  if (lane == LaneKind::SyncWatchers && !sync.notices.empty()) return {sync.notices.front()};
  if (lane == LaneKind::SyncWatchers && !sync.sends.empty()) return {sync.sends.front().who};
  if (lane == LaneKind::SyncVictims && victims.has_retry()) return {victims.to_try.begin()->first};
  std::vector<watch::WatcherKey> out;
  if (lane == LaneKind::SyncVictims) {
    for (const auto& [key, entry] : victims.delivered) out.push_back(key);
  }
  if (lane == LaneKind::Apply && memory.apply.install) {
    for (const auto& [key, watcher] : memory.watches.watchers()) out.push_back(key);
  }
  return out;
}

WorkItem part_of(WorkItem item, std::uint64_t first, std::uint64_t last) {
  item.first = item.cargo.front().first = first;
  item.last = item.cargo.front().last = last;
  return item;
}

}  // namespace

QueueScope scope_of(const sim::World& before, const sim::Action& action) {
  QueueScope out{.at = goroutine_of(action).at};
  const auto* deliver = get_if<sim::Deliver>(&action);
  const sim::InFlight* packet =
      deliver == nullptr ? nullptr : before.network().find(deliver->message);
  const auto* answer = packet == nullptr ? nullptr : get_if<server::WatchAnswer>(&packet->payload);
  out.has_watches = answer == nullptr || answer->response.events.empty();
  const server::VolatileState* memory = memory_at(before, out.at);
  if (memory == nullptr) return out;
  if (const auto* call =
          packet == nullptr ? nullptr : get_if<server::WatchCall>(&packet->payload)) {
    const std::uint64_t* known =
        memory->stream_numbers.find(std::pair(deliver->message.from, call->stream));
    out.stream = known == nullptr ? memory->next_stream : *known;
  }
  const auto* run = get_if<sim::RunLane>(&action);
  if (deliver != nullptr || (run != nullptr && run->lane.kind != LaneKind::Raft)) {
    out.first_message = memory->raft.state().messages.size();
    out.first_reply = memory->raft.state().after_append.size();
  }
  if (run == nullptr) return out;
  out.lane = run->lane;
  if (run->lane.kind == LaneKind::Handler) out.calls = {run->lane.no};
  out.watchers = watchers_in_turn(*memory, run->lane.kind);
  if (!out.watchers.empty()) out.stream = out.watchers.front().stream.value();
  if (run->lane.kind == LaneKind::StreamRecv || run->lane.kind == LaneKind::StreamSend)
    out.stream = run->lane.no;
  return out;
}

CallsBefore::CallsBefore(const sim::World& world, const server::Address& at) {
  if (const server::VolatileState* memory = memory_at(world, at)) handlers_ = memory->handlers;
  if (at.kind != server::Address::Kind::Client) return;
  if (const client::Client* client = sim::find_client(world, at.no)) calls_ = client->open_calls();
}

void CallsBefore::add_changed(const sim::World& after, QueueScope& scope,
                              std::vector<WorkItem>& before) const {
  if (const server::VolatileState* memory = memory_at(after, scope.at)) {
    difference(handlers_, memory->handlers,
               [&](std::uint64_t no, const server::HandlerLane* was, const server::HandlerLane*) {
                 if (scope.lane == server::LaneId{LaneKind::Handler, no}) return;
                 scope.calls.push_back(no);
                 if (was != nullptr) before.push_back(handler_item(scope.at, no, *was));
               });
  }
  const bool is_client = scope.at.kind == server::Address::Kind::Client;
  if (const client::Client* client = is_client ? sim::find_client(after, scope.at.no) : nullptr) {
    difference(calls_, client->open_calls(), [&](std::uint64_t no, const bool* was, const bool*) {
      scope.calls.push_back(no);
      if (was != nullptr) add_open_call(*client, no, before);
    });
  }
}

std::vector<WorkItem> items_outside_backlogs(const sim::World& world, const QueueScope& scope) {
  std::vector<WorkItem> out;
  if (memory_at(world, scope.at) != nullptr) {
    MemberQueues(world, scope, out).read();
  } else if (scope.at.kind == server::Address::Kind::Client) {
    if (const client::Client* client = sim::find_client(world, scope.at.no))
      read_client(*client, scope, out);
  }
  return out;
}

void sort_items(std::vector<WorkItem>& items) {
  if (!std::ranges::is_sorted(items, {}, order_of)) std::ranges::stable_sort(items, {}, order_of);
}

std::vector<WorkItem> items_in(const sim::World& world, const QueueScope& scope) {
  std::vector<WorkItem> out = items_outside_backlogs(world, scope);
  std::vector<WorkItem> none;
  Backlogs().add_changes(Backlogs(world, scope), none, out);
  sort_items(out);
  return out;
}

std::vector<WorkItem> without(const std::vector<WorkItem>& all,
                              const std::vector<WorkItem>& others) {
  std::vector<WorkItem> out;
  auto other = others.begin();
  for (const WorkItem& item : all) {
    while (other != others.end() && !other->overlaps(item) && order_of(*other) < order_of(item))
      ++other;
    if (other == others.end() || !other->overlaps(item)) {
      out.push_back(item);
      continue;
    }
    if (item.first < other->first) out.push_back(part_of(item, item.first, other->first - 1));
    if (item.last > other->last) out.push_back(part_of(item, other->last + 1, item.last));
    ++other;
  }
  return out;
}

bool has_part_of(const std::vector<WorkItem>& all, const WorkItem& item) {
  const auto first = std::ranges::partition_point(all, [&](const WorkItem& one) {
    return std::tuple(one.queue, one.group, one.last) < order_of(item);
  });
  return first != all.end() && first->overlaps(item);
}

bool is_held_by(const WorkItem& item, const server::LaneId& lane) {
  if (item.queue == Queue::InHand) return item.group == static_cast<std::uint64_t>(lane.kind);
  return lane.kind == LaneKind::Handler && item.first == lane.no &&
         (item.queue == Queue::Handlers || item.queue == Queue::Waiters);
}

bool is_at_work(const server::VolatileState& memory, const server::LaneId& lane) {
  // A lane rests in the first phase of its enum.
  const auto has_begun = [](const auto& state) { return state.phase != decltype(state.phase){}; };
  switch (lane.kind) {
    case LaneKind::Raft: return has_begun(memory.raft_lane);
    case LaneKind::Apply: return has_begun(memory.apply);
    case LaneKind::Commit: return memory.commit.commit.has_value();
    case LaneKind::Compact: return has_begun(memory.compact);
    case LaneKind::SyncWatchers: return has_begun(memory.sync);
    case LaneKind::SyncVictims: return has_begun(memory.victims);
    case LaneKind::Read: return has_begun(memory.read);
    case LaneKind::Lease: return !memory.lease_lane.expired.empty();
    case LaneKind::Snapshot: return has_begun(memory.snapshot);
    case LaneKind::SnapReceive: return has_begun(memory.snap_receive);
    case LaneKind::Versions: return has_begun(memory.versions);
    case LaneKind::Corruption: return has_begun(memory.corruption);
    case LaneKind::Handler: return memory.handlers.contains(lane.no);
    case LaneKind::Node:
    case LaneKind::Tokens:
    case LaneKind::Compactor:
    case LaneKind::SnapSend:
    case LaneKind::Purge:
    case LaneKind::StreamRecv:
    case LaneKind::StreamSend:
    case LaneKind::Transport:
    case LaneKind::Disk:
    case LaneKind::Timer: return false;
  }
  return false;
}

WorkItem packet_item(const sim::World& world, const sim::ChannelId& channel, std::uint64_t number,
                     const server::Payload& payload) {
  return {Queue::Network,
          channel.from,
          digest_of(channel),
          number,
          number,
          cargo_of(world, channel, payload),
          payload_name(payload),
          channel.to};
}

}  // namespace orrery::flow
