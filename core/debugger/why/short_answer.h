// Words the short answer once the replays are done: one or two sentences about the mechanism, without steps or lines.
#pragma once

#include <string>
#include <string_view>

#include "why/answer.h"
#include "why/answer_chain.h"

namespace orrery::explain {

// "On n1, the compaction at 7 removed ...", "n3 panics: ...". `world` gives the names.
std::string violation_fact(const Violation& what, const sim::World& world);

// A period inside quotes belongs to a user's key, value or command, and ends no sentence.
std::string_view first_sentence_of(std::string_view some);

// `world` is the one at the question's position.
std::string tested_short_answer(const WhyAnswer& untested, const CauseFindings& findings,
                                const sim::World& world);

}  // namespace orrery::explain
