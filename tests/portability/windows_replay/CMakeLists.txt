# The simulator alone, in a program that replays saved runs. tests/portability/windows builds it.
cmake_minimum_required(VERSION 4.4)
project(orrery_replay LANGUAGES CXX)

add_subdirectory(../../.. orrery EXCLUDE_FROM_ALL)
add_executable(replay replay.cc)
target_compile_features(replay PRIVATE cxx_std_23)
target_link_libraries(replay PRIVATE orrery_console)
