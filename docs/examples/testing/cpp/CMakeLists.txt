# A project that tests against Orrery. It uses the installed package, or with -DORRERY_GIT=URL builds it from source.
cmake_minimum_required(VERSION 4.4)
project(registry LANGUAGES CXX)

if(ORRERY_GIT)
  include(FetchContent)
  FetchContent_Declare(orrery GIT_REPOSITORY ${ORRERY_GIT} GIT_TAG ${ORRERY_TAG})
  FetchContent_MakeAvailable(orrery)
else()
  find_package(Orrery 0.2 REQUIRED)
endif()
find_package(GTest REQUIRED)

add_executable(registry_test registry_test.cc)
target_link_libraries(registry_test PRIVATE Orrery::cluster GTest::gtest_main)

enable_testing()
add_test(NAME registry_test COMMAND registry_test)
