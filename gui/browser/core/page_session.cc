#include "gui/browser/core/page_session.h"

#include <utility>

#include "gui/session/panel_scene.h"

namespace orrery::browser {

extern "C" {
// Returns 0 once the user has pressed Stop. The arguments are doubles because JavaScript's numbers are.
__attribute__((import_module("page"), import_name("goes_on"))) int page_goes_on(double done,
                                                                                double all);
}

// The class server stores a student's requests and replays them, so each request must keep going as far as it
// always has.
PageSession::PageSession()
    : Controller({.confirms_skipping_task = false,
                  .undo_reopens_last_run = false,
                  .pauses_after_taskless_part = true}) {
  narrator().set_detail(scene::StepGranularity::Student);
  lab_player().keep_records();
}

void PageSession::run_deferred() {
  while (!deferred_.empty()) {
    const std::function<void()> task = std::move(deferred_.front());
    deferred_.pop_front();
    task();
  }
}

std::vector<PageLine> PageSession::take_lines() {
  std::deque<PageLine> lines = std::exchange(lines_, {});
  return {std::make_move_iterator(lines.begin()), std::make_move_iterator(lines.end())};
}

void PageSession::print(gui::LineKind kind, const std::string& text) {
  constexpr std::size_t kMaxLines = 2'000;  // as many as the page's console keeps
  if (lines_.size() == kMaxLines) lines_.pop_front();
  lines_.push_back({kind, text});
}

void PageSession::notify(Change change) {
  if (change != Change::Cursor) return;
  const bool is_new_run = std::exchange(viewed_run_, runs()) != runs();
  for (auto& [panel, state] : view_states_)
    scene::apply_view_action(state, is_new_run ? "reset" : gui::action_after_move(*this, panel));
}

void PageSession::report_progress(std::uint64_t done, std::uint64_t all) {
  if (page_goes_on(static_cast<double>(done), static_cast<double>(all)) == 0) stop();
}

Result<std::string> PageSession::listen(const script::Listen& /*command*/,
                                        script::Interpreter& /*run*/) {
  return fail(Errc::Unsupported,
              "the web app cannot listen for etcd clients; use orrery-gui or orrery serve");
}

}  // namespace orrery::browser
