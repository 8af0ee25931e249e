# The gate for writing files stands alone, so that the public library can use it without the dependencies below.
orrery_library(files SOURCES destination.cc disk_quota.cc files.cc output_file.cc unsaved_file.cc USES base)
target_compile_definitions(orrery_files PRIVATE ORRERY_RAW_WRITES)
if(ORRERY_LIBRARY_ONLY OR ORRERY_CORE_ONLY)
  return()
endif()

find_path(ORRERY_EDITLINE_INCLUDE editline/readline.h REQUIRED)
find_library(ORRERY_EDITLINE edit REQUIRED)
find_package(ZLIB REQUIRED)
find_package(LibArchive REQUIRED)
# glibc has iconv built in. macOS and conda-forge have it in a library.
find_library(ORRERY_ICONV iconv)
set(system posix)
set(seccomp "")
if(CMAKE_SYSTEM_NAME STREQUAL Linux AND NOT ORRERY_POSIX)
  set(system linux)
  find_library(ORRERY_SECCOMP seccomp REQUIRED)
  set(seccomp ${ORRERY_SECCOMP})
endif()

orrery_library(platform
  SOURCES
    appended_file.cc own_files.cc data_dir.cc interrupt.cc line_editor.cc parent_process.cc print.cc real_path.cc system_calls.cc
    temp_directory.cc temp_scope.cc terminal.cc user_directories.cc wake_pipe.cc worker_pool.cc archive/lazy_file_copy.cc
    archive/read_data_dir.cc archive/sparse_file_writer.cc archive/unpack.cc archive/extract.cc
    archive/name_encoding.cc usable_cores.cc key_decoder.cc foreground_program.cc
    disk_mirror/disk_mirror.cc disk_mirror/memory_mapped_wal.cc disk_mirror/fsync_thread_pool.cc sandbox/child_process.cc
    sandbox/coprocess.cc sandbox/environment.cc sandbox/filesystem_jail.cc sandbox/free_memory.cc sandbox/interpreter_shims.cc
    sandbox/resource_limits.cc sandbox/sandbox.cc sandbox/seccomp_filter.cc system_layer_${system}.cc poller_${system}.cc
    own_data_dir.cc
  USES base disk files
  LINKS ${ORRERY_EDITLINE} ${seccomp} LibArchive::LibArchive ZLIB::ZLIB)
target_compile_definitions(orrery_platform PRIVATE ORRERY_RAW_WRITES $<$<STREQUAL:${system},linux>:ORRERY_LINUX>)
if(ORRERY_ICONV)
  target_link_libraries(orrery_platform PUBLIC ${ORRERY_ICONV})
endif()
# Where the checkout is, for a program that was not installed.
target_include_directories(orrery_platform PRIVATE ${PROJECT_BINARY_DIR}/generated)
target_include_directories(orrery_platform SYSTEM PRIVATE ${ORRERY_EDITLINE_INCLUDE})

# The sandbox as a program, for labs/projects/check. It links none of the libraries, because they hold students' code.
set(sandbox_base assert.cc result.cc strings/split.cc text.cc)
list(TRANSFORM sandbox_base PREPEND ${PROJECT_SOURCE_DIR}/core/base/)
add_executable(orrery-sandbox EXCLUDE_FROM_ALL ${sandbox_base} files.cc system_calls.cc system_layer_${system}.cc
  sandbox/child_process.cc sandbox/environment.cc sandbox/filesystem_jail.cc sandbox/resource_limits.cc sandbox/sandbox.cc
  sandbox/sandbox_main.cc sandbox/seccomp_filter.cc)
target_include_directories(orrery-sandbox PRIVATE ${ORRERY_INCLUDE_ROOTS} ${PROJECT_BINARY_DIR}/generated)
target_compile_definitions(orrery-sandbox PRIVATE ORRERY_RAW_WRITES $<$<STREQUAL:${system},linux>:ORRERY_LINUX>)
target_link_libraries(orrery-sandbox PRIVATE orrery_warnings fmt::fmt ${seccomp})
orrery_unity(orrery-sandbox)
# Some functions of these files are unused here, and call into files that are left out.
target_compile_options(orrery-sandbox PRIVATE -ffunction-sections -fdata-sections)
target_link_options(orrery-sandbox PRIVATE $<IF:$<PLATFORM_ID:Darwin>,-dead_strip,LINKER:--gc-sections>)
