// Implements a lab's prediction questions: fills in values from the world, shuffles the choices, and finds the correct
// answer by evaluating the choices' conditions at `reveal`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "script/console/syntax/command.h"

namespace orrery::script {

class Interpreter;

// A question as it was shown to the student, and the answer given.
struct PosedQuestion {
  Ask ask;
  std::optional<std::string> answer;
};

// The last question that a lab's script asked. It evaluates expressions in, and prints to, the interpreter `on`.
class LabQuestion {
 public:
  const std::optional<PosedQuestion>& posed() const { return posed_; }

  // Fills in the question as the script has it, shuffles its choices and poses it.
  Result<void> pose_written(Interpreter& on, const Ask& written);
  void pose(Interpreter& on, Ask ask);
  // Errors: no question is open, or the answer is not one of its choices.
  Result<void> answer(Interpreter& on, const std::string& answer_text);
  // Evaluates the correct answer and prints it next to the student's.
  Result<void> reveal(Interpreter& on);

 private:
  std::optional<PosedQuestion> posed_;
};

// Replaces each {EXPR} with its value at the cursor. Braces around anything else are kept.
Result<std::string> fill_in_values(const Interpreter& on, std::string_view text);

// The number of the choice that the answer names, from 1, or 0 if it names none.
std::uint32_t choice_of(const Ask& ask, std::string_view answer);
// Whether the answer to a revealed question is fully correct, and how many points it earns.
bool is_right(const Ask& ask, std::string_view answer);
std::uint32_t points_for(const Ask& ask, std::string_view answer);

}  // namespace orrery::script
