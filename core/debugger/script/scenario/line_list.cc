#include "script/scenario/line_list.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace orrery::scenario {
namespace {

// 1 is "a", and 27 is "aa".
std::string letters_for(std::size_t count) {
  std::string out;
  for (; count > 0; count = (count - 1) / 26)
    out.insert(out.begin(), static_cast<char>('a' + (count - 1) % 26));
  return out;
}

template <class IsWanted>
UserLines with_lines_in_place(UserLines lines, const UserLines& source, IsWanted is_wanted) {
  std::set<std::uint64_t> known;
  for (const UserLine& line : lines) known.insert(line.id);
  std::map<std::uint64_t, UserLines> below;  // by the ID of the line above
  UserLines out;
  UserLines* group = &out;
  for (const UserLine& line : source) {
    if (known.contains(line.id)) {
      group = &below[line.id];
    } else if (is_wanted(line)) {
      group->push_back(line);
    }
  }
  for (UserLine& line : lines) {
    const UserLines more = std::exchange(below[line.id], {});
    out.push_back(std::move(line));
    out.insert(out.end(), more.begin(), more.end());
  }
  return out;
}

}  // namespace

std::vector<std::string> labels_of(const UserLines& lines) {
  std::vector<std::string> out;
  out.reserve(lines.size());
  std::size_t number = 0;
  std::size_t asides = 0;
  for (const UserLine& line : lines) {
    asides = line.is_aside() ? asides + 1 : 0;
    if (asides == 0) ++number;
    out.push_back(std::to_string(number) + letters_for(asides));
  }
  return out;
}

std::optional<std::size_t> index_of(const UserLines& lines, std::uint64_t id) {
  const auto found = std::ranges::find(lines, id, &UserLine::id);
  if (found == lines.end()) return std::nullopt;
  return static_cast<std::size_t>(found - lines.begin());
}

const UserLine& cluster_in(const UserLines& lines) {
  return *std::ranges::find(lines, UserLine::Kind::Cluster, &UserLine::kind);
}

UserLines without_asides(UserLines lines) {
  std::erase_if(lines, [](const UserLine& line) { return line.is_aside(); });
  return lines;
}

UserLines with_asides(UserLines lines, const UserLines& source) {
  return with_lines_in_place(std::move(lines), source,
                             [](const UserLine& line) { return line.is_aside(); });
}

UserLines with_newer_lines(UserLines lines, const UserLines& source, std::uint64_t first_id) {
  const auto is_newer = [&](const UserLine& line) { return line.id >= first_id; };
  const auto tail = std::ranges::find_if_not(source.rbegin(), source.rend(), is_newer).base();
  UserLines out = with_lines_in_place(std::move(lines), UserLines(source.begin(), tail), is_newer);
  out.insert(out.end(), tail, source.end());
  return out;
}

}  // namespace orrery::scenario
