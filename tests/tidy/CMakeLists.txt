# These tests read the checkout, not the program: one build of them is enough.
if(NOT ORRERY_SANITIZE)
  orrery_test(tidy
    SOURCES tree.cc invariants_test.cc code_test.cc comment_test.cc document_test.cc snippet_test.cc switch_test.cc
            ../script/plain_code/plain_code_test.cc
    USES base plain_code)
endif()
