orrery_library(raft
  SOURCES
    config.cc election.cc follower.cc leader.cc log.cc membership.cc raft.cc reads.cc ready.cc replication.cc
    state.cc step.cc storage.cc unstable.cc
    invariants/cluster_invariants.cc invariants/previous_state.cc invariants/raft_invariants.cc
    quorum/cluster_config.cc quorum/conf_change.cc quorum/conf_change_text.cc quorum/joint.cc quorum/majority.cc
    rules/commit.cc rules/repair.cc rules/vote.cc
    tracker/progress.cc tracker/read_only.cc tracker/roles.cc
  USES base proto)
