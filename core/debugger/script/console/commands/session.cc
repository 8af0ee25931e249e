// Implements the commands that manage the console session, such as creating a cluster and saving or loading a run.
#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "compat/release.h"
#include "compat/safety_rule_table.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/commands/server_flag_rows.h"
#include "script/console/interpreter.h"
#include "script/console/release_options.h"
#include "script/console/syntax/help.h"
#include "sim/external_node/go_raft.h"

namespace orrery::script {

void Interpreter::use_model(std::uint32_t model) {
  model_ = model;
  sim::WorldConfig config;
  config.settings.set_model(model);
  adopt(sim::Timeline(config));
}

Result<void> Interpreter::act(const Cluster& cluster) {
  auto binaries = binaries_of(cluster.version, cluster.preset, cluster.bugs, cluster.members,
                              is_exact(cluster.exact, model_), model_);
  if (!binaries) return fail(binaries.error());
  auto omitted = server::parse_omitted_rules(cluster.without, cluster.members);
  if (!omitted) return fail(omitted.error());
  if (!omitted->empty() && !cluster.program.empty()) {
    return fail(Errc::Unsupported,
                "--without turns off safety rules of the built-in etcd, so it cannot be used with "
                "your own Raft implementation (--program)");
  }
  sim::WorldConfig config;
  config.settings.set_model(model_);
  config.seed = cluster.seed;
  config.members = cluster.members;
  config.version = binaries->release.line;
  config.patch = binaries->release.patch;
  const server::ServerFlags etcd_flags = without_latency_flag(cluster.flags);
  const auto settings = server::with_flags(config.settings, etcd_flags);
  if (!settings) return fail(settings.error());
  config.settings = *settings;
  if (etcd_flags != cluster.flags) remove_latencies(config.settings);
  config.bugs = std::move(binaries->bugs);
  config.omitted_rules = std::move(*omitted);
  config.program = cluster.program;
  if (cluster.program.empty()) config.function = world().config().function;
  if (!binaries->notice.empty()) note(binaries->notice);
  note(text("{}, seed {}, version {}{}", count_text(cluster.members, "member"), cluster.seed,
            server::word_of(config.release()), bugs_text(config.bugs)));
  if (cluster.preset.starts_with('v')) {
    note(std::string(server::kPresetLimit));
  } else if (const std::string notice = bugs_off_notice(config); !notice.empty()) {
    note(notice);
  }
  if (!config.omitted_rules.empty()) {
    note("safety rules switched off: " + server::omitted_rules_text(config.omitted_rules));
  }
  adopt(sim::Timeline(config));
  return process_program_replies();
}

namespace {

Result<std::string> program_named_in(const Arguments& arguments) {
  if (!arguments.has("--go-raft") && !arguments.has("--part")) return arguments.text("--program");
  if (arguments.has("--program")) {
    return fail(Errc::InvalidArgument,
                "expected either --program, or --go-raft with an optional --part");
  }
  return external_node::go_raft_program(arguments.text("--go-raft"), arguments.text("--part"));
}

Result<CommandBody> cluster(const Arguments& arguments) {
  const std::uint64_t members = arguments.count("N", 3);
  if (members > 9) {
    return fail_at(arguments.find("N")->place, "expected at most 9 members");
  }
  auto flags = server_flags_in(arguments);
  if (!flags) return fail(flags.error());
  if (const auto settings = server::with_flags({}, *flags); !settings) {
    return fail_at(arguments.place(), settings.error().detail);
  }
  if (arguments.text("--latency") == "none") flags->push_back({std::string(kLatencyFlag), "none"});
  const auto program = program_named_in(arguments);
  if (!program) return fail_at(arguments.place(), program.error().detail);
  return Cluster{.members = static_cast<std::uint32_t>(members),
                 .seed = arguments.count("--seed", 1),
                 .version = arguments.text("--as"),
                 .preset = arguments.text("--preset"),
                 .bugs = arguments.text("--bug"),
                 .exact = exact_flag_in(arguments),
                 .flags = *flags,
                 .program = *program,
                 .without = arguments.text("--without")};
}

Result<void> save(Interpreter& on, const Arguments& arguments) {
  std::string name = arguments.text("FILE");
  std::ranges::transform(name, name.begin(), lower_case);
  if (name.ends_with(".html") || name.ends_with(".htm")) {
    return fail(
        Errc::InvalidArgument,
        "`save` writes a run, not a web page. Save it as NAME.orrery, and make a page of that "
        "with `orrery share NAME.orrery`, which needs Orrery installed");
  }
  on.demand(Save{.file = arguments.text("FILE"),
                 .only_branch = arguments.is_on("--branch"),
                 .is_forced = arguments.is_on("--force")});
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

// Prints what `etcdctl version` would for n1's release.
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

Result<void> request_listen(Interpreter& on, const Arguments& arguments) {
  Listen request{.port = static_cast<std::uint16_t>(arguments.count("N", 0))};
  if (arguments.has("here")) request.kind = Listen::Kind::Here;
  if (arguments.has("close")) request.kind = Listen::Kind::Close;
  on.demand(request);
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
    return fail(Errc::NotFound, text("there is no command {}", name));
  }
  return {};
}

Result<void> quit(Interpreter& on, const Arguments& /*none*/) {
  on.demand(Quit{});
  return {};
}

constexpr std::array kClusterFlags = with_member_flags(std::array{
    FlagRow{"without", '\0', "RULES", "", "switch off these safety rules"},
    FlagRow{"seed", '\0', "COUNT", "", "seed of the random number generator"},
    FlagRow{kLatencyFlag, '\0', "", "usual none",
            "with `none`, messages and fsyncs take no time, as in `orrery serve`"},
    FlagRow{"program", '\0', "TEXT", "",
            "shell command that starts your own Raft implementation as a member, such as \"python3 "
            "node.py\""},
    FlagRow{"go-raft", '\0', "TEXT", "",
            "folder of your MIT 6.5840 labs, whose Raft runs as each member"},
    FlagRow{"part", '\0', "TEXT", "",
            "with --go-raft, the last part that you have written: 3A to 3D"},
});

constexpr std::array kSaveFlags{
    FlagRow{"branch", '\0', "", "",
            "save only the steps of the current branch, which every release can open"},
    FlagRow{"force", '\0', "", "",
            "replace an existing file, even if its name does not end in .orrery or .crank"},
};

constexpr std::array kSessionCommands{
    CommandRow{.name = "cluster",
               .usage = "N",
               .flags = kClusterFlags,
               .help = "starts a new simulation with a cluster of N members",
               .example = "cluster 3 --seed 7 --as v3.6.4",
               .build = cluster},
    CommandRow{.name = "save",
               .usage = "FILE",
               .flags = kSaveFlags,
               .help = "saves the run with its branches, marks, breakpoints, pins and position; a "
                       "file name that ends in .crank saves the current branch as a script",
               .example = "save first.orrery",
               .act = save},
    CommandRow{.name = "load",
               .traits = {Trait::PlaysFile, Trait::ReplacesRun},
               .usage = "(MEMBER FOLDER | FILE)",
               .help = "loads a saved run or a script in place of the current run. `load MEMBER "
                       "FOLDER` copies an etcd data directory onto that member's simulated disk",
               .example = "load n1 default.etcd",
               .act = load},
    CommandRow{
        .name = "open",
        .traits = {Trait::PlaysFile, Trait::ReplacesRun},
        .usage = "FILE...",
        .help = "builds a simulated cluster from etcd data directories or a snapshot, and reports "
                "differences between its members. It takes the place of the current run. The files "
                "are not modified. Like `load`, it also opens saved runs and scripts",
        .example = "open infra0.etcd infra1.etcd infra2.etcd",
        .act = open},
    CommandRow{.name = "include",
               .traits = {Trait::PlaysFile, Trait::ReplacesRun},
               .usage = "FILE",
               .help = "runs another script file; a relative path is looked up in the current "
                       "script's directory first",
               .example = "include users.crank",
               .act = include},
    CommandRow{.name = "eject",
               .usage = "MEMBER FOLDER",
               .help = "exports a member's simulated disk to FOLDER as a real etcd data directory",
               .example = "eject n1 n1.etcd",
               .act = eject},
    CommandRow{.name = "listen",
               .usage = "[N | here | close]",
               .help = "lets real etcd clients, such as etcdctl, connect to the simulated cluster; "
                       "member n1 listens on port N. After you rewind, `listen here` serves "
                       "clients from the rewound state. `listen close` closes the ports",
               .example = "listen 2379",
               .act = request_listen,
               .check = is_a_port},
    CommandRow{.name = "version",
               .traits = {Trait::Inspects},
               .help = "prints the members' version, like etcdctl version",
               .example = "version",
               .act = version},
    CommandRow{.name = "help",
               .traits = {Trait::Inspects},
               .usage = "[COMMAND]",
               .help = "lists the commands, or explains one",
               .example = "help watch",
               .act = help},
    CommandRow{.name = "quit",
               .alias = "exit",
               .help = "ends the session",
               .example = "quit",
               .act = quit},
};

}  // namespace

std::span<const CommandRow> session_commands() {
  return kSessionCommands;
}

}  // namespace orrery::script
