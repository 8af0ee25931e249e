#include "replay/replay_source.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "base/assert.h"
#include "compat/safety_rule_table.h"
#include "narration/narration.h"
#include "replay/scenario_replays.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

constexpr std::size_t kCheckpoints = 128;
constexpr std::size_t kLeastCheckpointDistance = 32;
constexpr std::size_t kMaxViolations = 1'000;

std::optional<server::BugSet>* bugs_brought_by(sim::Action& action) {
  if (auto* restart = get_if<sim::Restart>(&action)) return &restart->bugs;
  auto* join = get_if<sim::Join>(&action);
  return join == nullptr ? nullptr : &join->bugs;
}

const sim::MessageId* message_touched_by(const sim::Action& action) {
  if (const auto* drop = get_if<sim::Drop>(&action)) return &drop->message;
  if (const auto* delay = get_if<sim::Delay>(&action)) return &delay->message;
  const auto* duplicate = get_if<sim::Duplicate>(&action);
  return duplicate == nullptr ? nullptr : &duplicate->message;
}

Flaw flaw_of(switches::Bug bug) {
  return {.is_rule = false, .number = static_cast<std::uint16_t>(bug)};
}

Flaw flaw_of(SafetyRule rule) {
  return {.is_rule = true, .number = static_cast<std::uint16_t>(rule)};
}

}  // namespace

std::string_view Flaw::name() const {
  return is_rule ? server::row_of(rule()).name : server::to_text(bug());
}

std::string_view Flaw::invariant() const {
  return is_rule ? server::row_of(rule()).invariant : server::row_of(bug()).invariant;
}

std::vector<Flaw> flaws_of(const sim::Timeline& timeline) {
  std::set<Flaw> out;
  const auto add_bugs = [&](const server::BugSet& bugs) {
    for (const switches::Bug bug : bugs.list()) out.insert(flaw_of(bug));
  };
  for (const server::BugSet& bugs : timeline.config().bugs) add_bugs(bugs);
  for (const SafetyRuleSet omitted : timeline.config().omitted_rules) {
    for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
      if (omitted.has(row.rule)) out.insert(flaw_of(row.rule));
    }
  }
  for (std::size_t step = 1; step <= branch_length(timeline); ++step) {
    sim::Action action = timeline.action_before(step);
    if (const auto* bugs = bugs_brought_by(action); bugs != nullptr && *bugs) add_bugs(**bugs);
    if (const auto* set = get_if<sim::SetRule>(&action)) out.insert(flaw_of(set->rule));
  }
  return {out.begin(), out.end()};
}

sim::Action fix_of(Flaw flaw) {
  if (flaw.is_rule) return sim::SetRule{.member = 0, .rule = flaw.rule(), .on = true};
  return sim::FixBug{flaw.bug()};
}

sim::Action without_flaws(sim::Action action, const std::vector<Flaw>& flaws) {
  if (auto* set = get_if<sim::SetRule>(&action))
    set->on = set->on || std::ranges::contains(flaws, flaw_of(set->rule));
  std::optional<server::BugSet>* bugs = bugs_brought_by(action);
  if (bugs == nullptr || !*bugs) return action;
  for (const Flaw flaw : flaws) {
    if (!flaw.is_rule) (*bugs)->remove(flaw.bug());
  }
  return action;
}

sim::Action with_recorder(sim::Action action, switches::BugRecorder* recorder) {
  std::optional<server::BugSet>* bugs = bugs_brought_by(action);
  if (bugs != nullptr && *bugs) (*bugs)->set_recorder(recorder);
  return action;
}

const sim::EventQueueKey* first_event(const sim::World& world) {
  for (const auto& [key, present] : world.event_queue()) {
    if (world.held().empty() || !world.held().contains(key.subject)) return &key;
  }
  return nullptr;
}

std::size_t branch_length(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

Leadership leadership_in(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0) return {};
  return {.member = leader, .term = world.member(leader).running().raft.term()};
}

std::uint64_t message_kind_of(const server::Payload& payload) {
  if (const auto* raft = get_if<raftpb::Message>(&payload)) return digest_of(raft->type);
  if (const auto* own = get_if<server::ProgramMessage>(&payload)) return digest_of(own->type);
  return payload.index();
}

StepObject object_of(const sim::World& before, const sim::Action& action) {
  StepObject out;
  if (const auto* submit = get_if<sim::Submit>(&action)) {
    const client::Client* caller = sim::find_client(before, submit->client);
    out.next_call = caller == nullptr ? 1 : caller->next_call();
  }
  const sim::MessageId* id = message_touched_by(action);
  const sim::InFlight* message = id == nullptr ? nullptr : before.network().find(*id);
  if (message == nullptr) return out;
  out.message_kind = message_kind_of(message->payload);
  const sim::ChannelId channel{id->from, id->to, id->channel};
  for (const sim::InFlight& one : before.network().channels().find(channel)->queue) {
    if (one.number == id->number) break;
    if (message_kind_of(one.payload) == out.message_kind) ++out.message_rank;
  }
  return out;
}

Digest conversation_of(const sim::World& world, std::uint32_t member) {
  const server::ProgramState& program = *world.member(member).program();
  // The number of restarts decides the seed that the program is given.
  const Digest life = combine(member, world.member(member).restarts());
  return combine(combine(life, program.so_far), digest_of(program.next_event()));
}

ReplaySource::ReplaySource(sim::Timeline timeline, std::size_t end, bool is_checking,
                           bool keeps_results)
    : timeline_(std::move(timeline)),
      end_(end),
      recorder_(std::make_unique<switches::BugRecorder>()),
      walker_(timeline_.world_at(0), is_checking) {
  if (keeps_results) walker_.keep_results();
  checkpoints_.emplace(0, walker_);
  timings_.push_back({.due = walker_.world().now(), .time = walker_.world().now()});
  leaderships_.push_back(leadership_in(walker_.world()));
  walker_.record_bugs(recorder_.get());
}

std::size_t ReplaySource::steps_played() const {
  return scenario_ == nullptr ? 0 : scenario_->steps_played();
}

std::size_t ReplaySource::advance(std::size_t steps) {
  std::size_t done = 0;
  for (; done < steps && !is_done(); ++done) walk_one_step();
  return done;
}

void ReplaySource::walk_one_step() {
  const std::size_t step = timings_.size();
  const sim::Action action = timeline_.action_before(step);
  const sim::World& world = walker_.world();
  const sim::EventQueueKey* first = first_event(world);
  const bool is_default = first != nullptr && sim::action_of(world, first->subject) == action;
  const Nanos due = is_default ? first->due : Nanos(0);
  if (narration::is_act_of_people(action)) objects_.emplace(step, object_of(world, action));
  if (const auto* reply = get_if<sim::Reply>(&action)) {
    replies_.emplace(conversation_of(world, reply->member), *reply);
  }
  perform_traced(action, step);
  timings_.push_back(
      {.due = is_default ? due : world.now(), .time = world.now(), .is_default = is_default});
  if (const Leadership now = leadership_in(world); !now.is_same_as(leaderships_.back()))
    leaderships_.push_back({.member = now.member, .term = now.term, .since = step});
  for (const Violation& one : walker_.latest()) {
    if (violations_.size() < kMaxViolations) violations_.push_back({.step = step, .what = one});
  }
  if (step % std::max(kLeastCheckpointDistance, end_ / kCheckpoints) == 0) {
    checkpoints_.emplace(step, walker_).first->second.record_bugs(nullptr);
  }
}

void ReplaySource::perform_traced(const sim::Action& action, std::size_t step) {
  const sim::World& world = walker_.world();
  const bool traces_rules =
      !world.ever_omitted_rules().empty() && !sim::reads_large_store(world, action);
  std::vector<GuardRecord> guards;
  const bool is_done =
      walker_.perform(with_recorder(action, recorder_.get()), traces_rules ? &guards : nullptr);
  check(is_done, "a recorded action can be performed again");
  for (const GuardRecord& guard : guards) {
    if (guard.ignored && guard.rule) add_execution(flaw_of(*guard.rule), step);
  }
  for (const switches::BugExecution& one : recorder_->executions) {
    add_execution(flaw_of(one.bug), step);
  }
  recorder_->executions.clear();
}

void ReplaySource::add_execution(Flaw flaw, std::size_t step) {
  std::vector<std::size_t>& steps = executions_[flaw];
  if (steps.empty() || steps.back() != step) steps.push_back(step);
}

StepObject ReplaySource::object(std::size_t step) const {
  const auto found = objects_.find(step);
  return found == objects_.end() ? StepObject{} : found->second;
}

const std::pair<const std::size_t, CheckedWorld>& ReplaySource::checkpoint_before(
    std::size_t position) const {
  return *std::prev(checkpoints_.upper_bound(position));
}

CheckedWorld ReplaySource::state_at(std::size_t position) const {
  const auto& [start, checkpoint] = checkpoint_before(position);
  CheckedWorld out = checkpoint;
  for (std::size_t step = start + 1; step <= position; ++step)
    out.perform(timeline_.action_before(step));
  return out;
}

const Leadership& ReplaySource::leadership_at(std::size_t position) const {
  return *std::prev(std::ranges::upper_bound(leaderships_, position, {}, &Leadership::since));
}

const sim::Reply* ReplaySource::reply_in(Digest conversation) const {
  const auto found = replies_.find(conversation);
  return found == replies_.end() ? nullptr : &found->second;
}

}  // namespace orrery::explain
