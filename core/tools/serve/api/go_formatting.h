// Formats errors, lists, times and log fields the way a Go program does, so that the output matches etcd's.
#pragma once

#include <ctime>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::net {

// Lowercases the first letter, as in Go's error messages.
std::string uncapitalised(std::string text);
// Returns Go's text for an errno, such as "connection refused".
std::string go_error(int error);
// Formats a list of quoted strings. With " " between them it matches Go's %q, and with "," JSON.
std::string quoted_list(const std::vector<std::string>& strings, std::string_view between);
// `form` is a strftime() format.
std::string utc_text(std::time_t time, const char* form);
// Percent-encodes, as in "%2F", each byte for which `stays` returns false.
std::string percent_encoded(std::string_view input, bool (*stays)(char one));
// Formats one field of a zap JSON log line, with its leading comma: ,"name":"value"
std::string log_field(std::string_view name, std::string_view value);

}  // namespace orrery::net
