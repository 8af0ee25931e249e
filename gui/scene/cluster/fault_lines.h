// Lists what is wrong with a cluster right now, each fault with the command that ends it.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

struct FaultLine {
  std::string description;
  std::string button;  // empty if no single command repairs it
  std::string command;
  std::string brief = {};        // replaces a description that does not fit
  bool is_always_brief = false;  // only the tooltip has the description
};

std::vector<FaultLine> fault_lines(const Scene& scene);

}  // namespace orrery::scene
