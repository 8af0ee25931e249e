// Formats HTTP/1.1 responses. http_reader.h parses them.
//   from: RFC 9112; etcd server/embed/serve.go (accessController: any origin may ask)
#pragma once

#include <string>
#include <string_view>

#include "serve/api/version_metrics_pages.h"

namespace orrery::net {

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
