// SavedRun is a recorded run as plain data, with a reader and a writer for its text format (*.orrery):
//
//   orrery 1                    format version
//   release 0.1.0               the Orrery release that recorded it
//   schedule 1                  version of the default schedule's order
//   growing                     written while the run was in progress, so the end may be missing
//   set seed 7                  the configuration, one setting per line, in order
//
//   > put hello world1          a command; "| " continues a multi-line command
//   deliver c1->n1 #1 1f3a9c02  one of its actions, and the low half of the world's digest after it
//   next x256 77aa0011          that many actions of the default schedule
//   end 257                     total number of actions, to detect a truncated file
//
// Version 2 adds these lines before `end`. A run that needs none of them is written in version 1.
//
//   branch at-9 main 9          a branch, its parent and the step at which it forks; its commands follow
//   mark m main 120             a mark, its branch and its step
//   break 1 n1.term > 5         a breakpoint, a pin or an invariant (`source-break`, `pin`, `always`)
//   view why 130 key a          what the debugger's window showed beside the run
//   violation safe main 80      a step that violated an invariant
//   line main:9..60 crash n1    a line of a branch's scenario, and the steps that it made
//   later at-9 put a 1          a line that came later, before the user acted in the past
//   position at-9 140           the cursor's branch and step
//
// Actions are opaque text here. The replayer interprets them and reports the line at which a run diverges.
//   in: saved_run.cc, saved_run_reader.cc
//   invariant: read_run(to_text(r)) is r, except for line numbers; equal runs give equal bytes.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/digest.h"
#include "base/result.h"

namespace orrery::script {

// The newest format that this release reads.
constexpr std::uint32_t kRunFormat = 2;
// The most actions that one "next" line stands for.
constexpr std::uint64_t kFoldMax = 256;
// Shorter sequences of default actions are written one per line.
constexpr std::uint64_t kFoldMin = 16;

struct Setting {
  std::string name;   // "seed", "version", "members", "quirk", ...; may be repeated
  std::string value;  // one line

  friend bool operator==(const Setting&, const Setting&) = default;
};

struct RecordedAction {
  std::string text;          // empty = `times` actions of the default schedule
  std::uint64_t times = 1;   // 1 for an action with a text
  std::uint32_t digest = 0;  // low 32 bits of the world's digest afterward
  std::uint32_t line = 0;    // source line; not part of the value

  friend bool operator==(const RecordedAction& a, const RecordedAction& b) {
    return a.text == b.text && a.times == b.times && a.digest == b.digest;
  }
};

struct RecordedCommand {
  std::string text;  // may have several lines
  std::vector<RecordedAction> actions;
  std::uint32_t line = 0;

  friend bool operator==(const RecordedCommand& a, const RecordedCommand& b) {
    return a.text == b.text && a.actions == b.actions;
  }
};

// A branch other than the root, which is named "main".
struct RecordedBranch {
  std::string name;
  std::string parent;
  std::uint64_t fork = 0;  // the number of steps that it shares with its parent
  std::vector<RecordedCommand> commands = {};

  friend bool operator==(const RecordedBranch&, const RecordedBranch&) = default;
};

struct RecordedPosition {
  std::string branch;
  std::uint64_t step = 0;

  friend bool operator==(const RecordedPosition&, const RecordedPosition&) = default;
};

struct RecordedMark {
  std::string name;
  RecordedPosition at;
  std::string flags = {};  // of its `mark` command, each after a blank

  friend bool operator==(const RecordedMark&, const RecordedMark&) = default;
};

// A breakpoint, a pin, an invariant, a part of the window's view or a line of the scenario. Its text is opaque here.
// debugger_setup.h interprets the first three, and the violations of invariants.
struct RecordedProbe {
  enum class Kind : std::uint8_t {
    Break,
    SourceBreak,
    Pin,
    Always,
    View,
    ScenarioLine,
    LaterLine,
    Violation
  };
  Kind kind = Kind::Break;
  std::string label;       // its number, or an invariant's name
  std::string text;        // one line
  std::uint32_t line = 0;  // source line; not part of the value

  friend bool operator==(const RecordedProbe& a, const RecordedProbe& b) {
    return a.kind == b.kind && a.label == b.label && a.text == b.text;
  }
};

// The first word of a probe's line, by kind.
inline constexpr std::array<std::string_view, 8> kProbeCommands{
    "break", "source-break", "pin", "always", "view", "line", "later", "violation"};

struct RecordedSetup {
  std::vector<RecordedMark> marks = {};
  std::vector<RecordedProbe> probes = {};

  friend bool operator==(const RecordedSetup&, const RecordedSetup&) = default;
};

struct SavedRun {
  std::string release;         // the Orrery release that recorded it
  std::uint32_t schedule = 1;  // version of the default schedule
  std::vector<Setting> configuration;
  std::vector<RecordedCommand> commands;  // of the root branch
  bool growing = false;                   // written while the run was in progress (run_writer.h)
  bool has_ended = true;                  // false for a growing run that was interrupted
  // -- version 2
  std::vector<RecordedBranch> branches = {};  // each after its parent
  RecordedSetup setup = {};
  // The cursor; present if and only if the format is version 2.
  std::optional<RecordedPosition> position = {};

  friend bool operator==(const SavedRun&, const SavedRun&) = default;
};

std::uint64_t action_count(const std::vector<RecordedCommand>& commands);
// Counts the actions of all branches.
std::uint64_t action_count(const SavedRun& run);
std::uint32_t low_digest(Digest digest);

// requires: no text that must be a single line contains a line break
std::string to_text(const SavedRun& run);
// Errors: the first one in the file, as "file:line:column: expected ...".
Result<SavedRun> read_run(std::string_view file, std::string_view bytes);

// Records a run as it happens, folding long sequences of default actions into one line.
class RunRecorder {
 public:
  RunRecorder() = default;
  // `head` supplies the release, the schedule version and the configuration.
  explicit RunRecorder(SavedRun head) : run_(std::move(head)) {}

  void command(std::string text);
  // requires: command() has been called
  void action(std::string text, bool is_default, Digest digest_after);
  SavedRun take();

 private:
  void flush();

  SavedRun run_;
  std::vector<RecordedAction> pending_;  // default actions not yet folded
};

}  // namespace orrery::script
