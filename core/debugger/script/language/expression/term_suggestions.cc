#include "script/language/expression/term_suggestions.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/placeholders.h"

namespace orrery::script {
namespace {

// The names that the Raft paper and etcd use for a term, as plain_spelling() gives them.
constexpr auto kTermSynonyms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"state", "role"},
    {"currentterm", "term"},
    {"raftterm", "term"},
    {"leader", "lead"},
    {"lastapplied", "applied"},
    {"raftappliedindex", "applied"},
    {"raftindex", "commit"},
    {"lastlogindex", "last"},
    {"compactrevision", "compacted"},
    {"currentrevision", "rev"},
    {"hash", "hashkv"},
    {"group", "pool"},
    {"log", "logged"},
    {"verify", "fails_verify"},
    {"etcdverify", "fails_verify"},
});

// Makes commitIndex, commit_index and CommitIndex the same word.
std::string plain_spelling(std::string_view name) {
  std::string out;
  for (const char one : name) {
    if (one != '_') out += one >= 'A' && one <= 'Z' ? static_cast<char>(one - 'A' + 'a') : one;
  }
  return out;
}

// Lower is nearer, and kUnrelated means that the two are not alike.
constexpr std::size_t kUnrelated = 1'000;

std::size_t term_distance(const std::string& typed, std::string_view term) {
  const std::string known = plain_spelling(term);
  if (typed == known) return 0;
  if (std::ranges::count(kTermSynonyms,
                         std::pair<std::string_view, std::string_view>(typed, term)) > 0)
    return 1;
  const std::size_t shorter = std::min(typed.size(), known.size());
  const std::size_t longer = std::max(typed.size(), known.size());
  if (shorter < 3 || longer > 40) return kUnrelated;
  const std::size_t apart = letters_apart(typed, known);
  const bool is_transposed = apart == 2 && std::ranges::is_permutation(typed, known);
  if (apart == 1 || is_transposed) return 2;
  const bool is_prefix = typed.starts_with(known) || known.starts_with(typed);
  return is_prefix ? 2 + longer - shorter : kUnrelated;
}

}  // namespace

Kind kind_by_name(std::string_view name) {
  if (name == "leader" || is_member_name(name)) return Kind::Member;
  if (name.size() < 2 || !is_count(name.substr(1))) return Kind::None;
  if (name.front() == 'c') return Kind::Client;
  return name.front() == 'w' ? Kind::Watch : Kind::None;
}

const TermRow* nearest_term(std::string_view name, Kind subject) {
  const std::string typed = plain_spelling(name);
  const TermRow* best = nullptr;
  std::size_t least = kUnrelated;
  for (const TermRow& row : term_table()) {
    if (subject != Kind::None && row.parameters.front() != subject) continue;
    const std::size_t distance = term_distance(typed, row.name);
    if (distance >= least) continue;
    least = distance;
    best = &row;
  }
  return best;
}

std::string invalid_subject_text(const TermRow& row, std::string_view name, Kind kind) {
  const std::string out =
      text("`{}` is a property of {} (as in {}), but {} is {}", row.name,
           to_text(Type{row.parameters.front()}), row.example, name, to_text(Type{kind}));
  if (const TermRow* meant = nearest_term(row.name, kind)) {
    return text("{}; did you mean {}.{}?", out, name, meant->name);
  }
  if (kind == Kind::Member) return out + "; `help terms` lists a member's properties";
  std::vector<std::string> own;
  for (const TermRow& one : term_table()) {
    if (one.parameters.front() == kind) own.emplace_back(one.name);
  }
  return text("{}, whose properties are {}", out, joined(own, ", "));
}

}  // namespace orrery::script
