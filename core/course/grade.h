// Grade: what a student's deeds in a lab are worth, and what was missing.
//   used by: cli (grade)    uses: lab_progress.h, lab_record.h
//   ideas:   the lines are played again in the world of their part. A question's right answer is a point, and so is
//            each condition of the part's goals that was to be brought about, and each limit that was kept: who has
//            half of it has half the points. A task that was done after one of the lines stays done, whatever was
//            tried later; a moment that a line has only passed through doesn't count. A lost point is one sentence
//            with the numbers that decided it, and the step at which it can be seen. Lines that go on for ever are
//            stopped after so many steps, and not called wrong. Of several attempts at a part the best answer to each
//            question counts, and the best result of its task: whoever tries again or only looks loses nothing. An
//            attempt that was changed by hand counts for nothing.
//   invariant: the same lab and the same record give the same grade; nothing of the host's is touched on the way.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "course/scoring/lost_point.h"

namespace orrery::lab {

struct PartGrade {
  std::string name;
  std::size_t points = 0;
  std::size_t most = 0;
  std::vector<LostPoint> lost;
  std::size_t attempt = 0;  // of the record's, from 1; 0 = the latest, or there is none
  std::string end = {};     // where the lines have led, as end_of() says it
  bool is_changed = false;  // by hand, so that it counts for nothing
};

struct Grade {
  std::vector<PartGrade> parts;

  std::size_t points() const;
  std::size_t most() const;
};

// Each attempt is played in the worlds that the record names for it; one that names none in the course's. Errors: the
// lab's own script does not play.
Result<Grade> grade(Course course, const LabRecord& record);

// How many points the task of the course's part is worth to a student who has just got the crank.
std::size_t task_worth(Course& course);

// Plays a part's lines again where the part begins, as long as `look_up` lets it (Interpreter::set_look_up). False =
// `show me` was among them.
bool play_again(Course& course, const std::vector<lang::Command>& commands,
                lang::Interpreter::LookUp look_up = nullptr, void* whose = nullptr);

}  // namespace orrery::lab
