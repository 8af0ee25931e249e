// Grades a student's lab record by replaying its command lines in each part's world.
//
// A correct answer, each goal condition that had to be brought about and each limit kept are worth one point each, so
// partial credit is possible. A task counts as done if its goals held after any line, whatever was tried later, but
// not if they held only in the middle of a line. Each lost point is explained in one sentence, with the deciding
// values and the step that shows it. A line that never finishes is stopped after a step limit and is not marked
// wrong.
//
// Across attempts, the best result of the task counts, so retrying costs nothing. An answer counts only if its writer
// knew of no earlier one, and of several such answers the best does. In a lab without hints, any answer counts
// (LabProgress::keeps_first_answers). `points` rescales a score. An attempt keeps what it had earned after any of its
// lines, and earns nothing after `show me`. An attempt that was edited by hand earns nothing.
//   invariant: the same lab and record give the same grade, and grading has no effect on the host.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "course/scoring/point_deduction.h"
#include "course/scoring/prediction.h"
#include "course/task_starts.h"

namespace orrery::course {

struct PartGrade {
  std::string name;
  std::size_t points = 0;
  std::size_t max_points = 0;
  std::vector<LostPoint> lost;
  std::size_t attempt = 0;  // index in the record, from 1; 0 = the latest, or none
  std::string end = {};     // the final state, as given by end_of()
  bool is_changed = false;  // edited by hand, so it earns nothing
  std::vector<Prediction> predictions =
      {};  // for each revealed question, from the first attempt that answered it
};

struct Grade {
  std::vector<PartGrade> parts;
  std::uint32_t edition = 1;  // of the lab, whose parts these are

  std::size_t points() const;
  std::size_t max_points() const;
};

// Replays each attempt in the variant that the record names, or else in the course's, and in its own edition of the
// lab.
// Of several editions, the one with the most points counts. Errors: the lab's script fails.
Result<Grade> grade(LabProgress course, const LabRecord& record);
// The same in one edition, reusing the parts that `starts` has played.
// requires: `record` has only attempts of that edition
Result<Grade> grade_edition(TaskStarts starts, const LabRecord& record);

// Grades one attempt at one part.
Result<PartGrade> grade_commands(TaskStarts& starts, std::size_t part,
                                 const std::vector<script::Command>& commands);

// The parts in which another attempt can earn more points. It cannot change a first answer that counts.
std::vector<std::size_t> parts_worth_retrying(const LabProgress& course, const LabRecord& record);

// The points available for the current part's task at the moment that the student takes control.
std::size_t task_worth(LabProgress& course);

// The points for the part's question with this index, or `default_points` if the lab sets none.
std::size_t question_worth(const Part& part, std::size_t question, std::size_t default_points);

// Replays a part's commands from its start until `look_up` cancels (Interpreter::set_look_up). Returns false if they
// include `show me`.
bool play_again(LabProgress& course, const std::vector<script::Command>& commands,
                const script::Interpreter::LookUp& look_up = {});

}  // namespace orrery::course
