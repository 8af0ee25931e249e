// Draws the two views of the Source layout that show a step's code: the functions that it went through, and one
// file with the outcomes, counts and breakpoints of its traced lines.
//   in: code_view.cc, step_functions_view.cc, function_call_view.cc
#pragma once

#include <string>

#include "gui/scene/base/canvas.h"
#include "gui/scene/base/scroll_list.h"
#include "script/console/debugger/execution_counts.h"
#include "script/console/debugger/step_trace.h"
#include "script/console/interpreter.h"

namespace orrery::scene {

// A line that is to blame: the test of a bug's switch, or of a safety rule that is off.
struct FaultyLineMark {
  script::SourcePlace place = {};  // its file is null if no line is marked
  std::string label = {};          // "the bug"
  std::string values = {};         // of the execution that did the damage
  std::string caption = {};        // the etcd issue and the releases that have it
};

struct CodeModel {
  const script::Interpreter& run;
  const script::StepTrace& trace;  // of the step that led to the cursor
  const script::ExecutionCounts& counts;
  const sim::World& before_step;
  script::SourcePlace shown;  // its file is null if there is nothing to show
  std::string lookup_error = {};
  FaultyLineMark faulty = {};
  std::size_t call = 0;  // which of the trace's calls is shown

  bool shows_exercise() const {
    return shown.file != nullptr && shown.file == run.exercise_file().get();
  }
  bool shows_student_file() const {
    return shows_exercise() && run.world().config().function != nullptr;
  }
};

Picture draw_code(const CodeModel& model, const Scene& scene);
// Returns the bottom of what it has drawn. The view action `call N` shows another call of the step.
double draw_function_call(Canvas& canvas, const CodeModel& model, const Scene& scene, double top);
// A click on a function gives the view action `open FILE:LINE`.
Picture draw_step_functions(const CodeModel& model, const Scene& scene);

// For example "commit.cc:19".
std::string place_text(const script::SourcePlace& place);

}  // namespace orrery::scene
