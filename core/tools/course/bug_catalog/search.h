// CatalogSearch finds bugs and questions from whatever a user types or pastes: an issue's number or URL, a bug's name,
// a release, text from etcd's log, or a symptom in the user's own words. The command line, the debugger and the web
// app all use it. Words are ranked with BM25, so no entry needs to have all of them.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "course/bug_catalog/catalog.h"

namespace orrery::bug_catalog {

// One query of each kind, for a search box to offer. The last one lists the questions.
inline constexpr std::array kExampleQueries{"watch misses events",
                                            "members have different data",
                                            "11651",
                                            "3.5.16",
                                            "tocommit is out of range",
                                            "questions"};

struct SearchHit {
  const CatalogEntry* entry = nullptr;  // valid as long as the CatalogSearch
  std::string note = {};                // what the log or the release says about it; may be empty
};

struct CatalogMatches {
  std::string heading;               // how the query was understood, or why nothing was found
  std::vector<SearchHit> hits = {};  // the best first
};

class CatalogSearch {
 public:
  explicit CatalogSearch(std::vector<CatalogEntry> entries);

  const std::vector<CatalogEntry>& entries() const { return entries_; }
  // An empty query lists every entry.
  CatalogMatches find(std::string_view query) const;

 private:
  // Maps an index into entries_ to the sum of the weights, in percent, of its fields that have a term.
  using Occurrences = std::map<std::size_t, int>;

  CatalogMatches everything() const;
  CatalogMatches questions() const;
  std::vector<SearchHit> named_by(std::string_view word) const;
  CatalogMatches of_release(const std::string& release) const;
  CatalogMatches nearest(std::string_view query, const std::string& release) const;
  std::vector<int> scores_of(const std::vector<std::string>& terms) const;
  std::string known_term(const std::string& term, bool may_be_unfinished) const;

  std::vector<CatalogEntry> entries_;
  std::vector<std::vector<std::string>> title_terms_;  // by entry
  std::map<std::string, Occurrences> index_;
};

// The hits as lines for a terminal, each with the command that plays it.
std::string to_text(const CatalogMatches& result);

}  // namespace orrery::bug_catalog
