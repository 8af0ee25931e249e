# Pictures of a world, as plain values. Whoever shows them paints them: the window, or a browser. No Qt here.
orrery_library(scene SOURCES
  base/icon.cc base/color.cc base/animation.cc views/panel_help.cc base/picture.cc base/text_measurer.cc base/row_list.cc
  base/utf8_text.cc base/view_state.cc base/word_wrap.cc
  queries/cluster_checks.cc queries/invariant_status.cc queries/labels_and_tooltips.cc queries/disk_and_wal_rows.cc queries/disk_labels.cc queries/search_by_name.cc
  queries/inspect.cc queries/inspect_disk.cc queries/inspector_reflection.cc queries/entry_message_lookup.cc queries/creating_step.cc queries/backend_page_rows.cc queries/metric_samples.cc
  queries/evidence_views.cc queries/step_index.cc queries/acknowledged_writes.cc
  actions/delivery_preview.cc actions/message_label.cc actions/context_actions.cc actions/fault_menus.cc actions/selected_item.cc actions/client_connections.cc actions/run_until_targets.cc
  actions/raft_log_durability.cc
  base/evidence_marks.cc debugger/compared_revisions_view.cc base/member_values.cc queries/member_release.cc
  actions/value_actions.cc
  actions/forms.cc actions/forms_auth.cc actions/forms_cluster.cc actions/forms_faults.cc actions/forms_keys.cc actions/forms_parts.cc actions/forms_services.cc
  views/clients_view.cc views/write_visibility_view.cc views/http2_frames_view.cc
  views/v2_watch_view.cc views/view_registry.cc
  views/external_nodes_view.cc views/metrics_view.cc
  changes/change_marks.cc changes/change_text.cc cluster/draw_changes.cc debugger/revision_marks.cc
  changes/shown_changes.cc changes/tree_edit.cc changes/tree_marks.cc changes/tree_nodes.cc
  cluster/client_card.cc cluster/cluster_layout.cc cluster/cluster_model.cc cluster/cluster_summary.cc
  cluster/cluster_view.cc cluster/draw_clients.cc cluster/draw_links.cc cluster/draw_members.cc cluster/draw_messages.cc
  cluster/fault_lines.cc
  actions/failpoint_options.cc actions/form_memory.cc actions/line_forms.cc queries/plain_terms.cc
  base/canvas.cc queries/entry_effects.cc debugger/folded_tree.cc
  debugger/interval_tree_view.cc base/key_labels.cc debugger/log_window.cc
  queries/member_status.cc debugger/raft_logs_view.cc debugger/revision_window.cc debugger/revisions_view.cc
  debugger/selection_links.cc debugger/tree_lookup.cc debugger/watcher_groups_view.cc debugger/watcher_list.cc
  debugger/revision_axis.cc debugger/watcher_events.cc debugger/watcher_status.cc debugger/watcher_track.cc
  debugger/log_verdicts.cc debugger/record_notes.cc debugger/range_rows.cc debugger/single_key_map.cc
  comparisons/comparison.cc comparisons/comparison_text.cc comparisons/log_comparisons.cc comparisons/store_comparisons.cc
  comparisons/watch_comparisons.cc
  base/fitting.cc debugger/view_footer.cc debugger/log_marks.cc debugger/rotation_inset.cc debugger/stream_buffers.cc
  queries/watch_knowledge.cc
  source/code_view.cc source/counterexample_view.cc source/rule_list_view.cc source/source_workspace.cc
  source/calls_view.cc source/code_heading.cc source/values_view.cc source/line_navigator.cc
  queries/last_change.cc source/line_stepper.cc source/function_call_view.cc
  source/stack_view.cc source/goroutines_view.cc source/member_map.cc source/place_list_view.cc
  member_detail/after_crash.cc member_detail/flow_labels.cc member_detail/member_contents.cc member_detail/revision_origins.cc
  member_detail/disk_view.cc member_detail/pages_view.cc member_detail/storage_view.cc
  timeline/history_picture.cc timeline/history_layout.cc timeline/key_events_line.cc
  timeline/key_events.cc timeline/message_sequence.cc
  views/message_sequence_view.cc
  diagram/bands.cc diagram/diagram.cc diagram/raft_bands.cc diagram/service_bands.cc diagram/storage_bands.cc
  queries/program_lights.cc
  program/program_code_view.cc program/program_event_view.cc program/program_state_views.cc
  program/program_goroutines_view.cc program/program_workspace.cc program/value_tree.cc base/scroll_list.cc
  views/debugger_lists.cc base/picture_svg.cc
  views/side_by_side_view.cc views/what_happened.cc timeline/run_comparison.cc
  scenario/text_flow.cc scenario/outcomes_view.cc scenario/scenario_view.cc
  why/answer_column.cc why/answer_picture.cc why/question_box.cc why/story_table.cc why/why_model.cc why/why_topic.cc why/why_view.cc
  requests/auth_axis.cc requests/auth_subject.cc requests/auth_view.cc requests/events_view.cc requests/leases_view.cc
  requests/request_facts.cc requests/request_rows.cc requests/request_trace_view.cc requests/transaction_view.cc
  diagram/band_places.cc
  source/last_student_call.cc
  debugger/compaction_bar.cc debugger/compaction_progress.cc views/previews.cc views/slide_view.cc
  USES sim invariants narration why console outcomes)
target_include_directories(orrery_scene PUBLIC ${PROJECT_SOURCE_DIR})

if(ORRERY_ADD_ONS AND NOT ORRERY_PAGE)
  orrery_library(real_etcd_scene
    SOURCES real_etcd/divergence_picture.cc real_etcd/imported_members.cc real_etcd/report_picture.cc
    USES scene diagnose robustness)
endif()
