// Implements `orrery lab`, which runs a part of a lab interactively in the terminal.
#include <optional>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/course/lab_evidence.h"
#include "cli/course/lab_list.h"
#include "cli/course/own_record.h"
#include "cli/course/programming_task.h"
#include "cli/print.h"
#include "cli/repl.h"
#include "cli/script_terminal_io.h"
#include "cli/trust.h"
#include "course/dead_end.h"
#include "course/fair_play.h"
#include "course/faulty_line.h"
#include "course/grade.h"
#include "course/hint_requests.h"
#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "course/lab_review.h"
#include "course/open_goal.h"
#include "course/question_scores.h"
#include "course/rewind_rule.h"
#include "course/scoring/answer_form.h"
#include "explain/narration/key_and_entry_format.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/terminal.h"
#include "script/console/password_hashing.h"
#include "script/console/syntax/parser.h"

namespace orrery::cli {

namespace {

class Lesson {
 public:
  // `grade` is the command that grades the work, or empty if there is none.
  Lesson(course::LabProgress& course, course::LabRecord& record, std::string grade)
      : course_(course),
        record_(record),
        conversation_(course.session(), terminal_style()),
        grade_(std::move(grade)) {
    course_.set_look_up(goes_on);
    conversation_.set_guide([this](script::Guidance guidance) { return guide(guidance); },
                            [this](const script::Command& command) { follow(command); });
    conversation_.set_gate([this](const script::Command& command) { return admit(command); });
  }

  // With `step` above 0, a recorded run is only viewed and nothing is added to the record.
  int run(std::size_t part, std::size_t step, std::size_t attempt) {
    looks_back_ = step > 0;
    attempt_ = attempt;
    int status = begin(part);
    if (status == kHolds && looks_back_) status = look_back(step);
    return status == kHolds ? conversation_.converse("") : status;
  }

 private:
  int begin(std::size_t part) {
    const std::string& name = course_.parts()[part].name;
    out(text("{}\nPart {} of {}{}\n", course_.title(), part + 1, course_.parts().size(),
             name.empty() ? "" : ": " + name));
    if (part == 0) print_programming_task();
    say(course_.parts()[part].paragraphs);
    keep();
    record_.begin(part, course_.worlds(), course_.edition());
    earlier_ = record_.of_edition(course_.edition()).part(part);
    questions_.clear();
    hints_shown_ = 0;
    open_question_.reset();
    skipped_ = 0;
    is_task_shown_ = false;
    over_ = 0;
    is_done_over_limit_ = false;
    was_done_ = false;
    leads_there_ = true;
    open_goal_ = {};
    view_.clear();
    if (const auto there = course_.approach(part); !there) return stopped(there.error());
    return play_setup();
  }

  // Plays the part up to the student's turn, or to a question that piped input must answer first.
  int play_setup() {
    is_paused_ = false;
    while (course_.has_next_scene() && !is_paused_ && !conversation_.is_left()) {
      const auto scene = course_.next_scene();
      if (!scene) return stopped(scene.error());
      set_the_scene(**scene);
    }
    if (!is_paused_ && !conversation_.is_left()) begin_turn();
    return kHolds;
  }

  void begin_turn() {
    const course::Part& part = course_.parts()[course_.part()];
    course_.set_look_up(goes_on);
    is_done_ = course_.is_reached();
    checklist_ = course_.checklist();
    if (course_.has_hints()) print_checklist();
    print_forbidden(part);
    if (!part.reading.empty()) say({"Read: " + part.reading});
    if (!part.hints.empty()) {
      out("\nYour turn: `step story` runs to the next event, and `run 1s` lets time pass. `hint` "
          "gives a hint,\n"
          "`task` repeats the goal, `again` restarts this part, and `continue` skips it. `help` "
          "lists the\n"
          "commands, and `quit` exits.\n");
    } else if (course_.has_hints() && !part.has_task) {
      out(course_.is_last() ? "\nThis was the last part. `quit` exits.\n"
                            : "\nThis part has no task. `continue` goes to the next part.\n");
    } else {
      out("\nYour turn: `step story` runs to the next narrated event, `show me` shows a "
          "solution,\n`again` restarts this part, `continue` skips it; `help` lists the "
          "commands, `quit` exits.\n");
    }
  }

  static void print_forbidden(const course::Part& part) {
    std::vector<std::string> words = part.forbidden;
    if (std::erase(words, course::kRewind) > 0) words.emplace_back("changing the setup's steps");
    if (!words.empty()) say({"Not allowed in this task: " + joined(words, ", ")});
  }

  void print_programming_task() const {
    const auto lab = course::find_lab(platform::folder_of(course_.file()), {});
    const std::string note = lab ? programming_task_note(*lab) : "";
    if (!note.empty()) say({note});
  }

  void set_the_scene(const course::LabScene& scene) {
    const bool is_task = course::is_command(scene.command.body, {"task"});
    const auto* question = get_if<script::Ask>(&scene.outcome.demand);
    is_task_shown_ = is_task_shown_ || is_task;
    if (is_task || question != nullptr) print_view();
    if (question != nullptr) return pose(*question);
    if (course::is_command(scene.command.body, {"reveal"})) {
      if (!std::exchange(open_question_, {})) return;  // its answer has been printed
    }
    out(course::narrate(scene, terminal_style()));
  }

  void print_view() {
    const std::string before = std::exchange(view_, focus_view_text(course_));
    if (view_ != before) out(view_);
  }

  // Questions below the task are answered at the prompt. In a pipe, every question is, by a following line such as
  // `answer 2`.
  void pose(const script::Ask& question) {
    open_question_ = question;
    if (looks_back_ || repeat_answer(question)) return;
    out(course::question_text(question, terminal_style()));
    if (is_task_shown_ || !conversation_.reader().is_interactive()) {
      is_paused_ = course_.is_answer_shown_before_task();
      out(is_paused_ ? "  Type `answer` followed by your prediction. A command that changes the "
                       "run skips the question.\n"
                     : "  Type `answer` followed by your prediction when you are ready.\n");
      return;
    }
    const TerminalAnswer input =
        prompt_for_answer(conversation_.reader(), question,
                          [this](const std::string& line) { return output_during_question(line); });
    if (input.quits) return conversation_.leave();
    if (input.answer) {
      keep_line(course::answer_line(question, *input.answer));
      course_.answer(*input.answer);
    }
    // Otherwise the simulation has yet to show the answer.
    if (!input.answer || posed()->ask.is_revealed()) print_answer();
    keep_typed();
  }

  std::optional<std::string> output_during_question(const std::string& line) const {
    const auto command = script::parse_command_text("console", line);
    const auto fair = command ? course::refuse_spoiler(course_, command->body) : Result<void>();
    return fair ? read_only_output(course_.session(), line) : fair.error().detail + "\n";
  }

  const std::optional<script::PosedQuestion>& posed() const {
    return course_.session().interpreter().question().posed();
  }

  bool is_unanswered() const { return open_question_ && posed() && !posed()->answer; }

  // Returns true if an earlier attempt has answered the question for good.
  bool repeat_answer(const script::Ask& question) {
    questions_.push_back(question);
    record_.refresh();
    const auto first =
        course_.keeps_first_answers()
            ? course::first_answer(questions_,
                                   record_.of_edition(course_.edition()).part(course_.part()))
            : std::nullopt;
    if (!first) return false;
    const bool is_skipped = *first == course::kNoAnswer;
    out(course::question_text(question, terminal_style()));
    say({is_skipped ? "You skipped this question before." : "Your first answer counts: " + *first});
    out(course::answer_text(question, is_skipped ? std::nullopt : first, terminal_style()));
    keep_line("answer " + *first);
    if (!is_skipped) course_.answer(*first);
    open_question_.reset();
    return true;
  }

  Result<void> admit(const script::Command& command) {
    const script::Arguments* answer = script::arguments_of(command.body, "answer");
    const bool leaves_question_open =
        is_inspection(command.body) || course::is_command(command.body, {"answer", "quit", "hint"});
    if (is_paused_ && leaves_question_open) {
      if (const auto fair = course::refuse_spoiler(course_, command.body); !fair) return fair;
    }
    while (is_paused_ && !leaves_question_open) {
      print_answer();
      if (play_setup() != kHolds) return fail(Errc::InvalidState, "the lab's script has stopped");
    }
    if (answer == nullptr || !open_question_) return course_.allows(command);
    return course::check_answer_form(*open_question_, answer->text("TEXT"));
  }

  void print_checklist() const {
    for (const course::GoalCondition& one : checklist_)
      out(text("  [{}] {}\n", one.holds ? 'x' : ' ', one.name));
  }

  // Shows the conditions when they change, and what `task` and `hint` ask for.
  void print_progress(const script::Command& command) {
    if (course::is_command(command.body, {"hint"})) {
      const std::vector<std::string> hints = course_.hints();
      if (hints.empty()) {
        return say(
            {"This part has no hints. `show me` shows a solution, which then earns no points."});
      }
      if (const auto dead_end = course::find_dead_end(course_))
        say({text("{} `{}` goes back.", dead_end->sentence(), dead_end->command())});
      hints_shown_ = std::min(hints_shown_ + 1, hints.size());
      return say({text("Hint {} of {}: {}", hints_shown_, hints.size(), hints[hints_shown_ - 1])});
    }
    if (!course_.has_hints()) return;
    const std::vector<course::GoalCondition> before =
        std::exchange(checklist_, course_.checklist());
    if (before != checklist_ || course::is_command(command.body, {"task"})) print_checklist();
  }

  void print_faulty_line() {
    const std::string& written = course_.parts()[course_.part()].faulty_line;
    if (written.empty()) return;
    if (const auto line = course::find_faulty_line(course_.session().interpreter(), written))
      say({text("`source {}` shows the faulty line.", *line)});
  }

  // Viewing alone does not change the record. Answers are identified by their order, so skipped ones are recorded
  // too.
  void keep_line(const std::string& line) {
    if (looks_back_) return;
    for (; skipped_ > 0; --skipped_) record_.add(text("answer {}", course::kNoAnswer));
    record_.add(line);
  }

  // Piped input can be sent again and may be long, so it is saved only when a task is done or a part ends.
  void keep_typed() {
    if (conversation_.reader().is_interactive()) keep();
  }

  // A skipped question shows its answer, so it must be on record if only the first answer counts.
  void skip_question() {
    if (course_.keeps_first_answers()) return keep_line(text("answer {}", course::kNoAnswer));
    ++skipped_;
  }

  void print_answer() {
    if (!open_question_ || !posed()) return;
    if (is_unanswered()) skip_question();
    out("\n" + course::answer_text(*open_question_, posed()->answer, terminal_style()));
    open_question_.reset();
  }

  // Saves the record, and warns once if that fails.
  void keep() {
    const auto kept = record_.file().empty() ? Result<void>() : record_.save();
    if (!kept && !is_warned_) err(kept.error().detail + "\n");
    is_warned_ = is_warned_ || !kept;
  }

  // Opens the step that a grade report refers to.
  int look_back(std::size_t step) {
    course::play_again(course_,
                       record_.of_edition(course_.edition()).commands_of(course_.part(), attempt_));
    course_.set_look_up(goes_on);
    return conversation_.take(text("jump {}", step)) ? kHolds : conversation_.status();
  }

  int guide(script::Guidance guidance) {
    if (guidance == script::Guidance::Again) {
      out(course::narrate(course_.again(), terminal_style()));
      is_done_ = course_.is_reached();
      return kHolds;
    }
    if (guidance == script::Guidance::ShowMe && !course_.parts()[course_.part()].has_way) {
      out("This student copy of the lab contains no solution.\n");
      return kHolds;
    }
    if (guidance == script::Guidance::ShowMe) {
      const auto done = course_.show_way([this](const course::LabScene& scene) {
        if (conversation_.is_left()) return;
        const TerminalAnswer input = show_scene(scene, terminal_style(), &conversation_.reader());
        if (input.quits) conversation_.leave();
      });
      if (!done) return stopped(done.error());
      if (conversation_.is_left()) return kHolds;
      if (is_unanswered()) skip_question();
      open_question_.reset();
      say(course_.closing_text());
      out("\nThat was one solution. `again` lets you try it yourself, `continue` goes to the next "
          "part.\n");
      is_done_ = true;
      was_done_ = true;
      return kHolds;
    }
    if (!looks_back_) print_unmet_goals();
    looks_back_ = false;
    if (!course_.is_last()) return begin(course_.part() + 1);
    if (!was_done_) print_programming_task();
    out("This was the last part. Type `again` to restart it, or `quit` to exit.\n");
    return kHolds;
  }

  void follow_during_question(const script::Command& command) {
    if (course::is_command(command.body, {"hint"}))
      say({"The hints are for the task, which follows this question."});
    const script::Arguments* answer = script::arguments_of(command.body, "answer");
    if (answer == nullptr) return;
    keep_line(line_of(command.body));
    course_.answer(answer->text("TEXT"));
    if (play_setup() != kHolds) conversation_.leave();
  }

  void print_open_goal(const script::Command& command) {
    if (was_done_ || is_inspection(command.body)) return;
    const course::OpenGoal before = std::exchange(open_goal_, course::examine_open_goal(course_));
    if (before == open_goal_ && !course::is_command(command.body, {"task"})) return;
    if (open_goal_.is_pending) out("The result is on its way: `run 10s` lets time pass.\n");
    if (open_goal_.held_at == 0) return;
    out(text(
        "The goal held at step {0}, but the run went past it. `jump {0}` completes the task.\n",
        open_goal_.held_at));
  }

  // The record counts each hint once, however often it is read.
  bool repeats_hint(const script::Command& command) const {
    if (!course::is_command(command.body, {"hint"})) return false;
    return hints_shown_ == course_.parts()[course_.part()].hints.size() ||
           hints_shown_ < course::hints_given(earlier_);
  }

  // Records the line, and announces when the task is done.
  void follow(const script::Command& command) {
    const bool is_answer = course::is_command(command.body, {"answer"}) && !is_unanswered();
    // The interpreter has printed the verdict, if it knows it.
    if (is_answer && posed() && posed()->ask.is_revealed()) open_question_.reset();
    if (is_paused_) return follow_during_question(command);
    if (is_answer && was_done_) print_answer();
    // With arguments, `continue` runs the cluster and belongs in the record.
    const script::Arguments* onward = script::arguments_of(command.body, "continue");
    const bool moves_on = course::is_command(command.body, {"quit"}) ||
                          (onward != nullptr && onward->captures().empty());
    const auto body =
        script::without_passwords(command.body, course_.session().interpreter().world());
    if (!moves_on && body && !repeats_hint(command)) keep_line(line_of(*body));
    if (!moves_on) note_end(command.body, body ? script::to_text(*body) : "");
    keep_typed();
    if (!moves_on) print_progress(command);
    report_goal(command, moves_on);
  }

  void report_goal(const script::Command& command, bool moves_on) {
    const std::vector<std::string> over = course_.over_limits();
    for (std::size_t i = over_; i < over.size(); ++i) {
      out(over[i] + " `again` restarts this part, `back` undoes a step.\n");
    }
    over_ = over.size();
    if (is_done_) return;
    const bool is_reached = course_.is_reached();
    if (is_reached && over.empty()) return announce_done();
    if (std::exchange(is_done_over_limit_, is_reached) != is_reached && is_reached)
      out("The goal holds, but the exceeded limit costs points.\n");
    if (!moves_on) print_open_goal(command);
    print_score(command);
  }

  void announce_done() {
    is_done_ = true;
    was_done_ = true;
    if (!looks_back_) record_.reach();
    keep();
    if (is_unanswered()) {
      say({"The question is still open: type `answer` followed by your prediction."});
    } else {
      print_answer();
    }
    say(course_.closing_text());
    print_faulty_line();
    out("Done: this is what the task asks for");
    if (!course_.is_last()) return out(". `continue` goes to the next part.\n");
    out(". This was the last part.\n");
    const auto page = platform::read_file(platform::folder_of(course_.file()) + "lab.md");
    say(course::review_in(page.value_or("")));
    print_programming_task();
    if (!grade_.empty()) out(text("`{}` shows your score for the whole lab.\n", grade_));
  }

  // A replay can end elsewhere: an interrupted command runs on, files are not read, and a password changes the world.
  void note_end(const script::CommandBody& body, const std::string& kept) {
    const script::Arguments* show = script::arguments_of(body, "show");
    const bool is_other = platform::Interrupt::came() || kept != script::to_text(body) ||
                          script::has_trait(body, script::Trait::PlaysFile) ||
                          (show != nullptr && show->has("me"));
    leads_there_ = leads_there_ && !is_other;
    if (looks_back_) return;
    record_.note_end(leads_there_ ? course::end_of(course_.session().interpreter().timeline())
                                  : "");
  }

  // Answers are recorded as text, not as numbers.
  std::string line_of(const script::CommandBody& body) const {
    const script::Arguments* answer = script::arguments_of(body, "answer");
    if (answer == nullptr || !posed()) return script::to_text(body);
    return course::answer_line(posed()->ask, answer->text("TEXT"));
  }

  void print_unmet_goals() {
    const std::string undone = was_done_ ? "" : course_.left_undone();
    if (!undone.empty()) out(course::fitted(undone + "\n", terminal_style()));
    print_answer();
  }

  static void say(const std::vector<std::string>& paragraphs) {
    script::Outcome outcome;
    for (const std::string& paragraph : paragraphs)
      outcome.add(script::Piece::Kind::Say, paragraph + "\n");
    out(course::narrate(outcome, terminal_style()));
  }

  // If the task asks for invariants, prints the score after each new one.
  void print_score(const script::Command& command) {
    const bool is_invariant = script::arguments_of(command.body, "always") != nullptr;
    if (!is_invariant || course_.has_hints() || course_.parts()[course_.part()].trials.empty())
      return;
    const auto& verdicts = course_.verdicts();
    out((verdicts ? course::score_of(*verdicts) : verdicts.error().detail) + "\n");
  }

  course::LabProgress& course_;
  course::LabRecord& record_;
  Repl conversation_;
  std::string grade_;
  std::optional<script::Ask> open_question_;  // its answer has not been revealed yet
  std::size_t skipped_ = 0;                   // skipped questions that are not recorded yet
  course::PartRecord earlier_;                // the attempts at this part before the current one
  std::vector<script::Ask> questions_;        // the part's questions so far
  std::vector<course::GoalCondition> checklist_;  // as it was last shown
  course::OpenGoal open_goal_;                    // as it was last reported
  std::string view_;                              // the part's view as it was last printed
  bool is_paused_ = false;                        // the setup waits for an answer from piped input
  std::size_t hints_shown_ = 0;
  bool looks_back_ = false;
  std::size_t attempt_ = 0;     // the attempt being viewed
  bool is_task_shown_ = false;  // the task has been presented
  std::size_t over_ = 0;        // limits, and said
  bool is_done_ = false;        // its completion has been announced
  bool was_done_ = false;       // before `again`, too
  bool is_done_over_limit_ = false;
  bool is_warned_ = false;
  bool leads_there_ = true;  // replaying the part's lines reaches the same state
};

std::string grade_command(const LabOptions& options, const course::LabRecord& record) {
  const auto lab = course::find_lab(options.what);
  if (!lab || record.file().empty()) return {};
  const std::string own = options.record.empty() ? "" : " " + shell_word(record.file());
  return text("orrery grade {}{}", shell_word(options.what), own);
}

// The lab as it was for the attempt that a grade report refers to: in its edition and its student's variant.
Result<course::LabProgress> graded_course(const LabOptions& options,
                                          const course::LabRecord& record) {
  auto course = course::LabProgress::open(options.what);
  if (!course) return course;
  const std::vector<std::uint32_t> editions = record.editions();
  std::uint32_t edition = editions.empty() ? course->edition() : editions.front();
  if (editions.size() > 1)
    edition = course::grade(*course, record).value_or(course::Grade()).edition;
  course = course->in_edition(edition);
  if (!course) return course;
  const course::Attempt attempt =
      record.of_edition(edition).attempt(options.part - 1, options.attempt);
  return course::LabProgress::open(course->file(), attempt.worlds.value_or(record.student()));
}

Result<void> check_lab_outputs(const LabOptions& options) {
  const std::string script = course::find_script(options.what).value_or("");
  const auto run = platform::check_destination(options.save, {script, options.record});
  // With --step the record may be a submission that is only viewed.
  if (!run || options.record.empty() || options.step > 0) return run;
  return platform::file_exists(options.record)
             ? platform::check_destination(options.record, {script})
             : platform::check_output_folder(platform::folder_of(options.record) + ".");
}

}  // namespace

int lab(const LabOptions& options) {
  if (!options.added.empty()) {
    if (const int status = add_to_own_record(options); status != kHolds) return status;
    if (options.what.empty() && options.hand_in.empty()) return kHolds;
  }
  if (!options.hand_in.empty()) return hand_in_record(options);
  if (options.what.empty()) return list_labs();
  if (const auto writable = check_lab_outputs(options); !writable) return stopped(writable.error());
  auto record = own_record(options);
  if (!record) return stopped(record.error());
  auto course = options.step > 0 ? graded_course(options, *record)
                                 : course::LabProgress::open(options.what, record->student());
  if (!course) return stopped(course.error());
  course->grant_script(user_capabilities());
  if (options.part > course->parts().size()) {
    return stopped({Errc::InvalidArgument, text("--part: expected a part of \"{}\", from 1 to {}",
                                                course->title(), course->parts().size())});
  }
  const platform::DeferredHangup hangup;
  const int status = Lesson(*course, *record, grade_command(options, *record))
                         .run(options.part - 1, options.step, options.attempt);
  const auto kept = record->file().empty() ? Result<void>() : record->save();
  // Failing to open the record is an error only if the user named the file.
  const int after_record = kept || options.record.empty() ? status : stopped(kept.error());
  if (options.save.empty()) return after_record;
  const auto saved = course->session().save(options.save);
  return saved ? after_record : stopped(saved.error());
}

}  // namespace orrery::cli
