// Course takes a student through a lab, part by part. The lab's script runs in a private session to build each part's
// starting world, and the student works on a copy. Restarting a part or showing its solution is therefore cheap, and
// nothing that the student does affects the next part.
//
// A part starts at "# Part 2" in the script and takes its title and text from lab.md ("## Part 2: ...", in any
// language). The lines up to `task` are the setup, and limits and questions directly below it belong to the task. The
// lines from there to the last `goal` are the reference solution, and only `orrery play` shows the rest. In a part
// without a task, the student takes control after the last `reveal`, or else at the first line or after `cluster`.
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
  // test runs for the invariants that the task asks for, instead of goals
  std::vector<KeyTrial> trials;
  bool asks = false;                // has a question that the student answers while in control
  bool has_way = false;             // has a reference solution; starter packages do not
  std::optional<Focus> focus = {};  // none = leave the front end's view as it is
};

// Callback that displays a scene. Passed down, never a member.
using ShowScene = std::function<void(const LabScene& scene)>;

class Course {
 public:
  // A lab's number, name or folder, or a script, in the worlds of this student. Errors: WrongUse, Syntax.
  static Result<Course> open(std::string_view what, std::string_view student = {});

  // Opens the lab with the server that the given Orrery release had, so that an attempt recorded there replays exactly.
  static Result<Course> open_as_in(std::string_view release, std::string_view what,
                                   std::string_view student);

  // "Lab 1: the first watch"; of a script its file
  const std::string& title() const { return title_; }
  const std::vector<Part>& parts() const { return parts_; }

  // The lab's script, and the student whose variant this is (for a starter package, its recipient). An empty student
  // means the unvaried lab.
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
  // The same, one scene at a time, for front ends that animate it. approach() plays everything before the part. The
  // part's own scenes follow one by one, each already applied to the student's session. No scene means that the
  // student has control. Errors: those of the script.
  // requires: part < parts().size()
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
  // Evaluates at the student's cursor, using the whole run, since the world alone does not record violated
  // invariants.
  bool holds(const lang::Expression& condition);
  // All that the task asks for holds where the student is; false when it asks for nothing that can be checked.
  bool is_reached();
  // One sentence on what is missing for that; empty = nothing is.
  std::string left_undone();
  // The results of the student's invariants on the part's test runs, recomputed when they change. Errors: those of a
  // run.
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
  std::string tried_;  // the invariants that were last tried, as text
  Result<std::vector<TrialResult>> verdicts_;
};

}  // namespace orrery::lab
