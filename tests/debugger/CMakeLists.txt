orrery_test(stepping SOURCES stepping_test.cc flow/random_stepping_test.cc narration/wild.cc USES console flow fuzz)
