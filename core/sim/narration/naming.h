// Words: how the story calls keys, entries, requests and answers.
//   used by: see/*.cc, narration.cc    uses: proto, datadir (what an entry asks for)
//   ideas:   what users typed stays text: cut after 18 characters, bytes that are no text as 0x...; no type's name.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "sim/world.h"

namespace orrery::narration {

inline constexpr std::size_t kMostCharacters = 18;

// At most so many characters, "..." at the end if some were left out.
std::string cut(std::string_view text, std::size_t most = kMostCharacters);
// A key or value.
std::string shown(BytesView bytes);
// "hello", "a to c", "a and on", "all keys"
std::string range_words(BytesView key, BytesView range_end);
// "entry 6", "entries 6 and 7", "entries 6 to 8"
std::string span_words(Index first, Index last);
// "1 key", "3 keys"
std::string count_words(std::uint64_t count, std::string_view what);
// "10 s", "200 ms"
std::string time_words(Nanos time);
// As etcdctl has it, without the zeros in front.
std::string lease_words(LeaseId lease);
// An error's text without who says it, at most 10 words.
std::string error_words(const Error& error);

// "put hello world2", "get hello", "member add"
std::string request_words(const rpc::Request& request);
// What an entry asks for: "hello = world2", "delete hello", "add n4".
std::string entry_words(const sim::World& world, const raftpb::Entry& entry);
// "hello = world2, revision 3", "hello is deleted, revision 4", "3 changes, up to revision 5"
std::string events_words(const std::vector<mvccpb::Event>& events);
// What was answered to a write: "hello = world2 is revision 3".
std::string written_words(const rpc::Request& request, const rpc::Response& response);
// And to a read: "hello = world2, revision 3", "there is no hello".
std::string read_words(const rpc::Request& request, const rpc::Response& response);

// Does it change anything, if all goes well?
bool is_write(const rpc::Request& request);
// Did somebody outside the cluster want it? Members propose entries of their own, and so does a new leader.
bool is_wanted(const raftpb::Entry& entry);

// The number of the member with this id, even if it has never started; 0 = nobody's.
std::uint32_t number_of(const sim::World& world, NodeId id);

}  // namespace orrery::narration
