#include "course/raft_grader/scoresheet.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "course/raft_grader/grade.h"

namespace orrery::course::raft_grader {

void Scoresheet::reach(std::string_view rule, bool is_main) {
  reached_.insert(rule);
  if (is_main) main_reached_.insert(rule);
}

void Scoresheet::miss(std::string_view rule, const std::string& needed) {
  missed_.try_emplace(rule, needed);
}

void Scoresheet::violate(std::string_view rule, Counterexample example) {
  if (!violated_.contains(rule)) violated_[rule] = std::move(example);
}

void Scoresheet::block_by_protocol_error(std::string_view rule, Counterexample example) {
  blocked_by_protocol_.insert(rule);
  // Output that cannot be parsed can cause the other errors, but not the reverse.
  const bool is_cause = protocol_error_ && protocol_error_->what != example.what &&
                        example.what == SafetyEventKind::Malformed;
  if (!protocol_error_ || is_cause) protocol_error_ = std::move(example);
}

void Scoresheet::block_by_earlier_lab(std::string_view rule, const Counterexample& example) {
  const auto is_same = [&](const auto& one) { return one.second.shown == example.shown; };
  const bool is_known = std::ranges::any_of(blocked_by_lab_, is_same);
  blocked_by_lab_.try_emplace(rule, is_known ? Counterexample{} : example);
}

bool Scoresheet::is_lost(std::string_view rule) const {
  return violated_.contains(rule) || blocked_by_protocol_.contains(rule) ||
         blocked_by_lab_.contains(rule);
}

bool Scoresheet::has_failure() const {
  return !violated_.empty() || protocol_error_ || !blocked_by_lab_.empty();
}

// A correct program may avoid the main scenario's situation, as PreVote avoids most split votes. A program with a known
// bug does not get that benefit of the doubt.
bool Scoresheet::is_earned(std::string_view rule) const {
  return !is_lost(rule) && (has_failure() ? main_reached_ : reached_).contains(rule);
}

// After a stray line of output, replies no longer match their events, so no other finding can be trusted.
bool Scoresheet::is_due_to_protocol_error(std::string_view rule) const {
  if (!protocol_error_) return false;
  if (protocol_error_->what == SafetyEventKind::Malformed) return true;
  const auto found = violated_.find(rule);
  if (found != violated_.end()) return found->second.what == SafetyEventKind::Stopped;
  return !blocked_by_lab_.contains(rule);
}

function_grader::LostRule Scoresheet::reason_for(std::string_view rule) const {
  if (is_due_to_protocol_error(rule)) return {.why = std::string(kBlockedByProtocolError)};
  if (is_violated(rule)) return violated_.at(rule).shown;
  if (const auto found = blocked_by_lab_.find(rule); found != blocked_by_lab_.end()) {
    if (!found->second.shown.why.empty()) return found->second.shown;
    return {.why = "Not checked: fix the failure in the earlier lab first."};
  }
  if (const auto found = missed_.find(rule); found != missed_.end()) {
    return {.why =
                text("Not checked: the grader needed {}, but that did not happen in {} attempts.",
                     found->second, kAttempts)};
  }
  return {.why = "Not checked: fix the other failures first."};
}

function_grader::CodeGrade Scoresheet::total() const {
  function_grader::CodeGrade out;
  if (protocol_error_) {
    function_grader::LostRule& lost = out.lost.emplace_back(protocol_error_->shown);
    lost.rule = "Protocol error";
    lost.name = kProtocolError;
    lost.points = 0;
  }
  for (const StageRule& rule : stage_->rules) {
    out.max_points += rule.points;
    if (is_earned(rule.name)) {
      out.points += rule.points;
      continue;
    }
    function_grader::LostRule& lost = out.lost.emplace_back(reason_for(rule.name));
    lost.rule = rule.says;
    lost.name = rule.name;
    lost.points = rule.points;
  }
  std::ranges::stable_partition(out.lost, [](const function_grader::LostRule& one) {
    return one.why != kBlockedByProtocolError;
  });
  return out;
}

}  // namespace orrery::course::raft_grader
