#include "narration/branch_summary.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "narration/change_log.h"
#include "narration/invariant_text.h"
#include "narration/key_and_entry_format.h"
#include "narration/lock_holders.h"
#include "narration/recent_sentences.h"
#include "narration/step_granularity.h"
#include "sim/branches.h"
#include "sim/heartbeats.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

bool is_fault(const sim::Action& action) {
  return !holds_alternative<sim::Deliver>(action) && !holds_alternative<sim::RunLane>(action) &&
         !holds_alternative<sim::Submit>(action) &&
         !holds_alternative<sim::ClientTimeout>(action) &&
         !holds_alternative<sim::ClientWake>(action);
}

// Returns the client whose calls the action may have started or ended, or 0.
std::uint32_t client_in(const sim::Action& action) {
  const auto* submit = get_if<sim::Submit>(&action);
  return submit != nullptr ? submit->client : sim::client_reached_by(action);
}

// Whether this step cuts or heals another link as part of the same command as the previous step.
bool goes_on(const ReadStep& step) {
  const bool cuts = holds_alternative<sim::Cut>(step.action);
  if (step.position < 2 || (!cuts && !holds_alternative<sim::HealLink>(step.action))) return false;
  const sim::Action last = step.timeline.action_before(step.position - 1);
  const bool is_alike =
      cuts ? holds_alternative<sim::Cut>(last) : holds_alternative<sim::HealLink>(last);
  return is_alike && !sim::begins_line(step.timeline, step.position);
}

void forget(std::vector<Landmark>& marks, std::size_t position) {
  while (!marks.empty() && marks.back().position > position) marks.pop_back();
}

bool is_marked(const Sentence& one) {
  return one.rank == Rank::Landmark || is_snapshot({.kind = one.kind, .label = {}, .text = {}});
}

// Whether the user made this call, as opposed to a client program or an automatic login.
bool is_own_question(const client::Call& call) {
  return call.program == 0 && call.login_for_watch == 0;
}

// A failed compare is no error, but a check mark would suggest that the transaction did what it was sent for.
Tone tone_of_response(const rpc::Response& response) {
  const auto* txn = get_if<rpc::TxnResponse>(&response);
  return txn != nullptr && !txn->succeeded ? Tone::Neutral : Tone::Safe;
}

}  // namespace

void BranchSummary::forget_after(std::size_t position, const sim::World& /*world*/) {
  ranks_.resize(position);
  forget(landmarks_, position);
  forget(faults_, position);
  std::erase_if(losses_at_cuts_, [position](std::size_t one) { return one > position; });
  own_changes().forget_after(position);
  if (!faults_.empty() && faults_.back().goes_on && faults_.back().position == position) {
    faults_.back().goes_on = false;
    ranks_.back() = Rank::Landmark;
  }
  std::erase_if(calls_, [&](const Bar& bar) { return bar.from > position; });
  open_.clear();
  for (std::size_t i = 0; i < calls_.size(); ++i) {
    Bar& bar = calls_[i];
    if (bar.to <= position && bar.to != 0) continue;
    bar.to = 0;
    bar.tone = Tone::Neutral;
    open_.emplace(std::pair(bar.client, bar.call), i);
  }
}

void BranchSummary::read(const ReadStep& step) {
  const sim::World& before = *step.before;
  const sim::Action& action = step.action;
  StepNarration step_narration = classify(before, action, step.after);
  if (is_marked(step_narration.sentence) || std::ranges::any_of(step_narration.more, is_marked))
    step_narration = narrate(before, action, step.after);
  ranks_.push_back(stop_rank(before, action, step.after, step_narration.sentence));
  const std::size_t position = ranks_.size();
  const auto keep = [&](const Sentence& one, std::vector<Landmark>& marks) {
    if (is_snapshot({.kind = one.kind, .label = {}, .text = {}}))
      landmarks_.push_back({position, one.kind, one.tone, "snapshot", one.text});
    if (one.rank != Rank::Landmark) return;
    marks.push_back({position, one.kind, one.tone, one.label, one.text});
  };
  // A program's reply is a fault only if the program fails in it.
  const bool is_harmless_reply =
      holds_alternative<sim::Reply>(action) && step_narration.sentence.tone != Tone::Lost;
  keep(step_narration.sentence, is_fault(action) && !is_harmless_reply ? faults_ : landmarks_);
  for (const Sentence& one : step_narration.more) keep(one, landmarks_);
  for (StateChange& change : find_changes(before, action, step.after))
    own_changes().add(std::move(change));
  if (const std::uint32_t client = client_in(action); client != 0) {
    follow_calls(step, client);
    if (std::string both = new_holders_text(before, step.after); !both.empty())
      landmarks_.push_back({position, kTwoHoldersMark, Tone::Lost, "two holders", std::move(both)});
  }
  if (!sent_into_cuts(before, action).empty()) losses_at_cuts_.push_back(position);
  if (goes_on(step)) join_last_faults();
}

// A partition is several cuts, and Step should not stop between them.
void BranchSummary::join_last_faults() {
  if (faults_.size() < 2) return;
  Landmark& last = faults_[faults_.size() - 2];
  if (last.position + 1 != ranks_.size() || faults_.back().position != ranks_.size()) return;
  last.goes_on = true;
  ranks_[ranks_.size() - 2] = Rank::Detail;
}

std::vector<Landmark> BranchSummary::faults() const {
  std::vector<Landmark> out;
  std::ranges::copy_if(faults_, std::back_inserter(out), std::not_fn(&Landmark::goes_on));
  return out;
}

void BranchSummary::follow_calls(const ReadStep& step, std::uint32_t client) {
  const sim::World& before = *step.before;
  const client::Client nobody;
  const auto* known = sim::find_client(before, client);
  const client::Client& was = known == nullptr ? nobody : *known;
  const auto* stayed = sim::find_client(step.after, client);
  const client::Client& is = stayed == nullptr ? nobody : *stayed;
  const auto open = [&](std::uint64_t call, const rpc::Request& request) {
    open_.emplace(std::pair(client, call), calls_.size());
    calls_.push_back({.client = client,
                      .call = call,
                      .from = ranks_.size(),
                      .to = 0,
                      .tone = Tone::Neutral,
                      .label = request_label(before, request)});
  };
  difference(was.open_calls(), is.open_calls(),
             [&](std::uint64_t number, const bool* then, const bool* now) {
               const client::Call& call = *is.calls().find(number);
               if (then == nullptr && is_own_question(call)) open(number, call.request);
               if (now != nullptr) return;
               const bool well = call.answer && !call.answer->error;
               close_call(client, number,
                          well ? tone_of_response(call.answer->response) : Tone::Lost);
             });
  difference(was.external_clients().calls(), is.external_clients().calls(),
             [&](std::uint64_t call_id, const auto* then, const auto* now) {
               if (then == nullptr) open(call_id, now->request);
               if (now != nullptr) return;
               const bool well =
                   std::ranges::any_of(step.after.external_responses(),
                                       [&](const client::ExternalClientResponse& response) {
                                         return response.ticket == call_id && !response.error;
                                       });
               close_call(client, call_id, well ? Tone::Safe : Tone::Lost);
             });
}

void BranchSummary::close_call(std::uint32_t client, std::uint64_t call, Tone tone) {
  const auto at = open_.find(std::pair(client, call));
  if (at == open_.end()) return;
  calls_[at->second].to = ranks_.size();
  calls_[at->second].tone = tone;
  open_.erase(at);
}

std::size_t BranchSummary::stop_after(std::size_t position, Rank limit) const {
  for (std::size_t at = position; at < ranks_.size(); ++at) {
    if (ranks_[at] <= limit) return at + 1;
  }
  return std::max(position, ranks_.size());
}

std::size_t BranchSummary::stop_before(std::size_t position, Rank limit) const {
  for (std::size_t at = std::min(position, ranks_.size()); at > 1; --at) {
    if (ranks_[at - 2] <= limit) return at - 1;
  }
  return 0;
}

std::size_t BranchSummary::change_stop_after(std::size_t position) const {
  const std::size_t narrated = stop_after(position);
  return std::min(narrated, changes().next_after(position).value_or(narrated));
}

std::size_t BranchSummary::change_stop_before(std::size_t position) const {
  return std::max(stop_before(position), changes().last_before(position).value_or(0));
}

const ChangeLog& BranchSummary::changes() const {
  static const ChangeLog none;
  return changes_ ? *changes_ : none;
}

ChangeLog& BranchSummary::own_changes() {
  if (changes_.use_count() != 1) changes_ = std::make_shared<ChangeLog>(changes());
  return *changes_;
}

std::vector<server::Packet> sent_into_cuts(const sim::World& before, const sim::Action& action) {
  std::vector<server::Packet> sent;
  const bool may_send =
      holds_alternative<sim::RunLane>(action) || holds_alternative<sim::Reply>(action);
  if (!may_send || before.network().cuts().empty() || sim::reads_large_store(before, action))
    return sent;
  sim::World world = before;
  if (!world.perform_guarded(action, nullptr, nullptr, &sent)) return {};
  std::erase_if(sent, [&](const server::Packet& one) {
    return one.from.kind != one.to.kind || !before.network().drops(one.from, one.to) ||
           sim::is_heartbeat(one.payload);
  });
  return sent;
}

std::vector<NarratedStep> last_narrated_steps(const sim::Timeline& timeline, std::size_t count) {
  return recent_narration(timeline, {.from = 0, .max_steps = count, .limit = Rank::Story});
}

Sentence violated_invariant(const Violation& violation) {
  return {.kind = "broken-promise",
          .rank = Rank::Landmark,
          .tone = Tone::Lost,
          .text = "Invariant violated: " + invariant_with_meaning(violation.invariant) + ".",
          .why = violation.sentence,
          .label = "invariant violated",
          .about = {}};
}

}  // namespace orrery::narration
