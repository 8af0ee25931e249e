// Declares what embed_rules.cmake copies from the source tree into the program. Use it through rule_catalog.h.
//   in: embedded_rules.cc, which is generated in the build folder
#pragma once

#include <span>
#include <string_view>

#include "script/rule_catalog/rule_catalog.h"

namespace orrery::rule_catalog {

struct EmbeddedLine {
  SafetyRule rule = {};
  RuleLocation where;
};

struct EmbeddedScript {
  std::string_view name;  // of the rule
  std::string_view text;
};

std::span<const EmbeddedLine> embedded_lines();
std::span<const EmbeddedScript> embedded_scripts();

}  // namespace orrery::rule_catalog
