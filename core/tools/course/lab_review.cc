#include "course/lab_review.h"

#include <algorithm>

#include "base/strings/split.h"

namespace orrery::course {

namespace {

bool starts_list_item(std::string_view line) {
  const std::size_t digits = std::min(line.find_first_not_of("0123456789"), line.size());
  return line.starts_with("- ") || (digits > 0 && line.substr(digits).starts_with(". "));
}

std::string without_bold(std::string_view line) {
  std::string out(line);
  for (auto at = out.find("**"); at != std::string::npos; at = out.find("**", at)) out.erase(at, 2);
  return out;
}

}  // namespace

std::vector<std::string> review_in(std::string_view markdown) {
  const std::size_t begin = markdown.find("\n## Key terms");
  if (begin == std::string_view::npos) return {};
  std::vector<std::string> out;
  bool is_continued = false;
  for (const std::string_view line : lines_in(markdown.substr(begin))) {
    const std::string line_text = without_bold(trimmed(line));
    const bool is_heading = line.starts_with("## ");
    if (is_heading) {
      out.push_back(line_text.substr(std::min<std::size_t>(3, line_text.size())) + ":");
    } else if (is_continued && !line_text.empty() && !starts_list_item(line)) {
      out.back() += " " + line_text;
    } else if (!line_text.empty()) {
      out.push_back(line_text);
    }
    is_continued = !is_heading && !line_text.empty();
  }
  return out;
}

}  // namespace orrery::course
