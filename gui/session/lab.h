// Describes an open lab: its parts, its current text, question and task, and how far the student has come.
// The controller keeps this state; front ends read it and act through the controller.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "gui/session/status_text.h"
#include "script/console/syntax/command.h"

namespace orrery::gui {

// Who does a lab's tasks: the script, which plays its reference solution, or the student.
enum class Stepping : std::uint8_t { Script, Reader };

using course::TaskState;

// A lab's state without its display texts, which each front end holds in its own string type.
struct OpenLabState {
  int number = 0;      // 0 for a plain script
  std::string source;  // the lab's folder or the script's path; empty if no lab is open
  bool has_points = false;

  std::size_t at = 0;            // the current part
  std::size_t text_counter = 0;  // incremented whenever the lab has something new to show
  std::optional<script::Ask> question;
  std::optional<std::uint32_t> answer;  // the choice, from 1; 0 if the student did not guess
  std::string typed;                    // the answer to a question without choices
  std::size_t question_points = 0;
  bool is_question_part_of_task = false;
  std::string malformed;  // why the last answer was not accepted; the question is still open
  std::vector<std::string> hints;    // those of the task that the student has asked for
  std::size_t hint_count = 0;        // all that the task has; 0 until the lab has given it
  std::vector<std::string> earlier;  // during a task, the part's passages before the one shown
  std::string reading;
  std::string layout;             // the one that the part opens in; empty = any
  std::optional<TaskState> task;  // set during the student's turn
  bool has_solution = false;
  bool is_part_over = false;  // Continue goes to the next part
  bool shows_way = false;     // the reference solution is playing
  std::vector<bool> done;     // for each part, including earlier visits
  // If not empty, the lab visits only these parts, in which the student is missing points.
  std::vector<std::size_t> missing;
  bool over = false;
  std::uint32_t question_count = 0;
  std::uint32_t right = 0;

  bool is_open() const { return !source.empty(); }
  // The lab is showing a text or a question, so the next action is Continue rather than Step.
  bool speaks() const { return is_open() && !task && !is_over(); }
  bool is_over() const { return over; }
  bool waits_for_answer() const { return question && !answer; }
  // Whether explanations of a violated invariant are withheld, because they would give away the lab's answer.
  bool keeps_secret() const {
    const bool is_done = over || (task && task->state == TaskState::State::Done);
    return is_open() && !source.ends_with(".crank") && !is_done;
  }
  std::size_t part() const { return at; }
  // Returns nothing if the lab ends after the current part.
  std::optional<std::size_t> next_part() const;
  bool is_last_part() const { return !next_part(); }
  // The points that skipping the current question costs.
  std::size_t question_worth() const { return question && has_points ? question_points : 0; }

  friend bool operator==(const OpenLabState&, const OpenLabState&) = default;
};

struct LabState : OpenLabState {
  std::string title;               // the folder's name or the script's title
  std::string name;                // from the heading of lab.md; empty for a plain script
  std::string text;                // lab.md
  std::vector<std::string> parts;  // their names; at least one
  std::string narration_text;      // the current narration
  std::string given;               // the text of the task, once the lab has reached it

  // The name under which `orrery grade` knows the lab, such as "first-watch".
  std::string record_name() const;

  friend bool operator==(const LabState&, const LabState&) = default;
};

// Where a student left a lab. What they did in the part is in their record.
struct LabBookmark {
  std::string title;  // empty if no graded lab was open
  std::size_t part = 0;
  bool had_started = false;  // the lab had started
  bool has_acted = false;
  std::vector<bool> done = {};  // for each part
};

// Reads the lab's number, its name and the names of its parts from the headings of lab.md.
LabState parse_lab_headings(std::string title, std::string_view markdown);
// Finds the lab with the next number in the same folder.
std::optional<LabState> find_next_lab(const OpenLabState& lab);
// Accepts a folder with lab.md and scenario.crank, a lab's name or number, or a *.crank file.
Result<LabState> find_lab(const std::string& path);

}  // namespace orrery::gui
