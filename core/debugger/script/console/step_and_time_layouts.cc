#include "script/console/step_and_time_layouts.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>

namespace orrery::script {
namespace {

// In a layout, {} is any text, which must be equal in both lines. These may differ, and so may their padding:
//   {step}   "140", or a range such as "368-369"
//   {clock}  "1.062590s"
//   {time}   "200 us" or "1.466209ms"
//   {bar}    the drawing of a time, or a table's border
constexpr auto kOpeningLayouts = std::to_array<std::string_view>({
    // Actions, `history`, `enabled`, `search`, `events` and the server log.
    "{step} {clock}  {}",
    "{step} {clock}  request  {} ({time})",
    "{step} {clock}  wait {time}{}",
    R"({step} {clock}  {}"exceeded-duration":"{time}"{})",
    // `next`, `show`, `diff`
    "{clock}  {}",
    "step {step}, {clock}, {}",
    "  {}clock: {clock} -> {clock}",
    "  {} clock: {clock}, {} -> {clock}, {}",
    "{} clock: {clock}, {} percent",
    // `branches`, `invariants`, `executions`, `futures`
    "* {}: {step} steps",
    "  {}: {step} steps",
    "{}: {step} steps, from {} at step {step}",
    "always {}, broken at step {step})",
    "{}:{}, in steps {step} to {step}",
    "   {step} {} #{}",
    "   {step}   0 {}",
    // `trace`
    "r{}: {} -> {}",
    "r{}: {} -> {} ({time})",
    // `endpoint health`
    "{} is healthy: successfully committed proposal: took = {time}",
    "{} is unhealthy: failed to commit proposal: {}",
    R"([{"endpoint":{})",
    R"("Endpoint" : {})",
    "+-{bar}",
});

constexpr auto kLaterLayouts = std::to_array<std::string_view>({
    "  {step} {time} |{bar}| {}",
    "permissions of {} at step {step}:",
    "{} stopped at step {step} {}",
    "{} stopped reading at step {step}, {}",
    R"("Took" : {time})",
    "| {} |{bar}TOOK{bar}| {}",
    "| {} | {time} | {}",
});

constexpr std::string_view kTimeDigits = "0123456789";

// Removes the leading characters that are in `set`, and returns how many there were.
std::size_t skip_all(std::string_view& line, std::string_view set) {
  const std::size_t count = std::min(line.find_first_not_of(set), line.size());
  line.remove_prefix(count);
  return count;
}

bool skip_text(std::string_view& line, std::string_view prefix) {
  if (!line.starts_with(prefix)) return false;
  line.remove_prefix(prefix.size());
  return true;
}

bool skip_duration(std::string_view& line) {
  if (skip_all(line, "0123456789.") == 0) return false;
  skip_text(line, " ");
  return std::ranges::any_of(std::array{"ns", "us", "\xc2\xb5s", "ms", "s"},
                             [&](const char* unit) { return skip_text(line, unit); });
}

// Removes from both what the layout begins with. Returns false if the line begins differently.
bool skip_next(std::string_view& layout, std::string_view& line) {
  if (skip_text(layout, "{bar}")) {
    skip_all(line, " #.x+-");
    return true;
  }
  if (skip_text(layout, "{step}")) {
    skip_all(line, " ");
    if (skip_all(line, kTimeDigits) == 0) return false;
    if (skip_text(line, "-")) skip_all(line, kTimeDigits);
    return true;
  }
  if (skip_text(layout, "{clock}")) {
    return skip_all(line, kTimeDigits) > 0 && skip_text(line, ".") &&
           skip_all(line, kTimeDigits) == 6 && skip_text(line, "s");
  }
  if (skip_text(layout, "{time}")) {
    skip_all(line, " ");
    return skip_duration(line);
  }
  const std::string_view character = layout.substr(0, 1);
  layout.remove_prefix(1);
  return skip_text(line, character);
}

// Returns the texts that stand for the layout's {}, or nothing if the line has another layout.
std::optional<std::string> fixed_parts(std::string_view layout, std::string_view line) {
  while (!skip_text(layout, "{}")) {
    if (layout.empty()) return line.empty() ? std::optional(std::string()) : std::nullopt;
    if (!skip_next(layout, line)) return std::nullopt;
  }
  for (std::size_t size = layout.empty() ? line.size() : 0; size <= line.size(); ++size) {
    const auto rest = fixed_parts(layout, line.substr(size));
    if (rest) return std::string(line.substr(0, size)) + '\n' + *rest;
  }
  return std::nullopt;
}

// Removes what `skip` accepts after each occurrence of `label`.
template <class Skip>
std::string without_after(std::string_view label, std::string_view line, Skip skip) {
  std::string out;
  for (std::size_t at = line.find(label); at != line.npos; at = line.find(label)) {
    out += line.substr(0, at + label.size());
    line.remove_prefix(at + label.size());
    skip(line);
  }
  return out.append(line);
}

// Matching a layout with two {} takes quadratic time, and only users' data makes longer lines.
constexpr std::size_t kLongestTimedLine = 4096;

}  // namespace

bool opens_timed_report(std::string_view line) {
  return line.size() <= kLongestTimedLine &&
         std::ranges::any_of(kOpeningLayouts, [&](std::string_view layout) {
           return fixed_parts(layout, line).has_value();
         });
}

bool differs_only_in_timing(std::string_view found, std::string_view expected) {
  if (std::max(found.size(), expected.size()) > kLongestTimedLine) return false;
  const auto fits_both = [&](std::string_view layout) {
    const auto parts = fixed_parts(layout, found);
    return parts && parts == fixed_parts(layout, expected);
  };
  const auto without_took = [](std::string_view json) {
    return without_after(R"("took":")", json, skip_duration);
  };
  return std::ranges::any_of(kOpeningLayouts, fits_both) ||
         std::ranges::any_of(kLaterLayouts, fits_both) ||
         without_took(found) == without_took(expected);
}

bool differs_only_in_steps(std::string_view found, std::string_view expected) {
  const auto without_steps = [](std::string_view sentence) {
    return without_after("step ", sentence,
                         [](std::string_view& rest) { skip_all(rest, kTimeDigits); });
  };
  return without_steps(found) == without_steps(expected);
}

}  // namespace orrery::script
