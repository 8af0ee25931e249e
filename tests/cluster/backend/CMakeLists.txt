orrery_test(backend
  SOURCES backend_test.cc check_test.cc crash_test.cc defrag_test.cc format_test.cc
          free_list_test.cc random_test.cc tree_test.cc
  USES backend)
