// RunFiles opens and saves runs. A run opens beside the current one. If opening fails, the error names the path and the
// current run stays current.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/session/lab_player.h"
#include "gui/session/run_list.h"
#include "session/shared_run.h"

namespace orrery::gui {

class Controller;

class RunFiles {
 public:
  RunFiles(Controller& host, RunList& runs) : host_(host), runs_(runs) {}

  // Accepts a lab, a script, a saved run, a snapshot, or the data directories of one cluster.
  Result<void> open(const std::vector<std::string>& paths, Stepping stepping = Stepping::Script);
  // Accepts a lab or a script. `record_file` replaces the user's usual record, and selects its student's variant.
  Result<void> open_lab(const std::string& path, Stepping stepping = Stepping::Script,
                        const std::string& record_file = {});
  // Reopens a lab and replays the recorded commands of the bookmarked part.
  Result<void> return_to(const LabBookmark& left, const std::string& record_file = {});
  // Plays the open script to its end, and goes back to where a client first saw the harm of its violation.
  void play_to_harm();
  // Opens an autosaved run, as edited and without a file.
  Result<void> recover(const std::string& file);
  // Opens a run that can be made again, such as a figure's. It is no unsaved work, and replaces its unedited copy.
  void open_example(sim::Timeline timeline, const std::string& name);
  // Opens a prepared run, so that a picture of it can be drawn.
  void open_shared(const course::SharedRun& run);
  // Starts an empty cluster of three members.
  void begin_again();
  // Starts a cluster with a leader, keys and range watchers.
  void explore();

  // -- Saving (run_saving.cc)
  // Writes the current run to its file, atomically. Errors: it has no file yet; those of save_as().
  Result<void> save();
  Result<void> save_as(const std::string& file);
  // Writes the current branch as a script. Errors: Budget if the user has stopped it.
  Result<void> write_script(const platform::OutputFile& file);
  // Prepares the current run for others, with its name and what the window shows.
  Result<course::SharedRun> share(course::SharedData data = course::SharedData::Simulated);
  // The same for an export of the marks. A page and a report have one branch, and slides have all that are marked.
  Result<std::vector<course::SharedRun>> share_marks(std::string_view form,
                                                     course::SharedData data);
  // For a front end that stores the text itself, and then calls note_saved().
  Result<std::string> saved_text();
  void note_saved(const std::string& file);
  // For autosave: records up to `max_steps` more steps of a run, and returns its text once it has caught up. The text
  // is empty if the run is too large or was closed.
  std::optional<std::string> draft(RunId id, std::size_t max_steps);

 private:
  Result<void> open_one(const std::string& path, Stepping stepping);
  Result<void> open_members(const std::vector<std::string>& paths);
  Result<void> open_run(const std::string& file);
  Result<bool> open_scenario(const script::Script& script, const std::string& file,
                             std::size_t max_steps);
  Result<void> open_script(const std::string& file, Stepping stepping);
  Result<script::Outcome> take_over(const std::string& line, std::uint32_t members);

  Controller& host_;
  RunList& runs_;
};

}  // namespace orrery::gui
