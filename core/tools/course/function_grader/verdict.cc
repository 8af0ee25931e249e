#include "course/function_grader/verdict.h"

#include <algorithm>
#include <charconv>

#include "base/text.h"

namespace orrery::course::function_grader {

namespace {

constexpr std::string_view kWon = "won\n";
constexpr std::string_view kLost = "lost ";

}  // namespace

std::string to_text(const Verdict& verdict) {
  if (verdict.is_won()) return std::string(kWon);
  const auto one_line = [](std::string sentence) {
    std::ranges::replace(sentence, '\n', ' ');
    return sentence;
  };
  return text("{}{} {}\n{}\n{}", kLost, verdict.presses, one_line(verdict.why),
              one_line(verdict.harm), verdict.run);
}

Result<Verdict> read_verdict(std::string_view output) {
  if (output == kWon) return Verdict{};
  const std::size_t end = output.find('\n');
  Verdict out;
  if (output.starts_with(kLost) && end != std::string_view::npos) {
    const char* last = output.data() + end;
    const auto number = std::from_chars(output.data() + kLost.size(), last, out.presses);
    if (number.ec == std::errc() && number.ptr != last && *number.ptr == ' ') {
      out.why = std::string(number.ptr + 1, last);
      const std::string_view rest = output.substr(end + 1);
      out.harm = rest.substr(0, rest.find('\n'));
      out.run = rest.substr(std::min(out.harm.size() + 1, rest.size()));
      return out;
    }
  }
  return fail(Errc::InvalidArgument,
              "the submitted function exited the process instead of returning");
}

}  // namespace orrery::course::function_grader
