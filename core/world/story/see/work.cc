// A member works: which of a phase's sentences is true.
#include <algorithm>

#include "story/disks.h"
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using raftpb::MessageType;
using server::CommitFrame;
using server::HandlerLane;
using server::LaneKind;

const raft::Ready& at_hand(const StepScene& s) {
  return *s.was->raft_lane.ready;
}

bool has_type(const raftpb::Message& message, std::initializer_list<MessageType> types) {
  return std::ranges::find(types, message.type) != types.end();
}

// Nothing to write, nothing to say but "still here".
bool is_beat(const raft::Ready& ready) {
  return ready.entries.empty() && !ready.hard_state && ready.snapshot.empty() &&
         std::ranges::all_of(ready.messages, [](const raftpb::Message& message) {
           return has_type(message, {MessageType::Heartbeat, MessageType::HeartbeatResp});
         });
}

bool sends_any(const StepScene& s, std::initializer_list<MessageType> types) {
  return std::ranges::any_of(at_hand(s).messages,
                             [&](const auto& message) { return has_type(message, types); });
}

// "n1", "n1 and n2", "4 members"
std::string several(const StepScene& s, const std::vector<NodeId>& ids) {
  if (ids.size() > 2) return text("{} members", ids.size());
  if (ids.size() < 2) return ids.empty() ? "nobody" : s.name(ids.front());
  const auto [first, second] = std::minmax({s.name(ids[0]), s.name(ids[1])});
  return text("{} and {}", first, second);
}

// The entries that the Ready's messages carry, and to whom.
std::optional<Span> entries_to_send(const StepScene& s, std::vector<NodeId>& to) {
  std::optional<Span> out;
  for (const raftpb::Message& message : at_hand(s).messages) {
    if (message.type != MessageType::App || message.entries.empty()) continue;
    if (std::ranges::find(to, message.to) == to.end()) to.push_back(message.to);
    if (!out) out = Span{message.entries.front().index, message.entries.back().index};
    out->first = std::min(out->first, message.entries.front().index);
    out->last = std::max(out->last, message.entries.back().index);
  }
  return out;
}

const HandlerLane* handler_of(const StepScene& s) {
  return s.runs() && s.on_lane(LaneKind::Handler) ? s.was->handlers.find(s.lane->no) : nullptr;
}

// As the step has left it; null = it has ended.
const HandlerLane* handler_now(const StepScene& s) {
  return s.runs() && s.on_lane(LaneKind::Handler) ? s.is->handlers.find(s.lane->no) : nullptr;
}

const CommitFrame* frame_of(const StepScene& s) {
  const auto get = [](const std::optional<CommitFrame>& frame) {
    return frame ? &*frame : nullptr;
  };
  if (s.on_lane(LaneKind::Apply)) return get(s.was->apply.commit);
  if (s.on_lane(LaneKind::Commit)) return get(s.was->commit.commit);
  if (s.on_lane(LaneKind::Compact)) return get(s.was->compact.commit);
  const HandlerLane* handler = handler_of(s);
  if (handler == nullptr) return nullptr;
  if (handler->defrag) return get(handler->defrag->commit);
  return handler->snapshot ? get(handler->snapshot->commit) : nullptr;
}

const server::StreamLane* stream_of(const StepScene& s) {
  const bool is_stream = s.on_lane(LaneKind::StreamRecv) || s.on_lane(LaneKind::StreamSend);
  return s.runs() && is_stream ? s.was->streams.find(s.lane->no) : nullptr;
}

void tell_client(const server::Address& client, Values& v) {
  v.set("c", client.no == 0 ? "itself" : server::to_text(client));
  if (client.kind == server::Address::Kind::Client) v.about().client = client.no;
}

void tell_entry_at_hand(const StepScene& s, Values& v) {
  if (s.on_lane(LaneKind::Raft) && !at_hand(s).entries.empty()) {
    v.set_span("e", at_hand(s).entries.front().index, at_hand(s).entries.back().index);
  }
  const server::ApplyLane& apply = s.was->apply;
  if (!s.on_lane(LaneKind::Apply) || apply.jobs.empty()) return;
  const auto& entries = apply.jobs.front()->entries;
  if (apply.next_entry >= entries.size()) return;
  v.set_span("e", entries[apply.next_entry].index, entries[apply.next_entry].index);
}

}  // namespace

void tell_work(const StepScene& s, Values& v) {
  tell_entry_at_hand(s, v);
  if (const HandlerLane* handler = handler_of(s)) {
    tell_client(handler->client, v);
    v.set("what", request_words(handler->request));
  }
  if (const server::StreamLane* stream = stream_of(s)) tell_client(stream->client, v);
  if (s.on_lane(LaneKind::Transport)) {
    tell_client(server::client_address(static_cast<std::uint32_t>(s.lane->no)), v);
  }
  const NodeId leader = s.is->raft.leader();
  v.set("leader", leader == NodeId(0) ? "nobody" : s.name(leader));
}

// -- raft

bool gathers_beats(const StepScene& s, Values& v) {
  return s.is->raft.is_leader() && gathers_answer_to_beat(s, v);
}

bool gathers_answer_to_beat(const StepScene& s, Values& /*v*/) {
  return is_beat(*s.is->raft_lane.ready) && s.is->apply.jobs_taken == s.was->apply.jobs_taken;
}

bool has_only_beats(const StepScene& s, Values& /*v*/) {
  return is_beat(at_hand(s));
}

bool has_sent_beats(const StepScene& s, Values& v) {
  return has_only_beats(s, v) && !at_hand(s).messages.empty() && s.was->raft_lane.leader;
}

bool answers_beat(const StepScene& s, Values& v) {
  return has_only_beats(s, v) && !at_hand(s).messages.empty();
}

bool sends_fresh_entries(const StepScene& s, Values& v) {
  std::vector<NodeId> to;
  const auto span = entries_to_send(s, to);
  if (!span || span->last <= end_on_disk(*s.was)) return false;
  v.set_span("sent", span->first, span->last);
  v.set("who", several(s, to));
  return true;
}

bool sends_entries(const StepScene& s, Values& v) {
  std::vector<NodeId> to;
  const auto span = entries_to_send(s, to);
  if (!span) return false;
  v.set_span("sent", span->first, span->last);
  v.set("who", several(s, to));
  return true;
}

bool sends_beats(const StepScene& s, Values& /*v*/) {
  return std::ranges::all_of(at_hand(s).messages, [](const auto& message) {
    return has_type(message, {MessageType::Heartbeat, MessageType::HeartbeatResp});
  });
}

bool sends_commit(const StepScene& s, Values& v) {
  std::vector<NodeId> to;
  for (const raftpb::Message& message : at_hand(s).messages) {
    if (message.type != MessageType::App) return false;
    if (std::ranges::find(to, message.to) == to.end()) to.push_back(message.to);
  }
  v.set("who", several(s, to));
  return true;
}

bool writes_entries(const StepScene& s, Values& /*v*/) {
  return !at_hand(s).entries.empty();
}

bool writes_vote(const StepScene& s, Values& /*v*/) {
  const raftpb::HardState& known = s.was->raft.storage().hard_state();
  const auto& now = at_hand(s).hard_state;
  return now && (now->term != known.term || now->vote != known.vote);
}

bool sends_nothing(const StepScene& s, Values& /*v*/) {
  return s.was->raft_lane.leader || at_hand(s).messages.empty();
}

bool sends_question(const StepScene& s, Values& /*v*/) {
  return sends_any(s, {MessageType::PreVote});
}

bool sends_vote_requests(const StepScene& s, Values& /*v*/) {
  return sends_any(s, {MessageType::Vote});
}

bool sends_vote(const StepScene& s, Values& /*v*/) {
  return sends_any(s, {MessageType::VoteResp, MessageType::PreVoteResp});
}

// -- apply

bool begins_install(const StepScene& s, Values& /*v*/) {
  return s.is->apply.install.has_value();
}

bool begins_merge(const StepScene& s, Values& /*v*/) {
  return s.was->apply.jobs.empty();
}

bool skips_known_entry(const StepScene& s, Values& /*v*/) {
  const server::ApplyLane& lane = s.was->apply;
  const auto& entries = lane.jobs.front()->entries;
  return lane.next_entry < entries.size() && entries[lane.next_entry].index <= s.was->consistent;
}

bool writes_row(const StepScene& s, Values& v) {
  const auto& was = s.was->apply.txn.txn.changes;
  const auto& is = s.is->apply.txn.txn.changes;
  if (is.size() <= was.size()) return false;
  const mvccpb::KeyValue& change = is.back();
  v.set("change", mvcc::is_tombstone(change)
                      ? text("the end of {}", shown(change.key))
                      : text("{} = {}", shown(change.key), shown(change.value)));
  return true;
}

bool looks_for_watchers(const StepScene& s, Values& v) {
  const auto& changes = s.was->apply.txn.txn.changes;
  if (changes.empty()) return false;
  v.set("key",
        changes.size() == 1 ? shown(changes.back().key) : count_words(changes.size(), "key"));
  const std::size_t found = s.is->apply.notify.sends.size();
  v.set("count", found == 0 ? "nobody" : count_words(found, "watcher"));
  return true;
}

bool wakes_client(const StepScene& s, Values& v) {
  const std::uint64_t* no = s.was->waiters.find(s.was->apply.request_id);
  const HandlerLane* handler = no == nullptr ? nullptr : s.was->handlers.find(*no);
  if (handler == nullptr || handler->client.no == 0) return false;
  tell_client(handler->client, v);
  return true;
}

// -- commits of the store

bool begins_commit(const StepScene& s, Values& v) {
  v.set("last", s.is->consistent_in_tx);
  return true;
}

bool writes_pages(const StepScene& s, Values& v) {
  const CommitFrame* frame = frame_of(s);
  if (frame == nullptr) return false;
  v.set("count", count_words(frame->plan.data.size(), "page"));
  return true;
}

// -- compaction, leases, reads

bool compacts_last_batch(const StepScene& s, Values& /*v*/) {
  return s.is->compact.last_batch_done || s.is->compact.jobs.size() < s.was->compact.jobs.size();
}

bool proposes_lease_end(const StepScene& s, Values& v) {
  if (s.is->lease_lane.workers <= s.was->lease_lane.workers) return false;
  v.set("lease", lease_words(s.was->lease_lane.expired.front()));
  return true;
}

bool asks_for_compaction(const StepScene& s, Values& v) {
  if (s.is->compactor.compacted == s.was->compactor.compacted) return false;
  v.set("rev", s.is->compactor.compacted);
  return true;
}

bool is_itself_leader(const StepScene& s, Values& /*v*/) {
  return s.is->raft.is_leader();
}

bool knows_no_leader(const StepScene& s, Values& /*v*/) {
  return s.is->raft.leader() == NodeId(0);
}

bool learns_read_index(const StepScene& s, Values& v) {
  if (s.is->read.phase != server::ReadLane::Phase::WaitApplied) return false;
  v.set("last", s.is->read.index);
  return true;
}

bool gives_up_read(const StepScene& s, Values& /*v*/) {
  return s.is->read.phase == server::ReadLane::Phase::Release;
}

// -- calls

bool is_own_call(const StepScene& s, Values& /*v*/) {
  const HandlerLane* handler = handler_of(s);
  return handler != nullptr && handler->client.no == 0;
}

bool refuses_call(const StepScene& s, Values& v) {
  const HandlerLane* now = handler_now(s);
  if (now == nullptr || !now->error || now->phase != HandlerLane::Phase::Answer) return false;
  v.set("reason", error_words(*now->error));
  return true;
}

bool reads_old_state(const StepScene& s, Values& /*v*/) {
  const HandlerLane* handler = handler_of(s);
  const auto* range = handler == nullptr ? nullptr : get_if<rpc::RangeRequest>(&handler->request);
  return range != nullptr && range->serializable;
}

bool password_outdated(const StepScene& s, Values& /*v*/) {
  const HandlerLane* now = handler_now(s);
  return now != nullptr && now->phase == HandlerLane::Phase::CheckPassword;
}

// -- watches

bool ends_watcher(const StepScene& s, Values& /*v*/) {
  return s.is->watches.watchers().size() < s.was->watches.watchers().size();
}

bool sends_events(const StepScene& s, Values& v) {
  const server::StreamLane* stream = stream_of(s);
  if (stream == nullptr || stream->stream.outbox.empty()) return false;
  const rpc::WatchResponse& response = stream->stream.outbox.front();
  if (response.events.empty()) return false;
  v.set("rev", response.events.back().kv.mod_revision);
  return true;
}

bool compares_equal(const StepScene& s, Values& /*v*/) {
  return s.is->handlers.size() == s.was->handlers.size();
}

bool shares_heartbeat(const StepScene& s, Values& /*v*/) {
  return s.is->raft.is_leader();
}

}  // namespace orrery::story
