#include "sim/external_node/crash_cause.h"

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::external_node {
namespace {

using ErrorLines = std::span<const std::string_view>;

bool mentions(std::string_view line, std::string_view phrase) {
  return line.contains(phrase);
}

std::string_view base_name(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

std::string with_place(std::string_view cause, const std::string& place) {
  constexpr std::size_t kLongest = 400;
  cause = trimmed(cause);
  return valid_utf8(text("{}{}{}", cause.substr(0, kLongest), cause.size() > kLongest ? "..." : "",
                         place.empty() ? "" : " (" + place + ")"));
}

// A frame reads `  File "node.py", line 41, in vote`, and the exception follows the last one without an indent.
std::string python_cause(ErrorLines lines) {
  constexpr std::string_view kFile = "  File \"";
  constexpr std::string_view kLine = "\", line ";
  std::string place;
  std::string_view cause;
  bool is_in_traceback = false;
  for (const std::string_view line : lines) {
    const std::size_t end = line.find(kLine);
    if (line.starts_with(kFile) && end != std::string_view::npos && end >= kFile.size()) {
      is_in_traceback = true;
      const std::string_view path = line.substr(kFile.size(), end - kFile.size());
      if (mentions(path, "/lib/python") || path.starts_with('<')) continue;
      place = text("{}:{}", base_name(path), leading_number(line.substr(end + kLine.size())));
    } else if (is_in_traceback && !line.starts_with(' ')) {
      is_in_traceback = false;
      cause = line;
    }
  }
  return cause.empty() ? std::string() : with_place(cause, place);
}

bool states_cause(std::string_view line) {
  constexpr std::array kStarts{"panic: ", "fatal error: ", "Exception in thread ", "  what(): "};
  return std::ranges::any_of(kStarts, [&](const char* one) { return line.starts_with(one); }) ||
         mentions(line, " panicked at ") || mentions(line, ": Assertion ") ||
         line.substr(0, line.find(' ')).ends_with("Error:");
}

// The innermost frame of a stack trace that is not in the language's runtime.
std::string first_own_frame(ErrorLines lines) {
  for (const std::string_view line : lines) {
    if (mentions(line, "/runtime/") || mentions(line, "java.base/")) continue;
    for (const std::string_view word : split_fields(line, " \t()")) {
      const std::vector<std::string_view> parts = split_fields(base_name(word), ":");
      if (parts.size() < 2 || !mentions(parts[0], ".") || !whole_number(parts[1])) continue;
      return text("{}:{}", parts[0], parts[1]);
    }
  }
  return {};
}

}  // namespace

std::string crash_cause(std::string_view standard_error) {
  const std::vector<std::string_view> all = split_fields(standard_error, "\r\n");
  if (all.empty()) return {};
  if (std::string cause = python_cause(all); !cause.empty()) return cause;
  const auto stated = std::ranges::find_if(all, states_cause);
  if (stated == all.end()) return with_place(all.back(), {});
  const ErrorLines stack(stated + 1, all.end());
  // Rust names the place first, and the cause on the next line.
  if (stated->ends_with(':') && !stack.empty()) {
    return with_place(stack.front(), first_own_frame({stated, stated + 1}));
  }
  return with_place(*stated, first_own_frame(stack));
}

}  // namespace orrery::external_node
