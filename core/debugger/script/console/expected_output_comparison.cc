#include "script/console/expected_output_comparison.h"

#include <algorithm>
#include <set>
#include <string>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/legacy/panic_text.h"
#include "script/console/step_and_time_layouts.h"

namespace orrery::script {
namespace {

using Wording = Piece::Wording;
// The numbers of expected lines that the output so far can account for.
using Matched = std::set<std::size_t>;

std::string_view label_of(std::string_view line) {
  const std::size_t colon = line.find(": ");
  return colon == std::string_view::npos ? std::string_view() : line.substr(0, colon);
}

// "   123 1.204567s  A sentence.", the "- ..." lines below it, or the sentence for an empty run.
bool is_narration_line(std::string_view line) {
  const std::vector<std::string_view> words = split_fields(line);
  if (words.size() < 2) return false;
  if (words[0] == "-") return line.starts_with("  ");
  return words[0] == "nothing" || (whole_number(words[0]) && words[1].ends_with('s'));
}

// A line of output, and what the rest of its piece says about it.
struct PrintedLine {
  std::string_view text;
  Wording wording = Wording::Data;
  bool is_timed = false;  // it belongs to a report with step numbers or times
};

bool is_same_data(const PrintedLine& found, std::string_view expected) {
  const auto is_same = [&](std::string_view line) {
    return line == expected || (found.is_timed && differs_only_in_timing(line, expected));
  };
  // Data can quote the text of a panic, which is prose.
  return is_same(found.text) || is_same(server::original_panic_text(found.text));
}

bool starts_like(const PrintedLine& line, std::string_view expected) {
  const std::string_view found = line.text;
  switch (line.wording) {
    case Wording::Data: return is_same_data(line, expected);
    case Wording::Labeled: return label_of(found) == label_of(expected);
    case Wording::Explanation:
      return differs_only_in_steps(found, expected) ||
             (found.ends_with(':') && expected.ends_with(':'));
    case Wording::Narration: return is_narration_line(expected);
    case Wording::Free: return true;
  }
  return false;
}

bool continues_with(Wording wording, std::string_view expected) {
  if (wording == Wording::Explanation) return expected.starts_with("  ");
  return wording == Wording::Free || (wording == Wording::Narration && is_narration_line(expected));
}

Matched match_next(const Matched& before, const PrintedLine& found,
                   const std::vector<std::string>& expected) {
  Matched out;
  for (std::size_t at : before) {
    if (at == expected.size() || !starts_like(found, expected[at])) continue;
    bool is_new = out.insert(++at).second;
    while (is_new && at < expected.size() && continues_with(found.wording, expected[at])) {
      is_new = out.insert(++at).second;
    }
  }
  return out;
}

}  // namespace

Result<void> compare_except_prose(std::string_view file, const ScriptBlock& block,
                                  const std::vector<Piece>& pieces) {
  Matched matched{0};
  for (const Piece& piece : pieces) {
    if (piece.kind != Piece::Kind::Output && piece.kind != Piece::Kind::Error) continue;
    std::vector<std::string> lines = line_texts(piece.text);
    // The other wordings may have another number of lines, so they are matched as a whole.
    const bool is_by_line = piece.wording == Wording::Data || piece.wording == Wording::Labeled;
    if (!is_by_line) lines.resize(1);
    const bool is_timed = !lines.empty() && opens_timed_report(lines.front());
    for (const std::string& line : lines) {
      Matched next = match_next(matched, {line, piece.wording, is_timed}, block.expected);
      if (next.empty()) return output_mismatch(file, block, *matched.rbegin(), &line);
      matched = std::move(next);
    }
  }
  if (matched.contains(block.expected.size())) return {};
  return output_mismatch(file, block, *matched.rbegin(), nullptr);
}

}  // namespace orrery::script
