#include "explain/trigger_search.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>

#include "base/text.h"
#include "explain/narration/list_format.h"

namespace orrery::explain {
namespace {

using Candidates = std::set<std::size_t>;  // indexes

Candidates minus(Candidates all, const Candidates& some) {
  for (const std::size_t one : some) all.erase(one);
  return all;
}

std::string without_text(std::string_view name, const OutcomeCheck& check) {
  return text("Without {}, {}.", name, check.clause);
}

class TriggerSearch {
 public:
  TriggerSearch(Trials& trials, const std::vector<Intervention>& candidates)
      : trials_(trials), candidates_(candidates) {
    for (std::size_t i = 0; i < candidates.size(); ++i) all_.insert(i);
  }

  TriggerFindings run(const std::vector<std::size_t>& suspects) {
    const Candidates needed = minimized(first_guess(suspects));
    for (const std::size_t one : needed) judge(one, needed);
    for (const std::size_t one : minus(minus(all_, needed), explained_)) judge_unneeded(one);
    std::ranges::sort(out_.triggers, {}, [](const TestedTrigger& one) { return one.what.step(); });
    return out_;
  }

 private:
  OutcomeCheck with_only(const Candidates& kept) {
    if (trials_.is_pending()) return {};
    RunChange change;
    for (const std::size_t one : minus(all_, kept)) {
      std::ranges::copy(candidates_[one].steps, std::back_inserter(change.omitted));
    }
    std::ranges::sort(change.omitted);
    return trials_.result_of(change);
  }

  Candidates first_guess(const std::vector<std::size_t>& suspects) {
    if (is_same(with_only({}))) return {};
    Candidates suspected;
    for (const std::size_t one : all_) {
      const auto is_its = [&](std::size_t step) { return candidates_[one].has_step(step); };
      if (std::ranges::any_of(suspects, is_its)) suspected.insert(one);
    }
    return is_same(with_only(suspected)) ? suspected : all_;
  }

  // Leaves out groups of this size, the latest first, because their replays are the shortest.
  bool removes_groups(Candidates& kept, std::size_t size) {
    const std::vector<std::size_t> order(kept.rbegin(), kept.rend());
    for (std::size_t at = 0; at < order.size(); at += size) {
      Candidates rest = kept;
      for (std::size_t i = at; i < std::min(at + size, order.size()); ++i) rest.erase(order[i]);
      if (is_same(with_only(rest))) kept = std::move(rest);
    }
    return kept.size() < order.size();
  }

  // requires: the outcome is the same with only `kept`
  Candidates minimized(Candidates kept) {
    for (std::size_t size = kept.size() / 2; size > 1; size /= 2) removes_groups(kept, size);
    while (removes_groups(kept, 1)) {
    }
    // Two harmless faults can undo each other's shift in timing, so that neither can be left out alone.
    if (kept.size() < 3 || !candidates_.front().is_fault) return kept;
    const auto alone =
        std::ranges::find_if(kept, [&](std::size_t one) { return is_same(with_only({one})); });
    return alone == kept.end() ? kept : Candidates{*alone};
  }

  void add_trigger(std::size_t one, std::string test) {
    if (explained_.insert(one).second) out_.triggers.push_back({candidates_[one], std::move(test)});
  }

  void judge(std::size_t one, const Candidates& needed) {
    const Intervention& candidate = candidates_[one];
    const OutcomeCheck in_short_run = with_only(minus(needed, {one}));
    const OutcomeCheck in_whole_run = with_only(minus(all_, {one}));
    if (is_different(in_whole_run)) {
      return add_trigger(one, without_text(candidate.name, in_whole_run));
    }
    if (!is_different(in_short_run)) return out_.untested.push_back(candidate);
    if (is_same(in_whole_run) && candidate.is_fault && finds_alternatives(one, needed)) return;
    has_more_causes_ = has_more_causes_ || candidate.is_fault;
    add_trigger(one, without_text(text("{} and the {} that are not needed", candidate.name,
                                       candidate.is_fault ? "faults" : "commands"),
                                  in_short_run));
  }

  // A shorter run has the outcome without it, but this run may still depend on it: a partition can keep a leader from
  // repairing what an earlier one did.
  void judge_unneeded(std::size_t one) {
    const Intervention& candidate = candidates_[one];
    const OutcomeCheck check = with_only(minus(all_, {one}));
    if (is_different(check) && candidate.is_fault)
      return add_trigger(one, without_text(candidate.name, check));
    (is_same(check) && !has_more_causes_ ? out_.non_causes : out_.untested).push_back(candidate);
  }

  // The outcome stays without this one because others take its place. Leaves those out too until it is gone.
  bool finds_alternatives(std::size_t one, const Candidates& needed) {
    constexpr int kMaxAlternatives = 3;
    Candidates group{one};
    for (int round = 0; round < kMaxAlternatives; ++round) {
      const Candidates others = minus(minimized(minus(all_, group)), needed);
      if (others.empty()) return false;
      group.insert(others.begin(), others.end());
      const OutcomeCheck check = with_only(minus(all_, group));
      if (is_same(check)) continue;
      if (is_different(check)) add_alternatives(group, check);
      return is_different(check);
    }
    return false;
  }

  void add_alternatives(const Candidates& group, const OutcomeCheck& check) {
    std::vector<std::string> names;
    for (const std::size_t one : group) {
      names.push_back(text("{} (step {})", candidates_[one].name, candidates_[one].step()));
    }
    const std::string_view all = group.size() == 2 ? "both" : "all of them";
    bool is_any_needed = false;
    for (const std::size_t one : group) {
      const OutcomeCheck alone = with_only(minus(all_, {one}));
      is_any_needed = is_any_needed || !is_same(alone);
      add_trigger(one, is_different(alone)
                           ? without_text(candidates_[one].name, alone)
                           : text("Other faults can take its place. {}", without_text(all, check)));
    }
    if (is_any_needed) return;
    const std::string note = text("None of these faults is needed by itself: {}. {}",
                                  narration::format_list(names), without_text(all, check));
    if (std::ranges::count(out_.notes, note) == 0) out_.notes.push_back(note);
  }

  Trials& trials_;                               // not state
  const std::vector<Intervention>& candidates_;  // not state
  Candidates all_;
  Candidates explained_;
  bool has_more_causes_ = false;  // among those that were left out, some can replace a trigger
  TriggerFindings out_;
};

}  // namespace

TriggerFindings search_triggers(Trials& trials, const std::vector<Intervention>& candidates,
                                const std::vector<std::size_t>& suspects) {
  return TriggerSearch(trials, candidates).run(suspects);
}

TriggerFindings test_each(Trials& trials, const std::vector<Intervention>& candidates) {
  TriggerFindings out;
  for (const Intervention& one : std::views::reverse(candidates)) {
    const OutcomeCheck check = trials.result_of({.omitted = one.steps});
    if (is_different(check)) {
      out.triggers.push_back({one, without_text(one.name, check)});
    } else {
      (is_same(check) ? out.non_causes : out.untested).push_back(one);
    }
  }
  std::ranges::reverse(out.triggers);
  std::ranges::reverse(out.non_causes);
  return out;
}

}  // namespace orrery::explain
