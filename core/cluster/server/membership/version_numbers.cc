#include "server/membership/version_numbers.h"

#include <algorithm>
#include <charconv>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/legacy/old_behavior.h"
#include "server/context.h"

namespace orrery::server {

std::pair<int, int> version_numbers(std::string_view version) {
  const char* end = version.data() + version.size();
  int major = 0;
  int minor = 0;
  const auto first = std::from_chars(version.data(), end, major);
  if (first.ec != std::errc() || first.ptr == end || *first.ptr != '.') return {0, 0};
  const auto second = std::from_chars(first.ptr + 1, end, minor);
  if (second.ec != std::errc()) return {0, 0};
  return {major, minor};
}

namespace {

// Removes "-rc.1" or "+build.5" from a version. Returns false unless it has only words between its dots.
bool remove_suffix(std::string_view& version, char sign) {
  const std::size_t at = version.find(sign);
  if (at == std::string_view::npos) return true;
  const std::string_view suffix = version.substr(at + 1);
  version = version.substr(0, at);
  const auto is_allowed = [](char c) {
    return c == '-' || c == '.' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') ||
           (c >= 'A' && c <= 'Z');
  };
  return std::ranges::all_of(suffix, is_allowed) && !suffix.starts_with('.') &&
         !suffix.ends_with('.') && !suffix.contains("..");
}

// from: github.com/coreos/go-semver (Version.Set)
std::optional<std::string> cluster_version_in(std::string_view semantic) {
  if (!remove_suffix(semantic, '+') || !remove_suffix(semantic, '-')) return std::nullopt;
  const std::vector<std::string_view> parts = split_fields(semantic, ".");
  if (std::ranges::count(semantic, '.') != 2 || parts.size() != 3) return std::nullopt;
  const auto major = whole_number<std::int64_t>(parts[0]);
  const auto minor = whole_number<std::int64_t>(parts[1]);
  if (!major || !minor || !whole_number<std::int64_t>(parts[2])) return std::nullopt;
  return text("{}.{}.0", *major, *minor);
}

}  // namespace

// from: etcd server/etcdserver/cluster_util.go (convertToClusterVersion)
std::optional<std::string> as_cluster_version(const Context& context, const std::string& version) {
  if (!context.has_correction(Correction::DowngradeTargetsAreParsed))
    return old_cluster_version(version, version_numbers(version));
  const auto whole = cluster_version_in(version);
  return whole ? whole : cluster_version_in(version + ".0");
}

bool is_older(std::string_view a, std::string_view b) {
  return version_numbers(a) < version_numbers(b);
}

}  // namespace orrery::server
