// PageSession adapts the shared Controller to the web app. It collects console lines and deferred work until
// the current request is answered, asks the page whether long work may continue, and holds what only the page's
// panels need.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "gui/scene/actions/form_memory.h"
#include "gui/scene/base/view_state.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/controller.h"
#include "gui/session/panel_placement.h"

namespace orrery::browser {

struct PageLine {
  gui::LineKind kind = gui::LineKind::Output;
  std::string text;
};

class PageSession : public gui::Controller {
 public:
  PageSession();

  using Controller::lesson;
  using Controller::progress_callback;

  // A worker has no event loop of its own, so deferred work runs before each answer.
  void run_deferred();
  // Returns the lines printed since the last call.
  std::vector<PageLine> take_lines();

  // Returns the files that `save` has written since the last call, for the page to download.
  std::vector<std::string> take_saved_files() { return std::exchange(saved_files_, {}); }

  // The filter, zoom and scroll position of the panel with this name.
  scene::ViewState& view_state(const std::string& panel) { return view_states_[panel]; }
  scene::SourceWorkspace& source() {
    source_.follow_headline(narrator().headline_source_step());
    return source_;
  }
  scene::FormMemory& form_memory() { return form_memory_; }
  gui::LargeView& large_view() { return large_view_; }

 private:
  void print(gui::LineKind kind, const std::string& text) override;
  void notify(Change change) override;
  void defer(std::function<void()> task) override { deferred_.push_back(std::move(task)); }
  void report_progress(std::uint64_t done, std::uint64_t all) override;
  void saved_to(const std::string& file) override { saved_files_.push_back(file); }
  // The browser is the sandbox: files exist only in the page's memory, and the only program is the user's own.
  orrery::course::Capabilities capabilities() override {
    return orrery::course::Capabilities::all();
  }
  Result<std::string> listen(const script::Listen& command, script::Interpreter& run) override;

  std::deque<std::function<void()>> deferred_;
  std::deque<PageLine> lines_;
  std::vector<std::string> saved_files_;
  std::map<std::string, scene::ViewState> view_states_;
  scene::SourceWorkspace source_;
  scene::FormMemory form_memory_;
  gui::LargeView large_view_;
  std::uint64_t viewed_run_ = 0;  // runs() when view_states_ was last reset
};

}  // namespace orrery::browser
