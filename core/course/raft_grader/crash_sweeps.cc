#include "course/raft_grader/crash_sweeps.h"

#include <string>

#include "base/text.h"
#include "course/raft_grader/shrink.h"
#include "sim/look_up.h"

namespace orrery::lab::ladder {

namespace {

constexpr std::uint32_t kReader = 9;  // a client that asks for nothing else

bool has_answer(const Drill& drill, std::uint32_t no) {
  const client::Client* client = sim::find_client(drill.world(), no);
  if (client == nullptr || client->calls().empty() || !client->open_calls().empty()) return false;
  const client::Call* last = client->calls().find(client->next_call() - 1);
  return last != nullptr && last->answer && !last->answer->error;
}

// Who hears nothing from one asks the next.
std::string everybody(const sim::World& world) {
  std::string out = "n1";
  for (std::uint32_t no = 2; no <= world.member_count(); ++no) out += text(",n{}", no);
  return out;
}

// For its answer or an error, and nothing was found.
bool waits(const Drill& drill, std::uint32_t no) {
  const client::Client* client = sim::find_client(drill.world(), no);
  return !drill.found() && client != nullptr && !client->open_calls().empty();
}

// Of the default schedule. False = there is none, or something was found.
bool take_next(Drill& drill) {
  const auto next = drill.world().next();
  return next && drill.perform(*next);
}

// Somebody is asked, and answers within ten seconds. Otherwise that is what is found.
void expect_answer(Drill& drill) {
  const Nanos begin = drill.world().now();
  const Nanos end = begin + 10'000 * kMillisecond;
  while (!drill.found() && drill.world().now() < end) {
    drill.run(Nanos(300 * kMillisecond));
    const Nanos before = drill.world().now();
    drill.ask(text("c{} get a --endpoints={}", kReader, everybody(drill.world())));
    while (waits(drill, kReader) && take_next(drill)) {
    }
    if (has_answer(drill, kReader)) return;
    // Nothing happens any more.
    if (drill.world().now() == before && !drill.world().next()) break;
  }
  if (drill.found()) return;
  drill.find(
      {.what = Sight::Silence,
       .why = text(
           "c{} has asked for a for 10 seconds: a majority runs, the network is whole, and nobody "
           "answers.",
           kReader),
       .step = drill.actions().size()});
}

// Any majority must know what was certain: one after the other doesn't come back, and now and then all do.
void fail_everywhere(Drill& drill) {
  const std::uint32_t members = drill.world().member_count();
  const std::size_t gone = drill.actions().size() % (members + 1);
  for (std::uint32_t no = 1; no <= members; ++no) {
    drill.perform(sim::Crash{.member = no, .survivors = {}});
  }
  for (std::uint32_t no = 1; no <= members; ++no) {
    if (no != gone) drill.perform(sim::Restart{.member = no});
  }
}

}  // namespace

std::optional<Drill> cut_power_everywhere(const std::string& program, sim::Programs programs,
                                          std::uint64_t puts, std::int64_t room) {
  Drill drill(config_for(program, 3, 1, room), programs);
  expect_answer(drill);
  for (std::uint64_t value = 1; value <= puts && !drill.found(); ++value) {
    drill.ask(text("c1 put a {}", value));
    while (waits(drill, 1)) {
      Drill other = drill;
      fail_everywhere(other);
      expect_answer(other);
      if (other.found()) return other;
      if (!take_next(drill)) break;
    }
  }
  if (drill.found()) return drill;
  return std::nullopt;
}

}  // namespace orrery::lab::ladder
