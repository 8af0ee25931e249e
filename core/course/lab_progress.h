// Course: a lab part by part, with the crank in its student's hands.
//   used by: cli (lab, play --part)    uses: script_player.h, lab_catalog.h
//   ideas:   the lab's script plays on a stage of its own and builds the world in which each part begins; the student
//            gets a copy. So "again" and "show me" cost nothing, and nothing that was done spoils the next part.
//   a part:  begins at "# Part 2" in the script, and has its name and its words from lab.md ("## Part 2: ...",
//            or whatever word for a part its language has).
//            Up to `task` the script sets the scene; limits and questions right below it belong to the task. From
//            there to the last `goal` it shows one way to do it; what follows is told by `orrery play` alone. A part
//            without a task is the student's behind its last `reveal`, otherwise from its first line on, or behind its
//            `cluster`.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/part_focus.h"
#include "course/script_player.h"
#include "course/student_invariants.h"
#include "course/task_limits.h"
#include "script/language/expression/expression.h"

namespace orrery::lab {

struct Part {
  std::string name;                    // "where one put goes"; empty = it has none
  std::vector<std::string> told = {};  // what lab.md says of it: paragraphs, without their marks
  std::size_t first = 0;               // of the script's commands
  std::size_t turn = 0;                // the student's turn is before this one
  std::size_t end = 0;                 // one way to do it ends before this one
  std::size_t behind = 0;  // and what follows from it before this one: the next part's first
  std::vector<lang::Expression> goals;
  std::vector<Limit> limits;
  std::vector<KeyTrial> trials;     // for the claims that the task asks for, in place of goals
  bool asks = false;                // something that is answered with the crank in hand
  bool has_way = false;             // the script shows one; a hand-out doesn't
  std::optional<Focus> focus = {};  // none = leave the front end's view as it is
};

// Somebody shows it. Passed down, never a member.
using ShowScene = std::function<void(const LabScene& scene)>;

class Course {
 public:
  // A lab's number, name or folder, or a script, in the worlds of this student. Errors: WrongUse, Syntax.
  static Result<Course> open(std::string_view what, std::string_view student = {});

  // "Lab 1: the first watch"; of a script its file
  const std::string& title() const { return title_; }
  const std::vector<Part>& parts() const { return parts_; }

  // Its script, and the student whose worlds it has: of a hand-out whoever it was made for. Empty = the lab's own.
  const std::string& file() const { return file_; }
  const std::string& worlds() const { return worlds_; }
  // What differs from the lab as it is written.
  const Variation& variation() const { return variation_; }

  // The one at hand, from 0.
  std::size_t part() const { return part_; }
  bool is_last() const { return part_ + 1 == parts_.size(); }

  // Builds the part's world, and gives the student a copy of it. The scenes of the part itself are shown.
  // Errors: the script's own. requires: part < parts().size()
  Result<void> begin(std::size_t part, const ShowScene& show);
  // The same scene by scene, for who shows them in time. First all that comes before the part; then its own scenes, one
  // at a time, each already there in the student's session. None = the crank is the student's.
  // Errors: the script's own. requires: part < parts().size()
  Result<void> approach(std::size_t part);
  Result<std::optional<LabScene>> next_scene();
  bool has_next_scene() const;
  // From here on next_scene() shows one way to do the part, from its beginning to the command `until`.
  void begin_way(std::size_t until);

  // The part's first moment. The way back leaves what was done on its branch, where there is one.
  lang::Outcome again();
  // One way to do the part, from its beginning to its last goal.
  Result<void> show_way(const ShowScene& show);

  // To the question that was asked last.
  void answer(const std::string& words);

  // What the lab tells of the part at hand once its task is done: the texts of the lines `say` behind its last goal,
  // with the numbers of the student's run. A sentence that announces what `orrery play` prints next is left out.
  std::vector<std::string> closing_words() const;

  // What the student's run has too much of, a sentence each.
  std::vector<std::string> over_limits() const;

  // What the task asks for, each condition by itself.
  std::vector<lang::Expression> conditions();
  // Where the student is. The run knows what the world alone doesn't: which claims were broken on the way.
  bool holds(const lang::Expression& condition);
  // All that the task asks for holds where the student is; false when it asks for nothing that can be checked.
  bool is_reached();
  // One sentence on what is missing for that; empty = nothing is.
  std::string left_undone();
  // Of his claims, on each of the part's trials: tried anew when they have changed. Errors: a trial's own.
  const Result<std::vector<TrialResult>>& verdicts();

  FileSession& session() { return student_; }

  // For all that is played here: Interpreter::set_look_up.
  void set_look_up(lang::Interpreter::LookUp look_up, void* whose = nullptr);

 private:
  Course(Play script, std::string title, std::vector<Part> parts)
      : script_(script),
        stage_(std::move(script)),
        title_(std::move(title)),
        parts_(std::move(parts)) {}

  Result<void> show_all(const ShowScene& show);
  bool stands_before_turn() const;
  void hand_over(const Play& play);

  Play script_;              // before its first line
  Play stage_;               // where the part at hand begins
  std::optional<Play> way_;  // one way to do it, as far as it is shown
  std::size_t way_end_ = 0;
  FileSession student_;
  Variation variation_;
  std::string file_;
  std::string worlds_;
  std::string title_;
  std::vector<Part> parts_;
  std::size_t part_ = 0;
  std::string tried_;  // the claims that were tried last, as text
  Result<std::vector<TrialResult>> verdicts_;
};

}  // namespace orrery::lab
