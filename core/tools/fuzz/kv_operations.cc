// Generates the fuzzer's key-value and watch operations.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "tools/fuzz/fuzzer.h"

namespace orrery::fuzz {
namespace {

using client::Watch;
using lang::FoundWatch;

constexpr std::uint64_t kKeys = 4;
constexpr std::uint64_t kRareKeys = 16;
constexpr std::uint64_t kOpenWatches = 6;
constexpr std::uint64_t kSmallWindow = 256;  // units: bytes; about two events

}  // namespace

void Fuzzer::act() {
  static constexpr std::array kOperations{
      TrafficEvent{SwarmFeature::Compactions, 20, &Fuzzer::compact},
      TrafficEvent{SwarmFeature::Watches, 8, &Fuzzer::watch},
      TrafficEvent{SwarmFeature::Watches, 5, &Fuzzer::nudge_a_watch},
      TrafficEvent{SwarmFeature::Roles, 6, &Fuzzer::change_roles},
      TrafficEvent{SwarmFeature::Passwords, 12, &Fuzzer::change_users},
      TrafficEvent{SwarmFeature::Leases, 8, &Fuzzer::use_leases},
      TrafficEvent{SwarmFeature::Members, 4, &Fuzzer::change_members},
      TrafficEvent{SwarmFeature::Leaders, 2, &Fuzzer::move_leader},
      TrafficEvent{SwarmFeature::Defrags, 6, &Fuzzer::defragment}};
  const TrafficEvent* operation = choose(kOperations, calm_ || is_aimed_ ? 30 : 60);
  if (operation == nullptr) return read_or_write();
  (this->*operation->act)();
}

// A few that everybody writes, and others that stay as they are for a while, or stay deleted.
std::uint64_t Fuzzer::some_key() {
  return is_aimed_ && pick(2) == 0 ? kKeys + pick(kRareKeys) : pick(kKeys);
}

void Fuzzer::read_or_write() {
  const std::uint64_t key = some_key();
  const std::uint64_t client = 1 + pick(3);
  const std::string flags = some_flags();
  const std::uint64_t dice = pick(68);
  if (dice < 34) {
    const std::string lease =
        features_.has(SwarmFeature::Leases) && pick(3) == 0 ? some_lease() : "";
    const std::string held = lease.empty() ? "" : " --lease=" + lease;
    return ask(text("c{} put k{} {} {}{}", client, key, ++values_, flags, held));
  }
  if (dice < 53) return ask(text("c{} del k{} {}", client, key, flags));
  if (dice < 58) return ask(text("c{} get k{} {}", client, key, flags));
  if (dice < 60) return ask(text("c{} get k{} {} --consistency=s", client, key, flags));
  if (dice < 61) return ask(text("c{} alarm list {}", client, flags));
  // A read of a future revision fails the whole transaction on every member.
  if (dice < 63) {
    return ask(text(R"(c{} txn {} if version("none") = "0" then get k{} --rev=999999; put k{} {})",
                    client, flags, key, key, ++values_));
  }
  ask(text(R"(c{} txn {} if version("none") = "0" then del k{} --from-key; put k{} {})", client,
           flags, key, key, ++values_));
}

// Mostly at the newest revision, where the rules of what may go are finest.
void Fuzzer::compact() {
  const server::VolatileState* run = any_member();
  if (run == nullptr) return;
  const std::int64_t back = pick(3) == 0 ? static_cast<std::int64_t>(pick(4)) : 0;
  const std::int64_t revision = run->store.current_revision() - back;
  if (revision > run->store.compact_revision() && revision > 1) {
    ask(text("c4 compaction {}{}", revision, login()));
  }
}

FoundWatch Fuzzer::find_watch(std::uint64_t number) const {
  return lang::find_watch(world(), text("w{}", number));
}

// One of those that were opened last, if it is open still.
FoundWatch Fuzzer::some_watch() {
  if (watches_ == 0) return {};
  const FoundWatch found = find_watch(watches_ - pick(std::min(watches_, kOpenWatches)));
  const bool is_open = found.watch != nullptr && found.watch->state != Watch::State::Canceled;
  return is_open ? found : FoundWatch{};
}

// From what is compacted, from what is near, from what is to come; now and then from nowhere at all.
std::int64_t Fuzzer::some_start() {
  const server::VolatileState* run = any_member();
  if (run == nullptr) return 1;
  const auto off = static_cast<std::int64_t>(pick(5));
  const std::uint64_t dice = pick(16);
  if (dice == 0) return -1;
  if (dice < 4) return run->store.current_revision() + 2 + off;
  if (dice < 10) return std::max<std::int64_t>(run->store.compact_revision(), 1);
  return std::max<std::int64_t>(run->store.current_revision() - off, 1);
}

void Fuzzer::watch() {
  const std::int64_t from = some_start();
  if (watches_ >= kOpenWatches) {
    // When there are many watches, cancel the oldest, unless it is already gone.
    const FoundWatch oldest = find_watch(watches_ - kOpenWatches + 1);
    if (oldest.watch != nullptr) ask(text("c{} cancel {}", oldest.client, oldest.watch->name));
  }
  std::uint64_t client = 5 + pick(2);
  std::string line = text("watch k{} --rev={} --name=w{}", pick(kKeys), from, watches_ + 1);
  const bool is_crowded = is_aimed_ && features_.has(SwarmFeature::Stalls);
  const FoundWatch beside = (pick(3) == 0) != is_crowded ? some_watch() : FoundWatch{};
  if (beside.watch != nullptr) {
    client = beside.client;
    line += " --with=" + beside.watch->name;
  } else {
    line += text(" --endpoints=n{}", some_member());
    // A reader who stops is soon felt by the member.
    if (pick(3) == 0) line += text(" --window={}", kSmallWindow);
  }
  if (pick(3) == 0) line += " --from-key";
  if (pick(4) == 0) line += " --progress-notify";
  line += login();
  ++watches_;
  ask(text("c{} {}", client, line));
}

// Makes a random watch request progress, stop reading or resume reading.
void Fuzzer::nudge_a_watch() {
  const FoundWatch found = some_watch();
  if (found.watch == nullptr) return;
  // Keep a paused watcher paused long enough to fill its buffers.
  if (found.watch->paused && is_aimed_ && pick(4) != 0) return read_or_write();
  const char* what = found.watch->paused ? "resume" : pick(2) == 0 ? "progress" : "pause";
  ask(text("c{} {} {}", found.client, what, found.watch->name));
}

void Fuzzer::resume_all() {
  for (std::uint64_t number = 1; number <= watches_ && !found(); ++number) {
    const FoundWatch one = find_watch(number);
    if (one.watch == nullptr || !one.watch->paused) continue;
    ask(text("c{} resume {}", one.client, one.watch->name));
  }
}

}  // namespace orrery::fuzz
