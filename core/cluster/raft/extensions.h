// What etcd adds to Figure 2 of the paper, apart from reads (reads.h) and membership changes (membership.h). Election
// and replication call these functions at a few points, and are safe without them. On a first reading, the comments
// here are all that you need. Each source file then explains its own subject.
//   in: leader_stability.cc, replication_flow.cc, install_snapshot.cc, leader_transfer.cc
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "raft/state.h"

namespace orrery::raft {

// ---- leader_stability.cc: a leader stays while it can reach a majority, and no longer

// Pre-vote: asks whether this member would win an election, without starting one.
void pre_campaign(State& raft, const Io& io);
void on_pre_vote_answer(State& raft, const Io& io, const Message& m);
// Whether the message's term is one that a pre-vote only asks about, and that no member has entered.
bool is_of_possible_term(const Message& m);

// Whether to ignore this vote request, because the current leader was heard from a moment ago.
bool is_within_lease(const State& raft, const Io& io, const Message& m);
void on_forget_leader(State& raft, const Io& io);

// Called at each tick of a leader. Makes it step down if it has lost touch with the majority.
void review_leadership(State& raft, const Io& io);
void on_check_quorum(State& raft, const Io& io);

// ---- replication_flow.cc: limits on what is under way

Inflights empty_window(const State& raft);
// The entries from `next` on that fit into one message. Returns nothing if they have been compacted.
std::optional<std::vector<raftpb::Entry>> entries_for(const State& raft, const Progress& progress);
// After an acknowledgment: makes room for further appends, and then sends as many as fit.
void resume_replication(const State& raft, const Io& io, Progress& progress, const Message& m);
void fill_window(State& raft, const Io& io, NodeId to);
// The transport reports that it could not deliver a message.
void on_unreachable(State& raft, const Io& io, Progress& progress, const Message& m);

// Counts a proposal toward the limit on uncommitted bytes, or returns false if it does not fit.
bool reserve_uncommitted(State& raft, const Io& io, std::uint64_t bytes);
void reduce_uncommitted(State& raft, std::uint64_t bytes);

// ---- install_snapshot.cc: catching up a follower whose next entry the leader has discarded

// Returns false if nothing was sent.
bool send_snapshot(State& raft, const Io& io, NodeId to, Progress& progress);
void on_snapshot(State& raft, const Io& io, const Message& m);
// The transport reports whether the snapshot has arrived.
void on_snapshot_status(State& raft, const Io& io, Progress& progress, const Message& m);

// ---- leader_transfer.cc: handing the leadership to a chosen member

// Marks the vote requests of that member.
inline constexpr std::string_view kTransferContext = "CampaignTransfer";

// The request for a transfer, at a follower and at the leader. m.from is the chosen member.
void pass_on_transfer(State& raft, const Io& io, const Message& m);
void on_transfer(State& raft, const Io& io, Progress& progress, const Message& m);
// True unless the leader is on its way out.
bool takes_proposals(const State& raft, const Io& io);
// If this is the chosen member and it has just caught up, tells it to campaign.
void continue_transfer(State& raft, const Io& io, const Progress& progress, NodeId member);
void on_timeout_now(State& raft, const Io& io, const Message& m);

}  // namespace orrery::raft
