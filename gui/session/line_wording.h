// LineWording words a line of a scenario as the user meant it, where Orrery wrote the command for them: a fault from
// the map, a wait that Step made, a password's hash.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "script/scenario/line_result.h"

namespace orrery::gui {

// The words for a `when` that struck at position `at`. Empty if it waited for a condition, which the user has written.
std::string fired_fault_words(const scenario::UserLine& line, sim::Timeline timeline,
                              std::size_t at);

class LineWording {
 public:
  struct Words {
    std::string text;
    bool is_sentence = false;  // otherwise it is still a command
  };

  Words of(const scenario::UserLine& line, const scenario::WitnessedRun& run,
           const sim::Timeline& timeline);
  // Call it when the lines have other steps.
  void forget() { faults_.clear(); }

 private:
  // By the line's text and the fault's step. Wording one replays a part of the run.
  std::map<std::pair<std::string, std::size_t>, std::string> faults_;
};

}  // namespace orrery::gui
