orrery_library(client
  SOURCES
    auth_chaos_program.cc client.cc each_endpoint.cc external_client_text.cc external_clients.cc flow_control.cc
    list_watch_program.cc lock_program.cc lock_requests.cc observe_program.cc programs.cc retry.cc stm_program.cc streams.cc v2_watch.cc
  USES base proto v2watch server)
