# The .proto files as libprotobuf wants them: what is written and read is held against them.
find_package(Protobuf REQUIRED MODULE)
set(folder ${PROJECT_SOURCE_DIR}/core/cluster/proto)
set(files raft_internal.proto walpb.proto snappb.proto lease.proto)
set(descriptors ${CMAKE_CURRENT_BINARY_DIR}/descriptors.bin)
file(GLOB depends ${folder}/*.proto ${folder}/services/*.proto)
add_custom_command(OUTPUT ${descriptors}
  COMMAND protobuf::protoc --include_imports --descriptor_set_out=${descriptors} -I${folder} -I${folder}/services ${files}
  DEPENDS ${depends} VERBATIM)

orrery_test(proto
  SOURCES fields_test.cc golden_test.cc judge.cc judged_test.cc services_test.cc ${descriptors}
  USES proto
  LINKS protobuf::libprotobuf)
target_compile_definitions(proto_test PRIVATE ORRERY_DESCRIPTORS="${descriptors}")
set_source_files_properties(fields_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
