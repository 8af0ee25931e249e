orrery_library(function_grader
  SOURCES
    catch_up_checks.cc checker.cc checker_main.cc commit_checks.cc compaction_checks.cc compiler.cc toolchain.cc
    log_repair_checks.cc raft_fixture.cc range_search_checks.cc submission.cc task.cc unmodified_starter.cc verdict.cc
    countdown_checks.cc permission_checks.cc restore_checks.cc save_index_checks.cc vote_checks.cc
  USES base raft mvcc watch lease auth server sim invariants narration console fuzz platform course)
