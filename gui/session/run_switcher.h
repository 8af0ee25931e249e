// RunSwitcher makes another of the open runs current, and follows a command that replaces the current run's world.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "gui/session/run_list.h"

namespace orrery::gui {

class Controller;

class RunSwitcher {
 public:
  RunSwitcher(Controller& host, RunList& runs) : host_(host), runs_(runs) {}

  std::vector<OpenRun> open_runs() const { return runs_.rows(); }
  OpenRun current_run() const { return runs_.current_row(); }
  // Tells runs of one name apart: "3 members, 1,204 steps, last: put a 1". requires: the run is open
  std::string describe_run(RunId id);
  // Opens a run beside the current one.
  void begin(RunDocument next);
  bool switch_run(RunId id);
  // Refuses an edited run unless told to discard it. Closing the last run leaves an empty cluster.
  bool close_run(RunId id, Unsaved unsaved = Unsaved::Keep);
  // Notifies the front end if open_runs() has changed.
  void announce_runs();
  // Keeps a student's own steps open as a run, when a lab is about to replace them.
  void keep_lab_work(const course::FileSession& run);

  // -- A command such as `cluster` or `load`. `is_clicked` says that it comes from a button or a form.
  // These two surround the command, to notice whether it replaces the world.
  void begin_command();
  void end_command();
  // Whether the command has replaced the run with one that is no part of a lab.
  bool opens_own_run(const script::Command& command, bool is_clicked) const;
  // Gives the replaced world and the new one a run each. Returns true if another run has become current.
  bool separate_replaced(const script::Command& command, bool is_clicked);
  void show_edited_function();

 private:
  void leave_run();
  void enter_run();
  void return_to_run();
  void keep_replaced(const script::DebuggedRun& replaced);

  Controller& host_;
  RunList& runs_;
  std::unique_ptr<course::FileSession> replaced_;  // the run that the running command has replaced
};

}  // namespace orrery::gui
