// Watch resumption: how a watch outlives its connection.
//
// A watch lives on a stream, which stays with one member. When the stream breaks, the member's watcher is gone. But the
// events are still in the history, and every member has the same history. So the client needs to remember only one
// number, the first revision that it has not seen. It opens a new stream at any member, and creates the watch again
// from there. The watch's reader notices nothing.
//
// Example: a client watches a, at n1.
//
//                                               next_revision
//   the watch is created at revision 4          4
//   the event of revision 7 arrives             8
//   n1 crashes, and a is put at revision 9      8
//   the watch is created at n2, from 8          8
//   the event of revision 9 arrives             10
//
// That fails if revision 8 has been compacted meanwhile. The member then cancels the watch, and the reader has to list
// the keys again. A watch on quiet keys is most at risk, because its revision does not advance without a response.
// Progress notifications are the remedy.
//
// This file gets a watch to a member, through the phases of stream_phase.h. Its variables are in watch.h, and
// watch_responses.h handles what comes back.
//
//   differs: etcd's client creates a stream's watches one at a time, and gives a requested progress notification to all
//            of them. Orrery's simulated client creates them at once, and notifies only the first open watch.
//   differs: etcd's client reopens a watch's stream after a pause that grows from 1 ms to 100 ms. Orrery's tries each
//            endpoint at once, and then pauses for 100 ms.
//   from: etcd client/v3/watch.go (run, newWatchClient, openWatchClient)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {

// ---- Opening

// The user's watch. Unless it shares another's stream, it is a process of its own.
void begin_watch(ClientContext& context, const BeginWatch& command);
// Records the watch and starts it. Returns its number.
std::uint64_t add_watch(ClientContext& context, Watch watch);
// Chooses a member, logs in if the watch has a user, and sends its create request. It also runs when the watch's timer
// ends a wait.
void open_watch(ClientContext& context, std::uint64_t number);
// The call with this number, which a watch has made for its token, has returned.
void on_watch_login(ClientContext& context, std::uint64_t call, CallResult result);
void send_create(ClientContext& context, std::uint64_t number, const std::string& token);
void ask_for_progress(ClientContext& context, const AskProgress& command);

// ---- Resuming

// The streams of these watches have ended. They resume on new ones.
void resume_watches(ClientContext& context, const std::vector<std::uint64_t>& lost,
                    const Setback& setback);
// Prepares a watch for resuming, and returns false if it is no longer wanted. `new_streams` maps the lost streams to
// their successors, so that watches that shared one stay together.
bool move_to_new_stream(ClientContext& context, std::uint64_t number,
                        OrderedMap<std::uint64_t, std::uint64_t>& new_streams);

// ---- Ending

void cancel_watch(ClientContext& context, std::uint64_t number);
void send_cancel(ClientContext& context, const Watch& watch);
// Closes the watch's stream without a cancel request, as the end of its process does.
void drop_stream(ClientContext& context, std::uint64_t number);
// Tells their member that the streams of these watches are closed, so that it drops its watchers.
void reset_streams(ClientContext& context, const std::vector<std::uint64_t>& watches);

// ---- Streams

Route route_of(const Watch& watch, std::uint64_t number);
std::vector<std::uint64_t> watches_on(const ClientState& client, std::uint64_t stream);
// Those of them that are at this member, and not canceled.
std::vector<std::uint64_t> live_watches(const ClientState& client, std::uint32_t member,
                                        std::uint64_t stream);
// Assigns the watch to a stream, without sending its create request yet.
void put_on_stream(ClientContext& context, std::uint64_t number, std::uint64_t stream);

}  // namespace orrery::client
