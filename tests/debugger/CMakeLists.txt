orrery_test(stepping SOURCES stepping_test.cc flow/random_stepping_test.cc explain/narration/wild.cc USES console flow fuzz)
