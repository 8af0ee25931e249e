#include "course/raft_grader/fuzz_runs.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/seeded_random.h"
#include "base/text.h"
#include "course/raft_grader/shrink.h"
#include "sim/world_lookups.h"

namespace orrery::lab::raft_grader {

namespace {

constexpr std::uint64_t kPut = 4;  // of ten requests the first four are reads, the next four puts

bool leads(const sim::World& world, std::uint32_t no) {
  return world.member(no).up() && world.member(no).running().raft.is_leader();
}

bool has_answered(const sim::World& world) {
  const auto is_done = [](const auto& one) {
    return one.second.answer && !one.second.answer->error;
  };
  return std::ranges::any_of(world.clients(), [&](const auto& client) {
    return std::ranges::any_of(client.second->calls(), is_done);
  });
}

class Schedule {
 public:
  Schedule(const FuzzPlan& aim, TestCluster& test_cluster, std::uint64_t seed)
      : aim_(aim), test_cluster_(test_cluster), seed_(seed) {}

  void play() {
    while (test_cluster_.answers() < aim_.answers && !test_cluster_.found()) {
      start_again(false);
      ask();
      if (chance(aim_.cuts, 1000)) cut_or_heal();
      const auto next = world().next();
      if (!next && down_.empty()) return;
      if (next) take(*next);
      if (!next) start_again(true);
    }
  }

 private:
  const sim::World& world() const { return test_cluster_.world(); }

  std::uint64_t pick(std::uint64_t bound) {
    return below(draw(seed_, Purpose::Schedule, 0, draws_++), bound);
  }
  bool chance(std::uint64_t of, std::uint64_t all = 100) { return of > 0 && pick(all) < of; }

  void take(const sim::Action& next) {
    if (const auto* letter = get_if<sim::Deliver>(&next)) {
      if (letter->message.from.kind == server::Address::Kind::Member &&
          letter->message.to.kind == server::Address::Kind::Member && disturbs(letter->message)) {
        return;
      }
    }
    const auto* lane = get_if<sim::RunLane>(&next);
    const bool is_timer = lane != nullptr && lane->lane.kind == server::LaneKind::Timer;
    if (is_timer && !leads(world(), lane->member) && chance(aim_.meeting_timers)) {
      wake_others(lane->member);
    }
    if (!test_cluster_.perform(next)) return;
    if (lane != nullptr) return cut_power(lane->member);
    const auto* letter = get_if<sim::Deliver>(&next);
    if (letter != nullptr && letter->message.to.kind == server::Address::Kind::Member) {
      cut_power(letter->message.to.no);
    }
  }

  // Considers each message once. Returns true if it is not delivered now.
  bool disturbs(const sim::MessageId& message) {
    std::uint64_t& known = judged_[{message.from, message.to, message.channel}];
    if (message.number <= known) return false;
    known = message.number;
    if (leads(world(), message.from.no)) {
      return chance(aim_.lost_from_leader) && test_cluster_.perform(sim::Drop{.message = message});
    }
    if (chance(aim_.doubled)) test_cluster_.perform(sim::Duplicate{.message = message});
    const std::int64_t wait = (pick(2) == 0 ? 30 : 200) * kMillisecond;
    return chance(aim_.late) &&
           test_cluster_.perform(sim::Delay{.message = message, .by = Nanos(wait)});
  }

  // Fires the other timers that are about to expire.
  void wake_others(std::uint32_t first) {
    for (const sim::EnabledAction& one : world().enabled()) {
      const auto* lane = get_if<sim::RunLane>(&one.action);
      const bool is_timer = lane != nullptr && lane->lane.kind == server::LaneKind::Timer;
      if (!is_timer || lane->member == first || leads(world(), lane->member)) continue;
      if (one.due > world().now() + 300 * kMillisecond || pick(4) == 0) continue;
      if (!test_cluster_.perform(one.action)) return;
    }
  }

  // Cuts the power of a node that is about to save, or has just saved and told others.
  void cut_power(std::uint32_t no) {
    if (test_cluster_.found() || !world().member(no).up() || !chance(aim_.power_cuts)) return;
    if (!test_cluster_.perform(sim::Crash{.member = no, .survivors = {}})) return;
    down_[no] = pick(10) < 7 ? 0 : pick(60);
  }

  void start_again(bool at_once) {
    for (auto at = down_.begin(); at != down_.end();) {
      if (!at_once && at->second > 0) {
        --at->second;
        ++at;
        continue;
      }
      test_cluster_.perform(sim::Restart{.member = at->first});
      at = down_.erase(at);
    }
  }

  void cut_or_heal() {
    const bool is_cut = !world().network().cuts().empty();
    const std::uint64_t alone = pick(world().member_count()) + 1;
    const std::uint64_t with = pick(world().member_count()) + 1;
    for (std::uint32_t a = 1; a <= world().member_count(); ++a) {
      for (std::uint32_t b = 1; b <= world().member_count(); ++b) {
        const auto from = server::member_address(a);
        const auto to = server::member_address(b);
        const bool is_apart = (a == alone || a == with) != (b == alone || b == with);
        if (is_cut && world().network().is_cut(from, to))
          test_cluster_.perform(sim::HealLink{from, to});
        if (!is_cut && is_apart) test_cluster_.perform(sim::Cut{from, to});
      }
    }
  }

  void ask() {
    for (std::uint32_t no = 1; no <= aim_.clients; ++no) {
      const client::Client* client = sim::find_client(world(), no);
      const bool waits = client != nullptr && !client->open_calls().empty();
      if (waits || !chance(10)) continue;
      test_cluster_.ask(text("c{} {}", no, request()));
      if (aim_.asks_twice && chance(50)) ask_again(no);
    }
  }

  std::string request() {
    const std::string key = pick(2) == 0 ? "a" : "b";
    const std::uint64_t dice = pick(10);
    const std::uint64_t kind = aim_.only_puts ? kPut : dice;
    const std::uint64_t first = pick(world().member_count()) + 1;
    std::string to = text("--endpoints=n{}", first);
    for (std::uint64_t i = 1; i < world().member_count(); ++i) {
      to += text(",n{}", (first + i - 1) % world().member_count() + 1);
    }
    if (kind < kPut) return text("get {} {}", key, to);
    if (kind < kPut + 4) return text("put {} {} {}", key, ++values_, to);
    if (kind < 9) return text("del {} {}", key, to);
    return text(R"(txn {3} if value("{0}") = "{1}" then put {0} {2})", key, values_, values_ + 1,
                to);
  }

  // Duplicates the request in the network, as if its client had timed out and retried.
  void ask_again(std::uint32_t client) {
    for (const auto& [channel, state] : world().network().channels()) {
      if (channel.from != server::client_address(client) || state.queue.empty()) continue;
      test_cluster_.perform(sim::Duplicate{
          .message = {channel.from, channel.to, channel.channel, state.queue.back().number}});
      return;
    }
  }

  const FuzzPlan& aim_;
  TestCluster& test_cluster_;
  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  std::uint64_t values_ = 0;
  std::map<sim::ChannelId, std::uint64_t> judged_;
  std::map<std::uint32_t, std::uint64_t> down_;  // and for how many steps more
};

}  // namespace

FuzzResult fuzz_for(const FuzzPlan& aim, const std::string& program, sim::Programs programs) {
  FuzzResult out;
  for (std::uint64_t seed = 1; seed <= aim.runs && !out.found; ++seed) {
    TestCluster test_cluster(config_for(program, aim.members, seed, aim.room), programs);
    Schedule(aim, test_cluster, seed).play();
    out.says_something =
        out.says_something ||
        (aim.clients == 0 ? test_cluster.has_led() : has_answered(test_cluster.world()));
    if (test_cluster.found()) out.found = std::move(test_cluster);
  }
  return out;
}

}  // namespace orrery::lab::raft_grader
