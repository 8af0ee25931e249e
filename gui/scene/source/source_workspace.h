// SourceWorkspace is the state that the panels of the Source layout share: the line and the rule that they
// show, their scroll positions, and the playback of a counterexample. It uses no toolkit. A front end draws each panel
// with draw(), passes every view action to apply(), runs the command that comes back, and redraws them all.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/base/scene.h"
#include "script/console/interpreter.h"

namespace orrery::scene {

struct SourcePanelRow {
  const char* name;
  const char* title;
};

inline constexpr std::array kSourcePanels{SourcePanelRow{"stack", "Stack"},
                                          SourcePanelRow{"step-functions", "Calls"},
                                          SourcePanelRow{"source", "Source"},
                                          SourcePanelRow{"safety-rules", "Safety rules"},
                                          SourcePanelRow{"counterexample", "Without this rule"},
                                          SourcePanelRow{"variables", "Variables"},
                                          SourcePanelRow{"event", "Event"},
                                          SourcePanelRow{"goroutines", "Goroutines"}};

// While a story plays, the front end applies the action "tick" at this interval.
inline constexpr int kStoryTickMillis = 1'400;

class SourceWorkspace {
 public:
  SourceWorkspace();
  ~SourceWorkspace();

  // After a command of many steps, the headline reports the one that mattered. The code is then that step's, and not
  // the last one's. A front end calls this before the two functions below.
  void follow_headline(std::size_t step);

  // `run_number` changes whenever another run replaces this one.
  // requires: the panel is one of kSourcePanels
  Picture draw(std::string_view panel, const script::Interpreter& run, std::uint64_t run_number,
               Scene scene);
  // Returns a console command to run, or nothing. Unknown actions change nothing.
  std::string apply(std::string_view panel, std::string_view action, const script::Interpreter& run,
                    std::uint64_t run_number);

  // The panels that the last action needs on screen, which the front end then shows. Each is returned once.
  std::vector<std::string> take_needed_panels();

  // Whether the action `return` leads anywhere.
  bool has_way_back() const;
  bool is_playing() const;
  // Whether the code panel has more steps to count, which it does each time that it is drawn.
  bool is_counting() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

// The link from a step's sentence to its code.
struct SourceLink {
  std::string
      text;  // "replication.cc:237" or "breakpoint: replication.cc:237 is false"; empty if no code ran
  std::string tooltip = {};
  std::string path = {};  // of the file, if it is one of Orrery's
};

// For the step at the cursor, or for an earlier `step` that the headline reports instead.
SourceLink source_link(const script::Interpreter& run);
SourceLink source_link(const script::Interpreter& run, std::size_t step);
// For a link of Why?, which names its own line. `path` is relative to core/.
SourceLink source_link(const script::Interpreter& run, std::string_view path, unsigned line);

}  // namespace orrery::scene
