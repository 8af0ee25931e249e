// FileSession wraps an interpreter and performs the file I/O that `save`, `load`, `open`, `include`, `eject` and
// `snapshot` request. Paths in a script are relative to the script, whatever the working directory, except that a
// file which the session wrote is found where it was written. It does only what its capabilities allow, and starts
// with none (capabilities.h).
#pragma once

#include <any>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/sequence.h"
#include "base/progress_callback.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"
#include "script/runs/edited_replay.h"
#include "script/runs/function_replay.h"
#include "script/runs/saved_run.h"
#include "session/capabilities.h"
#include "session/program_gate.h"
#include "session/script_files.h"
#include "session/student_variant.h"

namespace orrery::scenario {
class EditableScenario;
}  // namespace orrery::scenario

namespace orrery::course {

class FileSession {
 public:
  FileSession();

  // Replaces the capabilities of the commands that follow.
  void grant(const Capabilities& capabilities) { capabilities_ = capabilities; }
  const Capabilities& capabilities() const { return capabilities_; }
  // Lets a loaded run start this program without a question.
  void approve_program(const std::string& program) { program_gate_->approve(program); }
  // The files that commands asked for without the capability to write.
  std::vector<std::string> diverted_files() const { return files_.diverted(); }

  // Any remaining demand, such as a question or quitting, is left to the caller.
  script::Outcome execute(const script::Command& command, std::string line);
  // Executes a command of a script, whose spelling and comments the scenario keeps.
  script::Outcome execute(const script::Script& script, std::size_t block, std::size_t index);
  // Adds a typed comment to the scenario.
  void note_comment(const std::string& comment);
  // The first form for a front end that has the labs' grader, which `rerun` needs for the grader's runs.
  script::Outcome execute(const script::Command& command, std::string line,
                          script::RequirementCheck check);
  // Builds the program if Orrery does that, and then replays the run against it.
  Result<script::EditedReplay> replay_edited(script::RequirementCheck check);
  // Compiles the student's file as it is now, and replaces the run with its replay. requires: the run has a function
  Result<script::FunctionReplay> replay_edited_function();

  // Saves the whole run, or its current branch as a script. `is_private` makes the file readable only by its owner,
  // which is always done if the run has a real cluster's data.
  Result<void> save(const platform::OutputFile& file, bool is_private = false) const;
  // Writes the current branch as a script, which has the lines of its scenario.
  Result<void> write_script(const platform::OutputFile& file) const;
  // The text of the saved run, with all branches, marks, breakpoints, pins, invariants and the position.
  Result<std::string> saved_text() const;
  // Its lines for the marks, breakpoints, pins, invariants and the scenario.
  script::RecordedSetup saved_setup() const;
  // The lines that say what the debugger's window shows: those to save with the run, and those of the last `load`.
  // If no window takes the latter, they are saved again while they fit the run.
  void set_view_to_save(std::vector<script::RecordedProbe> view) {
    view_to_save_ = std::move(view);
  }
  std::vector<script::RecordedProbe> take_loaded_view() { return std::exchange(loaded_view_, {}); }

  const script::Interpreter& interpreter() const { return interpreter_; }

  // For callers that also serve external clients.
  script::Interpreter& interpreter() { return interpreter_; }

  // The lines that made the run. Call follow() on it before reading them.
  scenario::EditableScenario& scenario() const;
  // Replaces the run with that of a script without narration. A line that fails does not stop it. Returns false
  // if it has stopped after about `max_steps`.
  Result<bool> open_scenario(const script::Script& script, std::size_t max_steps);

  // What the add-on that carried out the last `open` has left for its views (add_ons.h).
  const std::any& opened_details() const { return opened_details_; }

  // Applies this variant's words and seeds to the scripts read from here on.
  void vary(Variation variation) { variation_ = std::move(variation); }

  // Reports progress and allows cancellation during file I/O. Commands use the interpreter's own callback.
  void set_progress_callback(const ProgressCallback& progress_callback) {
    progress_callback_ = progress_callback;
  }

  // Enables `again`, `show me` and `continue`, which are returned to the caller as demands.
  void let_guide() { interpreter_.enter_lab(); }
  // Call before playing a script. A lab's scenario takes the same steps whether it is played or done by a student.
  void prepare_for(const script::Script& script);

  // A strict session fails an expected block that differs only in prose. Otherwise the block passes and is listed.
  void set_strict(bool is_strict) { is_strict_ = is_strict; }
  // Compares what a block's commands printed with what the block expects.
  Result<void> compare(std::string_view file, const script::ScriptBlock& block,
                       const script::Outcome& printed);
  // The first differing line of each block that passed in spite of its prose.
  const std::vector<script::TextPlace>& prose_differences() const { return prose_differences_; }

  // Whether a script has shown that it knows of a violation in this run: a check that counts violations has held while
  // there was one, or an expected block has this invariant's name.
  bool expects_violation(std::string_view invariant) const;

 private:
  script::Outcome carry_out(const script::Command& command, std::string line,
                            const std::string& written);
  void note_expected(const script::CommandBody& body);
  Result<void> save_as_asked(const script::Save& asked, const script::TextPlace& from,
                             script::Outcome& outcome);
  Result<void> save_snapshot(const script::WriteFile& asked, const script::TextPlace& from,
                             script::Outcome& outcome);
  Result<void> do_demand(script::Outcome& outcome, const script::TextPlace& from);
  struct Output {
    std::string name;
    std::string_view endings = {};  // those that fit (platform/output_file.h)
    bool is_run = false;
    bool is_forced = false;
  };
  template <class Writer>
  Result<void> write(const Output& output, const script::TextPlace& from, script::Outcome& outcome,
                     Writer writer);
  Result<platform::OutputFile> file_for(const Output& output, const std::string& path) const;
  Result<sim::SharedFunction> function_of(const script::SavedRun& run);
  Result<void> save_branch(const platform::OutputFile& file) const;
  // How much of a saved run is restored.
  enum class Restores : std::uint8_t { Everything, BranchOnly };
  // A script in the file runs with `of_script`.
  Result<void> load(const std::string& file, const Capabilities& of_script, Restores restores,
                    script::Outcome& outcome);
  Result<void> open(const std::vector<std::string>& names, const script::TextPlace& from,
                    script::Outcome& outcome);
  // A script that is played stops at its first error. One that the user opens has failures as the results of its lines.
  enum class Failures : std::uint8_t { Stop, AreResults };
  Result<void> include(const script::Script& script, Failures failures, script::Outcome& outcome);
  Result<void> include_with(Capabilities of_script, const script::Script& script, Failures failures,
                            script::Outcome& outcome);
  Result<void> eject(const std::string& member, const std::string& folder) const;
  Result<void> load_member(const script::LoadMember& load, const std::string& folder,
                           script::Outcome& outcome);
  static Result<void> snapshot_status(const script::InspectSnapshot& command,
                                      const std::string& file, script::Outcome& outcome);

  // Runs external nodes, catching up each process as needed.
  // Copies of the session share it, and it is never compared.
  std::shared_ptr<ProgramGate> program_gate_ = std::make_shared<ProgramGate>();
  script::Interpreter interpreter_;
  // Copies of the session share it until one of them changes it. It is never compared.
  mutable std::shared_ptr<scenario::EditableScenario> scenario_;
  Capabilities capabilities_;
  ScriptFiles files_;
  std::any opened_details_;
  Variation variation_;
  ProgressCallback progress_callback_;
  std::vector<script::RecordedProbe> view_to_save_;
  std::vector<script::RecordedProbe> loaded_view_;
  // Where the run stood when `loaded_view_` was read.
  std::uint64_t viewed_timeline_ = 0;
  sim::BranchId viewed_branch_ = 0;
  std::size_t viewed_position_ = 0;
  // What expects_violation() knows of the run with the number `run`.
  struct Expected {
    std::uint64_t run = 0;
    bool has_counted = false;
    Sequence<std::string> output = {};
  };
  Expected expected_;
  int depth_ = 0;  // the nesting depth of included scripts
  bool is_strict_ = false;
  std::vector<script::TextPlace> prose_differences_;
};

// Errors name file, line and column.
Result<script::Script> script_in(const std::string& file, const Variation& variation = {});
// The commands of all blocks. The pointers are valid as long as the script is.
std::vector<const script::Command*> commands_of(const script::Script& script);
// Is it a command of one of these names?
bool is_command(const script::CommandBody& body, std::initializer_list<std::string_view> names);

// Whether a data directory or snapshot was loaded into the run, in which case saving it may expose real data.
bool holds_disks(const sim::Timeline& timeline);
// Whether any branch has such a disk, or a step of a real client or member. Only its owner may read a file of it.
bool has_outside_data(const sim::Timeline& timeline);

// Reads a saved run and replays all of its branches. The cursor ends at the last step of the saved current branch.
// Errors name the file and the line.
Result<sim::Timeline> read_and_replay(const std::string& file);

}  // namespace orrery::course
