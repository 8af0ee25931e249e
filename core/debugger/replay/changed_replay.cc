#include "replay/changed_replay.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "narration/narration.h"
#include "replay/scenario_edit.h"
#include "sim/world_lookups.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// Without some safety rules, members answer each other forever.
constexpr std::size_t kMaxExtraSteps = 200'000;
constexpr std::size_t kMaxExtraProgramSteps = 10'000;
constexpr int kMaxCommandAttempts = 3;

// requires: the event queue can hold the action
sim::Subject subject_of_event(const sim::Action& action) {
  using Kind = sim::Subject::Kind;
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    const sim::MessageId& id = deliver->message;
    return {.kind = Kind::Message, .channel = {id.from, id.to, id.channel}};
  }
  if (const auto* run = get_if<sim::RunLane>(&action)) {
    return {.kind = Kind::Lane, .owner = run->member, .lane = run->lane};
  }
  if (const auto* late = get_if<sim::ClientTimeout>(&action)) {
    return {.kind = Kind::ClientTimer, .owner = late->client, .number = late->call};
  }
  const auto& wake = get<sim::ClientWake>(action);
  return {.kind = Kind::ClientWake, .owner = wake.client, .timer = wake.timer};
}

// Handlers, streams and calls are numbered as they begin, so leaving out one renumbers the later ones.
sim::Subject unnumbered(sim::Subject subject) {
  subject.lane.no = 0;
  subject.number = 0;
  subject.timer.no = 0;
  return subject;
}

const sim::Subject* find_event(const sim::World& world, const sim::Subject& wanted, Nanos latest,
                               bool may_be_held) {
  const sim::Subject* similar = nullptr;
  for (const auto& [key, present] : world.event_queue()) {
    if (key.due > latest) break;
    if (key.subject.kind != wanted.kind || key.subject.owner != wanted.owner) continue;
    if (!may_be_held && world.held().contains(key.subject)) continue;
    if (key.subject == wanted) return &key.subject;
    if (similar == nullptr && unnumbered(key.subject) == unnumbered(wanted)) similar = &key.subject;
  }
  return similar;
}

// The message of the same kind and rank on the channel, or else the last one of that kind.
template <class OnMessage>
std::optional<sim::Action> on_like_message(const sim::World& world, OnMessage action,
                                           const StepObject& object) {
  sim::MessageId& id = action.message;
  const sim::ChannelState* channel =
      world.network().channels().find(sim::ChannelId{id.from, id.to, id.channel});
  if (channel == nullptr) return std::nullopt;
  std::size_t seen = 0;
  for (const sim::InFlight& one : channel->queue) {
    if (message_kind_of(one.payload) != object.message_kind) continue;
    id.number = one.number;
    if (seen++ == object.message_rank) break;
  }
  return seen == 0 ? std::nullopt : std::optional<sim::Action>(action);
}

// A request that a remedy lets succeed takes longer than its refusal did, so the replay would end in the middle of it.
bool is_finishing_call(const RemedyChange& remedy, const sim::World& world, Nanos end) {
  constexpr Nanos kMoment = millis(50);
  if (remedy.row == nullptr) return false;
  const sim::EventQueueKey* first = first_event(world);
  if (first == nullptr || first->due - end > kMoment.value()) return false;
  return static_cast<bool>(last_call(world, [&](const client::Call& call) {
    return !call.answer && call.program == 0 && end - call.invoked < kMoment.value();
  }));
}

CheckedWorld starting_state(const ReplaySource& source, const RunChange& change) {
  if (!change.seed) return source.checkpoint_before(0).second;
  sim::WorldConfig config = source.timeline().config();
  config.seed = *change.seed;
  CheckedWorld out(sim::World(std::move(config)), false);
  if (source.at_end().witness() != nullptr) out.keep_results();
  return out;
}

}  // namespace

std::size_t RunChange::first_step() const {
  std::size_t first = omitted.empty() ? SIZE_MAX : omitted.front();
  if (!fixed.empty()) first = std::min(first, fixed_from);
  if (remedy.step != 0) first = std::min(first, remedy.step);
  return seed || first == SIZE_MAX ? 1 : first;
}

ChangedReplay::ChangedReplay(const ReplaySource& source, RunChange change, std::size_t end,
                             sim::ExternalNodeInterface programs)
    : source_(&source),
      change_(std::move(change)),
      end_(end),
      programs_(std::move(programs)),
      edit_(edit_for(source, change_, end)),
      state_(starting_state(source, change_)),
      steps_left_(4 * end +
                  (world().config().program.empty() ? kMaxExtraSteps : kMaxExtraProgramSteps)) {
  has_failed_ = change_.needs_lines() && !edit_;
  begin_before(edit_ && !change_.seed
                   ? source.scenario()->lines()[edit_->begin()->first].steps.begin + 1
                   : change_.first_step());
}

void ChangedReplay::begin_before(std::size_t step) {
  const auto& [start, checkpoint] = source_->checkpoint_before(step - 1);
  if (!change_.seed) state_ = checkpoint;
  first_changed_ = step;
  next_ = start + 1;
}

BranchOfRun ChangedReplay::branch() const {
  return lines_ ? branch_of_lines() : BranchOfRun{first_changed_ - 1, actions_};
}

bool ChangedReplay::has_caught_up() const {
  return next_ > end_ + 1 && !has_commands_to_run();
}

bool ChangedReplay::perform(const sim::Action& action) {
  has_failed_ = has_failed_ || steps_left_ == 0;
  if (has_failed_) return false;
  try {
    if (!state_.perform(action)) return false;
  } catch (const ContractViolation&) {
    has_failed_ = true;
    return false;
  }
  --steps_left_;
  if (keeps_actions_ && (lines_ ? has_caught_up() : next_ >= first_changed_))
    actions_.push_back(action);
  return true;
}

void ChangedReplay::follow() {
  if (prepares_lines()) return;
  if (next_ < first_changed_) {
    perform(source_->timeline().action_before(next_));
    ++next_;
    return;
  }
  if (lines_) return follow_lines();
  if (lets_program_reply()) return;
  if (fixes_done_ < change_.fixed.size() && next_ >= change_.fixed_from) {
    perform(fix_of(change_.fixed[fixes_done_++]));
    return;
  }
  if (next_ >= change_.remedy.step && !std::exchange(has_set_flags_, true)) {
    const sim::SetFlags set{change_.remedy.flags()};
    if (!set.flags.empty() && !perform(set)) has_failed_ = true;
    return;
  }
  if (has_commands_to_run()) return run_commands();
  if (next_ > end_) {
    if (!is_in_step_ && !catches_up(time_of(end_))) return;
    if (is_finishing_call(change_.remedy, world(), time_of(end_))) return perform_first_event();
    ++next_;
    return;
  }
  const sim::Action action = source_->timeline().action_before(next_);
  if (holds_alternative<sim::Reply>(action) || follow_action(action)) ++next_;
}

bool ChangedReplay::follow_action(const sim::Action& action) {
  if (narration::is_act_of_people(action)) return follow_intervention(action);
  return goes_by_clock_ ? runs_until(time_of(next_)) : follow_event(action, source_->timing(next_));
}

bool ChangedReplay::has_commands_to_run() const {
  const RemedyChange& remedy = change_.remedy;
  if (edit_ || remedy.row == nullptr || remedy.row->commands == nullptr) return false;
  if (inserted_) return !inserted_->has_ended;
  if (!remedy.row->retries || next_ <= remedy.step)
    return !remedy.row->retries && next_ == remedy.step;
  const client::Call* call = call_to_retry();
  return call != nullptr &&
         (next_ > end_ || world().now() >= *call->returned + millis(remedy.value).value());
}

// Null until it has failed.
const client::Call* ChangedReplay::call_to_retry() const {
  const RemedyChange& remedy = change_.remedy;
  const std::uint32_t client =
      get<sim::Submit>(source_->timeline().action_before(remedy.step)).client;
  const client::Call* call =
      find_call(world(), client, call_number(client, source_->object(remedy.step).next_call));
  return call != nullptr && call->answer && call->answer->error ? call : nullptr;
}

// Each command waits for the response to the one before it.
void ChangedReplay::run_commands() {
  if (!inserted_) {
    // The pause before a retry can outlast the recording.
    if (change_.remedy.row->retries && change_.remedy.value != 0 &&
        !catches_up(*call_to_retry()->returned + millis(change_.remedy.value).value()))
      return;
    const auto request = get<sim::Submit>(source_->timeline().action_before(change_.remedy.step));
    inserted_ = {
        .client = request.client,
        .all = change_.remedy.row->commands(world(), get<client::BeginCall>(request.command)),
        .began = world().now()};
  }
  InsertedCalls& calls = *inserted_;
  const client::Call* last =
      calls.sent.empty() ? nullptr : find_call(world(), calls.client, calls.sent.back());
  if (last != nullptr && !last->answer && first_event(world()) != nullptr)
    return perform_first_event();
  // An operator repeats a command that got no response.
  if (last != nullptr && is_unanswered(*last) && !change_.remedy.row->retries) {
    const client::BeginCall again = calls.all[calls.sent.size() - 1];
    if (std::ranges::count(calls.all, again) < kMaxCommandAttempts)
      calls.all.insert(calls.all.begin() + std::ssize(calls.sent), again);
  }
  if (calls.sent.size() < calls.all.size()) {
    const sim::Action submit = sim::Submit{calls.client, calls.all[calls.sent.size()]};
    calls.sent.push_back(object_of(world(), submit).next_call);
    has_failed_ = !perform(submit) || has_failed_;
    return;
  }
  calls.has_ended = true;
  delay_ = world().now() - calls.began;
  goes_by_clock_ = true;
  is_in_step_ = false;
}

const client::Call* ChangedReplay::failed_command() const {
  if (change_.remedy.row == nullptr || change_.remedy.row->retries) return nullptr;
  std::vector<result::StartedWork> sent;
  if (lines_) sent = added_work();
  for (std::size_t i = 0; inserted_ && i < inserted_->sent.size(); ++i)
    sent.push_back({.client = inserted_->client, .call = inserted_->sent[i]});
  const client::Call* out = nullptr;
  for (const result::StartedWork& one : sent) {
    const client::Call* call = find_call(world(), one.client, one.call);
    if (call == nullptr || (out != nullptr && out->line != call->line)) continue;
    out = call->answer && call->answer->error ? call : nullptr;
  }
  return out;
}

bool ChangedReplay::runs_until(Nanos time) {
  is_in_step_ = false;
  const sim::EventQueueKey* first = first_event(world());
  if (first == nullptr || first->due > time) return true;
  perform_first_event();
  return false;
}

bool ChangedReplay::lets_program_reply() {
  const std::uint32_t member = world().awaited_program();
  if (member == 0) return false;
  const sim::Reply* known = source_->reply_in(conversation_of(world(), member));
  const Result<sim::Reply> reply = known != nullptr ? *known : programs_.ask(world(), member);
  if (!reply || !perform(*reply)) has_failed_ = true;
  return true;
}

void ChangedReplay::perform_first_event() {
  if (!perform(sim::action_of(world(), first_event(world())->subject))) has_failed_ = true;
}

bool ChangedReplay::follow_event(const sim::Action& action, const StepTiming& timing) {
  // A message's latency is drawn by its number, so the same step can be due this much earlier or later.
  const std::int64_t slack = 3 * world().config().settings.network.link_jitter.value() + 1;
  const Nanos earliest = timing.due + std::min<std::int64_t>(drift_, 0);
  const Nanos latest = timing.due + std::max<std::int64_t>(drift_, 0) + slack;
  const sim::Subject* event = find_event(world(), subject_of_event(action), latest,
                                         /*may_be_held=*/!timing.is_default);
  const sim::EventQueueKey* first = first_event(world());
  // Where the recording chose its own order, it has left earlier events waiting too.
  const bool is_overdue = timing.is_default && first != nullptr && &first->subject != event &&
                          first->due < (event == nullptr ? earliest : earliest - slack);
  if (is_overdue) {
    perform_first_event();
    return false;
  }
  is_in_step_ = event != nullptr && perform(sim::action_of(world(), *event));
  if (is_in_step_) drift_ = world().now() - timing.time;
  return true;
}

bool ChangedReplay::catches_up(Nanos time) {
  const sim::EventQueueKey* first = first_event(world());
  if (first != nullptr && first->due < time) {
    perform_first_event();
    return false;
  }
  if (world().now() < time) perform(sim::Wait{.until = time});
  drift_ = world().now() - time;
  is_in_step_ = true;
  return true;
}

bool ChangedReplay::follow_intervention(const sim::Action& action) {
  const Nanos time = time_of(next_);
  if (holds_alternative<sim::Wait>(action)) return catches_up(time);
  const bool is_omitted = std::ranges::binary_search(change_.omitted, next_);
  if (!is_omitted && !is_in_step_ && !catches_up(time)) return false;
  if (const auto* submit = get_if<sim::Submit>(&action)) {
    renumberings_.push_back({.client = submit->client,
                             .recorded = source_->object(next_).next_call,
                             .replayed = is_omitted ? 0 : object_of(world(), action).next_call});
  }
  if (is_omitted) return true;
  // It may have become impossible, such as the restart of a member that has not crashed.
  if (const auto counterpart = counterpart_of(action))
    perform(with_remedy(*counterpart, next_, change_.remedy));
  return true;
}

std::optional<sim::Action> ChangedReplay::counterpart_of(const sim::Action& action) const {
  const StepObject object = source_->object(next_);
  if (const auto* one = get_if<sim::Drop>(&action)) return on_like_message(world(), *one, object);
  if (const auto* one = get_if<sim::Delay>(&action)) return on_like_message(world(), *one, object);
  if (const auto* one = get_if<sim::Duplicate>(&action)) {
    return on_like_message(world(), *one, object);
  }
  if (const auto* submit = get_if<sim::Submit>(&action)) return with_recorded_lease(*submit);
  return next_ < change_.fixed_from ? action : without_flaws(action, change_.fixed);
}

// A member derives a lease's ID from its request counter, and the later commands name the recorded one.
sim::Action ChangedReplay::with_recorded_lease(sim::Submit submit) const {
  auto* call = get_if<client::BeginCall>(&submit.command);
  auto* lease = call == nullptr ? nullptr : get_if<rpc::LeaseRequest>(&call->request);
  auto* grant = lease == nullptr ? nullptr : get_if<rpc::LeaseGrantRequest>(lease);
  const client::Client* caller = sim::find_client(source_->at_end().world(), submit.client);
  if (grant == nullptr || grant->id != LeaseId(0) || caller == nullptr) return submit;
  const client::Call* recorded = caller->calls().find(source_->object(next_).next_call);
  if (recorded == nullptr || !recorded->answer || recorded->answer->error) return submit;
  const auto* granted =
      get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&recorded->answer->response));
  if (granted == nullptr) return submit;
  grant->id = granted->id;
  call->line += text(" --id={:x}", granted->id.value());
  return submit;
}

bool ChangedReplay::run_on(Nanos until) {
  if (has_failed_) return false;
  if (lets_program_reply()) return !has_failed_;
  const sim::EventQueueKey* first = first_event(world());
  if (first == nullptr || first->due > until) return false;
  perform_first_event();
  return !has_failed_;
}

std::uint64_t ChangedReplay::call_number(std::uint32_t client, std::uint64_t recorded) const {
  if (lines_) return call_number_in_lines(client, recorded);
  const bool is_retried = inserted_ && change_.remedy.row->retries && !inserted_->sent.empty() &&
                          client == inserted_->client &&
                          recorded == source_->object(change_.remedy.step).next_call;
  if (is_retried) return inserted_->sent.back();
  for (const Renumbering& one : std::views::reverse(renumberings_)) {
    if (one.client != client || one.recorded > recorded) continue;
    return one.replayed == 0 ? 0 : recorded - one.recorded + one.replayed;
  }
  return recorded;
}

// A watch that resumes uses up a number, so watches are matched by name. Those of programs have none, and go by order.
std::uint64_t ChangedReplay::watch_number(std::uint32_t client, std::uint64_t recorded) const {
  const client::Client* before = sim::find_client(source_->at_end().world(), client);
  const client::Client* now = sim::find_client(world(), client);
  const client::Watch* watch = before == nullptr ? nullptr : before->watches().find(recorded);
  if (watch == nullptr) return recorded;  // a real client's
  if (now == nullptr) return 0;
  std::size_t earlier = 0;
  for (const auto& [number, one] : before->watches()) {
    if (number < recorded && one.name == watch->name) ++earlier;
  }
  for (const auto& [number, one] : now->watches()) {
    if (one.name == watch->name && earlier-- == 0) return number;
  }
  return 0;
}

std::optional<result::ClientResult> ChangedReplay::result_of(result::StartedWork recorded) const {
  if (lines_ && recorded.step != 0) {
    return counterpart_of(recorded).transform([&](const result::StartedWork& work) {
      return result::result_of(work, world(), *state_.witness());
    });
  }
  const bool is_call = recorded.kind == result::StartedWork::Kind::Call;
  if (recorded.name.empty()) {
    recorded.call = is_call ? call_number(recorded.client, recorded.call)
                            : watch_number(recorded.client, recorded.call);
  }
  result::ClientResult out = result::result_of(recorded, world(), *state_.witness());
  if (out.kind == result::ClientResult::Kind::None) return std::nullopt;
  return out;
}

}  // namespace orrery::explain
