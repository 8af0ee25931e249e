orrery_test(search_rules SOURCES search_rules_test.cc USES outcomes)
# A sample. The stage `search` of tests/run plays all cases.
foreach(check controls hidden)
  orrery_check(search_${check} ${CMAKE_CURRENT_SOURCE_DIR}/search_check.py $<TARGET_FILE:orrery> ${check} --count 5 --floor 0.4)
endforeach()
orrery_check(search_interrupt ${CMAKE_CURRENT_SOURCE_DIR}/search_check.py $<TARGET_FILE:orrery> interrupt --count 1)
orrery_check(search_known ${CMAKE_CURRENT_SOURCE_DIR}/search_check.py $<TARGET_FILE:orrery> known --floor 1 PROPERTIES TIMEOUT 900)
