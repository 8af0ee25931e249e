# The visual debugger: a library of everything, so that tests can open the real window, and the program.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)

add_library(orrery_gui STATIC
  paint/font_ruler.cc paint/glossary.cc paint/icons.cc paint/marks.cc
  paint/painter.cc paint/shaped_words.cc paint/svg_device.cc paint/theme.cc
  session/kept_run.cc session/lab.cc session/player.cc session/reading.cc session/session.cc
  session/session_lab.cc session/session_open.cc session/session_record.cc session/session_time.cc
  session/world_server.cc
  window/panels/accessible_picture.cc window/panels/checks_model.cc window/panels/checks_panel.cc
  window/panels/choice_menu.cc window/panels/console_panel.cc window/panels/freshener.cc
  window/panels/inspector_model.cc window/panels/inspector_panel.cc
  window/panels/next_steps_model.cc window/panels/next_steps_panel.cc
  window/panels/picture_panel.cc window/panels/rows.cc window/panels/source_panel.cc
  window/controls/button.cc window/controls/flow.cc window/controls/notice_bar.cc window/controls/parts.cc
  window/controls/save_dialog.cc window/controls/surface.cc
  window/guide/deeds.cc window/guide/free_play.cc window/guide/guide.cc window/guide/hand_panel.cc
  window/guide/lab_list.cc window/guide/lab_panel.cc window/guide/lab_text.cc window/guide/parts_bar.cc
  window/guide/proof.cc window/guide/question.cc window/guide/task_card.cc
  window/histories/history_page.cc window/histories/parted_page.cc
  window/time/fork_view.cc window/time/overview.cc window/time/traffic_view.cc
  window/inside/inside_panels.cc window/inside/inside_view.cc window/inside/member_head.cc window/inside/panel_list.cc
  window/inside/storage_view.cc window/inside/toggle.cc
  window/start/cards.cc window/start/election.cc window/start/shelf.cc window/start/start_page.cc
  window/start/symptoms_page.cc
  window/code/code_card.cc window/code/code_editor.cc
  window/pages/draft_dialog.cc window/pages/inside_bar.cc window/pages/landmarks_panel.cc window/pages/lecture_page.cc
  window/pages/parts_tour.cc window/pages/promise_banner.cc window/pages/promise_script.cc window/pages/result_page.cc
  window/pages/result_text.cc window/pages/search_box.cc window/pages/story_line.cc window/pages/story_page.cc
  window/pages/tool_bar.cc window/pages/why_panel.cc
  window/engine/desk.cc window/engine/engine_layouts.cc window/engine/engine_view.cc window/engine/plan.cc
  window/engine/plan_geometry.cc window/engine/plan_text.cc window/engine/stack_card.cc
  window/commands.cc window/files.cc window/key_help.cc window/keys.cc window/long_work.cc window/main_window.cc
  window/notices.cc window/open_dialog.cc window/remembered.cc window/render.cc window/run_commands.cc window/seat.cc)
set_target_properties(orrery_gui PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF)
orrery_unity_by_folder(orrery_gui)
# Two thirds of a unit's time would go to these.
if(ORRERY_UNITY)
  target_precompile_headers(orrery_gui PRIVATE
    <QApplication> <QBoxLayout> <QKeyEvent> <QLabel> <QMenu> <QPainter> <QPushButton> <QScrollArea> <QTimer> session/session.h)
endif()
target_include_directories(orrery_gui PUBLIC ${PROJECT_SOURCE_DIR}
  PRIVATE ${PROJECT_BINARY_DIR}/generated)
target_compile_definitions(orrery_gui
  PUBLIC QT_NO_CAST_FROM_ASCII QT_NO_FOREACH QT_NO_KEYWORDS QT_USE_QSTRINGBUILDER)
target_link_libraries(orrery_gui PUBLIC Qt6::Widgets orrery_pictures orrery_lab orrery_hunt orrery_door_net
  PRIVATE orrery_warnings)

add_executable(orrery-gui window/main.cc)
orrery_unity(orrery-gui)
orrery_hot_first(orrery-gui)
target_link_libraries(orrery-gui PRIVATE orrery_gui orrery_warnings)
