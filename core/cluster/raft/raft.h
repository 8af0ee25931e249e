// Raft is what the server holds: one member's State (state.h, where the algorithm is introduced) behind methods, like
// etcd's RawNode. The server feeds it ticks, messages and proposals, and takes the resulting work out as a Ready
// (ready.h). It is a plain value without a clock, randomness or output, so two copies fed alike stay equal.
//   differs: where etcd's Raft panics, Orrery throws raft::Panic, which stops that member but not the simulation.
//   also in: ready.cc, async_storage.cc
//   from: etcd raft rawnode.go (RawNode)
#pragma once

#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/field_reflection.h"
#include "raft/quorum/conf_change.h"
#include "raft/ready.h"
#include "raft/state.h"

namespace orrery::raft {

// An initial member of a new cluster.
struct Peer {
  NodeId id;
  Blob context;  // kept in its configuration change
};

class Raft {
 public:
  Raft() = default;

  // Starts, or restarts from what `storage` holds. requires: validate(config)
  Raft(Config config, Storage storage, const Io& io);

  // Bootstraps a new cluster, whose log starts with one committed configuration change per peer, in term 1.
  // requires: empty storage
  void bootstrap(const Io& io, std::span<const Peer> peers);

  // -- inputs

  void tick(const Io& io);
  // Processes a message from the network, or the reply of a storage worker.
  Result<void> step(const Io& io, const Message& m);
  // Errc::ProposalDropped means retry later or on another member. Success does not guarantee a commit: watch the
  // committed entries.
  Result<void> propose(const Io& io, Blob data);
  // A ConfChange is about one member. A ConfChangeV2, etcd's later format, can be about several (membership.h).
  Result<void> propose_conf_change(const Io& io, const raftpb::ConfChange& change);
  Result<void> propose_conf_change(const Io& io, const raftpb::ConfChangeV2& change);
  // Must be called when each committed configuration change is applied, with node ID 0 if the state machine rejects
  // it. An `entry` below log().first_index() is ignored, because a later snapshot has already installed a newer
  // configuration.
  raftpb::ConfState apply_conf_change(const Io& io, Index entry,
                                      const raftpb::ConfChangeV2& change);
  // Applies the change regardless of which entry contains it, as etcd does.
  raftpb::ConfState apply_conf_change(const Io& io, const raftpb::ConfChangeV2& change);
  // Starts an election now.
  void campaign(const Io& io);
  // Requests a read index for the read identified by `context`. The answer arrives as a ReadState. It may be lost, so
  // callers must retry.
  void read_index(const Io& io, Blob context);
  void transfer_leader(const Io& io, NodeId to);
  // Makes a follower forget its leader without starting a new term.
  Result<void> forget_leader(const Io& io);
  // Reports from the transport: a message to the member was lost, or a Snap succeeded or failed.
  void report_unreachable(const Io& io, NodeId id);
  void report_snapshot(const Io& io, NodeId id, bool ok);

  // -- outputs (ready.h)

  bool has_ready() const;
  // Returns the pending work, which will not be offered again.
  Ready take_ready();
  // Acknowledges that the last Ready has been processed. Not used with async_storage_writes.
  void advance(const Io& io);

  // -- state that the caller writes

  Storage& storage() { return state_.log.storage(); }

  const Storage& storage() const { return state_.log.storage(); }

  // Overrides the timeout until the next reset of the election timer.
  void set_randomized_election_timeout(int ticks) { state_.randomized_election_timeout = ticks; }

  // -- inspection

  const State& state() const { return state_; }

  // For the simulator, which switches bugs on, and stores here what a member run by a user's own program reports.
  State& edit_state() { return state_; }

  NodeId id() const { return state_.id(); }

  Term term() const { return state_.term; }

  NodeId vote() const { return state_.vote; }

  NodeId leader() const { return state_.known_leader(); }

  RoleName role() const { return name_of(state_.role); }

  bool is_leader() const { return state_.is_leader(); }

  const Log& log() const { return state_.log; }

  const ClusterConfig& cluster() const { return state_.cluster; }

  SoftState soft_state() const { return {leader(), role()}; }

  raftpb::HardState hard_state() const { return state_.hard_state(); }

  // Returns every member's progress on a leader, and null otherwise.
  const ProgressMap* progress() const { return is_leader() ? &state_.leader().progress : nullptr; }

  // Returns the votes received so far on a candidate, and null otherwise.
  const Votes* votes() const;

  // Reports whether a Ready has been taken but not yet acknowledged with advance().
  bool is_advance_due() const { return due_ != Due{}; }

  ORRERY_FIELDS(state_, last_soft_state_, last_hard_state_, due_);
  friend bool operator==(const Raft&, const Raft&) = default;

 private:
  // The storage acknowledgments that advance() delivers for the last Ready (synchronous mode).
  struct Due {
    std::vector<Message> answers;  // replies addressed to this member
    std::optional<Written> written;
    std::optional<Applied> applied;

    ORRERY_FIELDS(answers, written, applied);
    friend bool operator==(const Due&, const Due&) = default;
  };

  bool applies_unstable() const { return !state_.config.async_storage_writes; }

  void add_storage_messages(Ready& ready);
  void schedule_own_answers(Ready& ready);

  State state_;
  SoftState last_soft_state_;          // as of the previous Ready
  raftpb::HardState last_hard_state_;  // as of the previous Ready; on disk or being written
  Due due_;                            // advance() delivers it
};

}  // namespace orrery::raft
