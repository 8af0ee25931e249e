#include "serve/server/live_world.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "script/console/release_options.h"
#include "script/runs/run_file.h"
#include "sim/world_lookups.h"

namespace orrery::net {

namespace {

// The maximum number of steps to run before checking on waiting callers.
constexpr std::uint64_t kSteps = 100'000;

// The command that a saved run records as the source of its actions. It is a stored value.
constexpr const char* kCommand = "front door";

// Far longer than a cluster needs to elect a leader.
constexpr Nanos kSettleTime = seconds(60);

bool all_know_a_leader(const sim::World& world) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    if (memory->seen_leader == NodeId(0) || memory->applied < memory->raft.log().committed())
      return false;
    if (memory->raft.is_leader() && !memory->lessor.is_primary()) return false;
  }
  return true;
}

// etcd is ready to serve once it has published its client URLs to the cluster.
bool all_are_published(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (!member.up()) continue;
    const server::Membership& members = member.running().membership;
    const rpc::Member* self = members.find(member.id());
    const auto& peer = member.plan().peers[no - 1];
    // With remote peers, they must confirm this member's membership, and initial members must learn the cluster
    // version.
    const bool has_others = world.config().settings.members.others_outside;
    const bool is_undecided = member.plan().initial_members > 0 && members.version().empty();
    if (has_others && (self == nullptr || is_undecided)) return false;
    const bool is_published =
        self == nullptr || (self->name == peer.name && self->client_urls == peer.client_urls());
    if (!is_published) return false;
  }
  return true;
}

}  // namespace

server::Settings live_settings() {
  server::Settings settings;
  script::remove_latencies(settings);
  settings.watches.progress_interval = seconds(600);
  // The passwords are real, so they get the cost that etcd uses.
  settings.users.bcrypt_cost = 10;
  return settings;
}

LiveWorld::LiveWorld(const sim::WorldConfig& config, bool recording)
    : world_(config), recording_(recording) {}

bool LiveWorld::is_settled() const {
  return all_know_a_leader(world_) && all_are_published(world_);
}

Result<void> LiveWorld::settle() {
  const Nanos until = world_.now() + kSettleTime.value();
  while (!is_settled()) {
    const auto due = world_.next_due();
    if (!due || *due > until) {
      return fail(Errc::Budget,
                  text("no leader was elected within {} s", kSettleTime.value() / 1'000'000'000));
    }
    while (!run_until(*due)) {
    }
  }
  return {};
}

void LiveWorld::collect_responses() {
  if (watcher_) watcher_(world_);
  for (const client::ExternalClientResponse& one : world_.external_responses()) {
    calls_.on_response(one);
    external_responses_.push_back(one);
  }
  for (const server::Packet& packet : world_.elsewhere().outgoing) {
    if (auto answer = calls_.own_answer(packet)) external_responses_.push_back(std::move(*answer));
  }
}

Result<void> LiveWorld::let_in(const sim::Action& action) {
  if (run_writer_) run_writer_->say_steps(world_);
  const auto done = world_.perform(action);
  if (!done) return done;
  if (run_writer_) run_writer_->action(action, world_);
  if (recording_) entries_.push_back({.defaults = std::exchange(defaults_, 0), .action = action});
  collect_responses();
  return {};
}

void LiveWorld::perform(const sim::Action& action) {
  check(let_in(action).has_value(), "an action from an external client or peer can be performed");
}

Result<void> LiveWorld::act(const sim::Action& action) {
  return let_in(action);
}

void LiveWorld::say_as_it_goes() {
  check(world_.steps() == 0, "recording starts before the first step");
  run_writer_.emplace(world_.config(), kCommand);
}

// Advances the world's clock to `now`, unless an event is due by then, which must run first.
void LiveWorld::advance_to(Nanos now) {
  const auto due = world_.next_due();
  const bool is_idle = !due || *due > now;
  if (is_idle && world_.now() < now) perform(sim::Wait{.until = now});
}

void LiveWorld::submit(const std::vector<RpcEvent>& events, Nanos now) {
  if (events.empty()) return;
  advance_to(now);
  for (const RpcEvent& event : events) {
    const auto action = calls_.action_for(event, world_);
    if (!action) {
      const CallId call_id = visit([](const auto& held) { return held.call_id; }, event);
      external_responses_.push_back({.ticket = call_id, .error = action.error()});
    } else if (*action) {
      perform(**action);
    }
  }
  for (const sim::Action& departure : calls_.departures(world_)) perform(departure);
}

void LiveWorld::take_default_step(const sim::Action& next) {
  const auto done = world_.perform(next);
  check(done.has_value(), "the next scheduled action can be performed");
  ++defaults_;
  if (run_writer_) run_writer_->step(world_);
  if (watcher_ || !world_.external_responses().empty() || !world_.elsewhere().outgoing.empty())
    collect_responses();
}

// A recording only counts the steps of the default schedule.
void LiveWorld::retrace(const sim::Action& action) {
  world_.next() == action ? take_default_step(action) : perform(action);
}

bool LiveWorld::run_until(Nanos now, std::size_t max_responses) {
  const std::size_t responses_before = external_responses_.size();
  for (std::uint64_t steps = 0; steps < kSteps; ++steps) {
    const auto due = world_.next_due();
    if (!due || *due > now) return true;
    if (external_responses_.size() - responses_before >= max_responses) return false;
    take_default_step(*world_.next());
    if (!conditions_.empty()) carry_out_conditions();
  }
  return false;
}

void LiveWorld::carry_out_conditions() {
  for (const script::DueFault& one : conditions_.due(world_)) {
    std::string description = one.actions ? text("now: {}", one.line) : one.actions.error().detail;
    if (one.actions) {
      for (const sim::Action& action : one.actions->all) {
        if (const auto done = let_in(action); !done) description = done.error().detail;
      }
    }
    if (on_fault_) on_fault_(description);
  }
}

std::vector<client::ExternalClientResponse> LiveWorld::take_responses() {
  return std::exchange(external_responses_, {});
}

Result<script::SavedRun> LiveWorld::saved() const {
  if (!recording_) {
    return fail(Errc::InvalidState,
                "this session cannot be saved, because the server was started without --record");
  }
  script::RunRecorder recorder(script::run_head(world_.config()));
  sim::World world(world_.config());
  recorder.command(kCommand);
  const auto default_steps = [&](std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i) {
      const auto next = world.next();
      check(next && world.perform(*next), "a scheduled action can be replayed");
      recorder.action(sim::to_text(*next), true, world.digest());
    }
  };
  for (const Entry& entry : entries_) {
    default_steps(entry.defaults);
    check(world.perform(entry.action).has_value(), "a recorded external action can be replayed");
    recorder.action(sim::to_text(entry.action), false, world.digest());
  }
  default_steps(defaults_);
  if (world.digest() != world_.digest()) {
    return fail(Errc::Expectation,
                "the recording of this session is inconsistent: replaying it does not reproduce "
                "the running server's state");
  }
  return recorder.take();
}

}  // namespace orrery::net
