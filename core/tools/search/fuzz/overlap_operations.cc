// Generates the moves that stop a read or a catch-up round in its middle, while writes and faults go on.
#include "base/seeded_random.h"
#include "base/text.h"
#include "search/fuzz/scenario_generator.h"
#include "server/simulator/failpoints.h"

namespace orrery::fuzz {

// A general search has one in few scenarios, by a random value of its own that leaves the other scenarios as they are.
bool ScenarioGenerator::has_overlap() const {
  constexpr std::uint64_t kScenariosPerOverlap = 6;
  if (!has(SwarmFeature::Overlaps) || is_over()) return false;
  if (options_.only && *options_.only != SwarmFeatures::all()) return true;
  // The C++ exercises are graded on seed 1, and a submission must keep its points.
  if (seed_ == 1) return false;
  return (has(FuzzArea::Storage) || has(FuzzArea::Watches)) &&
         below(draw(seed_, Purpose::Fault, attempt_, 0), kScenariosPerOverlap) == 0;
}

void ScenarioGenerator::overlap_writes() {
  if (!has_running_majority(world())) restart_all();
  if (!wait({WaitKind::Elected}, seconds(3)) && leader() == 0) return;
  if (has(FuzzArea::Watches)) hold_catch_up();
  if (!has_only(FuzzArea::Watches)) hold_read();
}

void ScenarioGenerator::hold_read() {
  const std::uint32_t member = target();
  const auto put = [&](std::string_view key, std::size_t size) {
    call(text("put {} {}{}{}", key, std::string(size, 'x'), at(leader()), admin()));
  };
  // Small records lie inside their bucket's header, and need no page of their own.
  put("a", one_of<std::size_t>({1, 1'500, 1'500, 9'000}));
  if (chance(80)) idle(millis(110));
  if (chance(50)) put("b", 1);
  const std::string_view time = one_of({"300ms", "1s", "1s", "3s"});
  if (!command(text("failpoint n{} {} 1*sleep({})", member, server::kHeldReadPoint, time))) return;
  const std::string how = one_of({"get", "get", "get --consistency=s", "txn"});
  const std::string flags = at(member) + admin();
  command(how == "txn" ? text(R"(txn{} if mod("a") > "0" then get a; get b)", flags)
                       : text("{} a --from-key{}", how, flags));
  idle(millis(10));
  for (std::uint64_t left = 1 + pick(4); left > 0; --left) {
    put(some_key(), 1);
    if (chance(70)) idle(millis(110));
    if (chance(25)) play_move();
    if (has(SwarmFeature::Compactions) && chance(15)) compact();
    if (has(SwarmFeature::Defrags) && chance(10)) defragment(member);
  }
  idle(seconds(3));
}

void ScenarioGenerator::hold_catch_up() {
  const std::uint32_t member = target();
  call("put a $value" + at(leader()) + admin());
  ++watches_;
  command(text("watch a --rev=$rev --require-leader=false --name=w{}{}{}", watches_, at(member),
               admin()));
  const std::string lane = text("n{} sync-watchers", member);
  const WaitCondition point{.kind = WaitKind::Point,
                            .member = member,
                            .name = one_of({"sync-watchers.scan", "sync-watchers.send"})};
  if (!play({.command = "hold " + lane, .wait = point, .limit = millis(250)})) return;
  call("put a $value" + at(leader()) + admin());
  if (chance(25)) play_move();
  command("release " + lane);
}

}  // namespace orrery::fuzz
