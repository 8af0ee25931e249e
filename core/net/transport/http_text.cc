#include "net/transport/http_text.h"

#include <algorithm>
#include <ctime>
#include <limits>

#include "base/strings/split.h"
#include "base/text.h"
#include "net/api/go_formatting.h"

namespace orrery::net {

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

std::optional<std::string> take_head(std::string& from) {
  const std::size_t end = from.find(kHeadEnd);
  if (end == std::string::npos) return std::nullopt;
  std::string out = from.substr(0, end + kHeadEnd.size());
  from.erase(0, out.size());
  return out;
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
    if (std::ranges::equal(line.substr(0, colon), name, is_same_letter))
      return trimmed(line.substr(colon + 1));
    at = end;
  }
  return {};
}

bool is_same_letter(char one, char small) {
  return (one >= 'A' && one <= 'Z' ? static_cast<char>(one - 'A' + 'a') : one) == small;
}

HttpBody::HttpBody(std::string_view head, bool is_answer) {
  const std::string_view length = header_in(head, "content-length");
  if (header_in(head, "transfer-encoding") == "chunked") {
    way_ = Way::Chunks;
    state_ = State::Size;
  } else if (!length.empty()) {
    const auto size = whole_number(length);
    is_broken_ = !size;
    left_ = size.value_or(0);
    state_ = left_ == 0 ? State::Over : State::Data;
  } else if (is_answer) {
    way_ = Way::UntilTheEnd;
    state_ = State::Data;
    left_ = std::numeric_limits<std::uint64_t>::max();
  }
}

// "1a3;name=value"
bool HttpBody::take_size(std::string& from) {
  const std::size_t end = from.find(kLineEnd);
  if (end == std::string::npos) {
    is_broken_ = from.size() > kLongestChunkLine;
    return false;
  }
  const std::string_view line = std::string_view(from).substr(0, end);
  const auto size = whole_number(line.substr(0, line.find(';')), 16);
  is_broken_ = !size;
  left_ = size.value_or(0);
  state_ = left_ == 0 ? State::Trailer : State::Data;
  from.erase(0, end + kLineEnd.size());
  return !is_broken_;
}

bool HttpBody::step(std::string& from, std::string& to) {
  switch (state_) {
    case State::Size: return take_size(from);
    case State::Data: {
      const std::size_t size = std::min<std::uint64_t>(left_, from.size());
      to.append(from, 0, size);
      from.erase(0, size);
      left_ -= size;
      if (left_ == 0) state_ = way_ == Way::Chunks ? State::DataEnd : State::Over;
      return left_ == 0;
    }
    case State::DataEnd:
      if (from.size() < kLineEnd.size()) return false;
      is_broken_ = !from.starts_with(kLineEnd);
      from.erase(0, kLineEnd.size());
      state_ = State::Size;
      return !is_broken_;
    case State::Trailer: {
      const std::size_t end = from.find(kLineEnd);
      is_broken_ = end == std::string::npos && from.size() > kLongestChunkLine;
      if (end == std::string::npos) return false;
      if (end == 0) state_ = State::Over;
      from.erase(0, end + kLineEnd.size());
      return true;
    }
    case State::Over: return false;
  }
  return false;
}

bool HttpBody::take(std::string& from, std::string& to) {
  while (!is_broken_ && step(from, to)) {
  }
  return !is_broken_;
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
