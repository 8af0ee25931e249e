#include "course/authoring/check_lab.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/strings/split.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "course/authoring/lazy_attempts.h"
#include "course/authoring/mistake_checks.h"
#include "course/authoring/outcome_checks.h"
#include "course/authoring/shortcut_search.h"
#include "course/authoring/side_effect_search.h"
#include "course/authoring/text_checks.h"
#include "course/faulty_line.h"
#include "course/grade.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/command_tokens.h"
#include "session/student_variant.h"

namespace orrery::course {

namespace {

// The answer as a student would type it, or a wrong answer if `is_right` is false.
std::string answer_to(const script::Ask& ask, bool is_right) {
  if (!ask.query.empty()) return is_right ? ask.found : "nobody-knows";
  const std::size_t other = ask.right % ask.choices.size() + 1;
  return std::to_string(is_right ? ask.right : other);
}

std::vector<std::string> commands_in_attempt(std::string_view line) {
  constexpr std::string_view kSeparator = " ; ";
  std::vector<std::string> out;
  for (auto at = line.find(kSeparator); at != std::string_view::npos; at = line.find(kSeparator)) {
    out.emplace_back(line.substr(0, at));
    line.remove_prefix(at + kSeparator.size());
  }
  out.emplace_back(line);
  return out;
}

// Checks one variant of a lab.
class Checker {
 public:
  Checker(const Lab& lab, LabProgress course)
      : lab_(lab), starts_(course), course_(std::move(course)) {}

  LabReport run() {
    if (const auto checked = check_all(); !checked)
      report_.mistakes.push_back(checked.error().detail);
    return std::move(report_);
  }

 private:
  bool is_as_written() const { return course_.variation() == Variation(); }

  Result<void> check_all() {
    auto play = ScriptPlayer::open(lab_.scenario(), course_.variation());
    if (!play) return fail(play.error());
    commands_ = commands_of(play->script());
    if (commands_.empty()) {
      return fail(Errc::InvalidArgument,
                  text("{}: the script has no commands; `orrery lab new NAME` "
                       "writes a lab to start from",
                       lab_.scenario()));
    }
    report_.parts = course_.parts().size();
    std::vector<std::vector<TestAttempt>> attempts;
    for (std::size_t part = 0; part < report_.parts; ++part) {
      const auto way = solve(part);
      if (!way) return fail(way.error());
      attempts.push_back(attempts_at(course_.parts()[part], *way));
      check_outcomes(attempts.back(), *way);
      if (!is_as_written()) continue;
      look_for_shortcuts(attempts.back());
      try_lazy_attempts(part);
    }
    if (const auto graded = grade_attempts(starts_, attempts); !graded) return graded;
    for (std::size_t part = 0; part < report_.parts; ++part) {
      report_.points += attempts[part].front().grade.max_points;
      for (const TestAttempt& one : attempts[part]) check_attempt(part, one);
    }
    if (!is_as_written()) return {};
    look_at_text();
    // Only `orrery play` shows the lines after the last goal, but they must pass too.
    return play->to_end();
  }

  void mistake(const script::TextPlace& place, std::string_view what) {
    report_.mistakes.push_back(script::fail_at(place, what).error().detail);
  }

  // Labs in the format without hints were written before these rules, and still pass.
  std::vector<std::string>& findings_of_style() {
    return course_.has_hints() ? report_.mistakes : report_.notes;
  }

  const script::TextPlace& place_of(const Part& part) const {
    return commands_[part.lines.turn == 0 ? 0 : part.lines.turn - 1]->place;
  }

  void look_at_shown(const script::TextPlace& place, const std::string& shown,
                     script::Interpreter& run) {
    const std::string untrue = untrue_in(shown, run);
    if (!untrue.empty())
      findings_of_style().push_back(script::fail_at(place, untrue).error().detail);
  }

  void look_at_title(const script::TextPlace& place, const script::Ask& ask) {
    const std::string& title = course_.parts()[solving_].name;
    const std::string word = answer_given_away(title, ask);
    if (word.empty()) return;
    const std::string note =
        text(R"(the title "{}" gives away the answer: only the right choice has the word "{}")",
             title, word);
    report_.notes.push_back(script::fail_at(place, note).error().detail);
  }

  void look_at_scene(const LabScene& scene, script::Interpreter& run, Way& way) {
    if (holds_alternative<script::Say>(scene.command.body)) {
      for (const script::Piece& one : scene.outcome.pieces)
        look_at_shown(scene.command.place, one.text, run);
    }
    const auto* ask = get_if<script::Ask>(&scene.outcome.demand);
    if (ask == nullptr) return;
    if (!ask->is_revealed()) {
      return mistake(scene.command.place,
                     "expected `reveal` below this question, before the next one");
    }
    if (is_as_written()) look_at_title(scene.command.place, *ask);
    way.right.push_back("answer " + answer_to(*ask, true));
    way.incorrect_answers.push_back("answer " + answer_to(*ask, false));
    if (ask->query.empty()) report_.incorrect_answers += ask->choices.size() - 1;
  }

  // Plays the part up to the student's turn, and returns what a student types to solve it.
  Result<Way> solve(std::size_t at) {
    Way way;
    solving_ = at;
    auto start = starts_.of(at, [&](const LabScene& scene, script::Interpreter& run) {
      look_at_scene(scene, run, way);
    });
    if (!start) return fail(start.error());
    course_ = std::move(start->course);
    const Part& part = course_.parts()[at];
    if (!part.task.needs_commands() && part.questions.points.empty()) {
      mistake(place_of(part),
              "expected this part to contain a `goal` below its task, or a question");
    }
    for (std::size_t i = part.lines.turn; i < part.lines.end; ++i) {
      if (!is_lab_directive(commands_[i]->body)) way.operations.push_back(commands_[i]);
    }
    std::vector<std::string> texts = part.task.hints;
    for (const TaskGoal& goal : part.task.goals()) texts.push_back(goal.name);
    for (const std::string& one : texts) {
      const auto filled = fill_in_values(course_.session().interpreter(), one);
      if (!filled)
        mistake(place_of(part), text("cannot fill in \"{}\": {}", one, filled.error().detail));
    }
    return way;
  }

  // requires: the course is at the student's turn in this part
  std::vector<TestAttempt> attempts_at(const Part& part, const Way& way) {
    std::vector<TestAttempt> out = default_attempts(course_, way, place_of(part));
    if (is_as_written() && part.task.needs_commands()) {
      std::ranges::move(hint_attempts(course_.hints(), way, place_of(part)),
                        std::back_inserter(out));
    }
    for (std::size_t i = part.lines.first; i < part.lines.behind; ++i) {
      if (const script::Arguments* line = script::arguments_of(commands_[i]->body, "wrong")) {
        out.push_back(written_attempt(TestAttempt::Kind::Incorrect, *line, way));
        if (auto rewound = rewound_to_goal(course_, out.back())) out.push_back(*std::move(rewound));
      }
      if (const script::Arguments* line = script::arguments_of(commands_[i]->body, "right"))
        out.push_back(written_attempt(TestAttempt::Kind::Alternative, *line, way));
    }
    if (is_as_written()) std::ranges::move(omissions(way), std::back_inserter(out));
    return out;
  }

  // requires: the course is at the student's turn in the part of these attempts
  void check_outcomes(const std::vector<TestAttempt>& attempts, const Way& way) {
    const std::size_t number = course_.part() + 1;
    bool has_second_solution = false;
    for (const TestAttempt& one : attempts) {
      const std::string finding = unexpected_outcome(course_, one);
      if (!finding.empty()) mistake(one.place, text("part {}: {}", number, finding));
      if (one.kind == TestAttempt::Kind::Alternative && differs_from(way, one))
        has_second_solution = true;
    }
    const Part& part = course_.parts()[course_.part()];
    if (has_second_solution || !part.task.needs_commands()) return;
    const std::string note = text(
        "part {}: no second solution was tried; add a `right` line with other commands", number);
    report_.notes.push_back(script::fail_at(place_of(part), note).error().detail);
  }

  std::string task_text() const {
    const Part& part = course_.parts()[course_.part()];
    for (std::size_t i = part.lines.first; i < part.lines.turn; ++i) {
      if (const auto* task = script::arguments_of(commands_[i]->body, "task"))
        return task->text("TEXT");
    }
    return {};
  }

  // requires: the course is at the student's turn in the part of these attempts
  void look_for_shortcuts(const std::vector<TestAttempt>& attempts) {
    std::vector<std::string> findings = shortcut_findings(course_, attempts);
    findings.push_back(unnoticed_side_effect(course_, task_text(), attempts.front()));
    std::erase(findings, "");
    for (const std::string& finding : findings) {
      const std::string what = text("part {}: {}", course_.part() + 1, finding);
      findings_of_style().push_back(script::fail_at(attempts.front().place, what).error().detail);
    }
  }

  // Only noted, because an author may want to reward a first step.
  void try_lazy_attempts(std::size_t part) {
    const script::TextPlace& place = place_of(course_.parts()[part]);
    const auto findings = lazy_findings(starts_, part);
    if (!findings) return report_.mistakes.push_back(findings.error().detail);
    for (const std::string& one : *findings) {
      report_.notes.push_back(
          script::fail_at(place, text("part {}: {}", part + 1, one)).error().detail);
    }
  }

  TestAttempt written_attempt(TestAttempt::Kind kind, const script::Arguments& written,
                              const Way& way) {
    TestAttempt out{kind, written.place(), {}};
    for (const std::string& line : commands_in_attempt(course_.as_at_start(written.text("TEXT")))) {
      const auto command = script::parse_command_text("", line);
      if (command) out.lines.push_back(line);
      if (!command)
        mistake(written.place(), text("`{}` is not a command: {}", line, command.error().detail));
    }
    // An attempt that gives its own answers is wrong because of them.
    const auto is_answer = [](const std::string& line) { return first_word(line) == "answer"; };
    if (std::ranges::none_of(out.lines, is_answer))
      out.lines.insert(out.lines.begin(), way.right.begin(), way.right.end());
    return out;
  }

  std::vector<std::string>& findings_for(TestAttempt::Kind kind) {
    using enum TestAttempt::Kind;
    // A hint that lists the solution is only noted, because `lab new` used to write such hints.
    if (kind == Omission || kind == Hint) return report_.notes;
    const bool needs_luck = kind == Stepping || kind == Rewound;
    return needs_luck ? findings_of_style() : report_.mistakes;
  }

  // An optional line is left to the author's judgment, since a task can have several solutions.
  void check_attempt(std::size_t part, const TestAttempt& attempt) {
    ++report_.attempts;
    const std::string finding = finding_of(attempt);
    if (finding.empty()) return;
    std::vector<std::string>& to = findings_for(attempt.kind);
    to.push_back(
        script::fail_at(attempt.place, text("part {}: {}", part + 1, finding)).error().detail);
  }

  void look_at_text() {
    if (const auto bytes = platform::read_file(lab_.text()); !bytes) {
      return report_.mistakes.push_back(bytes.error().detail);
    }
    for (std::size_t i = 0; i < course_.parts().size(); ++i) {
      const Part& part = course_.parts()[i];
      if (part.name.empty()) {
        report_.mistakes.push_back(
            text("{}: expected a heading \"## Part {}: NAME\"", lab_.text(), i + 1));
      }
      for (const std::string& paragraph : part.paragraphs) {
        const std::size_t word_count = count_words(paragraph);
        if (word_count <= kMaxPassageWords || paragraph.starts_with('|')) continue;
        findings_of_style().push_back(
            text("{}: a paragraph of part {} has {} words; the maximum is {}", lab_.text(), i + 1,
                 word_count, kMaxPassageWords));
      }
      std::ranges::move(text_findings(part, commands_), std::back_inserter(findings_of_style()));
      if (part.task.faulty_line.empty()) continue;
      if (const auto line =
              find_faulty_line(course_.session().interpreter(), part.task.faulty_line);
          !line)
        mistake(place_of(part), line.error().detail);
    }
  }

  const Lab& lab_;
  TaskStarts starts_;
  LabProgress course_;                            // at the start of the task that is being checked
  std::vector<const script::Command*> commands_;  // valid during check_all()
  std::size_t solving_ = 0;                       // the part whose setup is being played
  LabReport report_;
};

// Returns false if the variant has mistakes, which later variants would mostly repeat.
bool check_variant(const Lab& lab, const std::string& student, LabReport& report) {
  auto course = LabProgress::open(lab.folder, student);
  if (!course || course->variation() == Variation()) {
    std::string why;
    variation_for(lab.scenario(), student, server::kServerModel, &why);
    report.mistakes.push_back(
        "the reference solution passes only with the script's original key names and seed. It "
        "fails in a student's variant, where they differ: " +
        why);
    return false;
  }
  const LabReport own = Checker(lab, std::move(*course)).run();
  report.attempts += own.attempts;
  for (const std::string& one : own.mistakes)
    report.mistakes.push_back(text("{} (with --student {})", one, student));
  return own.mistakes.empty();
}

}  // namespace

LabReport check_lab(const Lab& lab, std::size_t variants) {
  auto course = LabProgress::open(lab.folder);
  if (!course) return {.mistakes = {course.error().detail}, .notes = {}};
  LabReport report = Checker(lab, std::move(*course)).run();
  bool is_sound = report.mistakes.empty();
  for (std::size_t i = 1; i <= variants && is_sound; ++i)
    is_sound = check_variant(lab, text("s{}", i), report);
  return report;
}

}  // namespace orrery::course
