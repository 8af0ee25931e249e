// Checks a student's voting rule (Raft paper, sections 5.2 and 5.4.1, and RequestVote in Figure 2).
#include <array>
#include <map>
#include <vector>

#include "base/text.h"
#include "course/function_grader/raft_fixture.h"
#include "course/function_grader/task.h"
#include "raft/election.h"

namespace orrery::course::function_grader {

namespace {

using raft::Message;
using raft::MessageType;
using raft::State;

Message request(std::uint64_t candidate, const State& voter, const Terms& log,
                MessageType type = MessageType::Vote) {
  Message out;
  out.type = type;
  out.from = NodeId(candidate);
  out.to = voter.id();
  out.term = type == MessageType::PreVote ? voter.term + 1 : voter.term;
  out.index = Index(log.size());
  out.log_term = Term(log.empty() ? 0 : log.back());
  return out;
}

// Returns an empty string if the voter replied exactly once and correctly.
std::string ask(State& voter, const Message& m, bool is_right) {
  voter.after_append.clear();
  voter.messages.clear();
  raft::on_vote_request(voter, raft::Io{}, m);
  const std::size_t answers = voter.after_append.size() + voter.messages.size();
  if (answers != 1) return text("expected one reply, but n1 sent {}", answers);
  const Message& answer =
      voter.after_append.empty() ? voter.messages.front() : voter.after_append.front();
  if (answer.reject != is_right) return "";
  return text("expected n1 to {} the request, but n1 {} it", is_right ? "grant" : "reject",
              answer.reject ? "rejected" : "granted");
}

// Sends one vote request to a member that has not voted in this term.
std::string compare_logs(const Terms& own, const Terms& theirs, bool is_right) {
  State voter = member_with(own, 9);
  const std::string failure = ask(voter, request(2, voter, theirs), is_right);
  if (failure.empty()) return "";
  return text(
      "Listed by entry term, n1's log is {} and n2's log is {}. n1 has not voted yet. When n2 "
      "requested its vote, {}.",
      text_of(own), text_of(theirs), failure);
}

// Whether n1 rejects the outdated log is another point.
std::string free_after_rejection() {
  State voter = member_with({1, 1}, 4);
  if (!ask(voter, request(3, voter, {}), false).empty()) return "";
  const std::string failure = ask(voter, request(2, voter, {1, 1}), true);
  if (failure.empty()) return "";
  return text("n1 has rejected n3 for its log, and not voted. When n2 requested its vote, {}.",
              failure);
}

std::string free_vote() {
  for (const auto& [own, theirs] : std::initializer_list<std::pair<Terms, Terms>>{
           {{}, {}}, {{1, 1}, {1, 1}}, {{1, 1}, {1, 1, 1}}, {{1, 1}, {1, 2}}}) {
    std::string failure = compare_logs(own, theirs, true);
    if (!failure.empty()) return failure;
  }
  State voter = member_with({1, 1}, 4);
  voter.election_elapsed = 3;
  (void)ask(voter, request(2, voter, {1, 1}), true);
  if (voter.election_elapsed == 0) return free_after_rejection();
  return "n1 granted its vote to n2. Expected it to reset raft.election_elapsed to 0, but it did "
         "not.";
}

// A member that has heard from the leader of its term need not have voted in it.
std::string known_leader() {
  State voter = member_with({1, 1}, 4);
  voter.role = raft::Follower{.leader = NodeId(2)};
  const std::string failure = ask(voter, request(3, voter, {1, 1}), false);
  if (failure.empty()) return "";
  return text("n1 has not voted, but knows that n2 leads term 4. When n3 requested its vote, {}.",
              failure);
}

std::string refusal_is_no_vote() {
  State voter = member_with({1, 1}, 4, 2);
  (void)ask(voter, request(3, voter, {1, 1}), false);
  if (voter.vote == NodeId(2)) return known_leader();
  return text(
      "n1 had voted for n2 in term 4, and rejected n3. Expected raft.vote to stay n2, but "
      "it is n{}.",
      voter.vote.value());
}

std::string one_vote() {
  State voter = member_with({1, 1}, 4);
  (void)ask(voter, request(2, voter, {1, 1}), true);
  std::string failure = ask(voter, request(3, voter, {1, 1}), false);
  if (!failure.empty()) return text("In term 4, n2 and then n3 requested n1's vote: {}.", failure);
  State restarted = member_with({1, 1}, 4, 2);
  failure = ask(restarted, request(3, restarted, {1, 1}), false);
  return failure.empty()
             ? refusal_is_no_vote()
             : text("n1 has voted for n2 in term 4. When n3 requested its vote, {}.", failure);
}

std::string same_candidate_after_its_election() {
  State voter = member_with({1, 1}, 4, 2);
  voter.role = raft::Follower{.leader = NodeId(2)};
  const std::string failure = ask(voter, request(2, voter, {1, 1}), true);
  if (failure.empty()) return "";
  return text(
      "n1 has voted for n2 in term 4, and knows that n2 leads. When a copy of n2's request "
      "arrived, {}.",
      failure);
}

std::string same_candidate() {
  State voter = member_with({1, 1}, 4, 2);
  const std::string failure = ask(voter, request(2, voter, {1, 1}), true);
  if (failure.empty()) return same_candidate_after_its_election();
  return text(
      "n1 has voted for n2 in term 4, and its reply was lost. When n2 requested its vote again, "
      "{}.",
      failure);
}

std::string later_term_first() {
  std::string failure = compare_logs({1, 1, 3}, {1, 1, 2, 2, 2}, false);
  return failure.empty() ? compare_logs({1, 1, 2, 2, 2}, {1, 3}, true) : failure;
}

std::string longer_log() {
  return compare_logs({1, 1, 2, 2}, {1, 1, 2}, false);
}

// The answer must be that to a real vote, which other points check.
std::string stale_pre_vote() {
  if (!longer_log().empty()) return "";
  State voter = member_with({1, 1, 2, 2}, 4);
  const std::string failure = ask(voter, request(3, voter, {1, 1, 2}, MessageType::PreVote), false);
  if (failure.empty()) return "";
  return text("n3's log lacks n1's last entry. When n3 requested a pre-vote, {}.", failure);
}

std::string pre_vote() {
  State voter = member_with({1, 1}, 4, 2);
  voter.election_elapsed = 3;
  const std::string failure = ask(voter, request(3, voter, {1, 1}, MessageType::PreVote), true);
  if (!failure.empty()) {
    return text("n1 has voted for n2 in term 4. When n3 requested a pre-vote for term 5, {}.",
                failure);
  }
  if (voter.vote == NodeId(2) && voter.election_elapsed != 3)
    return "Expected a pre-vote to leave raft.election_elapsed unchanged, but n1 reset it.";
  if (voter.vote == NodeId(2)) return stale_pre_vote();
  return text(
      "n1 had voted for n2 in term 4. Expected n3's pre-vote request for term 5 to leave that "
      "unchanged, but votedFor became n{}.",
      voter.vote.value());
}

// Whether n1 grants the repeated request is another point.
std::string timer_after_repeated_vote() {
  State voter = member_with({1, 1}, 4, 2);
  voter.election_elapsed = 3;
  if (!ask(voter, request(2, voter, {1, 1}), true).empty() || voter.election_elapsed == 0)
    return "";
  return "n1 granted n2's repeated request. Expected it to reset raft.election_elapsed to 0, but "
         "it did not.";
}

// The answer must be that to a real vote of a member that is free. n1 knows a leader if it has voted.
std::string pre_vote_after(std::uint64_t vote, const Terms& log) {
  const bool is_right = compare_logs({1, 1}, log, true).empty();
  State voter = member_with({1, 1}, 4, vote);
  voter.role = raft::Follower{.leader = NodeId(vote)};
  voter.election_elapsed = 3;
  std::string failure = ask(voter, request(3, voter, log, MessageType::PreVote), is_right);
  const bool is_same =
      voter.term == Term(4) && voter.vote == NodeId(vote) && voter.election_elapsed == 3;
  if (failure.empty() && is_same) return "";
  if (failure.empty()) failure = "expected n1's term, vote and timer to stay, but one changed";
  return text(
      "n1's log is 1 1, and n3's is {}. In term 4, n1 {}. When n3 requested a pre-vote, {}.",
      text_of(log), vote == 0 ? "has not voted" : text("follows n{}", vote), failure);
}

std::string pre_vote_in_any_state() {
  for (const std::uint64_t vote : {0U, 2U, 3U}) {
    for (const Terms& log : {Terms{1, 1, 1}, Terms{1}}) {
      std::string failure = pre_vote_after(vote, log);
      if (!failure.empty()) return failure;
    }
  }
  return "";
}

// Returns the votes that a member has granted and will send once they are durable.
std::vector<Message> pending_votes(const server::Member& member) {
  std::vector<Message> out;
  if (!member.up()) return out;
  for (const Message& answer : member.running().raft.state().after_append) {
    if (answer.type == MessageType::VoteResp && !answer.reject) out.push_back(answer);
  }
  return out;
}

// Finds a member that voted for two candidates in one term.
std::optional<Seen> second_vote(const sim::Timeline& run) {
  struct Vote {
    NodeId whose;
    std::size_t step = 0;
  };
  std::map<std::pair<std::uint32_t, Term>, Vote> votes;
  sim::World world(run.config());
  for (std::size_t step = 1; step <= run.position(); ++step) {
    if (!world.perform(run.action_before(step))) break;
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      for (const Message& answer : pending_votes(world.member(no))) {
        const auto [vote, is_first] = votes.try_emplace({no, answer.term}, Vote{answer.to, step});
        if (is_first || vote->second.whose == answer.to) continue;
        return Seen{text("n{} voted twice in term {}: for n{} at step {}, for n{} at step {}.", no,
                         answer.term.value(), world.number_of(vote->second.whose),
                         vote->second.step, world.number_of(answer.to), step),
                    step};
      }
    }
  }
  return std::nullopt;
}

constexpr std::string_view kElection = R"(cluster 3 --as v3.4 --election-timeout 500ms
run 50ms
campaign n1
run 10ms
expect n1.role == leader
)";

constexpr std::string_view kTwoCandidates = R"(cluster 3 --as v3.4 --election-timeout 500ms
run 50ms
campaign n1
campaign n2
run 10ms
)";

// n3 lacks an acknowledged write. n2 was down, so it has no leader when n3 requests its vote.
const std::string lagging_candidate_scenario = led_by_n1(R"(partition n1 n2 | n3
put a 1
crash n1
crash n2
restart n2
run 20ms
mark begin
heal n2<->n3
campaign n3
run 10ms
)");

// n1 has the longest log, but all of it predates n3's term. Its first campaign only brings it up to n3's term.
const std::string long_old_log_scenario = led_by_n1(R"(run 10ms
partition n1 | n2 n3
repeat 3 put a % --via n1 &
run 5ms
crash n2
restart n2
run 5ms
campaign n3
until leader == n3 within 1s
put b 1 --via n3
crash n3
crash n2
crash n1
restart n1
campaign n1
run 5ms
crash n1
restart n1
restart n2
heal n1<->n2
run 5ms
mark begin
campaign n1
run 10ms
)");

// n2 is asked twice, and its first answer is lost.
constexpr std::string_view kLostAnswer = R"(cluster 3 --as v3.4 --election-timeout 500ms
run 50ms
cut n1->n3
hold n2->n1
campaign n1
until messages(n1->n2, MsgVote) == 1 within 1s
duplicate n1->n2 MsgVote
until messages(n2->n1, MsgVoteResp) == 2 within 1s
drop n2->n1 MsgVoteResp
release
run 5ms
expect n1.role == leader
)";

// Since 3.5, members use PreVote.
constexpr std::string_view kPreVoteScript = R"(cluster 3 --election-timeout 500ms
run 50ms
campaign n1
until leader == n1 within 1s
run 10ms
crash n1
until n2.role == precandidate or n3.role == precandidate within 3s
run 5ms
)";

}  // namespace

std::span<const GradedPoint> vote_points() {
  static const std::array checks{
      GradedPoint{.rule = "A free vote goes to whoever asks with a good log",
                  .says = "A member that has not voted grants its vote to an up-to-date candidate, "
                          "and replies exactly once (requirements 1, 2 and 4)",
                  .cases = free_vote,
                  .story = kElection,
                  .added = {7, timer_after_repeated_vote}},
      GradedPoint{.rule = "One vote in a term",
                  .says = "A member votes for at most one candidate per term (requirement 1)",
                  .cases = one_vote,
                  .story = kTwoCandidates,
                  .look = second_vote},
      GradedPoint{
          .rule = "The same candidate gets the same answer again",
          .says = "A repeated request from the same candidate gets the same reply (requirement 1)",
          .cases = same_candidate,
          .story = kLostAnswer},
      GradedPoint{.rule = "Of two logs the one with the later last term is better",
                  .says = "The log with the later last term is more up to date (requirement 2)",
                  .cases = later_term_first,
                  .story = long_old_log_scenario},
      GradedPoint{
          .rule = "Of equal last terms the longer log is better",
          .says = "With equal last terms, the longer log is more up to date (requirement 2)",
          .cases = longer_log,
          .story = lagging_candidate_scenario},
      GradedPoint{
          .rule = "Who says that it would vote has not voted",
          .says = "A PreVote is decided by the logs alone, and changes no state (requirement 3)",
          .cases = pre_vote,
          .story = kPreVoteScript,
          .added = {7, pre_vote_in_any_state}},
      GradedPoint{.rule = "A new leader has every write that a client was told of",
                  .says = "A new leader has every acknowledged write",
                  .story = long_old_log_scenario},
      random_schedules(),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
