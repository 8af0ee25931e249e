orrery_test(proto SOURCES golden_test.cc services_test.cc USES proto)
if(ORRERY_CORE_ONLY)
  return()
endif()

# The other tests compare the codecs with libprotobuf, which reads the .proto files as descriptors.
find_package(Protobuf REQUIRED MODULE)
set(folder ${PROJECT_SOURCE_DIR}/core/cluster/proto)
set(files raft_internal.proto walpb.proto snappb.proto lease.proto)
set(descriptors ${CMAKE_CURRENT_BINARY_DIR}/descriptors.bin)
file(GLOB depends ${folder}/*.proto ${folder}/services/*.proto)
add_custom_command(OUTPUT ${descriptors}
  COMMAND protobuf::protoc --include_imports --descriptor_set_out=${descriptors} -I${folder} -I${folder}/services ${files}
  DEPENDS ${depends} VERBATIM)

target_sources(proto_test PRIVATE fields_test.cc judge.cc judged_test.cc ${descriptors})
target_link_libraries(proto_test PRIVATE protobuf::libprotobuf)
target_compile_definitions(proto_test PRIVATE ORRERY_DESCRIPTORS="${descriptors}")
set_source_files_properties(fields_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
