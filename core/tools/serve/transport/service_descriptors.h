// Declares the serialized FileDescriptorSet that protoc produces from core/cluster/proto/services. The build
// generates the .cc file.
#pragma once

#include <string_view>

namespace orrery::net {

std::string_view service_descriptors();

}  // namespace orrery::net
