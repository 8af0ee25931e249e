#include "cli/course/terminal_lesson.h"

#include <optional>
#include <utility>

#include "base/text.h"
#include "cli/course/lab_evidence.h"
#include "cli/course/programming_task.h"
#include "cli/print.h"
#include "cli/repl.h"
#include "cli/script_terminal_io.h"
#include "course/fair_play.h"
#include "course/lab_catalog.h"
#include "course/lab_review.h"
#include "course/rewind_rule.h"
#include "course/scoring/point_deduction.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "script/console/syntax/parser.h"

namespace orrery::cli {

namespace {

class TerminalLesson {
 public:
  TerminalLesson(course::Lesson& lesson, std::vector<std::string> last_words)
      : lesson_(lesson),
        lab_(lesson.lab()),
        conversation_(lab_.session(), terminal_style()),
        last_words_(std::move(last_words)) {
    allow_interrupts();
    conversation_.set_guide([this](script::Guidance guidance) { return guide(guidance); },
                            [this](const script::Command& command) { follow(command); });
    conversation_.set_gate([this](const script::Command& command) { return admit(command); });
  }

  int play(std::size_t part) {
    const int status = begin(part);
    return status == kHolds ? conversation_.converse("") : status;
  }

  int view(std::size_t part, const course::Attempt& attempt, std::size_t step) {
    is_viewing_ = true;
    if (const int status = begin(part); status != kHolds) return status;
    lesson_.replay(attempt, false);
    allow_interrupts();
    return conversation_.take(text("jump {}", step)) ? conversation_.converse("")
                                                     : conversation_.status();
  }

 private:
  using Gate = Repl::Gate;

  // What has been printed about the current part.
  struct Shown {
    std::string view = {};
    course::TaskState task = {};
    std::size_t questions = 0;
    bool owes_verdict = false;  // on the last question
    bool is_paused = false;     // the setup waits for an answer from piped input
    bool is_done = false;       // the task's completion has been announced
    bool was_done = false;      // before `again`, too
  };

  void allow_interrupts() { lab_.set_look_up(goes_on); }

  // -- A part's setup

  int begin(std::size_t part) {
    const std::string& name = lab_.parts()[part].name;
    out(text("{}\nPart {} of {}{}\n", lab_.title(), part + 1, lab_.parts().size(),
             name.empty() ? "" : ": " + name));
    if (part == 0) print_programming_task();
    say(lab_.parts()[part].paragraphs);
    save();
    shown_ = {};
    if (const auto there = lesson_.begin_part(part); !there) return stopped(there.error());
    return play_setup();
  }

  // Plays the part up to the student's turn, or to a question that piped input must answer first.
  int play_setup() {
    shown_.is_paused = false;
    while (lab_.has_next_scene() && !shown_.is_paused && !conversation_.is_left()) {
      const auto scene = lesson_.next_scene();
      if (!scene) return stopped(scene.error());
      print_setup(**scene);
    }
    if (!shown_.is_paused && !conversation_.is_left()) begin_turn();
    return kHolds;
  }

  void print_setup(const course::LabScene& scene) {
    const bool is_question = holds_alternative<script::Ask>(scene.outcome.demand);
    if (is_question || course::is_command(scene.command.body, {"task"})) print_view();
    if (is_question) return pose();
    if (course::is_command(scene.command.body, {"reveal"})) {
      if (!std::exchange(shown_.owes_verdict, false)) return;
    }
    out(course::narrate(scene, terminal_style()));
  }

  void print_view() {
    const std::string before = std::exchange(shown_.view, focus_view_text(lab_));
    if (shown_.view != before) out(shown_.view);
  }

  void begin_turn() {
    allow_interrupts();
    lesson_.begin_turn();
    shown_.task = *lesson_.task();
    shown_.is_done = lab_.is_reached();
    const course::Part& part = lesson_.part();
    print_checklist();
    std::vector<std::string> forbidden = part.task.forbidden;
    if (std::erase(forbidden, course::kRewind) > 0)
      forbidden.emplace_back("changing the setup's steps");
    if (!forbidden.empty()) say({"Not allowed in this task: " + joined(forbidden, ", ")});
    if (!part.reading.empty()) say({"Read: " + part.reading});
    print_hints(0);
    if (lesson_.hint_count() > 0) {
      out("\nYour turn: `step story` runs to the next event, and `run 1s` lets time pass. `hint` "
          "gives a hint,\n"
          "`task` repeats the goal, `again` restarts this part, and `continue` skips it. `help` "
          "lists the\n"
          "commands, and `quit` exits.\n");
    } else if (lab_.has_hints() && !part.task.is_stated) {
      out(lab_.is_last() ? "\nThis was the last part. `quit` exits.\n"
                         : "\nThis part has no task. `continue` goes to the next part.\n");
    } else {
      out("\nYour turn: `step story` runs to the next narrated event, `show me` shows a "
          "solution,\n`again` restarts this part, `continue` skips it; `help` lists the "
          "commands, `quit` exits.\n");
    }
  }

  // -- Questions

  // Questions below the task are answered at the prompt. In a pipe, every question is, by a following line such as
  // `answer 2`.
  void pose() {
    shown_.owes_verdict = true;
    const bool is_last = ++shown_.questions == lesson_.part().questions.before_turn;
    if (is_viewing_) return;
    const script::Ask ask = lesson_.question()->ask;
    out(course::question_text(ask, terminal_style()));
    if (!lesson_.waits_for_answer()) return print_verdict();
    if (lesson_.is_question_part_of_task() || !conversation_.reader().is_interactive()) {
      shown_.is_paused = !is_last || lab_.is_answer_shown_before_task();
      out(shown_.is_paused
              ? "  Type `answer` followed by your prediction. A command that changes the "
                "run skips the question.\n"
              : "  Type `answer` followed by your prediction when you are ready.\n");
      return;
    }
    const TerminalAnswer input =
        prompt_for_answer(conversation_.reader(), ask,
                          [this](const std::string& line) { return output_during_question(line); });
    if (input.quits) return conversation_.leave();
    const bool is_answered = input.answer && lesson_.answer(*input.answer);
    if (!is_answered || is_verdict_due()) print_verdict();
    save();
  }

  std::optional<std::string> output_during_question(const std::string& line) const {
    const auto command = script::parse_command_text("console", line);
    if (!command) return read_only_output(lab_.session(), line);
    if (const auto fair = course::refuse_spoiler(lab_, command->body); !fair)
      return fair.error().detail + "\n";
    auto output = read_only_output(lab_.session(), line);
    const auto allowed = output ? lesson_.admit(*command) : Result<void>();
    if (!allowed) return allowed.error().detail + "\n";
    return output;
  }

  // Otherwise the simulation has yet to show the answer.
  bool is_verdict_due() const {
    const auto& posed = lab_.session().interpreter().question().posed();
    return shown_.was_done || lesson_.question()->is_repeated ||
           (posed && posed->ask.is_revealed());
  }

  // Skips the question if it is still open.
  void print_verdict() {
    if (!std::exchange(shown_.owes_verdict, false)) return;
    lesson_.skip_question();
    const course::LessonQuestion& question = *lesson_.question();
    const bool is_skipped = question.answer == course::kNoAnswer;
    if (question.is_repeated) {
      say({is_skipped ? "You skipped this question before."
                      : "Your first answer counts: " + *question.answer});
    }
    out((question.is_repeated ? "" : "\n") +
        course::answer_text(question.ask, is_skipped ? std::nullopt : question.answer,
                            terminal_style()));
  }

  Result<void> take_answer(const std::string& words) {
    // The same piped input may be sent again.
    if (lesson_.question() && !lesson_.waits_for_answer()) {
      out("The question is already settled, so this answer does not count.\n");
      return {};
    }
    if (const auto taken = lesson_.answer(words); !taken) return taken;
    const bool is_saved = save();
    if (is_verdict_due()) {
      print_verdict();
    } else {
      out(is_saved ? "Your prediction is recorded.\n"
                   : "Your prediction is noted, but not saved.\n");
    }
    if (shown_.is_paused) return resume_setup();
    report_task();
    return {};
  }

  Result<void> resume_setup() {
    if (play_setup() == kHolds) return {};
    return fail(Errc::InvalidState, "the lab's script has stopped");
  }

  // -- The student's input

  Result<Gate> admit(const script::Command& command) {
    if (const script::Arguments* answer = script::arguments_of(command.body, "answer"))
      return take_answer(answer->text("TEXT")).transform([] { return Gate::Handled; });
    if (course::is_command(command.body, {"hint"})) {
      take_hint();
      return Gate::Handled;
    }
    const bool leaves_question_open =
        is_inspection(command.body) || course::is_command(command.body, {"quit"});
    while (shown_.is_paused && !leaves_question_open) {
      print_verdict();
      if (const auto resumed = resume_setup(); !resumed) return fail(resumed.error());
    }
    lesson_.before_command();
    return lesson_.admit(command).transform([] { return Gate::Execute; });
  }

  void follow(const script::Command& command) {
    if (std::exchange(is_guided_, false) || course::is_command(command.body, {"quit"})) return;
    lesson_.after_command(command, platform::Interrupt::came());
    // Piped input may be long, so it is saved only when a task is done or a part ends.
    if (conversation_.reader().is_interactive()) save();
    if (course::is_command(command.body, {"task"})) {
      // What follows the task is printed again too.
      shown_.task.conditions.clear();
      shown_.task.closing.clear();
    } else if (is_inspection(command.body)) {
      return;
    }
    report_task();
    print_score(command);
  }

  void take_hint() {
    if (shown_.is_paused) return say({"The hints are for the task, which follows this question."});
    if (const auto taken = lesson_.take_hint(); !taken) return say({taken.error().detail});
    save();
    shown_.task.closing.clear();
    if (lesson_.task()->dead_end) print_advice(*lesson_.task());
    shown_.task.closing = lesson_.task()->closing;
    print_hints(lesson_.open_hints().size() - 1);
  }

  int guide(script::Guidance guidance) {
    is_guided_ = true;
    if (guidance == script::Guidance::ShowMe) return show_solution();
    if (guidance == script::Guidance::Again) {
      out(course::narrate(lesson_.again(), terminal_style()));
      save();
      shown_.is_done = lab_.is_reached();
      report_task();
      return kHolds;
    }
    if (is_viewing_) {
      out("This is a replay of saved work. To go on with the lab, start it without --step.\n");
      return kHolds;
    }
    const std::string undone = shown_.was_done ? "" : lab_.left_undone();
    if (!undone.empty()) out(course::fitted(undone + "\n", terminal_style()));
    print_verdict();
    if (!lab_.is_last()) return begin(lab_.part() + 1);
    save();
    if (!shown_.was_done) print_ending();
    out("This was the last part. Type `again` to restart it, or `quit` to exit.\n");
    return kHolds;
  }

  int show_solution() {
    if (const auto given_up = lesson_.give_up(); !given_up) {
      out(given_up.error().detail + "\n");
      return kHolds;
    }
    save();
    const auto done = lab_.show_way([this](const course::LabScene& scene) {
      if (conversation_.is_left()) return;
      const TerminalAnswer input = show_scene(scene, terminal_style(), &conversation_.reader());
      if (input.quits) conversation_.leave();
    });
    if (!done) return stopped(done.error());
    if (conversation_.is_left()) return kHolds;
    say(lab_.closing_text());
    out("\nThat was one solution. `again` lets you try it yourself, `continue` goes to the next "
        "part.\n");
    shown_.owes_verdict = false;
    shown_.was_done = true;
    return kHolds;
  }

  // Warns of the first failure, and again whenever a task is done. Returns whether the work is on disk.
  bool save() {
    if (is_viewing_) return false;
    const auto saved = lesson_.save();
    if (!saved && !std::exchange(is_warned_, true)) err(unsaved_work(saved.error()).detail + "\n");
    if (saved) is_warned_ = false;
    return saved && !lesson_.record().file().empty();
  }

  // -- The task

  // Prints what has changed.
  void report_task() {
    lesson_.check_task();
    if (!lesson_.task()) return;
    const course::TaskState task = *lesson_.task();
    const course::TaskState before = std::exchange(shown_.task, task);
    if (task.conditions != before.conditions) print_checklist();
    for (std::size_t i = before.over_limits.size(); i < task.over_limits.size(); ++i)
      out(task.over_limits[i] + " `again` restarts this part, `back` undoes a step.\n");
    if (shown_.is_done) return;
    if (task.is_complete()) return announce_done(task);
    if (task.state != course::TaskState::State::Done) {
      if (task.closing != before.closing && !shown_.was_done) print_advice(task);
    } else if (before.state != task.state) {
      out("The goal holds, but the exceeded limit costs points.\n");
    }
  }

  static void print_advice(const course::TaskState& task) {
    if (task.advice_label.empty()) return;
    const std::string command =
        task.advice_command.empty() ? text("jump {}", task.done_at.position) : task.advice_command;
    say({task.closing});
    out(text("  {}: `{}`\n", task.advice_label, command));
  }

  void print_checklist() const {
    if (!lab_.has_hints()) return;
    for (const course::GoalCondition& one : shown_.task.conditions)
      out(text("  [{}] {}\n", one.holds ? 'x' : ' ', one.name));
  }

  void print_hints(std::size_t first) const {
    const std::vector<std::string> hints = lesson_.open_hints();
    for (std::size_t i = first; i < hints.size(); ++i)
      say({text("Hint {} of {}: {}", i + 1, lesson_.hint_count(), hints[i])});
  }

  // If the task asks for invariants, prints the score after each new one.
  void print_score(const script::Command& command) {
    const bool is_invariant = script::arguments_of(command.body, "always") != nullptr;
    if (!is_invariant || shown_.is_done || lab_.has_hints() ||
        !lesson_.part().task.is<course::InvariantTask>())
      return;
    const auto& verdicts = lab_.verdicts();
    out((verdicts ? course::score_of(*verdicts) : verdicts.error().detail) + "\n");
  }

  void announce_done(const course::TaskState& task) {
    shown_.is_done = true;
    shown_.was_done = true;
    is_warned_ = false;
    save();
    if (shown_.owes_verdict && lesson_.waits_for_answer()) {
      say({"The question is still open: type `answer` followed by your prediction."});
    } else {
      print_verdict();
    }
    say(lab_.closing_text());
    if (!task.faulty_line.empty())
      say({text("`source {}` shows the faulty line.", task.faulty_line)});
    if (task.is_forfeited && !task.is_kept)
      say({"You have seen the solution, so this attempt earns no points for the task."});
    out("Done: this is what the task asks for");
    if (!lab_.is_last()) return out(". `continue` goes to the next part.\n");
    out(". This was the last part.\n");
    const auto page = platform::read_file(platform::folder_of(lab_.file()) + "lab.md");
    say(course::review_in(page.value_or("")));
    print_ending();
  }

  void print_ending() const {
    print_programming_task();
    if (is_warned_) return;
    for (const std::string& line : last_words_) out(line + "\n");
  }

  void print_programming_task() const {
    const auto lab = course::find_lab(platform::folder_of(lab_.file()), {});
    const std::string note = lab ? programming_task_note(*lab) : "";
    if (!note.empty()) say({note});
  }

  static void say(const std::vector<std::string>& paragraphs) {
    script::Outcome outcome;
    for (const std::string& paragraph : paragraphs)
      outcome.add(script::Piece::Kind::Say, paragraph + "\n");
    out(course::narrate(outcome, terminal_style()));
  }

  course::Lesson& lesson_;
  course::LabProgress& lab_;
  Repl conversation_;
  std::vector<std::string> last_words_;
  Shown shown_;
  bool is_viewing_ = false;
  bool is_guided_ = false;  // the command being executed was for the lab, and not for the cluster
  bool is_warned_ = false;
};

}  // namespace

Error unsaved_work(const Error& cause) {
  return {cause.code, text("Your work on this lab is not saved. {}", cause.detail)};
}

int play_lesson(course::Lesson& lesson, std::size_t part, std::vector<std::string> last_words) {
  return TerminalLesson(lesson, std::move(last_words)).play(part);
}

int view_attempt(course::Lesson& lesson, std::size_t part, const course::Attempt& attempt,
                 std::size_t step) {
  return TerminalLesson(lesson, {}).view(part, attempt, step);
}

}  // namespace orrery::cli
