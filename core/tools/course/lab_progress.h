// LabProgress takes a student through a lab, part by part. The lab's script runs in a private session to build each
// part's starting world, and the student works on a copy. Restarting a part or showing its solution is therefore cheap,
// and nothing that the student does affects the next part.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/lab_parts.h"
#include "script/language/expression/expression.h"
#include "session/script_player.h"

namespace orrery::course {

// A goal with a text, or one operand of `and` in a goal without.
struct TaskCondition {
  script::Expression expression;
  std::string name = {};

  // The condition as part of a sentence.
  std::string goal_text() const;

  friend bool operator==(const TaskCondition&, const TaskCondition&) = default;
};

// One condition of a task, as the student sees it.
struct GoalCondition {
  std::string name;
  bool holds = false;

  friend bool operator==(const GoalCondition&, const GoalCondition&) = default;
};

// Callback that displays a scene. Passed down, never a member.
using ShowScene = std::function<void(const LabScene& scene)>;

class LabProgress {
 public:
  // Opens a lab (by number, name or folder) or a script, in this student's variant.
  // Errors: NotFound, InvalidArgument, LimitExceeded, Syntax.
  static Result<LabProgress> open(std::string_view what, std::string_view student = {});

  // Opens the lab in the variant and with the server that the given Orrery release had, so that an attempt recorded
  // there replays exactly.
  static Result<LabProgress> open_as_in(std::string_view release, std::string_view what,
                                        std::string_view student);

  // Returns a title such as "Lab 1: the first watch", or the file name of a plain script.
  const std::string& title() const { return title_; }
  const std::vector<Part>& parts() const { return parts_; }

  // The lab's script, and the student whose variant this is (for a starter package, its recipient). An empty student
  // means the unvaried lab.
  const std::string& file() const { return file_; }
  const std::string& worlds() const { return variant_student_; }
  const script::Script& whole_script() const { return script_.script(); }
  // What differs from the lab as it is written.
  const Variation& variation() const { return variation_; }

  // See lab_editions.h.
  std::uint32_t edition() const { return edition_; }
  // This lab in the given edition, for the same student. Errors: those of edition_script() and open().
  Result<LabProgress> in_edition(std::uint32_t edition) const;
  bool has_hints() const;
  // Whether only the first answer to a question counts. Labs in the format without hints count the best one.
  bool keeps_first_answers() const { return has_hints() || edition_ > 1; }
  // Whether an attempt keeps what it earned before `again` or `show me`. Up to release 0.4.5, it did not.
  bool keeps_earned_points() const { return keeps_earned_points_; }

  // The current part, counted from 0.
  std::size_t part() const { return part_; }
  bool is_last() const { return part_ + 1 == parts_.size(); }

  // Builds the part's world and gives the student a copy, showing the part's own scenes. Errors: those of the script.
  // requires: part < parts().size()
  Result<void> begin(std::size_t part, const ShowScene& show);
  // The same, one scene at a time, for front ends that animate it. approach() plays everything before the part. The
  // part's own scenes follow one by one, each already applied to the student's session. No scene means that the
  // student has control. Errors: those of the script.
  // requires: part < parts().size()
  Result<void> approach(std::size_t part);
  Result<std::optional<LabScene>> next_scene();
  bool has_next_scene() const;
  // Whether the scenes that are left only state the task, so that a front end need not pause before them.
  bool is_task_next() const;
  // Whether one of the scenes that are left is a `reveal`.
  bool is_answer_shown_before_task() const;
  // Makes next_scene() play the part's reference solution, from its start to the command `until`.
  void begin_way(std::size_t until);

  // Returns to the start of the part. Any work so far stays on its own branch.
  script::Outcome again();
  // Plays the part's reference solution, from its start to its last goal.
  Result<void> show_way(const ShowScene& show);

  // Answers the most recent question.
  void answer(const std::string& answer_text);

  // The text to show once the task is done: the `say` lines after the last goal, with values from the student's run.
  // Sentences that only introduce output of `orrery play` are omitted.
  std::vector<std::string> closing_text() const;

  // One sentence for each limit that the student's run exceeds.
  std::vector<std::string> over_limits() const;

  // The task's goals, split into individual conditions.
  std::vector<TaskCondition> conditions();
  // The conditions and limits, and whether each holds at the student's cursor.
  std::vector<GoalCondition> checklist();
  // The task's hints, with the values of its start.
  std::vector<std::string> hints();
  // Fills in the values of the task's start.
  std::string as_at_start(const std::string& answer_text);
  // Errors: InvalidState, if the task forbids the command.
  Result<void> allows(const script::Command& command) const;
  // Evaluates at the student's cursor, using the whole run, since the world alone does not record violated
  // invariants.
  bool holds(const script::Expression& condition);
  // What the term `violations` counts in holds(). Empty if the condition does not use it.
  std::vector<std::string> violated(const script::Expression& condition);
  // Whether all goals hold at the student's cursor. False if the task has no checkable goal.
  bool is_reached();
  // One sentence on what is still missing, or an empty string.
  std::string left_undone();
  // The results of the student's invariants on the part's test runs, recomputed when they change. Errors: those of a
  // run.
  const Result<std::vector<TrialResult>>& verdicts();

  FileSession& session() { return student_; }
  // The run of the part's setup, as far as it has been shown.
  const sim::Timeline& setup() const { return part_start_.session().interpreter().timeline(); }

  // Sets the capabilities of the lab's script, which has none otherwise. The student's session keeps its own.
  void grant_script(const Capabilities& capabilities);

  // Sets the cancellation callback for everything played here (Interpreter::set_look_up).
  void set_look_up(const script::Interpreter::LookUp& look_up);

 private:
  LabProgress(ScriptPlayer script, std::string title, std::vector<Part> parts)
      : script_(script),
        part_start_(std::move(script)),
        title_(std::move(title)),
        parts_(std::move(parts)) {}

  Result<void> show_all(const ShowScene& show);
  bool stands_before_turn() const;
  void copy_to_student(const ScriptPlayer& play);

  ScriptPlayer script_;                   // the script, paused before its first line
  ScriptPlayer part_start_;               // paused at the start of the current part
  std::optional<ScriptPlayer> solution_;  // the reference solution, as far as shown
  std::size_t way_end_ = 0;
  FileSession student_;
  Variation variation_;
  std::string file_;
  std::string variant_student_;
  std::string title_;
  std::vector<Part> parts_;
  std::size_t part_ = 0;
  std::uint32_t edition_ = 1;
  TaskRule rule_ = TaskRule::AllEffects;
  bool keeps_earned_points_ = true;
  std::string tried_;  // the invariants that were last tried, as text
  Result<std::vector<TrialResult>> verdicts_;
};

}  // namespace orrery::course
