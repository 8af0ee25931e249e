// LabProgress takes a student through a lab, part by part. The lab's script runs in a private session to build each
// part's starting world, and the student works on a copy. Restarting a part or showing its solution is therefore cheap,
// and nothing that the student does affects the next part.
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

#include "course/lab_initial_view.h"
#include "course/script_player.h"
#include "course/student_invariants.h"
#include "course/task_limits.h"
#include "script/language/expression/expression.h"

namespace orrery::course {

struct Part {
  std::string name;                    // "where one put goes"; empty = it has none
  std::vector<std::string> told = {};  // its paragraphs in lab.md, without markup
  std::size_t first = 0;               // the index of its first command in the script
  std::size_t turn = 0;                // the student takes control before this command
  std::size_t end = 0;                 // the reference solution ends before this command
  std::size_t behind = 0;              // the first command of the next part
  std::vector<script::Expression> goals;
  std::vector<Limit> limits;
  // test runs for the invariants that the task asks for, instead of goals
  std::vector<KeyTrial> trials;
  bool asks = false;     // has a question that the student answers while in control
  bool has_way = false;  // has a reference solution; starter packages do not
  std::optional<LabInitialView> focus = {};  // none = leave the front end's view as it is
};

// Callback that displays a scene. Passed down, never a member.
using ShowScene = std::function<void(const LabScene& scene)>;

class LabProgress {
 public:
  // Opens a lab (by number, name or folder) or a script, in this student's variant. Errors: WrongUse, Syntax.
  static Result<LabProgress> open(std::string_view what, std::string_view student = {});

  // Opens the lab with the server that the given Orrery release had, so that an attempt recorded there replays exactly.
  static Result<LabProgress> open_as_in(std::string_view release, std::string_view what,
                                        std::string_view student);

  // Returns a title such as "Lab 1: the first watch", or the file name of a plain script.
  const std::string& title() const { return title_; }
  const std::vector<Part>& parts() const { return parts_; }

  // The lab's script, and the student whose variant this is (for a starter package, its recipient). An empty student
  // means the unvaried lab.
  const std::string& file() const { return file_; }
  const std::string& worlds() const { return worlds_; }
  // What differs from the lab as it is written.
  const Variation& variation() const { return variation_; }

  // The current part, counted from 0.
  std::size_t part() const { return part_; }
  bool is_last() const { return part_ + 1 == parts_.size(); }

  // Builds the part's world and gives the student a copy, showing the part's own scenes. Errors: those of the script.
  // requires: part < parts().size()
  Result<void> begin(std::size_t part, const ShowScene& show);
  // The same, one scene at a time, for front ends that animate it. approach() plays everything before the part. The
  // part's own scenes follow one by one, each already applied to the student's session. No scene means that the
  // student has control. Errors: those of the script.
  // requires: part < parts().size()
  Result<void> approach(std::size_t part);
  Result<std::optional<LabScene>> next_scene();
  bool has_next_scene() const;
  // Makes next_scene() play the part's reference solution, from its start to the command `until`.
  void begin_way(std::size_t until);

  // Returns to the start of the part. Any work so far stays on its own branch.
  script::Outcome again();
  // Plays the part's reference solution, from its start to its last goal.
  Result<void> show_way(const ShowScene& show);

  // Answers the most recent question.
  void answer(const std::string& words);

  // The text to show once the task is done: the `say` lines after the last goal, with values from the student's run.
  // Sentences that only introduce output of `orrery play` are omitted.
  std::vector<std::string> closing_words() const;

  // One sentence for each limit that the student's run exceeds.
  std::vector<std::string> over_limits() const;

  // The task's goals, split into individual conditions.
  std::vector<script::Expression> conditions();
  // Evaluates at the student's cursor, using the whole run, since the world alone does not record violated
  // invariants.
  bool holds(const script::Expression& condition);
  // Whether all goals hold at the student's cursor. False if the task has no checkable goal.
  bool is_reached();
  // One sentence on what is still missing, or an empty string.
  std::string left_undone();
  // The results of the student's invariants on the part's test runs, recomputed when they change. Errors: those of a
  // run.
  const Result<std::vector<TrialResult>>& verdicts();

  FileSession& session() { return student_; }

  // Sets the capabilities of the lab's script, which has none otherwise. The student's session keeps its own.
  void grant_script(const Capabilities& capabilities);

  // Sets the cancellation callback for everything played here (Interpreter::set_look_up).
  void set_look_up(script::Interpreter::LookUp look_up, void* whose = nullptr);

 private:
  LabProgress(ScriptPlayer script, std::string title, std::vector<Part> parts)
      : script_(script),
        stage_(std::move(script)),
        title_(std::move(title)),
        parts_(std::move(parts)) {}

  Result<void> show_all(const ShowScene& show);
  bool stands_before_turn() const;
  void hand_over(const ScriptPlayer& play);

  ScriptPlayer script_;              // the script, paused before its first line
  ScriptPlayer stage_;               // paused at the start of the current part
  std::optional<ScriptPlayer> way_;  // the reference solution, as far as shown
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

}  // namespace orrery::course
