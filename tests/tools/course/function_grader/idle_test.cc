// Tests the scores of functions that do almost nothing. They are linked in place of the core's functions, as a
// student's are in the grader.
#include <algorithm>
#include <array>
#include <string_view>

#include <gtest/gtest.h>

#include "base/containers/range_search.h"
#include "course/function_grader/task.h"
#include "mvcc/key_index.h"
#include "raft/election.h"
#include "raft/replication.h"

namespace orrery {

Turn turn_at(RangeNode /*node*/) {
  return {};
}

namespace raft {

bool Log::is_up_to_date(EntryId /*theirs*/) const {
  return false;
}

void on_vote_request(State& /*raft*/, const Io& /*io*/, const Message& /*m*/) {}

std::optional<Index> Log::maybe_append(const Io& /*io*/, EntryId /*previous*/,
                                       std::span<const raftpb::Entry> /*entries*/,
                                       Index /*leader_commit*/) {
  return std::nullopt;
}

bool maybe_commit(State& /*raft*/, const Io& /*io*/) {
  return false;
}

}  // namespace raft

// Whatever was there, it keeps the revision that is asked for.
void mvcc::KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  kept.push_back({at, 0});
}

namespace course::function_grader {
namespace {

struct Lost {
  std::string_view task;
  std::string_view rule;
  std::string_view why;  // the end of it
};

constexpr std::array kLost{
    Lost{"vote", "A free vote goes to whoever asks with a good log",
         "When n2 requested its vote, expected one reply, but n1 sent 0."},
    Lost{"repair", "What is missing is appended",
         "The follower's log was 1 1 1 4 4 5 5 6 6 and is now 1 1 1 4 4 5 5 6 6, but "
         "1 1 1 4 4 5 5 6 6 6 was expected."},
    Lost{"repair", "The answer says how far both logs agree",
         "Expected the follower, whose log is 1 1 1 4 4 5 5 6 6, to accept the request, but it "
         "rejected it."},
    Lost{"commit", "What a majority has of the leader's own term is committed",
         "Expected commitIndex to be 3 after the call, but it is 1."},
    Lost{"survivors", "Values that were replaced by then go",
         "Expected a compaction at revision 3 to keep 2, but it kept 3."},
    Lost{"search", "Ranges that begin before the node's are found",
         "The tree holds the ranges a to z, b to z and c to d. For key m the search found none, "
         "but it must find a to z."},
};

TEST(IdleFunction, SampledRulesReportTheExpectedAndActualResultOfAFailingCase) {
  for (const Lost& lost : kLost) {
    SCOPED_TRACE(lost.rule);
    const auto points = find_task(lost.task)->points;
    const auto point = std::ranges::find(points, lost.rule, &GradedPoint::rule);
    ASSERT_NE(point, points.end());

    const std::string why = point->cases();
    EXPECT_TRUE(why.ends_with(lost.why)) << why;
  }
}

}  // namespace
}  // namespace course::function_grader
}  // namespace orrery
