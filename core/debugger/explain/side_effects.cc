#include "explain/side_effects.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "explain/question/world_facts.h"
#include "explain/trials.h"
#include "sim/invariants/service_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

// `repeat` can make hundreds of calls.
std::vector<std::string> first_few(std::vector<std::string> all) {
  constexpr std::size_t kMaxNamed = 3;
  if (all.size() <= kMaxNamed) return all;
  const std::size_t more = all.size() - kMaxNamed;
  all.resize(kMaxNamed);
  all.push_back(text("{} worse too.", count_text(more, "other result is", "other results are")));
  return all;
}

}  // namespace

SideEffectTrial::SideEffectTrial(const ReplaySource& source, const RemedyChange& change,
                                 WhyQuestion question, const Symptoms& symptoms)
    : source_(&source),
      question_(std::move(question)),
      symptoms_(symptoms),
      replay_(source, {.remedy = change}, source.end(), {}) {}

std::optional<std::vector<std::string>> SideEffectTrial::advance() {
  constexpr Nanos kLongestCall = seconds(20);
  if (replay_.has_failed())
    return std::vector<std::string>{"The rest of the run could not be replayed."};
  if (!replay_.has_caught_up()) {
    replay_.follow();
    return std::nullopt;
  }
  if (replay_.run_on(source_->timing(source_->end()).time + replay_.delay() + grace_.value()))
    return std::nullopt;
  // A result that came with the run's last step may come a moment later here, and a call that waits ends somehow.
  std::vector<std::string> worse = worse_results();
  if (worse.empty() || grace_ >= kLongestCall) return first_few(std::move(worse));
  const bool has_open_call = static_cast<bool>(last_call(
      replay_.world(), [](const client::Call& call) { return !call.answer && call.program == 0; }));
  if (grace_ > Nanos(0) && !has_open_call) return first_few(std::move(worse));
  grace_ = grace_ + (grace_ == Nanos(0) ? millis(100) : seconds(1)).value();
  return std::nullopt;
}

// A response or an event cannot be taken back, and a later election is another outcome. These are states that last.
std::optional<std::string> SideEffectTrial::relapse() const {
  const WhyOutcome& outcome = question_.outcome;
  const sim::World& world = replay_.world();
  const bool has_lost_lease = symptoms_.has(SymptomKind::LostLease) &&
                              is_lease_gone(world, symptoms_.lease) &&
                              !invariants::was_revoked_by_a_client(world, symptoms_.lease);
  const bool can_relapse = holds_alternative<ConditionFalseOutcome>(outcome) ||
                           holds_alternative<ResultOutcome>(outcome) ||
                           (has_lost_lease && can_come_late(outcome));
  if (replay_.has_failed() || !can_relapse) return std::nullopt;
  OutcomeCheck check = check_in_replay(question_, replay_);
  return is_same(check) ? std::optional(std::move(check.clause)) : std::nullopt;
}

std::vector<std::string> SideEffectTrial::worse_results() const {
  std::vector<std::string> out;
  const CheckedWorld& recorded = source_->at_end();
  if (recorded.witness() == nullptr) return out;
  const auto* asked = get_if<ResultOutcome>(&question_.outcome);
  for (const result::StartedWork& work : recorded.witness()->started()) {
    const bool is_subject =
        (asked != nullptr && asked->work == work) ||
        (work.client == symptoms_.client && work.call != 0 && work.call == symptoms_.call);
    const std::optional<result::ClientResult> now =
        is_subject ? std::nullopt : replay_.result_of(work);
    if (now && is_worse(result::result_of(work, recorded.world(), *recorded.witness()), *now))
      out.push_back(
          as_sentence(text("{} {}", command_of(work, recorded.world()), predicate_of(*now))));
  }
  return out;
}

}  // namespace orrery::explain
