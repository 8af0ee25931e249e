orrery_library(file_session
  SOURCES
    file_session.cc program_gate.cc script_files.cc script_narration.cc script_player.cc shared_page.cc source_text.cc
    student_variant.cc web_app_file.cc add_ons.cc run_to_script.cc shared_marks.cc shared_run.cc why_report.cc
    shared_export.cc
  USES datadir server console scenario outcomes sim invariants narration why platform fuzz anonymize exporter)
