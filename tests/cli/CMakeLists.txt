orrery_test(cli SOURCES class_report_program_test.cc cli_test.cc fuzz_campaign_test.cc fuzz_client_test.cc export_test.cc help_test.cc history_test.cc lab_program_test.cc members_test.cc monitor_program_test.cc odd_files_test.cc open_forecast_test.cc open_repair_test.cc pages_test.cc premises_test.cc shell_syntax_test.cc storage_commands_test.cc teacher_program_test.cc verdicts_test.cc USES base platform)
orrery_test(own_raft SOURCES own_raft_test.cc USES base platform cli_own_raft)
target_compile_definitions(own_raft_test PRIVATE ORRERY_PROGRAM="$<TARGET_FILE:orrery>")
add_dependencies(own_raft_test orrery)
orrery_test(untrusted_files SOURCES untrusted_files_test.cc USES base platform)
target_compile_definitions(untrusted_files_test PRIVATE ORRERY_PROGRAM="$<TARGET_FILE:orrery>")
add_dependencies(untrusted_files_test orrery)
target_compile_definitions(cli_test PRIVATE
  ORRERY_PROGRAM="$<TARGET_FILE:orrery>" ORRERY_STOCK_FOLDER="${PROJECT_BINARY_DIR}/stock")
add_dependencies(cli_test orrery)
add_test(NAME cli_version COMMAND orrery --version)
set_tests_properties(cli_version PROPERTIES PASS_REGULAR_EXPRESSION "^orrery ${PROJECT_VERSION}\n$")
add_test(NAME cli_fuzz_under_gnu_parallel COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_recipes.py $<TARGET_FILE:orrery> parallel)
add_test(NAME cli_shell_oracle COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/shell_oracle.py $<TARGET_FILE:orrery>)
set_tests_properties(cli_shell_oracle PROPERTIES SKIP_RETURN_CODE 77 LABELS short)
# Debian's rules ask every package for its terms.
add_test(NAME cli_papers COMMAND sh -c "'${CMAKE_COMMAND}' --install . --component papers --prefix papers && grep Apache-2.0 papers/share/doc/orrery/copyright"
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
add_test(NAME cli_installed_starter_has_start
  COMMAND sh -c "rm -rf installed && '${CMAKE_COMMAND}' --install . --prefix installed > /dev/null && \
installed/bin/orrery lab starter 21 installed/mine --for python && test -f installed/mine/start && rm -rf installed"
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
add_test(NAME go_raft_command COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/go_raft_command.py $<TARGET_FILE:orrery>)
set_tests_properties(go_raft_command PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
add_test(NAME bash_completion COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/completion $<TARGET_FILE_DIR:orrery>)
foreach(test script/scenario/scenario analysis/outcomes/outcomes explain/result/client_result)
  cmake_path(GET test FILENAME name)
  add_test(NAME cli_${name} COMMAND ${PROJECT_SOURCE_DIR}/tests/${test}_test.py $<TARGET_FILE:orrery>)
endforeach()
