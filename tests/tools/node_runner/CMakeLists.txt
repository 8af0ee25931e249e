orrery_test(node_runner SOURCES go_raft_test.cc node_process_pool_test.cc USES node_runner sim invariants)
