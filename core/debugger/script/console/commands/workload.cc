// Implements the commands that generate load: a sample workload, and the writes that make a watcher a victim.
//
// Both issue ordinary client commands, each recorded as its own line, so a saved run replays without them.
#include <algorithm>
#include <array>
#include <string_view>

#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

// Runs a client command, and turns an error response into a failure so that a generator does not go on blindly.
Result<void> run_request(Interpreter& on, const std::string& line) {
  auto done = on.run_line(line);
  const client::Call* call = on.last_request().call(on.world());
  if (!done || call == nullptr || !call->answer || !call->answer->error) return done;
  return fail(Errc::InvalidState, "the command stopped because one of its requests failed: " +
                                      call->answer->error->detail);
}

// -- workload

constexpr std::uint64_t kLargestWorkload = 10'000;

struct Resource {
  std::string_view kind;
  std::string_view stem;
  std::array<std::string_view, 2> values;  // when created, and when updated
};

// Pods appear several times because they are most of a real cluster's objects.
constexpr std::array kResources{
    Resource{"pods", "web", {"Pending", "Running"}},
    Resource{"pods", "db", {"Pending", "Running"}},
    Resource{"services", "svc", {"ClusterIP", "NodePort"}},
    Resource{"leases", "node", {"Acquired", "Renewed"}},
    Resource{"pods", "api", {"Pending", "Running"}},
    Resource{"configmaps", "config", {"Initial", "Edited"}},
    Resource{"deployments", "app", {"Progressing", "Available"}},
    Resource{"nodes", "worker", {"NotReady", "Ready"}},
    Resource{"secrets", "token", {"Issued", "Rotated"}},
    Resource{"roles", "reader", {"Initial", "Edited"}},
};

const Resource& resource_of(std::uint64_t key) {
  return kResources[static_cast<std::size_t>(key % kResources.size())];
}

std::string workload_key(std::uint64_t key) {
  const Resource& resource = resource_of(key);
  return text("/registry/{}/{}-{}", resource.kind, resource.stem, key / kResources.size());
}

class Workload {
 public:
  Workload(Interpreter& on, const Arguments& arguments)
      : on_(on),
        keys_(arguments.count("--keys", 200)),
        watchers_(arguments.count("--watchers", 50)),
        updates_(keys_ == 0 ? 0 : arguments.count("--updates", keys_ / 5)),
        deletes_(std::min(keys_, arguments.count("--deletes", keys_ / 50))),
        random_(arguments.count("--seed", 1)),
        via_(arguments.has("--via") ? " --via=" + arguments.text("--via") : "") {}

  Result<void> run() {
    std::vector<std::string> creates;
    creates.reserve(static_cast<std::size_t>(keys_));
    for (std::uint64_t key = 0; key < keys_; ++key) creates.push_back(put(key, 0));
    std::vector<std::string> updates;
    updates.reserve(static_cast<std::size_t>(updates_));
    for (std::uint64_t i = 0; i < updates_; ++i) updates.push_back(put(below(keys_), 1));
    std::vector<std::string> deletes;
    for (std::uint64_t i = 0; i < deletes_; ++i) {
      const std::uint64_t stride = keys_ / deletes_;
      deletes.push_back("del " + workload_key(i * stride + below(stride)));
    }
    // The watchers come after the keys, so that they see updates and deletes but not thousands of creations.
    auto done = write(creates)
                    .and_then([&] { return watch(); })
                    .and_then([&] { return write(updates); })
                    .and_then([&] { return write(deletes); });
    if (!done) return done;
    on_.note(on_.break_met() ? "the workload stopped at a breakpoint, before its end"
                             : text("workload: {} keys, {} watchers, {} updates, {} deletes", keys_,
                                    watchers_, updates_, deletes_));
    return {};
  }

 private:
  // A linear congruential generator, because the standard distributions differ between libraries.
  std::uint64_t below(std::uint64_t limit) {
    random_ = random_ * 6364136223846793005ULL + 1442695040888963407ULL;
    return (random_ >> 33U) % std::max<std::uint64_t>(limit, 1);
  }

  static std::string put(std::uint64_t key, std::size_t version) {
    return text("put {} {}", workload_key(key), resource_of(key).values[version]);
  }

  // Each request costs about 50 steps, so a large workload groups its writes into transactions.
  Result<void> write(const std::vector<std::string>& writes) {
    constexpr std::size_t kMaxRequests = 250;
    const std::size_t per_request = (writes.size() + kMaxRequests - 1) / kMaxRequests;
    for (auto next = writes.begin(); next != writes.end() && !on_.break_met();) {
      std::vector<std::string> batch;
      // etcd rejects a transaction that writes a key twice.
      while (next != writes.end() && batch.size() < per_request &&
             std::ranges::find(batch, *next) == batch.end()) {
        batch.push_back(*next++);
      }
      auto done =
          run_request(on_, batch.size() == 1 ? batch.front() + via_
                                             : text("txn{} if then {}", via_, joined(batch, "; ")));
      if (!done) return done;
    }
    return {};
  }

  // The first watchers follow a whole resource, as controllers do. The rest follow a key, a prefix or a range.
  std::string watched_range(std::uint64_t watcher) {
    constexpr std::array<std::uint64_t, 8> kWholeResources{0, 2, 3, 5, 6, 7, 8, 9};
    if (watcher < kWholeResources.size()) {
      const std::uint64_t key = kWholeResources[static_cast<std::size_t>(watcher)];
      return text("/registry/{}/ --prefix", resource_of(key).kind);
    }
    const std::uint64_t key = below(keys_);
    if (watcher % 3 == 0) return workload_key(key);
    if (watcher % 3 == 1) return workload_key(key) + " --prefix";
    const std::string first = workload_key(key);
    const std::string other = workload_key(key + kResources.size() * (1 + below(4)));
    return first < other ? text("{} {}", first, other) : text("{} {}0", first, first);
  }

  Result<void> watch() {
    std::uint64_t number = 0;
    for (std::uint64_t watcher = 0; watcher < watchers_ && !on_.break_met(); ++watcher) {
      std::string name = text("w{}", ++number);
      while (client_of_watch(on_.world(), name) != 0) name = text("w{}", ++number);
      auto done = on_.run_line(
          text("watch {} --name={} --client=c2{}", watched_range(watcher), name, via_));
      if (!done) return done;
      if (on_.break_met() || !pool_of(on_.world(), name).empty()) continue;
      return fail(Errc::InvalidState,
                  text("the command stopped because no member accepted the watch {}", name));
    }
    return {};
  }

  Interpreter& on_;
  std::uint64_t keys_;
  std::uint64_t watchers_;
  std::uint64_t updates_;
  std::uint64_t deletes_;
  std::uint64_t random_;
  std::string via_;
};

Result<void> run_workload(Interpreter& on, const Arguments& arguments) {
  return Workload(on, arguments).run();
}

Result<void> check_workload(const Arguments& arguments) {
  for (const std::string_view flag : {"--keys", "--watchers", "--updates", "--deletes"}) {
    if (arguments.count(flag, 0) <= kLargestWorkload) continue;
    return fail_at(arguments.find(flag)->place, text("expected at most {} for {}, found {}",
                                                     kLargestWorkload, flag, arguments.text(flag)));
  }
  return {};
}

// -- stall

// Bytes that the server can still hand to HTTP/2 for this watch before the send loop blocks.
std::int64_t capacity_before_blocking(const sim::World& world, const FoundWatch& found) {
  const server::Member& member = world.member(found.watch->via);
  const auto* connection = member.running().connections.find(found.client);
  const auto* stream =
      connection == nullptr ? nullptr : connection->streams().find(found.watch->stream);
  if (stream == nullptr) return 0;
  return stream->window + static_cast<std::int64_t>(connection->write_quota(*stream)) -
         static_cast<std::int64_t>(stream->queued);
}

// A prefix watcher gets a new key, so that no existing value is overwritten unless the watch covers nothing else.
std::string filler_key(const rpc::WatchCreateRequest& request) {
  const std::string key(request.key.view());
  const std::string_view end = request.range_end.view();
  const bool is_open_ended = end == std::string_view("\0", 1);
  const std::string filler = (key == std::string_view("\0", 1) ? "" : key) + "filler";
  return is_open_ended || filler < end ? filler : key;
}

// A watcher becomes a victim only when its stream's window, the send queue and the event channel are all full. Large
// values fill the first two, which count bytes, and small ones fill the channel, which counts responses.
Result<void> stall(Interpreter& on, const Arguments& arguments) {
  constexpr std::uint64_t kMaxPuts = 1000;
  constexpr std::int64_t kLargestValue = 4096;
  const std::string name = arguments.text("WATCH");
  if (pool_of(on.world(), name).empty()) {
    return fail(Errc::NotFound, text("there is no open watch {}; `show clients` lists them", name));
  }
  if (!find_watch(on.world(), name).watch->paused) {
    if (auto paused = on.run_line("pause " + name); !paused) return paused;
  }
  for (std::uint64_t puts = 0; puts < kMaxPuts && !on.break_met(); ++puts) {
    const std::string pool = pool_of(on.world(), name);
    if (pool.empty()) {
      return fail(Errc::InvalidState, text("the watch {} ended before its channel filled up, so it "
                                           "never became a victim (a blocked watcher)",
                                           name));
    }
    if (pool == watch::to_text(watch::Place::Compacted)) {
      return fail(Errc::InvalidState,
                  text("the watch {} needs a compacted revision and gets no more "
                       "events, so its channel cannot fill up",
                       name));
    }
    if (pool == watch::to_text(watch::Place::Victim) ||
        pool == watch::to_text(watch::Place::Moving)) {
      on.note(text("{} is a victim after {} puts; `resume {}` lets it catch up", name, puts, name));
      return {};
    }
    const FoundWatch found = find_watch(on.world(), name);
    const auto padding =
        std::clamp<std::int64_t>(capacity_before_blocking(on.world(), found), 0, kLargestValue);
    auto done = run_request(
        on, text("put {} v{}{} --via=n{}", word_text(filler_key(found.watch->request)), puts + 1,
                 std::string(static_cast<std::size_t>(padding), '.'), found.watch->via));
    if (!done) return done;
  }
  if (on.break_met()) return {};
  return fail(Errc::Budget,
              text("the watch {} is still not a victim (blocked on a full channel) after {} puts",
                   name, kMaxPuts));
}

constexpr std::array kWorkloadFlags{
    FlagRow{"keys", '\0', "COUNT", "", "how many keys to create (default 200)"},
    FlagRow{"watchers", '\0', "COUNT", "", "how many watchers to start (default 50)"},
    FlagRow{"updates", '\0', "COUNT", "",
            "how many updates to make after creating the keys (default: a fifth of the keys)"},
    FlagRow{"deletes", '\0', "COUNT", "", "how many keys to delete (default: one in 50)"},
    FlagRow{"seed", '\0', "COUNT", "",
            "random seed that selects the keys that are watched, updated and deleted"},
    FlagRow{"via", '\0', "MEMBER", "", "the member that receives the requests"},
};

constexpr std::array kWorkloadCommands{
    CommandRow{.name = "workload",
               .flags = kWorkloadFlags,
               .help =
                   "generates sample load. It creates Kubernetes-style keys and starts watchers on "
                   "keys, prefixes and ranges. Then it updates and deletes some of the keys",
               .example = "workload --keys 12 --watchers 4",
               .act = run_workload,
               .check = check_workload},
    CommandRow{.name = "stall",
               .usage = "WATCH",
               .help = "makes a watcher slow (a victim, in etcd's terms). It pauses the client and "
                       "writes to the watched keys until the watcher's channel is full",
               .example = "stall w1",
               .act = stall},
};

}  // namespace

std::span<const CommandRow> workload_commands() {
  return kWorkloadCommands;
}

}  // namespace orrery::script
