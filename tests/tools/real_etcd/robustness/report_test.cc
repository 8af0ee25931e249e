// Tests the checks of a robustness test report. The data directories come from the simulator, and the clients' files
// are written to agree or disagree with them.
#include <algorithm>
#include <filesystem>
#include <random>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "course/authoring/zip_writer.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "real_etcd/importer/import_cluster.h"
#include "real_etcd/robustness/client_files.h"
#include "real_etcd/robustness/model_adapter.h"
#include "real_etcd/robustness/report_text.h"
#include "tests/tools/course/played.h"
#include "tests/tools/real_etcd/robustness/report_files.h"

namespace orrery::robustness {
namespace {

using namespace records;
using testing::HasSubstr;

CheckedReport checked_alone(const std::string& operations, const LinearizationLimits& limits = {}) {
  RecordedHistory history;
  read_operations(history, "ops", operations, 1);
  return check_report("test", std::move(history), {}, {}, limits);
}

// "line N: reason" for a violation, and otherwise "passed" or why the check is incomplete.
std::string order_of(const std::string& operations) {
  const CheckedReport report = checked_alone(operations);
  const ReportCheck& check = report.linearizability();
  if (check.outcome == CheckOutcome::Passed) return "passed";
  if (check.violations.empty()) return "incomplete: " + check.detail;
  const ReportViolation& first = check.violations.front();
  return text("line {}: {}", report.history.operations[first.operation.value_or(0)].line,
              first.reason);
}

TEST(ReportOrder, AReadMayMissAWriteOnlyWhileTheyOverlap) {
  const std::string put = operation(1, 4, put_request("a", "1"), written(2));

  EXPECT_EQ(order_of(put + operation(3, 6, get_request("a"), absent(1))), "passed");
  EXPECT_THAT(order_of(put + operation(5, 6, get_request("a"), absent(1))),
              HasSubstr("line 2: the store had reached revision 2 before this request was sent"));
  EXPECT_THAT(
      order_of(put + operation(5, 6, get_request("a"), absent(2))),
      HasSubstr(R"(line 2: compared with the store at revision 2, the response lacks "a" = "1")"));
}

TEST(ReportOrder, TwoWritesToDifferentKeysMayNotShareARevision) {
  EXPECT_THAT(order_of(operation(1, 4, put_request("a", "1"), written(2)) +
                       operation(2, 5, put_request("b", "2"), written(2))),
              HasSubstr("line 2: another write had already created revision 2"));
}

TEST(ReportOrder, AFailedWriteTakesEffectLaterOrNeverButNotBeforeItsCall) {
  const std::string failed = operation(3, 4, put_request("a", "1"), timed_out());
  const std::string unseen = operation(5, 6, get_request("a"), absent(1));

  EXPECT_EQ(order_of(failed + unseen), "passed");
  EXPECT_EQ(order_of(failed + unseen + operation(7, 8, get_request("a"), found("a", "1", 2, 2))),
            "passed");
  // Without the log, the missing revision could be that of a client whose file is missing.
  EXPECT_THAT(order_of(failed + operation(1, 2, get_request("a"), found("a", "1", 2, 2))),
              HasSubstr("incomplete: a client's file may be missing"));
}

TEST(ReportOrder, RevokingALeaseDeletesItsKeys) {
  const std::string before =
      operation(1, 2, R"({"Type":"leaseGrant","LeaseGrant":{"LeaseID":7}})", R"({"Revision":1})") +
      operation(3, 4, put_request("a", "1", 7), written(2)) +
      operation(5, 6, R"({"Type":"leaseRevoke","LeaseRevoke":{"LeaseID":7}})", R"({"Revision":3})");

  EXPECT_EQ(order_of(before + operation(7, 8, get_request("a"), absent(3))), "passed");
  EXPECT_THAT(order_of(before + operation(7, 8, get_request("a"), found("a", "1", 2, 3))),
              HasSubstr("line 4"));
}

TEST(ReportOrder, LeaseNotFoundForAGrantedLeaseIsValidOnlyAfterAPossibleRevocation) {
  const std::string granted =
      operation(1, 2, R"({"Type":"leaseGrant","LeaseGrant":{"LeaseID":7}})", R"({"Revision":1})");
  const std::string rejected = operation(5, 6, put_request("a", "1", 7),
                                         R"({"Error":"etcdserver: requested lease not found"})");
  const std::string revoked =
      operation(3, 4, R"({"Type":"leaseRevoke","LeaseRevoke":{"LeaseID":7}})", timed_out());

  EXPECT_THAT(order_of(granted + rejected), HasSubstr("line 2"));
  EXPECT_EQ(order_of(granted + revoked + rejected), "passed");
}

TEST(ReportOrder, ATimedOutCompactionCanExplainALaterAlreadyCompactedError) {
  const std::string compact = R"({"Type":"compact","Compact":{"Revision":1}})";
  const std::string rejected =
      operation(3, 4, compact, R"({"ClientError":"mvcc: required revision has been compacted"})");

  EXPECT_EQ(order_of(operation(1, 2, compact, timed_out()) + rejected), "passed");
  EXPECT_THAT(order_of(rejected),
              HasSubstr("line 1: the store at revision 1 would have responded"));
}

TEST(ReportOrder, HundredsOfUnobservedTimedOutWritesAreCheckedWithinASmallSearchBudget) {
  std::string all;
  for (int i = 1; i <= 200; ++i)
    all += operation(i, i + 1, put_request("a", text("{}", i)), timed_out());
  all += operation(300, 301, put_request("b", "x"), written(30));

  EXPECT_EQ(checked_alone(all, {.steps = 1000}).linearizability().outcome, CheckOutcome::Passed);
  EXPECT_EQ(checked_alone(all, {.steps = 10}).linearizability().outcome, CheckOutcome::Incomplete);
}

TEST(ReportModel, KeepsHashedValuesAndEachChangeOfAKeyWithinATransaction) {
  using Kind = RecordedTxnOp::Kind;
  const RecordedValue hashed = RecordedValue::of(std::string(100, 'x'));
  ModelAdapter model;
  model.execute({.on_success = {{.kind = Kind::Put, .key = "a", .value = {.bytes = "1"}}}});

  const ModelStep step =
      model.execute({.on_success = {{.kind = Kind::Delete, .key = "a"},
                                    {.kind = Kind::Put, .key = "a", .value = hashed}}});

  ASSERT_EQ(step.changes.size(), 2U);
  EXPECT_EQ(step.changes[0].before.value().value.bytes, "1");
  EXPECT_FALSE(step.changes[1].before);
  const RecordedKeyValue stored = model.read({.key = "a"}).kvs.at(0);
  EXPECT_EQ(stored.value, hashed);
  EXPECT_EQ(stored.mod_revision, 3);
  EXPECT_EQ(stored.version, 1);
}

// Tries every order and every subset of the failed operations.
bool has_order_by_brute_force(const ModelAdapter& model, std::vector<RecordedOperation> rest) {
  const auto has_failed = [](const RecordedOperation& one) { return !one.error.empty(); };
  if (std::ranges::all_of(rest, has_failed)) return true;
  for (std::size_t i = 0; i < rest.size(); ++i) {
    const auto precedes = [&](const RecordedOperation& other) {
      return !has_failed(other) && other.returned < rest[i].called;
    };
    if (std::ranges::any_of(rest, precedes)) continue;
    ModelAdapter next = model;
    if (!explains(next.execute(rest[i].request), rest[i]) && !has_failed(rest[i])) continue;
    std::vector<RecordedOperation> others = rest;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
    if (has_order_by_brute_force(next, std::move(others))) return true;
  }
  return false;
}

RecordedRequest random_request(std::mt19937& random, int number) {
  using Kind = RecordedRequest::Kind;
  const RecordedTxnOp get{.key = random() % 2 == 0 ? "a" : "b"};
  const RecordedTxnOp put{
      .kind = RecordedTxnOp::Kind::Put, .key = get.key, .value = {.bytes = std::to_string(number)}};
  RecordedTxnOp leased = put;
  leased.lease = 7;
  const auto revision = static_cast<std::int64_t>(random() % 4);
  const std::vector<RecordedRequest> all{
      {.on_success = {put}},
      {.on_success = {put}},
      {.on_success = {{.kind = RecordedTxnOp::Kind::Delete, .key = get.key}}},
      {.conditions = {{.key = get.key, .mod_revision = revision}},
       .on_success = {put},
       .on_failure = {get}},
      {.kind = Kind::Range, .on_success = {get}},
      {.kind = Kind::Compact, .revision = revision},
      {.on_success = {leased}},
      {.kind = Kind::LeaseGrant, .lease = 7},
      {.kind = Kind::LeaseRevoke, .lease = 7}};
  return all[random() % all.size()];
}

// Executes requests in sequence, and then shifts their times enough to make some histories impossible.
RecordedHistory random_history(std::mt19937& random) {
  RecordedHistory out{.files = {"random"}};
  ModelAdapter model;
  for (int i = 0; i < 7; ++i) {
    RecordedOperation one{.request = random_request(random, i)};
    one.called = std::int64_t{i} * 3 + static_cast<std::int64_t>(random() % 10);
    one.returned = one.called + static_cast<std::int64_t>(random() % 6);
    // The request of a failed grant has no lease ID.
    if (random() % 3 == 0 && one.request.kind != RecordedRequest::Kind::LeaseGrant)
      one.error = "timeout";
    if (one.error.empty()) one.response = model.execute(one.request).response;
    if (!one.error.empty() && random() % 2 == 0) model.execute(one.request);
    out.operations.push_back(one);
  }
  return out;
}

TEST(ReportOrder, AgreesWithABruteForceSearch) {
  std::size_t passed = 0;
  constexpr std::size_t kHistories = 600;
  for (std::uint32_t seed = 0; seed < kHistories; ++seed) {
    std::mt19937 random(seed);
    const CheckedReport report = check_report("", random_history(random), {}, {}, {});
    if (report.linearizability().detail == "no client operation completed") continue;
    const bool has_passed = report.linearizability().outcome == CheckOutcome::Passed;
    ASSERT_EQ(has_passed, has_order_by_brute_force({}, report.history.operations)) << seed;
    passed += has_passed ? 1 : 0;
  }
  EXPECT_GT(passed, kHistories / 5);
  EXPECT_LT(passed, kHistories * 9 / 10);
}

TEST(ReportFiles, EachMalformedOperationIsReportedWithItsLineNumber) {
  const std::string good = operation(1, 2, put_request("a", "1"), written(2));
  const auto problem = [&](const std::string& rest) {
    const CheckedReport report = checked_alone(good + rest);
    EXPECT_EQ(report.linearizability().outcome, CheckOutcome::Incomplete) << rest;
    return joined(report.history.unread_operations, "");
  };

  EXPECT_EQ(problem(good.substr(0, 40)), "ops:2: the file ends in the middle of this record");
  EXPECT_EQ(problem("oops\n"), "ops:2: expected a JSON object, found \"oops\"");
  EXPECT_EQ(problem("{\"Input\" 1}"), "ops:2: this record is not valid JSON");
  EXPECT_EQ(problem("{}"), "ops:2: the record has no Input");
  EXPECT_THAT(problem(operation(3, 4, R"({"Type":"swap"})", "{}")), HasSubstr("found \"swap\""));
  EXPECT_THAT(problem(operation(3, 4, get_request("a"), R"({"Revision":"2"})")),
              HasSubstr("expected an integer for Revision"));
  EXPECT_THAT(problem(operation(3, 4, R"({"Type":"range","Range":{"CountOnly":true}})", absent(2))),
              HasSubstr("the unknown field \"CountOnly\""));
  EXPECT_THAT(problem(operation(4, 3, get_request("a"), absent(2))), HasSubstr("Call <= Return"));
}

TEST(ReportFiles, AJsonArrayOfOperationsWithBracesInsideValuesIsParsed) {
  EXPECT_EQ(order_of("[" + operation(1, 2, put_request("a", R"(}\"{)"), written(2)) + "," +
                     operation(3, 4, get_request("a"), found("a", R"(}\"{)", 2, 2)) + "]"),
            "passed");
}

// The log has k1=1 at revision 2, k2=2 at 3, a change of leader, and k1=3 at 4.
class ReportFolder : public testing::Test {
 protected:
  ReportFolder() {
    course::played({"cluster 3", "campaign n1", "until leader == n1 within 5s", "put k1 1",
                    "put k2 2", "crash n1", "until leader != none within 9s",
                    "put k1 3 --endpoints=n2", "restart n1", "run 2s", "eject n1 " + in("server-0"),
                    "eject n2 " + in("server-1"), "eject n3 " + in("server-2")});
    write("client-1/operations.json", operation(1, 2, put_request("k1", "1"), written(2)) +
                                          operation(3, 4, put_request("k2", "2"), written(3)));
    write("client-2/operations.json", operation(20, 21, put_request("k1", "3"), written(4)));
  }

  std::string in(const std::string& name) const { return scratch_.folder() + "/run/1/" + name; }

  void write(const std::string& name, const std::string& bytes) const {
    std::filesystem::create_directories(platform::folder_of(in(name)));
    EXPECT_TRUE(platform::write_file(in(name), bytes, {.is_synced = false}));
  }

  CheckedReport opened(const std::string& path = {}) const {
    const auto cluster = importer::find_members({path.empty() ? scratch_.folder() : path});
    EXPECT_TRUE(cluster && cluster->report);
    return cluster && cluster->report ? *cluster->report : checked_alone("");
  }

  std::string violated_by(const std::string& watches) const {
    write("client-3/watch.json", watches);
    return checks_with(opened(), CheckOutcome::Violated);
  }

  platform::TempDirectory scratch_;
  const std::string first_ = put_event("k1", "1", 2, R"(,"IsCreate":true)");
  const std::string second_ = put_event("k2", "2", 3, R"(,"IsCreate":true)");
  const std::string third_ =
      put_event("k1", "3", 4, R"(,"PrevValue":{"Value":{"Value":"1"},"ModRevision":2})");
};

TEST_F(ReportFolder, AValidReportPassesAndShowsTheLeaderChangeBetweenTwoWrites) {
  write("client-3/watch.json",
        watch_of("k", 1, {events({first_, second_}), progress(3), events({third_})}));
  const CheckedReport report = opened();

  EXPECT_EQ(report.outcome(), CheckOutcome::Passed) << to_text(report);
  EXPECT_THAT(to_text(report),
              HasSubstr("0.003000 s to 0.021000 s    n3 becomes the leader of term 3"));
}

TEST_F(ReportFolder, NamesViolatedOrderGuarantees) {
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({first_, third_, second_})})),
            "ordered, reliable");
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({first_, first_})})), "unique, reliable");
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({first_}), events({first_})})),
            "unique, reliable, atomic");
  EXPECT_EQ(violated_by(watch_of("k", 2, {progress(2), events({first_})})), "bookmarkable");
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({first_, second_}), progress(2)})),
            "bookmarkable");
}

TEST_F(ReportFolder, NamesViolatedCompletenessGuarantees) {
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({first_, third_})})), "reliable");
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({first_}), progress(3)})), "reliable");
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({second_})})), "reliable, resumable");
  EXPECT_EQ(violated_by(watch_of("k", 0, {events({second_})})), "");
}

TEST_F(ReportFolder, NamesViolatedContentGuarantees) {
  const std::string previous = R"(,"PrevValue":{"Value":{"Value":"9"},"ModRevision":2})";

  EXPECT_EQ(violated_by(watch_of("k", 4, {events({put_event("k1", "3", 4, previous)})})),
            "prev-kv");
  EXPECT_EQ(violated_by(watch_of("k", 2, {events({put_event("k1", "1", 2)})})), "is-create");
  EXPECT_EQ(violated_by(watch_of("k1", 2, {events({first_, second_})})), "reliable, filter");
}

TEST_F(ReportFolder, AReadAtAPastRevisionIsComparedWithTheLog) {
  write("client-4/operations.json",
        operation(30, 31, get_request("k1", 3), found("k1", "1", 2, 4)));
  EXPECT_EQ(opened().outcome(), CheckOutcome::Passed);

  write("client-4/operations.json",
        operation(30, 31, get_request("k1", 3), found("k1", "3", 4, 4)));
  EXPECT_EQ(checks_with(opened(), CheckOutcome::Violated), "past reads");
}

TEST_F(ReportFolder, ATimedOutWriteMissingFromTheWalCannotExplainAnExtraRevision) {
  write("client-4/operations.json",
        operation(30, 31, put_request("k9", "lost"), timed_out()) +
            operation(32, 33, get_request("k2"), found("k2", "2", 3, 5)));

  EXPECT_EQ(checks_with(opened(), CheckOutcome::Violated), "linearizable");
}

TEST_F(ReportFolder, ATimedOutCompactionMayTakeEffectWithoutAnEntryInTheWal) {
  const std::string compact = R"({"Type":"compact","Compact":{"Revision":2}})";
  write("client-4/operations.json",
        operation(30, 31, compact, timed_out()) +
            operation(32, 33, compact,
                      R"({"ClientError":"mvcc: required revision has been compacted"})"));

  EXPECT_EQ(opened().linearizability().outcome, CheckOutcome::Passed);
}

TEST_F(ReportFolder, AnAcknowledgedLeaseGrantMustBeInTheLog) {
  write("client-4/operations.json",
        operation(30, 31, R"({"Type":"leaseGrant","LeaseGrant":{"LeaseID":7}})",
                  R"({"Revision":4})"));

  EXPECT_EQ(checks_with(opened(), CheckOutcome::Violated), "durable");
}

TEST_F(ReportFolder, MissingClientOrServerFilesMakeTheChecksIncomplete) {
  write("client-3/watch.json", watch_of("k", 1, {events({first_})}));
  std::filesystem::remove_all(in("client-1"));
  EXPECT_THAT(to_text(opened()), HasSubstr("the log has 2 puts that no client recorded"));
  EXPECT_EQ(opened().outcome(), CheckOutcome::Incomplete);

  for (const char* const name : {"server-0", "server-1", "server-2"}) {
    std::filesystem::remove_all(in(name));
  }
  EXPECT_EQ(checks_with(opened(), CheckOutcome::Incomplete),
            "linearizable, durable, reliable, resumable, prev-kv, is-create, data directories");
}

TEST_F(ReportFolder, AReportWithoutClientsIsInconclusive) {
  std::filesystem::remove_all(in("client-1"));
  std::filesystem::remove_all(in("client-2"));
  write("history.html", "<html></html>");

  EXPECT_EQ(opened().outcome(), CheckOutcome::Incomplete);
}

TEST_F(ReportFolder, OpeningOneClientsFolderFailsAsOnlyPartOfAReport) {
  const auto cluster = importer::find_members({in("client-1")});

  ASSERT_FALSE(cluster);
  EXPECT_THAT(cluster.error().detail, HasSubstr("only part of a robustness test report"));
}

TEST_F(ReportFolder, TheFailingReportIsOpenedFromAnArchiveOfSeveral) {
  const std::string put = operation(1, 2, put_request("a", "1"), written(2));
  write("results.zip",
        course::zip_of({{"results/A/1/client-1/operations.json", put},
                        {"results/B/2/client-1/operations.json",
                         "\xef\xbb\xbf" + put + operation(3, 4, get_request("a"), absent(1))}}));

  const CheckedReport report = opened(in("results.zip"));

  EXPECT_EQ(report.name, in("results.zip") + "/results/B/2");
  EXPECT_EQ(report.outcome(), CheckOutcome::Violated);
}

}  // namespace
}  // namespace orrery::robustness
