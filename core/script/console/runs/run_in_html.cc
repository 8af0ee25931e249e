#include "script/console/runs/run_in_html.h"

#include <array>
#include <utility>

namespace orrery::lang {
namespace {

constexpr std::string_view kBegin = "<script type=\"text/plain\" id=\"orrery-run\">\n";
constexpr std::string_view kEnd = "</script>";
constexpr std::string_view kUsualId = "orrery-run";

constexpr auto kEntities = std::to_array<std::pair<char, std::string_view>>(
    {{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}});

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
    out += letter;
    html.remove_prefix(taken);
  }
  return out;
}

}  // namespace

std::string html_text(std::string_view words) {
  std::string out;
  for (const char letter : words) {
    std::string_view shown(&letter, 1);
    for (const auto& [plain, entity] : kEntities) {
      if (letter == plain) shown = entity;
    }
    out += shown;
  }
  return out;
}

std::string embed_run(std::string_view run, std::string_view id) {
  std::string out(kBegin);
  out.replace(out.find(kUsualId), kUsualId.size(), id);
  return out + html_text(run) + std::string(kEnd) + "\n";
}

std::string run_within(std::string_view bytes) {
  const std::size_t begin = bytes.starts_with("<!doctype html>") ? bytes.find(kBegin) : bytes.npos;
  if (begin == bytes.npos) return std::string(bytes);
  const std::string_view rest = bytes.substr(begin + kBegin.size());
  return plain_text(rest.substr(0, rest.find(kEnd)));
}

}  // namespace orrery::lang
