#include "narration/invariant_text.h"

#include <array>
#include <utility>

#include "base/invariant_catalog.h"
#include "base/text.h"

namespace orrery::narration {
namespace {

constexpr auto kKeptClauses = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"Election Safety"_invariant, "no term has two leaders"},
    {"Log Matching"_invariant, "the logs match"},
    {"Leader Completeness"_invariant, "every leader has all committed entries"},
    {"State Machine Safety"_invariant, "no committed entry is replaced"},
    {"StateEq"_invariant, "the members stay at the same revision"},
    {"RevMonotone"_invariant, "the revision never goes back"},
    {"CiCoupled"_invariant, "the consistent index keeps up with the backend"},
    {"AppliedIsCommitted"_invariant, "only committed entries are applied"},
    {"TermNeverFalls"_invariant, "no term goes back"},
    {"CommitNeverFalls"_invariant, "no commit index goes back"},
    {"AppliedNeverFalls"_invariant, "no applied index goes back"},
    {"MembersAgree"_invariant, "the members have the same history"},
    {"HashesAgree"_invariant, "the members have the same data"},
    {"AcknowledgedWriteSurvives"_invariant, "every acknowledged write is kept"},
    {"LinearizableReads"_invariant, "no read is stale"},
    {"ReadsTellTheTruth"_invariant, "every read matches its revision"},
    {"LeaseKeysGone"_invariant, "no key outlives its lease"},
    {"MemberEq"_invariant, "the member list matches Raft's"},
    {"ForcedClusterIsAlone"_invariant, "the new cluster has one member"},
    {"WatchOrdered"_invariant, "the events arrive in order"},
    {"WatchUnique"_invariant, "no event arrives twice"},
    {"WatchAtomic"_invariant, "every revision arrives whole"},
    {"WatchReliable"_invariant, "no watch skips an event"},
    {"WatchResumable"_invariant, "no watch misses an event"},
    {"WatchBookmarkable"_invariant, "no progress notification comes too early"},
    {"WatchFilter"_invariant, "every event matches its watch"},
    {"WatchPrevKv"_invariant, "the previous values are right"},
    {"WatchTrue"_invariant, "every event matches a real change"},
    {"WatchFramed"_invariant, "no event arrives outside its watch"},
    {"LeaseNeverEarly"_invariant, "no lease ends early"},
    {"LeaseEnds"_invariant, "the lease expires on time"},
    {"AuthRevEq"_invariant, "the members stay at the same auth revision"},
    {"NothingWithoutPermission"_invariant, "nothing is applied without permission"},
    {"NoStaleCredentials"_invariant, "nothing is applied with old credentials"},
    {"AlarmIsTrue"_invariant, "no false alarm is raised"},
    {"OneHolder"_invariant, "the lock has one holder"},
    {"minRev is never below the start revision"_invariant,
     "no watcher falls behind its start revision"},
    {"NobodyPanics"_invariant, "no member panics"},
    {"Progress"_invariant, "the cluster makes progress"},
});

std::string_view invariant_label(std::string_view name) {
  const Invariant* known = find_invariant(name);
  return known == nullptr ? std::string_view() : known->label;
}

}  // namespace

std::string invariant_text_and_name(std::string_view name) {
  return invariant_label(name).empty() ? invariant_text(name)
                                       : text("{} ({})", invariant_text(name), name);
}

std::string invariant_text(std::string_view name) {
  if (!invariant_label(name).empty()) return text("\"{}\"", invariant_label(name));
  const bool is_sentence = !name.empty() && name.front() >= 'a' && name.front() <= 'z';
  return is_sentence ? text("\"{}\"", name) : std::string(name);
}

std::string invariant_kept(std::string_view name) {
  for (const auto& [invariant, clause] : kKeptClauses) {
    if (invariant == name) return std::string(clause);
  }
  return invariant_text(name) + " holds";
}

std::string invariant_with_meaning(std::string_view name) {
  const Invariant* known = find_invariant(name);
  if (known == nullptr || invariant_text(name) != name) return invariant_text_and_name(name);
  return text("{} (\"{}\")", name, known->says.substr(0, known->says.find('.')));
}

}  // namespace orrery::narration
