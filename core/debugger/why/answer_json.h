// Writes an answer as JSON. docs/reference/why.md lists the keys.
#pragma once

#include "base/json.h"
#include "why/answer.h"

namespace orrery::explain {

// The keys stay in the order in which a reader needs them.
using AnswerJson = nlohmann::ordered_json;

class ScenarioReplays;

// The identities of the facts take a walk through the run. The scenario may be null.
AnswerJson json_of(const WhyAnswer& answer, const sim::Timeline& timeline,
                   const ScenarioReplays* scenario);
// On one line, with U+FFFD in the place of invalid UTF-8.
std::string json_line(const AnswerJson& value);

}  // namespace orrery::explain
