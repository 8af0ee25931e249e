# cmake --install, and the package that CPack makes of it. What the program reads lies in share/orrery as it does in the
# checkout; the core's headers and libraries are there for `orrery grade`, which compiles what students write.
include(GNUInstallDirs)
set(share ${CMAKE_INSTALL_DATADIR}/orrery)

install(TARGETS orrery)
# labs/start and the projects' tools build a checkout. The other files of that name belong to the starter projects.
install(DIRECTORY labs docs DESTINATION ${share} USE_SOURCE_PERMISSIONS REGEX "/labs/(start|projects/(check|build|[a-z_]+\\.py))$" EXCLUDE
  PATTERN man EXCLUDE PATTERN __pycache__ EXCLUDE)
install(DIRECTORY core DESTINATION ${share} FILES_MATCHING PATTERN *.h PATTERN *.inc PATTERN *.cc)
# `--go-raft` builds the bridge with the user's Go.
install(DIRECTORY core/tools/own_raft/go_raft DESTINATION ${share}/core/tools/own_raft OPTIONAL
  PATTERN *_test.go EXCLUDE PATTERN testdata EXCLUDE)
get_property(folders DIRECTORY core PROPERTY SUBDIRECTORIES)
foreach(folder IN LISTS folders)
  file(RELATIVE_PATH name ${PROJECT_SOURCE_DIR}/core ${folder})
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(type STREQUAL STATIC_LIBRARY AND NOT name
        MATCHES "^tools/(serve|serve/etcd|real_etcd/mirror|real_etcd/confirm|course/(raft_grader|gradebook|authoring)|cli)$")
      install(TARGETS ${target} ARCHIVE DESTINATION lib/orrery/core/${name} OPTIONAL)
    endif()
  endforeach()
endforeach()
install(FILES docs/man/orrery.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES docs/man/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT papers)
install(FILES core/tools/cli/completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME orrery)

# A class in browsers needs the web app but not the debugger.
install(DIRECTORY gui/classroom DESTINATION ${share}/gui PATTERN __pycache__ EXCLUDE)
configure_file(${CMAKE_CURRENT_LIST_DIR}/install_web_app.cmake.in generated/install_web_app.cmake @ONLY)
install(SCRIPT ${PROJECT_BINARY_DIR}/generated/install_web_app.cmake)

if(ORRERY_GUI)
  install(TARGETS orrery-gui)
  install(FILES docs/man/orrery-gui.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES gui/qt/desktop/orrery.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
  install(FILES gui/qt/desktop/orrery.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages)
  install(FILES gui/classroom/page/orrery.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "Orrery's authors <orrery@example.org>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Educational etcd v3 with a deterministic simulator and visual debugger")
set(CPACK_PACKAGE_DESCRIPTION "A whole etcd cluster in one window or terminal, one step at a time, with labs for a class.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
# dpkg-shlibdeps finds the libraries that the programs link. The lists below name what they load or start, and
# tests/release/run tries the main jobs with nothing else installed.
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(depends
  # `orrery grade` compiles a student's function and links it with the core. Orrery::cluster needs fmt too.
  g++ libfmt-dev nlohmann-json3-dev libmimalloc-dev libedit-dev zlib1g-dev
  libarchive-dev libseccomp-dev
  # The class server, and the labs in Python.
  python3 python3-aiohttp)
set(recommends
  # A class links a student's function into the web app, to replay a lost point in the browser.
  clang-22 lld-22 wasi-libc libc++-22-dev-wasm32 libc++abi-22-dev-wasm32 libclang-rt-22-dev-wasm32)
if(ORRERY_GUI)
  list(APPEND depends fonts-inter fonts-dejavu-core libqt6svg6)
  # `orrery classroom --desktop` and `--alone`, and a window without XWayland.
  list(APPEND recommends tigervnc-standalone-server novnc qt6-wayland)
endif()
list(JOIN depends ", " CPACK_DEBIAN_PACKAGE_DEPENDS)
list(JOIN recommends ", " CPACK_DEBIAN_PACKAGE_RECOMMENDS)
# The other languages of the Raft labs' starter projects.
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "golang-go, default-jdk-headless, nodejs, rustc")
include(CPack)
