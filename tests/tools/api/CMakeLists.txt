# These tests see only the public headers, as a user's do.
add_executable(api_test cluster_test.cc fixture_test.cc replication_test.cc
  ${PROJECT_SOURCE_DIR}/docs/examples/testing/cpp/registry_test.cc)
target_link_libraries(api_test PRIVATE orrery_warnings Orrery::cluster GTest::gmock GTest::gtest_main)
target_compile_definitions(api_test PRIVATE ORRERY_PROGRAM="$<TARGET_FILE:orrery>")
add_dependencies(api_test orrery)
orrery_unity(api_test)
gtest_discover_tests(api_test DISCOVERY_TIMEOUT 60 PROPERTIES LABELS api)

set(pytest ${ORRERY_TEST_PYTHON} -B -m pytest -q -p no:cacheprovider)
orrery_check(Control.Protocol ${pytest} ${CMAKE_CURRENT_SOURCE_DIR}/control_test.py)
# The example uses the client etcd3, whose release on PyPI doesn't work with today's protobuf. Debian's package does.
orrery_check(Control.PytestExample sh -c [["$0" -c 'import etcd3' || exit 77; exec "$0" "$@"]]
  /usr/bin/python3 -B -m pytest -q -p no:cacheprovider ${PROJECT_SOURCE_DIR}/docs/examples/testing/python)
set_tests_properties(Control.Protocol Control.PytestExample PROPERTIES
  LABELS "api;short" ENVIRONMENT ORRERY=$<TARGET_FILE:orrery>)

add_executable(play_with_api play_lines_main.cc)
target_link_libraries(play_with_api PRIVATE orrery_warnings Orrery::cluster)
add_dependencies(api_test play_with_api)
orrery_check(OneMeaning.EveryWayIn ${pytest} ${CMAKE_CURRENT_SOURCE_DIR}/one_meaning_test.py)
set_tests_properties(OneMeaning.EveryWayIn PROPERTIES
  LABELS api ENVIRONMENT "ORRERY=$<TARGET_FILE:orrery>;ORRERY_API_PLAYER=$<TARGET_FILE:play_with_api>")
