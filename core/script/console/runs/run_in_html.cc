#include "script/console/runs/run_in_html.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "script/language/text/ascii.h"

namespace orrery::script {
namespace {

constexpr std::string_view kBegin = "<script type=\"text/plain\" id=\"orrery-run\">\n";
constexpr std::string_view kEnd = "</script>";
constexpr std::string_view kDefaultId = "orrery-run";

constexpr auto kEntities = std::to_array<std::pair<char, std::string_view>>(
    {{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}});

constexpr std::size_t kByteReference = std::string_view("&#xff;").size();

std::string plain_text(std::string_view html) {
  std::string out;
  while (!html.empty()) {
    std::size_t taken = 1;
    char letter = html.front();
    for (const auto& [plain, entity] : kEntities) {
      if (!html.starts_with(entity)) continue;
      taken = entity.size();
      letter = plain;
    }
    if (html.starts_with("&#x") && html.size() >= kByteReference &&
        html[kByteReference - 1] == ';') {
      const auto byte = whole_number<std::uint32_t>(html.substr(3, 2), 16);
      if (byte) taken = kByteReference;
      if (byte) letter = static_cast<char>(*byte);
    }
    out += letter;
    html.remove_prefix(taken);
  }
  return out;
}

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
  return (bare + " ").find(text(" id={} ", kDefaultId)) != std::string::npos;
}

}  // namespace

std::string html_text(std::string_view input) {
  std::string out;
  while (!input.empty()) {
    const Rune rune = first_rune(input);
    // Browsers replace these bytes when they read a page.
    if (rune.length == 0 || rune.code == 0) {
      out += text("&#x{:02x};", static_cast<std::uint8_t>(input.front()));
      input.remove_prefix(1);
      continue;
    }
    std::string_view shown = input.substr(0, rune.length);
    for (const auto& [plain, entity] : kEntities) {
      if (input.front() == plain) shown = entity;
    }
    out += shown;
    input.remove_prefix(rune.length);
  }
  return out;
}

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
    return plain_text(bytes.substr(begin, at - begin));
  }
  return std::string(bytes);
}

bool names_saved_run(std::string_view file) {
  const std::string name = in_lower_case(file);
  return name.ends_with(".orrery") || name.ends_with(".html") || name.ends_with(".htm");
}

}  // namespace orrery::script
