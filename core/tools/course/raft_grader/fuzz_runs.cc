#include "course/raft_grader/fuzz_runs.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/seeded_random.h"
#include "base/text.h"
#include "course/raft_grader/shrink.h"

namespace orrery::course::raft_grader {

namespace {

// Ends a run of a program that mostly ticks.
constexpr std::uint64_t kMaxEventsPerMessage = 4;

class Schedule {
 public:
  Schedule(const FuzzPlan& plan, Scenario& scenario, std::uint64_t seed)
      : plan_(plan), s_(scenario), seed_(seed) {
    for (std::uint64_t* rate : {&plan_.lost_from_leader, &plan_.lost, &plan_.late, &plan_.reordered,
                                &plan_.duplicated, &plan_.meeting_timers, &plan_.power_cuts}) {
      *rate = *rate * std::min<std::uint64_t>(pick(4), 2) / 2;
    }
    think_time_ = timeout() / (pick(3) == 0 ? 16 : 2);
    next_partition_ = timeout() + up_to(2 * timeout());
  }

  void play() {
    if (plan_.quota_bytes > 0) fill_log();
    const std::size_t end = s_.cluster().answers() + kMaxEventsPerMessage * plan_.messages;
    for (std::uint64_t idle = 0;
         s_.is_running() && messages_ + idle < plan_.messages && s_.cluster().answers() < end;) {
      restart_due_members();
      if (s_.now() >= next_partition_) change_partition();
      for (std::uint32_t client = 1; client <= plan_.clients; ++client) ask(client);
      if (const auto next = s_.next()) {
        take(*next);
      } else {
        s_.run(s_.timing().heartbeat);
        ++idle;
      }
    }
    recover();
  }

 private:
  struct ClientState {
    ClientCall call;
    Duration next_request = 0;
  };

  Duration timeout() const { return s_.timing().election; }
  std::uint64_t pick(std::uint64_t bound) {
    return below(draw(seed_, Purpose::Schedule, 0, draws_++), bound);
  }
  bool chance(std::uint64_t of, std::uint64_t all = 100) { return of > 0 && pick(all) < of; }
  Duration up_to(Duration max_duration) {
    return static_cast<Duration>(pick(static_cast<std::uint64_t>(max_duration) + 1));
  }
  Node some_member() { return static_cast<Node>(pick(plan_.members) + 1); }

  // Brings the faults close to a compaction, and often leaves a member in need of a snapshot.
  void fill_log() {
    const Group group = s_.all_but({chance(70) ? some_member() : 0});
    s_.keep_only(group);
    for (std::uint64_t writes = pick(40); writes > 0; --writes) s_.write(group);
    s_.restore();
  }

  void recover() {
    s_.restore();
    if (plan_.clients == 0) {
      s_.expect_leader(s_.all());
      return;
    }
    s_.converge(s_.all());
    if (plan_.reads) s_.read(s_.all());
  }

  void take(const sim::Action& next) {
    Node actor = 0;
    if (const auto* deliver = get_if<sim::Deliver>(&next)) {
      const sim::MessageId& message = deliver->message;
      if (message.channel == server::Channel::General && disturbs(message)) return;
      if (message.to.kind == server::Address::Kind::Member) actor = message.to.no;
    } else if (const auto* lane = get_if<sim::RunLane>(&next)) {
      actor = lane->member;
      const bool is_timer = lane->lane.kind == server::LaneKind::Timer;
      if (is_timer && !s_.leads(actor) && chance(plan_.meeting_timers)) fire_other_timers(actor);
    }
    if (actor == 0) return s_.perform(next);
    const bool has_led = s_.leads(actor);
    const std::uint64_t applied = s_.applied(actor);
    s_.perform(next);
    const bool is_new_leader = !has_led && s_.leads(actor);
    const bool has_committed = has_led && s_.applied(actor) > applied;
    if ((is_new_leader && chance(15)) || (has_committed && chance(4))) isolate(actor);
    if (chance(plan_.power_cuts, 1'000)) cut_power(actor);
  }

  // Considers each message once. Returns true if it is not delivered now.
  bool disturbs(const sim::MessageId& message) {
    std::uint64_t& known = considered_[channel_of(message)];
    if (message.number <= known) return false;
    known = message.number;
    ++messages_;
    const bool is_from_leader = s_.leads(message.from.no);
    if (chance(is_from_leader ? plan_.lost_from_leader : plan_.lost)) {
      s_.perform(sim::Drop{.message = message});
      return true;
    }
    if (chance(plan_.duplicated)) s_.delay_copy(message, s_.now() + some_delay());
    if (chance(plan_.reordered)) {
      s_.delayed().delay(message, s_.now() + some_delay());
      return true;
    }
    // A leader sends so often that its delays would add up.
    if (!chance(plan_.late, is_from_leader ? 400 : 100)) return false;
    s_.perform(sim::Delay{.message = message,
                          .by = Nanos(chance(50) ? timeout() / 10 : timeout() * 2 / 3)});
    return true;
  }

  // Overtaken by the next exchange, the next heartbeat, or a whole election.
  Duration some_delay() {
    const std::array longest{5 * kMillisecond, 2 * s_.timing().heartbeat, 4 * timeout()};
    return up_to(longest[pick(longest.size())]);
  }

  void fire_other_timers(Node first) {
    for (const sim::EnabledAction& one : s_.world().enabled()) {
      const auto* lane = get_if<sim::RunLane>(&one.action);
      const bool is_timer = lane != nullptr && lane->lane.kind == server::LaneKind::Timer;
      if (!is_timer || lane->member == first || s_.leads(lane->member)) continue;
      if (one.due.value() <= s_.now() + timeout() && chance(75)) s_.perform(one.action);
    }
  }

  // Usually restarts at once, while the others still rely on what the node promised. A leader's lease relies on its
  // followers' memory, so where reads are checked the node stays down until any lease has expired.
  void cut_power(Node node) {
    if (!plan_.has_durable_log && s_.cluster().monitor().has_seen_leader()) return;
    const Duration least = plan_.reads ? timeout() : 0;
    for (const Node one : plan_.has_durable_log&& chance(10) ? s_.all() : Group{node}) {
      if (!s_.is_up(one)) continue;
      s_.crash(one);
      down_until_[one] = s_.now() + least + (chance(70) ? 0 : up_to(2 * timeout()));
    }
  }

  void restart_due_members() {
    for (auto at = down_until_.begin(); at != down_until_.end();) {
      if (at->second > s_.now()) {
        ++at;
        continue;
      }
      s_.restart(at->first);
      at = down_until_.erase(at);
    }
  }

  template <class IsCut>
  void set_links(const IsCut& is_cut) {
    for (const Node from : s_.all()) {
      for (const Node to : s_.all_but({from}))
        is_cut(from, to) ? s_.cut(from, to) : s_.heal(from, to);
    }
    next_partition_ = s_.now() + timeout() / 2 + up_to(2 * timeout());
  }

  // The node keeps at most a minority.
  void isolate(Node node) {
    const Node with = plan_.members > 3 ? some_member() : node;
    const auto is_inside = [&](Node one) { return one == node || one == with; };
    set_links([&](Node from, Node to) { return is_inside(from) != is_inside(to); });
  }

  void change_partition() {
    const std::uint64_t roll = pick(10);
    const Node leader = s_.leader(s_.all());
    if (roll < 3) return set_links([](Node, Node) { return false; });
    if (roll < 5) return set_links([&](Node, Node) { return chance(25); });
    isolate(roll < 8 && leader != 0 ? leader : some_member());
  }

  void ask(std::uint32_t client) {
    ClientState& state = clients_[client];
    if (s_.now() < state.next_request || s_.is_open(state.call)) return;
    state.next_request = s_.now() + up_to(think_time_);
    Group endpoints = s_.all();
    std::ranges::rotate(endpoints,
                        endpoints.begin() + static_cast<std::ptrdiff_t>(some_member() - 1));
    state.call = s_.submit(request(), endpoints, client);
    if (plan_.asks_twice && chance(50)) s_.copy_request(state.call, s_.now() + some_delay());
  }

  // The values differ from those of Scenario::put, and a swap expects the key's latest value so that it can succeed.
  std::string request() {
    const std::string key = chance(70) ? "a" : "b";
    const std::uint64_t roll = plan_.reads ? pick(10) : 4;
    if (roll < 4) return text("get {}", key);
    if (roll == 9) return text("del {}", key);
    const std::uint64_t before = std::exchange(latest_[key], ++values_);
    if (roll < 7) return text("put {} v{}", key, values_);
    return text(R"(txn if value("{0}") = "v{1}" then put {0} v{2})", key, before, values_);
  }

  FuzzPlan plan_;  // with this run's rates
  Scenario& s_;
  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  std::uint64_t messages_ = 0;
  std::uint64_t values_ = 0;
  Duration think_time_ = 0;
  Duration next_partition_ = 0;
  std::map<std::string, std::uint64_t> latest_;         // by key
  std::map<sim::ChannelId, std::uint64_t> considered_;  // the last message's number
  std::map<Node, Duration> down_until_;
  std::map<std::uint32_t, ClientState> clients_;
};

}  // namespace

void play_random_schedule(const FuzzPlan& plan, Scenario& run) {
  Schedule(plan, run, run.world().config().seed).play();
}

FuzzResult fuzz_for(const FuzzPlan& plan, const std::string& program,
                    const sim::ExternalNodeInterface& programs, Timing timing) {
  FuzzResult out;
  std::uint64_t storms = 0;
  for (std::uint64_t seed = 1; seed <= plan.runs && !out.failed; ++seed) {
    sim::WorldConfig config = config_for(program, plan.members, seed, plan.quota_bytes);
    // A client whose request was lost must get to send another within the run.
    config.settings.calls.client_timeout = Nanos(2 * timing.election + 4 * timing.heartbeat);
    Scenario run(config, programs, timing);
    play_random_schedule(plan, run);
    const auto has_installed = [&](Node node) { return run.history(node).snapshots_installed > 0; };
    if (run.is_running() &&
        (plan.quota_bytes == 0 || std::ranges::any_of(run.all(), has_installed))) {
      out.is_conclusive = true;
    }
    // A rare storm shows no violation: duplicates can multiply, and a repair can repeat until the next compaction.
    if (run.is_storm() && ++storms <= plan.runs / 8) continue;
    // No program can bound the entries that faults leave uncommitted or deliver at once.
    if (run.failure() && run.failure()->what != SafetyEventKind::DiskFull) {
      out.failed = std::move(run);
    }
  }
  return out;
}

}  // namespace orrery::course::raft_grader
