enable_language(C)

# The core as a module for browsers: docs/page.md says what it can be asked.
set(lab ${PROJECT_SOURCE_DIR}/core/school/lab)
add_library(orrery_page_lab STATIC
  ${lab}/course.cc ${lab}/grade.cc ${lab}/labs.cc ${lab}/limits.cc ${lab}/narration.cc ${lab}/play.cc
  ${lab}/record.cc ${lab}/record_text.cc ${lab}/session.cc ${lab}/trials.cc ${lab}/variation.cc
  ${lab}/found/written_script.cc ${lab}/points/asked.cc ${lab}/points/reasons.cc ${lab}/points/wishes.cc)
target_include_directories(orrery_page_lab PUBLIC ${PROJECT_SOURCE_DIR}/core/school ${PROJECT_SOURCE_DIR}/core/outside)
target_link_libraries(orrery_page_lab PUBLIC orrery_console PRIVATE orrery_warnings)
orrery_unity(orrery_page_lab)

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

add_executable(orrery-page core/browser_ruler.cc core/exports.cc core/facts.cc core/lesson.cc core/lesson_json.cc core/picture_json.cc core/requests.cc core/views.cc
  core/visit.cc core/without_host.cc ../session/reading.cc)
set_target_properties(orrery-page PROPERTIES OUTPUT_NAME orrery SUFFIX .wasm)
orrery_unity(orrery-page)
target_include_directories(orrery-page PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(orrery-page PRIVATE orrery_pictures orrery_page_lab orrery_story orrery_exceptions orrery_warnings)
target_link_options(orrery-page PRIVATE -mexec-model=reactor -Wl,--gc-sections,--strip-all,-z,stack-size=8388608)
