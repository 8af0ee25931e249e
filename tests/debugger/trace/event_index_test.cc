// Tests the event index, its filter and the decoded fields.
#include <algorithm>
#include <set>

#include "tests/debugger/trace/traced_run.h"
#include "trace/event_filter.h"

namespace orrery::trace::testing {
namespace {

std::vector<std::string> filtered(const EventIndex& index, std::string_view line,
                                  std::size_t position = SIZE_MAX) {
  const auto filter = EventFilter::parse(line);
  EXPECT_TRUE(filter) << line;
  std::vector<std::string> out;
  for (const std::size_t at : filter.value_or(EventFilter()).matches(index, position)) {
    const TraceEvent event = index.events()[at];
    out.push_back(event.kind == EventKind::Request ? index.requests().at(event.request).text
                                                   : event.text);
  }
  return out;
}

// Everything that an index knows, for comparing two of them.
std::vector<std::string> contents_of(const EventIndex& index) {
  std::vector<std::string> out;
  for (std::size_t place = 0; place < index.events().size(); ++place) {
    const TraceEvent one = index.events()[place];
    out.push_back(text("{} {} {}", one.step, one.request, one.text));
  }
  for (const TracedRequest& one : index.requests().all()) {
    out.push_back(text("{} {} {}", one.text, one.last_step, one.result));
    for (const Span& span : spans_of(one, index.steps(), {})) {
      out.push_back(text("{} {} {}", span.label, span.first_step, span.last_step));
    }
  }
  for (const LeaseHistory& one : index.requests().leases()) {
    out.push_back(text("{} {} {}", one.granted_step, one.renewals.size(), one.ended_step));
  }
  return out;
}

TEST(EventFilter, FilterTermsSelectEventsByKindKeyUserParticipantAndOutcome) {
  TracedRun run;
  run.play(
      text("{}put /jobs/1 a --user=alice:pw\nput /locks/1 b --user=alice:pw --endpoints=n2\n"
           "get /jobs/ --prefix --user=root:pw --client=c2\ncrash n3",
           kUsers));
  const EventIndex& index = run.index();
  EXPECT_THAT(filtered(index, "request and key /jobs/* and user alice"),
              ElementsAre("put /jobs/1 a"));
  EXPECT_THAT(filtered(index, "requests key /jobs/7 c2"), ElementsAre("get /jobs/*"));
  EXPECT_THAT(filtered(index, "error or fault"),
              ElementsAre("put /locks/1 b", StartsWith("crash n3")));
  EXPECT_THAT(filtered(index, "request key /*/1 not member n2 not role"),
              ElementsAre("put /jobs/1 a"));
  EXPECT_THAT(filtered(index, "request \"Permission Denied\""), ElementsAre("put /locks/1 b"));
  // The login before the put is an entry too.
  EXPECT_THAT(filtered(index, "disk key /locks/1 n1"),
              ElementsAre(HasSubstr("wal-sync"), HasSubstr("wal-sync")));
  EXPECT_THAT(filtered(index, "timer n2"), Contains(HasSubstr("tick")));
  EXPECT_EQ(filtered(index, "").size(), index.events().size());
  EXPECT_THAT(filtered(index, "waiting", index.requests().all().back().first_step),
              ElementsAre("get /jobs/*"));
}

TEST(EventList, KeepsEveryTextAndFindsItByAnyPart) {
  const std::vector<std::string> texts{"",
                                       "0",
                                       "put 007 00",
                                       "put 7 0",
                                       "n1->N22 #18446744073709551615",
                                       std::string(40, '9') + "x",
                                       std::string("\0\xff 1", 4)};
  EventList list;
  std::vector<TraceEvent> all;
  const auto append = [&](std::size_t step) {
    all.push_back({.step = step,
                   .when = seconds(static_cast<std::int64_t>(step)),
                   .request = step % 300 == 7 ? static_cast<RequestNumber>(step) : 0,
                   .text = texts[all.size() % texts.size()]});
    list.push_back(all.back());
  };
  for (const std::size_t kept : {600U, 256U, 100U, 0U, 650U}) {
    for (std::size_t step = all.size() + 1; step <= 700; ++step) append(step);
    list.forget_after(kept);
    all.resize(kept);
    ASSERT_EQ(list.size(), kept);
    for (std::size_t place = 0; place < kept; ++place) ASSERT_TRUE(list[place] == all[place]);
    EXPECT_EQ(list.last_request(kept), kept == 0 ? 0 : (kept - 7) / 300 * 300 + 7);
  }
  for (const std::string query : {"07 0", "7 00", "put", "22 #1844", "->N", "999x", "0", "t 8"}) {
    EventList::TextSearch search(list, query);
    for (std::size_t place = 0; place < texts.size(); ++place)
      EXPECT_EQ(search.finds(place), texts[place].contains(query)) << query << " in " << place;
  }
}

TEST(EventList, TheStepsOfAnIdleClusterHaveFewWordings) {
  TracedRun run;
  run.play("run 60s");
  const EventList& events = run.index().events();
  std::set<std::string> wordings;
  for (std::size_t place = 0; place < events.size(); ++place) {
    std::string words = events[place].text;
    std::erase_if(words, [](char letter) { return letter >= '0' && letter <= '9'; });
    wordings.insert(std::move(words));
  }
  EXPECT_LT(wordings.size(), events.size() / 50);
}

TEST(EventFilter, TheErrorForAnIncompleteFilterNamesWhatIsMissing) {
  for (const auto& [line, error] : std::initializer_list<std::pair<const char*, const char*>>{
           {"key", "expected a value after `key`, as in `key /jobs/*`"},
           {"member x", "as in `member n1`"},
           {"entry 0", "as in `entry 58`"},
           {"request and", "expected a term after `and`"},
           {"or fault", "expected a term before `or`"},
           {"\"put", "expected a closing quote"}}) {
    const auto filter = EventFilter::parse(line);
    ASSERT_FALSE(filter) << line;
    EXPECT_THAT(filter.error().detail, HasSubstr(error));
  }
}

TEST(EventIndex, IncrementalIndexingAcrossBranchesEqualsIndexingFromScratch) {
  TracedRun run;
  EventIndex index;
  run.play("lease grant 2\nwatch a\nput a 1 --lease=L1 &\nuntil n1.last > n1.commit");
  const std::size_t fork = run.timeline().position();
  run.play("run 4s\nlease grant 9");
  while (!index.follow(run.timeline(), 97)) {
  }
  EXPECT_EQ(contents_of(index), contents_of(run.index()));
  run.play(text("jump {}\ncrash n1\nrun 3s\nlease grant 5\nput b 1 --lease=L2", fork));
  ASSERT_EQ(run.timeline().branch(), 1U);
  index.follow(run.timeline());
  EXPECT_EQ(contents_of(index), contents_of(run.index()));
}

TEST(EventIndex, RecordsEachLeasesRenewalsAndItsExpiryOrRevocation) {
  TracedRun run;
  run.play(
      "lease grant 3\nput a 1 --lease=L1\nput b 1 --lease=L1\nrun 1s\nlease keep-alive L1 --once "
      "--endpoints=n2\n"
      "move-leader n2\nrun 6s\nlease grant 60\nlease revoke L2\nsettle");
  const RequestLog& log = run.index().requests();
  ASSERT_EQ(log.leases().size(), 2U);
  const LeaseHistory& expired = log.leases().front();
  ASSERT_EQ(expired.renewals.size(), 2U);
  EXPECT_FALSE(expired.renewals[0].by_election);
  EXPECT_TRUE(expired.renewals[1].by_election);
  EXPECT_TRUE(expired.has_expired);
  EXPECT_EQ(expired.deleted_keys, 2U);
  EXPECT_EQ(log.at(log.of_revision(expired.revision)).text, "lease L1 expires");
  EXPECT_NE(log.leases().back().ended_step, 0U);
  EXPECT_FALSE(log.leases().back().has_expired);
}

TEST(EventFields, TheDecodeCommandShowsAMessagesEntriesAndHidesPasswords) {
  TracedRun run("3 --as v3.4");
  run.play("user add bob:hunter2");
  const TracedRequest request = run.index().requests().all().back();
  const std::size_t appended =
      request.attempts.back().find(TraceStage::Appended, SIZE_MAX, 2)->step;
  const std::size_t synced = request.attempts.back().find(TraceStage::Synced, SIZE_MAX, 1)->step;
  const std::string message = run.play(text("decode {}", appended));
  EXPECT_THAT(message, HasSubstr("type: MsgApp\nto: n2\nfrom: n1\n"));
  EXPECT_THAT(message, HasSubstr("name: bob\n    password: (hidden)\n"));
  EXPECT_THAT(run.play(text("decode {}", request.first_step)), Not(HasSubstr("hunter2")));
  EXPECT_THAT(run.play(text("decode {}", synced)),
              ::testing::ContainsRegex("\\.wal: [0-9]+ bytes, synced"));
}

}  // namespace
}  // namespace orrery::trace::testing
