#include "gui/session/figure/listing_request.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::gui {
namespace {

// Removes the separator and what follows it from `line`, and returns what followed.
std::string_view take_clause(std::string_view& line, std::string_view separator) {
  const std::size_t at = std::min(line.find(separator), line.size());
  const std::string_view clause = line.substr(std::min(at + separator.size(), line.size()));
  line = line.substr(0, at);
  return trimmed(clause);
}

std::size_t statement_with(const plain_code::Statements& all, std::size_t from,
                           std::string_view code) {
  while (from < all.size() && !all[from].code.contains(code)) ++from;
  return from;
}

}  // namespace

Result<ListingRequest> parse_listing_request(std::string_view line) {
  ListingRequest out;
  out.note = take_clause(line, " => ");
  out.text = take_clause(line, " at ");
  const std::vector<std::string_view> words = split_fields(line);
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (i == 0 && words[i].contains('.')) {
      out.file = words[i];
    } else if (words[i] == "on" && i + 1 < words.size() && words[i + 1].starts_with('n')) {
      out.member = leading_number<std::uint32_t>(words[++i].substr(1));
    } else if (out.function.empty()) {
      out.function = words[i];
    } else if (words[i] == "first") {
      out.call = ListingRequest::Call::First;
    } else if (words[i] == "longest") {
      out.call = ListingRequest::Call::Longest;
    } else {
      return fail(Errc::Syntax,
                  "expected `code [FILE] FUNCTION [on MEMBER] [first|longest] [at TEXT] "
                  "[=> NOTE]`");
    }
  }
  return out;
}

Result<ChosenStatements> choose_statements(const plain_code::Statements& all,
                                           std::span<const script::SourceLine> choices) {
  ChosenStatements out;
  std::size_t next = 1;  // after the heading, whose parameters would match many texts
  for (const script::SourceLine& choice : choices) {
    std::string_view line = choice.text;
    const std::string_view note = take_clause(line, " => ");
    const std::string_view end = take_clause(line, " .. ");
    const std::size_t first = statement_with(all, next, trimmed(line));
    const std::size_t last = end.empty() ? first : statement_with(all, first + 1, end);
    if (last >= all.size()) {
      std::string rest;
      for (std::size_t at = next; at < all.size(); ++at) rest += "\n  " + all[at].code;
      return script::fail_at({choice.file, choice.number, 1},
                             text("{} is in none of the statements that may come next:{}",
                                  quoted(first < all.size() ? end : trimmed(line)), rest),
                             Errc::NotFound);
    }
    for (next = first; next <= last; ++next) out.try_emplace(next);
    out[first] = note;
  }
  return out;
}

plain_code::Statements annotated_excerpt(plain_code::Statements all,
                                         const ChosenStatements& chosen) {
  for (plain_code::Statement& one : all) one.comment = one.explanation = std::string();
  std::set<std::size_t> indexes;
  for (const auto& [at, note] : chosen) {
    all[at].comment = note;
    indexes.insert(at);
  }
  return plain_code::excerpt_of(all, std::move(indexes));
}

}  // namespace orrery::gui
