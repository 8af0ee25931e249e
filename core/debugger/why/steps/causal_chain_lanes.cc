// Finds the causes of a member's own steps, lane by lane.
#include <algorithm>

#include "narration/sentence_conditions.h"
#include "why/steps/causal_chain.h"
#include "why/steps/failure_reasons.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;
using server::LaneKind;
using server::VolatileState;
using RaftPhase = server::RaftLane::Phase;

bool is_at_work(const VolatileState& memory) {
  return memory.raft_lane.phase != RaftPhase::TakeReady;
}

// Whether the Raft loop has left the plain write and fsync of its Ready behind.
bool has_synced(RaftPhase phase) {
  return phase == RaftPhase::WalCut || phase == RaftPhase::SyncState ||
         phase == RaftPhase::StoreSnap || phase == RaftPhase::Release ||
         phase == RaftPhase::Append || phase == RaftPhase::Advance;
}

bool is_answer(MessageType type) {
  return type == MessageType::AppResp || type == MessageType::HeartbeatResp ||
         type == MessageType::VoteResp || type == MessageType::PreVoteResp ||
         type == MessageType::ReadIndexResp;
}

}  // namespace

// A follower that needs a snapshot was down or partitioned. Finds the step at which it came back.
std::size_t CausalChain::back_since(std::size_t position, std::uint32_t member,
                                    std::uint32_t other) {
  const auto is_up = [&](const sim::World& world) {
    return sim::find_running(world, other) != nullptr;
  };
  const auto is_whole = [&](const sim::World& world) {
    return !world.network().is_cut(server::member_address(member), server::member_address(other));
  };
  return std::max(past_.since(position, is_up), past_.since(position, is_whole));
}

// Finds the step that took the previous Ready. Everything in the current Ready happened after it.
std::size_t CausalChain::ready_before(std::size_t position, std::uint32_t member) {
  const auto at_work = of_member(member, is_at_work);
  const auto at_rest =
      of_member(member, [](const VolatileState& memory) { return !is_at_work(memory); });
  std::size_t here = position - 1;
  if (at_work(at(here))) here = past_.lately(here, at_work);
  if (here > 0) here = past_.lately(here - 1, at_rest);
  return here == 0 ? 0 : past_.lately(here - 1, at_work);
}

std::size_t CausalChain::of_message_to_send(std::size_t position, std::uint32_t member,
                                            const raftpb::Message& message) {
  const std::uint32_t to = at(position).number_of(message.to);
  const auto answered = [&] {
    return last_message(position, server::member_address(to), server::member_address(member));
  };
  if (message.type == MessageType::App && !message.entries.empty()) {
    return logged_of_batch(position, member, message.entries.back());
  }
  if (message.type == MessageType::App) {
    // An empty AppendEntries either announces a new commitIndex or follows up on a reply.
    const std::size_t commit = committed(position, member, message.commit);
    return commit >= ready_before(position, member) ? commit : answered();
  }
  if (message.type == MessageType::Vote || message.type == MessageType::PreVote) {
    return earlier(position, member, [&](const VolatileState& memory) {
      return memory.raft.role() == raft::RoleName::Candidate ||
             memory.raft.role() == raft::RoleName::PreCandidate;
    });
  }
  if (message.type == MessageType::Snap) return back_since(position - 1, member, to);
  if (is_answer(message.type)) return answered();
  if (message.type == MessageType::Heartbeat) return 0;  // caused by a timer
  // For any other message, find the step that queued it.
  const std::size_t taken = past_.lately(position - 1, of_member(member, is_at_work));
  return past_.lately(std::max<std::size_t>(taken, 1) - 1,
                      of_member(member, [](const VolatileState& memory) {
                        return !memory.raft.state().messages.empty();
                      }));
}

// Before the fsync, the cause is the step that changed the state in memory. After it, the cause is the fsync.
std::size_t CausalChain::of_raft_lane(std::size_t position, std::uint32_t member) {
  const server::RaftLane& lane = memory(position - 1, member)->raft_lane;
  const bool is_taken = lane.phase != RaftPhase::TakeReady;
  const VolatileState* after = memory(position, member);
  if (!is_taken && after == nullptr) return 0;
  const raft::Ready ready = is_taken ? *lane.ready : *after->raft_lane.ready;
  const auto is_own = [&](const raftpb::Message& one) {
    return one.type == MessageType::Prop && !one.entries.empty() &&
           one.entries.front().data == current_.proposal;
  };
  if (std::ranges::any_of(ready.messages, is_own)) {
    const std::size_t taken =
        is_taken ? past_.lately(position - 1, of_member(member, is_at_work)) : position;
    return earlier(std::max<std::size_t>(taken, 1), member, [&](const VolatileState& memory) {
      return std::ranges::any_of(memory.raft.state().messages, is_own);
    });
  }
  const raftpb::HardState& saved = memory(position - 1, member)->raft.storage().hard_state();
  const bool has_vote = ready.hard_state && (ready.hard_state->term != saved.term ||
                                             ready.hard_state->vote != saved.vote);
  if (has_synced(lane.phase) && (has_vote || !ready.entries.empty())) {
    return past_.lately(position - 1, of_member(member, [](const VolatileState& memory) {
                          return has_synced(memory.raft_lane.phase);
                        }));
  }
  if (!ready.entries.empty()) return logged_of_batch(position, member, ready.entries.back());
  if (has_vote) {
    return earlier(position, member, [&](const VolatileState& memory) {
      return memory.raft.term() == ready.hard_state->term &&
             memory.raft.vote() == ready.hard_state->vote;
    });
  }
  if (!ready.messages.empty()) return of_message_to_send(position, member, ready.messages.front());
  if (ready.committed_entries.empty()) return 0;
  return committed(position, member, ready.committed_entries.back().index);
}

CausalChain::Steps CausalChain::of_apply_lane(std::size_t position, std::uint32_t member) {
  const VolatileState& was = *memory(position - 1, member);
  const server::ApplyLane& lane = was.apply;
  // Without a job, the lane is preparing a snapshot for a follower.
  if (lane.jobs.empty()) {
    return {earlier(position, member,
                    [](const VolatileState& memory) { return !memory.snap_send.asked.empty(); })};
  }
  if (!lane.jobs.front()->snapshot.empty()) {
    return {committed(position, member, lane.jobs.front()->snapshot.index)};
  }
  if (current_entry(lane) == nullptr) return {};
  std::size_t commit = committed(position, member, current_entry(lane)->index);
  // News of the commit may have come with a later entry, whose request is no cause of this one.
  const raft::EntryId entry{current_entry(lane)->term, current_entry(lane)->index};
  const VolatileState* before = commit == 0 ? nullptr : memory(commit - 1, member);
  if (before != nullptr && before->raft.log().has(entry) &&
      before->raft.log().last_index() < memory(commit, member)->raft.log().last_index())
    commit = logged(position, member, entry);
  if (lane.phase == server::ApplyLane::Phase::Applied && lane.error) {
    return {commit, of_refusal(position, member, lane.error->code)};
  }
  if (lane.phase != server::ApplyLane::Phase::SendWatch) return {commit};
  const watch::WatcherKey watcher_key = lane.notify.sends.front().who;
  if (was.watches.find(watcher_key) == nullptr) return {commit};
  const VolatileState* is = memory(position, member);
  const watch::Watcher* now = is == nullptr ? nullptr : is->watches.find(watcher_key);
  const server::StreamLane* stream = was.streams.find(watcher_key.stream.value());
  const bool goes_aside = now != nullptr && now->place == watch::Place::Victim && stream != nullptr;
  return {commit, watched(position, member, watcher_key),
          goes_aside ? stopped_reading(position - 1, stream->client.no) : 0};
}

// Finds the faults that keep the member from committing anything.
CausalChain::Steps CausalChain::hindrances(std::size_t position, std::uint32_t member) {
  const sim::World& world = at(position);
  // A member without a leader is hindered only if it cannot reach a quorum to elect one.
  const VolatileState* state = memory(position, member);
  const bool has_no_leader = state != nullptr && state->raft.leader() == NodeId(0);
  const trace::Obstacle obstacle =
      has_no_leader ? trace::quorum_obstacle(world, member) : trace::leader_obstacle(world, member);
  return past_.steps_behind(obstacle.blockers, position);
}

// A tick has causes only if it fires an election timeout, fails CheckQuorum or stops a removed member.
CausalChain::Steps CausalChain::of_tick(std::size_t position, std::uint32_t member) {
  const VolatileState* was = memory(position - 1, member);
  const VolatileState* is = memory(position, member);
  if (was != nullptr && is == nullptr) {
    return {earlier(position, member, [](const VolatileState& memory) {
      return memory.node.stop_at.has_value();  // it was removed
    })};
  }
  if (was == nullptr || is == nullptr) return {};
  const raft::RoleName role = was->raft.role();
  if (role == raft::RoleName::Leader && !is->raft.is_leader()) {
    return hindrances(position - 1, member);
  }
  // A repeated campaign is caused by the failure of the previous one.
  const bool stood = role == raft::RoleName::Candidate || role == raft::RoleName::PreCandidate;
  if (stood && is->raft.state().election_elapsed == 0) {
    const Term term = was->raft.term();
    Steps out{earlier(position, member, [&](const VolatileState& memory) {
      return memory.raft.role() == role && memory.raft.term() == term;
    })};
    append(out, hindrances(position - 1, member));
    return out;
  }
  if (role == is->raft.role()) return {};
  const NodeId own = was->raft.id();
  const auto has_none = of_member(member, [&](const VolatileState& memory) {
    return memory.raft.leader() == NodeId(0) || memory.raft.leader() == own;
  });
  std::size_t with = position - 1;
  if (has_none(at(with))) with = past_.since(with, has_none);
  if (with == 0) return {};
  const VolatileState* then = memory(has_none(at(with)) ? with - 1 : with, member);
  const std::uint32_t leader = then == nullptr ? 0 : at(position).number_of(then->raft.leader());
  if (leader == 0 || leader == member) return {};
  return past_.steps_behind(trace::heartbeat_obstacle(at(position - 1), leader, member).blockers,
                            position - 1);
}

CausalChain::Steps CausalChain::of_handler(std::size_t position, std::uint32_t member,
                                           std::uint64_t no) {
  using Phase = server::CallPhase;
  const server::HandlerLane* handler = memory(position - 1, member)->handlers.find(no);
  if (handler == nullptr) return {};
  const Phase phase = phase_of(*handler);
  const bool is_woken = handler->woken;
  Steps out{earlier(position, member, [&](const VolatileState& memory) {
    const server::HandlerLane* then = memory.handlers.find(no);
    return then != nullptr && phase_of(*then) == phase && then->woken == is_woken;
  })};
  const auto* range = get_if<rpc::RangeRequest>(&handler->request);
  const bool reads_alone = phase == Phase::Serve && range != nullptr && range->serializable;
  if ((phase == Phase::WaitApply && !is_woken) || reads_alone) {
    append(out, hindrances(position - 1, member));
  }
  if (phase == Phase::WaitApply && !is_woken) {
    out.push_back(past_.since(position - 1, [&](const sim::World& world) {
      return is_request_lost(world, handler->client.no, handler->call);
    }));
  }
  const VolatileState* after = memory(position, member);
  const server::HandlerLane* is = after == nullptr ? nullptr : after->handlers.find(no);
  const bool refuses = is != nullptr && is->error && !handler->error;
  if (refuses) out.push_back(of_refusal(position, member, is->error->code));
  return out;
}

CausalChain::Steps CausalChain::of_watch_lane(std::size_t position, const sim::RunLane& lane) {
  const VolatileState& volatile_state = *memory(position - 1, lane.member);
  const server::StreamLane* stream = volatile_state.streams.find(lane.lane.no);
  if (stream == nullptr) return {};
  const auto here = server::member_address(lane.member);
  std::int64_t revision = 0;
  if (lane.lane.kind == LaneKind::StreamSend && !stream->stream.outbox.empty()) {
    const rpc::WatchResponse& response = stream->stream.outbox.front();
    if (response.compact_revision > 0) {
      return {compacted(position, lane.member, response.compact_revision),
              last_message(position, stream->client, here)};
    }
    if (!response.events.empty()) revision = response.events.back().kv.mod_revision;
  }
  if (revision == 0) return {last_message(position, stream->client, here)};
  return {earlier(position, lane.member, [&](const VolatileState& then) {
    return then.store.current_revision() >= revision;
  })};
}

// Uses the watcher that the step served, or the first one of a round that the step began.
CausalChain::Steps CausalChain::of_watcher_behind(std::size_t position, std::uint32_t member) {
  const VolatileState* was = memory(position - 1, member);
  const VolatileState* is = memory(position, member);
  auto watcher_key = trace::watcher_in_turn(*was);
  if (!watcher_key && is != nullptr) watcher_key = trace::watcher_in_turn(*is);
  const watch::Watcher* watcher = watcher_key ? was->watches.find(*watcher_key) : nullptr;
  if (watcher == nullptr) return {};
  const server::StreamLane* stream = was->streams.find(watcher_key->stream.value());
  const std::uint32_t client = stream == nullptr ? 0 : stream->client.no;
  const bool is_aside = watcher->place == watch::Place::Victim;
  return {watched(position, member, *watcher_key),
          compacted(position, member, watcher->min_revision + 1),
          is_aside ? stopped_reading(position - 1, client) : 0};
}

CausalChain::Steps CausalChain::of_read_lane(std::size_t position, std::uint32_t member) {
  const VolatileState& was = *memory(position - 1, member);
  const auto& readers = was.read.round.empty() ? was.read.waiting : was.read.round;
  const auto own = std::ranges::find_if(readers, [&](std::uint64_t no) {
    const server::HandlerLane* handler = was.handlers.find(no);
    return handler != nullptr && handler->call == current_.subject.call &&
           handler->client == server::client_address(current_.subject.client);
  });
  if (readers.empty()) return {};
  const std::uint64_t reader = own == readers.end() ? readers.front() : *own;
  if (!was.handlers.contains(reader)) return {};
  Steps out{earlier(position, member,
                    [&](const VolatileState& then) { return then.handlers.contains(reader); })};
  const bool waits = was.read.phase == server::ReadLane::Phase::WaitIndex;
  if (waits || was.read.error) append(out, hindrances(position - 1, member));
  return out;
}

CausalChain::Steps CausalChain::of_lane(std::size_t position, const sim::RunLane& run) {
  const std::uint32_t member = run.member;
  const VolatileState* was = memory(position - 1, member);
  if (was == nullptr) return {};
  const VolatileState* is = memory(position, member);
  switch (run.lane.kind) {
    case LaneKind::Raft: return {of_raft_lane(position, member)};
    case LaneKind::Apply: return of_apply_lane(position, member);
    case LaneKind::Node: return of_tick(position, member);
    case LaneKind::Handler: return of_handler(position, member, run.lane.no);
    case LaneKind::StreamRecv:
    case LaneKind::StreamSend: return of_watch_lane(position, run);
    case LaneKind::Read: return of_read_lane(position, member);
    case LaneKind::Lease: {
      const auto& found = was->lease_lane.expired.empty() && is != nullptr
                              ? is->lease_lane.expired
                              : was->lease_lane.expired;
      if (found.empty() || was->lessor.find(found.front()) == nullptr) return {};
      const LeaseId lease = found.front();
      const auto has_run_out = [&](const VolatileState& then) {
        return std::ranges::find(then.lease_lane.expired, lease) != then.lease_lane.expired.end();
      };
      const auto is_there = [&](const VolatileState& then) {
        return then.lessor.find(lease) != nullptr;
      };
      return {earlier(position, member, has_run_out), earlier(position, member, is_there)};
    }
    case LaneKind::Commit:
      return {earlier(position, member, [&](const VolatileState& then) {
        return then.consistent_in_tx >= was->consistent_in_tx;
      })};
    case LaneKind::Compact: return {compacted(position, member, was->store.compact_revision())};
    case LaneKind::SyncWatchers:
    case LaneKind::SyncVictims: return of_watcher_behind(position, member);
    case LaneKind::SnapReceive:
      return {earlier(position, member,
                      [](const VolatileState& then) { return !then.snap_receive.queue.empty(); })};
    case LaneKind::Snapshot:
      return {earlier(position, member,
                      [](const VolatileState& then) { return !then.snapshot.jobs.empty(); })};
    case LaneKind::Tokens:
    case LaneKind::Compactor:
    case LaneKind::SnapSend:
    case LaneKind::Purge:
    case LaneKind::Versions:
    case LaneKind::Corruption:
    case LaneKind::Disk:
    case LaneKind::Timer:
    case LaneKind::Transport: return {};  // timer-driven, or no specific cause
  }
  return {};
}

}  // namespace orrery::narration
