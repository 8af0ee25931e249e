// Tests recording one member per process, and joining the records into one run.
#include "script/runs/join_runs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "script/requests/client_submission.h"
#include "script/runs/run_file.h"
#include "tests/debugger/script/console/processes.h"

namespace orrery::script {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

std::vector<RecordedMember> records_of(Processes& processes) {
  std::vector<RecordedMember> out;
  out.reserve(3);
  for (std::size_t i = 0; i < 3; ++i) {
    out.push_back(
        read(std::string(1, static_cast<char>('a' + i)) + ".orrery", processes.all[i].record()));
  }
  return out;
}

void expect_like_records(const JoinedRuns& joined) {
  EXPECT_THAT(joined.differences, IsEmpty());
  // What is saved is the same run again.
  const auto again = replay("all.orrery", record(joined.timeline));
  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), joined.timeline.world().digest());
}

TEST(RunWriter, ARecordingTruncatedAfterItsHeaderLoadsAndAWholeOneReplays) {
  Processes processes;
  processes.run_until(seconds(2));
  const std::string text = processes.all[0].record();
  const std::size_t head = text.find("front door\n") + 11;

  for (std::size_t size = head; size < text.size(); size += 97) {
    const auto run = read_run("a.orrery", text.substr(0, size));
    ASSERT_TRUE(run) << run.error().detail;
    EXPECT_FALSE(run->has_ended);
  }
  const auto whole = replay("a.orrery", *read_run("a.orrery", text));
  ASSERT_TRUE(whole) << whole.error().detail;
  EXPECT_EQ(whole->world().digest(), processes.all[0].world().digest());
}

TEST(JoinRuns, MergingPerMemberRecordingsReproducesEachMembersState) {
  Processes processes;
  processes.run_until(seconds(3));
  for (std::uint64_t i = 0; i < 30; ++i) {
    processes.all[i % 3].put(i + 1, "k" + std::to_string(i));
    processes.run_until(seconds(3) + millis(20).value() * static_cast<std::int64_t>(i));
  }
  processes.run_until(seconds(5));

  const auto joined = join_runs(records_of(processes));

  ASSERT_TRUE(joined) << joined.error().detail;
  expect_like_records(*joined);
  EXPECT_THAT(joined->gaps, IsEmpty());
  const sim::World& world = joined->timeline.world();
  ASSERT_EQ(world.member_count(), 3U);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const server::Member& own = processes.all[no - 1].world().member(1);
    EXPECT_EQ(world.member(no).id(), own.id());
    EXPECT_EQ(world.member(no).running().store, own.running().store);
    EXPECT_EQ(world.number_of(own.id()), no);
  }
}

TEST(JoinRuns, EveryArrivingMessageWasInFlight) {
  Processes processes;
  processes.run_until(seconds(3));
  const auto joined = join_runs(records_of(processes));
  ASSERT_TRUE(joined) << joined.error().detail;

  sim::World world(joined->timeline.config());
  std::size_t arrivals = 0;
  for (std::size_t i = 1; i <= joined->timeline.position(); ++i) {
    const sim::Action& action = joined->timeline.action_before(i);
    const auto* arrival = get_if<sim::Arrive>(&action);
    if (arrival != nullptr && holds_alternative<raftpb::Message>(*arrival->payload)) {
      ++arrivals;
      const sim::ChannelId id{server::member_address(world.number_of(arrival->sender)),
                              server::member_address(arrival->member), arrival->channel};
      ASSERT_NE(world.network().front(id), nullptr) << i << ": " << to_text(action);
    }
    ASSERT_TRUE(world.perform(action));
  }
  EXPECT_GT(arrivals, 100U);
  EXPECT_EQ(world.digest(), joined->timeline.world().digest());
}

TEST(JoinRuns, RecordingsFromBeforeAndAfterARestartMergeIntoOneMember) {
  Processes processes;
  processes.run_until(seconds(3));
  const std::string before = processes.all[1].record();
  processes.down.push_back(processes.all[1].id());
  processes.run_until(seconds(6));
  processes.all[1] = processes.all[1].again(99);
  processes.down.clear();
  processes.run_until(seconds(9));
  std::vector<RecordedMember> records = records_of(processes);
  records.push_back(read("b-0.orrery", before));

  const auto joined = join_runs(std::move(records));

  ASSERT_TRUE(joined) << joined.error().detail;
  expect_like_records(*joined);
  EXPECT_EQ(joined->members[1], "b: b-0.orrery, b.orrery");
  EXPECT_TRUE(joined->timeline.world().member(2).up());
}

TEST(JoinRuns, APartitionedMemberGetsCutLinks) {
  Processes processes;
  processes.run_until(seconds(3));
  processes.cut_off.push_back(processes.all[2].id());
  processes.run_until(seconds(6));

  const auto joined = join_runs(records_of(processes));

  ASSERT_TRUE(joined) << joined.error().detail;
  expect_like_records(*joined);
  const sim::Network& network = joined->timeline.world().network();
  EXPECT_TRUE(network.is_cut(server::member_address(3), server::member_address(1)));
  EXPECT_FALSE(network.is_cut(server::member_address(1), server::member_address(2)));
}

TEST(JoinRuns, AMergedRunCanBeContinuedWithANewPut) {
  Processes processes;
  processes.run_until(seconds(3));
  auto joined = join_runs(records_of(processes));
  ASSERT_TRUE(joined) << joined.error().detail;
  sim::World world = joined->timeline.world();

  const auto put = parse_any_action("c2 put hello world1", world);
  ASSERT_TRUE(put) << put.error().detail;
  ASSERT_TRUE(world.perform(*put));
  for (int i = 0; i < 3'000; ++i) {
    const auto next = world.next();
    ASSERT_TRUE(next);
    const auto done = world.perform(*next);
    ASSERT_TRUE(done) << to_text(*next) << ": " << done.error().detail;
  }

  const auto& calls = (*world.clients().find(2))->calls();
  ASSERT_TRUE(calls.find(1)->answer.has_value());
  EXPECT_FALSE(calls.find(1)->answer->error);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    EXPECT_EQ(world.member(no).running().store.current_revision(), 2) << no;
  }
}

TEST(JoinRuns, DuplicateForeignWholeClusterAndEmptyRecordingsAreRefused) {
  Processes processes;
  processes.run_until(seconds(2));
  Processes others("another");
  others.run_until(seconds(2));
  const std::vector<RecordedMember> records = records_of(processes);
  const std::vector<RecordedMember> foreign = records_of(others);

  const auto twice = join_runs({records[0], records[0]});
  const auto two_clusters = join_runs({records[0], foreign[1]});

  ASSERT_FALSE(twice);
  EXPECT_EQ(twice.error().detail,
            "a.orrery and a.orrery are the same recording: name it only once");
  ASSERT_FALSE(two_clusters);
  EXPECT_THAT(two_clusters.error().detail,
              HasSubstr("only recordings of the same cluster can be joined"));
  const auto whole = read_member_record("x.orrery", record(sim::Timeline()));
  ASSERT_FALSE(whole);
  EXPECT_THAT(whole.error().detail, HasSubstr("x.orrery: this is a saved run of a whole cluster"));
  const auto nothing = read_member_record("x.orrery", run_head(records[0].config));
  ASSERT_FALSE(nothing);
  EXPECT_THAT(nothing.error().detail, HasSubstr("x.orrery: the recording is empty"));
}

TEST(JoinRuns, MissingRecordingsAreReportedAndTheRestIsJoined) {
  Processes processes;
  processes.run_until(seconds(3));
  std::vector<RecordedMember> records = records_of(processes);
  records.pop_back();

  const auto joined = join_runs(std::move(records));

  ASSERT_TRUE(joined) << joined.error().detail;
  expect_like_records(*joined);
  ASSERT_EQ(joined->gaps.size(), 1U);
  EXPECT_THAT(joined->gaps[0], HasSubstr("there is no recording of member c ("));
}

}  // namespace
}  // namespace orrery::script
