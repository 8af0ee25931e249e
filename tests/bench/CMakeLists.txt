# orrery-bench: how fast the parts are, beside their nearest relatives of the standard library.
# orrery-hot-paths: the same in instructions, which do not depend on who else uses the machine.
if(NOT ORRERY_BENCH)
  return()
endif()
find_package(benchmark REQUIRED)

orrery_program(orrery-bench EXCLUDE_FROM_ALL main.cc base_bench.cc world_bench.cc raft_bench.cc mvcc_bench.cc
  watch_bench.cc storage_bench.cc member_bench.cc why_bench.cc source_bench.cc
  USES base raft mvcc watch wal backend sim trace console scene LINKS benchmark::benchmark)
orrery_program(session_bench EXCLUDE_FROM_ALL ../gui/session/session_bench.cc USES session LINKS benchmark::benchmark)
if(ORRERY_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
  orrery_program(gui_bench EXCLUDE_FROM_ALL ../gui/gui_bench.cc USES gui LINKS Qt6::Test benchmark::benchmark)
  orrery_program(orrery-window-driver EXCLUDE_FROM_ALL features/window_driver.cc USES gui)
endif()

# The same load over gRPC for ours and a stock etcd: tests/bench/compare-door.
orrery_program(orrery-door-load EXCLUDE_FROM_ALL door_load.cc USES proto LINKS ${NGHTTP2_LIBRARY})

# One test's worth of work through the public library, as a user links it: tests/bench/compare-failover.
orrery_program(orrery-failover EXCLUDE_FROM_ALL failover.cc USES cluster)
target_include_directories(orrery-failover PRIVATE ${PROJECT_SOURCE_DIR}/core/tools/api/include)

# The public library's side of tests/bench/features/run.
orrery_program(orrery-api-driver EXCLUDE_FROM_ALL features/api_driver.cc USES cluster)
target_include_directories(orrery-api-driver PRIVATE ${PROJECT_SOURCE_DIR}/core/tools/api/include)

orrery_program(orrery-hot-paths instructions/hot_paths.cc instructions/parts.cc instructions/worlds.cc
  USES base raft wal backend mvcc sim)

# The recorded figures are those of optimised code.
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT ORRERY_SANITIZE)
  orrery_check(HotPaths.NoneGrewByMoreThanFivePercent
    ${CMAKE_CURRENT_SOURCE_DIR}/count-instructions --program $<TARGET_FILE:orrery-hot-paths> PROPERTIES LABELS bench)
endif()
