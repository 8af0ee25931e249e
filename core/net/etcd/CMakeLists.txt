find_library(YAML_LIBRARY yaml REQUIRED)
orrery_library(etcd
  SOURCES
    etcd.cc etcd_checks.cc etcd_discovery.cc etcd_flags.cc etcd_log.cc etcd_peers.cc etcd_server_options.cc
    etcd_settings.cc live_log.cc log_checks.cc start_log.cc discovery/key_service.cc discovery/url_discovery.cc
    options/etcd_urls.cc options/feature_gates.cc options/flag_rows.cc options/go_flags.cc options/settings_file.cc
    serving/auth_token.cc serving/grpc_flags.cc serving/live_console.cc serving/release_flag.cc
    serving/server_process.cc
  USES base server sim datadir console platform net net_server net_client
  LINKS ${YAML_LIBRARY})
