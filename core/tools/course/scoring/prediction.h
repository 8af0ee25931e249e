// Prediction is a student's first answer to a lab question. A class's wrong predictions are the misconceptions that a
// teacher discusses.
#pragma once

#include <string>
#include <vector>

namespace orrery::course {

struct Prediction {
  std::string question;
  std::vector<std::string> choices;  // in the script's order; empty if a value is asked for
  std::string right;
  std::string answer;  // the text of the choice, or the value; empty = never answered
  bool is_right = false;
  bool has_rival =
      false;  // the student has also answered otherwise, without knowledge of this answer
};

}  // namespace orrery::course
