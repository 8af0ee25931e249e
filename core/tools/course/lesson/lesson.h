// Lesson is one student's way through a lab. It decides which answers and commands count, gives the hints, tells when a
// task is done, and keeps the record. The terminal, the window and the web app choose the pace at which its scenes
// appear, pass on the student's input and show its state, so the same input gives the same record in all three.
//
// in: lesson.cc (parts, commands and the record), lesson_questions.cc and lesson_task.cc (goals and hints).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "course/lesson/attempt_recorder.h"
#include "course/lesson/task_state.h"

namespace orrery::course {

struct LessonQuestion {
  script::Ask ask;
  std::size_t worth = 0;
  std::optional<std::string> answer = {};  // kNoAnswer if it was skipped
  bool is_repeated = false;                // an earlier attempt has answered it for good
};

// One sentence that compares an answer, or kNoAnswer, with the right one. requires: ask.is_revealed()
std::string verdict_on(const script::Ask& ask, const std::string& answer);

class Lesson {
 public:
  // Who does the tasks. A demonstration asks its questions for their own sake, and records nothing.
  enum class Mode : std::uint8_t { Student, Demonstration };

  Lesson(LabProgress lab, LabRecord record, Mode mode = Mode::Student);

  LabProgress& lab() { return lab_; }
  const LabProgress& lab() const { return lab_; }
  const Part& part() const { return lab_.parts()[lab_.part()]; }

  // -- Parts
  // Begins a new attempt at a part, before its first scene. Errors: those of the script.
  Result<void> begin_part(std::size_t part);
  // See LabProgress::next_scene(). A scene that asks a question sets question().
  Result<std::optional<LabScene>> next_scene();
  // Whether only declarations lie between the open question and the student's turn, in which it is answered.
  bool is_question_part_of_task() const;
  // Gives the student control, unless they have it. requires: no scene is left
  void begin_turn();
  // Returns to the start of the student's turn, within the same attempt.
  script::Outcome again();
  // Ends the student's turn, after which the attempt earns no more points. The caller then plays the solution.
  // Errors: InvalidState, if this copy of the lab has none.
  Result<void> give_up();
  // Makes next_scene() play the rest of the part, whose questions are not the student's.
  void play_rest();
  bool is_playing_rest() const { return visit_.is_playing_rest; }
  // Replays a recorded attempt. The next command continues it, or else begins a copy. requires: no scene is left
  void replay(const Attempt& attempt, bool continues);

  // -- Questions
  // The part's most recent one.
  const std::optional<LessonQuestion>& question() const { return visit_.question; }
  bool waits_for_answer() const { return visit_.question && !visit_.question->answer; }
  // Takes a choice's number or letter, or a value. If the student has answered elsewhere meanwhile, that answer stays.
  // Errors: InvalidState, if no question is open; InvalidArgument, if the answer is malformed, which leaves it open.
  Result<void> answer(std::string_view words);
  void skip_question();
  // The part's last question, with the answer that counts. It comes from the record, so it survives a restart.
  std::optional<LessonQuestion> prediction() const;
  // Whether the part's question about commitIndex is still to be answered.
  bool hides_commit() const;

  // -- Commands
  // Errors: InvalidState, if the task forbids the command, or it would give away the answer to a question.
  Result<void> admit(const script::Command& command) const;
  // These two record a command that the student gives in their turn, unless it is `again`, `show me` or `continue`.
  // `was_stopped` says that the student interrupted it.
  void before_command();
  void after_command(const script::Command& command, bool was_stopped);

  // -- The task
  // Set during the student's turn, as of the last check_task().
  const std::optional<TaskState>& task() const { return visit_.task; }
  // Looks at the goals at the cursor. A completed task stays completed, whatever the student tries afterward.
  void check_task();
  void ask_to_skip_task();
  // Opens the next hint, if any is left, and checks whether the hints still lead to the goal.
  // Errors: InvalidState, if there are none at this point.
  Result<void> take_hint();
  // Those that the student has asked for, also in earlier attempts, and how many the task has.
  std::vector<std::string> open_hints() const;
  std::size_t hint_count() const { return visit_.hints.size(); }
  // Sets TaskState::dead_end if the reference solution no longer works from the cursor.
  void check_hints();
  // Why the student may need the teacher in this task, in a few words. Empty if nothing suggests it.
  std::string struggle() const;

  // -- The record
  const LabRecord& record() const { return recorder_.record(); }
  // A front end that takes commands back restores a copy of this.
  AttemptRecorder& recorder() { return recorder_; }
  // The attempts at a part that were made in the open edition of the lab.
  PartRecord attempts_at(std::size_t part) const;
  bool has_acts() const { return recorder_.has_acts(); }
  // Whether the student has worked on the part's task without completing it.
  bool has_unfinished_attempt(std::size_t part) const;
  // For each part, including earlier visits.
  std::vector<bool> done() const;
  void mark_done(std::size_t part) { marked_done_.at(part) = true; }
  // Takes in work that the student has done elsewhere, without moving them.
  void add_record(const LabRecord& other);
  // Brings the record up to the cursor, and adds it to its file if it has one.
  Result<void> save();

 private:
  RunPlace cursor();
  bool is_students() const { return mode_ == Mode::Student && !visit_.is_playing_rest; }
  bool owes_prediction() const;
  void pose(const script::Ask& ask);
  void set_answer(const std::string& answer);
  bool repeat_first_answer();
  void reset_task();
  void note_done();

  // One visit to a part.
  struct Visit {
    std::vector<script::Ask> asked = {};
    std::optional<LessonQuestion> question = {};
    bool has_answered = false;
    bool is_task_shown = false;
    bool is_playing_rest = false;
    bool has_seen_solution = false;
    std::optional<TaskState> task = {};
    std::vector<std::string> hints = {};
    bool wants_more_hints = false;
    std::optional<RunPlace> before_command = {};
  };

  LabProgress lab_;
  AttemptRecorder recorder_;
  Mode mode_;
  std::vector<bool> marked_done_;  // besides what the record says
  Visit visit_;
};

}  // namespace orrery::course
