orrery_test(client
  SOURCES calls_test.cc client_test.cc connection_test.cc external_clients_test.cc login_test.cc
          v2_watch_test.cc streams_test.cc
  USES sim)
# These tests start the client programs with console commands.
if(NOT ORRERY_CORE_ONLY)
  target_sources(client_test PRIVATE programs_test.cc)
  target_link_libraries(client_test PRIVATE orrery_console)
endif()
