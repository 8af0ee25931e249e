#include "serve/transport/http_text.h"

#include <ctime>

#include "base/text.h"
#include "serve/api/go_formatting.h"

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
