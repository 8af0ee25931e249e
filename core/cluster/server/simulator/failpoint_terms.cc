// Formats and parses failpoint terms in gofail's syntax.
#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "server/simulator/injected_faults.h"

namespace orrery::server {
namespace {

using TermKind = FailpointTerm::Kind;

constexpr auto kTermNames = std::to_array<std::string_view>({"off", "sleep", "return", "panic"});

// A number without a unit is milliseconds, as in gofail.
std::optional<Nanos> sleep_duration(std::string_view value) {
  constexpr auto kUnits = std::to_array<std::pair<std::string_view, Nanos>>({{"", millis(1)},
                                                                             {"ns", Nanos(1)},
                                                                             {"us", Nanos(1000)},
                                                                             {"ms", millis(1)},
                                                                             {"s", seconds(1)},
                                                                             {"m", seconds(60)},
                                                                             {"h", seconds(3600)}});
  const std::size_t digits = std::min(value.find_first_not_of("0123456789"), value.size());
  const auto count = whole_number<std::int64_t>(value.substr(0, digits));
  for (const auto& [name, unit] : kUnits) {
    if (!count || name != value.substr(digits)) continue;
    if (*count <= kLongestFault.value() / unit.value()) return Nanos(*count * unit.value());
  }
  return std::nullopt;
}

// gofail cannot read a string that needs escapes.
bool is_plain_message(std::string_view message) {
  return std::ranges::all_of(message,
                             [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; });
}

std::optional<FailpointTerm> read_term(std::string_view word) {
  FailpointTerm term;
  const std::size_t star = word.find('*');
  if (star < word.find('(')) {
    term.count = whole_number<std::uint32_t>(word.substr(0, star)).value_or(0);
    if (term.count == 0) return std::nullopt;
    word.remove_prefix(star + 1);
  }
  const std::size_t open = std::min(word.find('('), word.size());
  const auto name = std::ranges::find(kTermNames, word.substr(0, open));
  if (name == kTermNames.end()) return std::nullopt;
  term.kind = static_cast<TermKind>(name - kTermNames.begin());
  std::string_view value = word.substr(open);
  if (!value.empty()) {
    if (!value.ends_with(')')) return std::nullopt;
    value = value.substr(1, value.size() - 2);
  }
  if (value.size() >= 2 && value.starts_with('"') && value.ends_with('"')) {
    value = value.substr(1, value.size() - 2);
  }
  if (term.kind == TermKind::Off) return value.empty() ? std::optional(term) : std::nullopt;
  if (term.kind != TermKind::Sleep) {
    term.message = value;
    return is_plain_message(value) ? std::optional(term) : std::nullopt;
  }
  const auto sleep = sleep_duration(value);
  term.sleep = sleep.value_or(Nanos(0));
  return sleep ? std::optional(term) : std::nullopt;
}

}  // namespace

std::string to_text(const FailpointTerm& term) {
  std::string out = term.count == 0 ? "" : text("{}*", term.count);
  out += kTermNames.at(static_cast<std::size_t>(term.kind));
  if (term.kind != TermKind::Sleep) {
    return term.message.empty() ? out : text("{}(\"{}\")", out, term.message);
  }
  const std::int64_t nanoseconds = term.sleep.value();
  if (nanoseconds % millis(1).value() != 0) return text("{}(\"{}ns\")", out, nanoseconds);
  return text("{}({})", out, nanoseconds / millis(1).value());
}

Result<FailpointTerm> parse_failpoint_term(std::string_view word) {
  if (auto term = read_term(word)) return std::move(*term);
  return fail(Errc::Syntax,
              text("cannot read the failpoint term {}: expected panic, sleep(500), sleep(2s), "
                   "return, return(TEXT) or off, optionally after a count, as in 3*sleep(500)",
                   excerpt(word)));
}

}  // namespace orrery::server
