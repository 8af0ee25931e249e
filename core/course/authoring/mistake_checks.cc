#include "course/authoring/mistake_checks.h"

#include <algorithm>

#include "base/text.h"
#include "course/command_tokens.h"
#include "course/lab_record.h"
#include "script/language/parser.h"
#include "sim/narration/step_granularity.h"

namespace orrery::course {

namespace {

// Whether the command only inspects or lets time pass, so that omitting it changes nothing.
bool is_idle(const script::Command& command) {
  return is_one_of(first_word(script::to_text(command.body)),
                   {"step", "run", "settle", "until", "print", "show", "why", "get", "watch", "log",
                    "mark", "jump", "back", "again", "always", "quietly"});
}

// The right answers and the solution, except for one line.
std::vector<std::string> solution_without(const Way& way, const script::Command* omitted) {
  std::vector<std::string> out = way.right;
  for (const script::Command* one : way.operations) {
    if (one != omitted) out.push_back(script::to_text(one->body));
  }
  return out;
}

std::vector<std::string> followed_by(std::vector<std::string> lines, const std::string& line) {
  lines.push_back(line);
  return lines;
}

// Adds the lines of a student who only clicks Step: first by phases, and then from one narrated event to the next for
// as long as there is one.
std::vector<std::string> followed_by_clicks(std::vector<std::string> lines, LabProgress course) {
  constexpr std::size_t kSmallClicks = 100;
  constexpr std::size_t kLargeClicks = 20;
  using narration::StepPress;
  const auto click = [&](const std::string& line) {
    lines.push_back(line);
    if (const auto command = script::parse_command_text("", line)) play_again(course, {*command});
  };
  for (std::size_t i = 0; i < kSmallClicks; ++i) click("step");
  for (std::size_t i = 0; i < kLargeClicks; ++i) {
    const sim::World& world = course.session().interpreter().world();
    const StepPress press =
        narration::look_ahead(world, narration::Rank::Story, {}, StepPress::CrashWindows::Pass);
    // This line takes the click's many steps without trying to narrate each of them again.
    if (press.end() == StepPress::End::Budget)
      lines.push_back(text("until steps >= {} within 24h", world.steps() + press.steps()));
    if (press.end() != StepPress::End::Told) break;
    click("step story");
  }
  return lines;
}

}  // namespace

std::vector<TestAttempt> usual_attempts(const LabProgress& course, const Way& way,
                                        const script::TextPlace& place) {
  using enum TestAttempt::Kind;
  const Part& part = course.parts()[course.part()];
  std::vector<TestAttempt> out{{Solution, place, solution_without(way, nullptr)},
                               {Idle, place, followed_by(way.wrong, "step 1")},
                               {Waiting, place, followed_by(way.wrong, "settle")}};
  if (part.goals.empty() || part.asks) return out;
  out.push_back({Stepping, place, followed_by_clicks(way.right, course)});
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

// Each round is one record with one attempt for every part.
Result<void> grade_attempts(const TaskStarts& starts,
                            std::vector<std::vector<TestAttempt>>& attempts) {
  std::size_t rounds = 0;
  for (const auto& of_part : attempts) rounds = std::max(rounds, of_part.size());
  for (std::size_t round = 0; round < rounds; ++round) {
    LabRecord record;
    for (std::size_t part = 0; part < attempts.size(); ++part) {
      if (round >= attempts[part].size()) continue;
      record.begin(part, starts.lab().worlds(), starts.lab().edition());
      for (const std::string& line : attempts[part][round].lines) record.add(line);
    }
    auto graded = grade_edition(starts, record);
    if (!graded) return fail(graded.error());
    for (std::size_t part = 0; part < attempts.size(); ++part) {
      if (round < attempts[part].size())
        attempts[part][round].grade = std::move(graded->parts[part]);
    }
  }
  return {};
}

std::string finding_of(const TestAttempt& attempt) {
  using enum TestAttempt::Kind;
  const PartGrade& got = attempt.grade;
  if (got.is_changed) return "an honest attempt is flagged as edited";
  const bool is_full = got.most > 0 && got.points == got.most;
  const std::string why = got.lost.empty() ? "" : got.lost.front().why;
  const std::string score = text("gets {} of {} points", got.points, got.most);
  switch (attempt.kind) {
    case Solution: return why.empty() ? "" : "the reference solution loses a point: " + why;
    case Hint: return why.empty() ? "" : "the commands in the last hint lose a point: " + why;
    case Idle:
      return got.points == 0 ? "" : "a student who answers wrongly and takes one step " + score;
    case Waiting:
      return got.points == 0 ? ""
                             : "a student who answers wrongly and only lets time pass " + score;
    case Stepping: return is_full ? "a student who only clicks Step solves the task" : "";
    case Wrong: return is_full ? "this wrong attempt gets all points" : "";
    case Omission: return is_full ? "a student who omits this line still gets all points" : "";
  }
  return {};
}

}  // namespace orrery::course
