if(NOT ORRERY_GUI)
  return()
endif()

find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
# These use an add-on, so a build without the add-ons leaves them out.
if(NOT ORRERY_ADD_ONS)
  set_source_files_properties(result_test.cc story_test.cc
    qt/api_server_test.cc qt/articles_test.cc qt/files_test.cc qt/history_test.cc qt/menu_entries_test.cc qt/newcomer_test.cc
    qt/same_screen_test.cc qt/screens_test.cc qt/student_function_test.cc qt/untrusted_files_test.cc
    qt/window_space_test.cc PROPERTIES HEADER_FILE_ONLY ON)
endif()

# What pictures show, and the shell as people use it.
orrery_test(gui
  SOURCES views_test.cc service_views_test.cc
          inside_test.cc watch_pictures_test.cc stage_test.cc
          plan_test.cc dock_test.cc guide_test.cc result_test.cc story_test.cc own_text_test.cc
  USES gui LINKS Qt6::Test)
# The real window, as people use it.
orrery_test(window
  SOURCES qt/window_test.cc qt/shell_test.cc qt/start_page_test.cc qt/bug_gallery_test.cc qt/book_page_test.cc qt/session_test.cc qt/model_test.cc
          qt/play_test.cc qt/window_details_test.cc
          qt/lab_test.cc qt/lab_hands_test.cc qt/classroom_client_test.cc qt/museum_pictures_test.cc qt/screens_test.cc qt/api_server_test.cc qt/files_test.cc
          qt/history_test.cc qt/last_scenario_test.cc qt/articles_test.cc qt/long_work_test.cc qt/under_hand_test.cc qt/why_panel_test.cc
          qt/newcomer_test.cc qt/debugger_test.cc qt/menu_entries_test.cc qt/untrusted_files_test.cc qt/source_test.cc
          qt/request_stories_test.cc qt/window_space_test.cc qt/input_queue_test.cc qt/same_screen_test.cc
          qt/open_runs_test.cc qt/whole_lab_test.cc qt/readme_animation_test.cc qt/inspector_test.cc qt/picture_raster_test.cc
          qt/student_function_test.cc qt/quiet_window_test.cc qt/dragging_test.cc qt/scenario_test.cc
          qt/worker_threads_test.cc
  USES gui LINKS Qt6::Test)
# A newcomer's first tasks, on a laptop's screen.
orrery_test(journeys SOURCES journeys/debugging_test.cc journeys/learning_test.cc journeys/own_scenario_test.cc journeys/presenting_test.cc
  journeys/own_release_test.cc journeys/sharing_test.cc
  USES gui LINKS Qt6::Test)
# Anything anywhere; by itself, since it lets no socket out of the program.
if(ORRERY_ADD_ONS)
  orrery_test(any_events SOURCES qt/any_events_test.cc USES gui LINKS Qt6::Test)
endif()
target_compile_definitions(window_test PRIVATE ORRERY_STOCK_FOLDER="${PROJECT_BINARY_DIR}/stock")
# Once on a real X server.
set(under_xvfb ${CMAKE_CURRENT_SOURCE_DIR}/under_xvfb $<TARGET_FILE:orrery-gui>)
orrery_check(gui_under_xvfb ${under_xvfb} $<TARGET_FILE:window_test> PROPERTIES TIMEOUT 600)
orrery_check(gui_takes_keys_under_xvfb ${under_xvfb} PROPERTIES TIMEOUT 600 LABELS short)
set(with_x_alone ${CMAKE_COMMAND} -E env --unset=WAYLAND_DISPLAY --unset=QT_QPA_PLATFORM)
orrery_check(gui_without_a_display ${with_x_alone} --unset=DISPLAY $<TARGET_FILE:orrery-gui>
  PROPERTIES PASS_REGULAR_EXPRESSION "there is no display")
orrery_check(gui_with_a_display_that_is_none ${with_x_alone} DISPLAY=none $<TARGET_FILE:orrery-gui>
  PROPERTIES PASS_REGULAR_EXPRESSION "^orrery-gui: there is no display [^\n]*\n$")
# A picture is made without a word.
orrery_check(gui_render_is_silent
  sh -c "! $<TARGET_FILE:orrery-gui> --render silent.png --scenario first-watch 2>&1 | grep .")
orrery_check(gui_renders_the_layout_that_view_names
  sh -c "draw() { $<TARGET_FILE:orrery-gui> --render $1.svg --scenario 9 --part 1 --view $1; }; draw overview && draw debugger && grep -q 'Lab guide' overview.svg && grep -q 'Interval tree' debugger.svg")
# What --scenario names is opened, with a picture or without: what isn't there ends the program.
orrery_check(gui_opens_the_scenario orrery-gui --scenario no-such-lab PROPERTIES TIMEOUT 30 ENVIRONMENT QT_QPA_PLATFORM=offscreen
  PASS_REGULAR_EXPRESSION "^orrery-gui: This can't be opened. [^\n]*no-such-lab")
orrery_check(gui_version orrery-gui --version PROPERTIES PASS_REGULAR_EXPRESSION "^orrery-gui ${PROJECT_VERSION}\n$")
