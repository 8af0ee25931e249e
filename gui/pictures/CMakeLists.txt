# Pictures of a world, as plain values. Whoever shows them paints them: the window, or a browser. No Qt here.
add_library(orrery_pictures STATIC
  base/brush.cc base/icon.cc base/ink.cc base/motion.cc base/part_words.cc base/picture.cc base/ruler.cc base/sheet.cc
  base/words.cc base/wrap.cc
  facts/checks.cc facts/claim_lights.cc facts/describe.cc facts/disk_rows.cc facts/disk_words.cc facts/find.cc
  facts/inspect.cc facts/inspect_disk.cc facts/look_up.cc facts/origin.cc facts/page_rows.cc facts/samples.cc
  facts/step_index.cc facts/writes.cc
  things/arrival.cc things/carried.cc things/choices.cc things/chosen.cc things/clients.cc things/goals.cc
  things/logs.cc
  stage/cast.cc stage/cause_marks.cc stage/client_art.cc stage/client_card.cc stage/columns.cc stage/figures_art.cc
  stage/hand.cc stage/link_art.cc stage/log_art.cc stage/member_art.cc stage/message_art.cc stage/now.cc
  stage/places.cc stage/plan.cc stage/show.cc stage/stage.cc stage/votes.cc
  views/auth_view.cc views/clients_view.cc views/disk_view.cc views/evidence_view.cc views/frames_view.cc
  views/interval_tree_view.cc views/key_facts.cc views/key_index_view.cc views/leases_view.cc
  views/members_table_view.cc views/old_watch_view.cc views/pages_view.cc views/partition_view.cc views/picture_rows.cc
  views/programs_view.cc views/raft_logs_view.cc views/revisions_view.cc views/series_view.cc views/timeline_view.cc
  views/watch_groups.cc views/watch_history.cc
  inside/after_crash.cc inside/flow_words.cc inside/holdings.cc inside/makers.cc inside/storage_picture.cc
  inside/storage_plan.cc
  time/fork.cc time/history_picture.cc time/history_plan.cc time/landmarks.cc time/opened.cc time/overview_picture.cc
  time/parted_picture.cc time/traffic.cc time/traffic_picture.cc)
orrery_unity_by_folder(orrery_pictures)
orrery_precompiled(orrery_pictures)
target_include_directories(orrery_pictures PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(orrery_pictures
  PUBLIC orrery_sim orrery_check orrery_story orrery_datadir orrery_console
  PRIVATE orrery_warnings)
