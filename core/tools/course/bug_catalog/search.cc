#include "course/bug_catalog/search.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <set>

#include "base/strings/search_terms.h"
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "course/bug_catalog/symptoms.h"

namespace orrery::bug_catalog {
namespace {

constexpr std::size_t kMaxHits = 12;
constexpr std::size_t kMaxQueryWords = 400;  // of a log, only the end is searched word by word

// Scores are integers, so that every build ranks alike. units: percent
constexpr int kSaturation = 160;      // BM25's k1
constexpr int kWholeTitleBonus = 40;  // for a query that has every term of the title
constexpr int kLeastShareOfBest = 40;
constexpr int kOtherReleaseShare = 70;  // users often name the release that they upgraded to

constexpr int kLogMessageScore = 10'000'000;  // outweighs any number of words
constexpr int kIssueScore = 2 * kLogMessageScore;

// The binary logarithm in thousandths, linear between the powers of two. requires: number > 0
int milli_log2(std::size_t number) {
  const std::size_t power = std::bit_floor(number);
  return 1000 * std::countr_zero(power) + static_cast<int>(1000 * (number - power) / power);
}

// Returns "3.5.9" for "v3.5.9," and "3.5" for "3.5.x", and an empty string for any other kind of word.
std::string release_number(std::string_view word) {
  if (word.starts_with('v') || word.starts_with('V')) word.remove_prefix(1);
  word = word.substr(0, word.find_first_not_of(".0123456789"));
  while (word.ends_with('.')) word.remove_suffix(1);
  return word.starts_with("3.") ? std::string(word) : std::string();
}

// Returns nothing if Orrery does not know the release.
std::optional<server::BugSet> bugs_of_release(const std::string& release) {
  server::BugSet out;
  if (const auto suspects = suspects_of({.release = release, .upgraded = false})) {
    for (const SuspectedBug& one : *suspects) out.add(one.row->bug);
    return out;
  }
  const auto is_line = [&](server::Version line) { return server::to_text(line) == "v" + release; };
  if (std::ranges::none_of(server::kVersions, is_line)) return std::nullopt;
  for (const server::BugRow& row : server::bug_table()) {
    for (const server::Releases& one : row.lines) {
      if (is_line(one.line) && one.from < one.until) out.add(row.bug);
    }
  }
  return out;
}

std::string symptom_text(const switches::EnumSet<Symptom>& symptoms) {
  std::string out;
  for (const SymptomRow& row : symptom_table()) {
    if (symptoms.has(row.symptom)) out += text(" {}", row.description);
  }
  return out;
}

struct QueryParts {
  std::string release;  // the last one that it names
  std::string words;    // without releases
};

QueryParts split_query(std::string_view query) {
  QueryParts out;
  const auto words = split_fields(query, " \t\r\n()[]");
  for (const auto word : std::span(words).last(std::min(words.size(), kMaxQueryWords))) {
    const std::string release = release_number(word);
    if (release.empty()) {
      out.words += text("{} ", word);
    } else {
      out.release = release;
    }
  }
  return out;
}

bool is_mentioned(const CatalogEntry& entry, std::string_view query) {
  return !entry.issue.empty() &&
         std::ranges::count(split_fields(query, " \t\r\n#/(),?"), entry.issue.substr(1)) > 0;
}

// The hits whose scores are close enough to `best`, highest first.
CatalogMatches best_matches(std::vector<std::pair<int, SearchHit>> ranked, int best,
                            const LogClues& log) {
  std::ranges::stable_sort(ranked, std::greater(), [](const auto& one) { return one.first; });
  CatalogMatches out{.heading = ranked.empty() ? "Nothing matches. Try a symptom, such as \"watch "
                                                 "misses events\", or paste a panic message."
                                               : "Nearest matches"};
  if (!log.operator_cause.empty()) out.heading = text("{} {}", log.operator_cause, out.heading);
  for (auto& [score, hit] : ranked) {
    if (out.hits.size() == kMaxHits || score < best / 100 * kLeastShareOfBest) break;
    out.hits.push_back(std::move(hit));
  }
  return out;
}

}  // namespace

CatalogSearch::CatalogSearch(std::vector<CatalogEntry> entries) : entries_(std::move(entries)) {
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    // A term counts once in each field, so that a long answer does not outrank a short title.
    const auto add = [&](std::string_view field, int weight) {
      const std::vector<std::string> terms = search_terms(field);
      for (const std::string& term : std::set(terms.begin(), terms.end())) {
        index_[term][i] += weight;
      }
    };
    const CatalogEntry& entry = entries_[i];
    title_terms_.push_back(search_terms(entry.title));
    add(entry.title, 200);
    add(entry.keywords, 150);
    add(entry.summary, 100);
    add(entry.details, 50);
    if (entry.row != nullptr) add(symptom_text(entry.row->symptoms), 25);
  }
}

CatalogMatches CatalogSearch::find(std::string_view query) const {
  query = trimmed(query);
  if (query.empty()) return everything();
  if (query == kExampleQueries.back()) return questions();
  if (auto hits = named_by(query); !hits.empty()) {
    return {.heading = "Found by number or name", .hits = std::move(hits)};
  }
  if (const auto number = server::issue_number_in(query)) {
    return {.heading = text("Orrery does not reproduce etcd issue #{}. Try its title.", *number)};
  }
  const QueryParts parts = split_query(query);
  if (!parts.release.empty() && search_terms(parts.words).empty()) return of_release(parts.release);
  return nearest(query, parts.release);
}

CatalogMatches CatalogSearch::everything() const {
  const auto count = [&](CatalogEntry::Kind kind) {
    return std::ranges::count(entries_, kind, &CatalogEntry::kind);
  };
  CatalogMatches out{
      .heading = text("{} bugs, {} reports and {} questions", count(CatalogEntry::Kind::Bug),
                      count(CatalogEntry::Kind::Report), count(CatalogEntry::Kind::Question))};
  for (const CatalogEntry& entry : entries_) out.hits.push_back({.entry = &entry});
  return out;
}

CatalogMatches CatalogSearch::questions() const {
  CatalogMatches out = everything();
  out.heading = "Common questions about etcd";
  std::erase_if(out.hits, [](const SearchHit& hit) {
    return hit.entry->kind != CatalogEntry::Kind::Question;
  });
  return out;
}

std::vector<SearchHit> CatalogSearch::named_by(std::string_view word) const {
  const auto rows = server::find_bugs(word).value_or(std::vector<const server::BugRow*>());
  const auto number = server::issue_number_in(word);
  std::vector<SearchHit> out;
  for (const CatalogEntry& entry : entries_) {
    const bool has_id = entry.row != nullptr && entry.script.contains(text("/{}-", word));
    const bool has_number = number && entry.issue == text("#{}", *number);
    if (entry.name == word || has_id || has_number || std::ranges::count(rows, entry.row) > 0) {
      out.push_back({.entry = &entry});
    }
  }
  return out;
}

CatalogMatches CatalogSearch::of_release(const std::string& release) const {
  const auto bugs = bugs_of_release(release);
  if (!bugs) {
    return {.heading = text("Orrery knows the releases from 3.4 to 3.7, but not {}.", release)};
  }
  CatalogMatches out;
  for (const CatalogEntry& entry : entries_) {
    if (entry.row != nullptr && bugs->has(entry.row->bug)) out.hits.push_back({.entry = &entry});
  }
  out.heading = text("etcd {} has {} of these bugs, and may have others", release, out.hits.size());
  return out;
}

CatalogMatches CatalogSearch::nearest(std::string_view query, const std::string& release) const {
  const LogClues log = clues_in(query);
  const std::string running = log.release.empty() ? release : release_number(log.release);
  const auto affecting = running.empty() ? std::nullopt : bugs_of_release(running);
  const std::string words = split_query(query).words;
  const std::vector<int> scores = scores_of(search_terms(words));
  std::vector<std::pair<int, SearchHit>> ranked;
  int best = 0;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const CatalogEntry& entry = entries_[i];
    int score = scores[i];
    std::vector<std::string> notes;
    best = std::max(best, score);
    if (entry.row != nullptr && log.bugs.has(entry.row->bug)) {
      score += kLogMessageScore;
      notes.emplace_back("Causes a message in your text.");
    }
    if (entry.row != nullptr && affecting) {
      const bool affects = affecting->has(entry.row->bug);
      if (!affects) score = score / 100 * kOtherReleaseShare;
      notes.push_back(text("{} etcd {}.", affects ? "Affects" : "Not known in", running));
    }
    if (is_mentioned(entry, words)) score += kIssueScore;
    if (score > 0) ranked.emplace_back(score, SearchHit{&entry, joined(notes, " ")});
  }
  return best_matches(std::move(ranked), best, log);
}

std::vector<int> CatalogSearch::scores_of(const std::vector<std::string>& terms) const {
  std::set<std::string> known;
  for (const std::string& term : terms) known.insert(known_term(term, &term == &terms.back()));
  known.erase("");
  std::vector<int> out(entries_.size());
  for (const std::string& term : known) {
    const Occurrences& occurrences = index_.at(term);
    const int rarity = milli_log2(2 * entries_.size() + 2) - milli_log2(2 * occurrences.size() + 1);
    for (const auto& [entry, count] : occurrences) {
      out[entry] += rarity * count / (count + kSaturation);
    }
  }
  for (std::size_t i = 0; i < out.size(); ++i) {
    const std::vector<std::string>& title = title_terms_[i];
    const auto in_query =
        std::ranges::count_if(title, [&](const std::string& one) { return known.contains(one); });
    const auto bonus = kWholeTitleBonus * in_query / std::max<std::ptrdiff_t>(std::ssize(title), 1);
    out[i] += out[i] * static_cast<int>(bonus) / 100;
  }
  return out;
}

// Corrects a typing error, or completes a word that is still being typed. Returns an empty string if nothing fits.
std::string CatalogSearch::known_term(const std::string& term, bool may_be_unfinished) const {
  constexpr std::size_t kShortestPrefix = 3;
  constexpr std::size_t kShortestMisspelling = 6;
  constexpr std::size_t kLongestWord = 24;
  if (index_.contains(term)) return term;
  const auto next = index_.lower_bound(term);
  if (may_be_unfinished && term.size() >= kShortestPrefix && next != index_.end() &&
      next->first.starts_with(term)) {
    return next->first;
  }
  if (term.size() < kShortestMisspelling || term.size() > kLongestWord) return {};
  for (const auto& [other, occurrences] : index_) {
    if (other.front() == term.front() && letters_apart(term, other) == 1) return other;
  }
  return {};
}

std::string to_text(const CatalogMatches& result) {
  std::string out = result.heading + "\n";
  for (const auto& [entry, note] : result.hits) {
    const std::string command = entry->kind == CatalogEntry::Kind::Question
                                    ? "ask " + entry->name
                                    : "play " + shell_word(entry->script);
    out += text("  {}{}{}\n", entry->title, entry->issue.empty() ? "" : text(" ({})", entry->issue),
                note.empty() ? "" : ". " + note);
    out += text("      orrery {}\n", command);
  }
  return out;
}

}  // namespace orrery::bug_catalog
