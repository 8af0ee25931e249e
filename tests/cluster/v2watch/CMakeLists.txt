orrery_test(v2watch SOURCES event_history_test.cc hub_test.cc USES v2watch)
