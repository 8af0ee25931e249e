#include "replay/trigger_search.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>

#include "base/text.h"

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

// Delta debugging: replays the run without groups of commands, and keeps those that the outcome needs.
class TriggerSearch {
 public:
  TriggerSearch(Trials& trials, const std::vector<Intervention>& candidates)
      : trials_(trials), candidates_(candidates) {
    for (std::size_t i = 0; i < candidates.size(); ++i) all_.insert(i);
  }

  TriggerFindings run(const std::vector<std::size_t>& suspects) {
    const Candidates needed = minimized(first_guess(suspects));
    for (const std::size_t one : needed) judge(one, needed);
    for (const std::size_t one : minus(all_, needed)) {
      if (is_same(with_only(minus(all_, {one})))) out_.non_causes.push_back(candidates_[one]);
    }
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
    if (is_same(with_only({}))) return {};  // it happens without any of the commands
    Candidates suspected;
    for (const std::size_t one : all_) {
      const auto is_its = [&](std::size_t step) { return candidates_[one].has_step(step); };
      if (std::ranges::any_of(suspects, is_its)) suspected.insert(one);
    }
    return is_same(with_only(suspected)) ? suspected : all_;
  }

  // Leaves out groups of this size, the latest first, because their replays are the shortest.
  bool try_removing_groups(Candidates& kept, std::size_t size) {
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
    for (std::size_t size = kept.size() / 2; size > 1; size /= 2) try_removing_groups(kept, size);
    while (try_removing_groups(kept, 1)) {
    }
    return kept;
  }

  void judge(std::size_t one, const Candidates& needed) {
    const Intervention& candidate = candidates_[one];
    if (const OutcomeCheck alone = with_only(minus(all_, {one})); is_different(alone)) {
      out_.triggers.push_back({candidate, without_text(candidate.name, alone)});
    } else if (const OutcomeCheck rest = with_only(minus(needed, {one})); is_different(rest)) {
      out_.triggers.push_back(
          {candidate,
           without_text(candidate.name + " and the commands that are not needed", rest)});
    }
  }

  Trials& trials_;                               // not state
  const std::vector<Intervention>& candidates_;  // not state
  Candidates all_;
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
    if (is_different(check)) out.triggers.push_back({one, without_text(one.name, check)});
  }
  std::ranges::reverse(out.triggers);
  return out;
}

}  // namespace orrery::explain
