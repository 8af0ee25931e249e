orrery_library(confirm
  SOURCES
    conda_release.cc etcd_binary.cc failpoints.cc peer_proxy.cc plan.cc planner.cc planner_clients.cc planner_faults.cc
    planner_links.cc planner_starts.cc planner_time.cc link_shaper.cc member_faults.cc processes.cc real_member.cc
    real_run.cc real_terms.cc real_watches.cc summary.cc member_commands.cc real_snapshots.cc response_lines.cc
    real_calls.cc go_test.cc go_conditions.cc go_helpers.cc go_requests.cc go_loops.cc real_session.cc port_range.cc
    timed_faults.cc member_log.cc real_client.cc real_endpoints.cc setup_check.cc cluster_pacer.cc readable_terms.cc
  USES base proto disk server client sim console platform bug_catalog net net_json net_server net_live net_client
    mirror anonymize)
file(READ go_test_cluster.go.in go_test_cluster)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS go_test_cluster.go.in)
configure_file(go_test_cluster.h.in ${PROJECT_BINARY_DIR}/generated/go_test_cluster.h @ONLY)
target_include_directories(orrery_confirm PRIVATE ${PROJECT_BINARY_DIR}/generated)
