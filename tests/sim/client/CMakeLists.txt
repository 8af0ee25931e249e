orrery_test(client
  SOURCES calls_test.cc client_test.cc external_clients_test.cc login_test.cc v2_watch_test.cc programs_test.cc streams_test.cc
  USES sim console)
