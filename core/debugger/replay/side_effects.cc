#include "replay/side_effects.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "replay/trials.h"
#include "sim/invariants/service_invariants.h"
#include "sim/world_lookups.h"
#include "why/question/world_facts.h"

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

std::vector<mvccpb::Event> events_of(const result::StartedWork& work, const sim::World& world) {
  const client::Client* owner = sim::find_client(world, work.client);
  const client::Watch* watch = owner == nullptr ? nullptr : owner->find_watch(work.name);
  std::vector<mvccpb::Event> out;
  if (watch == nullptr) return out;
  for (const rpc::WatchResponse& response : watch->responses)
    out.insert(out.end(), response.events.begin(), response.events.end());
  return out;
}

// The key of a change that both runs make, but that the watch receives only in the recorded one.
std::optional<Blob> missed_change(const result::StartedWork& work, const CheckedWorld& recorded,
                                  const CheckedWorld& changed) {
  if (work.kind != result::StartedWork::Kind::Watch || changed.witness() == nullptr) return {};
  const std::vector<mvccpb::Event> before = events_of(work, recorded.world());
  const std::vector<mvccpb::Event> now = events_of(work, changed.world());
  if (now.size() >= before.size()) return {};
  for (const mvccpb::Event& event : before) {
    const auto is_alike = [&](const mvccpb::Event& other) {
      return other.type == event.type && other.kv.key == event.kv.key &&
             other.kv.value == event.kv.value;
    };
    if (std::ranges::any_of(now, is_alike)) continue;
    for (const mvccpb::Event& made : changed.witness()->history()) {
      if (is_alike(made)) return event.kv.key;
    }
  }
  return {};
}

// The lease of a program that has ended is meant to expire.
bool is_wanted_expiry(const result::StartedWork& work, const result::ClientResult& now,
                      const sim::World& recorded) {
  const client::Client* owner = sim::find_client(recorded, work.client);
  if (now.kind != result::ClientResult::Kind::LeaseLost ||
      work.kind != result::StartedWork::Kind::Program || owner == nullptr)
    return false;
  bool has_ended = false;
  for (const auto& [number, program] : owner->programs()) {
    if (program.name == work.name) has_ended = static_cast<bool>(program.over);
  }
  return has_ended;
}

}  // namespace

SideEffectTrial::SideEffectTrial(const ReplaySource& source, const RemedyChange& change,
                                 WhyQuestion question, const Symptoms& symptoms)
    : source_(&source),
      question_(std::move(question)),
      symptoms_(symptoms),
      replay_(source, {.remedy = change}, source.end(), {}) {
  if (source.at_end().witness() != nullptr) replay_.skip_until(source.end());
}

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
    if (!now || is_wanted_expiry(work, *now, recorded.world())) continue;
    const std::string name = command_of(work, recorded.world());
    if (is_worse(result::result_of(work, recorded.world(), *recorded.witness()), *now)) {
      out.push_back(as_sentence(text("{} {}", name, predicate_of(*now))));
    } else if (const auto key = missed_change(work, recorded, replay_.state())) {
      out.push_back(
          as_sentence(text("{} misses the change of {}", name, narration::shown_key(*key))));
    }
  }
  return out;
}

}  // namespace orrery::explain
