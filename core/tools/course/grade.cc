#include "course/grade.h"

#include <algorithm>
#include <array>
#include <deque>
#include <optional>
#include <tuple>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/answer_credit.h"
#include "course/open_goal.h"
#include "course/question_scores.h"
#include "course/record_integrity.h"
#include "course/rewind_rule.h"
#include "course/scoring/goal_facts.h"
#include "script/console/syntax/command_table.h"

namespace orrery::course {

namespace {

// Limits the interpreter's progress callbacks while it replays a part. One occurs every 16 steps and in each `repeat`
// iteration.
constexpr std::uint64_t kMaxProgressCallbacks = 40'000;
// Each change of a student's invariants replays the lab's hidden runs. After this many, only the last state is tried.
constexpr std::size_t kMaxTriedInvariants = 100;

// What the task asks for, each condition by itself.
struct RequiredConditions {
  std::vector<TaskCondition> all;
  std::vector<TaskCondition> open;  // those that did not hold yet when the task began
};

RequiredConditions conditions_of(LabProgress& course) {
  RequiredConditions out{.all = course.conditions(), .open = {}};
  for (const TaskCondition& one : out.all) {
    if (!course.holds(one.expression)) out.open.push_back(one);
  }
  if (out.open.empty()) out.open = out.all;
  return out;
}

// Where the student stood when all that the task asks for held: of several such places the one with the fewest limits
// broken.
struct Done {
  std::vector<std::string> over;  // limits that were broken by then
  std::size_t step = 0;
};

void look_whether_done(LabProgress& course, std::optional<Done>& best) {
  const bool is_perfect = best && best->over.empty();
  if (is_perfect || !course.is_reached()) return;
  Done now{.over = course.over_limits(),
           .step = course.session().interpreter().timeline().position()};
  if (!best || now.over.size() < best->over.size()) best = std::move(now);
}

// `held_at` is the last step at which all goals held, or 0.
std::string unmet_goal_text(const TaskCondition& goal, LabProgress& course, std::size_t held_at) {
  std::vector<std::string> sentences{
      goal.name.empty() ? text("Expected that {}, but that is not the case.", goal.goal_text())
                        : text("The goal {} was not reached.", goal.goal_text()),
      facts_behind(goal.expression, course.session().interpreter(),
                   course.violated(goal.expression)),
      held_at == 0 ? "" : text("The goal held at step {}, but not afterward.", held_at)};
  std::erase(sentences, "");
  return joined(sentences, " ");
}

// A point for each condition that was to be brought about; who has broken another one on the way loses one again.
void grade_goals(LabProgress& course, std::size_t from, const RequiredConditions& conditions,
                 bool is_done, PartGrade& out) {
  out.max_points += conditions.open.size();
  if (is_done) {
    out.points += conditions.open.size();
    return;
  }
  if (has_left_setup(course)) {
    out.lost.push_back(
        {"The goals do not count, because the run does not continue from the task's start.", 0});
    return;
  }
  script::Interpreter& run = course.session().interpreter();
  const std::size_t before = out.points;
  const bool same_run = run.timeline().position() >= from;
  std::optional<std::size_t> done;
  for (const TaskCondition& one : conditions.all) {
    const bool counts = std::ranges::find(conditions.open, one) != conditions.open.end();
    if (course.holds(one.expression)) {
      out.points += counts ? 1 : 0;
      continue;
    }
    if (!counts && out.points > before) --out.points;
    if (!done) done = last_step_meeting(run, same_run ? from : 0, conditions.all);
    // Only the checks of a settled cluster, which the search leaves out, can have failed there.
    if (*done == run.timeline().position()) done = 0;
    out.lost.push_back(
        {unmet_goal_text(one, course, *done), *done == 0 ? run.timeline().position() : *done});
  }
}

void grade_limits(const LabProgress& course, const std::optional<Done>& done, PartGrade& out) {
  const std::size_t limits = course.parts()[course.part()].task.limits.size();
  out.max_points += limits;
  if (limits == 0) return;
  if (!done) {
    out.lost.push_back(
        {"Keeping to the limit on commands earns a point only once the task is completed.", 0});
    return;
  }
  out.points += limits - done->over.size();
  for (const std::string& one : done->over) out.lost.push_back({one, done->step});
}

// One point for each bad run that the student's invariants catch, minus one for each good run that they flag.
Result<void> grade_trials(LabProgress& course, PartGrade& out) {
  const auto& verdicts = course.verdicts();
  if (!verdicts) return fail(verdicts.error());
  std::size_t accused = 0;
  std::size_t caught = 0;
  for (const TrialResult& one : *verdicts) {
    out.max_points += one.trial.is_bad ? 1U : 0U;
    caught += one.trial.is_bad && one.is_correct() ? 1U : 0U;
    accused += one.trial.is_bad || one.is_correct() ? 0U : 1U;
    if (one.is_correct()) continue;
    out.lost.push_back(
        {one.trial.is_bad
             ? text("Expected an invariant to be violated in a run in which {}, but none was.",
                    one.trial.what)
             : text("Expected no violation in a correct run, but the invariant {} reports one at "
                    "step {} of a run in which {}.",
                    one.invariant, one.step, one.trial.what),
         0});
  }
  out.points += caught > accused ? caught - accused : 0;
  return {};
}

// The score of one attempt. Questions are scored separately, so a right answer in one attempt and a solved task in
// another both count.
struct AttemptGrade {
  std::vector<QuestionGrade> questions;
  PartGrade task;

  std::size_t points() const {
    std::size_t out = task.points;
    for (const QuestionGrade& one : questions) out += one.points;
    return out;
  }

  std::size_t max_points() const {
    std::size_t out = task.max_points;
    for (const QuestionGrade& one : questions) out += one.max_points;
    return out;
  }

  bool is_perfect() const { return max_points() > 0 && points() == max_points(); }

  // lose_all() leaves a question no reason of its own, so its points stay lost.
  void credit_wrong_answers() {
    for (QuestionGrade& one : questions) {
      if (one.lost.empty() || one.prediction.answer.empty()) continue;
      one.points = one.max_points;
      one.lost.clear();
    }
  }

  void lose_all(std::string why) {
    for (QuestionGrade& one : questions) {
      one.points = 0;
      one.lost.clear();
      one.voided = why;
    }
    task.points = 0;
    task.lost.assign(1, {std::move(why), 0});
  }
};

// Converts a score to the points that the lab's author has set, if any. Only a perfect score earns all of them.
template <class Score>
void weigh(Score& score, std::size_t points) {
  if (points == 0 || score.max_points == 0) return;
  score.points = score.points * points / score.max_points;
  score.max_points = points;
}

// The task's score at the student's cursor. `from` is the step at which the task began.
Result<PartGrade> grade_task(LabProgress& course, std::size_t from,
                             const RequiredConditions& conditions,
                             const std::optional<Done>& done) {
  PartGrade out;
  grade_goals(course, from, conditions, done.has_value(), out);
  grade_limits(course, done, out);
  if (const auto tried = grade_trials(course, out); !tried) return fail(tried.error());
  weigh(out, course.parts()[course.part()].task.points);
  return out;
}

bool starts_over(const script::Command& command) {
  return is_show_me(command) || is_command(command.body, {"again"});
}

// The score if the student stopped here. It has no facts and steps, because finding those takes another replay.
PartGrade interim_grade(LabProgress& course, const RequiredConditions& conditions,
                        const std::optional<Done>& done) {
  PartGrade out{.name = {}, .max_points = conditions.open.size(), .lost = {}};
  if (done) out.points = conditions.open.size();
  for (const TaskCondition& one : conditions.all) {
    if (done) break;
    const bool counts = std::ranges::contains(conditions.open, one);
    if (course.holds(one.expression)) {
      out.points += counts ? 1 : 0;
      continue;
    }
    if (!counts && out.points > 0) --out.points;
    out.lost.push_back(
        {text("At the attempt's best moment, this goal was not met: {}.", one.goal_text()), 0});
  }
  grade_limits(course, done, out);
  (void)grade_trials(course, out);  // the final grade reports a hidden run that fails
  weigh(out, course.parts()[course.part()].task.points);
  return out;
}

struct ReplayedTask {
  PartGrade at_end;
  // The best score after an earlier line, up to the first `show me`. A longer version of an attempt replaces the
  // shorter one in the record, so it must not earn less.
  PartGrade earlier;

  void note(PartGrade so_far) {
    if (so_far.points > earlier.points) earlier = std::move(so_far);
  }
};

bool may_have_interim_points(const LabProgress& course, const Part& part,
                             const RequiredConditions& conditions, bool is_done) {
  return (is_done || conditions.open.size() > 1 || part.task.is<InvariantTask>()) &&
         course.keeps_earned_points();
}

bool has_acted_after(const script::Command& one, bool had_acted) {
  return !starts_over(one) && (had_acted || !script::has_trait(one.body, script::Trait::Responds));
}

// Counts the lines that change the student's invariants, and says whether there have been too many to try this state.
bool waits_for_last_line(const Part& part, const script::Command& one,
                         const std::vector<script::Command>& commands, std::size_t& changes) {
  if (part.task.is<InvariantTask>() && is_command(one.body, {"always", "forget"})) ++changes;
  return changes > kMaxTriedInvariants && &one != &commands.back();
}

Result<ReplayedTask> replay_task(LabProgress& course,
                                 const std::vector<script::Command>& commands) {
  const Part& part = course.parts()[course.part()];
  const std::size_t from = course.session().interpreter().timeline().position();
  const RequiredConditions conditions = conditions_of(course);
  ReplayedTask out;
  std::uint64_t looks = 0;
  bool alone = true;
  bool has_acted = false;
  std::size_t invariants = 0;
  std::optional<Done> done;
  for (const script::Command& one : commands) {
    if (alone && has_acted && starts_over(one) && course.keeps_earned_points()) {
      auto so_far = grade_task(course, from, conditions, done);
      if (!so_far) return fail(so_far.error());
      // It explains the lost points better than an interim grade does.
      if (so_far->points >= out.earlier.points) out.earlier = std::move(*so_far);
    }
    has_acted = has_acted_after(one, has_acted);
    alone = play_again(course, {one}, [&] { return ++looks <= kMaxProgressCallbacks; }) && alone;
    if (looks > kMaxProgressCallbacks) {
      out.at_end.max_points = conditions.open.size() + part.task.limits.size();
      out.at_end.lost.push_back(
          {"Stopped: replaying this part's commands exceeded the grader's time limit.", 0});
      weigh(out.at_end, part.task.points);
      return out;
    }
    if (waits_for_last_line(part, one, commands, invariants)) continue;
    look_whether_done(course, done);
    if (alone && has_acted && may_have_interim_points(course, part, conditions, done.has_value()))
      out.note(interim_grade(course, conditions, done));
  }
  const std::string end = end_of(course.session().interpreter().timeline());
  auto at_end = grade_task(course, from, conditions, done);
  if (!at_end) return fail(at_end.error());
  out.at_end = std::move(*at_end);
  out.at_end.end = end;
  return out;
}

// `as_written`: its answers are numbers, of choices in the script's order.
Result<AttemptGrade> grade_lines(TaskStarts& starts, std::size_t part,
                                 const std::vector<script::Command>& commands, bool as_written) {
  auto start = starts.of(part);
  if (!start) return fail(start.error());
  LabProgress& course = start->course;
  const auto answers_of = [&](const std::vector<script::Command>& lines) {
    std::vector<QuestionGrade> all = grade_answers(start->questions, lines, as_written);
    for (std::size_t i = 0; i < all.size(); ++i)
      weigh(all[i], question_worth(course.parts()[part], i, 0));
    return all;
  };
  auto task = replay_task(course, commands);
  if (!task) return fail(task.error());
  AttemptGrade out{.questions = answers_of(commands), .task = std::move(task->at_end)};
  if (commands.empty()) out.lose_all("This part was not attempted.");
  const auto shown = std::ranges::find_if(commands, is_show_me);
  if (shown != commands.end()) out.lose_all("This part was solved with `show me`.");
  if (shown != commands.end() && course.keeps_earned_points()) {
    std::vector<QuestionGrade> own = answers_of({commands.begin(), shown});
    for (std::size_t i = 0; i < own.size(); ++i) {
      if (own[i].is_answered) out.questions[i] = std::move(own[i]);
    }
  }
  if (PartGrade& before = task->earlier; before.points > out.task.points) {
    // Its steps may be on a branch that the attempt has left.
    for (LostPoint& one : before.lost) one.step = 0;
    out.task = std::move(before);
  }
  return out;
}

// The lab as each attempt saw it: in a student's variant, and with the server of the release that recorded it.
class Courses {
 public:
  explicit Courses(TaskStarts first) { by_model_.back().push_back(std::move(first)); }

  TaskStarts& default_starts() { return by_model_.back().front(); }

  Result<TaskStarts*> of(const std::string& worlds, const std::string& recorded_by) {
    std::deque<TaskStarts>& opened = by_model_.at(server::server_model_of(recorded_by) - 1);
    for (TaskStarts& one : opened) {
      if (one.lab().worlds() == worlds) return &one;
    }
    auto other = LabProgress::open_as_in(recorded_by, default_starts().lab().file(), worlds);
    if (!other) return fail(other.error());
    return &opened.emplace_back(std::move(*other));
  }

 private:
  std::array<std::deque<TaskStarts>, server::kServerModel> by_model_;
};

void refuse_edited(std::string why, AttemptGrade& out) {
  out.task.is_changed = true;
  out.lose_all(std::move(why));
}

// Grades with the choices shuffled. If the record does not say in which order they were shown, also tries the order in
// which they are written, and returns the better grade.
Result<AttemptGrade> grade_in_best_order(TaskStarts& course, std::size_t part,
                                         const Attempt& attempt) {
  auto shuffled = grade_lines(course, part, attempt.commands, false);
  if (!shuffled || shuffled->is_perfect()) return shuffled;
  if (attempt.worlds || !has_answers(attempt.commands)) return shuffled;
  auto as_written = grade_lines(course, part, attempt.commands, true);
  if (!as_written || as_written->points() > shuffled->points()) return as_written;
  return shuffled;
}

// A record in the first format names neither the student's variant nor the order of the choices, and the student may
// have used a starter package. The work was done in one of these variants, so use the one that it fits.
Result<AttemptGrade> grade_attempt(Courses& courses, std::size_t part, const Attempt& attempt) {
  std::optional<AttemptGrade> best;
  std::vector<std::string> all{attempt.worlds.value_or(courses.default_starts().lab().worlds())};
  if (!attempt.worlds && !all.front().empty()) all.emplace_back();
  for (const std::string& worlds : all) {
    const auto course = courses.of(worlds, attempt.release);
    if (!course) return fail(course.error());
    auto next = grade_in_best_order(**course, part, attempt);
    if (!next) return next;
    if (!best || next->points() > best->points()) best = std::move(*next);
    if (best->is_perfect()) break;
  }
  if (integrity_of(part, attempt) == Integrity::Edited) {
    refuse_edited("The record was edited: its commands do not match their checksum.", *best);
  }
  return *best;
}

// Adds whatever an earlier attempt scored better than the later ones.
void add_earlier(const AttemptGrade& earlier, AttemptGrade& best) {
  for (std::size_t i = 0; i < std::min(earlier.questions.size(), best.questions.size()); ++i) {
    QuestionGrade& now = best.questions[i];
    const QuestionGrade& then = earlier.questions[i];
    // Between equal scores, prefer the one with an explanation.
    const bool says_more = then.points == now.points && now.lost.empty() && !then.lost.empty();
    Prediction first = then.prediction.answer.empty() ? now.prediction : then.prediction;
    if (then.points > now.points || says_more) now = then;
    now.prediction = std::move(first);
  }
  if (earlier.task.points > best.task.points) best.task = earlier.task;
}

// The best of the answers whose writers knew of no earlier one. `grades` are those of the attempts.
std::optional<QuestionGrade> best_first_answer(const std::vector<Attempt>& attempts,
                                               const std::vector<AttemptGrade>& grades,
                                               std::size_t question) {
  const auto rank = [](const QuestionGrade& one) {
    return std::tuple(one.points, one.prediction.is_right, !one.prediction.answer.empty(),
                      !one.lost.empty());
  };
  std::optional<QuestionGrade> out;
  const Attempt* earliest = nullptr;
  bool has_rival = false;
  for (std::size_t at = 0; at < attempts.size(); ++at) {
    const std::vector<QuestionGrade>& answers = grades[at].questions;
    if (question >= answers.size() || !answers[question].is_answered) continue;
    if (earliest == nullptr) earliest = &attempts[at];
    if (!is_first_answer(attempts[at], question, *earliest)) continue;
    const QuestionGrade& one = answers[question];
    has_rival = has_rival || (out && one.prediction.answer != out->prediction.answer);
    if (!out || rank(one) > rank(*out)) out = one;
  }
  if (out) out->prediction.has_rival = has_rival;
  return out;
}

std::string voided_answer(const QuestionGrade& question) {
  return "An answer earns nothing, because of the attempt in which it was given. " +
         question.voided;
}

PartGrade as_part(AttemptGrade grade, const std::string& name) {
  PartGrade out = std::move(grade.task);
  out.name = name;
  std::vector<LostPoint> lost;
  for (QuestionGrade& one : grade.questions) {
    out.points += one.points;
    out.max_points += one.max_points;
    if (!one.prediction.question.empty()) out.predictions.push_back(std::move(one.prediction));
    // The task's points may come from another attempt, and then its reasons do not explain the question's.
    const bool is_said = std::ranges::count(out.lost, one.voided, &LostPoint::why) > 0 ||
                         std::ranges::count(lost, voided_answer(one), &LostPoint::why) > 0;
    if (!one.voided.empty() && one.max_points > 0 && !is_said)
      lost.push_back({voided_answer(one), 0});
    std::ranges::move(one.lost, std::back_inserter(lost));
  }
  std::ranges::move(out.lost, std::back_inserter(lost));
  out.lost = std::move(lost);
  return out;
}

// An attempt with its checksum cannot be the one that has lost the line.
void refuse_hidden_show_me(std::size_t part, const PartRecord& record, const Attempt& attempt,
                           AttemptGrade& out) {
  if (lacks_show_me(record) && integrity_of(part, attempt) != Integrity::Intact)
    refuse_edited("The record was edited: a `show me` was removed from it.", out);
}

Result<AttemptGrade> grade_part(Courses& courses, std::size_t part, const PartRecord& record,
                                AnswerCredit credit) {
  const std::vector<Attempt>& attempts = record.attempts;
  std::vector<AttemptGrade> grades(attempts.size());
  std::optional<AttemptGrade> best;
  for (std::size_t number = attempts.size(); number > 0; --number) {
    auto one = grade_attempt(courses, part, attempts[number - 1]);
    if (!one) return fail(one.error());
    refuse_hidden_show_me(part, record, attempts[number - 1], *one);
    if (credit == AnswerCredit::Any) one->credit_wrong_answers();
    if (number < attempts.size()) one->task.attempt = number;
    if (best) add_earlier(*one, *best);
    if (!best) best = *one;
    grades[number - 1] = std::move(*one);
    if (best->is_perfect() && best->questions.empty()) break;
  }
  if (!best) return grade_lines(courses.default_starts(), part, {}, false);
  if (courses.default_starts().lab().keeps_first_answers()) {
    for (std::size_t i = 0; i < best->questions.size(); ++i)
      best->questions[i] = best_first_answer(attempts, grades, i).value_or(best->questions[i]);
  }
  return *std::move(best);
}

// The lab's lines may mean something else today, so a part without an attempt is played as the record's others are.
Result<AttemptGrade> grade_untried(Courses& courses, std::size_t part, const LabRecord& record) {
  for (std::size_t other = 0; other < courses.default_starts().lab().parts().size(); ++other) {
    if (record.part(other).attempts.empty()) continue;
    const auto starts =
        courses.of(courses.default_starts().lab().worlds(), record.attempt(other).release);
    return starts ? grade_lines(**starts, part, {}, false) : fail(starts.error());
  }
  return grade_lines(courses.default_starts(), part, {}, false);
}

Result<Grade> grade_parts(TaskStarts starts, const LabRecord& record, AnswerCredit credit) {
  Grade out{.parts = {}, .edition = starts.lab().edition()};
  const std::size_t parts = starts.lab().parts().size();
  Courses courses(std::move(starts));
  for (std::size_t part = 0; part < parts; ++part) {
    auto one = record.part(part).attempts.empty()
                   ? grade_untried(courses, part, record)
                   : grade_part(courses, part, record.part(part), credit);
    if (!one) return fail(one.error());
    out.parts.push_back(
        as_part(std::move(*one), courses.default_starts().lab().parts()[part].name));
  }
  return out;
}

}  // namespace

std::size_t Grade::points() const {
  std::size_t out = 0;
  for (const PartGrade& one : parts) out += one.points;
  return out;
}

std::size_t Grade::max_points() const {
  std::size_t out = 0;
  for (const PartGrade& one : parts) out += one.max_points;
  return out;
}

bool play_again(LabProgress& course, const std::vector<script::Command>& commands,
                const script::Interpreter::LookUp& look_up) {
  bool alone = true;
  for (const script::Command& command : commands) {
    script::Interpreter& run = course.session().interpreter();
    run.set_look_up(look_up);
    if (script::arguments_of(command.body, "again") != nullptr) {
      course.again();
    } else if (is_show_me(command)) {
      alone = false;
    } else if (is_command(command.body, {"snapshot"}) && course.allows(command)) {
      // Without capabilities, the file goes to a temporary directory, from which it can be restored.
      const Capabilities granted = course.session().capabilities();
      course.session().grant({});
      course.session().execute(command, script::to_text(command.body));
      course.session().grant(granted);
    } else if (course.allows(command)) {
      // A record is data: it starts no program, and its demands for files, the API server or input are ignored.
      const sim::ExternalNodeInterface launcher = run.programs();
      run.set_programs({});
      run.execute(command);
      run.set_programs(launcher);
    }
    if (look_up && !look_up()) break;
  }
  course.session().interpreter().set_look_up({});
  return alone;
}

std::size_t task_worth(LabProgress& course) {
  const Part& part = course.parts()[course.part()];
  if (part.task.points > 0) return part.task.points;
  const auto bad = std::ranges::count_if(part.task.trials(), &KeyTrial::is_bad);
  return conditions_of(course).open.size() + part.task.limits.size() +
         static_cast<std::size_t>(bad);
}

std::size_t question_worth(const Part& part, std::size_t question, std::size_t default_points) {
  const bool is_set =
      question < part.questions.points.size() && part.questions.points[question] > 0;
  return is_set ? part.questions.points[question] : default_points;
}

Result<Grade> grade_edition(TaskStarts starts, const LabRecord& record) {
  return grade_parts(std::move(starts), record, AnswerCredit::Right);
}

Result<PartGrade> grade_commands(TaskStarts& starts, std::size_t part,
                                 const std::vector<script::Command>& commands) {
  auto graded = grade_lines(starts, part, commands, false);
  if (!graded) return fail(graded.error());
  return as_part(std::move(*graded), starts.lab().parts()[part].name);
}

std::vector<std::size_t> parts_worth_retrying(const LabProgress& course, const LabRecord& record) {
  const LabRecord current = record.of_edition(course.edition());
  const auto is_winnable = [&](const QuestionGrade& one) {
    return one.points < one.max_points && !(one.is_answered && course.keeps_first_answers());
  };
  Courses courses{TaskStarts(course)};
  std::vector<std::size_t> out;
  for (std::size_t part = 0; part < course.parts().size(); ++part) {
    const auto best = grade_part(courses, part, current.part(part), AnswerCredit::Right);
    if (!best) continue;
    if (best->task.points < best->task.max_points ||
        std::ranges::any_of(best->questions, is_winnable))
      out.push_back(part);
  }
  return out;
}

Result<Grade> grade(LabProgress course, const LabRecord& record) {
  return grade(std::move(course), record, AnswerCredit::Right);
}

Result<Grade> grade(LabProgress course, const LabRecord& record, AnswerCredit credit) {
  const std::vector<std::uint32_t> editions = record.editions();
  if (editions.empty()) return grade_edition(TaskStarts(std::move(course)), record);
  std::optional<Grade> best;
  std::optional<Error> missing;
  for (const std::uint32_t edition : editions) {
    auto lab = course.in_edition(edition);
    if (!lab) {
      missing = lab.error();
      continue;
    }
    auto one = grade_parts(TaskStarts(std::move(*lab)), record.of_edition(edition), credit);
    if (!one) return one;
    const bool is_tied = best && one->points() == best->points() && one->points() > 0;
    if (!best || one->points() > best->points() ||
        (is_tied && one->max_points() < best->max_points()))
      best = std::move(*one);
  }
  if (!best) return fail(*missing);
  return *std::move(best);
}

}  // namespace orrery::course
