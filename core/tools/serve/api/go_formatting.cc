#include "serve/api/go_formatting.h"

#include <array>
#include <cctype>
#include <system_error>

#include "base/text.h"

namespace orrery::net {

std::string uncapitalised(std::string text) {
  if (!text.empty()) text.front() = static_cast<char>(std::tolower(text.front()));
  return text;
}

std::string go_error(int error) {
  return uncapitalised(std::generic_category().message(error));
}

std::string quoted_list(const std::vector<std::string>& strings, std::string_view between) {
  std::string out;
  for (const std::string& word : strings)
    out += text("{}{}", out.empty() ? "" : between, quoted(word));
  return "[" + out + "]";
}

std::string utc_text(std::time_t time, const char* form) {
  std::tm parts{};
  ::gmtime_r(&time, &parts);
  std::array<char, 64> out{};
  return {out.data(), std::strftime(out.data(), out.size(), form, &parts)};
}

std::string percent_encoded(std::string_view input, bool (*stays)(char one)) {
  std::string out;
  for (const char one : input) {
    out += stays(one) ? std::string(1, one) : text("%{:02X}", static_cast<unsigned char>(one));
  }
  return out;
}

std::string log_field(std::string_view name, std::string_view value) {
  return text(R"(,"{}":{})", name, quoted(value));
}

}  // namespace orrery::net
