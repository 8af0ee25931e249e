# The panels of the Requests layout. They are part of orrery_scene, and a unit of their own in the unity build.
add_library(orrery_request_panels OBJECT
  auth_axis.cc auth_subject.cc auth_view.cc events_view.cc leases_view.cc request_facts.cc request_rows.cc
  request_trace_view.cc transaction_view.cc)
orrery_unity(orrery_request_panels)
target_include_directories(orrery_request_panels PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(orrery_request_panels PRIVATE orrery_console orrery_warnings)
orrery_precompiled(orrery_request_panels)
target_sources(orrery_scene PRIVATE $<TARGET_OBJECTS:orrery_request_panels>)
