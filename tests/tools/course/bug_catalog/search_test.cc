// Tests that a number, a release, log text or a user's own words find the right bug or question.
#include "course/bug_catalog/search.h"

#include <algorithm>
#include <set>

#include <gtest/gtest.h>

#include "base/strings/search_terms.h"
#include "compat/bug_switches.h"
#include "course/bug_catalog/log_clues.h"
#include "course/faq.h"
#include "platform/files.h"

namespace orrery::bug_catalog {
namespace {

CatalogMatches search_for(std::string_view query) {
  return course::bugs_and_questions().find(query);
}

std::string first_hit(std::string_view query) {
  const CatalogMatches found = search_for(query);
  return found.hits.empty() ? found.heading : found.hits.front().entry->name;
}

bool is_hit(std::string_view query, std::string_view name) {
  return std::ranges::any_of(search_for(query).hits,
                             [&](const SearchHit& hit) { return hit.entry->name == name; });
}

TEST(CatalogSearch, EveryEntryHasItsOwnNameAndTitleAndAScript) {
  std::set<std::string> seen;
  for (const CatalogEntry& entry : course::bugs_and_questions().entries()) {
    EXPECT_TRUE(seen.insert(entry.name).second) << entry.name;
    EXPECT_TRUE(seen.insert(entry.title).second) << entry.title;
    EXPECT_FALSE(entry.summary.empty()) << entry.name;
    EXPECT_TRUE(platform::file_exists(entry.script)) << entry.name;
  }
  EXPECT_EQ(search_for(" ").hits.size(), seen.size() / 2);
}

TEST(CatalogSearch, ABugsScriptOpensWithItsTitle) {
  for (const server::BugRow& row : server::bug_table()) {
    const CatalogEntry entry = entry_of(row);
    EXPECT_TRUE(platform::read_file(entry.script).value_or("").starts_with("# " + entry.title))
        << entry.script;
  }
}

TEST(CatalogSearch, EveryEntryIsTheFirstHitForItsTitle) {
  for (const CatalogEntry& entry : course::bugs_and_questions().entries()) {
    EXPECT_EQ(first_hit(entry.title), entry.name);
  }
}

TEST(CatalogSearch, ANumberAUrlANameOrAnOldCodeFindsOnlyThatBug) {
  for (const char* query : {"11651", "#11651", "11652", "A2", "a2", "auth_ops_skip_ci_save",
                            "https://github.com/etcd-io/etcd/issues/11651"}) {
    EXPECT_EQ(first_hit(query), "11651-three-years") << query;
    EXPECT_EQ(search_for(query).hits.size(), 1U) << query;
  }
  EXPECT_EQ(first_hit("22046"), "18055-removed-too-early");
  EXPECT_EQ(first_hit("B15a"), "20418-answer-beats-leader-change");
  EXPECT_EQ(first_hit("7512"), "7512-removed-member-starts");
  EXPECT_EQ(first_hit("is my lease problem #14370?"), "14370-write-taken-back");
  EXPECT_EQ(first_hit("99999"), "Orrery does not reproduce etcd issue #99999. Try its title.");
}

TEST(CatalogSearch, AReleaseListsItsBugs) {
  EXPECT_TRUE(is_hit("v3.5.16", "19179-lost-delete"));
  EXPECT_FALSE(is_hit("3.5.15", "19179-lost-delete"));
  EXPECT_TRUE(is_hit("etcd 3.5", "19179-lost-delete"));
  EXPECT_FALSE(is_hit("3.6.x", "19179-lost-delete"));
  EXPECT_EQ(first_hit("3.9.1"), "Orrery knows the releases from 3.4 to 3.7, but not 3.9.1.");
}

TEST(CatalogSearch, AReleaseDecidesBetweenBugsWithOneSymptom) {
  EXPECT_EQ(first_hit("watch missing delete event 3.5.16"), "19179-lost-delete");
  EXPECT_EQ(first_hit("watch missing delete event 3.5.15"), "18089-tombstone-dropped");
}

TEST(CatalogSearch, ALogPutsTheBugThatCausesItsMessageFirst) {
  std::string log = R"({"level":"info","etcd-version":"3.6.2"})";
  for (int i = 0; i < 2000; ++i) log += "\nslow watcher; compaction finished; lease expired";
  const CatalogMatches found = search_for(log + "\npanic: failed to\n nodeToMember");
  ASSERT_FALSE(found.hits.empty());
  EXPECT_EQ(found.hits.front().entry->issue, "#20340");
  EXPECT_EQ(found.hits.front().note, "Causes a message in your text. Affects etcd 3.6.2.");
}

TEST(CatalogSearch, AMessageThatAnOperatorCanCauseIsExplainedAboveTheBugs) {
  const char* const log =
      "tocommit(8) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?";
  ASSERT_FALSE(clues_in(log).operator_cause.empty());
  EXPECT_TRUE(search_for(log).heading.starts_with(clues_in(log).operator_cause));
}

TEST(CatalogSearch, EachWordingOfAMistakeGetsItsCause) {
  for (const auto& [message, cause] :
       {std::pair("PeerURLs: no match found for existing member", "member list"),
        {"cannot fetch cluster info from peer urls", "reaches no other member"},
        {"couldn't find lo\ncal name", "--name"},
        {"wal: max entry size limit exceeded", "a WAL"},
        {"1f state.commit 9 is out of range [0, 0]", "a WAL"},
        {"Page expected to be: 4, but self identifies as 0", "the db file"},
        {"[signal SIGBUS: bus error", "the db file"},
        {"failed to list data directory", "its owner"},
        {"open d/member/snap/db: permission denied", "its owner"},
        {"cannot access data directory: open d/.touch: no space left on device", "disk is full"},
        {"invalid downgrade; server version is lower than determined cluster version",
         "older etcd"},
        {"etcdserver: permission denied", "the user's roles"},
        {R"(cannot access data directory: directory "d","drwxr-xr-x" )"
         R"(exist without desired file permission "-rwx------".)",
         "chmod 700"},
        {"remote error: tls: bad certificate", "a certificate"}}) {
    EXPECT_NE(clues_in(message).operator_cause.find(cause), std::string_view::npos) << message;
  }
  for (const char* other : {"etcdserver: invalid downgrade target version",
                            "applied(9) is out of range [prevApplied(3), committed(5)]"}) {
    EXPECT_EQ(clues_in(other).operator_cause, "") << other;
  }
}

TEST(CatalogSearch, AQuestionInOtherWordsFindsItsNearest) {
  EXPECT_EQ(first_hit("why is the db still huge although I compacted"), "file-stays-big");
  EXPECT_EQ(first_hit("mvcc: database space exceeded"), "no-space");
  EXPECT_EQ(first_hit("zomb"), "20967-zombie-members");
  EXPECT_EQ(first_hit("serializible"), first_hit("serializable"));
  const auto asked = course::find_question("db size never shrinks", course::all_questions());
  ASSERT_FALSE(asked);
  EXPECT_NE(asked.error().detail.find("orrery ask file-stays-big"), std::string::npos);
}

TEST(CatalogSearch, EveryOfferedExampleFindsSomething) {
  for (const char* query : kExampleQueries) EXPECT_FALSE(search_for(query).hits.empty()) << query;
  EXPECT_EQ(search_for("questions").hits.size(), course::all_questions().size());
}

TEST(CatalogSearch, TextWithoutAKnownWordFindsNothing) {
  for (const char* query : {"xylophone", "the", "???", "\xff\xfe", "v", "/"}) {
    EXPECT_TRUE(search_for(query).hits.empty()) << query;
  }
}

TEST(SearchTerms, EndingsSynonymsAndSpellingsOfOneTermAreEqual) {
  EXPECT_EQ(search_terms("The nodes diverged"), search_terms("members differ"));
  EXPECT_EQ(search_terms("dropping KeepAlive"), search_terms("dropped keepalives"));
  EXPECT_EQ(search_terms("timed out"), search_terms("timeouts"));
  EXPECT_NE(search_terms("lease"), search_terms("leader"));
}

}  // namespace
}  // namespace orrery::bug_catalog
