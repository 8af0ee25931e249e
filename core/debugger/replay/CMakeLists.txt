orrery_library(replay
  SOURCES
    changed_replay.cc changed_replay_lines.cc checked_world.cc client_difference.cc flag_spelling.cc intervention.cc
    margin_line.cc margin_search.cc margin_text.cc
    open_reads.cc recovery.cc remedy_requests.cc remedy_table.cc replay_source.cc result_check.cc scenario_edit.cc
    side_effects.cc symptoms.cc trials.cc trigger_search.cc
  USES base proto raft external_node mvcc compat server client sim invariants narration trace result question)
