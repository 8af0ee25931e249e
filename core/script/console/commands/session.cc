// Implements the commands that manage the console session, such as creating a cluster and saving or loading a run.
#include <array>
#include <limits>
#include <utility>

#include "base/text.h"
#include "compat/release.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/interpreter.h"
#include "script/console/release_options.h"
#include "script/language/help.h"
#include "sim/narration/naming.h"

namespace orrery::lang {

Result<void> Interpreter::act(const Cluster& cluster) {
  auto binaries =
      binaries_of(cluster.version, cluster.preset, cluster.bugs, cluster.members, cluster.exact);
  if (!binaries) return fail(binaries.error());
  sim::WorldConfig config;
  config.seed = cluster.seed;
  config.members = cluster.members;
  config.version = binaries->release.line;
  config.patch = binaries->release.patch;
  if (cluster.quota_bytes != 0) config.settings.store.quota_bytes = cluster.quota_bytes;
  if (cluster.snapshot_count != 0) config.settings.snapshots.count = cluster.snapshot_count;
  if (cluster.catch_up_entries != 0) {
    config.settings.snapshots.catch_up_entries = cluster.catch_up_entries;
  }
  if (cluster.compaction_batch != 0) config.settings.compaction.batch = cluster.compaction_batch;
  if (cluster.election_timeout != Nanos(0)) {
    config.settings.raft.election_ticks =
        static_cast<int>(cluster.election_timeout.value() / config.settings.raft.tick.value());
  }
  config.settings.checks.compactions_every = cluster.compact_hash_check;
  config.settings.leases.checkpoints = cluster.lease_checkpoints;
  config.bugs = std::move(binaries->bugs);
  config.program = cluster.program;
  if (!binaries->told.empty()) note(binaries->told);
  note(text("{}, seed {}, version {}{}", narration::count_words(cluster.members, "member"),
            cluster.seed, server::to_text(config.version), bugs_text(config.bugs)));
  adopt(sim::Timeline(std::move(config)));
  return hear_programs();
}

namespace {

Result<CommandBody> cluster(const Arguments& arguments) {
  const std::uint64_t members = arguments.count("N", 3);
  if (members > 9) {
    return fail_at(arguments.find("N")->place, "expected at most 9 members");
  }
  // etcd's own limits; its time is counted in heartbeats.
  const Nanos timeout = arguments.duration("--election-timeout").value_or(seconds(1));
  const Nanos tick = server::Settings().raft.tick;
  if (timeout < Nanos(5 * tick.value()) || timeout > seconds(50) ||
      timeout.value() % tick.value() != 0) {
    return fail_at(arguments.find("--election-timeout")->place,
                   "expected 500ms to 50s, in steps of 100ms (a heartbeat)");
  }
  return Cluster{
      .members = static_cast<std::uint32_t>(members),
      .seed = arguments.count("--seed", 1),
      .version = arguments.text("--as"),
      .preset = arguments.text("--preset"),
      .bugs = arguments.text("--bug"),
      .exact = arguments.is_on("--exact"),
      .quota_bytes = static_cast<std::int64_t>(arguments.count("--quota-backend-bytes", 0)),
      .snapshot_count = arguments.count("--snapshot-count", 0),
      .catch_up_entries = arguments.count("--snapshot-catchup-entries", 0),
      .compaction_batch = static_cast<std::int64_t>(arguments.count("--compaction-batch-limit", 0)),
      .election_timeout = arguments.duration("--election-timeout").value_or(Nanos(0)),
      .compact_hash_check = arguments.duration("--compact-hash-check-time").value_or(Nanos(0)),
      .lease_checkpoints = arguments.is_on("--experimental-enable-lease-checkpoint"),
      .program = arguments.text("--program"),
      .says_quirk = arguments.has("--quirk")};
}

Result<void> save(Interpreter& on, const Arguments& arguments) {
  on.demand(Save{.file = arguments.text("FILE")});
  return {};
}

Result<void> load(Interpreter& on, const Arguments& arguments) {
  const std::string member = arguments.text("MEMBER");
  if (member.empty()) {
    on.demand(Load{.file = arguments.text("FILE")});
    return {};
  }
  if (const auto known = member_of(on.world(), member); !known) return fail(known.error());
  on.demand(LoadMember{.member = member, .folder = arguments.text("FOLDER")});
  return {};
}

Result<void> open(Interpreter& on, const Arguments& arguments) {
  on.demand(Open{.paths = arguments.texts("FILE")});
  return {};
}

Result<void> include(Interpreter& on, const Arguments& arguments) {
  on.demand(Include{.file = arguments.text("FILE")});
  return {};
}

Result<void> eject(Interpreter& on, const Arguments& arguments) {
  const std::string member = arguments.text("MEMBER");
  if (const auto known = member_of(on.world(), member); !known) return fail(known.error());
  on.demand(Eject{.member = member, .folder = arguments.text("FOLDER")});
  return {};
}

// As `etcdctl version` of the members' release.
Result<void> version(Interpreter& on, const Arguments& /*none*/) {
  const server::Release release = on.world().member(1).plan().release();
  on.print(text("etcdctl version: {}\nAPI version: {}", server::release_of(release),
                server::cluster_version_of(release.line).substr(0, 3)));
  return {};
}

Result<void> is_a_port(const Arguments& arguments) {
  if (arguments.count("N", 0) <= std::numeric_limits<std::uint16_t>::max()) return {};
  return fail_at(arguments.find("N")->place, "expected a port");
}

Result<void> api_server(Interpreter& on, const Arguments& arguments) {
  Listen wish{.port = static_cast<std::uint16_t>(arguments.count("N", 0))};
  if (arguments.has("here")) wish.kind = Listen::Kind::Here;
  if (arguments.has("close")) wish.kind = Listen::Kind::Close;
  on.demand(wish);
  return {};
}

Result<void> help(Interpreter& on, const Arguments& arguments) {
  const std::string name = arguments.text("COMMAND");
  const CommandRow* row = find_command(name);
  if (name.empty()) {
    on.say_prose(Piece::Wording::Free, help_text());
  } else if (name == "terms") {
    on.say_prose(Piece::Wording::Free, terms_text());
  } else if (row != nullptr) {
    on.say_prose(Piece::Wording::Free, help_text(*row));
  } else {
    return fail(Errc::WrongUse, text("there is no command {}", name));
  }
  return {};
}

Result<void> quit(Interpreter& on, const Arguments& /*none*/) {
  on.demand(Quit{});
  return {};
}

constexpr std::array kClusterFlags{
    kBinaryFlags[0],
    kBinaryFlags[1],
    kBinaryFlags[2],
    kBinaryFlags[3],
    FlagRow{"seed", '\0', "COUNT", "", "of all random draws"},
    FlagRow{"quota-backend-bytes", '\0', "COUNT", "", "the most that the store's file may hold"},
    FlagRow{"snapshot-count", '\0', "COUNT", "", "entries between two snapshots of the log"},
    FlagRow{"snapshot-catchup-entries", '\0', "COUNT", "", "entries kept behind a snapshot"},
    FlagRow{"compaction-batch-limit", '\0', "COUNT", "", "rows that a compaction reads at once"},
    FlagRow{
        "election-timeout", '\0', "DURATION", "",
        "without a heartbeat for this long to twice as long a member asks for votes; otherwise 1s"},
    FlagRow{"compact-hash-check-time", '\0', "DURATION", "",
            "how often the leader compares the members' hashes of compactions; otherwise never"},
    FlagRow{"experimental-enable-lease-checkpoint", '\0', "", "",
            "the leader writes down each 5 minutes how much of a lease is left"},
    FlagRow{"program", '\0', "TEXT", "", "what starts a member of your own: \"python3 node.py\""},
};

constexpr std::array kSessionCommands{
    CommandRow{.name = "cluster",
               .usage = "N",
               .flags = kClusterFlags,
               .help = "begins a new world of N members",
               .example = "cluster 3 --seed 7 --as v3.6.0",
               .build = cluster},
    CommandRow{.name = "save",
               .usage = "FILE",
               .help = "saves the run; a file with the ending .crank gets it as a script",
               .example = "save first.orrery",
               .act = save},
    CommandRow{
        .name = "load",
        .usage = "(MEMBER FOLDER | FILE)",
        .help =
            "loads a saved run or plays a script, in place of this run; or gives a member the disk "
            "that a data directory holds",
        .example = "load n1 default.etcd",
        .act = load},
    CommandRow{
        .name = "open",
        .usage = "FILE...",
        .help =
            "members' data directories, or a snapshot, as a cluster in place of this run: says in "
            "what they differ, and never writes to them; also what `load` takes",
        .example = "open infra0.etcd infra1.etcd infra2.etcd",
        .act = open},
    CommandRow{.name = "include",
               .usage = "FILE",
               .help = "does the lines of another script; it is looked for beside this one first",
               .example = "include users.crank",
               .act = include},
    CommandRow{.name = "eject",
               .usage = "MEMBER FOLDER",
               .help = "writes a member's disk as etcd's data directory",
               .example = "eject n1 n1.etcd",
               .act = eject},
    CommandRow{.name = "listen",
               .usage = "[N | here | close]",
               .help = "starts the API server for external etcd clients (N is n1's port), moves it "
                       "to the cursor, or stops it",
               .example = "listen 2379",
               .act = api_server,
               .check = is_a_port},
    CommandRow{.name = "version",
               .help = "tells the release of the members, as etcdctl does its own",
               .example = "version",
               .act = version},
    CommandRow{.name = "help",
               .usage = "[COMMAND]",
               .help = "explains the commands, or one of them",
               .example = "help watch",
               .act = help},
    CommandRow{.name = "quit", .alias = "exit", .help = "ends", .example = "quit", .act = quit},
};

}  // namespace

CommandRow door_command() {
  return {.name = "door",
          .group = Group::Session,
          .usage = "(open [N] | here | close)",
          .help = "an older spelling of listen",
          .example = "door open",
          .act = api_server,
          .check = is_a_port};
}

std::span<const CommandRow> session_commands() {
  return kSessionCommands;
}

}  // namespace orrery::lang
