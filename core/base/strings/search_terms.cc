#include "base/strings/search_terms.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/strings/split.h"

namespace orrery {
namespace {

constexpr std::string_view kCommonWords =
    "a about after all also an and any are as at be because been being bug but by can cannot could "
    "did do does doesn don due during etcd etcdserver even for from had has have how i if in into "
    "is isn issue it its may me might my of on one or our possible problem question s should so "
    "some sometimes still t than that the their them then there they this to under use using was "
    "we were what when where which while who why will with won would you your";

// The words of a line mean the same for a search. Endings are removed first, so one form of each is enough.
constexpr std::array kSynonyms{
    "member node server instance peer machine",
    "differ different diverge divergence inconsistent inconsistency mismatch disagree",
    "lose lost loss miss drop skip gone disappear vanish lack",
    "delete deletion",
    "remove removal",
    "crash kill sigkill die",
    "restart reboot",
    "panic fatal segfault",
    "start startup boot",
    "stuck hang hung block freeze deadlock",
    "stale outdated",
    "duplicate repeat twice",
    "decrease backward rollback",
    "write wrote written put",
    "watch watcher",
    "compact compaction compactor",
    "defrag defragment defragmentation",
    "auth authentication authenticate authorization rbac",
    "deny denied refuse reject",
    "transaction txn",
    "renew renewal keepalive refresh",
    "revoke revocation",
    "expire expiry expiration",
    "elect election reelection campaign",
    "promote promotion",
    "notify notification",
    "corrupt corruption",
    "database db backend bbolt boltdb",
    "big large huge",
    "partition isolate disconnect",
    "fsync fdatasync",
    "revision rev",
    "linearizable linearizability linearized",
    "fail failure",
    "leader leadership master",
    "lock mutex",
    "recover recovery",
    "quorum majority",
    "add join rejoin",
    "kubernetes k8s",
    "not no",
    "single standalone",
    "two 2",
};

// Pairs of words that are also written as one, or that mean another word.
constexpr std::array<std::array<std::string_view, 3>, 8> kWordPairs{{{"time", "out", "timeout"},
                                                                     {"timed", "out", "timeout"},
                                                                     {"times", "out", "timeout"},
                                                                     {"keep", "alive", "keepalive"},
                                                                     {"kept", "alive", "keepalive"},
                                                                     {"pre", "vote", "prevote"},
                                                                     {"no", "space", "nospace"},
                                                                     {"to", "live", "ttl"}}};

bool is_upper_case(char c) {
  return c >= 'A' && c <= 'Z';
}

bool is_lower_case(char c) {
  return c >= 'a' && c <= 'z';
}

void join_word_pairs(std::vector<std::string>& words) {
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    for (const auto& [first, second, both] : kWordPairs) {
      if (words[i] != first || words[i + 1] != second) continue;
      words[i] = both;
      words[i + 1].clear();
    }
  }
  std::erase(words, "");
}

// "deletes", "deleted", "deleting" and "delete" all become "delet".
std::string stem_of(std::string word) {
  constexpr std::size_t kShortestStem = 3;
  const auto cut = [&](std::string_view ending) {
    if (!word.ends_with(ending) || word.size() < kShortestStem + ending.size()) return false;
    word.resize(word.size() - ending.size());
    return true;
  };
  if (cut("ies") || cut("ied")) word += 'y';
  if (!word.ends_with("ss")) cut("s");
  if (!cut("ing") && !cut("ed") && !cut("ly")) cut("e");
  const bool is_doubled = word.size() > kShortestStem && word.back() == word[word.size() - 2];
  if (is_doubled && is_lower_case(word.back()) && word.back() != 's') word.pop_back();
  return word;
}

// Maps the stem of each synonym to the stem of its line's first word.
std::map<std::string, std::string> synonym_stems() {
  std::map<std::string, std::string> out;
  for (const std::string_view line : kSynonyms) {
    const auto words = split_fields(line);
    for (const std::string_view word : words) {
      out[stem_of(std::string(word))] = stem_of(std::string(words.front()));
    }
  }
  return out;
}

}  // namespace

std::vector<std::string> lower_case_words(std::string_view text) {
  std::vector<std::string> out(1);
  char previous = ' ';
  for (const char c : text) {
    const bool is_part = is_upper_case(c) || is_lower_case(c) || (c >= '0' && c <= '9');
    const bool ends_word = !is_part || (is_upper_case(c) && !is_upper_case(previous));
    if (ends_word && !out.back().empty()) out.emplace_back();
    if (is_part) out.back() += is_upper_case(c) ? static_cast<char>(c - 'A' + 'a') : c;
    previous = c;
  }
  if (out.back().empty()) out.pop_back();
  return out;
}

std::vector<std::string> search_terms(std::string_view text) {
  static const auto synonyms = synonym_stems();
  static const auto common_words = split_fields(kCommonWords);
  std::vector<std::string> words = lower_case_words(text);
  join_word_pairs(words);
  std::vector<std::string> out;
  for (const std::string& word : words) {
    if (std::ranges::count(common_words, word) > 0) continue;
    const std::string stem = stem_of(word);
    const auto synonym = synonyms.find(stem);
    out.push_back(synonym == synonyms.end() ? stem : synonym->second);
  }
  return out;
}

}  // namespace orrery
