#include "course/gradebook/plagiarism.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>

#include "base/strings/markup.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/list_format.h"

namespace orrery::course {

namespace {

constexpr std::size_t kFewest =
    5;  // smallest class in which common lines can be told from copied ones
constexpr std::size_t kShortest = 8;  // fewest original lines for reporting two identical records

// Ignores whitespace, and a choice's number if its text follows.
std::string plain(std::string_view line) {
  std::string out;
  for (const char c : line) {
    if (c != ' ' || !out.ends_with(' ')) out += c;
  }
  return out;
}

std::vector<std::string> plain_lines(std::string_view typed) {
  std::vector<std::string> out;
  for (const std::string_view line : split_fields(typed, "\n")) out.push_back(plain(line));
  return out;
}

std::string all_typed(const CohortRow& row) {
  std::string out;
  for (const CohortPart& part : row.parts) out += part.typed;
  return out;
}

// The lines that are not in the lab itself. Correct answers are excluded, since everyone shares them.
std::set<std::string> own_lines(const CohortRow& row, const std::string& lab) {
  std::set<std::string> out;
  for (std::string& line : plain_lines(all_typed(row))) {
    const bool is_given = line.starts_with("answer ") || lab.contains(line);
    if (!is_given) out.insert(std::move(line));
  }
  return out;
}

// The rarity in bits: 3 means one time in eight.
std::size_t rarity_of(std::size_t count, std::size_t all) {
  return static_cast<std::size_t>(std::bit_width(all / count)) - 1;
}

using Counts = std::map<std::string, std::size_t>;

using OwnLines = std::vector<std::set<std::string>>;

// Returns the lines that make two records similar. Empty if they are not.
std::vector<std::string> telling_lines(const OwnLines& lines, const Counts& counts, std::size_t one,
                                       std::size_t other) {
  std::vector<std::string> out;
  std::ranges::set_intersection(lines[one], lines[other], std::back_inserter(out));
  if (lines.size() < kFewest) {
    if (lines[one] != lines[other] || out.size() < kShortest) out.clear();
    return out;
  }
  const auto rarity_in_class = [&](const std::string& line) {
    return rarity_of(counts.at(line), lines.size());
  };
  std::erase_if(out, [&](const auto& line) { return rarity_in_class(line) == 0; });
  std::size_t rarity = 0;
  for (const std::string& line : out) rarity += rarity_in_class(line);
  // Corrects for the number of pairs, allowing a false positive one time in sixteen.
  const auto pairs = static_cast<std::size_t>(std::bit_width(lines.size() * lines.size() / 2));
  if (rarity < pairs + 4) out.clear();
  return out;
}

// Joins similar pairs into connected components.
std::vector<SimilarSubmissions> groups_by_lines(const OwnLines& lines, const Counts& counts) {
  std::vector<SimilarSubmissions> out;
  std::vector<bool> is_placed(lines.size());
  for (std::size_t first = 0; first < lines.size(); ++first) {
    if (is_placed[first]) continue;
    is_placed[first] = true;
    SimilarSubmissions group{.members = {first}, .what = {}};
    for (std::size_t at = 0; at < group.members.size(); ++at) {
      for (std::size_t other = first + 1; other < lines.size(); ++other) {
        if (is_placed[other]) continue;
        const auto shared = telling_lines(lines, counts, group.members[at], other);
        if (shared.empty()) continue;
        is_placed[other] = true;
        group.members.push_back(other);
        group.shared.insert(shared.begin(), shared.end());
      }
    }
    if (group.members.size() == 1) continue;
    std::ranges::sort(group.members);
    group.what = lines.size() < kFewest ? "identical commands throughout"
                                        : text("{} lines in common that few other students typed",
                                               group.shared.size());
    out.push_back(std::move(group));
  }
  return out;
}

// The rows that share a value of the field, for each value that several have.
std::map<std::string, std::vector<std::size_t>> sharing(const std::vector<CohortRow>& rows,
                                                        std::string CohortRow::* field) {
  std::map<std::string, std::vector<std::size_t>> out;
  for (std::size_t i = 0; i < rows.size(); ++i) out[rows[i].*field].push_back(i);
  std::erase_if(out, [](const auto& one) { return one.first.empty() || one.second.size() == 1; });
  return out;
}

std::string sentence_of(const SimilarSubmissions& group, const std::vector<CohortRow>& rows) {
  std::vector<std::string> names;
  names.reserve(group.members.size());
  for (const std::size_t count : group.members) names.push_back(rows[count].name);
  return text("{} have {}.", narration::format_list(names), group.what);
}

std::string marked(const CohortRow& row, const std::set<std::string>& shared) {
  std::string out;
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    if (row.parts[i].typed.empty()) continue;
    out += text("<b>Part {}</b>\n", i + 1);
    for (const std::string& line : plain_lines(row.parts[i].typed)) {
      const bool is_shared = shared.contains(line);
      out += (is_shared ? "<mark>" + html_text(line) + "</mark>" : html_text(line)) + "\n";
    }
  }
  return out;
}

// Without this, a teacher would take the lack of a finding for an all-clear.
std::string code_check_caveat(const std::vector<CohortRow>& rows) {
  const auto has_code = [](const CohortRow& row) { return !row.code.empty(); };
  if (std::ranges::count_if(rows, has_code) < 2) return {};
  return "The copy check finds exact copies of code only, so one renamed variable escapes it. To "
         "find edited copies, use JPlag (https://github.com/jplag/JPlag).\n";
}

}  // namespace

std::vector<SimilarSubmissions> alike_in(const std::vector<CohortRow>& rows,
                                         const std::string& lab) {
  std::vector<std::set<std::string>> lines;
  Counts counts;
  for (const CohortRow& row : rows) {
    lines.push_back(own_lines(row, lab));
    for (const std::string& line : lines.back()) ++counts[line];
  }
  std::vector<SimilarSubmissions> out = groups_by_lines(lines, counts);
  for (const auto& [student, members] : sharing(rows, &CohortRow::student)) {
    const std::string_view all = members.size() == 2 ? "both" : "all";
    out.push_back({members, text("{} submitted a record of {}", all, student)});
  }
  for (const auto& [_, members] : sharing(rows, &CohortRow::code)) {
    out.push_back({members, "the same lines of code"});
  }
  return out;
}

std::string describe_similarities(const std::vector<SimilarSubmissions>& groups,
                                  const std::vector<CohortRow>& rows) {
  std::string out;
  for (const SimilarSubmissions& group : groups) out += sentence_of(group, rows) + "\n";
  if (!out.empty()) {
    out.insert(0,
               "\nSubmissions that are more similar than expected by chance, for your review:\n");
  }
  return out + code_check_caveat(rows);
}

std::string html_of(const std::vector<SimilarSubmissions>& groups,
                    const std::vector<CohortRow>& rows) {
  constexpr std::size_t kMaxSideBySide = 4;
  std::string out;
  for (const SimilarSubmissions& group : groups) {
    out += text("<p>{}</p>\n", html_text(sentence_of(group, rows)));
    if (group.shared.empty()) continue;
    std::string names;
    std::string typed;
    for (std::size_t i = 0; i < std::min(group.members.size(), kMaxSideBySide); ++i) {
      const CohortRow& row = rows[group.members[i]];
      names += text("<th>{}</th>", html_text(row.name));
      typed += text("<td><pre>{}</pre></td>", marked(row, group.shared));
    }
    out += text("<table><tr>{}</tr><tr>{}</tr></table>\n", names, typed);
  }
  if (!out.empty()) {
    out.insert(0,
               "<h2>More similar than expected by chance</h2>\n"
               "<p>Highlighted lines appear in few other submissions. This is not proof of "
               "copying: ask the students.</p>\n");
  }
  const std::string caveat = code_check_caveat(rows);
  return caveat.empty() ? out : text("{}<p>{}</p>\n", out, caveat);
}

}  // namespace orrery::course
