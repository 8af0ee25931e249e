#include "compat/release.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::server {
namespace {

struct Line {
  Version version = {};
  std::string_view name;  // "3.4"
  int newest = 0;
  // The patch numbers that apply if only the minor version is named: the one that a simulated member reports, the one
  // whose behavior it has, and the one that a live server has. They do not follow `newest`, so that such scripts keep
  // their digests.
  int in_worlds = 0;
  int modeled = 0;
  int served = 0;
};

constexpr std::array kReleaseLines{
    Line{Version::V3_4, "3.4", 45, 23, 23, 45}, Line{Version::V3_5, "3.5", 37, 21, 33, 33},
    Line{Version::V3_6, "3.6", 18, 4, 14, 14}, Line{Version::V3_7, "3.7", 5, 0, 1, 1}};

const Line& line_of(Version version) {
  return kReleaseLines.at(static_cast<std::size_t>(version));
}

std::unexpected<Error> no_release(std::string_view word) {
  return fail(
      Errc::InvalidArgument,
      text("expected an etcd release from 3.4 to 3.7, such as v3.6.0, found {}", quoted(word)));
}

}  // namespace

std::string_view to_text(Version version) {
  switch (version) {
    case Version::V3_4: return "v3.4";
    case Version::V3_5: return "v3.5";
    case Version::V3_6: return "v3.6";
    case Version::V3_7: return "v3.7";
  }
  return "";
}

std::string release_of(const Release& release) {
  const Line& line = line_of(release.line);
  return text("{}.{}", line.name, release.patch.value_or(line.in_worlds));
}

std::string word_of(const Release& release) {
  return release.patch ? "v" + release_of(release) : std::string(to_text(release.line));
}

std::string cluster_version_of(Version version) {
  return text("{}.0", line_of(version).name);
}

int newest_patch(Version line) {
  return line_of(line).newest;
}

int modeled_patch(Version line) {
  return line_of(line).modeled;
}

int served_patch(Version line) {
  return line_of(line).served;
}

Result<Version> parse_release(std::string_view word) {
  std::string_view name = word;
  if (name.starts_with('v')) name.remove_prefix(1);
  const auto line =
      std::ranges::find(kReleaseLines, name.substr(0, name.find('.', 2)), &Line::name);
  if (line == kReleaseLines.end()) return no_release(word);
  return line->version;
}

Result<NamedRelease> find_release(std::string_view word) {
  const auto line = parse_release(word);
  if (!line) return fail(line.error());
  NamedRelease out{.release = {.line = *line}, .notice = {}};
  const std::size_t dot = word.find('.', word.find('.') + 1);
  if (dot == std::string_view::npos) return out;
  const std::string_view number = word.substr(dot + 1);
  if (number == "x") return out;  // "v3.5.x" names the minor version
  // A pre-release such as "v3.6.0-rc.1" counts as its release.
  const std::size_t digits = std::min(number.find_first_not_of("0123456789"), number.size());
  const bool is_whole = digits == number.size();
  if (digits == 0 || (!is_whole && number[digits] != '-')) return no_release(word);
  // A number that overflows an int is treated like any other unknown release.
  const int newest = newest_patch(*line);
  const auto patch = whole_number<int>(number.substr(0, digits));
  out.release.patch = std::min(patch.value_or(newest), newest);
  if (patch == out.release.patch && is_whole) return out;
  out.notice =
      text("there is no {} in Orrery; the nearest known release is {}", word, word_of(out.release));
  return out;
}

}  // namespace orrery::server
