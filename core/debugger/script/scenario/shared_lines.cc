#include "script/scenario/shared_lines.h"

#include <algorithm>
#include <map>
#include <utility>

#include "script/scenario/line_list.h"

namespace orrery::scenario {
namespace {

constexpr std::string_view kBackgroundSign = " &";

// A fork in the middle of a request leaves one branch waiting for its response, and the other one only sending it.
UserLine as_on_other_branch(const UserLine& edited, const UserLine& own, const UserLine& other) {
  if (edited.text == own.text) return other;
  UserLine out = edited;
  out.id = other.id;
  const bool is_sent_only = other.text.ends_with(kBackgroundSign);
  if (own.text.ends_with(kBackgroundSign) == is_sent_only ||
      edited.text.ends_with(kBackgroundSign) == is_sent_only)
    return out;
  const std::string text = is_sent_only
                               ? edited.text + std::string(kBackgroundSign)
                               : edited.text.substr(0, edited.text.size() - kBackgroundSign.size());
  if (edited.kind == UserLine::Kind::Request && parse_line(text)) out.text = text;
  return out;
}

// How many numbered lines two branches have in common.
struct SharedBeginning {
  std::size_t lines = 0;
  // The same, or one more if the fork lies within the next line, which each branch has in its own words.
  std::size_t begun = 0;
};

SharedBeginning shared_beginning(const UserLines& own, const UserLines& other, std::size_t common) {
  const auto is_same = [&](const UserLine& a, const UserLine& b) {
    return a.text == b.text && a.end == b.end && a.end <= common;
  };
  const auto [mine, theirs] = std::ranges::mismatch(own, other, is_same);
  const auto whole = static_cast<std::size_t>(mine - own.begin());
  if (mine == own.end() || theirs == other.end() || mine->begin >= common) return {whole, whole};
  const bool is_one_line = mine->text == theirs->text || (mine->kind == UserLine::Kind::Request &&
                                                          theirs->kind == UserLine::Kind::Request);
  return {whole + (is_one_line ? 1U : 0U), whole + 1};
}

}  // namespace

std::optional<LineChange> shared_change(const UserLines& own_lines, const UserLines& edited_lines,
                                        const UserLines& other_lines, std::size_t common) {
  const UserLines own = without_asides(own_lines);
  const UserLines other = without_asides(other_lines);
  const SharedBeginning shared = shared_beginning(own, other, common);
  std::map<std::uint64_t, std::size_t> places;
  for (std::size_t i = 0; i < own.size(); ++i) places[own[i].id] = i;
  const auto place_of = [&](const UserLine& line) {
    const auto found = places.find(line.id);
    return found == places.end() ? SIZE_MAX : found->second;
  };
  UserLines edited = without_asides(edited_lines);
  while (!edited.empty() && place_of(edited.back()) >= shared.begun) edited.pop_back();
  // One line of the branch's own among the shared ones has moved up. Several are there because a shared one moved down.
  const auto is_own = [&](const UserLine& line) {
    return place_of(line) >= shared.begun && place_of(line) != SIZE_MAX;
  };
  if (std::ranges::count_if(edited, is_own) > 1) std::erase_if(edited, is_own);
  LineChange out{
      .before = {other.begin(), other.begin() + static_cast<std::ptrdiff_t>(shared.lines)},
      .after = {}};
  for (const UserLine& line : edited) {
    const std::size_t place = place_of(line);
    if (place < shared.lines)
      out.after.push_back(as_on_other_branch(line, own[place], other[place]));
    if (place >= shared.begun) out.after.push_back(line);
  }
  const auto [was, is] = std::ranges::mismatch(
      out.before, out.after,
      [](const UserLine& a, const UserLine& b) { return a.id == b.id && a.text == b.text; });
  if (was == out.before.end() && is == out.after.end()) return std::nullopt;
  out.begin = was == out.before.begin() ? 0 : std::prev(was)->end;
  return out;
}

UserLines with_change(const UserLines& lines, const LineChange& change) {
  UserLines out = without_asides(lines);
  std::erase_if(out, [&](const UserLine& line) {
    return index_of(change.before, line.id) && !index_of(change.after, line.id);
  });
  // The lines that it has take each other's places, in their new order.
  std::vector<std::size_t> places;
  UserLines known;
  for (const UserLine& line : change.after) {
    const auto place = index_of(out, line.id);
    if (!place) continue;
    const auto old = index_of(change.before, line.id);
    places.push_back(*place);
    known.push_back(old && change.before[*old].text == line.text ? out[*place] : line);
  }
  std::ranges::sort(places);
  for (std::size_t i = 0; i < places.size(); ++i) out[places[i]] = std::move(known[i]);
  std::size_t next = 0;
  for (const UserLine& line : change.after) {
    if (const auto place = index_of(out, line.id)) {
      next = *place + 1;
    } else if (!index_of(change.before, line.id)) {
      out.insert(out.begin() + static_cast<std::ptrdiff_t>(next++), line);
    }
  }
  return with_asides(std::move(out), lines);
}

}  // namespace orrery::scenario
