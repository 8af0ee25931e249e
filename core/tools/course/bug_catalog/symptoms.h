// Matches a user's symptoms against etcd's known bugs through six optional questions. A bug remains a candidate
// unless an answer contradicts its preconditions (auth, a compaction, a restart, several members) or its affected
// releases. A bug of an earlier release remains one if its damage outlasts an upgrade.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "compat/bug_switches.h"
#include "course/bug_catalog/log_clues.h"

namespace orrery::bug_catalog {

using server::Symptom;

struct SymptomRow {
  Symptom symptom = {};
  std::string_view name;         // as typed on the command line: "differ"
  std::string_view description;  // a sentence that describes the symptom
};

std::span<const SymptomRow> symptom_table();
// Accepts a symptom's name or its number, counted from 1. Errors: InvalidArgument, listing the symptoms.
Result<Symptom> parse_symptom(std::string_view word);

// The questions to ask, the most informative first.
inline constexpr std::array kSymptomQuestions{
    "What symptom do you see?",
    "Which release of etcd?",
    "How many members does the cluster have?",
    "Did a member restart or crash before the problem began?",
    "Is authentication on?",
    "Is the store compacted periodically? Kubernetes does this."};

// The user's answers. An empty field means unknown.
struct SymptomAnswers {
  std::optional<Symptom> seen = {};
  std::string release = {};  // "v3.5.9"; empty = not known
  std::optional<bool> auth = {};
  std::optional<bool> compacted = {};
  std::optional<bool> restarted = {};
  std::optional<bool> alone = {};     // whether the cluster has a single member
  std::optional<bool> upgraded = {};  // whether its data was written by an earlier release
  LogClues log = {};
};

struct SuspectedBug {
  const server::BugRow* row = nullptr;
  std::string script;         // the path of a script that triggers it; empty = none
  bool is_inherited = false;  // only earlier releases have it
  bool is_in_log = false;     // the log has a message that it causes
};

// Returns the bugs that fit the answers: those in the log first, and inherited ones last.
// Errors: a release outside 3.4 to 3.7.
Result<std::vector<SuspectedBug>> suspects_of(const SymptomAnswers& answers);

}  // namespace orrery::bug_catalog
