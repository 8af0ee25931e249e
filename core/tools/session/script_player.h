// ScriptPlayer runs a script one scene at a time, where a scene is a command and its result. The caller decides how to
// present the scenes: on a terminal, in a pipe or as JSON. The first error ends the script, and its code tells what
// kind of failure it was.
//
// It adds a session to a ScriptCursor. Unlike play_script(), it can pause and be copied, as a lab does at each part.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "narration/branch_summary.h"
#include "script/console/script_cursor.h"
#include "script/console/syntax/script.h"
#include "session/file_session.h"

namespace orrery::course {

struct LabScene {
  script::Command command;
  std::string line;  // the command as text, including its body lines
  script::Outcome outcome;
  std::size_t from = 0;  // the run's position before it
};

// A built-in invariant that was violated in one of the script's worlds.
struct ViolatedInvariant {
  Violation what;
  std::size_t step = 0;        // the first step that violated it
  std::uint32_t ended_by = 0;  // the line that replaced this world; 0 = the last world
  bool is_expected = false;    // by the script (FileSession::expects_violation)
};

class ScriptPlayer {
 public:
  explicit ScriptPlayer(script::Script script) : script_(std::move(script)), cursor_(script_) {}

  // Reads the script. Errors name file, line and column.
  static Result<ScriptPlayer> open(const std::string& file, const Variation& variation = {});

  bool done() const { return ended_ || cursor_.is_at_end(script_); }

  // Executes the next command, and compares the output at the end of its block. A question is returned with its
  // answer, even though the simulation shows it only at `reveal`.
  // requires: !done()
  LabScene next();
  // The same, without playing ahead for an answer.
  LabScene next_unseen();

  // Plays scenes without showing them, up to this position or to the end. Errors: the first one.
  Result<void> skip_to(std::size_t position);
  Result<void> to_end();

  const script::Script& script() const { return script_; }

  // Commands performed so far.
  std::size_t position() const { return position_; }

  const FileSession& session() const { return session_; }

  FileSession& session() { return session_; }

  // From here on, checks the invariants at every step of each world before it is replaced. This is slow.
  void look_at_invariants() { looks_at_invariants_ = true; }

  // The first violation of each invariant in each world so far.
  // requires: look_at_invariants() was called
  std::vector<ViolatedInvariant> violated_invariants();

  // The last `max_count` notable events of this scene, including faults.
  // requires: it is the latest scene
  std::vector<narration::NarratedStep> landmarks(const LabScene& scene,
                                                 std::size_t max_count) const;

  // The number of checks, such as `expect` and `always`, that have passed so far.
  std::size_t held() const { return held_; }

 private:
  void foresee(LabScene& scene) const;
  void find_broken(std::vector<ViolatedInvariant>& found, std::uint32_t ended_by);

  script::Script script_;
  FileSession session_;
  script::ScriptCursor cursor_;
  std::size_t position_ = 0;
  std::size_t held_ = 0;
  std::vector<ViolatedInvariant> broken_;  // in worlds that have ended
  bool looks_at_invariants_ = false;
  bool is_unseen_ = false;  // no question is shown, so none needs its answer in advance
  bool ended_ = false;
};

// Plays a whole script and returns it with the actual output in place of the expected output.
Result<script::Script> rewrite(script::Script script, const Capabilities& capabilities = {});

}  // namespace orrery::course
