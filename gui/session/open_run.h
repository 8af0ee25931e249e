// Describes the runs that are open side by side, like the documents of an editor, and the branches of one run.
// Front ends read OpenRun and BranchRow. RunDocument is what RunList keeps for each open run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/session/lesson.h"
#include "script/runs/incremental_save.h"
#include "script/runs/saved_run.h"
#include "session/file_session.h"

namespace orrery::gui {

using RunId = std::uint64_t;

struct OpenRun {
  RunId id = 0;
  std::string name;
  std::string file;        // where Save writes; empty if the user must be asked
  bool is_edited = false;  // it has work that is neither in a file nor in a lab's record
  bool is_current = false;
  bool is_lab = false;

  friend bool operator==(const OpenRun&, const OpenRun&) = default;
};

// What closing a run does with unsaved work. Discard is for after the user has confirmed it.
enum class Unsaved : std::uint8_t { Keep, Discard };

struct BranchRow {
  sim::BranchId no = 0;
  std::string name;
  std::string parent;  // empty for the root
  std::size_t fork = 0;
  std::size_t length = 0;
  std::string first_command;  // what made it differ from its parent; empty if it has no steps yet
  bool is_current = false;

  friend bool operator==(const BranchRow&, const BranchRow&) = default;
};

// The current branch as a run of its own, with the cursor at the same step.
sim::Timeline only_current_branch(const sim::Timeline& timeline);

std::vector<BranchRow> branch_rows(const sim::Timeline& timeline);

// Identifies a version of one run. A timeline only grows, so counting its steps and branches is enough. As in an
// editor, moving the cursor is no edit.
struct RunVersion {
  std::uint64_t edition = 0;
  std::vector<std::size_t> steps;  // for each branch, the number of steps after its fork
  script::RecordedSetup setup;

  friend bool operator==(const RunVersion&, const RunVersion&) = default;
};

RunVersion version_of(const script::Interpreter& run);
// Whether the user has done anything since `then` other than let the default schedule run.
bool has_own_work(const script::Interpreter& run, const RunVersion& then);

// How a run came to be open.
struct RunOrigin {
  std::string name = {};  // empty = untitled
  std::string file = {};
  // Identifies the run's source, such as a path. Opening the same key again replaces the older run if it is unedited.
  std::string key = {};
};

// The origin of a run that this command has created in place of another.
RunOrigin origin_of(const script::Command& command);
RunOrigin origin_of_file(const std::string& path);

struct RunDocument {
  RunId id = 0;
  RunOrigin origin = {};
  // The version that was last opened or saved; empty if there is none.
  std::optional<RunVersion> saved = {};
  std::optional<script::IncrementalSave> draft = {};

  std::unique_ptr<course::FileSession> run = {};  // null for a lab
  std::unique_ptr<OpenLesson> lesson = {};
  LabState lab = {};
  // Names the run that the student has put in the place of the lab's own; otherwise empty.
  std::string replacement = {};
  std::string findings = {};
  std::vector<CursorPosition> undo_stack = {};
  std::vector<CursorPosition> redo_stack = {};
  std::vector<script::RecordedProbe> left_view = {};  // what it showed when the user left it
  bool shows_scenario = false;
  bool has_strayed = false;  // the student has added steps since the lab's last narration

  course::FileSession& session() const { return lesson ? lesson->engine.lab().session() : *run; }
};

}  // namespace orrery::gui
