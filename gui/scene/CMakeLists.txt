# Pictures of a world, as plain values. Whoever shows them paints them: the window, or a browser. No Qt here.
add_library(orrery_scene STATIC
  base/primitives.cc base/icon.cc base/color.cc base/animation.cc base/panel_help.cc base/picture.cc base/text_measurer.cc base/table_layout.cc
  base/utf8_text.cc base/view_state.cc base/word_wrap.cc
  queries/cluster_checks.cc queries/invariant_status.cc queries/labels_and_tooltips.cc queries/disk_and_wal_rows.cc queries/disk_labels.cc queries/search_by_name.cc
  queries/inspect.cc queries/inspect_disk.cc queries/entry_message_lookup.cc queries/creating_step.cc queries/backend_page_rows.cc queries/metric_samples.cc
  queries/followed_member.cc queries/step_index.cc queries/acknowledged_writes.cc
  actions/delivery_preview.cc actions/message_label.cc actions/context_actions.cc actions/fault_menus.cc actions/selected_item.cc actions/client_connections.cc actions/run_until_targets.cc
  actions/raft_log_durability.cc
  actions/value_actions.cc
  actions/forms.cc actions/forms_auth.cc actions/forms_cluster.cc actions/forms_faults.cc actions/forms_keys.cc actions/forms_parts.cc actions/forms_services.cc
  stage/scene_model.cc stage/cause_markers.cc stage/draw_client.cc stage/client_card.cc stage/column_layout.cc stage/draw_member_detail.cc
  stage/selection.cc stage/draw_link.cc stage/draw_log.cc stage/draw_member.cc stage/draw_message.cc stage/cluster_summary.cc
  stage/message_positions.cc stage/stage_layout.cc stage/start_page_demo.cc stage/stage.cc stage/votes.cc
  views/clients_view.cc views/disk_view.cc views/write_visibility_view.cc views/http2_frames_view.cc
  views/key_index_view.cc
  views/members_table_view.cc views/v2_watch_view.cc views/pages_view.cc views/partition_view.cc views/view_registry.cc
  views/external_nodes_view.cc views/metrics_view.cc views/timeline_view.cc
  cluster/cause_markers.cc
  debugger/scroll_window.cc
  debugger/canvas.cc debugger/cluster_overview.cc debugger/entry_effects.cc debugger/folded_tree.cc
  debugger/interval_tree_view.cc debugger/key_axis.cc debugger/key_labels.cc debugger/log_window.cc
  debugger/member_status.cc debugger/raft_logs_view.cc debugger/revision_window.cc debugger/revisions_view.cc
  debugger/selection_links.cc debugger/tree_lookup.cc debugger/watcher_groups_view.cc debugger/watcher_list.cc
  source/code_view.cc source/counterexample_view.cc source/rule_list_view.cc source/source_workspace.cc
  source/step_functions_view.cc
  member_detail/after_crash.cc member_detail/flow_labels.cc member_detail/member_contents.cc member_detail/revision_origins.cc member_detail/storage_picture.cc
  member_detail/storage_layout.cc
  timeline/branch_comparison.cc timeline/history_picture.cc timeline/history_layout.cc timeline/key_events_line.cc timeline/imported_members.cc timeline/overview_picture.cc
  timeline/key_events.cc timeline/divergence_picture.cc timeline/message_sequence.cc timeline/message_sequence_picture.cc
  timeline/report_picture.cc
  views/debugger_lists.cc)
orrery_unity(orrery_scene)
target_include_directories(orrery_scene PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(orrery_scene
  PUBLIC orrery_sim orrery_invariants orrery_narration orrery_diagnose orrery_robustness orrery_console
  PRIVATE orrery_warnings)
orrery_precompiled(orrery_scene)
add_subdirectory(requests)
