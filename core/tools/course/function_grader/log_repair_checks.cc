// Checks how a student's follower repairs its log (Raft paper, section 5.3, AppendEntries steps 2 to 5 in Figure 2,
// and Figure 7).
#include <array>

#include "base/assert.h"
#include "base/text.h"
#include "course/function_grader/raft_fixture.h"
#include "course/function_grader/task.h"

namespace orrery::course::function_grader {

namespace {

// Figure 7: the leader of term 8, and its followers (a) to (f).
const Terms leader_log{1, 1, 1, 4, 4, 5, 5, 6, 6, 6};
const Terms short_log{1, 1, 1, 4, 4, 5, 5, 6, 6};                // (a)
const Terms very_short_log{1, 1, 1, 4};                          // (b)
const Terms extra_entry_log{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6};    // (c)
const Terms later_term_log{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7};  // (d)
const Terms diverged_log{1, 1, 1, 4, 4, 4, 4};                   // (e)
const Terms far_diverged_log{1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3};   // (f)

struct Append {
  Terms leader;
  std::uint64_t before = 0;  // the index of the entry before the new ones
  std::uint64_t last = 0;    // of the new ones; `before` = there are none
  std::uint64_t commit = 0;  // the leader's
};

std::string entries_sent_text(const Append& append) {
  if (append.last == append.before) return "no entries";
  if (append.last == append.before + 1) return text("entry {}", append.last);
  return text("entries {} to {}", append.before + 1, append.last);
}

std::string describe_count(const Append& append) {
  const std::string what = entries_sent_text(append);
  return text(
      "Listed by entry term, the leader's log is {}. The leader sends AppendEntries with {}, "
      "prevLogIndex {}, prevLogTerm {}",
      text_of(append.leader), what, append.before,
      append.before == 0 ? 0 : append.leader[append.before - 1]);
}

struct Appended {
  std::optional<Index> answer;
  Terms log;
  std::uint64_t committed = 0;
};

Appended do_append(const Terms& own, std::uint64_t committed, const Append& append) {
  raft::Log log = log_of(own);
  log.commit_to(Index(committed));
  const raft::EntryId before{Term(append.before == 0 ? 0 : append.leader[append.before - 1]),
                             Index(append.before)};
  Terms sent = append.leader;
  sent.resize(append.last);
  Appended out;
  out.answer = log.maybe_append(raft::Io{}, before, entries_behind(sent, append.before),
                                Index(append.commit));
  out.log = terms_of(log);
  out.committed = log.committed().value();
  return out;
}

struct LogCase {
  Terms own;
  Append append;
  Terms right;
};

std::string first_log_mismatch(std::initializer_list<LogCase> cases) {
  for (const auto& [own, append, right] : cases) {
    const Terms log = do_append(own, 0, append).log;
    if (log == right) continue;
    return text("{}. The follower's log was {} and is now {}, but {} was expected.",
                describe_count(append), text_of(own), text_of(log), text_of(right));
  }
  return "";
}

std::string first_acceptance(std::initializer_list<std::pair<Terms, Append>> cases) {
  for (const auto& [own, append] : cases) {
    const Appended result = do_append(own, 0, append);
    if (result.answer) {
      return text(
          "{}. Expected the follower to reject the request, because its log {} has no entry with "
          "that index and term, but it accepted the request.",
          describe_count(append), text_of(own));
    }
    if (result.log != own) {
      return text(
          "{}. Expected a rejection to leave the follower's log unchanged, but it went from {} to "
          "{}.",
          describe_count(append), text_of(own), text_of(result.log));
    }
  }
  return "";
}

std::string refusals() {
  return first_acceptance({{very_short_log, {leader_log, 9, 10}},
                           {diverged_log, {leader_log, 6, 7}},
                           {far_diverged_log, {leader_log, 9, 10}}});
}

// In this case and the next, (c) leads, and the entry of (d) that conflicts has the higher term.
std::string refusal_of_a_lower_term() {
  return first_acceptance({{later_term_log, {extra_entry_log, 11, 11}}});
}

std::string conflict_with_a_lower_term() {
  return first_log_mismatch({LogCase{later_term_log, {extra_entry_log, 10, 11}, extra_entry_log}});
}

// A log refuses to truncate committed entries, even to put the same ones back.
std::string agreement_before_a_new_entry() {
  const Append append{leader_log, 7, 10};
  try {
    (void)do_append(short_log, short_log.size(), append);
  } catch (const ContractViolation&) {
    return text(
        "{}. The follower's log is {}, all committed. Expected it to keep entries 8 and 9, "
        "but it tried to replace them.",
        describe_count(append), text_of(short_log));
  }
  return "";
}

std::string missing_entries() {
  return first_log_mismatch({LogCase{short_log, {leader_log, 9, 10}, leader_log},
                             LogCase{very_short_log, {leader_log, 4, 10}, leader_log},
                             LogCase{{}, {leader_log, 0, 10}, leader_log}});
}

std::string conflicts() {
  Terms next = leader_log;
  next.push_back(8);
  return first_log_mismatch({LogCase{diverged_log, {leader_log, 5, 10}, leader_log},
                             LogCase{far_diverged_log, {leader_log, 3, 10}, leader_log},
                             LogCase{far_diverged_log, {leader_log, 3, 5}, {1, 1, 1, 4, 4}},
                             LogCase{later_term_log, {next, 10, 11}, next}});
}

// Messages come late, and twice.
std::string agreement() {
  return first_log_mismatch({LogCase{leader_log, {leader_log, 3, 5}, leader_log},
                             LogCase{extra_entry_log, {leader_log, 8, 10}, extra_entry_log},
                             LogCase{leader_log, {leader_log, 3, 3}, leader_log}});
}

std::string commits() {
  struct Case {
    Terms own;
    Append append;
    std::uint64_t right = 0;
  };
  for (const Case& one :
       {Case{very_short_log, {leader_log, 4, 10, 7}, 7},
        Case{diverged_log, {leader_log, 5, 5, 7}, 5}, Case{leader_log, {leader_log, 3, 5, 9}, 5}}) {
    const Appended result = do_append(one.own, 2, one.append);
    if (result.committed == one.right) continue;
    return text(
        "{}, leaderCommit {}. Expected the follower, whose log was {}, to have commitIndex {}, but "
        "it has {}.",
        describe_count(one.append), one.append.commit, text_of(one.own), one.right,
        result.committed);
  }
  return "";
}

std::string answers() {
  for (const auto& [own, append] :
       std::initializer_list<std::pair<Terms, Append>>{{short_log, {leader_log, 9, 10}},
                                                       {extra_entry_log, {leader_log, 8, 9}},
                                                       {diverged_log, {leader_log, 5, 5}}}) {
    const Appended result = do_append(own, 0, append);
    if (!result.answer) {
      return text(
          "{}. Expected the follower, whose log is {}, to accept the request, but it rejected it.",
          describe_count(append), text_of(own));
    }
    if (result.answer->value() == append.last) continue;
    return text(
        "{}. Expected the follower, whose log is {}, to report a match up to index {}, but it "
        "reported index {}.",
        describe_count(append), text_of(own), append.last, result.answer->value());
  }
  return "";
}

// n1 appends entries that it cannot replicate. n2 then leads and has different entries at the same indexes.
const std::string two_logs_scenario = led_by_n1(R"(partition n1 | n2 n3
put lost 1 --via n1 &
run 5ms
campaign n2
until n2.role == leader within 1s
put kept 2 --via n2
mark begin
heal
run 300ms
expect all m: m.last == n2.last
)");

// n3 succeeds n2. Its first append to n1 follows an entry of n2's, at an index where n1 has its own entry.
const std::string three_leaders_scenario = led_by_n1(R"(run 10ms
partition n1 | n2 n3
put lost 1 --via n1 &
run 5ms
campaign n2
until n2.role == leader and n2.commit == n2.last within 1s
run 10ms
crash n2
restart n2
crash n3
restart n3
run 20ms
campaign n3
until n3.role == leader and n3.commit == n3.last within 1s
mark begin
heal
run 300ms
)");

// A duplicate of the first append arrives after the second, when the follower already has its entries and more.
const std::string duplicate_append_scenario = led_by_n1(R"(settle
partition n1 n2 | n3
hold n1->n2
put a 1 --via n1 &
put b 2 --via n1 &
run 10ms
duplicate n1->n2 MsgApp
mark begin
release n1->n2
run 20ms
expect n2.last == n1.last
)");

// A follower's reply tells the leader what it has, so the leader need not wait for the next heartbeat.
const std::string prompt_commit_scenario = led_by_n1(R"(settle
mark begin
put a 1 --via n1 &
run 20ms
expect n1.value("a") == "1"
)");

const std::string first_write_scenario = led_by_n1(R"(put a 1
)");

}  // namespace

std::span<const GradedPoint> repair_points() {
  static const std::array checks{
      GradedPoint{.rule = "Entries that do not fit behind the log are refused",
                  .says = "Entries that fail the consistency check are rejected (requirement 1)",
                  .cases = refusals,
                  .story = three_leaders_scenario,
                  .added = {3, refusal_of_a_lower_term}},
      GradedPoint{.rule = "What is missing is appended",
                  .says = "Missing entries are appended (requirement 3)",
                  .cases = missing_entries,
                  .story = first_write_scenario},
      GradedPoint{.rule = "What contradicts the leader goes, with all behind it",
                  .says = "A conflicting entry and all that follow it are deleted (requirement 3)",
                  .cases = conflicts,
                  .story = two_logs_scenario,
                  .added = {3, conflict_with_a_lower_term}},
      GradedPoint{.rule = "What agrees with the leader stays",
                  .says = "Entries that match the leader's are kept (requirement 2)",
                  .cases = agreement,
                  .story = duplicate_append_scenario,
                  .added = {3, agreement_before_a_new_entry}},
      GradedPoint{.rule = "Nothing is committed that may still differ",
                  .says = "The follower commits only entries that are known to match the leader's "
                          "(requirement 4)",
                  .cases = commits,
                  .story = first_write_scenario},
      GradedPoint{.rule = "The answer says how far both logs agree",
                  .says = "The reply gives the last matching index (requirement 5)",
                  .cases = answers,
                  .story = prompt_commit_scenario},
      GradedPoint{.rule = "In a running cluster two logs become one",
                  .says = "In a running cluster, diverged logs converge",
                  .story = two_logs_scenario},
      random_schedules(),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
