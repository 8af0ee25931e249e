#include "compat/bug_lookup.h"

#include <algorithm>
#include <array>
#include <string>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::server {
namespace {

// The museum's IDs are accepted in lower case too.
bool is_same_card(std::string_view card, std::string_view word) {
  return !word.empty() && word.substr(1) == card.substr(1) &&
         (word.front() == card.front() || word.front() == card.front() - 'A' + 'a');
}

// Returns an empty string unless the word is a likely misspelling or a part of a name.
std::string_view similar_bug_name(std::string_view word) {
  constexpr std::size_t kShortestPart = 4;
  const auto distance = [&](const BugRow& row) { return letters_apart(word, row.name); };
  const auto nearest = std::ranges::min_element(bug_table(), {}, distance);
  if (distance(*nearest) <= nearest->name.size() / 2) return nearest->name;
  for (const BugRow& row : bug_table()) {
    if (word.size() >= kShortestPart && row.name.contains(word)) {
      return row.name;
    }
  }
  return {};
}

std::unexpected<Error> no_such_bug(std::string_view word) {
  if (const auto number = issue_number_in(word)) {
    return fail(Errc::NotFound,
                text("there is no bug switch for etcd issue #{}; `orrery bugs` lists the issues "
                     "that have one",
                     *number));
  }
  const std::string_view similar = similar_bug_name(word.substr(0, kExcerpt * 2));
  return fail(Errc::NotFound,
              text("there is no bug switch named {}; {}`orrery bugs` lists them", quoted(word),
                   similar.empty() ? "" : text("did you mean {}? ", similar)));
}

}  // namespace

std::optional<std::uint64_t> issue_number_in(std::string_view word) {
  constexpr std::array<std::string_view, 2> kPages{"/etcd/issues/", "/etcd/pull/"};
  for (const std::string_view page : kPages) {
    const std::size_t at = word.find(page);
    if (at == std::string_view::npos) continue;
    word.remove_prefix(at + page.size());
    return whole_number(word.substr(0, word.find_first_of("/#?")));
  }
  for (const std::string_view prefix : {"PR ", "etcd-io/", "etcd", " ", "#"}) {
    if (word.starts_with(prefix)) word.remove_prefix(prefix.size());
  }
  return whole_number(word);
}

Result<std::vector<const BugRow*>> find_bugs(std::string_view word) {
  const auto table = bug_table();
  if (const auto row = std::ranges::find(table, word, &BugRow::name); row != table.end()) {
    return std::vector{&*row};
  }
  auto number = issue_number_in(word);
  // #17081 is the report that #17078 fixed.
  if (number == 17081U) number = 17078;
  std::vector<const BugRow*> out = bugs_by_card();
  std::erase_if(out, [&](const BugRow* row) {
    if (!number) return !is_same_card(row->card, word);
    return issue_number_in(row->issue) != number && issue_number_in(row->fix) != number;
  });
  if (out.empty()) return no_such_bug(word);
  return out;
}

Result<BugSet> parse_bugs(std::string_view names) {
  BugSet out;
  if (names == "none") return out;
  while (true) {
    const std::size_t comma = names.find(',');
    const auto rows = find_bugs(names.substr(0, comma));
    if (!rows) return fail(rows.error());
    for (const BugRow* row : *rows) out.add(row->bug);
    if (comma == std::string_view::npos) return out;
    names.remove_prefix(comma + 1);
  }
}

}  // namespace orrery::server
