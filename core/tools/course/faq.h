// Lists the frequently asked questions about etcd that `orrery ask` answers by playing a script. Each is a file
// labs/questions/NN-name.crank whose first line is a comment with the question. The script marks the key moment with
// `mark here`, and has the comments "# Answer: ..." and "# Keywords: ..." for the search.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "course/bug_catalog/search.h"

namespace orrery::course {

struct Question {
  int number = 0;
  std::string name;  // "two-leaders"
  std::string text;  // "Can there be two leaders?"
  std::string file;
};

// Sorted by number. Empty if there is no labs/questions folder.
std::vector<Question> all_questions();

// Finds a question by number, name or keywords. Errors: NotFound or InvalidArgument, unless exactly one matches.
// The error lists the nearest questions and bugs.
Result<Question> find_question(std::string_view query, const std::vector<Question>& questions);

// The search over the museum and the questions. It is built on first use.
const bug_catalog::CatalogSearch& bugs_and_questions();

}  // namespace orrery::course
