// Divides a lab's script into parts and collects what each declares: its task, goals, hints, limits and views.
//
// A part starts at "# Part 2" in the script and takes its title and text from lab.md ("## Part 2: ...", in any
// language). The lines up to `task` are the setup, and declarations and questions directly below it belong to it. The
// lines from there to the last `goal` are the reference solution, and only `orrery play` shows the rest. In a part
// without a task, the student takes control after the last `reveal`, or else at the first line or after `cluster`.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "course/lab_initial_view.h"
#include "course/student_invariants.h"
#include "course/task_limits.h"
#include "script/console/syntax/script.h"
#include "script/language/expression/expression.h"
#include "session/student_variant.h"

namespace orrery::course {

// Where a part is in the lab's script, as indexes of commands.
struct PartLines {
  std::size_t first = 0;
  std::size_t turn = 0;    // the student takes control before this command
  std::size_t end = 0;     // the reference solution ends before this command
  std::size_t behind = 0;  // the first command of the next part
};

struct PartQuestions {
  std::size_t first = 0;        // the index of the first one's command, or else PartLines::behind
  std::size_t before_turn = 0;  // how many are asked before the student takes control
  std::vector<std::size_t> points = {};  // one for each question; 0 = the question's own
  bool has_one_below_task = false;       // the student answers it while in control
};

struct TaskGoal {
  script::Expression condition;
  std::string name = {};  // empty = it has no text
};

// The kinds of task, by what completes them. A question below the task must be answered in a GoalTask too.
struct UncheckedTask {};  // also stands for a part without a task
struct QuestionTask {};
struct GoalTask {
  std::vector<TaskGoal> goals;
};
// The student writes invariants, which must tell the bad test runs from the good ones.
struct InvariantTask {
  std::vector<KeyTrial> trials;
  std::vector<TaskGoal> goals = {};  // these earn points, but the task is complete without them
};
using TaskKind = std::variant<UncheckedTask, QuestionTask, GoalTask, InvariantTask>;

struct PartTask {
  TaskKind kind = {};
  bool is_stated = false;     // the part has a `task` line
  bool has_solution = false;  // starter packages have none
  std::size_t points = 0;     // 0 = one for each condition and limit
  std::vector<Limit> limits = {};
  std::vector<std::string> forbidden = {};  // commands and flags
  std::vector<std::string> hints = {};
  std::string faulty_line = {};  // as written; see faulty_line.h

  template <class Kind>
  bool is() const {
    return std::holds_alternative<Kind>(kind);
  }
  // These are empty for the kinds that have none.
  std::span<const TaskGoal> goals() const;
  std::span<const KeyTrial> trials() const;
  // Whether something other than an answer completes it.
  bool needs_commands() const { return is<GoalTask>() || is<InvariantTask>(); }
};

struct Part {
  std::string name;                          // "where one put goes"; empty = it has none
  std::vector<std::string> paragraphs = {};  // its paragraphs in lab.md, without markup
  PartLines lines = {};
  PartQuestions questions = {};
  PartTask task = {};
  std::optional<LabInitialView> focus = {};  // none = leave the front end's view as it is
  std::string layout = {};                   // empty = leave it as it is
  std::string reading = {};
};

// `folder` is the script's. Errors: those of a test run's first line.
Result<std::vector<Part>> parts_of(const script::Script& script, const std::string& folder);

// Gives the parts their names and paragraphs from lab.md, and returns the lab's title.
std::string read_page(const std::string& folder, const Variation& variation,
                      std::vector<Part>& parts);

// Whether the command only declares something for the lab runner. Front ends must not echo it, because it may hold a
// hint or the answer.
bool is_declaration(const script::CommandBody& body);

}  // namespace orrery::course
