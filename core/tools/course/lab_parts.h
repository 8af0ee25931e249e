// Divides a lab's script into parts and collects what each declares: its task, goals, hints, limits and views.
//
// A part starts at "# Part 2" in the script and takes its title and text from lab.md ("## Part 2: ...", in any
// language). The lines up to `task` are the setup, and declarations and questions directly below it belong to it. The
// lines from there to the last `goal` are the reference solution, and only `orrery play` shows the rest. In a part
// without a task, the student takes control after the last `reveal`, or else at the first line or after `cluster`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "course/lab_initial_view.h"
#include "course/student_invariants.h"
#include "course/task_limits.h"
#include "script/console/syntax/script.h"
#include "script/language/expression/expression.h"
#include "session/student_variant.h"

namespace orrery::course {

struct Part {
  std::string name;                          // "where one put goes"; empty = it has none
  std::vector<std::string> paragraphs = {};  // its paragraphs in lab.md, without markup
  std::size_t first = 0;                     // the index of its first command in the script
  std::size_t turn = 0;                      // the student takes control before this command
  std::size_t end = 0;                       // the reference solution ends before this command
  std::size_t behind = 0;                    // the first command of the next part
  std::size_t first_question = 0;            // the index of its first question, or else `behind`
  std::vector<script::Expression> goals;
  std::vector<std::string> goal_names = {};  // one for each goal; empty = it has no text
  std::vector<Limit> limits;
  std::vector<std::string> forbidden = {};  // commands and flags
  std::vector<std::string> hints = {};
  std::size_t points = 0;  // of the task; 0 = one for each condition and limit
  std::vector<std::size_t> question_points = {};  // one for each question; 0 = the question's own
  // test runs for the invariants that the task asks for, instead of goals
  std::vector<KeyTrial> trials;
  bool has_task = false;
  bool asks = false;     // has a question that the student answers while in control
  bool has_way = false;  // has a reference solution; starter packages do not
  std::optional<LabInitialView> focus = {};  // none = leave the front end's view as it is
  std::string layout = {};                   // empty = leave it as it is
  std::string reading = {};
  std::string faulty_line = {};  // as written; see faulty_line.h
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
