// Implements the commands that start long-running client programs (lock, elect, agent, ...), and `snapshot`, which
// saves a file.
//   from: etcd etcdctl/ctlv3/command (lock_command.go, elect_command.go, snapshot_command.go)
#include <algorithm>
#include <array>

#include "script/console/commands/client.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/requests/client_submission.h"

namespace orrery::script {

namespace {

constexpr Nanos kMonkeyPause = millis(100);

client::ClientCommand runs(const Arguments& arguments, client::Work work) {
  return client::BeginProgram{
      .line = {}, .via = 0, .name = arguments.text("--name"), .login = {}, .work = std::move(work)};
}

Result<client::ClientCommand> begin_snapshot(const Arguments& arguments) {
  if (arguments.has("save")) return asks(rpc::MaintenanceRequest(rpc::SnapshotRequest{}));
  return fail_at(arguments.place(),
                 "`snapshot status` and `snapshot restore` read a file and send no request, so "
                 "they cannot be used as client commands");
}

Result<void> ask_to_restore(Interpreter& on, const Arguments& arguments) {
  const sim::World& world = on.world();
  if (!world.config().program.empty()) {
    return fail(Errc::Unsupported,
                "`snapshot restore` applies only to the built-in etcd, not to your own Raft "
                "implementation (--program)");
  }
  RestoreSnapshot request{
      .file = arguments.text("FILE"),
      .members = {},
      .token = arguments.text("--initial-cluster-token"),
      .bump_revision = arguments.integer("--bump-revision", 0),
      .skip_hash_check = arguments.is_on("--skip-hash-check"),
      .line = to_text(PlainCommand{.row = find_command("snapshot"), .arguments = arguments})};
  if (request.bump_revision < 0 ||
      (request.bump_revision > 0) != arguments.is_on("--mark-compacted")) {
    return fail(Errc::InvalidArgument,
                "expected a positive --bump-revision together with --mark-compacted, or neither");
  }
  for (const std::string& name : arguments.texts("MEMBER")) {
    const auto no = member_of(world, name);
    if (!no) return fail(no.error());
    if (std::ranges::count(request.members, *no) == 0) request.members.push_back(*no);
  }
  for (std::uint32_t no = 1; !arguments.has("MEMBER") && no <= world.member_count(); ++no) {
    request.members.push_back(no);
  }
  on.demand(std::move(request));
  return {};
}

// The response is destined for a file, which the interpreter's caller writes.
Result<void> snapshot(Interpreter& on, const Arguments& arguments) {
  const std::string file = arguments.text("FILE");
  if (arguments.has("restore")) return ask_to_restore(on, arguments);
  if (arguments.has("status")) {
    on.demand(InspectSnapshot{.file = file, .style = style_of(arguments)});
    return {};
  }
  const std::uint64_t steps = on.world().steps();
  const auto done = on.begin({.row = find_command("snapshot"), .arguments = arguments});
  if (on.world().steps() == steps) return done;  // no request was sent
  const client::Call* call = on.last_request().call(on.world());
  if (!done || call == nullptr || !call->answer || call->answer->error) return done;
  const auto& response = get<rpc::MaintenanceResponse>(call->answer->response);
  on.demand(WriteFile{.file = file, .bytes = get<rpc::SnapshotResponse>(response).blob});
  return {};
}

Result<client::ClientCommand> begin_lock(const Arguments& arguments) {
  client::LockHold work;
  work.name = Blob(arguments.text("KEY"));
  work.command = arguments.text("TEXT");
  work.ttl = arguments.integer("--ttl", arguments.has(kAsEtcdctl) ? 10 : 60);
  work.lease = lease_in(arguments, "--lease");
  work.borrows_lease = work.lease != LeaseId(0);
  work.ignores_expiry = arguments.is_on("--ignore-expiry");
  if (work.borrows_lease && arguments.has("--ttl"))
    return fail_at(arguments.place(), "expected --ttl for a new lease or --lease, found both");
  return runs(arguments, work);
}

Result<client::ClientCommand> begin_elect(const Arguments& arguments) {
  const Blob key(arguments.text("KEY"));
  if (arguments.is_on("--listen")) {
    client::Observe work;
    work.name = key;
    return runs(arguments, work);
  }
  if (!arguments.has("VALUE")) {
    return fail_at(arguments.place(), "expected the value to propose in the election, or --listen");
  }
  client::LockHold work;
  work.kind = client::LockHold::Kind::Election;
  work.name = key;
  work.value = Blob(arguments.text("VALUE"));
  work.ttl = arguments.integer("--ttl", work.ttl);
  work.ignores_expiry = arguments.is_on("--ignore-expiry");
  return runs(arguments, work);
}

Result<client::ClientCommand> begin_agent(const Arguments& arguments) {
  const bool is_faulty = arguments.is_on("--faulty");
  client::ListWatch work;
  work.prefix = Blob(arguments.text("KEY"));
  work.faults = {.no_revision = is_faulty || arguments.is_on("--no-revision"),
                 .no_resume = arguments.is_on("--no-resume"),
                 .no_relist = arguments.is_on("--no-relist"),
                 .no_retry = is_faulty || arguments.is_on("--no-retry"),
                 .no_deadline = arguments.is_on("--no-deadline")};
  return runs(arguments, work);
}

Result<client::ClientCommand> begin_informer(const Arguments& arguments) {
  client::ListWatch work;
  work.kind = client::ListWatch::Kind::Informer;
  work.prefix = Blob(arguments.text("KEY"));
  return runs(arguments, work);
}

client::Transfer::Isolation isolation_of(const std::string& word) {
  using Isolation = client::Transfer::Isolation;
  if (word == "serializable") return Isolation::Serializable;
  if (word == "repeatable-reads") return Isolation::RepeatableReads;
  if (word == "read-committed") return Isolation::ReadCommitted;
  return Isolation::SerializableSnapshot;
}

Result<client::ClientCommand> begin_transfer(const Arguments& arguments) {
  const std::vector<std::string> keys = arguments.texts("KEY");
  client::Transfer work;
  work.from = Blob(keys.at(0));
  work.to = Blob(keys.at(1));
  work.amount = arguments.integer("AMOUNT", 0);
  work.isolation = isolation_of(arguments.text("--isolation"));
  return runs(arguments, work);
}

Result<client::ClientCommand> begin_monkey(const Arguments& arguments) {
  client::Monkey work;
  work.operations = arguments.count("--operations", 0);
  work.every = arguments.duration("--every").value_or(kMonkeyPause);
  work.restarts = arguments.is_on("--restarts");
  return runs(arguments, work);
}

constexpr std::array kSnapshotFlags{
    FlagRow{"initial-cluster", '\0', "VALUE", "",
            "`restore` only: all members of the new cluster, such as n1,n2,n3, if this command "
            "restores only some of them",
            "", "restore"},
    FlagRow{"initial-cluster-token", '\0', "VALUE", "",
            "`restore` only: token from which the new cluster and member IDs are derived", "",
            "restore"},
    FlagRow{"bump-revision", '\0', "AMOUNT", "",
            "`restore` only: add this amount to the snapshot's revision", "0", "restore"},
    FlagRow{
        "mark-compacted", '\0', "", "",
        "`restore` only: mark all earlier revisions as compacted; required with --bump-revision",
        "", "restore"},
    FlagRow{"skip-hash-check", '\0', "", "",
            "`restore` only: accept a db file that was copied from a data directory", "",
            "restore"},
};

constexpr std::array kLockFlags{
    FlagRow{"ttl", '\0', "TTL", "",
            "TTL of the session lease in seconds (default: 10); lease expiry releases the lock"},
    FlagRow{
        "lease", '\0', "LEASE", "",
        "use and renew this lease instead of a new one, like clientv3's WithLease, and leave it "
        "when unlocking. Clients that share a lease all get the lock at once",
        "0"},
    FlagRow{"ignore-expiry", '\0', "", "",
            "never look at the session, like a bare call of clientv3's Mutex.Lock. In etcd 3.4, a "
            "waiter can then get the lock after its lease has ended"},
    FlagRow{"name", '\0', "NAME", "", "name of this lock client (default: lock1, lock2, ...)"},
};

constexpr std::array kElectFlags{
    FlagRow{"listen", 'l', "", "", "observe the election instead of campaigning", "", "", -1},
    FlagRow{"ttl", '\0', "TTL", "", "TTL of the session lease in seconds", "60"},
    FlagRow{"ignore-expiry", '\0', "", "",
            "never look at the session, like a bare call of clientv3's Campaign. The candidate can "
            "then win after its lease has ended"},
    FlagRow{"name", '\0', "NAME", "",
            "name of this election client (default: elect1, elect2, "
            "...)"},
};

constexpr std::array kAgentFlags{
    FlagRow{"faulty", '\0', "", "",
            "run an agent that can miss tasks; same as --no-revision --no-retry"},
    FlagRow{"no-revision", '\0', "", "",
            "start the watch at the current revision, which misses any events since the keys were "
            "listed"},
    FlagRow{"no-resume", '\0', "", "",
            "after a disconnect, watch from the current revision instead of resuming"},
    FlagRow{"no-relist", '\0', "", "",
            "after a compaction, watch from the current revision without listing the keys again"},
    FlagRow{"no-retry", '\0', "", "", "make the agent exit on its first error instead of retrying"},
    FlagRow{"no-deadline", '\0', "", "", "send requests without a deadline"},
    FlagRow{"name", '\0', "NAME", "", "name of this agent (default: agent1, agent2, ...)"},
};

constexpr std::array kInformerFlags{
    FlagRow{"name", '\0', "NAME", "", "name of this informer (default: informer1, ...)"},
};

constexpr std::array kTransferFlags{
    FlagRow{"isolation", '\0', "",
            "serializable-snapshot serializable repeatable-reads read-committed",
            "the isolation level of the transaction"},
    FlagRow{"name", '\0', "NAME", "", "name of this transfer (default: transfer1, ...)"},
};

constexpr std::array kMonkeyFlags{
    FlagRow{"operations", '\0', "COUNT", "",
            "number of random operations to run (default: until canceled)", "0"},
    FlagRow{"every", '\0', "DURATION", "", "pause between operations (default: 100ms)"},
    FlagRow{"restarts", '\0', "", "", "also restart random members"},
    FlagRow{"name", '\0', "NAME", "", "name of this random client (default: monkey1, ...)"},
};

constexpr std::array kProgramCommands{
    CommandRow{
        .name = "snapshot",
        .usage = "(save FILE | status FILE | restore FILE [MEMBER...])",
        .flags = kSnapshotFlags,
        .help =
            "saves, inspects or restores a snapshot file. `restore` stops the given members "
            "(default: all) and rebuilds their disks as a new cluster. Start them with `restart`",
        .example = "snapshot save backup.db",
        .act = snapshot,
        .begin = begin_snapshot,
        .is_call = true},
    CommandRow{.name = "lock",
               .usage = "KEY [TEXT]",
               .flags = kLockFlags,
               .help = "acquires a distributed lock, like etcdctl lock, and holds it until "
                       "`cancel`. With a command as TEXT (only `echo` is supported), it runs the "
                       "command and unlocks",
               .example = "lock mutex --name a",
               .begin = begin_lock,
               .is_call = true},
    CommandRow{.name = "elect",
               .usage = "KEY [VALUE]",
               .flags = kElectFlags,
               .help = "makes a client campaign in an election, like etcdctl elect. The winner "
                       "stays leader until `cancel`",
               .example = "elect boss alice",
               .begin = begin_elect,
               .is_call = true},
    CommandRow{.name = "agent",
               .traits = {Trait::OnlyReads},
               .usage = "KEY",
               .flags = kAgentFlags,
               .help = "runs a task-queue client. It lists the keys under a prefix, treats each "
                       "key as a task, and watches for new keys",
               .example = "agent /task/10.0.0.1/",
               .begin = begin_agent,
               .is_call = true},
    CommandRow{.name = "informer",
               .traits = {Trait::OnlyReads},
               .usage = "KEY",
               .flags = kInformerFlags,
               .help =
                   "runs a client like a Kubernetes informer. It caches the keys under a prefix, "
                   "watches for changes, and lists the keys again if the watch cannot resume",
               .example = "informer /pods/",
               .begin = begin_informer,
               .is_call = true},
    CommandRow{.name = "transfer",
               .usage = "KEY KEY AMOUNT",
               .flags = kTransferFlags,
               .help = "subtracts AMOUNT from the first key's value and adds it to the second "
                       "key's value, using etcd's software transactional memory (STM)",
               .example = "transfer alice bob 10",
               .begin = begin_transfer,
               .is_call = true},
    CommandRow{.name = "monkey",
               .flags = kMonkeyFlags,
               .help = "runs a client that performs and logs random operations on users, roles, "
                       "permissions and keys. It can also restart members",
               .example = "monkey --operations=20",
               .begin = begin_monkey,
               .is_call = true},
};

}  // namespace

std::span<const CommandRow> program_commands() {
  return kProgramCommands;
}

}  // namespace orrery::script
