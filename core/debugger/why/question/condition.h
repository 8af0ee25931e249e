// WhyCondition is an expression of the script language as Why? needs it. The language is in a higher layer, which
// builds one for the cursor of a run (script/console/debugger/question_reading.h).
//   in: condition.cc
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "why/question/question.h"

namespace orrery::explain {

// A comparison or term that decides the condition.
struct ConditionPart {
  std::string values;  // "n2.applied is 5, and n1.applied is 7"
  // The things that may be behind them, the likeliest first. The run may lack some.
  std::vector<WhyTopic> behind;
};

struct WhyCondition {
  std::string text;
  bool is_true = false;
  bool is_as_expected = false;  // the user asked why it is false and it is true, or the reverse
  std::vector<ConditionPart> parts;
  // Its value in another world. It is empty if a replay does not have what the condition reads.
  std::function<Result<bool>(const sim::World&)> value_in;
};

Result<WhyQuestion> question_about_condition(const sim::Timeline& timeline,
                                             const ConditionTopic& topic);

// The check of a ConditionFalseOutcome.
OutcomeCheck check_condition(const ConditionTopic& topic, const sim::World& world);

}  // namespace orrery::explain
