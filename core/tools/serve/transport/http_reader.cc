#include "serve/transport/http_reader.h"

#include <algorithm>
#include <boost/beast/http/basic_parser.hpp>
#include <limits>

#include "base/strings/ascii.h"

namespace orrery::net {
namespace {

namespace beast = boost::beast;

constexpr std::string_view kCrLf = "\r\n";

std::string_view go_wording(const beast::error_code& error) {
  using Fault = beast::http::error;
  if (error == Fault::bad_content_length) return "bad Content-Length";
  if (error == Fault::bad_transfer_encoding) return "unsupported transfer encoding";
  if (error == Fault::bad_chunk || error == Fault::bad_chunk_extension)
    return "invalid byte in chunk length";
  return "malformed HTTP message";
}

}  // namespace

class HttpReader::Parser {
 public:
  virtual ~Parser() = default;
  // Parses the head or one piece of the body, and returns how many bytes it has used.
  virtual std::size_t parse(std::string_view input, Message& message, std::string& body) = 0;
};

template <bool kIsRequest>
class HttpReader::BeastParser final : public Parser, beast::http::basic_parser<kIsRequest> {
 public:
  // Each server has limits of its own.
  BeastParser() {
    this->header_limit(std::numeric_limits<std::uint32_t>::max());
    this->body_limit(std::numeric_limits<std::uint64_t>::max());
  }

  std::size_t parse(std::string_view input, Message& message, std::string& body) override {
    message_ = &message;
    body_ = &body;
    Status status;
    const std::size_t used =
        this->put(boost::asio::const_buffer(input.data(), input.size()), status);
    if (status && status != beast::http::error::need_more) message.error = go_wording(status);
    return used;
  }

 private:
  using Status = beast::error_code;
  using Text = beast::string_view;

  void on_request_impl(beast::http::verb /*known*/, Text method, Text target, int /*version*/,
                       Status& /*status*/) override {
    const std::string_view whole(target.data(), target.size());
    const std::size_t mark = std::min(whole.find('?'), whole.size());
    message_->head.method.assign(method.data(), method.size());
    message_->head.path = whole.substr(0, mark);
    message_->head.query = whole.substr(std::min(mark + 1, whole.size()));
  }

  void on_response_impl(int code, Text /*reason*/, int /*version*/, Status& /*status*/) override {
    message_->head.status = code;
  }

  // Before Boost 1.90, trailers come here too. They must not pass for headers.
  void on_field_impl(beast::http::field /*known*/, Text name, Text value,
                     Status& /*status*/) override {
    if (this->is_header_done()) return;
    message_->head.headers.emplace_back(std::string(name.data(), name.size()),
                                        std::string(value.data(), value.size()));
  }

#if BOOST_VERSION >= 109000
  void on_trailer_field_impl(beast::http::field /*known*/, Text /*name*/, Text /*value*/,
                             Status& /*status*/) override {}
#endif

  void on_header_impl(Status& /*status*/) override {
    const auto length = this->content_length();
    message_->stated_length = length.value_or(0);
    message_->is_chunked = this->chunked();
    message_->ends_with_connection = !this->is_done() && !length && !this->chunked();
  }

  void on_body_init_impl(const boost::optional<std::uint64_t>& /*length*/,
                         Status& /*status*/) override {}

  std::size_t on_body_impl(Text bytes, Status& /*status*/) override {
    body_->append(bytes.data(), bytes.size());
    return bytes.size();
  }

  void on_chunk_header_impl(std::uint64_t /*size*/, Text /*extensions*/,
                            Status& /*status*/) override {
    message_->open_chunk_bytes = 0;
    message_->has_chunk_data = false;
  }

  std::size_t on_chunk_body_impl(std::uint64_t left, Text bytes, Status& status) override {
    message_->open_chunk_bytes += bytes.size();
    message_->has_chunk_data = left == bytes.size();
    return on_body_impl(bytes, status);
  }

  void on_finish_impl(Status& /*status*/) override { message_->is_whole = true; }

  Message* message_ = nullptr;  // valid during parse()
  std::string* body_ = nullptr;
};

std::string_view HttpHead::header(std::string_view name) const {
  for (const auto& [own_name, value] : headers) {
    if (std::ranges::equal(own_name, name, {}, lower_case)) return value;
  }
  return {};
}

HttpReader::HttpReader(Kind kind) : kind_(kind) {}
HttpReader::HttpReader(HttpReader&& other) noexcept = default;
HttpReader& HttpReader::operator=(HttpReader&& other) noexcept = default;
HttpReader::~HttpReader() = default;

bool HttpReader::has_header(std::string_view name, std::string_view value) const {
  return std::ranges::equal(header(name), value, {}, lower_case);
}

// The parser gets a head only when it is complete, so that the last head stays valid until then.
bool HttpReader::read_head(std::string& input) {
  constexpr std::string_view kBlankLine = "\r\n\r\n";
  const std::size_t end = has_head_ ? std::string::npos : input.find(kBlankLine);
  if (end == std::string::npos) return has_head_;
  has_head_ = true;
  message_ = {};
  message_.head.text = input.substr(0, end + kBlankLine.size());
  input.erase(0, message_.head.text.size());
  if (kind_ == Kind::Request) {
    parser_ = std::make_unique<BeastParser<true>>();
  } else {
    parser_ = std::make_unique<BeastParser<false>>();
  }
  std::string no_body;
  const std::size_t used = parser_->parse(message_.head.text, message_, no_body);
  if (used < message_.head.text.size() && error().empty()) message_.error = go_wording({});
  // Beast accepts any coding, and decodes only this one.
  if (!header("transfer-encoding").empty() && !has_header("transfer-encoding", "chunked")) {
    message_.error = go_wording(beast::http::error::bad_transfer_encoding);
    message_.is_chunked = false;
  }
  return true;
}

bool HttpReader::read_body(std::string& input, std::string& body) {
  constexpr std::size_t kLongestChunkLine = 4'096;  // a chunk's size, or the trailers
  std::string_view rest = input;
  for (bool goes_on = true; goes_on && error().empty() && !message_.is_whole && !rest.empty();) {
    // Beast checks a chunk's end only with the next chunk's size, which a stream may not send for hours.
    if (message_.has_chunk_data && rest.size() >= kCrLf.size()) {
      if (!rest.starts_with(kCrLf)) {
        message_.error = "malformed chunked encoding";
        break;
      }
      message_.open_chunk_bytes = 0;
    }
    const std::size_t used = parser_->parse(rest, message_, body);
    rest.remove_prefix(used);
    goes_on = used > 0;
  }
  if (error().empty() && !message_.is_whole && rest.size() > kLongestChunkLine)
    message_.error = "header line too long";
  input.erase(0, input.size() - rest.size());
  return error().empty();
}

}  // namespace orrery::net
