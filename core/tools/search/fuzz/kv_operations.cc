// Generates the fuzzer's key-value and watch operations.
#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "search/fuzz/scenario_generator.h"
#include "watch/channel.h"

namespace orrery::fuzz {

std::string ScenarioGenerator::some_key() {
  return one_of({"a", "a", "a", "b", "b", "c"});
}

std::string ScenarioGenerator::at(std::uint32_t member) const {
  return world().member_count() == 1 || member == 0 ? "" : text(" --endpoints=n{}", member);
}

std::string ScenarioGenerator::client_flags() {
  const std::string where = at(endpoint());
  return where + login();
}

std::string ScenarioGenerator::some_write() {
  const std::string key = some_key();
  const std::string flags = client_flags();
  const std::uint64_t roll = pick(100);
  if (has(FuzzArea::Leases) && chance(50))
    return text("put {} $value --lease=$lease0{}", key, flags);
  if (roll < 55) return text("put {} $value{}", key, flags);
  if (roll < 78) return text("del {}{}", key, flags);
  // A value of several sectors can be torn.
  if (roll < 82) return text("put {} {}{}", key, std::string(600, 'x'), flags);
  // A read of a future or compacted revision fails the whole transaction, and one of a forbidden key too.
  const std::string first = one_of({"del a --from-key", "del a --from-key", "get c",
                                    "get a --rev=$rev+9", "put c $value; get a"});
  return text("txn{} if then {}; put {} $value", flags, first, key);
}

std::string ScenarioGenerator::some_read() {
  const std::string key = some_key();
  const std::string where = at(chance(50) ? any_member() : endpoint());
  std::string_view how = one_of({"", "", "", "", "", " --consistency=s"});
  if (has(FuzzArea::Storage) && chance(50))
    how = one_of({" --rev=$rev-1", " --rev=$rev-2", " --rev=2"});
  return text("get {}{}{}{}", key, how, where, login());
}

void ScenarioGenerator::write() {
  request(some_write());
}

void ScenarioGenerator::read() {
  request(some_read());
}

// The first write leaves the backend something to commit in the middle of the second.
void ScenarioGenerator::interrupted_write() {
  call("put b $value" + at(leader()) + admin());
  idle(millis(5));
  if (!command(some_write())) return;
  if (!has(SwarmFeature::Favours) || chance(40))
    return interrupt(one_of({millis(10), millis(120)}));
  auto moments = upcoming_moments(world(), millis(10), player_.work());
  std::erase_if(moments,
                [](const UpcomingMoment& one) { return one.lane != server::LaneKind::Apply; });
  if (const UpcomingMoment* moment = choose_point_of(target(), moments)) pause_at(*moment);
}

// Any member that has missed the write must refuse the read or wait.
void ScenarioGenerator::write_then_read() {
  call("put a $value" + at(leader()) + admin());
  for (const std::uint32_t no : running(leader())) {
    if (chance(75)) call("get a" + at(no) + admin());
  }
}

// A series of entries of one kind, long enough to reach a snapshot. `alarm list` is an entry that changes nothing.
void ScenarioGenerator::burst() {
  const std::string line = chance(30) ? "alarm list" + client_flags() : some_write();
  repeat(3 + pick(6), line);
  maybe_interrupt(millis(10));
}

// Usually compacts at the newest revision, where the rules for which records to keep have the most edge cases.
void ScenarioGenerator::compact() {
  if (chance(35) && call("put b $value" + at(leader()) + admin()))
    call("del b" + at(leader()) + admin());
  const std::string_view revision = one_of({"$rev", "$rev", "$rev", "$rev", "$rev-1", "$rev-2"});
  const std::string line = text("compact {}{}{}", revision, at(endpoint()), admin());
  // A compaction goes on long after its response.
  if (chance(35) && command(line)) return interrupt(millis(120));
  request(line);
  if (chance(25)) read();
}

void ScenarioGenerator::defragment() {
  defragment(target());
}

// If the member crashes meanwhile, the operator frees more space and tries again.
void ScenarioGenerator::defragment(std::uint32_t member) {
  const std::string line = "defrag" + at(member) + admin();
  const std::uint64_t restarts = world().member(member).restarts();
  if (has(SwarmFeature::Disks) && chance(40) && break_disk(member)) {
    call(line);
    command(text("disk n{} ok", member));
    return restart_all();
  }
  if (chance(50) && command(line)) {
    interrupt(millis(10));
  } else {
    request(line);
  }
  if (world().member(member).restarts() == restarts || chance(20)) return;
  delete_and_compact();
  call(line);
  if (chance(25)) return;
  reboot(member);
  wait({WaitKind::Settled}, seconds(3));
  call("get " + some_key() + at(member) + admin());
}

void ScenarioGenerator::delete_and_compact() {
  call(text("del {} --from-key", some_key()) + at(leader()) + admin());
  if (chance(70)) call("put c $value" + at(leader()) + admin());
  if (has(SwarmFeature::Compactions)) call("compact $rev --physical" + at(leader()) + admin());
}

void ScenarioGenerator::reclaim_space() {
  delete_and_compact();
  defragment();
}

std::string ScenarioGenerator::some_watch() {
  return text("w{}", 1 + pick(watches_));
}

// It starts in the past, the present or the future, and occasionally at a revision that cannot exist.
void ScenarioGenerator::watch() {
  // A watch that ended with its leader could not miss an event afterward.
  std::string line = "watch " + some_key() + " --require-leader=false";
  if (chance(25)) line += " --from-key";
  line += one_of({"", "", "", " --rev=2", " --rev=2", " --rev=$rev", " --rev=$rev-1",
                  " --rev=$compacted", " --rev=$rev+3", " --rev=$rev+20", " --rev=-1"});
  line += watches_ > 0 && chance(50) ? " --with=" + some_watch() : at(target());
  ++watches_;
  call(text("{} --name=w{}{}", line, watches_, admin()));
  if (chance(25)) command(text("progress w{}", watches_));
}

void ScenarioGenerator::nudge_watch() {
  if (watches_ == 0) return watch();
  const std::string name = some_watch();
  command(text("{} {}", one_of({"progress", "progress", "progress", "pause", "resume", "cancel"}),
               name));
  maybe_interrupt(millis(10));
}

// Fills a stream's event channel, so that its watchers become victims.
void ScenarioGenerator::congest_watch() {
  const std::uint32_t member = target();
  ++watches_;
  call(text("watch a --require-leader=false --name=w{}{}{}", watches_, at(member), admin()));
  if (!command(text("hold n{} stream-send", member))) return;
  repeat(watch::kEventSlots + pick(4), "put a $value" + at(leader()) + admin());
  // The full channel also holds up what other watchers of the stream have to be told.
  const std::uint32_t congested = watches_;
  if (has(SwarmFeature::Compactions) && chance(50)) call("compact $rev-1" + at(leader()) + admin());
  if (chance(30)) return;
  call(text("watch a --rev={} --require-leader=false --with=w{} --name=w{}{}",
            one_of({"2", "2", "$rev"}), congested, congested + 1, admin()));
  ++watches_;
  idle(millis(110));
}

void ScenarioGenerator::resume_watches() {
  for (std::uint32_t number = 1; number <= watches_; ++number) {
    const client::Watch* one = script::find_watch(world(), text("w{}", number)).watch;
    if (one != nullptr && one->paused) command(text("resume w{}", number));
  }
}

}  // namespace orrery::fuzz
