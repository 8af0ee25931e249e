// Each watch stream has two lanes: a receive loop for the client's requests and a send loop for the responses.
//   from: etcd server/etcdserver/api/v3rpc/watch.go (serverWatchStream: recvLoop, sendLoop)
#pragma once

#include <cstdint>
#include <string>

#include "base/containers/sequence.h"
#include "proto/rpc/rpc.h"
#include "server/lane.h"
#include "server/packet.h"
#include "watch/stream.h"

namespace orrery::server {

// What the two share.
//   recv: Request (one) · PushControl (waits while the control channel is full) · Close (the client has closed it)
//   send: cases event, control and progress choose while nothing is going out; then response, one at a time
struct StreamLane {
  Address client;
  std::uint64_t client_stream = 0;
  std::string token;  // of the call that opened it
  watch::Stream stream;
  Sequence<rpc::WatchRequest> inbox;
  bool closing = false;  // the client has closed it: its watchers go, and then the stream
  // The send loop's ticker, for watchers that want to hear of progress unasked.
  Nanos progress_every;  // 0 = the world has none
  Nanos progress_from;   // when the stream was opened
  Nanos next_progress;   // 0 = no watcher wants it
  bool needs_leader =
      false;  // the client asked for the stream to end if the member loses its leader
  int leaderless_ticks = 0;  // since the member last had a leader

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

Readiness stream_recv_readiness(const ConstContext& look, const StreamLane& lane);
void run_stream_recv(Context& context, std::uint64_t no);
Readiness stream_send_readiness(const ConstContext& look, std::uint64_t no, const StreamLane& lane,
                                std::uint8_t choice);
void run_stream_send(Context& context, std::uint64_t no, std::uint8_t choice);
// Starts the progress timer of a stream that is being opened.
void open_progress_ticker(const Context& context, StreamLane& lane);
// Whether the member had a leader and has none now. Before its first leader, etcd does not serve clients at all.
bool has_lost_leader(const VolatileState& run);
// Tells the client that its stream ends with "etcdserver: no leader".
void send_no_leader(Context& context, const Address& client, std::uint64_t client_stream);
// Called at every tick. Ends the streams that need a leader once there has been none for three election timeouts.
// from: etcd server/etcdserver/api/v3rpc/interceptor.go (monitorLeader)
void end_leaderless_streams(Context& context);
void reset_leaderless_ticks(Context& context);
// A create or cancel made watchers unsynced, or victims: their lanes have work.
void arm_watch_loops(Context& context);
// A send reached this stream's channel.
void touch_stream_of(Context& context, watch::StreamId stream);

}  // namespace orrery::server
