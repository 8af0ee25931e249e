#include "compat/release_behavior.h"

#include <string>

#include "compat/safety_rule_table.h"

namespace orrery::server {
namespace {

datadir::StorageVersion entry_format_of(Version line) {
  if (line == Version::V3_4) return datadir::StorageVersion::V3_4;
  return line == Version::V3_5 ? datadir::StorageVersion::V3_5 : datadir::StorageVersion::V3_6;
}

// Turns an enumerator into the name that users type: "CommitOwnTerm" into "commit_own_term".
std::string snake_case_of(std::string_view enumerator) {
  std::string out;
  for (const char letter : enumerator) {
    const bool is_upper = letter >= 'A' && letter <= 'Z';
    if (is_upper && !out.empty()) out += '_';
    out += is_upper ? static_cast<char>(letter - 'A' + 'a') : letter;
  }
  return out;
}

template <class Row>
const Row* row_named(std::span<const Row> table, std::string_view name) {
  for (const Row& row : table) {
    if (row.name == name) return &row;
  }
  return nullptr;
}

}  // namespace

Behavior resolve_behavior(const Release& release, const BugSet& bugs, SafetyRuleSet omitted_rules) {
  ChangeSet changes;
  for (const ChangeRow& row : change_table()) {
    changes.set(row.change, release_does(release, row.change));
  }
  CorrectionSet corrections;
  for (const CorrectionRow& row : correction_table()) corrections.add(row.correction);
  return {.bugs = bugs,
          .changes = changes,
          .corrections = corrections,
          .omitted_rules = omitted_rules,
          .version_numbers = {3, 4 + static_cast<int>(release.line)},
          .entry_format = entry_format_of(release.line),
          .default_snapshot_count = release.line >= Version::V3_6 ? 10'000U : 100'000U,
          .frees_finished_lanes = true};
}

std::optional<SwitchState> find_switch(const Behavior& behavior, std::string_view name) {
  const std::size_t colons = name.find("::");
  if (colons == std::string_view::npos) return std::nullopt;
  const std::string_view kind = name.substr(0, colons);
  const std::string_view enumerator = name.substr(colons + 2);
  if (kind == "Bug") {
    const BugRow* row = row_named(bug_table(), snake_case_of(enumerator));
    if (row != nullptr) return SwitchState{behavior.has_bug(row->bug), row->sentence, row->issue};
  } else if (kind == "Change") {
    const ChangeRow* row = row_named(change_table(), enumerator);
    if (row == nullptr) return std::nullopt;
    return SwitchState{behavior.release_does(row->change), row->sentence, row->source};
  } else if (kind == "Correction") {
    const CorrectionRow* row = row_named(correction_table(), enumerator);
    if (row == nullptr) return std::nullopt;
    return SwitchState{behavior.has_correction(row->correction), row->sentence, row->source};
  } else if (kind == "SafetyRule") {
    const SafetyRuleRow* row = row_named(safety_rule_table(), snake_case_of(enumerator));
    if (row == nullptr) return std::nullopt;
    return SwitchState{!behavior.omitted_rules.has(row->rule), row->title, row->reference};
  }
  return std::nullopt;
}

}  // namespace orrery::server
