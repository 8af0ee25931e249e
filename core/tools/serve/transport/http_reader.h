// HttpReader parses HTTP/1 requests and responses with Boost.Beast. The servers that use it differ in what they do with
// a request: HttpServer answers one page, JsonConnection streams a gRPC call under gRPC's flow control, and
// IncomingConnection keeps a peer's connection open for Raft messages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace orrery::net {

inline constexpr std::size_t kLongestHead = 65'536;  // units: bytes

// A message's first line and headers.
struct HttpHead {
  std::string text = {};  // as it was received
  // Of a request such as "GET /health?exclude=NOSPACE HTTP/1.1".
  std::string method = {};
  std::string path = {};
  std::string query = {};
  int status = 0;  // of a response
  std::vector<std::pair<std::string, std::string>> headers = {};

  // Returns the value of a header, or an empty string. `name` must be in lower case.
  std::string_view header(std::string_view name) const;
};

// Reads one HTTP message as its bytes arrive: first the head, then the body. The reading functions consume what they
// use from the front of `input`, and leave the start of the next message there.
class HttpReader {
 public:
  // Without a stated length, a request has no body, and a response's body lasts until the connection closes.
  enum class Kind : std::uint8_t { Request, Response };
  explicit HttpReader(Kind kind = Kind::Request);
  HttpReader(HttpReader&& other) noexcept;
  HttpReader& operator=(HttpReader&& other) noexcept;
  ~HttpReader();

  // Returns whether the head is complete. Then error() says whether it is malformed. The caller limits how much input
  // it collects for a head.
  bool read_head(std::string& input);
  // Appends the decoded bytes to `body`. Returns false if the message is malformed.
  // requires: has_head()
  bool read_body(std::string& input, std::string& body);
  // Prepares for the connection's next message. head() stays valid until that message's head is complete.
  void expect_next() { has_head_ = false; }

  bool has_head() const { return has_head_; }
  const HttpHead& head() const { return message_.head; }
  std::string_view header(std::string_view name) const { return head().header(name); }
  // Whether the header has this value, in any case. Both must be in lower case.
  bool has_header(std::string_view name, std::string_view value) const;
  // Why the message is malformed, in the words of Go's net/http. Empty if it is not.
  std::string_view error() const { return message_.error; }
  // Whether the body is complete. A body without a length ends only with its connection.
  bool is_whole() const { return has_head_ && message_.is_whole; }
  bool is_chunked() const { return message_.is_chunked; }
  bool ends_with_connection() const { return message_.ends_with_connection; }
  // The Content-Length, or 0.
  std::uint64_t stated_length() const { return message_.stated_length; }
  // How many bytes at the end of the body belong to a chunk whose end has not been read.
  std::size_t open_chunk_bytes() const { return message_.open_chunk_bytes; }

 private:
  // What is known of the current message.
  struct Message {
    HttpHead head;
    std::string_view error;
    std::uint64_t stated_length = 0;
    std::size_t open_chunk_bytes = 0;
    bool has_chunk_data = false;  // the chunk lacks only its line end
    bool is_chunked = false;
    bool ends_with_connection = false;
    bool is_whole = false;
  };
  // These keep Beast's headers, which take seconds to compile, in one file.
  class Parser;
  template <bool kIsRequest>
  class BeastParser;

  Kind kind_;
  bool has_head_ = false;
  Message message_;
  std::unique_ptr<Parser> parser_;
};

}  // namespace orrery::net
