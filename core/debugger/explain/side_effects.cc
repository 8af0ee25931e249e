#include "explain/side_effects.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "explain/client_difference.h"
#include "explain/intervention.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/question/lock_wait.h"
#include "explain/question/world_facts.h"
#include "explain/trials.h"
#include "sim/invariants/service_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

// Each function below returns a predicate, such as "fails (no leader)", or nothing if the result is no worse.

// A changed run shifts every time a little.
std::string longer_time(std::string_view verb, std::int64_t before, std::int64_t now) {
  if (now <= 2 * before || now - before < millis(100).value()) return {};
  return text("{} {} instead of {}", verb, narration::time_text(Nanos(now)),
              narration::time_text(Nanos(before)));
}

bool has_succeeded(const client::Call& call) {
  return call.answer && !call.answer->error;
}

// Whether a response without an error still tells the client that something is not there, or was not done.
bool is_disappointing(const client::Call& call) {
  const ResultSummary::Kind kind = result_summary(call).kind;
  const auto* range = get_if<rpc::RangeResponse>(&call.answer->response);
  return kind == ResultSummary::Kind::CompareFailed || kind == ResultSummary::Kind::LeaseGone ||
         (range != nullptr && range->count == 0);
}

std::string worse_call(const sim::World& recorded, const client::Call& before,
                       const sim::World& replayed, const client::Call& now) {
  if (!has_succeeded(before)) return {};
  if (!has_succeeded(now) || (is_disappointing(now) && !is_disappointing(before)))
    return result_text(now);
  // Finding a missed write takes a pass over all calls.
  if (result_summary(now) != result_summary(before) && write_missed_by(replayed, now) &&
      !write_missed_by(recorded, before))
    return result_text(now) + ", which is stale";
  return longer_time("takes", *before.returned - before.invoked, *now.returned - now.invoked);
}

bool is_canceled_by_member(const client::Watch& watch) {
  if (watch.state != client::Watch::State::Canceled || watch.responses.empty()) return false;
  const rpc::WatchResponse& last = watch.responses.back();
  return last.compact_revision != 0 || !last.cancel_reason.empty();
}

// A watch that has fewer events because nothing was deleted has lost none.
std::string worse_watch(const sim::World& recorded, const client::Watch& before,
                        const sim::World& replayed, const client::Watch& now) {
  if (is_canceled_by_member(now) && !is_canceled_by_member(before)) return "is canceled";
  if (now.events >= before.events) return {};
  const auto missing = first_missing_event(replayed, now);
  if (!missing) return {};
  const auto missed_before = first_missing_event(recorded, before);
  return missed_before && missed_before->kv.mod_revision <= missing->kv.mod_revision
             ? ""
             : text("misses the change of {}", narration::shown_key(missing->kv.key));
}

std::string worse_program(const client::Client& recorded, const client::Program& before,
                          const client::Client& replayed) {
  const client::Program* again = replayed.find_program(before.name);
  if (again == nullptr) return {};
  const client::Program& now = *again;
  if (now.over && now.status != 0 && (!before.over || before.status == 0)) return "fails";
  if (now.has_lost_session && !before.has_lost_session) return "loses its lease";
  const std::optional<LockWait> waited = lock_wait_of(recorded, before.name);
  const std::optional<LockWait> waits = lock_wait_of(replayed, now.name);
  if (!waited || !waited->acquired) return {};
  if (!waits || !waits->acquired) return "does not get its lock";
  return longer_time("waits for its lock for", *waited->acquired - waited->began,
                     *waits->acquired - waits->began);
}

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
                                 Symptoms subject)
    : source_(&source),
      subject_(std::move(subject)),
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
std::optional<std::string> SideEffectTrial::relapse(const WhyQuestion& question) const {
  if (replay_.has_failed()) return std::nullopt;
  const WhyOutcome& outcome = question.outcome;
  const sim::World& world = replay_.world();
  bool can_relapse = holds_alternative<ConditionFalseOutcome>(outcome) ||
                     holds_alternative<TwoHoldersOutcome>(outcome) ||
                     holds_alternative<ContenderOutcome>(outcome);
  if (holds_alternative<WatchEndedOutcome>(outcome)) {
    const client::Watch* watch =
        find_watch(world, subject_.client, replay_.watch_number(subject_.client, subject_.watch));
    can_relapse = watch != nullptr && is_canceled_by_member(*watch);
  } else if (holds_alternative<LeaseGoneOutcome>(outcome) ||
             holds_alternative<KeyStateOutcome>(outcome)) {
    can_relapse = subject_.has(SymptomKind::LostLease) && is_lease_gone(world, subject_.lease) &&
                  !invariants::was_revoked_by_a_client(world, subject_.lease);
  }
  if (!can_relapse) return std::nullopt;
  OutcomeCheck check = check_in_replay(question, replay_);
  return is_same(check) ? std::optional(std::move(check.clause)) : std::nullopt;
}

std::vector<std::string> SideEffectTrial::worse_results() const {
  std::vector<std::string> out;
  for (const auto& [no, client] : source_->at_end().world().clients())
    add_worse_results(out, *client);
  return out;
}

void SideEffectTrial::add_worse_results(std::vector<std::string>& out,
                                        const client::Client& recorded) const {
  const sim::World& before = source_->at_end().world();
  const sim::World& now = replay_.world();
  const std::uint32_t no = recorded.no();
  const client::Client* twin = sim::find_client(now, no);
  if (twin == nullptr) return;
  const auto add = [&](const std::string& subject, const std::string& predicate) {
    if (!predicate.empty()) out.push_back(text("{} {}.", subject, predicate));
  };
  for (const auto& [number, call] : recorded.calls()) {
    const bool is_subject = no == subject_.client && number == subject_.call;
    if (call.program != 0 || call.watches_on != 0 || is_subject) continue;
    if (const client::Call* again = twin->calls().find(replay_.call_number(no, number)))
      add(text("`{}`", short_line(call.line)), worse_call(before, call, now, *again));
  }
  for (const auto& [number, watch] : recorded.watches()) {
    if (watch.name.empty() || (no == subject_.client && number == subject_.watch)) continue;
    if (const client::Watch* again = twin->watches().find(replay_.watch_number(no, number)))
      add(text("Watch `{}`", watch.name), worse_watch(before, watch, now, *again));
  }
  for (const auto& [number, program] : recorded.programs()) {
    if (program.name != subject_.second_holder)
      add(text("Program `{}`", program.name), worse_program(recorded, program, *twin));
  }
}

}  // namespace orrery::explain
