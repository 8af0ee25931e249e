// Describes entries, messages, actions and times for the panels, as short labels and as tooltip sentences.
#pragma once

#include <string>
#include <string_view>

#include "base/condition_trace.h"
#include "sim/world.h"

namespace orrery::scene {

// "put hello world1", "conf change", "term 2 begins"
std::string describe_entry(const raftpb::Entry& entry);
// The same, naming the member in a membership change: "add n3".
std::string describe_entry(const sim::World& world, const raftpb::Entry& entry);
// Narration shortens long keys and values. This restores them in a request's text, for a row that has the room.
std::string with_whole_key(std::string label, const rpc::Request& request);
// "append 7 to 9, term 3"
std::string describe_payload(const sim::World& world, const server::Payload& payload);
// "n1 apply: locks the backend (take-tx)", "MsgApp n1 to n2: append 7 to 9, term 3"
std::string describe_action(const sim::World& world, const sim::Action& action);
// Uses etcd's exact names: "MsgAppResp from n1".
std::string exact_text(const sim::World& world, const sim::Action& action);
// A lane's next phase, such as "locks the backend (take-tx)". A commit nested in another lane is marked as such.
std::string describe_position(const server::Member& member, const server::LaneId& lane);
// Whether the lane is waiting for a response and is enabled only by its timeout.
bool is_only_deadline(const server::Member& member, const server::LaneId& lane);
// A message in a few words, for a narrow list: "MsgApp 215", "1 event".
std::string brief_payload_text(const sim::World& world, const server::Payload& payload);
// Whether the action is a tick, a heartbeat or a timer poll, which lists fold away.
bool is_routine(const sim::World& world, const sim::Action& action);
// "1.234 567 s"
std::string time_text(Nanos time);
// "in 12.3 ms", "now"
std::string due_text(Nanos now, Nanos due);
// "the lock is free: no (held by the apply goroutine)"
std::string describe_guard(const GuardRecord& guard);
// The command as typed, with any password hash masked.
std::string command_text(std::string_view line);
// "leader", "candidate", "panicked" (or "failed", of an external node), "down"
std::string role_label(const server::Member& member);
// The same, but "learner" for a follower that has no vote.
std::string role_label(const sim::World& world, std::uint32_t no);
// Bytes as text when they are printable, else as hex.
std::string bytes_text(BytesView bytes, int limit = 48);

}  // namespace orrery::scene
