// Scoresheet collects what the runs of a lab have shown, and turns that into points. A rule earns its points only if no
// run violated it and its situation was reached. When a bug keeps a run from reaching the situation, the rule is
// reported as not checked, and the bug is reported once, as what it is.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "course/function_grader/submission.h"
#include "course/raft_grader/stages.h"

namespace orrery::course::raft_grader {

// A failure's sentence and the run that shows it.
struct Counterexample {
  SafetyEventKind what = SafetyEventKind::Stopped;
  function_grader::LostRule shown = {};
};

class Scoresheet {
 public:
  explicit Scoresheet(const Stage& stage) : stage_(&stage) {}

  // A rule's first scenario is its main one, which tests the rule's own words. The others test variations.
  void reach(std::string_view rule, bool is_main);
  // `needed` completes the sentence "The grader needed ...".
  void miss(std::string_view rule, const std::string& needed);
  // Of several counterexamples, these three keep the first.
  void violate(std::string_view rule, Counterexample example);
  void block_by_protocol_error(std::string_view rule, Counterexample example);
  void block_by_earlier_lab(std::string_view rule, const Counterexample& example);

  bool is_violated(std::string_view rule) const { return violated_.contains(rule); }
  // Whether further runs cannot earn the rule's points.
  bool is_lost(std::string_view rule) const;
  bool has_failure() const;
  const std::map<std::string_view, std::string>& misses() const { return missed_; }

  function_grader::CodeGrade total() const;
  // requires: the rule has not earned its points
  function_grader::LostRule reason_for(std::string_view rule) const;

 private:
  bool is_earned(std::string_view rule) const;
  bool is_due_to_protocol_error(std::string_view rule) const;

  // The keys are names in the stage's tables.
  const Stage* stage_;
  std::set<std::string_view> reached_;
  std::set<std::string_view> main_reached_;
  std::map<std::string_view, std::string> missed_;
  std::map<std::string_view, Counterexample> violated_;
  std::optional<Counterexample> protocol_error_;
  std::set<std::string_view> blocked_by_protocol_;
  std::map<std::string_view, Counterexample> blocked_by_lab_;
};

}  // namespace orrery::course::raft_grader
