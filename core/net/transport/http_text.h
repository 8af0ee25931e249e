// Parses and formats HTTP/1.1 requests and responses.
//   from: RFC 9112; etcd server/embed/serve.go (accessController: any origin may ask)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "net/api/version_metrics_pages.h"

namespace orrery::net {

inline constexpr std::string_view kLineEnd = "\r\n";
inline constexpr std::string_view kHeadEnd = "\r\n\r\n";
inline constexpr std::size_t kLongestHead = 65'536;
inline constexpr std::size_t kLongestChunkLine = 4'096;  // a chunk's length, a trailer

// Takes a head off the front, with its empty line. None = it is not whole yet.
std::optional<std::string> take_head(std::string& from);

// "GET /health?exclude=NOSPACE HTTP/1.1"
struct RequestLine {
  std::string_view method;
  std::string_view path;
  std::string_view query;
};

// Parses the first line of a complete request. Returns nothing if it is not HTTP/1.
std::optional<RequestLine> read_request_line(std::string_view request);
// The value of a header, whose name is given in small letters; empty = it is not there.
std::string_view header_in(std::string_view request, std::string_view name);
// Compares a header's letter with a lowercase one, ignoring case.
bool is_same_letter(char one, char small);

// The body of a message as it comes, piece by piece.
class HttpBody {
 public:
  // These take a complete header, up to its empty line. Without a stated length, a request has no body, and a
  // response's body lasts until the connection closes.
  static HttpBody of_request(std::string_view head) { return HttpBody(head, false); }
  static HttpBody of_answer(std::string_view head) { return HttpBody(head, true); }

  // Moves what has come of the body, from the one to the other. False = that is no HTTP.
  bool take(std::string& from, std::string& to);
  // Reports whether the body is complete. A body without a length ends only with its connection.
  bool is_whole() const { return way_ != Way::UntilTheEnd && state_ == State::Over; }
  bool is_chunked() const { return way_ == Way::Chunks; }
  bool ends_with_connection() const { return way_ == Way::UntilTheEnd; }

 private:
  enum class Way : std::uint8_t { Length, Chunks, UntilTheEnd };
  enum class State : std::uint8_t { Size, Data, DataEnd, Trailer, Over };

  HttpBody(std::string_view head, bool is_answer);

  // False = there is nothing more to be done now, or it is broken.
  bool step(std::string& from, std::string& to);
  bool take_size(std::string& from);

  Way way_ = Way::Length;
  State state_ = State::Over;
  std::uint64_t left_ = 0;  // bytes of the piece at hand
  bool is_broken_ = false;
};

// "Not Found"
std::string_view reason_of(int status);
// Status line and headers; `more` are further ones, each with its end of line. An answer ends its connection.
std::string http_head(int status, std::string_view type, std::string_view more,
                      std::string_view origin = "*");
// Formats a response, without its body if the method is HEAD.
std::string http_response(const HttpResponse& response, std::string_view method = "GET");
// An empty one ends the body.
std::string http_chunk(std::string_view bytes);

}  // namespace orrery::net
