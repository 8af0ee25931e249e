// Checks a student's commit rule (Raft paper, sections 5.3 and 5.4.2 and Figure 8).
#include <array>

#include "base/text.h"
#include "course/function_grader/raft_fixture.h"
#include "course/function_grader/task.h"
#include "raft/replication.h"

namespace orrery::course::function_grader {

namespace {

struct Count {
  Terms log;
  std::uint64_t term = 0;
  std::vector<std::uint64_t> matches;  // matchIndex of each member, starting with the leader n1
  std::uint64_t committed = 0;
  std::uint64_t right = 0;
};

raft::State leader_with(const Count& count) {
  raft::State out = member_with(count.log, count.term, 1, count.matches.size());
  out.log.commit_to(Index(count.committed));
  raft::Leader role;
  for (std::uint64_t i = 0; i < count.matches.size(); ++i) {
    raft::Progress progress;
    progress.match = Index(count.matches[i]);
    progress.next = progress.match + 1;
    role.progress.add(NodeId(i + 1), progress);
  }
  out.role = std::move(role);
  return out;
}

std::string describe_count(const Count& count) {
  std::string matches;
  for (const std::uint64_t match : count.matches) {
    matches += text("{}{}", matches.empty() ? "" : ", ", match);
  }
  return text(
      "n1 is the leader of term {}; the terms in its log are {}; the members' matchIndex values "
      "are {}; commitIndex was {}",
      count.term, text_of(count.log), matches, count.committed);
}

std::string first_mismatch(std::initializer_list<Count> counts) {
  for (const Count& count : counts) {
    raft::State leader = leader_with(count);
    raft::maybe_commit(leader, raft::Io{});
    const std::uint64_t committed = leader.log.committed().value();
    if (committed == count.right) continue;
    return text("{}. Expected commitIndex to be {} after the call, but it is {}.",
                describe_count(count), count.right, committed);
  }
  return "";
}

// Whether commitIndex should have advanced is up to the other points.
std::string first_result_mismatch(std::initializer_list<Count> counts) {
  for (const Count& count : counts) {
    raft::State leader = leader_with(count);
    const bool says = raft::maybe_commit(leader, raft::Io{});
    if (says == (leader.log.committed().value() != count.committed)) continue;
    return text(
        "{}. Expected the function to return {}, but it returned {}.", describe_count(count),
        says ? "false because commitIndex did not advance" : "true because commitIndex advanced",
        says ? "true" : "false");
  }
  return "";
}

std::string majority() {
  return first_mismatch({{{1, 2, 2}, 2, {3, 3, 0}, 1, 3},
                         {{1, 2, 2, 2, 2}, 2, {5, 4, 4, 2, 0}, 1, 4},
                         {{2}, 2, {1}, 0, 1}});
}

std::string minority() {
  return first_mismatch({{{2, 2, 2}, 2, {3, 1, 1}, 1, 1},
                         {{2, 2, 2, 2, 2}, 2, {5, 5, 2, 2, 0}, 2, 2},
                         {{2, 2, 2}, 2, {3, 3, 1, 1}, 1, 1}});
}

// Figure 8 (c): entry 2 is on a majority, and can still be overwritten.
std::string earlier_term() {
  return first_mismatch({{{1, 2, 4}, 4, {3, 2, 2, 1, 1}, 1, 1}, {{1, 2, 4}, 4, {2, 3, 0}, 1, 1}});
}

// In the second case, the leader has no entry of its own term yet.
std::string previous_term() {
  return first_mismatch({{{1, 2, 3}, 3, {3, 2, 1}, 1, 1}, {{1, 2}, 3, {2, 2, 1}, 1, 1}});
}

// Figure 8 (e).
std::string with_own_entry() {
  return first_mismatch(
      {{{1, 2, 4}, 4, {3, 3, 3, 1, 1}, 1, 3}, {{1, 2, 3, 4, 4}, 4, {5, 4, 1}, 1, 4}});
}

std::string nothing_new() {
  std::string failure =
      first_mismatch({{{2, 2, 2}, 2, {3, 3, 3}, 3, 3}, {{2, 2, 2}, 2, {3, 2, 1}, 3, 3}});
  if (!failure.empty()) return failure;
  return first_result_mismatch({{{2, 2, 2}, 2, {3, 3, 3}, 3},
                                {{2, 2, 2}, 2, {3, 2, 1}, 3},
                                {{2, 2, 2}, 2, {3, 1, 1}, 1},
                                {{1, 2, 4}, 4, {3, 2, 2, 1, 1}, 1},
                                {{1, 2, 4}, 4, {3, 3, 3, 1, 1}, 1},
                                {{1, 2, 2}, 2, {3, 3, 0}, 1}});
}

// n1 has an entry of term 2 that fills a message, so it reaches n2 without the first entry of n1's new term. n3 has a
// different entry of a later term at that index, and wins the next election. A member that only needs to advance its
// term does so in isolation.
std::string_view figure_8() {
  static const std::string scenario = led_by_n1(R"(run 10ms
partition n1 | n2 n3
put big )") + std::string(1'048'600, 'x') +
                                      R"( --via n1 &
run 5ms
crash n2
restart n2
run 5ms
campaign n3
until n3.role == leader within 1s
partition n3 | n1 n2
run 5ms
crash n2
crash n1
crash n3
restart n3
campaign n3
run 5ms
crash n3
restart n1
campaign n1
run 5ms
crash n1
restart n1
restart n2
heal n1<->n2
run 5ms
campaign n1
until n1.role == leader within 1s
mark begin
until n1.match(n2) >= 5 within 1s
crash n1
crash n2
restart n2
restart n3
heal n2<->n3
campaign n3
run 10ms
)";
  return scenario;
}

// n2 succeeds n1 as leader and inherits one of n1's uncommitted entries.
const std::string inherited_entry_scenario = led_by_n1(R"(run 10ms
put a 1 --via n1 &
until n2.durable == 5 within 1s
crash n1
crash n3
restart n3
run 20ms
mark begin
campaign n2
until n2.role == leader and n2.commit == n2.last within 500ms
)");

// A partitioned leader cannot replicate its entry to any follower.
const std::string isolated_leader_scenario = led_by_n1(R"(run 10ms
mark begin
partition n1 | n2 n3
put a 1 --via n1 &
run 10ms
expect n1.commit < n1.last
)");

// n1 has a = 1 on its own disk and no follower has replied yet, so there is no new commit index to announce.
const std::string no_new_commit_scenario = led_by_n1(R"(run 10ms
mark begin
put a 1 --via n1 &
until n1.match(n1) == 5 within 50ms
step 4
expect messages(n1->n2, MsgApp) == 0
)");

const std::string one_member_down_scenario = led_by_n1(R"(crash n3
put a 1 --via n1 &
until c1.answers == 1 within 1s
expect n1.value("a") == "1"
)");

}  // namespace

std::span<const GradedPoint> commit_points() {
  static const std::array checks{
      GradedPoint{
          .rule = "What a majority has of the leader's own term is committed",
          .says = "An entry of the current term that is on a majority is committed (requirement 1)",
          .cases = majority,
          .story = one_member_down_scenario},
      GradedPoint{.rule = "What fewer have is not",
                  .says = "An entry on a minority is not committed (requirement 2)",
                  .cases = minority,
                  .story = isolated_leader_scenario},
      GradedPoint{.rule = "An entry of an earlier term is not committed by counting",
                  .says = "An entry of an earlier term is not committed by counting replicas, "
                          "because a later leader could overwrite it (requirement 3)",
                  .cases = earlier_term,
                  .story = figure_8(),
                  .added = {4, previous_term}},
      GradedPoint{.rule = "It is committed with the first of the leader's own term",
                  .says = "An entry of an earlier term is committed with the first entry of the "
                          "current term (requirement 1)",
                  .cases = with_own_entry,
                  .story = inherited_entry_scenario},
      GradedPoint{.rule = "Nothing is committed twice, and nothing taken back",
                  .says = "commitIndex never decreases, and the function returns whether it "
                          "advanced (requirement 4)",
                  .cases = nothing_new,
                  .story = no_new_commit_scenario},
      GradedPoint{.rule = "Clients hear OK also while one of three members is down",
                  .says = "Requests succeed while one of three members is down",
                  .story = one_member_down_scenario},
      random_schedules(),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
