// Makes up the attempts that students would make at a lab's part, and grades them as records. They find goals that
// award points for a wrong solution, and hints that give the solution away.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/grade.h"
#include "course/lab_progress.h"
#include "script/console/syntax/command.h"

namespace orrery::course {

// A part's reference solution, as a student would type it.
struct Way {
  std::vector<std::string> right = {};  // the correct answers to its questions
  std::vector<std::string> incorrect_answers = {};
  std::vector<const script::Command*> operations = {};
};

struct TestAttempt {
  enum class Kind : std::uint8_t {
    Solution,     // must get all points
    Hint,         // the commands that the hints quote, and waiting; should lose points
    Idle,         // wrong answers and one step; must get none
    Waiting,      // wrong answers, `settle` and a long wait; must get none
    Stepping,     // right answers and many steps; must lose points
    Incorrect,    // right answers and a `wrong` line; must lose points
    Rewound,      // the same, but going back to a step at which the goals held; must lose points
    Omission,     // the solution without one line; should lose points
    Alternative,  // right answers and a `right` line; must get all points
  };

  Kind kind = Kind::Solution;
  script::TextPlace place;
  std::vector<std::string> lines;
  PartGrade grade = {};
};

// Whether the command narrates, asks or checks, which a student would not type.
bool is_lab_directive(const script::CommandBody& body);

// The attempts that follow from the solution. `course` is at the student's turn, and `place` is the task's.
std::vector<TestAttempt> default_attempts(const LabProgress& course, const Way& way,
                                          const script::TextPlace& place);
// One attempt for each hint that quotes commands, and one for all of them together.
std::vector<TestAttempt> hint_attempts(const std::vector<std::string>& hints, const Way& way,
                                       const script::TextPlace& place);
// One attempt for each line of the solution that does more than inspect or let time pass.
std::vector<TestAttempt> omissions(const Way& way);

// The grader looks at the goals only between commands, but a student can go back to any step. Returns the attempt up
// to a step within a command at which they hold, if there is one. `course` is at the student's turn.
std::optional<TestAttempt> rewound_to_goal(LabProgress course, const TestAttempt& attempt);

// Whether the attempt differs from the solution in more than inspecting and letting time pass.
bool differs_from(const Way& way, const TestAttempt& attempt);

// Grades the attempts, which are listed by part. Errors: those of the lab's script.
Result<void> grade_attempts(const TaskStarts& starts,
                            std::vector<std::vector<TestAttempt>>& attempts);

// What the attempt's grade shows to be wrong with the lab. Empty if nothing.
std::string finding_of(const TestAttempt& attempt);

}  // namespace orrery::course
