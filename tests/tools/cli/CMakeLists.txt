orrery_test(cli STARTS_PROGRAMS SOURCES class_report_program_test.cc cli_test.cc fuzz_campaign_test.cc fuzz_client_test.cc export_test.cc help_test.cc history_test.cc lab_program_test.cc members_test.cc monitor_program_test.cc odd_files_test.cc open_forecast_test.cc open_repair_test.cc pages_test.cc premises_test.cc shell_syntax_test.cc storage_commands_test.cc teacher_program_test.cc verdicts_test.cc USES base platform)
orrery_test(own_raft STARTS_PROGRAMS SOURCES own_raft_test.cc USES base platform cli_own_raft)
orrery_test(untrusted_files STARTS_PROGRAMS SOURCES untrusted_files_test.cc USES base platform)
orrery_check(cli_version orrery --version PROPERTIES PASS_REGULAR_EXPRESSION "^orrery ${PROJECT_VERSION}\n$")
orrery_check(cli_fuzz_under_gnu_parallel ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_recipes.py $<TARGET_FILE:orrery> parallel)
orrery_check(cli_shell_oracle ${CMAKE_CURRENT_SOURCE_DIR}/shell_oracle.py $<TARGET_FILE:orrery> PROPERTIES LABELS short)
orrery_check(cli_transcript_oracle ${CMAKE_CURRENT_SOURCE_DIR}/transcript_oracle.py $<TARGET_FILE:orrery> 50)
# Debian's rules ask every package for its terms.
orrery_check(cli_papers sh -c "'${CMAKE_COMMAND}' --install . --component papers --prefix papers && grep Apache-2.0 papers/share/doc/orrery/copyright"
  PROPERTIES WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
orrery_check(cli_installed_starter_has_start
  sh -c "rm -rf installed && '${CMAKE_COMMAND}' --install . --prefix installed > /dev/null && \
installed/bin/orrery lab starter 21 installed/mine --for python && test -f installed/mine/start && rm -rf installed"
  PROPERTIES WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
orrery_check(go_raft_command ${CMAKE_CURRENT_SOURCE_DIR}/go_raft_command.py $<TARGET_FILE:orrery> PROPERTIES TIMEOUT 900)
orrery_check(bash_completion ${CMAKE_CURRENT_SOURCE_DIR}/completion $<TARGET_FILE_DIR:orrery>)
foreach(test debugger/script/scenario/scenario debugger/script/scenario/saved_forms
             tools/search/outcomes/outcomes debugger/trace/result/client_result)
  cmake_path(GET test FILENAME name)
  orrery_check(cli_${name} ${PROJECT_SOURCE_DIR}/tests/${test}_test.py $<TARGET_FILE:orrery>)
endforeach()
