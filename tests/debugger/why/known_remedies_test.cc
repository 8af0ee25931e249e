// Measures how often Why? finds the remedy of a generated run, and how often it credits a setting that bears on the
// outcome but cannot help in that run. It also builds the branch of each remedy that helps, and checks that a request
// which then fails was named. It tries 15 runs with a remedy and 8 without, or 135 and 72 with ORRERY_LONG=1.
// ORRERY_SEED sets the first seed.
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <random>
#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "sim/world_lookups.h"
#include "tests/debugger/why/explained_run.h"
#include "why/question/readings.h"
#include "why/question/world_facts.h"

namespace orrery::explain::testing {
namespace {

// In a line, {L} is the leader, {V} the follower that the harmed client uses, and {B} a bystander.
class StagedTrouble {
 public:
  explicit StagedTrouble(std::uint64_t seed) : seed_(seed), random_(seed) {}

  int between(int least, int most) {
    return least + static_cast<int>(random_() % static_cast<std::uint64_t>(most - least + 1));
  }
  std::string_view pick(const std::vector<std::string_view>& lines) {
    return lines[random_() % lines.size()];
  }

  // A third of the clusters have lost a leader before, and all have faults that harm nobody.
  void begin(std::string_view flags = "", int most_members = 5) {
    members_ = between(0, 1) == 0 ? 3 : most_members;
    play(text("cluster {} --seed {} {}\nsettle election", members_, seed_, flags));
    assign_roles();
    if (between(0, 2) == 0) {
      play("crash {L}\nrun 100ms\nsettle election\nrestart {L}\nrun 1s");
      assign_roles();
    }
    for (int left = between(1, 3); left > 0; --left) {
      play(pick({"disk {B} slow 8ms", "disk {L} slow 3ms", "link {L}->{B} latency 15ms",
                 "link {B}->{L} loss 10", "clock {B} 110", "clock {V} 90", "cut c4->{B}",
                 "freeze {B}\nrun 200ms\nthaw {B}", "crash {B}\nrun 100ms\nrestart {B}\nrun 1s"}));
      play(text("as c3: put other {} --via {{L}}", left));
      wait(10, 300);
    }
  }

  void play(std::string_view pattern) {
    std::string lines(pattern);
    for (std::size_t role = 0; role < roles_.size(); ++role) {
      const std::string name = text("{{{}}}", "LVB"[role]);
      for (std::size_t at = 0; (at = lines.find(name)) != std::string::npos;)
        lines.replace(at, name.size(), text("n{}", roles_.at(role)));
    }
    for (const std::string_view line : split_fields(lines, "\n"))
      console_.execute(std::string(line));
    script += lines + "\n";
  }
  void wait(int least_millis, int most_millis) {
    play(text("run {}ms", between(least_millis, most_millis)));
  }
  const sim::Timeline& timeline() const { return console_.interpreter.timeline(); }
  IndexedRun indexed() const { return script::indexed_run(console_.interpreter); }

  std::string script;
  std::string topic;
  std::string remedy;                // empty if there is none
  std::vector<std::string> useless;  // in a run without a remedy, all are

 private:
  void assign_roles() {
    const std::uint32_t leader = sim::leader_number(console_.interpreter.world());
    const auto count = static_cast<std::uint32_t>(members_);
    const std::uint32_t victim =
        (leader + static_cast<std::uint32_t>(between(0, members_ - 2))) % count + 1;
    std::uint32_t bystander = 1;
    while (bystander == leader || bystander == victim) ++bystander;
    roles_ = {leader, victim, bystander};
  }

  std::uint64_t seed_;
  std::mt19937_64 random_;
  int members_ = 3;
  std::array<std::uint32_t, 3> roles_{};
  script::TestConsole console_;
};

// -- stages that runs with and without a remedy share

void begin_without_pre_vote(StagedTrouble& run) {
  run.begin(run.pick({"--pre-vote=false", "--as v3.4"}));
  run.topic = "leader";
}

int begin_with_lease(StagedTrouble& run) {
  const int ttl = run.between(2, 5);
  run.begin();
  run.play(text("lease grant {} --via {{L}}\nput k me --lease L1 --via {{L}}", ttl));
  run.topic = run.pick({"L1", "key k"});
  return ttl * 1'000;
}

void stage_silent_watch(StagedTrouble& run, std::string_view fault) {
  run.begin();
  run.play("as c2: watch k --via {V} --require-leader=false\nrun 50ms");
  run.play(fault);
  run.wait(10, 2'000);
  run.play("put k new --via {L}");
  run.wait(500, 6'000);
  run.topic = "w1";
}

void stage_resumed_watch(StagedTrouble& run, int idle_millis) {
  run.begin();
  run.play("put k 1 --via {L}\nas c2: watch k --via {V} --require-leader=false\nrun 50ms");
  run.play(text("repeat {} put busy% v --via {{L}}", run.between(3, 12)));
  run.wait(idle_millis, 4 * idle_millis);
  const auto revision = sim::find_furthest(run.timeline().world())->store.current_revision();
  run.play(text("compact {} --via {{L}}\nsettle\ncrash {{V}}", revision));
  run.play("run 300ms\nrestart {V}\nrun 4s");
  run.topic = "w1";
}

void stage_second_watch(StagedTrouble& run, int ttl, std::string_view meanwhile) {
  run.begin(text("--auth-token-ttl {}", ttl));
  run.play("user add root:secret\nuser grant-role root root\nauth enable\nsettle");
  run.play("as c2: watch a --user root:secret --via {V} --require-leader=false\nrun 100ms");
  run.play(meanwhile);
  run.play("as c2: watch b --user root:secret --via {V} --with w1 --require-leader=false\nrun 1s");
  run.topic = "w2";
}

void stage_old_revision(StagedTrouble& run, std::string_view retention, bool compacts, int millis) {
  run.begin(text("--auto-compaction-retention {}", retention));
  const auto old = sim::find_furthest(run.timeline().world())->store.current_revision() + 1;
  run.play("repeat 4 put k % --via {L}");
  if (compacts) run.play(text("compact {} --via {{L}}", old + 2));
  run.wait(millis, 2 * millis);
  const bool is_watch = run.between(0, 1) == 0;
  run.play(text("as c2: {} k --rev {} --via {{V}}\nrun 500ms", is_watch ? "watch" : "get", old));
  run.topic = is_watch ? "w1" : "request";
}

using TroubleStage = void (*)(StagedTrouble&);

constexpr auto kCurable = std::to_array<TroubleStage>({
    [](StagedTrouble& run) {
      run.remedy = "pre-vote";
      begin_without_pre_vote(run);
      run.play("partition {V}");
      // No timeout that is tried outlasts this.
      if (run.between(0, 2) == 0) run.useless = {"election-timeout"};
      run.wait(run.useless.empty() ? 2'500 : 23'000, run.useless.empty() ? 8'000 : 25'000);
      run.play("heal\nrun 5s");
    },
    [](StagedTrouble& run) {
      run.remedy = "election-timeout";
      begin_without_pre_vote(run);
      const std::string_view fault = run.pick({"freeze {L}", "partition {L}", "hold {L} raft"});
      // A partitioned leader campaigns, and pre-vote does prevent the second election at its return.
      if (!fault.starts_with("partition")) run.useless = {"pre-vote"};
      run.play(fault);
      run.wait(2'500, 8'000);
      run.play("thaw {L}\nheal\nrelease");
      run.play("run 4s");
    },
    [](StagedTrouble& run) {
      run.remedy = "require-leader";
      stage_silent_watch(run, "partition {V}");
    },
    [](StagedTrouble& run) {
      run.remedy = "progress-notify";
      stage_resumed_watch(run, 2'500);
    },
    [](StagedTrouble& run) {
      run.remedy = "linearizable";
      run.begin();
      run.play("put k old --via {L}\nrun 200ms");
      run.play(run.pick({"partition {V}", "hold {V} apply", "link {L}->{V} latency 600ms"}));
      run.play("put k new --via {L}");
      run.wait(1, 300);
      run.play("get k --consistency s --via {V}");
      run.topic = "request";
    },
    [](StagedTrouble& run) {
      run.remedy = "lease-ttl";
      const int ttl = begin_with_lease(run);
      run.play("as c2: lease keep-alive L1 --via {V} &");
      run.wait(100, 2'000);
      const bool is_paused = run.between(0, 1) == 0;
      run.play(is_paused ? "pause keepalive1" : "partition c2");
      run.wait(ttl + 1'000, 3 * ttl);
      run.play(is_paused ? "resume keepalive1\nrun 1s" : "heal\nrun 1s");
    },
    [](StagedTrouble& run) {
      run.remedy = "auth-token-ttl";
      const int ttl = run.between(1, 4);
      stage_second_watch(run, ttl, text("run {}s", ttl + run.between(2, 8)));
    },
    [](StagedTrouble& run) {
      run.remedy = "auto-compaction-retention";
      const int period = run.between(1, 2);
      stage_old_revision(run, text("{}s", period), false, 2'500 * period);
    },
    [](StagedTrouble& run) {
      run.remedy = "quota-backend-bytes";
      run.begin(text("--quota-backend-bytes {}", run.between(40, 70) * 1'000));
      for (int left = run.between(3, 6); left > 0; --left)
        run.play(text("repeat 6 put k{}-% {}\nrun 150ms", left, std::string(3'000, 'x')));
      run.play("put last v");
      run.topic = "request";
    },
    [](StagedTrouble& run) {
      run.remedy = "snapshot-catchup-entries";
      run.begin(text("--snapshot-count 10 --snapshot-catchup-entries {}", run.between(2, 8)));
      const bool crashes = run.between(0, 1) == 0;
      run.play(crashes ? "crash {V}" : "partition {V}");
      run.play(text("repeat {} put k% v --via {{L}}", run.between(25, 60)));
      run.play(crashes ? "restart {V}\nrun 2s" : "heal\nrun 2s");
      run.topic = "snapshot";
    },
    // A leader that is kept although it is stuck makes the writes in between fail.
    [](StagedTrouble& run) {
      run.remedy = "election-timeout";
      begin_without_pre_vote(run);
      run.play("freeze {L}\nrun 3s\nas c2: put during 1 --via {V}");
      run.wait(5'500, 6'500);
      run.play("thaw {L}\nrun 2s");
    },
    [](StagedTrouble& run) {
      const bool is_isolated = run.between(0, 1) == 0;
      run.remedy = is_isolated ? "retry-at-leader" : "retry";
      run.begin();
      run.play(text("partition {{L}}\nput k v --via {{{}}}", is_isolated ? "L" : "V"));
      run.topic = "request";
    },
    [](StagedTrouble& run) {
      run.remedy = "reclaim-space";
      run.begin(text("--quota-backend-bytes {}", run.between(80, 110) * 1'000));
      for (int left = 8; left > 0; --left)
        run.play(text("repeat 6 put k {}\nrun 150ms", std::string(3'000, 'x')));
      run.play("put last v");
      run.topic = "request";
    },
    [](StagedTrouble& run) {
      run.remedy = "remove-dead-member";
      run.begin("", 3);
      run.play("run 6s\ncrash {V}");
      run.wait(6'000, 9'000);
      run.play("member add new --peer-urls=http://new:2380 --via {L}");
      run.topic = "request";
    },
    [](StagedTrouble& run) {
      run.remedy = "shorter-lease-ttl";
      const int ttl = run.between(9, 15);
      run.begin();
      run.play(text("lock m --ttl={} --name a\nas c2: lock m --name b &\nrun 100ms\npause a", ttl));
      run.wait(ttl * 700, ttl * 1'400);
      run.topic = to_text(filter_questions(offered_questions(run.indexed()), run.timeline().world(),
                                           "a wait for the lock")
                              .all.at(0)
                              .topic,
                          run.timeline().world());
    },
});

constexpr auto kIncurable = std::to_array<TroubleStage>({
    [](StagedTrouble& run) {
      begin_without_pre_vote(run);
      run.play(run.pick({"crash {L}", "stop {L}", "move-leader {V}"}));
      run.wait(4'000, 6'000);
    },
    // The run ends before a longer timeout would.
    [](StagedTrouble& run) {
      begin_without_pre_vote(run);
      run.play(run.pick({"partition {L}", "freeze {L}", "hold {L} raft"}));
      run.wait(2'500, 5'000);
    },
    [](StagedTrouble& run) {
      const int ttl = begin_with_lease(run);
      run.play(run.pick({"run 10ms", "lease revoke L1",
                         "as c2: lease keep-alive L1 --via {V} &\nrun 500ms\npause keepalive1"}));
      run.wait(ttl + 1'000, 2 * ttl);
    },
    // The member keeps its leader.
    [](StagedTrouble& run) { stage_silent_watch(run, run.pick({"hold {V} apply", "pause w1"})); },
    [](StagedTrouble& run) { stage_resumed_watch(run, 1); },
    [](StagedTrouble& run) { stage_old_revision(run, "1h", true, 500); },
    [](StagedTrouble& run) {
      stage_second_watch(run, 60, "user passwd root secret --user root:secret\nrun 500ms");
    },
    // No side has a quorum.
    [](StagedTrouble& run) {
      begin_without_pre_vote(run);
      run.play("partition {L}\npartition {V}\npartition {B}\nput k v --via {L}");
      run.topic = "request";
    },
});

struct RemedyScore {
  std::uint64_t found = 0;
  std::uint64_t useless_tried = 0;
  std::uint64_t useless_credited = 0;
  std::uint64_t prevented = 0;  // runs
  std::uint64_t harmful = 0;    // remedies whose branch has a new failure
  std::uint64_t silent = 0;     // those of them that name none
};

// The lines of the users' calls that succeeded, with repetitions.
std::multiset<std::string> successes_in(const sim::World& world) {
  std::multiset<std::string> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (call.program == 0 && call.answer && !call.answer->error) out.insert(call.line);
    }
  }
  return out;
}

// Counts by lines in the branch that a user gets, and so shares nothing with the search's own comparison.
bool has_new_failure(const sim::Timeline& run, const Remedy& remedy) {
  const sim::Timeline branch = with_branch(run, what_if_remedy(run, remedy).value());
  const std::multiset<std::string> before = successes_in(run.world());
  const std::multiset<std::string> after = successes_in(branch.world());
  return static_cast<bool>(last_call(branch.world(), [&](const client::Call& call) {
    return call.answer && call.answer->error && after.count(call.line) < before.count(call.line);
  }));
}

void score_remedies(RemedyScore& score, TroubleStage stage, std::uint64_t seed) {
  StagedTrouble run(seed);
  stage(run);
  const auto question = parse_topic(run.indexed(), run.topic).and_then([&](const WhyTopic& topic) {
    return ask_why(run.timeline(), topic);
  });
  const WhyAnswer answer = question ? answer_why(run.timeline(), *question) : WhyAnswer();
  const RemedyScore before = score;
  for (const Remedy& one : answer.remedies) {
    const bool is_useless = run.remedy.empty() || std::ranges::count(run.useless, one.name) > 0;
    score.found += one.name == run.remedy && one.helps() ? 1U : 0U;
    score.useless_tried += is_useless ? 1U : 0U;
    score.useless_credited += is_useless && one.helps() ? 1U : 0U;
    if (!one.helps() || !has_new_failure(run.timeline(), one)) continue;
    ++score.harmful;
    if (one.worse.empty()) ++score.silent;
  }
  if (std::ranges::count(answer.remedies, Remedy::Verdict::Prevents, &Remedy::verdict) > 0)
    ++score.prevented;
  const bool is_missed = run.remedy.empty() ? answer.remedies.empty() : score.found == before.found;
  if (!is_missed && score.useless_credited == before.useless_credited &&
      score.silent == before.silent)
    return;
  std::puts(text("{} seed {}: {}\n{}why {}\n{}", is_missed ? "MISSED" : "CREDITED", seed,
                 run.remedy, run.script, run.topic,
                 question ? to_text(answer) : question.error().detail)
                .c_str());
}

TEST(KnownRemedies, TheRemedyIsFoundAndNoUselessSettingIsCredited) {
  const std::uint64_t rounds = std::getenv("ORRERY_LONG") != nullptr ? 9 : 1;
  const char* first_seed = std::getenv("ORRERY_SEED");
  std::uint64_t seed = first_seed == nullptr ? 1 : leading_number(first_seed);
  RemedyScore score;
  for (std::uint64_t round = 0; round < rounds; ++round) {
    for (const TroubleStage stage : kCurable) score_remedies(score, stage, seed++);
    for (const TroubleStage stage : kIncurable) score_remedies(score, stage, seed++);
  }
  const std::uint64_t curable = rounds * kCurable.size();
  std::puts(text("The remedy is found in {} of {} runs. Of {} settings that cannot help, {} are "
                 "credited.",
                 score.found, curable, score.useless_tried, score.useless_credited)
                .c_str());
  std::puts(
      text("{} of {} runs get a remedy that prevents the outcome. {} remedies make a request fail, "
           "and {} of them do not say so.",
           score.prevented, curable + rounds * kIncurable.size(), score.harmful, score.silent)
          .c_str());
  EXPECT_GT(score.harmful, 0U);
  EXPECT_EQ(score.silent, 0U);
  EXPECT_GE(score.found * 100, curable * 95);
  EXPECT_GE(score.useless_tried, rounds * kIncurable.size());
  EXPECT_LE(score.useless_credited * 100, score.useless_tried * 2);
}

}  // namespace
}  // namespace orrery::explain::testing
