#include "debugger/flow/flow_text.h"

#include <algorithm>
#include <array>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/worded_fact.h"
#include "sim/world_lookups.h"
#include "trace/blocker.h"
#include "trace/request_text.h"

namespace orrery::flow {
namespace {

using server::LaneKind;

struct QueueWords {
  Queue queue;
  LaneKind taker;
  std::string_view noun;  // for an item without a name of its own
  std::string_view verb;  // these two stand around the item
  std::string_view rest;
};

constexpr auto kQueueWords = std::to_array<QueueWords>({
    {Queue::NewEntries, LaneKind::Raft, "", "appends", " to the log"},
    {Queue::CommittedEntries, LaneKind::Raft, "", "commits", ""},
    {Queue::ApplyJobs, LaneKind::Apply, "", "hands", " to the apply loop"},
    {Queue::Network, LaneKind::Node, "", "sends", ""},
    {Queue::Victims, LaneKind::SyncVictims, "the watcher", "makes", " a victim"},
    {Queue::EventChannel, LaneKind::StreamSend, "", "puts", " into the stream's channel"},
    {Queue::Unsynced, LaneKind::SyncWatchers, "the watcher", "adds", " to the unsynced group"},
    {Queue::Readers, LaneKind::Read, "the read", "queues", " for the read loop"},
    {Queue::ReadStates, LaneKind::Raft, "the read index", "has", ""},
    {Queue::ReadIndexes, LaneKind::Read, "the read index", "hands", " to the read loop"},
    {Queue::RaftMessages, LaneKind::Raft, "", "queues", ""},
    {Queue::RaftReplies, LaneKind::Raft, "", "queues", ""},
    {Queue::WatchRequests, LaneKind::StreamRecv, "the watch request", "receives", ""},
    {Queue::ControlChannel, LaneKind::StreamSend, "", "queues", ""},
    {Queue::Connection, LaneKind::Transport, "", "writes", " to the connection"},
    {Queue::Responses, LaneKind::StreamSend, "", "makes a response of", ""},
    {Queue::CompactJobs, LaneKind::Compact, "the compaction", "schedules", ""},
    {Queue::SnapshotJobs, LaneKind::Snapshot, "the snapshot", "schedules", ""},
    {Queue::SnapshotsToSend, LaneKind::Apply, "MsgSnap", "hands", " to the apply loop"},
    {Queue::ReceivedSnapshots, LaneKind::SnapReceive, "the snapshot", "receives", ""},
    {Queue::Handlers, LaneKind::Handler, "", "starts a handler for", ""},
    {Queue::RaftChanges, LaneKind::Raft, "Raft's new state", "leaves", " for the next Ready"},
    {Queue::InHand, LaneKind::Node, "its work", "goes on with", ""},
    {Queue::Waiters, LaneKind::Handler, "", "lets", " wait"},
    {Queue::OpenCalls, LaneKind::Node, "", "begins", ""},
    {Queue::OpenWatches, LaneKind::Node, "", "opens", ""},
});
static_assert(kQueueWords.size() == static_cast<std::size_t>(Queue::OpenWatches) + 1 &&
              std::ranges::is_sorted(kQueueWords, {}, &QueueWords::queue));

const QueueWords& words_of(const WorkItem& item) {
  return kQueueWords.at(static_cast<std::size_t>(item.queue));
}

std::string entries_text(const Cargoes& cargo) {
  const std::uint64_t first = find_cargo(cargo, Cargo::Kind::Entries)->first;
  std::uint64_t last = first;
  for (const Cargo& one : cargo) {
    if (one.kind == Cargo::Kind::Entries) last = std::max(last, one.last);
  }
  return first == last ? text("entry {}", first) : text("entries {} to {}", first, last);
}

// The lanes of a stream have the number 0.
Goroutine taker_of(const WorkItem& item) {
  if (item.queue == Queue::Network) {
    const bool is_client = item.to.kind == server::Address::Kind::Client;
    return {is_client ? Goroutine::Kind::Client : Goroutine::Kind::Receiver, item.to, {}, item.at};
  }
  if (item.at.kind == server::Address::Kind::Client) return {Goroutine::Kind::Client, item.at};
  const LaneKind kind =
      item.queue == Queue::InHand ? static_cast<LaneKind>(item.group) : words_of(item).taker;
  return lane_goroutine(item.at.no, {kind, kind == LaneKind::Handler ? item.first : 0});
}

std::string reason_text(const Loss& loss) {
  const std::string from = server::to_text(loss.item.at);
  const std::string to = server::to_text(loss.item.to);
  switch (loss.reason) {
    case LossReason::CutLink: return text("is lost: the link from {} to {} is cut", from, to);
    case LossReason::LossyLink:
      return text("is lost: the link from {} to {} loses messages", from, to);
    case LossReason::ReceiverDown: return text("is lost: {} is down", to);
    case LossReason::Dropped: return text("is dropped on its way from {} to {}", from, to);
    case LossReason::ConnectionClosed:
      return text("is lost: the connection from {} to {} is closed", from, to);
    case LossReason::MemberStopped: return text("is lost from {0}'s memory: {0} stops", from);
    case LossReason::OtherProcess: return text("goes to {}, which runs in another process", to);
    case LossReason::Overwritten:
      return text("loses its place in {}'s log to a later leader's entries", from);
  }
  return {};
}

std::string line_of(const sim::World& world, const Followed& followed) {
  const client::Client* client =
      sim::find_client(world, static_cast<std::uint32_t>(followed.owner));
  if (client == nullptr) return {};
  if (followed.kind == Followed::Kind::Watch) {
    const client::Watch* watch = client->watches().find(followed.number);
    return watch == nullptr ? "" : watch->line;
  }
  const client::Call* call = client->calls().find(followed.number);
  return call == nullptr ? "" : call->line;
}

}  // namespace

std::string to_text(const WorkItem& item) {
  using enum Cargo::Kind;
  const bool has_entries = find_cargo(item.cargo, Entries) != nullptr;
  if (item.name.empty())
    return has_entries ? entries_text(item.cargo) : std::string(words_of(item).noun);
  if (has_entries) return text("{} with {}", item.name, entries_text(item.cargo));
  if (const Cargo* ack = find_cargo(item.cargo, Ack))
    return text("{} for index {}", item.name, ack->last);
  const Cargo* commit = find_cargo(item.cargo, Commit);
  if (commit != nullptr && find_cargo(item.cargo, Read) == nullptr)
    return text("{} with commit {}", item.name, commit->last);
  const bool is_request =
      item.queue >= Queue::Handlers ||
      (!item.cargo.empty() && item.cargo.front() == call_cargo(item.at, item.cargo.front().first));
  return is_request ? text("the {} call", item.name) : std::string(item.name);
}

std::string taker_text(const WorkItem& item) {
  return to_text(taker_of(item));
}

std::string put_text(const StepFlow& step, const WorkItem& item) {
  const auto took = [&](Queue queue) {
    return std::ranges::count(step.taken, queue, &WorkItem::queue) > 0;
  };
  const bool is_told = std::ranges::any_of(step.taken, [](const WorkItem& one) {
    return one.queue == Queue::Network && find_cargo(one.cargo, Cargo::Kind::Commit) != nullptr;
  });
  if (item.queue == Queue::Handlers && took(Queue::Waiters))
    return "wakes the handler of " + to_text(item);
  if (item.queue == Queue::CommittedEntries && is_told)
    return "learns of the commit of " + to_text(item);
  const QueueWords& words = words_of(item);
  std::string out = text("{} {}{}", words.verb, to_text(item), words.rest);
  if (item.to.no != 0)
    out += text(" {} {}", item.queue == Queue::Network ? "to" : "for", server::to_text(item.to));
  const bool is_proposal =
      item.queue == Queue::NewEntries || find_cargo(item.cargo, Cargo::Kind::Proposal) != nullptr;
  return is_proposal && took(Queue::Handlers) ? "proposes it, and Raft " + out : out;
}

std::string_view to_text(PhaseWork work) {
  switch (work) {
    case PhaseWork::None: return "";
    case PhaseWork::Fsync: return "fsyncs the WAL";
    case PhaseWork::Apply: return "applies the entry";
    case PhaseWork::Read: return "serves it from this member's state";
    case PhaseWork::CheckPassword: return "checks the password";
    case PhaseWork::Renew: return "renews the lease";
    case PhaseWork::Refuse: return "ends it with an error";
  }
  return "";
}

std::string span_text(Nanos from, Nanos to) {
  const std::int64_t micros = (to.value() - from.value() + 500) / 1'000;
  if (micros < 100) return text("{} \u00b5s", micros);
  const bool is_long = micros >= 999'950;
  const std::int64_t tenths = is_long ? (micros + 50'000) / 100'000 : (micros + 50) / 100;
  return text("{}.{} {}", tenths / 10, tenths % 10, is_long ? "s" : "ms");
}

std::string loss_sentence(const Loss& loss) {
  return narration::as_sentence(text("{} {}.", to_text(loss.item), reason_text(loss)));
}

std::string wait_sentence(const sim::World& world, const WorkItem& item) {
  const Goroutine taker = taker_of(item);
  if (item.queue == Queue::Network) {
    trace::Obstacle obstacle = trace::link_obstacle(world, item.at, item.to);
    if (obstacle.empty() && memory_at(world, item.to) != nullptr)
      obstacle = trace::process_obstacle(world, item.to.no);
    return narration::as_sentence(
        trace::with_obstacle(text("{} is on its way to {}", to_text(item), to_text(taker)),
                             std::move(obstacle))
            .text);
  }
  if (taker.kind == Goroutine::Kind::Client)
    return text("{} waits for a response to {}.", to_text(taker), to_text(item));
  if (is_held_by(item, taker.lane)) return wait_sentence(world, taker);
  const std::string fact = text("{} has not taken {}.", to_text(taker), to_text(item));
  return is_alive(world, taker) ? fact + " " + wait_sentence(world, taker) : fact;
}

std::string followed_name(RunFlow& run, const Followed& followed) {
  if (followed.kind == Followed::Kind::Entry) return text("entry {}", followed.number);
  const sim::World world = run.world_at(followed.first_step);
  const client::Client* client =
      sim::find_client(world, static_cast<std::uint32_t>(followed.owner));
  if (followed.kind == Followed::Kind::Watch) {
    const client::Watch* watch =
        client == nullptr ? nullptr : client->watches().find(followed.number);
    return watch == nullptr || watch->name.empty() ? "the watch" : watch->name;
  }
  const client::Call* call = client == nullptr ? nullptr : client->calls().find(followed.number);
  if (call == nullptr) return "the call";
  const std::vector<trace::KeyRange> keys = trace::keys_in(call->request);
  if (keys.size() != 1) return text("the {}", call_name(call->request));
  return text("the {} of {}", call_name(call->request),
              narration::cut(narration::shown_key(keys.front().key)));
}

std::string origin_text(RunFlow& run, const CauseChain& chain) {
  using enum CauseChain::Origin;
  if (chain.origin == TooFar) return "earlier hand-overs are left out";
  if (chain.origin_step == 0) return "the start of the cluster";
  const sim::Action action = run.action(chain.origin_step);
  const std::string who = to_text(goroutine_of(action));
  if (chain.origin == Start) return text("the start of {}", who);
  if (chain.origin == Timer) return text("a timer of {}", who);
  // The text of an Install holds a whole disk.
  if (chain.origin == Fault)
    return holds_alternative<sim::Install>(action) ? "a replaced disk" : sim::to_text(action);
  if (holds_alternative<sim::Arrive>(action)) return "a message from another process";
  const std::optional<Followed> begun = begun_at(run, chain.origin_step);
  if (!begun) return text("a command to {}", who);
  const std::string line = line_of(run.world_at(chain.origin_step), *begun);
  return text("{}: {}", who,
              line.empty() ? followed_name(run, *begun)
                           : with_escapes(line.substr(0, std::min(line.find('\n'), kExcerpt))));
}

}  // namespace orrery::flow
