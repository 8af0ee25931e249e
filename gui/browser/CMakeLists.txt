enable_language(C)

# The core as a module for browsers: gui/browser/REQUESTS.md says what it can be asked.
set(lab ${PROJECT_SOURCE_DIR}/core/tools/course)
set(session ${PROJECT_SOURCE_DIR}/core/tools/session)
file(GLOB catalog CONFIGURE_DEPENDS ${lab}/bug_catalog/*.cc)
orrery_library(page_lab SOURCES
  ${lab}/lab_progress.cc ${lab}/grade.cc ${lab}/lab_catalog.cc ${lab}/task_limits.cc ${lab}/script_output_format.cc ${session}/script_player.cc
  ${lab}/lab_record.cc ${lab}/lab_record_format.cc ${lab}/record_combining.cc ${session}/file_session.cc ${session}/program_gate.cc ${session}/script_files.cc
  ${session}/shared_marks.cc ${session}/shared_run.cc ${session}/why_report.cc ${lab}/record_file.cc
  ${lab}/faulty_line.cc ${lab}/lab_completion.cc ${lab}/task_starts.cc ${lab}/lab_editions.cc ${lab}/lab_parts.cc ${lab}/scoring/answer_form.cc
  ${lab}/record_integrity.cc ${lab}/student_invariants.cc ${session}/student_variant.cc ${lab}/tracks.cc ${lab}/open_goal.cc
  ${lab}/faq.cc ${catalog}
  ${session}/add_ons.cc ${session}/run_to_script.cc ${lab}/question_scores.cc ${lab}/scoring/goal_text.cc
  ${lab}/scoring/goal_facts.cc ${session}/source_text.cc ${lab}/dead_end.cc ${lab}/fair_play.cc ${lab}/lab_heading.cc
  ${lab}/lesson/attempt_recorder.cc ${lab}/lesson/lesson.cc ${lab}/lesson/lesson_questions.cc ${lab}/lesson/lesson_task.cc
  ${lab}/withheld_points.cc
  USES outcomes console fuzz anonymize)

# The grader of the Raft labs. core/page_coprocess.cc gives it processes.
file(GLOB grader CONFIGURE_DEPENDS ${lab}/raft_grader/*.cc ${lab}/../own_raft/node_runner/*.cc)
# The add-ons' registrations go into the module's own unit, which a class links with a student's function.
set(add_ons ${grader})
list(FILTER add_ons INCLUDE REGEX "_add_on\\.cc$")
list(REMOVE_ITEM grader ${add_ons})
orrery_library(page_grader SOURCES ${grader} ${lab}/failure_replay.cc core/page_coprocess.cc USES console fuzz narration)

# Debian's libc++abi for WebAssembly has no exceptions; LLVM's own sources have them.
set(ORRERY_LLVM "" CACHE PATH "Where LLVM's libcxx, libcxxabi and libunwind are: labs/page fetches them")
set(abi ${ORRERY_LLVM}/libcxxabi)
add_library(orrery_exceptions STATIC core/runtime.c ${ORRERY_LLVM}/libunwind/src/Unwind-wasm.c)
foreach(part abort_message cxa_aux_runtime cxa_default_handlers cxa_exception cxa_exception_storage cxa_guard
    cxa_handlers cxa_personality cxa_vector cxa_virtual fallback_malloc private_typeinfo stdlib_exception stdlib_new_delete
    stdlib_stdexcept stdlib_typeinfo)
  target_sources(orrery_exceptions PRIVATE ${abi}/src/${part}.cpp)
endforeach()
target_compile_options(orrery_exceptions PRIVATE -w)
target_compile_features(orrery_exceptions PRIVATE cxx_std_23)
target_compile_definitions(orrery_exceptions PRIVATE NDEBUG _LIBCPP_BUILDING_LIBRARY _LIBCXXABI_BUILDING_LIBRARY
  LIBCXX_BUILDING_LIBCXXABI _LIBCXXABI_HAS_NO_THREADS _LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS
  _LIBUNWIND_HIDE_SYMBOLS)
target_include_directories(orrery_exceptions PRIVATE ${abi}/include ${ORRERY_LLVM}/libunwind/include ${ORRERY_LLVM}/libcxx/src)

add_executable(orrery-page core/browser_text_measurer.cc core/bugs_json.cc core/exports.cc core/queries.cc core/debugger_json.cc
  core/document_json.cc core/layout_json.cc core/lesson_json.cc core/picture_json.cc core/requests.cc core/views.cc
  core/page_session.cc core/platform_stubs.cc core/program_json.cc core/figure_json.cc core/source_json.cc
  core/scenario_json.cc core/marks_json.cc
  core/why_json.cc ${add_ons})
set_target_properties(orrery-page PROPERTIES OUTPUT_NAME orrery SUFFIX .wasm)
orrery_unity(orrery-page)
target_include_directories(orrery-page PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(orrery-page PRIVATE orrery_session orrery_scene orrery_page_lab orrery_page_grader
  orrery_narration orrery_exceptions orrery_warnings)
# A step runs little of these, so they trade speed for a smaller download.
foreach(seldom_run console page_grader page_lab question)
  target_compile_options(orrery_${seldom_run} PRIVATE $<$<CONFIG:Release>:-Oz>)
endforeach()
# labs/page runs wasm-opt itself, and -O0 keeps clang from running it too. With --no-wasm-opt, clang 19 does not link.
target_link_options(orrery-page PRIVATE -mexec-model=reactor -O0 -Wl,--gc-sections,--strip-all,-z,stack-size=8388608)
