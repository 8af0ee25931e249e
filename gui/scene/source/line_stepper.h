// LineStepper connects the Source layout's buttons with the run's LineSession, which the console moves too.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "gui/scene/source/code_view.h"

namespace orrery::scene {

class LineStepper {
 public:
  // Shows the line that the session has moved to, or else tells the session which line is shown.
  void agree(const script::Interpreter& run, LineNavigator& lines);
  // Adds what the code panel says about stepping.
  void complete(CodeModel& model, const LineNavigator& lines, const Scene& scene);

  // These return the command that brings the run to the line, if it needs one. `words` follow the verb `line`.
  std::string step(const script::Interpreter& run, std::span<const std::string_view> words);
  std::string go_to_frame(const script::Interpreter& run, debugger::LinePoint frame);

  // A click on a frame leaves the stack as it is.
  bool holds_stack(const script::Interpreter& run) const {
    return frame_ && frame_ == run.lines().cursor();
  }
  // For a goroutine that the user has switched to, it is the last line that this ran.
  debugger::LinePoint top_of_stack(const script::Interpreter& run) const;

 private:
  std::uint64_t moves_ = 0;  // of the session, as last shown
  std::optional<debugger::LinePoint> frame_;
  debugger::LinePoint top_;
  // As `follow` names them: the selected request, entry or watcher, and the last one that it was given.
  std::string selected_;
  std::string given_;
};

// For the view action `goroutine`. Returns false if there is no such goroutine.
bool show_goroutine(const script::Interpreter& run, std::span<const std::string_view> words,
                    LineNavigator& lines);

}  // namespace orrery::scene
