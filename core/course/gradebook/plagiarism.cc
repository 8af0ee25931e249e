#include "course/gradebook/plagiarism.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/runs/run_in_html.h"

namespace orrery::lab {

namespace {

using lang::html_text;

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
  for (const std::string_view line : words_in(typed, "\n")) out.push_back(plain(line));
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
    const bool is_given = line.starts_with("answer ") || lab.find(line) != std::string::npos;
    if (!is_given) out.insert(std::move(line));
  }
  return out;
}

// The rarity in bits: 3 means one time in eight.
std::size_t rarity_of(std::size_t who, std::size_t all) {
  return static_cast<std::size_t>(std::bit_width(all / who)) - 1;
}

using Counts = std::map<std::string, std::size_t>;

std::optional<SimilarSubmissions> compare(const std::vector<std::set<std::string>>& lines,
                                          const Counts& counts, std::size_t one,
                                          std::size_t other) {
  SimilarSubmissions out{.one = one, .other = other};
  std::ranges::set_intersection(lines[one], lines[other], std::back_inserter(out.shared));
  const bool is_small = lines.size() < kFewest;
  out.is_same = is_small && lines[one] == lines[other] && lines[one].size() >= kShortest;
  const auto rarity_in_class = [&](const std::string& line) {
    return rarity_of(counts.at(line), lines.size());
  };
  if (!out.is_same) {
    std::erase_if(out.shared, [&](const auto& line) { return rarity_in_class(line) == 0; });
  }
  std::size_t rarity = 0;
  for (const std::string& line : out.shared) rarity += rarity_in_class(line);
  // Corrects for the number of pairs, allowing a false positive one time in sixteen.
  const auto pairs = static_cast<std::size_t>(std::bit_width(lines.size() * lines.size() / 2));
  const bool is_rare = !is_small && rarity >= pairs + 4;
  if (!is_rare && !out.is_same) return std::nullopt;
  std::ranges::stable_sort(out.shared, {},
                           [&](const std::string& line) { return counts.at(line); });
  return out;
}

std::string words_of(const SimilarSubmissions& pair) {
  if (!pair.student.empty()) return "both submitted a record of " + pair.student;
  return pair.is_same ? "identical commands throughout"
                      : text("{} lines in common that few others have typed", pair.shared.size());
}

std::string marked(const CohortRow& row, const std::vector<std::string>& shared) {
  std::string out;
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    if (row.parts[i].typed.empty()) continue;
    out += text("<b>Part {}</b>\n", i + 1);
    for (const std::string& line : plain_lines(row.parts[i].typed)) {
      const bool is_shared = std::ranges::find(shared, line) != shared.end();
      out += (is_shared ? "<mark>" + html_text(line) + "</mark>" : html_text(line)) + "\n";
    }
  }
  return out;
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
  std::vector<SimilarSubmissions> out;
  for (std::size_t one = 0; one < rows.size(); ++one) {
    for (std::size_t other = one + 1; other < rows.size(); ++other) {
      auto pair = compare(lines, counts, one, other);
      const std::string& student = rows[one].student;
      const bool is_one_record = !student.empty() && student == rows[other].student;
      if (!pair && is_one_record) pair = SimilarSubmissions{.one = one, .other = other};
      if (pair && is_one_record) pair->student = student;
      if (pair) out.push_back(std::move(*pair));
    }
  }
  return out;
}

std::string words_of(const std::vector<SimilarSubmissions>& pairs,
                     const std::vector<CohortRow>& rows) {
  std::string out;
  for (const SimilarSubmissions& pair : pairs) {
    out += text("{} and {} have {}.\n", rows[pair.one].name, rows[pair.other].name, words_of(pair));
  }
  return out.empty()
             ? ""
             : "\nSubmissions that are more similar than expected by chance, for your review:\n" +
                   out;
}

std::string html_of(const std::vector<SimilarSubmissions>& pairs,
                    const std::vector<CohortRow>& rows) {
  std::string out;
  for (const SimilarSubmissions& pair : pairs) {
    out += "<table><tr>";
    for (const std::size_t who : {pair.one, pair.other}) {
      out += text("<th>{}</th>", html_text(rows[who].name));
    }
    out += "</tr><tr>";
    for (const std::size_t who : {pair.one, pair.other}) {
      out += text("<td><pre>{}</pre></td>", marked(rows[who], pair.shared));
    }
    out += "</tr></table>\n";
    if (!pair.student.empty()) out += "<p>They have " + html_text(words_of(pair)) + ".</p>\n";
  }
  return out.empty() ? ""
                     : "<h2>More similar than expected by chance</h2>\n"
                       "<p>Highlighted lines appear in few other submissions. This is not proof of "
                       "copying: ask both students.</p>\n" +
                           out;
}

}  // namespace orrery::lab
