// Words a request, its parts and its result in one line each, close to what a user types.
#pragma once

#include <string>
#include <vector>

#include "sim/world.h"
#include "trace/lease_names.h"
#include "trace/request.h"

namespace orrery::trace {

// "put /jobs/17 done --lease L1", "txn on /jobs/17, /locks/17", "member promote n4". It never shows a password.
std::string request_text(const rpc::Request& request, const LeaseNames& leases,
                         const sim::World& world);
// An operation of a transaction. A nested transaction is just "txn".
std::string operation_text(const rpc::RequestOp& operation, const LeaseNames& leases);
// `mod("/jobs/17") = 41`
std::string compare_text(const rpc::Compare& compare, const LeaseNames& leases);
// What a response tells besides its success and its revision, or else an empty string.
std::string result_detail(const rpc::Request& request, const rpc::Response& response,
                          const LeaseNames& leases);
// The revision in the response to a put, a delete or a transaction, or else 0.
std::int64_t written_revision(const rpc::Response& response);
// "revision 41", "compare failed", "/jobs/17 = done, revision 41"
std::string result_text(const rpc::Request& request, const rpc::Response& response,
                        const LeaseNames& leases);
// "n4", or the ID in hexadecimal if no member has it.
std::string member_name(const sim::World& world, NodeId id);
// "read", "write", "readwrite"
std::string_view permission_text(rpc::PermissionType type);

// The keys that the request names, each once.
std::vector<KeyRange> keys_in(const rpc::Request& request);

// The message, if the request is of this type. `Group` is the message's service, such as rpc::AuthRequest.
template <class Message, class Group>
const Message* message_in(const rpc::Request& request) {
  return get_if<Message>(get_if<Group>(&request));
}

}  // namespace orrery::trace
