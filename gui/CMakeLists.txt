# The visual debugger: a library of everything, so that tests can open the real window, and the program.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)

add_library(orrery_gui STATIC
  qt/paint/font_measurer.cc qt/paint/glossary.cc qt/paint/icons.cc qt/paint/inline_code.cc
  qt/paint/painter.cc qt/paint/picture_raster.cc qt/paint/sprite_cache.cc qt/paint/text_layout_cache.cc qt/paint/svg_device.cc
  qt/paint/theme.cc qt/paint/missing_glyphs.cc
  qt/session/autosave.cc qt/session/open_lab.cc qt/session/player.cc qt/session/session.cc qt/session/world_server.cc
  qt/session/input_queue.cc qt/session/thread_pool.cc qt/panels/checks_progress.cc
  qt/panels/accessible_picture.cc qt/panels/checks_model.cc qt/panels/checks_panel.cc
  qt/panels/choice_menu.cc qt/panels/console_panel.cc qt/panels/debugger_panels.cc qt/panels/refresh_coalescer.cc
  qt/panels/inspector_model.cc qt/panels/inspector_panel.cc
  qt/panels/next_steps_model.cc qt/panels/next_steps_panel.cc qt/panels/wrapping_delegate.cc
  qt/panels/picture_panel.cc qt/panels/row_style.cc qt/panels/source_panels.cc qt/panels/why_driver.cc
  qt/panels/scenario_driver.cc qt/panels/prompt_line.cc qt/panels/prompt_place.cc
  qt/controls/button.cc qt/controls/flow_layout.cc qt/controls/notice_bar.cc qt/controls/layout_helpers.cc
  qt/controls/save_dialog.cc qt/controls/background_widget.cc qt/controls/access_letters.cc
  qt/lab_guide/action_buttons.cc qt/lab_guide/double_click_guard.cc
  qt/lab_guide/guide.cc qt/lab_guide/lab_panel.cc qt/lab_guide/lab_text.cc qt/lab_guide/parts_bar.cc
  qt/lab_guide/answer_reveal.cc qt/lab_guide/question.cc qt/lab_guide/task_card.cc
  qt/lab_guide/condition_list.cc qt/lab_guide/hint_list.cc
  qt/reports/history_page.cc qt/reports/findings_page.cc
  qt/start_page/bug_gallery.cc qt/start_page/cards.cc qt/start_page/figure_pane.cc qt/start_page/lab_grid.cc
  qt/start_page/opening_replay.cc qt/start_page/rewind_slider.cc qt/start_page/start_figure.cc qt/start_page/start_page.cc
  qt/start_page/book_page.cc qt/start_page/figure_board.cc qt/start_page/story_page.cc
  qt/code_editor/code_card.cc qt/code_editor/code_editor.cc qt/code_editor/cpp_text_edit.cc
  qt/pages/form_dialog.cc qt/pages/program_prompt.cc qt/pages/result_text.cc
  qt/pages/ui_tour.cc qt/pages/violation_banner.cc qt/pages/result_page.cc
  qt/shell/headline.cc qt/shell/search_box.cc qt/shell/shell.cc qt/shell/shell_layouts.cc qt/shell/shell_panels.cc
  qt/shell/timeline_bar.cc qt/shell/tool_bar.cc qt/shell/armed_crash_bar.cc qt/shell/focus_frame.cc qt/shell/shell_previews.cc
  qt/dock/dock_area.cc qt/dock/dock_layout.cc
  qt/dock/dock_geometry.cc qt/dock/dock_layout_json.cc qt/dock/panel_stack.cc
  qt/window/appearance.cc qt/window/exports.cc qt/window/input_during_work.cc qt/window/key_router.cc
  qt/window/lab_follower.cc qt/window/open_runs.cc qt/window/opener.cc qt/window/page_links.cc qt/window/page_stack.cc
  qt/window/recent_work.cc qt/window/run_controls.cc qt/window/saved_settings.cc qt/window/session_notices.cc
  qt/window/window_view.cc qt/window/menus.cc qt/window/edit_menu.cc qt/window/file_menu.cc qt/window/help_menu.cc
  qt/window/mark_controls.cc qt/window/mark_exports.cc qt/paint/image_file.cc qt/paint/slide_files.cc qt/shell/shell_slides.cc
  qt/window/run_menu.cc qt/window/view_menu.cc
  qt/command_line.cc qt/last_scenario.cc qt/window/main_window.cc qt/window/open_dialog.cc qt/render.cc qt/classroom_client.cc)
file(READ ${PROJECT_SOURCE_DIR}/docs/figures/start.figure start_figure)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/figures/start.figure classroom/page/orrery.svg)
configure_file(qt/start_page/start_figure_source.h.in ${PROJECT_BINARY_DIR}/generated/start_figure_source.h @ONLY)
file(READ classroom/page/orrery.svg window_icon)
configure_file(qt/desktop/window_icon.h.in ${PROJECT_BINARY_DIR}/generated/window_icon.h @ONLY)
# The headers with Q_OBJECT. AUTOMOC would find them itself, but parses all that they include, and adds a unit.
qt6_wrap_cpp(meta_objects
  qt/code_editor/code_card.h qt/code_editor/code_editor.h qt/controls/button.h qt/dock/dock_area.h qt/dock/panel_stack.h
  qt/lab_guide/answer_reveal.h qt/lab_guide/guide.h qt/lab_guide/question.h qt/window/open_dialog.h qt/pages/result_page.h
  qt/pages/violation_banner.h qt/panels/prompt_line.h qt/panels/inspector_panel.h qt/panels/picture_panel.h
  qt/reports/history_page.h qt/session/player.h qt/session/session.h
  qt/session/world_server.h qt/shell/headline.h qt/shell/search_box.h qt/shell/shell.h qt/shell/timeline_bar.h
  qt/shell/tool_bar.h qt/start_page/bug_gallery.h qt/start_page/figure_pane.h qt/start_page/lab_grid.h
  qt/start_page/start_figure.h qt/start_page/start_page.h qt/start_page/story_page.h qt/start_page/book_page.h
  qt/window/appearance.h qt/window/page_stack.h)
target_sources(orrery_gui PRIVATE ${meta_objects})
orrery_generate_early(orrery_gui ${meta_objects})
orrery_unity(orrery_gui)
orrery_merge(INTO gui)
# Two thirds of a small unit's time would go to these.
if(ORRERY_UNITY AND NOT ORRERY_MERGE)
  target_precompile_headers(orrery_gui PRIVATE
    <QApplication> <QBoxLayout> <QKeyEvent> <QLabel> <QMenu> <QPainter> <QPushButton> <QScrollArea> <QTimer>
    [["gui/qt/session/session.h"]])
endif()
target_include_directories(orrery_gui PUBLIC ${PROJECT_SOURCE_DIR}
  PRIVATE ${PROJECT_BINARY_DIR}/generated)
target_compile_definitions(orrery_gui
  PUBLIC QT_NO_CAST_FROM_ASCII QT_NO_FOREACH QT_NO_KEYWORDS QT_USE_QSTRINGBUILDER)
target_link_libraries(orrery_gui PUBLIC Qt6::Widgets orrery_session orrery_scene orrery_course orrery_fuzz orrery_exporter
  PRIVATE orrery_warnings)

if(ORRERY_ADD_ONS)
  qt6_wrap_cpp(real_etcd_objects qt/real_etcd/divergence_page.h qt/real_etcd/report_page.h)
  orrery_add_on(real_etcd_pages EXTENDS gui
    SOURCES qt/real_etcd/divergence_page.cc qt/real_etcd/report_page.cc qt/real_etcd/pages_add_on.cc ${real_etcd_objects}
    USES gui real_etcd_scene)
endif()

add_executable(orrery-gui qt/main.cc)
target_link_libraries(orrery-gui PRIVATE orrery_gui orrery_warnings)
orrery_link_add_ons(orrery-gui)
orrery_hot_first(orrery-gui)
