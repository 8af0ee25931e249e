#include "tests/debugger/why/question/planted_run.h"

#include <algorithm>
#include <random>
#include <string_view>

#include "base/text.h"
#include "sim/world_lookups.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "why/question/world_facts.h"

namespace orrery::explain::testing {
namespace {

// In a line, {L} is the leader, {V} the follower that the harmed client uses, {B} the bystander, and {M} any member.
struct HarmPlan {
  std::vector<std::string_view> setup;
  std::vector<std::string_view> causes;
  std::vector<std::string_view> aftermath;
  std::string_view topic;
};

HarmPlan plan_of(PlantedHarm harm) {
  switch (harm) {
    case PlantedHarm::Timeout:
      return {{},
              {"partition {V}", "freeze {V}", "hold {V} apply", "hold {V} raft", "cut c1<->{V}",
               "disk {V} slow 20s", "cut {V}->{L}"},
              {"put k new --via {V}"},
              "request"};
    case PlantedHarm::SilentWatcher:
      return {{"as c2: watch k --via {V} --name w1 &", "run 50ms"},
              {"partition {V}", "freeze {V}", "hold {V} apply", "cut {V}->c2", "cut {L}->{V}",
               "pause w1"},
              {"put k new --via {L}", "run 500ms"},
              "w1"};
    case PlantedHarm::LostLease:
      return {{"lease grant 3 --via {L}", "put lock me --lease L1 --via {L}",
               "as c2: lease keep-alive L1 --via {V} &"},
              {"partition {V}", "freeze {V}", "cut c2<->{V}", "cut {V}->{L}",
               "link c2->{V} latency 20s"},
              {"run 4500ms"},
              "L1"};
    case PlantedHarm::StaleRead:
      return {{},
              {"partition {V}", "hold {V} apply", "hold {V} raft", "cut {L}->{V}",
               "link {L}->{V} latency 10s"},
              {"put k new --via {L}", "run 200ms", "get k --consistency s --via {V}"},
              "request"};
    case PlantedHarm::ChangedLeader: break;
  }
  return {{},
          {"crash {L}", "partition {L}", "freeze {L}", "clock {L} 1", "hold {L} raft", "stop {L}"},
          {"run 5s"},
          "leader"};
}

class Planter {
 public:
  explicit Planter(std::uint64_t seed) : random_(seed), members_(below(3) == 0 ? 3 : 5) {
    out_.harm = static_cast<PlantedHarm>(seed % kPlantedHarms);
    play(text("cluster {} --seed {}", members_, seed));
    play("settle election");
    leader_ = sim::leader_number(console_.interpreter.world());
    victim_ = (leader_ + below(members_ - 1)) % members_ + 1;
    while (bystander_ == leader_ || bystander_ == victim_) ++bystander_;
  }

  PlantedRun plant() {
    const HarmPlan plan = plan_of(out_.harm);
    play("put k old --via {L}");
    for (const std::string_view line : plan.setup) play(line);
    const std::uint32_t count = 5 + below(4);
    const std::uint32_t before = 2 + below(count - 1);
    for (std::uint32_t i = 0; i < before; ++i) inject_harmless(true);
    // Five members have one to spare, even beside the one that the cause takes out.
    if (members_ == 5 && below(2) == 0)
      out_.harmless.push_back(play(pick({"crash {B}", "freeze {B}"})));
    out_.cause = play(pick(plan.causes));
    for (std::uint32_t i = before; i < count; ++i) inject_harmless(false);
    for (const std::string_view line : plan.aftermath) play(line);
    out_.topic = plan.topic;
    out_.timeline = console_.interpreter.timeline();
    return std::move(out_);
  }

 private:
  std::uint32_t below(std::uint32_t limit) { return static_cast<std::uint32_t>(random_() % limit); }
  std::string_view pick(const std::vector<std::string_view>& lines) {
    return lines[below(static_cast<std::uint32_t>(lines.size()))];
  }

  InjectedLine play(std::string_view pattern) {
    InjectedLine out{.text = std::string(pattern),
                     .after = console_.interpreter.timeline().position()};
    const std::vector<std::pair<std::string_view, std::uint32_t>> names{
        {"{L}", leader_}, {"{V}", victim_}, {"{B}", bystander_}, {"{M}", 1 + below(members_)}};
    for (const auto& [name, no] : names) {
      for (std::size_t at = 0; (at = out.text.find(name)) != std::string::npos;)
        out.text.replace(at, name.size(), text("n{}", no));
    }
    console_.execute(out.text);
    out.last = console_.interpreter.timeline().position();
    if (out.last != out.after || out.after == 0) out_.script += out.text + "\n";
    return out;
  }

  void inject_outage() {
    const std::vector<std::pair<std::string_view, std::string_view>> outages{
        {"crash {B}", "restart {B}"},
        {"partition {B}", "heal {B}"},
        {"freeze {B}", "thaw {B}"},
        {"hold {B} apply", "release {B} apply"},
        {"cut {L}->{B}", "heal {L}->{B}"}};
    const auto& [fault, repair] = outages[below(static_cast<std::uint32_t>(outages.size()))];
    out_.harmless.push_back(play(fault));
    play(text("as c3: put other {} --via {{L}}", below(100)));
    play(text("run {}ms", 50 + below(400)));
    out_.harmless.push_back(play(repair));
    play("run 250ms");
  }

  // An outage comes only before the cause, where its repair cannot end the cause too.
  void inject_harmless(bool may_be_outage) {
    if (may_be_outage && below(2) == 0) return inject_outage();
    InjectedLine line;
    while (line.last == line.after) {
      line = play(
          pick({"disk {B} slow 8ms", "disk {L} slow 3ms", "link {L}->{B} latency 15ms",
                "link {B}->{L} loss 10", "link {B}->{V} latency 30ms", "link {L}->{B} reorder 30",
                "wallclock {M} ahead 5m", "wallclock {M} behind 1m", "clock {B} 110",
                "clock {V} 90", "cut c4->{M}", "disk {M} full 900000000"}));
    }
    out_.harmless.push_back(line);
    play(text("run {}ms", 10 + below(120)));
  }

  std::mt19937_64 random_;
  std::uint32_t members_;
  std::uint32_t leader_ = 0;
  std::uint32_t victim_ = 0;
  std::uint32_t bystander_ = 1;
  script::TestConsole console_;
  PlantedRun out_;
};

}  // namespace

PlantedRun planted_run(std::uint64_t seed) {
  return Planter(seed).plant();
}

}  // namespace orrery::explain::testing
