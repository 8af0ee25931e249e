# fuzz_test and fuzz_network_test: each target a short while. orrery-fuzz: one for a given time. With ORRERY_LIBFUZZER (clang):
# fuzz-NAME. Every CI run has fuzz_test under the sanitizers.
set(targets targets.cc network_targets.cc door_target.cc wire_target.cc json_target.cc)
orrery_test(fuzz
  SOURCES files_test.cc targets.cc recording_test.cc
    ../sim/log_model.cc ../sim/random_clients.cc ../sim/random_end.cc ../sim/random_run.cc
  USES base proto disk wal backend mvcc datadir diagnose sim invariants linearizability model)
orrery_test(fuzz_network
  SOURCES network_test.cc ${targets}
  USES base proto disk wal backend mvcc datadir diagnose client sim net net_json)
orrery_program(orrery-fuzz EXCLUDE_FROM_ALL orrery_fuzz.cc ${targets} USES datadir net_json)

option(ORRERY_LIBFUZZER "one program per parser under clang's libFuzzer" OFF)
if(ORRERY_LIBFUZZER)
  foreach(name wal snap db snapshot v2store entry archive door wire json)
    orrery_program(fuzz-${name} EXCLUDE_FROM_ALL libfuzzer.cc ${targets} USES datadir net_json LINKS -fsanitize=fuzzer)
    target_compile_definitions(fuzz-${name} PRIVATE ORRERY_FUZZ_TARGET="${name}")
  endforeach()
endif()
