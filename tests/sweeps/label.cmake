# Defines sweep() for sweeps.cmake. CTest reads this file after it has read the lists of tests.

# A plain `ctest` takes minutes without these.
function(only_with_sweeps)
  if(ARGN AND NOT ORRERY_SWEEPS)
    set_tests_properties(${ARGN} PROPERTIES DISABLED ON)
  endif()
endfunction()
only_with_sweeps(${stock_test_TESTS})

# With ORRERY_SEED in the environment, removes one case from the list, which then runs with the other tests.
function(take_sample list_name)
  if(NOT DEFINED ENV{ORRERY_SEED})
    return()
  endif()
  list(LENGTH ${list_name} count)
  string(MD5 hash "$ENV{ORRERY_SEED};${${list_name}}")
  string(SUBSTRING ${hash} 0 7 hash)
  math(EXPR index "0x${hash} % ${count}")
  list(REMOVE_AT ${list_name} ${index})
  set(${list_name} "${${list_name}}" PARENT_SCOPE)
endfunction()

# sweep(PROGRAM CASES KEEP KEPT): gives the labels `sweep` and PROGRAM_sweep to the tests of PROGRAM_test whose names match
# the regular expression CASES, except for those that also match KEPT.
# If either expression matches nothing, which a rename can cause, a failing test names the row.
function(sweep program cases keep_keyword kept_cases)
  if(NOT DEFINED ${program}_test_TESTS)
    return()
  endif()
  set(swept ${${program}_test_TESTS})
  list(FILTER swept INCLUDE REGEX "${cases}")
  set(kept ${swept})
  list(FILTER kept INCLUDE REGEX "${kept_cases}")
  list(FILTER swept EXCLUDE REGEX "${kept_cases}")
  if(swept AND kept)
    only_with_sweeps(${swept})
    take_sample(swept)
    foreach(case IN LISTS swept)
      set_tests_properties(${case} PROPERTIES LABELS "sweep;${program}_sweep")
    endforeach()
  else()
    add_test("Sweeps.StaleRow/${program}/${cases}" sh -c
      "echo 'tests/sweeps/sweeps.cmake: this row must move at least one test and keep at least one' && false")
  endif()
endfunction()
