// The descriptors of core/cluster/proto/services, as protoc writes them: a FileDescriptorSet. The build makes the .cc.
//   used by: reflection.cc    uses: nothing
#pragma once

#include <string_view>

namespace orrery::net {

std::string_view service_descriptors();

}  // namespace orrery::net
