# compare.py also adds this folder to a checkout of the earlier commit.
orrery_program(schedule_digests schedule_digests.cc random_commands.cc random_requests.cc random_schedule.cc
  USES sim)
orrery_unity(schedule_digests)
orrery_precompiled(schedule_digests)
orrery_hot_first(schedule_digests)
orrery_check(pinned_schedules ${CMAKE_CURRENT_SOURCE_DIR}/compare.py $<TARGET_FILE:schedule_digests> --pinned
  PROPERTIES LABELS sweep)
