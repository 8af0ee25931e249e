find_library(YAML_LIBRARY yaml REQUIRED)
orrery_library(etcd
  SOURCES
    etcd.cc etcd_flag_validation.cc etcd_discovery.cc etcd_flags.cc etcd_log.cc etcd_peers.cc etcd_server_options.cc
    etcd_settings.cc runtime_log_messages.cc log_flag_validation.cc startup_log_messages.cc discovery/key_service.cc discovery/url_discovery.cc
    options/etcd_urls.cc options/feature_gates.cc options/flag_table.cc options/go_flags.cc options/settings_file.cc
    serving/auth_token.cc serving/grpc_flags.cc serving/live_console.cc serving/release_flag.cc
    serving/server_process.cc
  USES base server sim datadir console platform net net_server net_live net_client
  LINKS ${YAML_LIBRARY})
