orrery_library(raft
  SOURCES
    async_storage.cc bugs.cc config.cc election.cc install_snapshot.cc leader_stability.cc leader_transfer.cc log.cc
    log_lines.cc membership.cc raft.cc reads.cc ready.cc replication.cc replication_flow.cc state.cc step.cc
    storage.cc unstable.cc
    invariants/cluster_invariants.cc invariants/previous_state.cc invariants/raft_invariants.cc
    quorum/cluster_config.cc quorum/conf_change.cc quorum/conf_change_text.cc quorum/joint.cc quorum/majority.cc
    tracker/progress.cc tracker/read_only.cc tracker/roles.cc
  USES base proto)
