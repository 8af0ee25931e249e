#include "serve/peer/clock_probe.h"

#include <ctime>
#include <string_view>

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "serve/api/go_formatting.h"

namespace orrery::net {

namespace {

using std::chrono::nanoseconds;

nanoseconds wall_clock_now() {
  return std::chrono::system_clock::now().time_since_epoch();
}

// Removes a fraction of a second such as ".25" from the front of `text`, and returns it.
nanoseconds take_fraction(std::string_view& text) {
  std::int64_t out = 0;
  if (!text.starts_with('.')) return {};
  text.remove_prefix(1);
  std::int64_t unit = 100'000'000;
  while (!text.empty() && text.front() >= '0' && text.front() <= '9') {
    out += (text.front() - '0') * unit;
    unit /= 10;
    text.remove_prefix(1);
  }
  return nanoseconds(out);
}

// Parses a time zone such as "Z" or "+01:30".
std::optional<std::chrono::seconds> zone_of(std::string_view text) {
  if (text == "Z") return std::chrono::seconds(0);
  if (text.size() != 6 || (text[0] != '+' && text[0] != '-') || text[3] != ':') return {};
  const int hours = leading_number<int>(text.substr(1, 2));
  const int minutes = leading_number<int>(text.substr(4, 2));
  const std::chrono::seconds out(3'600 * hours + 60 * minutes);
  return text[0] == '+' ? out : -out;
}

// Parses an RFC 3339 time such as "2026-01-31T12:00:00.25Z". Returns nothing if it is malformed.
std::optional<nanoseconds> time_in(const std::string& text) {
  std::tm parts{};
  const char* rest = ::strptime(text.c_str(), "%Y-%m-%dT%H:%M:%S", &parts);
  if (rest == nullptr) return std::nullopt;
  std::string_view tail(rest);
  const nanoseconds fraction = take_fraction(tail);
  const auto zone = zone_of(tail);
  if (!zone) return std::nullopt;
  return std::chrono::seconds(::timegm(&parts)) - *zone + fraction;
}

}  // namespace

std::string clock_page() {
  const nanoseconds now = wall_clock_now();
  const auto whole = std::chrono::duration_cast<std::chrono::seconds>(now);
  return text("{{\"OK\":true,\"Now\":\"{}.{:09}Z\"}}\n",
              utc_text(whole.count(), "%Y-%m-%dT%H:%M:%S"), (now - whole).count());
}

std::optional<nanoseconds> ahead_of(const std::string& page) {
  const auto time = time_in(json_string_field(parse_json(page), "Now"));
  return time ? std::optional(wall_clock_now() - *time) : std::nullopt;
}

}  // namespace orrery::net
