#include "serve/transport/websocket_connection.h"

#include <algorithm>
#include <array>
#include <utility>

#include <openssl/sha.h>

#include "base/strings/ascii.h"
#include "base/text.h"

namespace orrery::net {

namespace {

constexpr std::size_t kMessageFactor = 4;  // as of a body of JSON
constexpr auto kSocketTime = std::chrono::seconds(10);

// Kinds of frames.
constexpr std::uint8_t kContinues = 0;
constexpr std::uint8_t kText = 1;
constexpr std::uint8_t kBinary = 2;
constexpr std::uint8_t kClose = 8;
constexpr std::uint8_t kPing = 9;
constexpr std::uint8_t kPong = 10;

bool has_word(std::string_view header, std::string_view word) {
  return !std::ranges::search(header, word, {}, lower_case).empty();
}

// Computes the Sec-WebSocket-Accept value for a key.
std::string accept_word(std::string_view key) {
  const std::string input = std::string(key) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  ::SHA1(reinterpret_cast<const unsigned char*>(input.data()), input.size(), digest.data());
  return base64({reinterpret_cast<const char*>(digest.data()), digest.size()});
}

// A token has no header of its own in a browser: it comes as "Bearer, TOKEN" among the protocols, or in a cookie.
std::string authorization_in(std::string_view head) {
  constexpr std::string_view kBearer = "Bearer,";
  constexpr std::string_view kCookie = "token=";
  const std::string_view cookies = header_in(head, "cookie");
  const std::size_t cookie = cookies.find(kCookie);
  const bool begins =
      cookie == 0 || (cookie != std::string_view::npos && cookies[cookie - 1] == ' ');
  if (begins) {
    const std::string_view rest = cookies.substr(cookie + kCookie.size());
    return text("Authorization: Bearer {}\r\n", rest.substr(0, rest.find(';')));
  }
  const std::string_view protocols = header_in(head, "sec-websocket-protocol");
  const std::size_t at = protocols.find(kBearer);
  if (at == std::string_view::npos) return {};
  std::string_view token = protocols.substr(at + kBearer.size());
  while (token.starts_with(' ')) token.remove_prefix(1);
  return text("Authorization: Bearer {}\r\n", token);
}

struct FrameHead {
  std::uint8_t kind = 0;
  bool is_last = false;
  bool is_masked = false;     // required for every client frame
  std::size_t size = 0;       // of the payload
  std::size_t head_size = 0;  // with the mask
};

// How many bytes of extended length follow the 7-bit length of a frame.
std::size_t extended_length_bytes(std::uint64_t short_length) {
  if (short_length == 126) return 2;
  if (short_length == 127) return 8;
  return 0;
}

// None = there is too little yet.
std::optional<FrameHead> frame_head_of(std::string_view bytes) {
  constexpr std::size_t kMask = 4;
  const auto at = [&](std::size_t i) { return static_cast<std::uint8_t>(bytes[i]); };
  if (bytes.size() < 2) return std::nullopt;
  FrameHead out{.kind = static_cast<std::uint8_t>(at(0) & 0x0FU),
                .is_last = (at(0) & 0x80U) != 0,
                .is_masked = (at(1) & 0x80U) != 0,
                .size = at(1) & 0x7FU,
                .head_size = 2};
  const std::size_t more = extended_length_bytes(out.size);
  if (bytes.size() < 2 + more) return std::nullopt;
  if (more > 0) out.size = 0;
  for (std::size_t i = 0; i < more; ++i) out.size = (out.size << 8U) | at(2 + i);
  out.head_size += more + kMask;
  return bytes.size() < out.head_size ? std::nullopt : std::optional(out);
}

// The 7-bit length of a frame: the size itself, or a code for an extended length.
std::size_t length_code_of(std::size_t size) {
  constexpr std::size_t kShort = 126;
  constexpr std::size_t kMedium = 65'536;
  if (size < kShort) return size;
  return size < kMedium ? 126 : 127;
}

}  // namespace

bool WebSocketConnection::receive(std::string_view bytes, HostTime now) {
  if (is_over_) return true;
  incoming_ += bytes;
  if (!is_open_) read_head(now);
  return !is_open_ || read_frames(now);
}

bool WebSocketConnection::has_timed_out(HostTime now) {
  if (!since_) since_ = now;
  return !is_open_ && now - *since_ > kSocketTime;
}

void WebSocketConnection::read_head(HostTime now) {
  HttpReader handshake;
  if (!handshake.read_head(incoming_)) {
    if (incoming_.size() <= kLongestHead) return;
    ready_ += http_response({.status = 431, .body = "Request Header Too Large\n"});
    is_over_ = true;
    return;
  }
  const std::string& head = handshake.head();
  const auto line = read_request_line(head);
  const bool is_socket = line && has_word(header_in(head, "upgrade"), "websocket") &&
                         has_word(header_in(head, "connection"), "upgrade") &&
                         !header_in(head, "sec-websocket-key").empty();
  if (is_socket) return accept(head, line->path, now);
  refuse(head, line ? line->method : "", line ? line->path : "");
}

void WebSocketConnection::refuse(std::string_view head, std::string_view method,
                                 std::string_view path) {
  const HttpAccess& access = server_->options.http;
  const std::string_view host = header_in(head, "host");
  const bool is_let_in = is_secure_ || access.lets_in(host);
  HttpResponse page =
      is_let_in ? no_call_page(access, path, server_->options.version) : unknown_host_page(host);
  page.origin = is_let_in ? access.reader_for(header_in(head, "origin")) : "";
  ready_ += http_response(page, method);
  is_over_ = true;
}

void WebSocketConnection::accept(std::string_view head, std::string_view path, HostTime now) {
  is_open_ = true;
  const bool has_token = header_in(head, "sec-websocket-protocol").starts_with("Bearer");
  ready_ += text(
      "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
      "Sec-WebSocket-Accept: {}\r\n{}\r\n",
      accept_word(header_in(head, "sec-websocket-key")),
      has_token ? "Sec-WebSocket-Protocol: Bearer\r\n" : "");
  (void)call_.receive(text("POST {} HTTP/1.1\r\nHost: {}\r\n{}Transfer-Encoding: chunked\r\n\r\n",
                           path, header_in(head, "host"), authorization_in(head)),
                      now);
}

bool WebSocketConnection::read_frames(HostTime now) {
  const std::size_t max_bytes = kMessageFactor * server_->options.max_request_bytes;
  while (const auto frame = frame_head_of(incoming_)) {
    if (!frame->is_masked || frame->size > max_bytes || message_.size() + frame->size > max_bytes) {
      return false;
    }
    if (incoming_.size() - frame->head_size < frame->size) return true;
    const std::string mask = incoming_.substr(frame->head_size - 4, 4);
    std::string payload = incoming_.substr(frame->head_size, frame->size);
    incoming_.erase(0, frame->head_size + frame->size);
    for (std::size_t i = 0; i < payload.size(); ++i) {
      payload[i] = static_cast<char>(payload[i] ^ mask[i % mask.size()]);
    }
    switch (frame->kind) {
      case kContinues:
      case kText:
      case kBinary:
        message_ += payload;
        if (frame->is_last) on_message(now);
        break;
      case kPing: say(kPong, payload); break;
      case kPong: break;
      case kClose:
        say(kClose, payload.substr(0, 2));
        is_over_ = true;
        return true;
      default: return false;
    }
  }
  return true;
}

void WebSocketConnection::on_message(HostTime now) {
  (void)call_.receive(http_chunk(std::exchange(message_, {}) + "\n"), now);
}

std::string_view WebSocketConnection::next_bytes() {
  if (ready_.empty() && is_open_ && !is_over_) {
    for (std::string_view chunk = call_.next_bytes(); !chunk.empty(); chunk = call_.next_bytes()) {
      answer_ += chunk;
      take_answer();
      if (!ready_.empty()) break;
    }
    // A call that has ended ends the connection.
    if (ready_.empty() && call_.is_over()) {
      if (!line_.empty()) say_line(std::exchange(line_, {}));
      is_over_ = true;
    }
  }
  going_ = std::exchange(ready_, {});
  return going_;
}

void WebSocketConnection::take_answer() {
  if (!response_.read_head(answer_)) return;
  (void)response_.read_body(answer_, line_);
  if (!response_.is_chunked()) return;
  for (std::size_t at = line_.find('\n'); at != std::string::npos; at = line_.find('\n')) {
    say_line(std::string_view(line_).substr(0, at));
    line_.erase(0, at + 1);
  }
}

void WebSocketConnection::say_line(std::string_view line) {
  if (!line.empty()) say(kText, line);
}

// A server's frames are never masked.
void WebSocketConnection::say(std::uint8_t kind, std::string_view payload) {
  const auto byte = [this](std::size_t value) { ready_ += static_cast<char>(value & 0xFFU); };
  byte(0x80U | kind);
  const std::size_t size = payload.size();
  const std::size_t code = length_code_of(size);
  const std::size_t more = extended_length_bytes(code);
  byte(code);
  for (std::size_t i = more; i > 0; --i) byte(size >> (8 * (i - 1)));
  ready_ += payload;
}

}  // namespace orrery::net
