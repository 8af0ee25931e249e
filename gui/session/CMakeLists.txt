# The controller that both front ends share. It must stay free of Qt, because it is also compiled to WebAssembly.
add_library(orrery_session STATIC
  armed_crash_offers.cc controller_attempt.cc play_pace.cc
  panel_placement.cc guide_controls.cc
  controller.cc cursor_follower.cc narrator.cc run_files.cc run_saving.cc run_switcher.cc stepper.cc transcript.cc
  view_members.cc view_steps.cc batch_crash.cc lab.cc lab_player.cc lab_player_input.cc
  lab_player_record.cc lab_player_secrets.cc layouts.cc long_work.cc open_run.cc run_index.cc run_list.cc selection.cc
  status_text.cc violation_actions.cc explainer.cc explainer_actions.cc explainer_words.cc main_event.cc side_by_side.cc
  figure/figure.cc figure/figure_definition.cc figure/figure_playback.cc figure/figure_run.cc figure/story.cc
  figure/book.cc figure/figure_drawing.cc figure/figure_listing.cc figure/answer_export.cc
  line_wording.cc suggestions.cc map_workers.cc why_worker.cc
  panel_action.cc scenario_lines.cc scenario_map.cc scenario_previews.cc scenario_panels.cc
  panel_menu.cc panel_scene.cc timeline_strip.cc step_plan.cc waiting.cc saved_view.cc
  mark_keeper.cc mark_screen.cc presenter.cc slides.cc figure/slide_export.cc
  figure/code_pane.cc figure/figure_layout.cc figure/listing_request.cc figure/listing_values.cc)
orrery_unity(orrery_session)
orrery_precompiled(orrery_session)
set(course orrery_course)
if(ORRERY_PAGE)
  set(course orrery_page_lab)
endif()
target_link_libraries(orrery_session PUBLIC orrery_scene ${course}
  PRIVATE orrery_fuzz orrery_warnings)
