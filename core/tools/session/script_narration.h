// Collects what a script says, asks and marks while it plays, so that a shared page can tell its story.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "session/script_player.h"

namespace orrery::course {

class ScriptNarration {
 public:
  // `run` is as the scene has left it.
  void add(const LabScene& scene, const script::Interpreter& run);
  // A section for the page. Empty if the script has no narration.
  std::string html() const;

 private:
  struct Passage {
    std::size_t step = 0;
    std::string words;
    bool is_answer = false;
  };

  std::vector<Passage> passages_;
  std::uint64_t timelines_ = 0;
};

}  // namespace orrery::course
