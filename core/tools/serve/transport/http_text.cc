#include "serve/transport/http_text.h"

#include <algorithm>
#include <ctime>
#include <limits>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "serve/api/go_formatting.h"

namespace orrery::net {
namespace {

constexpr std::string_view kLineEnd = "\r\n";
constexpr std::string_view kHeadEnd = "\r\n\r\n";
constexpr std::size_t kLongestChunkLine = 4'096;  // a chunk's size, or a trailer

}  // namespace

std::string_view reason_of(int status) {
  switch (status) {
    case 200: return "OK";
    case 204: return "No Content";
    case 400: return "Bad Request";
    case 401: return "Unauthorized";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 405: return "Method Not Allowed";
    case 408: return "Request Timeout";
    case 409: return "Conflict";
    case 410: return "Gone";
    case 412: return "Precondition Failed";
    case 413: return "Request Entity Too Large";
    case 417: return "Expectation Failed";
    case 421: return "Misdirected Request";
    case 429: return "Too Many Requests";
    case 426: return "Upgrade Required";
    case 431: return "Request Header Fields Too Large";
    case 500: return "Internal Server Error";
    case 501: return "Not Implemented";
    case 503: return "Service Unavailable";
    case 504: return "Gateway Timeout";
    default: return "";
  }
}

std::optional<RequestLine> read_request_line(std::string_view request) {
  const std::string_view line = request.substr(0, request.find(kLineEnd));
  const std::size_t first = line.find(' ');
  const std::size_t last = line.rfind(' ');
  if (first == std::string_view::npos || last == first) return std::nullopt;
  if (!line.substr(last + 1).starts_with("HTTP/1.")) return std::nullopt;
  const std::string_view target = line.substr(first + 1, last - first - 1);
  const std::size_t mark = std::min(target.find('?'), target.size());
  return RequestLine{.method = line.substr(0, first),
                     .path = target.substr(0, mark),
                     .query = target.substr(std::min(mark + 1, target.size()))};
}

std::string_view header_in(std::string_view request, std::string_view name) {
  for (std::size_t at = request.find(kLineEnd); at != std::string_view::npos;) {
    at += kLineEnd.size();
    const std::size_t end = request.find(kLineEnd, at);
    const std::string_view line = request.substr(at, end - at);
    if (line.empty()) break;
    const std::size_t colon = std::min(line.find(':'), line.size() - 1);
    if (std::ranges::equal(line.substr(0, colon), name, {}, lower_case))
      return trimmed(line.substr(colon + 1));
    at = end;
  }
  return {};
}

bool HttpReader::has_header(std::string_view name, std::string_view value) const {
  return std::ranges::equal(header(name), value, {}, lower_case);
}

bool HttpReader::read_head(std::string& input) {
  const std::size_t end = has_head() ? std::string::npos : input.find(kHeadEnd);
  if (end == std::string::npos) return has_head();
  *this = HttpReader(kind_);
  head_ = input.substr(0, end + kHeadEnd.size());
  input.erase(0, head_.size());
  if (has_header("transfer-encoding", "chunked")) {
    framing_ = Framing::Chunks;
  } else if (!header("transfer-encoding").empty()) {
    error_ = "unsupported transfer encoding";
  } else if (const std::string_view length = header("content-length"); !length.empty()) {
    if (!whole_number(length)) error_ = "bad Content-Length";
    left_ = leading_number(length);
  } else if (kind_ == Kind::Response) {
    framing_ = Framing::UntilClose;
    left_ = std::numeric_limits<std::uint64_t>::max();
  }
  if (is_chunked()) {
    state_ = State::ChunkSize;
  } else if (left_ > 0) {
    state_ = State::Data;
  } else {
    state_ = State::Over;
  }
  return true;
}

// Reads a chunk's size, such as "1a3;name=value", or a trailer.
bool HttpReader::read_chunk_line(std::string& input) {
  const std::size_t end = input.find(kLineEnd);
  if (end == std::string::npos) {
    if (input.size() > kLongestChunkLine) error_ = "header line too long";
    return false;
  }
  if (state_ == State::ChunkSize) {
    const std::string_view line = std::string_view(input).substr(0, end);
    const auto size = whole_number(trimmed(line.substr(0, line.find(';'))), 16);
    if (!size) error_ = "invalid byte in chunk length";
    left_ = size.value_or(0);
    state_ = left_ == 0 ? State::Trailer : State::Data;
  } else if (end == 0) {
    state_ = State::Over;
  }
  input.erase(0, end + kLineEnd.size());
  return true;
}

bool HttpReader::step(std::string& input, std::string& body) {
  if (state_ == State::ChunkSize || state_ == State::Trailer) return read_chunk_line(input);
  if (state_ == State::Data) {
    const std::size_t size = std::min<std::uint64_t>(left_, input.size());
    body.append(input, 0, size);
    input.erase(0, size);
    left_ -= size;
    chunk_read_ += size;
    if (left_ == 0) state_ = is_chunked() ? State::ChunkEnd : State::Over;
    return left_ == 0;
  }
  if (state_ != State::ChunkEnd || input.size() < kLineEnd.size()) return false;
  if (!input.starts_with(kLineEnd)) {
    error_ = "malformed chunked encoding";
    return false;
  }
  input.erase(0, kLineEnd.size());
  chunk_read_ = 0;
  state_ = State::ChunkSize;
  return true;
}

bool HttpReader::read_body(std::string& input, std::string& body) {
  while (error_.empty() && step(input, body)) {
  }
  return error_.empty();
}

std::string http_head(int status, std::string_view type, std::string_view more,
                      std::string_view origin) {
  const std::string cors =
      origin.empty() ? std::string()
                     : text(
                           "Access-Control-Allow-Headers: accept, content-type, authorization\r\n"
                           "Access-Control-Allow-Methods: POST, GET, OPTIONS, PUT, DELETE\r\n"
                           "Access-Control-Allow-Origin: {}\r\n",
                           origin);
  return text(
      "HTTP/1.1 {} {}\r\n"
      "{}Content-Type: {}\r\n"
      "Date: {}\r\n"
      "Connection: close\r\n"
      "{}\r\n",
      status, reason_of(status), cors, type,
      utc_text(std::time(nullptr), "%a, %d %b %Y %H:%M:%S GMT"), more);
}

std::string http_response(const HttpResponse& response, std::string_view method) {
  const std::string allowed =
      response.allowed.empty() ? "" : text("Allow: {}\r\n", response.allowed);
  const std::string length = text("Content-Length: {}\r\n", response.body.size());
  // As Go's library does for its errors.
  const bool is_error = response.status >= 400 && response.type.starts_with("text/plain");
  const std::string_view kind = is_error ? "X-Content-Type-Options: nosniff\r\n" : "";
  const std::string head = http_head(response.status, response.type,
                                     text("{}{}{}", allowed, kind, length), response.origin);
  return method == "HEAD" ? head : head + response.body;
}

std::string http_chunk(std::string_view bytes) {
  return text("{:x}\r\n{}\r\n", bytes.size(), bytes);
}

}  // namespace orrery::net
