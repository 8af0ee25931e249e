// Formats keys, entries, requests and responses for use in narration.
// Keys and values are shown as the user typed them, or as hex if they are not printable. A long value loses its end. A
// long key loses its middle, because keys tend to share their start.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "sim/world.h"

namespace orrery::narration {

inline constexpr std::size_t kMaxCharacters = 18;
// The timeline measures its labels, so this only bounds the users' own text in them.
inline constexpr std::size_t kMaxLabelCharacters = 40;

// Truncates the text to `max_characters` characters, ending in "..." if anything was removed.
std::string cut(std::string_view text, std::size_t max_characters = kMaxCharacters);
// Formats a value.
std::string shown(BytesView bytes);
// Formats a key in at most `max_characters` characters. requires: most >= 8
std::string shown_key(BytesView key, std::size_t max_characters = 32);
// "hello", "a to c", "a and on", "all keys"
std::string describe_range(BytesView key, BytesView range_end);
// "entry 6", "entries 6 and 7", "entries 6 to 8"
std::string span_text(Index first, Index last);
// "10 s", "200 ms"
std::string time_text(Nanos time);
// Formats a lease ID in hex like etcdctl, but without leading zeros.
std::string describe_lease(LeaseId lease);
// Returns at most 10 words of the error message, without a prefix such as "etcdserver: ".
std::string describe_error(const Error& error);

// How a view spells the parts of a put, a get or a delete. The default suits narration.
struct OperationSpelling {
  std::string (*keys)(BytesView key, BytesView range_end) = describe_range;
  std::string (*value)(BytesView value) = shown;
  std::string_view delete_verb = "delete";
};

// "put hello world2", "get a to c", "delete hello", without flags. A put that keeps the old value shows none.
std::string describe_operation(const rpc::PutRequest& put, const OperationSpelling& spelling = {});
std::string describe_operation(const rpc::RangeRequest& get,
                               const OperationSpelling& spelling = {});
std::string describe_operation(const rpc::DeleteRangeRequest& erase,
                               const OperationSpelling& spelling = {});
// "mod", "value". This and the sign are "?" for an unknown number, which a real client may send.
std::string_view compare_target_text(rpc::CompareTarget target);
// "=", "!="
std::string_view compare_sign_text(rpc::CompareResult result);

// "put hello world2", "get hello", "member add"
std::string describe_request(const rpc::Request& request);
// The same, with a lease's name in place of its ID: "renew lease L1".
std::string describe_request(const sim::World& world, const rpc::Request& request);
// The same in at most 18 characters. A key that does not fit keeps its end: "put ...pods/web-7".
std::string request_label(const sim::World& world, const rpc::Request& request);
// Describes the request in a log entry: "hello = world2", "delete hello", "add n4".
std::string describe_entry(const sim::World& world, const raftpb::Entry& entry);
// "hello = world2, revision 3", "hello is deleted, revision 4", "3 changes, up to revision 5"
std::string describe_events(const std::vector<mvccpb::Event>& events);
// Describes the response to a write: "hello = world2 at revision 3".
std::string describe_write(const rpc::Request& request, const rpc::Response& response);
// Describes the response to a read: "hello = world2, revision 3", "there is no hello".
std::string describe_read(const rpc::Request& request, const rpc::Response& response);

// Whether the request changes state if it succeeds.
bool is_write(const rpc::Request& request);
// Whether a client requested the entry, as opposed to a leader's no-op or a member's internal proposal.
bool is_client_request(const raftpb::Entry& entry);

// Returns the number of the member with this ID, even if it has never started, or 0 if there is none.
std::uint32_t number_of(const sim::World& world, NodeId id);

}  // namespace orrery::narration
