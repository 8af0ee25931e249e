// RunList owns the runs that are open side by side, knows which one is current, and tracks their unsaved work.
//
// Only close() discards work. Whatever else replaces a run leaves the old one open.
#pragma once

#include <list>
#include <optional>
#include <string>
#include <vector>

#include "gui/session/open_run.h"

namespace orrery::gui {

class RunList {
 public:
  // Starts with an empty cluster.
  RunList();
  RunList(const RunList&) = delete;
  RunList& operator=(const RunList&) = delete;

  RunDocument& current() const { return *current_; }
  // Null if the run is not open.
  RunDocument* find(RunId id);
  // The run that was current before; it may have been closed.
  RunId previous() const { return previous_; }
  std::vector<OpenRun> rows() const;
  OpenRun current_row() const;
  // Whether rows() has changed since the last call.
  bool take_change();

  // Makes `next` current, and closes the runs with which nothing is lost.
  void open(RunDocument next);
  // requires: the run is open
  void switch_to(RunId id);
  // Closing the last run leaves an empty cluster.
  void close(RunId id);

  // Call this before the current lab's session gets another world. If `run` has the student's own steps, it opens a
  // copy in the background and returns its name.
  std::optional<std::string> keep_lab_work(const course::FileSession& run);
  // The lab's session has another world now, which must not be saved over the file of the previous one.
  void forget_saved();
  void note_saved(const std::string& file);

 private:
  RunDocument& add(RunDocument one);
  OpenRun row_of(const RunDocument& one) const;

  std::list<RunDocument> documents_;  // a list, so that opening a run moves no other
  RunDocument* current_ = nullptr;
  RunId previous_ = 0;
  RunId last_id_ = 0;
  std::vector<OpenRun> announced_;  // as of the last take_change()
};

// A document for a run that starts out unedited.
RunDocument unedited_document(std::unique_ptr<course::FileSession> run, RunOrigin origin = {});
RunDocument new_cluster_document();
// Whether the run has work that is neither in a file nor in a lab's record.
bool is_edited(const RunDocument& one);
// For autosave: records up to `max_steps` more steps, and returns the run's text once it has caught up. The text is
// empty if the run is too large.
std::optional<std::string> advance_draft(RunDocument& one, std::size_t max_steps);

}  // namespace orrery::gui
