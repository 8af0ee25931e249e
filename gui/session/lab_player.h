// LabPlayer shows the lab or script of the current run page by page. course::Lesson has the rules and the record.
// The lab's state belongs to the run's document, so that it survives a switch to another run.
//
// in: lab_player.cc (parts and tasks), lab_player_input.cc (answers and hints), lab_player_record.cc (the record) and
// lab_player_secrets.cc (what is hidden from the student).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/base/scene.h"
#include "gui/session/lesson.h"

namespace orrery::gui {

class Controller;

class LabPlayer {
 public:
  explicit LabPlayer(Controller& host) : host_(host) {}

  // -- Actions
  // Advances to the next text, question or task. Returns false if the lab is over or waits for an answer.
  bool continue_lab();
  void answer_lab(std::uint32_t choice);
  // Answers a question that has no choices.
  void answer_lab_with_text(std::string_view answer);
  // Shows the task's next hint, and whether the hints still lead to the goal. Fails if the task has none.
  bool show_hint();
  // Starts any part from its beginning; the best attempt counts. If `missing` is given, the lab visits only
  // those parts.
  bool begin_part(std::size_t part, std::vector<std::size_t> missing = {});
  // Returns to the start of the student's turn.
  bool begin_task_again();
  // Does what TaskState::advice_label says. Fails if there is no advice.
  bool follow_advice();
  // Plays the reference solution, which forfeits the part's points.
  bool show_way();
  // From now on, labs are recorded in the file that `orrery grade` reads by default.
  void keep_records() { keeps_records_ = true; }
  // Writes the record.
  void keep_record();
  // Takes in work that the student has done elsewhere, without moving them.
  void add_record(const course::LabRecord& other);
  LabBookmark bookmark() const;
  // Adds the lab's record to a file that the student hands in.
  Result<void> hand_in(const std::string& file);
  // Grades the record, which takes as long as replaying it.
  Result<course::Grade> grade_lab();
  // Replays the recorded attempt at a part and goes to `step`, or to its end if that is 0. `position` chooses one of
  // the part's attempts, from 1.
  bool look_back(std::size_t part, std::size_t step, std::size_t position = 0);

  // -- Queries
  // See course::parts_worth_retrying(). It takes as long as grading.
  std::vector<std::size_t> parts_worth_retrying() const;
  // Whether the student has worked on the part's task without completing it.
  bool has_unfinished_attempt(std::size_t part) const;
  // Why the student may need the teacher in this task, in a few words. Empty if nothing suggests it.
  std::string struggle() const;
  // The part's last question, with the answer that counts. It comes from the record, so it survives a restart.
  struct Prediction {
    script::Ask ask;
    std::string answer;
  };
  std::optional<Prediction> prediction() const;
  // The view and the item that the current part of the lab is about.
  std::optional<course::LabInitialView> focus() const;
  // Whether the part's question about commitIndex is still to be answered.
  bool hides_commit() const;
  // The faults that the student is to diagnose in this part.
  scene::HiddenFaults hidden_faults() const;

  // -- For the controller
  bool keeps_records() const { return keeps_records_; }
  // Takes an answer or a request for a hint, and refuses a command that the task forbids.
  std::optional<bool> take_input(const script::Command& command);
  // These two record the student's commands.
  void before_command();
  void after_command(const script::Command& command, const script::Outcome& outcome);
  void follow_guidance();
  void check_task_later();
  // Replays the recorded commands of the bookmarked part. requires: its lab has just been opened
  void resume(const LabBookmark& left);
  void remove_forbidden(std::vector<scene::Choice>& rows) const;

 private:
  bool is_open() const;
  LabState& lab() const;
  // requires: is_open()
  OpenLesson& lesson() const;
  course::Lesson& engine() const { return lesson().engine; }

  // -- lab_player.cc
  bool leave_question_for_task();
  bool play_lab_until(std::optional<std::size_t> part);
  bool play_next_scene();
  bool stop_telling(const Error& why);
  bool show_scene(const course::LabScene& scene);
  bool turn_page();
  bool enter_part(std::size_t part);
  void hand_over();
  void show_task();
  void check_task();

  // -- lab_player_input.cc
  void put_question();
  void show_answer();
  bool take_answer(std::string_view words);
  void follow_answer();

  // -- lab_player_record.cc
  void take_grade(const course::Grade& grade);

  Controller& host_;
  bool keeps_records_ = false;
  bool is_task_check_due_ = false;
  // What the line being executed asks of the lab.
  std::optional<script::Guidance> pending_guidance_;
};

}  // namespace orrery::gui
