// Describes the safety rules that can be switched off, and reads and writes their names. Like the bug switches, a
// member's omitted rules are part of its plan and are resolved into its Behavior. Unlike a bug, an omitted rule was
// never in an etcd release, and it can be switched while the member runs.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/safety_rule_set.h"

namespace orrery::server {

struct SafetyRuleRow {
  SafetyRule rule = {};
  std::string_view name;         // "commit_own_term"; saved runs store it
  std::string_view area;         // "Log replication"
  std::string_view title;        // "Commit own term only"
  std::string_view consequence;  // what goes wrong without it, in one sentence
  std::string_view reference;    // a section of the paper, an etcd issue or etcd's source
  std::string_view invariant;    // the one that its counterexample violates
};

// The rows of one area are adjacent.
std::span<const SafetyRuleRow> safety_rule_table();
const SafetyRuleRow& row_of(SafetyRule rule);

// Errors: an unknown name, with the nearest one.
Result<SafetyRule> parse_safety_rule(std::string_view name);

// Reads a list such as "commit_own_term,persist_vote@n2", in which a rule without a member applies to all. Returns
// one set per member, or none if the list is empty. Errors: an unknown rule or member.
Result<std::vector<SafetyRuleSet>> parse_omitted_rules(std::string_view list,
                                                       std::uint32_t members);
// The inverse of parse_omitted_rules.
std::string omitted_rules_text(std::span<const SafetyRuleSet> members);

}  // namespace orrery::server
