// Scores the answers of one attempt at a lab part. Answers are stored in question order, as a number or as the words
// that were shown. A question therefore has the same position in every attempt, and one correct answer earns its
// points.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "course/lab_record.h"
#include "course/scoring/point_deduction.h"
#include "course/scoring/prediction.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/command.h"
#include "session/student_variant.h"

namespace orrery::course {

// A question as it was shown, with its choices in the order of the lab's own script, which is the same for every
// student. Starter packages used that order up to the first record format, whose answers are numbers.
struct SeenQuestion {
  script::Ask ask;
  std::vector<std::string> as_written;
};

// `command` is from the script of this variant, before values from the world were filled in.
SeenQuestion seen_question(const script::Ask& ask, const script::Command& command,
                           const Variation& variation, script::Interpreter& run);

struct QuestionGrade {
  std::size_t points = 0;
  std::size_t max_points = 0;
  std::vector<LostPoint> lost = {};
  bool is_answered = false;    // or skipped, which also shows the answer
  Prediction prediction = {};  // its question is empty if the answer is not revealed
  std::string voided = {};     // why the whole attempt earns nothing, if it does not
};

// Returns one grade per question. `as_written` means that answers are choice numbers in script order.
std::vector<QuestionGrade> grade_answers(const std::vector<SeenQuestion>& questions,
                                         const std::vector<script::Command>& commands,
                                         bool as_written);

// Whether the attempt's writer knew of no earlier answer to the question with this index. `earliest` is the first
// attempt of the record that answers it.
bool is_first_answer(const Attempt& attempt, std::size_t question, const Attempt& earliest);

// The best of the student's first answers to the last of these questions of a part, or kNoAnswer if it was skipped.
std::optional<std::string> first_answer(const std::vector<script::Ask>& asks,
                                        const PartRecord& record);

bool has_answers(const std::vector<script::Command>& commands);

}  // namespace orrery::course
