orrery_test(node_runner SOURCES go_raft_test.cc node_process_pool_test.cc USES node_runner sim invariants)
# It runs no C++, so its label keeps the builds with sanitizers from repeating it.
orrery_check(GoBridge ${CMAKE_CURRENT_SOURCE_DIR}/go_bridge_tests ${CMAKE_CURRENT_BINARY_DIR}/go-raft-cache PROPERTIES LABELS tidy)
