// FrontEnd is what the Qt application and the web app each supply to the controller: output, notifications, scheduling
// and access to the host.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "gui/session/status_text.h"
#include "session/file_session.h"

namespace orrery::gui {

class FrontEnd {
 public:
  enum class Change : std::uint8_t {
    Cursor,
    History,
    Console,
    Selection,
    Lab,
    Explanation,  // the explainer or the scenario's panels have something else to show
    Runs,         // the list of open runs has changed
    Preview,      // the beginning of a long script stands in for it while it opens

    WorkBegan,  // a command or other long work starts
    WorkEnded,  // its results have not been announced yet
  };

  // The few ways in which the front ends are meant to behave differently.
  struct Policy {
    bool confirms_skipping_task = true;  // Continue must be pressed twice at an unfinished task
    bool undo_reopens_last_run = true;
    bool pauses_after_taskless_part = false;  // instead of going straight on to the next part
  };

  explicit FrontEnd(Policy policy) : policy_(policy) {}
  FrontEnd(const FrontEnd&) = delete;
  FrontEnd& operator=(const FrontEnd&) = delete;
  virtual ~FrontEnd() = default;

  const Policy& policy() const { return policy_; }

  virtual void print(LineKind kind, const std::string& description) = 0;
  virtual void notify(Change change) = 0;
  // Runs `task` once the current action has returned.
  virtual void defer(std::function<void()> task) = 0;
  // Called often during long work, between two steps. The front end may repaint or call stop(). `all` may be 0.
  virtual void report_progress(std::uint64_t done, std::uint64_t all) = 0;
  virtual void add_to_history(const std::string& /*line*/) {}
  virtual void saved_to(const std::string& /*file*/) {}
  // The permissions of the user's commands. An opened script or lab gets the subset that for_opened_file() allows.
  virtual course::Capabilities capabilities() { return course::Capabilities::of_user(); }
  // The API server for external clients. listen() returns what to print, and poll_clients() a line for each request.
  virtual Result<std::string> listen(const script::Listen& command, script::Interpreter& run) = 0;
  virtual std::vector<std::string> poll_clients(script::Interpreter& /*run*/) { return {}; }
  virtual void stop_listening(script::Interpreter& /*run*/) {}

 private:
  Policy policy_;
};

}  // namespace orrery::gui
