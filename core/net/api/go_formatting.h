// Formats errors, lists, times and log fields the way a Go program does, so that the output matches etcd's.
#pragma once

#include <ctime>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::net {

// Go's errors begin with a small letter.
std::string uncapitalised(std::string words);
// Returns Go's text for an errno, such as "connection refused".
std::string go_error(int error);
// ["a" "b"] with a blank between them, as %q has it; with a comma as JSON has.
std::string quoted_list(const std::vector<std::string>& words, std::string_view between);
// `form` is a strftime() format.
std::string utc_text(std::time_t time, const char* form);
// "%2F" for each byte but those that stay.
std::string percent_encoded(std::string_view words, bool (*stays)(char one));
// ,"name":"value" of zap's JSON.
std::string log_field(std::string_view name, std::string_view value);

}  // namespace orrery::net
