// Draws the panels that show a member's own program in place of Orrery's Raft: its source, variables, event and disk.
//   in: program_code_view.cc, program_event_view.cc, program_goroutines_view.cc, program_state_views.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "gui/scene/program/value_tree.h"
#include "script/console/debugger/program_source.h"
#include "script/console/interpreter.h"

namespace orrery::scene {

// The event that the step at the cursor delivered to a program, or that the program handled in it.
struct ProgramStep {
  std::uint32_t member = 0;  // 0 if the step did neither
  std::string event = {};
  bool is_handled = false;
  std::string reply = {};
  script::EventTrace trace = {};
};

// Where the message of an event came from.
struct MessageOrigin {
  std::size_t position = 0;  // of the step that sent it; 0 if the event is no message
  Nanos delay = {};
};

struct ProgramCodeModel {
  const script::Interpreter& run;
  const ProgramStep& step;
  const script::ProgramSources& sources;
  script::ProgramPlace shown;
  std::string error;  // of the last lookup, or why the program cannot be traced
};

Picture draw_program_code(const ProgramCodeModel& model, const Scene& scene);
// A click on a function gives the view action `open FILE:LINE`.
Picture draw_program_functions(const ProgramCodeModel& model, const Scene& scene);
Picture draw_program_event(const ProgramStep& step, const MessageOrigin& origin,
                           const Scene& scene);
// Below the tree, it offers to pin the selected value, to break on it and to go to its last change.
Picture draw_program_variables(const script::Interpreter& run, std::uint32_t active_member,
                               const ValueCell& selected, const Scene& scene);
// The active member comes first. A click on a goroutine gives the view action `open FILE:LINE`.
Picture draw_program_goroutines(const script::Interpreter& run, std::uint32_t active_member,
                                const Scene& scene);
// The keys that each member has saved, and the saves that are not yet durable.
Picture draw_program_storage(const Scene& scene);

// A panel that has only a heading and an explanation.
Picture draw_notice(const Scene& scene, const std::string& heading, const std::string& explanation);

}  // namespace orrery::scene
