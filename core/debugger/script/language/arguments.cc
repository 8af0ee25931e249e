// Implements the accessors through which a command's handler reads its parsed arguments.
#include "script/language/arguments.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/assert.h"
#include "base/strings/split.h"
#include "script/language/text/duration.h"
#include "script/language/text/result_reference.h"

namespace orrery::script {

std::vector<SourceLine> Arguments::lines_below() const {
  return {block_.begin(), std::ranges::find_if(block_, &SourceLine::is_blank)};
}

const Capture* Arguments::find(std::string_view name) const {
  const Capture* found = nullptr;
  for (const Capture& one : captures_) {
    if (one.name == name) found = &one;
  }
  return found;
}

std::string Arguments::text(std::string_view name) const {
  const Capture* found = find(name);
  return found == nullptr ? std::string{} : found->text;
}

std::vector<std::string> Arguments::texts(std::string_view name) const {
  std::vector<std::string> out;
  for (const Capture& one : captures_) {
    if (one.name == name) out.push_back(one.text);
  }
  return out;
}

bool Arguments::is_on(std::string_view flag) const {
  return text(flag) == "true";
}

namespace {

template <class Number>
Number number_of(const Capture* capture, Number otherwise) {
  // Only the parser sees a reference, which is filled in before its command runs.
  if (capture == nullptr || refers_to_revision(capture->text)) return otherwise;
  const std::string_view word = capture->text;
  const auto number = whole_number<Number>(word.substr(word.starts_with('#') ? 1 : 0));
  check(number.has_value(), "the placeholder has tested the number");
  return *number;
}

}  // namespace

std::int64_t Arguments::integer(std::string_view name, std::int64_t otherwise) const {
  return number_of<std::int64_t>(find(name), otherwise);
}

std::uint64_t Arguments::count(std::string_view name, std::uint64_t otherwise) const {
  return number_of<std::uint64_t>(find(name), otherwise);
}

std::optional<Nanos> Arguments::duration(std::string_view name) const {
  const Capture* found = find(name);
  return found == nullptr ? std::nullopt : parse_duration(found->text);
}

Expression Arguments::expression(std::string_view name) const {
  const Capture* found = find(name);
  check(found != nullptr, "the usage line requires the expression");
  return found->expression;
}

void Arguments::set(std::string_view name, std::string text) {
  for (Capture& capture : std::views::reverse(captures_)) {
    if (capture.name != name) continue;
    capture.text = std::move(text);
    return;
  }
  captures_.push_back(
      {.name = std::string(name), .text = std::move(text), .place = command_, .expression = {}});
}

void Arguments::leave_out(std::string_view name) {
  std::erase_if(captures_, [&](const Capture& one) { return one.name == name; });
}

}  // namespace orrery::script
