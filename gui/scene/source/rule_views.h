// Draws the two views of the Source layout that are about safety rules: the list with a switch for each, and the
// counterexample of the chosen one.
//   in: rule_list_view.cc, counterexample_view.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "compat/safety_rule_table.h"
#include "gui/scene/base/canvas.h"
#include "script/console/debugger/counterexample_run.h"

namespace orrery::scene {

struct RuleModel {
  const script::Interpreter& run;
  const server::SafetyRuleRow& chosen;
  std::uint32_t member = 0;  // whom the switches are for; 0 means all
  // The chosen rule's counterexample with the rule off.
  const Result<script::CounterexampleRun>& counterexample;
  // If the current run is that counterexample: the state of the rule in it, and the run with its story.
  std::optional<rule_catalog::RuleState> loaded_state = {};
  const script::CounterexampleRun* loaded = nullptr;
  bool is_playing = false;
};

// Its view actions are `rule NAME FIRST_ROW` and `member N`.
Picture draw_rule_list(const RuleModel& model, const Scene& scene);
// Its view actions are `play`, `play on`, `pause` and `search`.
Picture draw_counterexample(const RuleModel& model, const Scene& scene);

// Whether the rule is off on the model's member, or on any member if it has none.
bool is_rule_off(const RuleModel& model, SafetyRule rule);
// The command that flips a rule's switch. In the rule's own counterexample it replays the story the other way and stays
// at the same step, because a branch from here would lose the crashes that are still to come.
std::string switch_command(const RuleModel& model, const server::SafetyRuleRow& row);

}  // namespace orrery::scene
