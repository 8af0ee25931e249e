orrery_library(client
  SOURCES
    client.cc client_lookups.cc context.cc decision.cc external_client_text.cc external_clients.cc lease_calls.cc
    open_calls.cc process.cc v2_watch.cc
    concurrency/lock_program.cc concurrency/lock_requests.cc concurrency/observe_program.cc concurrency/stm_program.cc
    connections/connection.cc connections/connection_context.cc connections/retry.cc connections/unary_call.cc
    etcdctl/command.cc etcdctl/compound_calls.cc etcdctl/each_endpoint.cc etcdctl/keep_alive_command.cc
    etcdctl/lock_command.cc legacy/digests.cc
    programs/auth_chaos_program.cc programs/list_watch_program.cc programs/program_api.cc programs/programs.cc
    simple/simple_calls.cc simple/simple_programs.cc simple/simple_watches.cc streams/flow_control.cc
    streams/keep_alive.cc streams/watch_responses.cc streams/watch_stream.cc
  USES base proto v2watch server)
