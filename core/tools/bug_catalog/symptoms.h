// Matches a user's symptoms against etcd's known bugs through six optional questions. A bug remains a candidate
// unless an answer contradicts its preconditions (auth, a compaction, a restart, several members) or its affected
// releases.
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

namespace orrery::bug_catalog {

enum class Symptom : std::uint8_t {
  Differ,
  Lost,
  Back,
  Watch,
  Stale,
  Lease,
  Stops,
  Stuck,
  Members,
  Alarm,
};

struct SymptomRow {
  Symptom symptom = {};
  std::string_view name;   // "differ"
  std::string_view words;  // what is seen, in a sentence
};

std::span<const SymptomRow> symptom_table();
// By its name, or its number in the table from 1 on. Errors: WrongUse, listing them.
Result<Symptom> parse_symptom(std::string_view word);

// The questions to ask, the most informative first.
inline constexpr std::array kComplaintQuestions{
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
  std::optional<bool> alone = {};  // one member
};

struct SuspectedBug {
  const server::BugRow* row = nullptr;
  std::string script;  // a path; empty = none is at hand
};

// Errors: a release that is none of 3.4 to 3.7.
Result<std::vector<SuspectedBug>> suspects_of(const SymptomAnswers& complaint);

// The museum's scripts beside the labs.
std::string museum_folder();

}  // namespace orrery::bug_catalog
