// Turns a response into the lines that `orrery confirm` compares. They are those of net::answer_lines(), except that
// members are named. IDs and ports differ between the simulator and real etcd, so a member is known by its peer URL.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "compat/version.h"
#include "proto/rpc/rpc.h"
#include "serve/client/grpc_client.h"
#include "serve/client/response_normalization.h"
#include "server/simulator/packet.h"

namespace orrery::real_etcd {

// Returns the number of the member with this peer URL, or 0.
using NumberOfUrl = std::function<std::uint32_t(const std::string&)>;

net::Lines real_lines(const rpc::Request& request, const net::GrpcClient::Reply& reply,
                      const NumberOfUrl& number_of);
// `version` is that of the member that answered. It decides the gRPC code of some errors.
net::Lines simulated_lines(const rpc::Request& request,
                           const std::optional<server::CallAnswer>& answer,
                           server::Version version = server::Version::V3_6);

// The responses to a command that goes to each of several members, such as `endpoint status --cluster`, by member.
using LinesOfMembers = std::multimap<std::uint32_t, net::Lines>;
// With several members, each line names its own.
net::Lines lines_by_member(const LinesOfMembers& responses);

// The line that follows the response if a member first rejected the token that the client had kept.
std::string token_rejection_line(const std::string& message);

}  // namespace orrery::real_etcd
