// Models HTTP/2 flow control for the watch responses that a member sends on one client connection. Responses are
// split into DATA frames, which consume the stream's and the connection's window until the client returns credit.
// Streams take turns frame by frame, so a slow one does not block the others. Behind a closed window, responses queue
// up to a quota; then the send loop blocks, the event channel fills, and finally the watcher becomes a victim.
//   invariant: `queued` is the number of unsent bytes in the stream's messages.
//   differs: etcd queues up to 64 KiB of responses per HTTP/2 watch stream. Orrery lowers this quota to the initial
//            window size if that is smaller, so that the labs' small windows take effect at once. Unlike etcd, Orrery
//            does not split unary calls and client requests, which are small, into frames.
//   units:   bytes; a frame's head (9) is not counted by windows.
//   from: RFC 9113, 5.2 and 6.9; grpc-go internal/transport controlbuf.go (loopyWriter), flowcontrol.go (writeQuota)
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"

namespace orrery::server {

inline constexpr std::uint64_t kFrameHead = 9;    // HTTP/2
inline constexpr std::uint64_t kMessageHead = 5;  // gRPC: compressed flag and length
inline constexpr std::int64_t kConnectionWindow = 65'535;
inline constexpr std::uint64_t kWriteQuota = 65'536;
inline constexpr std::uint32_t kSmallWindow =
    64;  // also the write quota of `watch --small-buffers`

// The settings that the client announced when it opened the connection.
struct Http2Settings {
  std::uint32_t window = 65'535;  // each stream's initial window
  std::uint32_t frame = 16'384;   // the largest DATA frame

  ORRERY_FIELDS(window, frame);
  friend bool operator==(const Http2Settings&, const Http2Settings&) = default;
};

// A response that is queued or partly sent.
struct OutMessage {
  rpc::WatchResponse response;
  std::uint64_t bytes = 0;  // including gRPC's message header
  std::uint64_t sent = 0;

  ORRERY_FIELDS(response, bytes, sent);
  friend bool operator==(const OutMessage&, const OutMessage&) = default;
};

struct OutStream {
  std::int64_t window = 0;
  Sequence<OutMessage> queue;
  std::uint64_t queued = 0;
  std::uint64_t frames = 0;  // sent so far
  bool is_small = false;     // its initial window is kSmallWindow, and not the connection's setting

  template <class Visit>
  void fields(Visit&& visit) const {
    visit("window", window), visit("queue", queue), visit("queued", queued);
    visit("frames", frames);
    if (is_small) visit("is_small", is_small);
  }
  friend bool operator==(const OutStream&, const OutStream&) = default;
};

// One DATA frame. A message's last frame carries the response, so the receiver need not reassemble bytes.
struct Frame {
  std::uint64_t stream = 0;  // the client's ID for the stream
  std::uint64_t bytes = 0;
  std::optional<rpc::WatchResponse> response;
};

class Http2Connection {
 public:
  Http2Connection() = default;

  explicit Http2Connection(Http2Settings settings) : settings_(settings) {}

  const Http2Settings& settings() const { return settings_; }
  std::uint32_t initial_window(const OutStream& out) const {
    return out.is_small ? kSmallWindow : settings_.window;
  }
  // A stream accepts another response while it has fewer bytes queued than this.
  std::uint64_t write_quota(const OutStream& out) const {
    return std::min<std::uint64_t>(kWriteQuota, initial_window(out));
  }

  std::int64_t window() const { return window_; }

  // The open streams, by the client's ID for each.
  const OrderedMap<std::uint64_t, OutStream>& streams() const { return streams_; }

  void open(std::uint64_t stream, bool is_small = false);
  // Closes the stream and drops its unsent data.
  void close(std::uint64_t stream);

  // Reports whether the stream's write quota has room for another response.
  bool has_capacity(std::uint64_t stream) const;
  void write(std::uint64_t stream, rpc::WatchResponse response);

  // Reports whether some stream has unsent bytes and an open window.
  bool has_frame() const { return next_stream() != nullptr; }

  // Takes a frame from the stream whose turn it is.
  // requires: has_frame
  Frame take_frame();

  // Reports whether the stream's only pending message fits one frame and both windows, so that it is sent at once.
  bool is_immediate(std::uint64_t stream) const;

  // Handles a WINDOW_UPDATE. Stream 0 means the connection's own window.
  void credit(std::uint64_t stream, std::uint64_t bytes);

  std::uint64_t frames() const { return frames_; }

  std::uint64_t bytes() const { return bytes_; }

  ORRERY_FIELDS(settings_, window_, streams_, turn_, waiting_, frames_, bytes_);
  friend bool operator==(const Http2Connection&, const Http2Connection&) = default;

 private:
  const std::uint64_t* next_stream() const;

  Http2Settings settings_;
  std::int64_t window_ = kConnectionWindow;
  OrderedMap<std::uint64_t, OutStream> streams_;
  OrderedMap<std::uint64_t, bool> waiting_;  // streams with bytes left
  std::uint64_t turn_ = 0;                   // the stream that sent last
  std::uint64_t frames_ = 0;                 // sent so far, DATA only
  std::uint64_t bytes_ = 0;                  // the size of those frames, including headers
};

}  // namespace orrery::server
