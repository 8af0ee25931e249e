# The controller that both front ends share. It must stay free of Qt, because it is also compiled to WebAssembly.
add_library(orrery_session STATIC
  controller.cc controller_lab.cc controller_lab_input.cc controller_lab_secrets.cc controller_open.cc
  controller_record.cc controller_runs.cc controller_time.cc lab.cc layouts.cc open_run.cc status_text.cc violation_script.cc)
orrery_unity(orrery_session)
orrery_precompiled(orrery_session)
target_link_libraries(orrery_session
  PUBLIC orrery_scene $<IF:$<BOOL:${ORRERY_PAGE}>,orrery_page_lab,orrery_course>
  PRIVATE orrery_fuzz orrery_warnings)
