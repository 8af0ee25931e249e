#include "server/watches/http2.h"

#include <utility>

#include "base/assert.h"
#include "proto/codec.h"

namespace orrery::server {

void Http2Connection::open(std::uint64_t stream, bool is_small) {
  OutStream out{.queue = {}, .is_small = is_small};
  out.window = initial_window(out);
  streams_.put(stream, std::move(out));
}

void Http2Connection::close(std::uint64_t stream) {
  streams_.erase(stream);
  waiting_.erase(stream);
}

bool Http2Connection::has_capacity(std::uint64_t stream) const {
  const OutStream* out = streams_.find(stream);
  if (out == nullptr) return true;
  const std::uint64_t quota = write_quota(*out);
  /// True if the stream's write quota has room.
  return out->queued < quota;
}

void Http2Connection::write(std::uint64_t stream, rpc::WatchResponse response) {
  if (!streams_.contains(stream)) open(stream);
  OutStream& out = *streams_.edit(stream);
  const std::uint64_t bytes = kMessageHead + rpc::encoded_size(response);
  out.queue.push_back(OutMessage{.response = std::move(response), .bytes = bytes});
  out.queued += bytes;
  waiting_.put(stream, true);
}

// Chooses round-robin, starting after the stream that sent last.
const std::uint64_t* Http2Connection::next_stream() const {
  /// Go on only if a response waits to be sent.
  if (waiting_.empty()) return nullptr;
  /// Go on only if the connection's window is open.
  if (window_ <= 0) return nullptr;
  auto it = waiting_.upper_bound(turn_);
  for (std::size_t i = 0; i < waiting_.size(); ++i, ++it) {
    if (it == waiting_.end()) it = waiting_.begin();
    const std::int64_t window = streams_.find(it->first)->window;
    /// True if the stream's window is open.
    if (window > 0) {
      return &it->first;
    }
  }
  return nullptr;
}

Frame Http2Connection::take_frame() {
  const ConditionTrace untraced(nullptr);  // has_frame() has given the reasons
  const std::uint64_t* next = next_stream();
  check(next != nullptr, "a frame can be sent");
  turn_ = *next;
  OutStream& out = *streams_.edit(turn_);
  OutMessage& message = out.queue.edit(0);
  const auto open = static_cast<std::uint64_t>(std::min(out.window, window_));
  Frame frame{
      .stream = turn_,
      .bytes = std::min({open, std::uint64_t{settings_.frame}, message.bytes - message.sent}),
      .response = {}};
  message.sent += frame.bytes;
  out.queued -= frame.bytes;
  out.window -= static_cast<std::int64_t>(frame.bytes);
  window_ -= static_cast<std::int64_t>(frame.bytes);
  ++out.frames;
  ++frames_;
  bytes_ += kFrameHead + frame.bytes;
  if (message.sent == message.bytes) {
    frame.response = std::move(message.response);
    out.queue.drop_front(1);
    if (out.queue.empty()) waiting_.erase(turn_);
  }
  return frame;
}

bool Http2Connection::is_immediate(std::uint64_t stream) const {
  const OutStream* out = streams_.find(stream);
  if (waiting_.size() != 1 || out == nullptr || out->queue.size() != 1) return false;
  const OutMessage& message = out->queue.front();
  const auto bytes = static_cast<std::int64_t>(message.bytes);
  return message.sent == 0 && message.bytes <= settings_.frame && bytes <= out->window &&
         bytes <= window_;
}

void Http2Connection::credit(std::uint64_t stream, std::uint64_t bytes) {
  if (stream == 0) {
    window_ += static_cast<std::int64_t>(bytes);
  } else if (OutStream* out = streams_.edit(stream)) {
    out->window += static_cast<std::int64_t>(bytes);
  }
}

}  // namespace orrery::server
