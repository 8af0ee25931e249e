// Tests that etcd's messages lead to the bugs that print them, and everyday errors to their ordinary causes.
#include "course/bug_catalog/log_messages.h"

#include <algorithm>

#include <gmock/gmock.h>

#include "base/strings/split.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "course/bug_catalog/symptoms.h"
#include "course/faq.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::bug_catalog {
namespace {

using server::Bug;

struct LoggedLine {
  server::BugSet bugs;  // all that the line points to
  std::string_view text;
};

// As etcd formats them, without times and stack traces.
const std::vector<LoggedLine>& logged_lines() {
  const server::BugSet no_snapshot_file{Bug::CiNotMovedOnFailedApply, Bug::CiNotMovedOnTxlessApply,
                                        Bug::SnapdbRenameSkipsDirSync,
                                        Bug::DefragRenameSkipsDirSync};
  static const std::vector<LoggedLine> all{
      {{Bug::AuthOpsSkipCiSave},
       R"(W | etcdserver: failed to apply request "header:<ID:1 username:\"u\" auth_revision:6 > )"
       R"(put:<key:\"a\" >" with response "" took (9s) to execute, err is auth: revision in header is old)"},
      {{Bug::LeaseRevokeWithoutRootToken},
       "W | etcdserver: failed to apply request,took 9s,request header:<ID:1 > "
       "lease_revoke:<id:1a>,resp ,err is auth: user name is empty"},
      {{Bug::ApplyChecksLeasePerm},
       "Error: failed to revoke lease (etcdserver: permission denied)"},
      {{Bug::RestoreIgnoresScheduledCompact},
       R"("msg":"compaction encountered error","error":"mvcc: required revision is a future revision")"},
      {{Bug::CompactStopsAtGenerationEndingAtRev},
       R"({"level":"fatal","msg":"range failed to find revision pair","revision-main":4})"},
      {{Bug::CompactStopsAtGenerationEndingAtRev}, "C | mvcc: range cannot find rev (4,2)"},
      {no_snapshot_file,
       R"({"level":"panic","msg":"failed to recover v3 backend from snapshot",)"
       R"-("error":"failed to find database snapshot file (snap: snapshot file doesn't exist)"})-"},
      {no_snapshot_file,
       "C | etcdserver: recovering backend from snapshot error: failed to find database snapshot "
       "file"},
      {{Bug::SnapdbCleanupRacesApply},
       R"({"level":"panic","msg":"failed to open snapshot backend",)"
       R"-("error":"failed to find database snapshot file (snap: snapshot file doesn't exist)"})-"},
      {{Bug::AuthCacheNotRebuiltOnRestart, Bug::AuthCacheNotRebuiltOnSnapshot},
       R"({"level":"error","caller":"auth/range_perm_cache.go:114","msg":"user doesn't exist"})"},
      {{Bug::ReadindexDroppedUntilTimeout},
       "W | etcdserver: timed out waiting for read index response (local node might have slow "
       "network)"},
      {{Bug::LeaseRenewBeforeApplied, Bug::RevokeWithoutLeadershipCheck},
       "etcdserver: requested lease not found"},
      {{Bug::AuthRecoverKeepsTokenProviderOff},
       R"(W | etcdserver: failed to revoke 47776cf76b68a68f ("auth: invalid auth token"))"},
      {{Bug::AuthRecoverKeepsTokenProviderOff},
       R"({"msg":"failed to revoke lease","lease-id":"1a","error":"auth: invalid auth token"})"},
      {{Bug::WalHardstateBeforeSnapshot}, "panic: 1f state.commit 17 is out of range [0, 4]"},
      {{Bug::PrevoteIgnoresLowerTermSilently, Bug::LearnerRefusesVote}, "etcdserver: no leader"},
      {{Bug::MemberUpdateNotOverwritten, Bug::PromoteReplayChecksBackend},
       R"({"level":"fatal","msg":"discovery failed","error":"membership: too many learner members in cluster"})"},
      {{Bug::MemberUpdateClearsLearner}, "etcdserver: can only promote a learner member"},
      {{Bug::StoreHashAfterInterruptedCompaction},
       R"({"level":"error","msg":"failed compaction hash check","revision":7})"},
      {{Bug::DefragUnlockedVsSnapshot},
       "panic: assertion failed: Page expected to be: 5, but self identifies as 0"},
      {{Bug::TxnEndBeforePanic}, "panic: unexpected error during txn with writes"},
      {{Bug::AcceptMsgForOtherId}, "panic: tocommit(24) is out of range [lastIndex(0)]."},
      {{Bug::PromoteReplayChecksBackend}, "panic: failed to nodeToMember"},
      {{Bug::DefragFailureLeavesNilTx},
       "panic: runtime error: invalid memory address or nil pointer dereference"},
  };
  return all;
}

TEST(LogMessages, AMessageListsExactlyTheBugsThatPrintItFirst) {
  for (const LoggedLine& line : logged_lines()) {
    server::BugSet first;
    for (const SuspectedBug& one :
         suspects_of({.log = clues_in(line.text)}).value_or(std::vector<SuspectedBug>())) {
      if (!one.is_in_log) break;
      first.add(one.row->bug);
    }
    EXPECT_EQ(server::to_text(first), server::to_text(line.bugs)) << line.text;
  }
}

TEST(LogMessages, EveryBugThatStopsAMemberHasAMessage) {
  for (const server::BugRow& row : server::bug_table()) {
    const auto is_its = [&](const LoggedLine& line) { return line.bugs.has(row.bug); };
    EXPECT_TRUE(!row.symptoms.has(Symptom::Stops) || std::ranges::any_of(logged_lines(), is_its))
        << row.name;
  }
}

TEST(LogMessages, AMissingSnapshotFileBlamesTheOperatorOnlyAtAStart) {
  const char* const error = "failed to find database snapshot file";

  EXPECT_NE(clues_in(text("failed to recover v3 backend from snapshot: {}", error)).operator_cause,
            "");
  EXPECT_EQ(clues_in(text("failed to open snapshot backend: {}", error)).operator_cause, "");
}

TEST(LogMessages, AnEverydayErrorGetsItsOrdinaryCause) {
  for (const auto& [message, cause] :
       {std::pair("etcdserver: requested lease not found", "expired"),
        {"etcdserver: no leader", "majority"},
        {"etcdserver: mvcc: required revision has been compacted", "orrery ask compacted"},
        {"etcdserver: mvcc: required revision is a future revision", "not reached"},
        {"etcdserver: revision of auth store is old", "Log in again"},
        {"etcdserver: invalid auth token", "token expired"},
        {"etcdserver: can only promote a learner member which is in sync with leader", "caught up"},
        {"etcdserver: too many learner members in cluster", "at most one learner"},
        {"etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout",
         "fsync"}}) {
    EXPECT_THAT(std::string(clues_in(message).operator_cause), testing::HasSubstr(cause))
        << message;
  }
}

TEST(LogMessages, EverydayErrorsDoNotDistractFromAPanicOrABugsOwnMessage) {
  const std::string noise = "etcdserver: no leader\netcdserver: requested lease not found\n";
  for (const char* grave :
       {"panic: something new", "failed to revoke 1a (\"auth: invalid auth token\")"}) {
    const LogClues clues = clues_in(noise + grave);
    EXPECT_EQ(clues.operator_cause, "") << grave;
    EXPECT_EQ(server::to_text(clues.bugs), server::to_text(clues_in(grave).bugs)) << grave;
  }
}

TEST(LogMessages, ThePartsOfAPhraseMustBeNearEachOther) {
  const std::string apart =
      "failed to revoke" + std::string(1000, 'x') + "auth: invalid auth token";

  EXPECT_TRUE(clues_in(apart).bugs.empty());
}

bool names_a_lab(std::string_view name) {
  return std::ranges::any_of(platform::names_in(ORRERY_SOURCE_DIR "/labs"),
                             [&](const std::string& lab) { return lab.ends_with(name); });
}

TEST(LogMessages, EveryEverydayErrorNamesAQuestionLabOrPageThatExists) {
  const std::vector<course::Question> questions = course::all_questions();
  for (const KnownMessage& error : everyday_errors()) {
    const std::vector<std::string_view> words = split_fields(error.usual_cause, " `");
    bool has_pointer = words.back().starts_with("docs/") &&
                       platform::file_exists(text("{}/{}", ORRERY_SOURCE_DIR,
                                                  words.back().substr(0, words.back().size() - 1)));
    for (std::size_t i = 0; i + 2 < words.size(); ++i) {
      if (words[i] != "orrery") continue;
      has_pointer = has_pointer || (words[i + 1] == "lab" && names_a_lab(words[i + 2])) ||
                    (words[i + 1] == "ask" &&
                     std::ranges::count(questions, words[i + 2], &course::Question::name) == 1);
    }
    EXPECT_TRUE(has_pointer) << error.usual_cause;
  }
}

}  // namespace
}  // namespace orrery::bug_catalog
