// A member whose part is played by somebody's program: the same functions as member.h has for etcd's.
//   used by: member.cc, lifecycle.cc (for such members)    uses: effects.h, state.h, member.h
//   ideas:   what happens becomes an event that waits for its answer; the answer's effects are carried out here. What
//            is to be saved goes to the disk in a lane of its own, and what stands behind it waits for that.
//   errors:  what the program does wrong ends the member, as a panic does, with one sentence for its author.
//   from:    docs/own-raft.md    in: played/
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "server/effects.h"
#include "server/member.h"

namespace orrery::server {

// -- program.cc
// Starts it with what its disk holds.
void start_program(Effects& step, Member& member);
// What it has shown is gone with it.
void stop_program(Member& member);
// The write under way has come to the disk just before the power failed.
void keep_writes(Member& member);
void deliver_to_program(Effects& step, Member& member, const Packet& packet);
std::vector<LaneId> program_lanes(const Member& member);
Readiness program_readiness(const Member& member, const LaneId& lane, const Guards& guards);
void run_program_lane(Effects& step, Member& member, const LaneId& lane);
// The event that waits is answered. requires: one does
void take_answer(Effects& step, Member& member, const std::string& said,
                 const std::string& trouble);
// The member's state gets another event to answer.
void tell_program(Member& member, std::string event);

// -- events.cc: one line of JSON each
std::string start_event(const Effects& step, const Member& member);
std::string message_event(const Effects& step, std::uint32_t sender, const ProgramMessage& message);
std::string timer_event(const Effects& step, const std::string& name);
std::string ask_event(
    const Effects& step, const std::string& id, std::string_view op,
    const std::vector<std::pair<std::string_view, std::optional<BytesView>>>& more);

// -- calls.cc: what clients of etcd ask, as a program is told, and its answers as they read them
// Refuses what no program is asked.
void ask_program(Effects& step, Member& member, const Packet& packet, const CallRequest& request);
void refuse_watch(Effects& step, const Member& member, const Packet& packet, const WatchCall& call);
// Of an answer or a refusal that nobody could read; empty = it's fine.
std::string complaint_about_call(const ProgramState& program, const ProgramOperation& operation);
void answer_call(Effects& step, Member& member, const ProgramOperation& operation);
void refuse_call(Effects& step, Member& member, const ProgramOperation& operation);

// -- shown.cc: into the member's running(), where pictures and claims look
struct Shown;
void show_program(Effects& step, Member& member, const Shown& shown);
void show_applied(Member& member);

}  // namespace orrery::server
