find_path(ORRERY_EDITLINE_INCLUDE editline/readline.h REQUIRED)
find_library(ORRERY_EDITLINE edit REQUIRED)
find_package(ZLIB REQUIRED)

orrery_library(host
  SOURCES
    console.cc crew.cc data_dir.cc files.cc home.cc interrupt.cc print.cc room.cc scratch.cc
    surroundings.cc system_calls.cc terminal.cc wake_pipe.cc
    found/file_copy.cc found/new_file.cc found/read_dir.cc found/unpack.cc found/unpack_zip.cc
    mirror/disk_mirror.cc mirror/log_pages.cc mirror/sync_pool.cc
    limits/child.cc limits/companion.cc limits/confined.cc limits/enclosure.cc limits/free_memory.cc limits/shims.cc
    limits/walls.cc
  USES base disk lang
  LINKS ${ORRERY_EDITLINE} ZLIB::ZLIB)
# Where the checkout is, for a program that was not installed.
target_include_directories(orrery_host PRIVATE ${PROJECT_BINARY_DIR}/generated)
target_include_directories(orrery_host SYSTEM PRIVATE ${ORRERY_EDITLINE_INCLUDE})
