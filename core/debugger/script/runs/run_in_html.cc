#include "script/runs/run_in_html.h"

#include <algorithm>

#include "base/strings/ascii.h"
#include "base/strings/markup.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::script {
namespace {

constexpr std::string_view kBegin = "<script type=\"text/plain\" id=\"orrery-run\">\n";
constexpr std::string_view kEnd = "</script>";
constexpr std::string_view kDefaultId = "orrery-run";

std::string in_lower_case(std::string_view text) {
  std::string out(text);
  std::ranges::transform(out, out.begin(), lower_case);
  return out;
}

// Serializers differ in the order of attributes and in their quotes.
bool is_run_tag(std::string_view tag) {
  std::string bare(tag);
  std::erase_if(bare, [](char c) { return c == '"' || c == '\''; });
  std::ranges::replace_if(bare, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  return (bare + " ").contains(text(" id={} ", kDefaultId));
}

}  // namespace

std::string embed_run(std::string_view run, std::string_view id) {
  std::string out(kBegin);
  out.replace(out.find(kDefaultId), kDefaultId.size(), id);
  return out + html_text(run) + std::string(kEnd) + "\n";
}

std::string run_within(std::string_view bytes) {
  const std::size_t first = bytes.find_first_not_of(" \t\r\n");
  if (first == bytes.npos || bytes[first] != '<') return std::string(bytes);
  const std::string page = in_lower_case(bytes);
  for (std::size_t at = page.find("<script"); at != page.npos; at = page.find("<script", at)) {
    const std::size_t tag_end = page.find('>', at);
    if (tag_end == page.npos) break;
    const bool is_run = is_run_tag(std::string_view(page).substr(at, tag_end - at));
    at = std::min(page.find("</script", tag_end), page.size());
    if (!is_run) continue;
    const std::size_t begin = std::min(page.find_first_not_of(" \t\r\n", tag_end + 1), at);
    return from_html_text(bytes.substr(begin, at - begin));
  }
  return std::string(bytes);
}

bool names_saved_run(std::string_view file) {
  const std::string name = in_lower_case(file);
  return name.ends_with(".orrery") || name.ends_with(".html") || name.ends_with(".htm");
}

}  // namespace orrery::script
