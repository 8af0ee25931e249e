#include "serve/transport/grpc_connection.h"

#include <array>
#include <limits>
#include <nghttp2/nghttp2.h>
#include <utility>

#include "base/assert.h"
#include "serve/api/go_formatting.h"

namespace orrery::net {

namespace {

constexpr std::int32_t kStreamWindow = 262'144;        // bytes that a caller may send ahead
constexpr std::int32_t kConnectionWindow = 1'048'576;  // the window for all streams together
constexpr int kMaxPingStrikes = 2;
constexpr auto kPingsWithoutStreams = std::chrono::hours(2);  // grpc-go: defaultPingTimeout

// nghttp2 copies a header unless it is a literal.
nghttp2_nv field(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) {
    // nghttp2 only reads, and wants no const.
    return const_cast<std::uint8_t*>(  // NOLINT(cppcoreguidelines-pro-type-const-cast)
        reinterpret_cast<const std::uint8_t*>(text.data()));
  };
  return {.name = bytes(name),
          .value = bytes(value),
          .namelen = name.size(),
          .valuelen = value.size(),
          .flags = NGHTTP2_NV_FLAG_NONE};
}

// Percent-encodes a header value, as gRPC does for status messages.
std::string encode_header_value(std::string_view text) {
  return percent_encoded(text, [](char one) { return one >= ' ' && one <= '~' && one != '%'; });
}

std::string_view view_of(const std::uint8_t* bytes, std::size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

constexpr std::string_view kContentType = "application/grpc";

}  // namespace

// nghttp2's callbacks, which run only inside receive() or next_bytes().
struct Http2Callbacks {
  static GrpcConnection& connection(void* self) { return *static_cast<GrpcConnection*>(self); }

  static int begin_headers(nghttp2_session* /*session*/, const nghttp2_frame* frame, void* self) {
    GrpcConnection& at = connection(self);
    if (frame->hd.type != NGHTTP2_HEADERS || frame->headers.cat != NGHTTP2_HCAT_REQUEST) return 0;
    at.streams_[frame->hd.stream_id].call =
        std::make_unique<GrpcCall>(*at.server_, GrpcCall::Place{.member = at.member_,
                                                                .connection = at.number_,
                                                                .stream = frame->hd.stream_id,
                                                                .user = at.user_,
                                                                .presence = at.presence_});
    return 0;
  }

  // The signatures are nghttp2's.
  static int header(  // NOLINT(readability-function-size)
      nghttp2_session* /*session*/, const nghttp2_frame* frame, const std::uint8_t* name,
      std::size_t name_size, const std::uint8_t* value, std::size_t value_size,
      std::uint8_t /*flags*/, void* self) {
    const auto found = connection(self).streams_.find(frame->hd.stream_id);
    if (found == connection(self).streams_.end()) return 0;
    found->second.call->header(view_of(name, name_size), view_of(value, value_size));
    return 0;
  }

  static int frame_received(nghttp2_session* /*session*/, const nghttp2_frame* frame, void* self) {
    GrpcConnection& at = connection(self);
    const bool is_ack = (frame->hd.flags & NGHTTP2_FLAG_ACK) != 0;
    if (frame->hd.type == NGHTTP2_PING && !is_ack) at.on_ping(at.now_);
    if (frame->hd.type != NGHTTP2_HEADERS && frame->hd.type != NGHTTP2_DATA) return 0;
    const auto found = at.streams_.find(frame->hd.stream_id);
    if (found == at.streams_.end()) return 0;
    GrpcCall& call = *found->second.call;
    const bool is_head =
        frame->hd.type == NGHTTP2_HEADERS && frame->headers.cat == NGHTTP2_HCAT_REQUEST;
    if (is_head) call.begin(at.now_);
    if ((frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0) call.end_of_requests();
    at.touch(frame->hd.stream_id);
    return 0;
  }

  static int data(nghttp2_session* /*session*/, std::uint8_t /*flags*/, std::int32_t stream,
                  const std::uint8_t* bytes, std::size_t size, void* self) {
    connection(self).on_data(stream, view_of(bytes, size));
    return 0;
  }

  static int closed(nghttp2_session* /*session*/, std::int32_t stream, std::uint32_t /*code*/,
                    void* self) {
    connection(self).streams_.erase(stream);
    return 0;
  }

  // Resets a stream whose client keeps sending after the call has ended.
  static int frame_sent(nghttp2_session* session, const nghttp2_frame* frame, void* self) {
    const auto type = frame->hd.type;
    if (type == NGHTTP2_HEADERS || type == NGHTTP2_DATA) connection(self).has_answered_ = true;
    const bool is_end =
        frame->hd.type == NGHTTP2_HEADERS && (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0;
    if (!is_end || nghttp2_session_get_stream_remote_close(session, frame->hd.stream_id) != 0) {
      return 0;
    }
    return nghttp2_submit_rst_stream(session, NGHTTP2_FLAG_NONE, frame->hd.stream_id,
                                     NGHTTP2_NO_ERROR);
  }

  // The next bytes of a response; then how the call ended.
  static ssize_t fill(  // NOLINT(readability-function-size)
      nghttp2_session* session, std::int32_t number, std::uint8_t* to, std::size_t max_bytes,
      std::uint32_t* flags, nghttp2_data_source* /*source*/, void* self) {
    GrpcConnection& at = connection(self);
    const auto found = at.streams_.find(number);
    if (found == at.streams_.end()) return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
    GrpcCall& call = *found->second.call;
    const std::size_t size = call.take(to, max_bytes);
    if (size > 0) at.touch(number);
    if (call.has_bytes()) return static_cast<ssize_t>(size);
    const GrpcStatus* ending = call.ending();
    if (ending == nullptr) {
      if (size > 0) return static_cast<ssize_t>(size);
      found->second.is_deferred = true;
      return NGHTTP2_ERR_DEFERRED;
    }
    *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
    const std::string code = std::to_string(ending->code);
    const std::string message = encode_header_value(ending->message);
    const std::array<nghttp2_nv, 2> trailers{field("grpc-status", code),
                                             field("grpc-message", message)};
    const std::size_t count = message.empty() ? 1 : 2;
    if (nghttp2_submit_trailer(session, number, trailers.data(), count) != 0) {
      return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
    }
    return static_cast<ssize_t>(size);
  }

  static std::unique_ptr<nghttp2_session_callbacks, void (*)(nghttp2_session_callbacks*)> all() {
    nghttp2_session_callbacks* out = nullptr;
    check(nghttp2_session_callbacks_new(&out) == 0, "there is memory for nghttp2");
    nghttp2_session_callbacks_set_on_begin_headers_callback(out, begin_headers);
    nghttp2_session_callbacks_set_on_header_callback(out, header);
    nghttp2_session_callbacks_set_on_frame_recv_callback(out, frame_received);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(out, data);
    nghttp2_session_callbacks_set_on_stream_close_callback(out, closed);
    nghttp2_session_callbacks_set_on_frame_send_callback(out, frame_sent);
    return {out, nghttp2_session_callbacks_del};
  }
};

GrpcConnection::GrpcConnection(GrpcServerState& server, std::uint32_t member, std::uint64_t number,
                               std::string user)
    : server_(&server), member_(member), number_(number), user_(std::move(user)) {
  last_received_ = std::chrono::steady_clock::now();
  now_ = last_received_;
  nghttp2_option* raw = nullptr;
  check(nghttp2_option_new(&raw) == 0, "there is memory for nghttp2");
  const std::unique_ptr<nghttp2_option, void (*)(nghttp2_option*)> option(raw, nghttp2_option_del);
  nghttp2_option_set_no_auto_window_update(raw, 1);
  nghttp2_option_set_no_closed_streams(raw, 1);
  // For an endpoint with a scheme, etcdctl sends ":authority http://127.0.0.1:2379", which nghttp2 would reject.
  nghttp2_option_set_no_http_messaging(raw, 1);
  // Let a client reset any number of streams, as grpc-go does. nghttp2 would disconnect it after a thousand.
  constexpr auto kAny = std::numeric_limits<std::uint32_t>::max();
  nghttp2_option_set_stream_reset_rate_limit(raw, kAny, kAny);
  check(nghttp2_session_server_new2(&session_, Http2Callbacks::all().get(), this, raw) == 0,
        "there is memory for nghttp2");
  const std::array<nghttp2_settings_entry, 2> settings{
      nghttp2_settings_entry{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS,
                             server.options.max_concurrent_streams},
      nghttp2_settings_entry{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, kStreamWindow}};
  nghttp2_submit_settings(session_, NGHTTP2_FLAG_NONE, settings.data(), settings.size());
  nghttp2_session_set_local_window_size(session_, NGHTTP2_FLAG_NONE, 0, kConnectionWindow);
}

GrpcConnection::~GrpcConnection() {
  streams_.clear();
  nghttp2_session_del(session_);
}

bool GrpcConnection::receive(std::string_view bytes, HostTime now) {
  now_ = now;
  last_received_ = now;
  ping_sent_.reset();
  const auto* data = reinterpret_cast<const std::uint8_t*>(bytes.data());
  if (nghttp2_session_mem_recv(session_, data, bytes.size()) < 0) return false;
  process_touched();
  return true;
}

// Connection-level flow-control credit is returned at once, and a stream's only when its call has read the bytes.
void GrpcConnection::on_data(std::int32_t number, std::string_view bytes) {
  nghttp2_session_consume_connection(session_, bytes.size());
  const auto found = streams_.find(number);
  if (found == streams_.end()) return;
  found->second.call->receive(bytes);
  found->second.uncredited += bytes.size();
  touch(number);
}

void GrpcConnection::process_touched() {
  std::vector<std::int32_t> touched;
  std::swap(touched, touched_);
  for (const std::int32_t number : touched) {
    const auto found = streams_.find(number);
    if (found == streams_.end()) continue;
    found->second.call->read_more();
    on_output(number);
  }
}

void GrpcConnection::on_output(std::int32_t number) {
  const auto found = streams_.find(number);
  if (found == streams_.end()) return;
  Stream& stream = found->second;
  if (stream.uncredited > 0 && stream.call->can_read()) {
    nghttp2_session_consume_stream(session_, number, std::exchange(stream.uncredited, 0));
  }
  const GrpcCall& call = *stream.call;
  if (!stream.has_responded) return answer(number, stream);
  const bool has_output = call.has_bytes() || call.ending() != nullptr;
  if (!stream.is_deferred || !has_output) return;
  stream.is_deferred = false;
  nghttp2_session_resume_data(session_, number);
}

// Starts the response, once the call has an HTTP error, a message or a final status to send.
void GrpcConnection::answer(std::int32_t number, Stream& stream) {
  const GrpcCall& call = *stream.call;
  if (!call.http_status().empty()) {
    stream.has_responded = true;
    return refuse(number, call.http_status());
  }
  if (!call.has_bytes()) {
    if (call.ending() == nullptr) return;
    stream.has_responded = true;
    return end_at_once(number, *call.ending());
  }
  stream.has_responded = true;
  const std::array<nghttp2_nv, 2> head{field(":status", "200"),
                                       field("content-type", kContentType)};
  nghttp2_data_provider provider{.source = {}, .read_callback = Http2Callbacks::fill};
  nghttp2_submit_response(session_, number, head.data(), head.size(), &provider);
}

void GrpcConnection::refuse(std::int32_t number, const std::string& http_status) {
  const std::array<nghttp2_nv, 1> head{field(":status", http_status)};
  nghttp2_submit_response(session_, number, head.data(), head.size(), nullptr);
}

void GrpcConnection::end_at_once(std::int32_t number, const GrpcStatus& status) {
  const std::string code = std::to_string(status.code);
  const std::string message = encode_header_value(status.message);
  const std::array<nghttp2_nv, 4> head{field(":status", "200"), field("content-type", kContentType),
                                       field("grpc-status", code), field("grpc-message", message)};
  const std::size_t count = message.empty() ? 3 : 4;
  nghttp2_submit_response(session_, number, head.data(), count, nullptr);
}

std::string_view GrpcConnection::next_bytes() {
  const std::uint8_t* bytes = nullptr;
  const ssize_t size = nghttp2_session_mem_send(session_, &bytes);
  if (size > 0) return view_of(bytes, static_cast<std::size_t>(size));
  if (touched_.empty()) return {};
  // Sending may have unblocked calls that can now read more.
  process_touched();
  const ssize_t more = nghttp2_session_mem_send(session_, &bytes);
  return more > 0 ? view_of(bytes, static_cast<std::size_t>(more)) : std::string_view();
}

bool GrpcConnection::is_over() const {
  const bool is_read = is_leaving_ || nghttp2_session_want_read(session_) == 0;
  return is_read && nghttp2_session_want_write(session_) == 0;
}

// Disconnects a client that pings too often, as grpc-go does. Without streams, the limit is once in two hours, and
// any response sent in between resets the count.
void GrpcConnection::on_ping(HostTime now) {
  const auto least = streams_.empty() ? std::chrono::nanoseconds(kPingsWithoutStreams)
                                      : server_->options.keepalive_min_time;
  const HostTime before = std::exchange(last_ping_, now);
  if (std::exchange(has_answered_, false)) {
    ping_strikes_ = 0;
    return;
  }
  if (before != HostTime() && before + least > now) ++ping_strikes_;
  if (ping_strikes_ <= kMaxPingStrikes) return;
  constexpr std::string_view kMessage = "too_many_pings";
  nghttp2_submit_goaway(session_, NGHTTP2_FLAG_NONE,
                        nghttp2_session_get_last_proc_stream_id(session_),
                        NGHTTP2_ENHANCE_YOUR_CALM,
                        reinterpret_cast<const std::uint8_t*>(kMessage.data()), kMessage.size());
  is_leaving_ = true;
}

bool GrpcConnection::has_timed_out(HostTime now) {
  const GrpcOptions& options = server_->options;
  if (ping_sent_) return now - *ping_sent_ >= options.keepalive_timeout;
  if (now - last_received_ < options.keepalive_interval) return false;
  ping_sent_ = now;
  nghttp2_submit_ping(session_, NGHTTP2_FLAG_NONE, nullptr);
  return false;
}

void GrpcConnection::end_leaderless() {
  for (auto& [number, stream] : streams_) {
    if (!stream.call->wants_leader()) continue;
    stream.call->end_leaderless();
    touch(number);
  }
  process_touched();
}

void GrpcConnection::go_away() {
  nghttp2_session_terminate_session(session_, NGHTTP2_NO_ERROR);
}

}  // namespace orrery::net
