// Play runs a script one scene at a time, where a scene is a command and its result. The caller decides how to
// present the scenes: on a terminal, in a pipe or as JSON. The first error ends the script, and its code tells what
// kind of failure it was.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/file_session.h"
#include "script/language/script.h"
#include "sim/narration/branch_summary.h"

namespace orrery::lab {

struct LabScene {
  lang::Command command;
  std::string line;  // the command as text, with the lines that belong to it
  lang::Outcome outcome;
  std::size_t from = 0;  // the run's position before it
};

// A built-in invariant that was violated in one of the script's worlds.
struct ViolatedInvariant {
  Violation what;
  std::size_t step = 0;        // the first after which it was found broken
  std::uint32_t ended_by = 0;  // the line that began another world; 0 = it is the last one
};

class Play {
 public:
  explicit Play(lang::Script script) : script_(std::move(script)) {}

  // Reads the script. Errors name file, line and column.
  static Result<Play> open(const std::string& file, const Variation& variation = {});

  bool done() const { return ended_ || block_ == script_.blocks.size(); }

  // Performs the next command, and compares the output where its block ends. A question comes with its answer, although
  // the world shows it only at `reveal`. requires: !done()
  LabScene next();

  // All scenes that are left, unseen. Errors: the one that ends it.
  Result<void> to_end();

  const lang::Script& script() const { return script_; }

  // Commands performed so far.
  std::size_t position() const { return position_; }

  const FileSession& session() const { return session_; }

  FileSession& session() { return session_; }

  // From here on, checks the invariants at every step of each world before it is replaced. This is slow.
  void look_at_invariants() { looks_at_invariants_ = true; }

  // The first violation of each invariant in each world so far.
  // requires: look_at_invariants() was called
  std::vector<ViolatedInvariant> violated_invariants();

  // What became true by this scene, and what was done to members and links: the last landmarks, at most so many.
  // requires: it is the last one
  std::vector<narration::Told> landmarks(const LabScene& scene, std::size_t most) const;

  // Commands like expect and always that have held so far.
  std::size_t held() const { return held_; }

 private:
  void skip_empty_blocks();
  void foresee(LabScene& scene) const;
  void find_broken(std::vector<ViolatedInvariant>& found, std::uint32_t ended_by);

  lang::Script script_;
  FileSession session_;
  std::size_t block_ = 0;
  std::size_t command_ = 0;  // within the block
  std::size_t position_ = 0;
  lang::Outcome output_;  // of the block so far
  std::size_t held_ = 0;
  std::vector<ViolatedInvariant> broken_;  // in worlds that have ended
  bool looks_at_invariants_ = false;
  bool is_ahead_ = false;  // played only to see how it goes on
  bool ended_ = false;
};

// Plays a whole script and gives it back with what it printed in place of what it expected.
Result<lang::Script> rewrite(lang::Script script);

}  // namespace orrery::lab
