// Parses and formats HTTP/1.1 requests and responses. HttpReader is the only parser. The servers that use it differ in
// what they do with a request: HttpServer answers one page, JsonConnection streams a gRPC call under gRPC's flow
// control, and IncomingConnection keeps a peer's connection open for Raft messages.
//   from: RFC 9112; etcd server/embed/serve.go (accessController: any origin may ask)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "serve/api/version_metrics_pages.h"

namespace orrery::net {

inline constexpr std::size_t kLongestHead = 65'536;  // units: bytes

// The parts of a line such as "GET /health?exclude=NOSPACE HTTP/1.1".
struct RequestLine {
  std::string_view method;
  std::string_view path;
  std::string_view query;
};

// Parses the first line of a complete request. Returns nothing if it is not HTTP/1.
std::optional<RequestLine> read_request_line(std::string_view request);
// Returns the value of a header, or an empty string. `name` must be in lower case.
std::string_view header_in(std::string_view request, std::string_view name);

// Reads one HTTP message as its bytes arrive: first the head (the first line and the headers), then the body. The
// reading functions consume what they use from the front of `input`, and leave the start of the next message there.
class HttpReader {
 public:
  // Without a stated length, a request has no body, and a response's body lasts until the connection closes.
  enum class Kind : std::uint8_t { Request, Response };
  explicit HttpReader(Kind kind = Kind::Request) : kind_(kind) {}

  // Returns whether the head is complete. The caller limits how much input it collects for a head.
  bool read_head(std::string& input);
  // Appends the decoded bytes to `body`. Returns false if the message is malformed.
  // requires: has_head()
  bool read_body(std::string& input, std::string& body);
  // Prepares for the connection's next message. head() stays valid until that message's head is complete.
  void expect_next() { state_ = State::Head; }

  bool has_head() const { return state_ != State::Head; }
  const std::string& head() const { return head_; }
  std::string_view header(std::string_view name) const { return header_in(head_, name); }
  // Whether the header has this value, in any case. Both must be in lower case.
  bool has_header(std::string_view name, std::string_view value) const;
  // Why the message is malformed, in the words of Go's net/http. Empty if it is not.
  std::string_view error() const { return error_; }
  // Whether the body is complete. A body without a length ends only with its connection.
  bool is_whole() const { return state_ == State::Over; }
  bool is_chunked() const { return framing_ == Framing::Chunks; }
  bool ends_with_connection() const { return framing_ == Framing::UntilClose; }
  // The bytes of the body, or of the current chunk, that have not arrived yet.
  std::uint64_t bytes_left() const { return left_; }
  // How many bytes at the end of the body belong to a chunk whose end has not been read.
  std::size_t open_chunk_bytes() const { return is_chunked() ? chunk_read_ : 0; }

 private:
  enum class Framing : std::uint8_t { Length, Chunks, UntilClose };
  enum class State : std::uint8_t { Head, ChunkSize, Data, ChunkEnd, Trailer, Over };

  // Reads one element of the body. Returns false if it needs more input or finds an error.
  bool step(std::string& input, std::string& body);
  bool read_chunk_line(std::string& input);

  Kind kind_;
  Framing framing_ = Framing::Length;
  State state_ = State::Head;
  std::string head_;
  std::string_view error_;
  std::uint64_t left_ = 0;
  std::size_t chunk_read_ = 0;
};

// Returns a status code's reason phrase, such as "Not Found".
std::string_view reason_of(int status);
// Formats a status line and headers, including "Connection: close". Each header in `more` ends with CRLF.
std::string http_head(int status, std::string_view type, std::string_view more,
                      std::string_view origin = "*");
// Formats a response, without its body if the method is HEAD.
std::string http_response(const HttpResponse& response, std::string_view method = "GET");
// Frames the bytes as one chunk of a chunked body. An empty chunk ends the body.
std::string http_chunk(std::string_view bytes);

}  // namespace orrery::net
