orrery_library(client
  SOURCES
    auth_chaos_program.cc client.cc compound_calls.cc connection.cc context.cc decision.cc each_endpoint.cc
    external_client_text.cc external_clients.cc flow_control.cc keep_alive.cc list_watch_program.cc lock_program.cc
    lock_requests.cc observe_program.cc program_api.cc programs.cc retry.cc stm_program.cc unary_call.cc v2_watch.cc
    watch_responses.cc watch_stream.cc legacy/old_calls.cc legacy/old_programs.cc legacy/old_watches.cc
  USES base proto v2watch server)
