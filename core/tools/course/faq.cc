#include "course/faq.h"

#include <algorithm>
#include <optional>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/lab_catalog.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/console/syntax/script.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

// "01-two-leaders.crank" is question 1, named "two-leaders".
std::optional<Question> question_in(const std::string& folder, std::string_view name) {
  constexpr std::string_view kEnding = ".crank";
  const std::size_t dash = name.find('-');
  if (!name.ends_with(kEnding) || dash == std::string_view::npos) return std::nullopt;
  const auto number = whole_number<int>(name.substr(0, dash));
  if (!number) return std::nullopt;
  Question out;
  out.number = *number;
  out.name = name.substr(dash + 1, name.size() - dash - 1 - kEnding.size());
  out.file = folder + "/" + std::string(name);
  const auto bytes = platform::read_file(out.file);
  if (!bytes) return std::nullopt;
  const auto lines = script::lines_of("", script::utf8_text(*bytes));
  if (lines.empty() || !lines.front().text.starts_with("# ")) return std::nullopt;
  out.text = lines.front().text.substr(2);
  return out;
}

// In lower case, without what people leave out.
std::vector<std::string> normalized_tokens(std::string_view text) {
  std::vector<std::string> out(1);
  for (const char c : text) {
    if (is_letter(c) || is_digit(c) || c == '\'') {
      out.back() += lower_case(c);
    } else if (!out.back().empty()) {
      out.emplace_back();
    }
  }
  if (out.back().empty()) out.pop_back();
  return out;
}

bool holds_all(const std::string& text, const std::vector<std::string>& search_terms) {
  const std::vector<std::string> words = normalized_tokens(text);
  return std::ranges::all_of(
      search_terms, [&](const std::string& one) { return std::ranges::count(words, one) > 0; });
}

bug_catalog::CatalogEntry question_entry(const Question& question) {
  constexpr std::string_view kKeywords = "# Keywords: ";
  constexpr std::string_view kAnswer = "# Answer: ";
  constexpr std::string_view kSay = "say ";
  bug_catalog::CatalogEntry out{.kind = bug_catalog::CatalogEntry::Kind::Question,
                                .name = question.name,
                                .title = question.text,
                                .summary = {},
                                .keywords = {},
                                .script = question.file};
  const std::string source = platform::read_file(question.file).value_or("");
  for (const std::string_view line : lines_in(source)) {
    if (line.starts_with(kKeywords)) out.keywords = line.substr(kKeywords.size());
    if (line.starts_with(kAnswer)) out.summary = line.substr(kAnswer.size());
    if (line.starts_with(kSay)) out.details += text("{} ", line.substr(kSay.size()));
  }
  return out;
}

std::vector<bug_catalog::CatalogEntry> all_entries() {
  std::vector<bug_catalog::CatalogEntry> out = bug_catalog::museum_entries();
  for (const Question& question : all_questions()) out.push_back(question_entry(question));
  return out;
}

// Returns an empty string if nothing is near.
std::string nearest_entries(std::string_view query) {
  constexpr std::size_t kMaxListed = 5;
  bug_catalog::CatalogMatches found = bugs_and_questions().find(query);
  if (trimmed(query).empty() || found.hits.empty()) return {};
  found.hits.resize(std::min(found.hits.size(), kMaxListed));
  return text("\n{}", trimmed(bug_catalog::to_text(found)));
}

}  // namespace

const bug_catalog::CatalogSearch& bugs_and_questions() {
  static const bug_catalog::CatalogSearch search(all_entries());
  return search;
}

std::vector<Question> all_questions() {
  std::string folder = labs_folder() + "/questions";
  if (!platform::folder_exists(folder)) folder = platform::share_folder() + "/labs/questions";
  std::vector<Question> out;
  for (const std::string& name : platform::names_in(folder)) {
    if (auto question = question_in(folder, name)) out.push_back(std::move(*question));
  }
  std::ranges::sort(out, {}, &Question::number);
  return out;
}

Result<Question> find_question(std::string_view query, const std::vector<Question>& questions) {
  const auto number = whole_number<int>(query);
  const std::vector<std::string> words = normalized_tokens(query);
  std::vector<const Question*> found;
  for (const Question& one : questions) {
    if (one.name == query || one.number == number) return one;
    if (!number && !words.empty() && holds_all(one.text, words)) found.push_back(&one);
  }
  if (found.size() == 1) return *found.front();
  if (found.empty()) {
    return fail(
        Errc::NotFound,
        text(
            "{}: no question matches this number, name or text; `orrery ask` lists the questions{}",
            query, nearest_entries(query)));
  }
  std::string which;
  for (const Question* one : found) which += text("\n  {:>2}  {}", one->number, one->text);
  return fail(Errc::InvalidArgument, text("{}: more than one question matches:{}", query, which));
}

}  // namespace orrery::course
