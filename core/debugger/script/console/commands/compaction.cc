// Implements the `compaction` command, with a batch size and a crash in the middle of the compaction.
#include "script/console/commands/compaction.h"

#include <array>

#include "base/assert.h"
#include "base/text.h"
#include "script/console/commands/client.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

// Every compaction passes this point. With several batches, some of its records are already deleted there.
constexpr std::string_view kDefaultCrashPoint = "compactBeforeSetFinishedCompact";

constexpr std::array<std::string_view, 3> kSimulatorFlags{"--batch-limit", "--crash", "--at"};

// As in etcd, the limit is a flag of the server. Nothing reads it before the first compaction, so until then the same
// actions give the same run under any limit.
Result<void> set_batch_limit(Interpreter& on, std::int64_t limit) {
  sim::WorldConfig config = on.timeline().config();
  if (config.settings.compaction.batch == limit) return {};
  if (has_compacted(on.timeline())) {
    return fail(Errc::InvalidState,
                text("this run has already compacted with a batch limit of {}; to use a different "
                     "limit, stop a member and restart it with --compaction-batch-limit={}",
                     config.settings.compaction.batch, limit));
  }
  config.settings.compaction.batch = limit;
  return on.reconfigure(config);
}

Result<void> compact(Interpreter& on, const Arguments& arguments) {
  PlainCommand request{.row = find_command("compaction"), .arguments = arguments};
  if (!arguments.has("--crash") && !arguments.has("--batch-limit")) return on.begin(request);
  const std::string victim = arguments.text("--crash");
  if (!victim.empty()) {
    const auto member = member_of(on.world(), victim);
    if (!member) return fail(member.error());
    if (!on.world().member(*member).up()) return fail(Errc::InvalidState, victim + " is not up");
  }
  if (arguments.has("--batch-limit")) {
    auto set = set_batch_limit(on, arguments.integer("--batch-limit", 1));
    if (!set) return set;
  }
  for (const std::string_view flag : kSimulatorFlags) request.arguments.leave_out(flag);
  if (!victim.empty()) request.arguments.set("--background", "true");
  const sim::World before = on.world();
  auto begun = on.run_command(request, to_text(request));
  if (!begun || victim.empty() || on.break_met()) return begun;
  const std::string point =
      arguments.has("--at") ? arguments.text("--at") : std::string(kDefaultCrashPoint);
  const std::string line = text("crash {} at {}", victim, point);
  const auto crash = parse_command_text("", line);
  check(crash.has_value(), "the flags have the forms that `crash` takes");
  auto crashed = on.run_command(get<PlainCommand>(crash->body), line);
  if (crashed || crashed.error().code != Errc::Budget) return crashed;
  const std::uint32_t member = *member_of(before, victim);
  const std::string why =
      why_point_is_missed(before.member(member).running(), arguments.integer("REVISION", 0),
                          before.settings_of(member).compaction.batch, point);
  return why.empty() ? crashed : fail(Errc::Budget, crashed.error().detail + ": " + why);
}

// Only an interpreter can act on the simulator's flags, and it removes them first.
Result<client::ClientCommand> begin_compaction(const Arguments& arguments) {
  for (const std::string_view flag : kSimulatorFlags) {
    if (!arguments.has(flag)) continue;
    return fail(
        Errc::Unsupported,
        text(
            "{} is a simulator flag, so it works only in a script or at the console of a simulated "
            "cluster. Remove it from commands that are sent to real etcd or stored in a saved run",
            flag));
  }
  return asks(rpc::CompactionRequest{.revision = arguments.integer("REVISION", 0),
                                     .physical = arguments.is_on("--physical")});
}

Result<void> check_compaction(const Arguments& arguments) {
  constexpr std::uint64_t kLargestBatch = 1'000'000'000;
  if (arguments.count("--batch-limit", 0) > kLargestBatch) {
    return fail_at(arguments.find("--batch-limit")->place,
                   text("expected a batch limit of at most {}", kLargestBatch));
  }
  const Capture* point = arguments.find("--at");
  if (point == nullptr) return {};
  if (!arguments.has("--crash")) return fail_at(point->place, "--at requires --crash MEMBER");
  const auto known = server::find_crash_point(point->text);
  if (!known) return fail_at(point->place, known.error().detail);
  return {};
}

constexpr std::array kCompactionFlags{
    FlagRow{"physical", '\0', "", "",
            "respond only after the compacted revisions are deleted from the backend"},
    FlagRow{"batch-limit", '\0', "N", "",
            "number of revisions deleted per batch; cannot be changed after the first compaction"},
    FlagRow{"crash", '\0', "MEMBER", "", "crash this member in the middle of the compaction"},
    FlagRow{"at", '\0', "POINT", "",
            "with --crash, the failpoint at which to crash (default: before the compaction's last "
            "batch)"},
};

constexpr std::array kCompactionCommands{
    CommandRow{.name = "compaction",
               .alias = "compact",
               .usage = "REVISION",
               .flags = kCompactionFlags,
               .help = "discards the history before a revision",
               .example = "compact 5 --physical",
               .act = compact,
               .begin = begin_compaction,
               .check = check_compaction,
               .is_call = true},
};

}  // namespace

bool has_compacted(const sim::Timeline& timeline) {
  for (const sim::Branch& branch : timeline.branches()) {
    for (std::size_t index = 0; index < branch.actions.size(); ++index) {
      const sim::Action action = branch.actions[index];
      const auto* run = get_if<sim::RunLane>(&action);
      if (run != nullptr && run->lane.kind == server::LaneKind::Compact) return true;
    }
  }
  return false;
}

std::string why_point_is_missed(const server::VolatileState& memory, std::int64_t revision,
                                std::int64_t limit, std::string_view point) {
  if (revision > memory.store.current_revision()) {
    return text("revision {} is in the future; the member is at revision {}", revision,
                memory.store.current_revision());
  }
  if (revision <= memory.store.compact_revision()) {
    return text("the member has already compacted revision {}", revision);
  }
  const bool is_between = point == "compactBeforeCommitBatch" || point == "compactAfterCommitBatch";
  if (!is_between && point != "compactAfterSetFinishedCompact") return {};
  mvcc::Store store = memory.store;
  backend::Backend backend = memory.backend;
  if (backend.is_committing()) backend.finish_commit();  // the real compaction waits for it
  auto job = store.schedule_compaction(backend, revision);
  if (!job) return job.error().detail;
  store.compact_index(*job);
  mvcc::CompactionBatch last;
  while (!last.done) {
    backend.end_tx();
    last = store.compact_batch(backend, *job, static_cast<std::size_t>(limit));
    if (is_between && !last.done) return {};
  }
  if (is_between) {
    return text(
        "that point lies between two batches, but the compaction has fewer records than "
        "its batch limit of {}, and so finishes in one",
        limit);
  }
  return last.deleted > 0 ? ""
                          : "that point lies before the commit of the last batch, but that batch "
                            "deletes no record, and so needs no commit";
}

std::span<const CommandRow> compaction_commands() {
  return kCompactionCommands;
}

}  // namespace orrery::script
