// Checks the handlers of a student's Raft against the rules of the paper's Figure 2. The harm, such as two entries at
// one index, often shows several elections after the handler that broke a rule. The checks rely on what a program
// reports about itself, which can be late or wrong, so they only explain a failure and never are one.
//   in: handler_facts.cc, handler_rules_elections.cc, handler_rules_log.cc, handler_rules_clients.cc
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "why/handler_history.h"
#include "why/question/link.h"

namespace orrery::explain {

// Empty if the rule holds. Otherwise the first link is the mistake, and the others are the handlers that show it.
using HandlerLinks = std::vector<WhyLink>;
// `now` is the handler in which a broken rule becomes evident, and `before` the member's previous one.
using HandlerRule = HandlerLinks (*)(const HandlerHistory& history, const HandlerRun& before,
                                     const HandlerRun& now);

std::span<const HandlerRule> election_rules();
std::span<const HandlerRule> log_rules();
std::span<const HandlerRule> client_rules();
// A program can break these for a long time without harm, so they explain only what the others do not.
std::span<const HandlerRule> liveness_rules();

// The handler after which a member, whose last handler this is, was left without a timer.
HandlerLinks missing_timer(const HandlerHistory& history, const HandlerRun& last);
// Where the member that ran this handler got its state machine from: a snapshot, or a request that it applied twice.
HandlerLinks state_machine_origins(const HandlerHistory& history, const HandlerRun& now);

// The fact that the handler's member did something. `other` is the {m} of its words. If `subject` is a field of `show`
// or an effect, it chooses the link's source line.
WhyLink handler_link(const HandlerRun& run, std::string_view subject, narration::WordedFact fact,
                     std::uint32_t other = 0);

// A part of a member's state, with two patterns for the same operands.
struct LostState {
  std::string_view subject;
  std::string_view change;  // "{n} enters term {term}"
  std::string_view name;    // "its term {term}"
  narration::Operands operands;
  std::uint32_t other = 0;
};

// State is gone after a restart. Blames the handler that set it if that did not get it to the disk, else the start.
HandlerLinks lost_in_restart(const HandlerRun& setter, const HandlerRun& start,
                             const LostState& lost);

}  // namespace orrery::explain
