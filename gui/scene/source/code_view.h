// Draws the views of the Source layout that show a step's code: its calls, one file with the values and breakpoints of
// its lines, and the variables after one line.
//   in: code_view.cc, code_heading.cc, stack_view.cc, calls_view.cc, place_list_view.cc,
//       values_view.cc, function_call_view.cc
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "debugger/lines/execution_counts.h"
#include "debugger/lines/line_debugger.h"
#include "debugger/plain_code/plain_code.h"
#include "debugger/plain_code/source_tokens.h"
#include "debugger/source/source_lookup.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/source/line_navigator.h"
#include "script/console/interpreter.h"

namespace orrery::scene {

// A line that is to blame: the test of a bug's switch, or of a safety rule that is off.
struct FaultyLineMark {
  debugger::SourcePlace place = {};  // its file is null if no line is marked
  std::string label = {};            // "the bug"
  std::string values = {};           // of the execution that did the damage
  std::string caption = {};          // the etcd issue and the releases that have it
};

struct CodeModel {
  const script::Interpreter& run;
  const debugger::LineDebugger& debugger;  // of the headline's step
  const debugger::ExecutionCounts& counts;
  debugger::SourcePlace shown;  // its file is null if there is nothing to show
  std::string notice = {};      // why the last action did nothing
  std::string came_from = {};   // the place that the action `return` leads back to
  FaultyLineMark faulty = {};
  std::size_t call = 0;                  // which call of a student's function is shown
  std::string sentence = {};             // about the shown line, or the move that led to it
  std::vector<std::string> offers = {};  // what the current line hands on, and to whom
  std::string followed = {};             // "the put"
  std::vector<debugger::SourcePlace> candidates =
      {};                  // if there are any, they are listed in place of the code
  bool is_of_step = true;  // false at the line of a goroutine that waits

  const debugger::StepTrace& trace() const { return debugger.trace().step(); }
  bool shows_exercise() const {
    return shown.file != nullptr && shown.file == run.exercise_file().get();
  }
  bool shows_student_file() const {
    return shows_exercise() && run.world().config().function != nullptr;
  }
  // The member whose switches decide what is folded: the one that took the step, or else the first.
  std::uint32_t folded_member() const { return std::max(trace().member, 1U); }
};

// The fold that shows the file as it is written. The fold of a switch is named FILE:LINE.
inline constexpr const char* kAsWritten = "as-written";

// Its view actions are `line over|into|out|back|follow|follow-back`, `line into N`, `stop N`, `open FILE:LINE`,
// `define LINE NAME`, `return`, `execution previous|next FILE:LINE` and `choose-rule NAME`.
Picture draw_code(const CodeModel& model, const Scene& scene);
// Whether this token names a function, a type or a constant, whose definition can be looked up.
bool leads_to_definition(std::span<const plain_code::SourceToken> tokens, std::size_t at);
// These two return the bottom of what they have drawn. The view action `call N` shows another call of the step.
double draw_code_heading(Canvas& canvas, const CodeModel& model, const Scene& scene);
double draw_function_call(Canvas& canvas, const CodeModel& model, const Scene& scene, double top);
void draw_place_list(Canvas& canvas, const Rect& area,
                     std::span<const debugger::SourcePlace> places, const Scene& scene);
// The stack of the line `top`. A click on a frame gives `frame STEP STOP`.
Picture draw_stack(const script::Interpreter& run, debugger::LinePoint top, const Scene& scene);
// A click on a call gives `enter N`, where N is its first stop. Its folds are named `call:N` and `more:N`.
Picture draw_calls(const CodeModel& model, const LineNavigator& lines, const Scene& scene);
// A click on a value gives `origin PATH`, and one on a struct's name `toggle PATH`.
Picture draw_values(const CodeModel& model, const Scene& scene);

// For example "replication.cc:237".
std::string place_text(const debugger::SourcePlace& place);

}  // namespace orrery::scene
