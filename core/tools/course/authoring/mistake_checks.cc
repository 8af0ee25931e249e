#include "course/authoring/mistake_checks.h"

#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "course/authoring/text_checks.h"
#include "course/lab_record.h"
#include "narration/step_granularity.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"
#include "sim/replay.h"

namespace orrery::course {

namespace {

// Whether the command only inspects or lets time pass, so that omitting it changes nothing.
bool is_idle(const script::Command& command) {
  return script::has_trait(command.body, script::Trait::Advances) ||
         is_command(command.body, {"print", "show", "why", "get", "watch", "mark", "jump", "back",
                                   "again", "always", "quietly"});
}

// The right answers and the solution, except for one line.
std::vector<std::string> solution_without(const Way& way, const script::Command* omitted) {
  std::vector<std::string> out = way.right;
  for (const script::Command* one : way.operations) {
    if (one != omitted) out.push_back(script::to_text(one->body));
  }
  return out;
}

std::vector<std::string> decisive_lines(const std::vector<std::string>& lines) {
  std::vector<std::string> out;
  for (const std::string& line : lines) {
    const auto command = script::parse_command_text("", line);
    if (!command) continue;
    const script::CommandBody body = script::without_quietly(command->body);
    if (!script::has_trait(body, script::Trait::Advances) &&
        !is_command(body, {"answer", "expect", "print", "show"}))
      out.push_back(script::to_text(body));
  }
  return out;
}

std::vector<std::string> followed_by(std::vector<std::string> lines, const std::string& line) {
  lines.push_back(line);
  return lines;
}

// Counts the longest clicks of Step that the default schedule has room for. They do not stop at narrated events, so
// they go at least as far as a student's, and no step has to be narrated.
struct LongClicks {
  static constexpr std::size_t kClicks = 20;

  const script::Interpreter& run;
  std::uint64_t max_steps = 0;  // of one click
  std::uint64_t began = run.world().steps();
  narration::StepPress press = narration::StepPress();
  std::size_t done = 0;

  bool go_on() {
    const sim::World& world = run.world();
    if (!press.next(world) || world.steps() - began >= max_steps) {
      press = narration::StepPress();
      began = world.steps();
      ++done;
    }
    return done < kClicks;
  }
};

script::Command command_of_line(const std::string& line) {
  auto command = script::parse_command_text("", line);
  check(command.has_value(), "a blind attempt consists of commands");
  return std::move(*command);
}

// Adds the lines of the luckiest student who only clicks Step. Every granularity and Continue follow the same schedule,
// so that student stops at the first step after which the goals hold, if there is one.
std::vector<std::string> followed_by_clicks(std::vector<std::string> lines, LabProgress course) {
  constexpr std::size_t kSmallClicks = 100;
  lines.insert(lines.end(), kSmallClicks, "step");
  std::vector<std::string> goals;
  for (const TaskGoal& goal : course.parts()[course.part()].task.goals())
    goals.push_back(text("({})", script::to_text(goal.condition)));
  const std::string until_solved = text("until {} within 24h", joined(goals, " and "));
  play_again(course, {command_of_line(text("step {}", kSmallClicks))});
  // While a timer is pending, a click is StepPress's 20,000 steps, which is minutes of heartbeats. Variants have the
  // lab's own timers, so a tenth of that is enough for them.
  const std::uint64_t max_steps = course.variation() == Variation() ? 20'000 : 2'000;
  LongClicks clicks{.run = course.session().interpreter(), .max_steps = max_steps};
  play_again(course, {command_of_line(until_solved)}, [&] { return clicks.go_on(); });
  const auto holds = [&](const TaskCondition& one) { return course.holds(one.expression); };
  if (std::ranges::all_of(course.conditions(), holds)) lines.push_back(until_solved);
  return lines;
}

// The first step after `from` and before the cursor at which the task is completed.
std::optional<std::size_t> first_step_at_goal(LabProgress course, std::size_t from) {
  script::Interpreter& run = course.session().interpreter();
  const std::size_t end = run.timeline().position();
  if (from >= end) return std::nullopt;
  // Moving the cursor is slow, so a replayed world rules out most steps. It does not know the violations.
  std::vector<TaskCondition> conditions = course.conditions();
  std::erase_if(conditions, [](const TaskCondition& one) {
    return script::has_term(one.expression, "violations");
  });
  sim::World world = run.world_at(from);
  const auto holds = [&](const TaskCondition& one) {
    return script::holds(one.expression, script::WorldTerms(world)).value_or(false);
  };
  for (std::size_t at = from + 1; at < end; ++at) {
    sim::walk_on(run.timeline(), at - 1, world);
    if (std::ranges::all_of(conditions, holds) && run.go_to(at) && course.is_reached()) return at;
  }
  return std::nullopt;
}

std::size_t max_attempts(const std::vector<std::vector<TestAttempt>>& attempts) {
  std::size_t max_count = 0;
  for (const auto& of_part : attempts) max_count = std::max(max_count, of_part.size());
  return max_count;
}

}  // namespace

bool is_lab_directive(const script::CommandBody& body) {
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr) return !holds_alternative<script::Cluster>(body);
  return is_declaration(body) || plain->row->is(script::Trait::Asks) ||
         plain->row->is(script::Trait::StatesGoal) ||
         is_command(body, {"reveal", "task", "expect"});
}

std::vector<TestAttempt> default_attempts(const LabProgress& course, const Way& way,
                                          const script::TextPlace& place) {
  using enum TestAttempt::Kind;
  const Part& part = course.parts()[course.part()];
  // Leases expire and calls time out within this wait.
  const auto waits = followed_by(followed_by(way.incorrect_answers, "settle"), "run 20s");
  std::vector<TestAttempt> out{{Solution, place, solution_without(way, nullptr)},
                               {Idle, place, followed_by(way.incorrect_answers, "step 1")},
                               {Waiting, place, waits}};
  if (part.task.goals().empty()) return out;
  out.push_back({Stepping, place, followed_by_clicks(way.right, course)});
  return out;
}

std::vector<TestAttempt> hint_attempts(const std::vector<std::string>& hints, const Way& way,
                                       const script::TextPlace& place) {
  std::vector<TestAttempt> out;
  std::vector<std::string> all = way.right;
  for (const std::string& hint : hints) {
    std::vector<std::string> lines = way.right;
    for (const std::string& line : code_spans(hint)) {
      if (!script::parse_command_text("", line)) continue;
      lines.push_back(line);
      all.push_back(line);
    }
    if (lines != way.right)
      out.push_back({TestAttempt::Kind::Hint, place, followed_by(lines, "run 5s")});
  }
  if (out.size() > 1) out.push_back({TestAttempt::Kind::Hint, place, followed_by(all, "run 5s")});
  return out;
}

std::vector<TestAttempt> omissions(const Way& way) {
  std::vector<TestAttempt> out;
  for (const script::Command* one : way.operations) {
    if (!is_idle(*one))
      out.push_back({TestAttempt::Kind::Omission, one->place, solution_without(way, one)});
  }
  return out;
}

std::optional<TestAttempt> rewound_to_goal(LabProgress course, const TestAttempt& attempt) {
  const Part& part = course.parts()[course.part()];
  if (!part.task.is<GoalTask>()) return std::nullopt;
  TestAttempt out{TestAttempt::Kind::Rewound, attempt.place, {}};
  for (const std::string& line : attempt.lines) {
    const std::size_t from = course.session().interpreter().timeline().position();
    play_again(course, {command_of_line(line)});
    out.lines.push_back(line);
    if (course.is_reached()) return std::nullopt;
    if (const auto step = first_step_at_goal(course, from)) {
      out.lines.push_back(text("jump {}", *step));
      return out;
    }
  }
  return std::nullopt;
}

bool differs_from(const Way& way, const TestAttempt& attempt) {
  return decisive_lines(attempt.lines) != decisive_lines(solution_without(way, nullptr));
}

// Each round is one record with one attempt for every part.
Result<void> grade_attempts(const TaskStarts& starts,
                            std::vector<std::vector<TestAttempt>>& attempts) {
  const std::size_t rounds = max_attempts(attempts);
  for (std::size_t round = 0; round < rounds; ++round) {
    // Attempts can coincide, such as a `wrong` line and an omission.
    const auto first_alike = [&](std::size_t part) {
      return std::ranges::find(attempts[part], attempts[part][round].lines, &TestAttempt::lines);
    };
    const auto is_new = [&](std::size_t part) {
      return &*first_alike(part) == &attempts[part][round];
    };
    LabRecord record;
    for (std::size_t part = 0; part < attempts.size(); ++part) {
      if (round >= attempts[part].size() || !is_new(part)) continue;
      record.begin(part, starts.lab().worlds(), starts.lab().edition());
      for (const std::string& line : attempts[part][round].lines) record.add(line);
    }
    const auto graded = grade_edition(starts, record);
    if (!graded) return fail(graded.error());
    for (std::size_t part = 0; part < attempts.size(); ++part) {
      if (round >= attempts[part].size()) continue;
      attempts[part][round].grade = is_new(part) ? graded->parts[part] : first_alike(part)->grade;
    }
  }
  return {};
}

std::string finding_of(const TestAttempt& attempt) {
  using enum TestAttempt::Kind;
  const PartGrade& got = attempt.grade;
  if (got.is_changed) return "an honest attempt is flagged as edited";
  const bool is_full = got.max_points > 0 && got.points == got.max_points;
  const std::string why = got.lost.empty() ? "" : got.lost.front().why;
  const std::string score = text("gets {} of {} points", got.points, got.max_points);
  const auto when = [](bool applies, const std::string& finding) { return applies ? finding : ""; };
  switch (attempt.kind) {
    case Solution: return when(!why.empty(), "the reference solution loses a point: " + why);
    case Hint:
      return when(is_full, "the hints quote the whole solution; leave the student a decision");
    case Alternative: return when(!why.empty(), "this right attempt loses a point: " + why);
    case Idle:
      return when(got.points != 0, "a student who answers wrongly and takes one step " + score);
    case Waiting:
      return when(got.points != 0,
                  "a student who answers wrongly and only lets time pass " + score);
    case Stepping: return when(is_full, "a student who only clicks Step solves the task");
    case Incorrect: return when(is_full, "this wrong attempt gets all points");
    case Rewound:
      if (!is_full) return {};
      return text("this wrong attempt meets the goal on its way, and gets all points after `{}`",
                  attempt.lines.back());
    case Omission: return when(is_full, "a student who omits this line still gets all points");
  }
  return {};
}

}  // namespace orrery::course
