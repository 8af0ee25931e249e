// Each watch stream has two lanes: a receive loop for the client's requests and a send loop for the responses.
//
//   inbox --receive loop--> control channel --+
//                                             +--send loop--> outbox --send loop--> connection
//   watch store ----------> event channel ----+
//
// Example: a client watches `a`, and someone puts it. Each line is one step.
//
//   receive loop          takes the create request, adds a watcher, and puts "created" into the control channel
//   send loop, Control    moves "created" to the outbox
//   send loop, Response   writes it to the connection
//   apply lane            applies the put, and puts its event into the event channel
//   send loop, Event      turns the event into a response in the outbox
//   send loop, Response   writes that to the connection
//
// watch/stream.h gives both loops whole, as pseudocode, and has their steps. This file says when each step may run, and
// connects them to the rest of the member: its store, its users, its timers and its leader.
//
//   from: etcd server/etcdserver/api/v3rpc/watch.go (serverWatchStream: recvLoop, sendLoop)
#pragma once

#include <cstdint>
#include <string>

#include "base/containers/sequence.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"
#include "watch/stream.h"

namespace orrery::server {

struct StreamLane {
  Address client;
  std::uint64_t client_stream = 0;
  std::string token;  // the auth token with which the stream was opened
  watch::Stream stream;
  Sequence<rpc::WatchRequest> inbox;
  bool closing = false;  // the client has closed the stream, which is about to be removed
  // The send loop's ticker, for watchers that asked for periodic progress notifications.
  Nanos progress_every;       // 0 = they are disabled
  Nanos progress_from;        // when the stream was opened
  Nanos next_progress;        // 0 = no watcher has asked for them
  bool needs_leader = false;  // the stream is to end if the member loses its leader
  int leaderless_ticks = 0;   // since the member last had a leader

  template <class F>
  void fields(F&& f) const {
    f("client", client), f("client_stream", client_stream), f("token", token);
    f("stream", stream);
    f("inbox", inbox);
    if (closing) f("closing", closing);
    if (needs_leader) f("needs_leader", needs_leader), f("leaderless_ticks", leaderless_ticks);
    if (progress_every == Nanos(0)) return;
    f("progress_every", progress_every), f("progress_from", progress_from);
    f("next_progress", next_progress);
  }
  friend bool operator==(const StreamLane&, const StreamLane&) = default;
};

Readiness stream_recv_readiness(const ConstContext& context, const StreamLane& lane);
void stream_recv_loop(Context& context, std::uint64_t no);
Readiness stream_send_readiness(const ConstContext& context, std::uint64_t no,
                                const StreamLane& lane, SendCase choice);
void stream_send_loop(Context& context, std::uint64_t no, SendCase choice);
// Starts the progress timer of a stream that is being opened.
void open_progress_ticker(const Context& context, StreamLane& lane);
// Whether the member had a leader and has none now. Before its first leader, etcd does not serve clients at all.
bool has_lost_leader(const VolatileState& memory);
// Tells the client that its stream ends with this error.
void send_stream_error(Context& context, const Address& client, std::uint64_t client_stream,
                       Errc why);
// Called at every tick. Ends the streams that need a leader once there has been none for three election timeouts.
// from: etcd server/etcdserver/api/v3rpc/interceptor.go (monitorLeader)
void end_leaderless_streams(Context& context);
void reset_leaderless_ticks(Context& context);
// Schedules the sync-watchers and sync-victims lanes, if there are watchers for them.
void arm_watch_loops(Context& context);
// Rechecks the stream's lanes after a batch was put in its event channel.
void touch_stream_of(Context& context, watch::StreamId stream);

}  // namespace orrery::server
