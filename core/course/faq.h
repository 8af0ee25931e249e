// Questions: what people ask about etcd, each answered by a script that plays.
//   used by: cli (ask)    uses: host
//   ideas:   a question is labs/questions/NN-name.crank, and stands in its first line as a comment. The script marks
//            the moment worth looking at with `mark here`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::lab {

struct Question {
  int number = 0;
  std::string name;  // "two-leaders"
  std::string text;  // "Can there be two leaders?"
  std::string file;
};

// By number; none when there is no folder labs/questions.
std::vector<Question> all_questions();

// By number, name, or words that occur in it. Errors: WrongUse, when there is none or more than one.
Result<Question> find_question(std::string_view wanted, const std::vector<Question>& questions);

}  // namespace orrery::lab
