# Pictures are made without Qt: nothing here has it on its include path.
orrery_test(scene
  SOURCES choices_test.cc drawing_test.cc forms_test.cc glance_clients.cc glance_members.cc
    glance_menus.cc glance_story.cc
    invariant_status_test.cc
    changes_test.cc comparisons_test.cc motion_test.cc one_truth_test.cc divergence_test.cc extending_test.cc two_truths_test.cc words_test.cc
    program_views_test.cc source_commands_test.cc source_focus_test.cc source_views_test.cc
    debugger_controls_test.cc debugger_history_test.cc debugger_views_test.cc request_views_test.cc
    cluster_view_test.cc console_agreement_test.cc disk_views_test.cc panel_views_test.cc storage_view_test.cc
    footer_agreement_test.cc panel_space_test.cc plain_terms_test.cc timeline_labels_test.cc
    ${PROJECT_SOURCE_DIR}/tests/debugger/narration/wild.cc last_student_call_test.cc tree_moves_test.cc true_pictures_test.cc
  USES scene real_etcd_scene fuzz course)

# extending_test.cc includes the C++ examples of this page, as extending_1.inc and so on.
set(page ${PROJECT_SOURCE_DIR}/docs/contributing/extending.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${page})
file(READ ${page} rest)
set(count 0)
while(rest MATCHES "```cpp\n([^`]*)```(.*)")
  math(EXPR count "${count} + 1")
  set(example "${CMAKE_MATCH_1}")
  set(rest "${CMAKE_MATCH_2}")
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/extending_${count}.inc CONTENT "@example@" @ONLY)
endwhile()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/extending_count.inc CONTENT "${count}\n")
