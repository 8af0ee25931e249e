// Defines the command-line options of the subcommands that work on files.
#include "cli/arguments/program_commands.h"
#include "cli/files/file_commands.h"
#include "cli/storage.h"

namespace orrery::cli {

namespace {

constexpr const char* kJson = "one JSON object a line on stdout";

void add_runs(ProgramCommands& all) {
  const auto [history, of_history] = all.add(
      "check-history", check_history,
      "judges what clients of some store were told: can it be put in an order, and if not, why");
  history->add_option("FILE", of_history.files, "a log or EDN of Jepsen's, or lines like it")
      ->required();
  history->add_option("--seconds", of_history.seconds, "the most time for one file, otherwise 60");
  history->add_option("--memory", of_history.megabytes, "the most memory, otherwise 1000 MB");
  history->add_flag("--json", of_history.json, "one JSON object a file on stdout");
  history->footer("example: orrery check-history etcd_000.log");

  const auto [take, of_take] =
      all.add("export", export_run, "writes a run for another tool, or a table of it");
  take->add_option("RUN", of_take.what, "a saved run (*.orrery), a script or a lab")->required();
  take->add_option("FORMAT", of_take.format, "one of these:\n" + format_list())->required();
  take->add_option("--to", of_take.to, "the file to write; otherwise stdout");
  take->footer("example: orrery export first.orrery perfetto --to first.json");

  const auto [join, of_join] =
      all.add("join", join_records,
              "puts the records of a cluster's members, each from its own process, into one run");
  join->add_option("FILE", of_join.files, "what `orrery etcd` has written with ORRERY_RECORD")
      ->required();
  join->add_option("-o,--to", of_join.to, "the file for the joined run")->required();
  join->footer("example: orrery join a.orrery b.orrery c.orrery -o all.orrery");
}

void add_snapshot(ProgramCommands& all) {
  CLI::App* snapshot =
      all.app().add_subcommand("snapshot", "snapshot files without a running member");
  snapshot->require_subcommand(1);
  snapshot->footer("example: orrery snapshot status backup.db");

  const auto [save, of_save] =
      all.add("save", snapshot_save, "writes a snapshot of a stopped member's database", snapshot);
  save->add_option("DATADIR", of_save.file, "a data directory or a db file")->required();
  save->add_option("FILE", of_save.to, "the snapshot")->required();
  save->footer("example: orrery snapshot save default.etcd backup.db");

  const auto [status, of_status] =
      all.add("status", snapshot_status, "hash, revision, keys and size of a snapshot", snapshot);
  status->add_option("FILE", of_status.file, "the snapshot")->required();
  status->add_flag("--json", of_status.json, kJson);
  status->footer("example: orrery snapshot status backup.db");

  const auto [restore, of_restore] =
      all.add("restore", snapshot_restore, "makes a new member's data directory of it", snapshot);
  restore->add_option("FILE", of_restore.file, "the snapshot")->required();
  restore->add_option("--data-dir", of_restore.to, "a new folder")->required();
  restore->add_option("--name", of_restore.name, "the member's name");
  restore->add_option("--initial-cluster", of_restore.cluster, "NAME=URL,... of all members");
  restore->add_option("--initial-advertise-peer-urls", of_restore.url, "the member's own URL");
  restore->add_option("--initial-cluster-token", of_restore.token, "part of all ids");
  restore->add_option("--as", of_restore.version, "whose layout: v3.4.23, v3.5.16, v3.6.0");
  restore->add_flag("--skip-hash-check", of_restore.skip_hash_check,
                    "for a db file copied out of a data directory");
  restore->footer("example: orrery snapshot restore backup.db --data-dir new.etcd");
}

}  // namespace

void add_storage_commands(ProgramCommands& all) {
  const auto [open, paths] =
      all.add("open", open_members,
              "says where members' data directories have parted, why, and what to do; "
              "1 if anything is wrong");
  open->add_option("PATH", paths, "data directories, snapshots, archives of them")->required();
  open->footer("example: orrery open infra0.etcd infra1.etcd infra2.etcd");

  const auto [logs, of_logs] =
      all.add("dump-logs", dump_logs, "shows every record of a data directory's log");
  logs->add_option("DATADIR", of_logs.what, "a member's data directory")->required();
  logs->add_flag("--json", of_logs.json, kJson);
  logs->footer("example: orrery dump-logs default.etcd");

  const auto [rows, of_rows] =
      all.add("dump-db", dump_db, "shows every row of a member's database");
  rows->add_option("FILE", of_rows.what, "a db file, a snapshot or a data directory")->required();
  rows->add_flag("--json", of_rows.json, kJson);
  rows->footer("example: orrery dump-db default.etcd/member/snap/db");

  const auto [diff, of_diff] =
      all.add("diff-db", diff_db, "shows the rows in which two databases differ");
  diff->add_option("A", of_diff.a, "a db file, a snapshot or a data directory")->required();
  diff->add_option("B", of_diff.b, "another one")->required();
  diff->add_flag("--json", of_diff.json, kJson);
  diff->footer("example: orrery diff-db n1/member/snap/db n2/member/snap/db");

  const auto [check, of_check] =
      all.add("check-db", check_db, "looks at every page of a database for faults");
  check->add_option("FILE", of_check.file, "a db file, a snapshot or a data directory")->required();
  CLI::Option* hash_kv = check->add_option("--hashkv", of_check.revision,
                                           "also HashKV, at this revision or the current one");
  hash_kv->expected(0, 1);
  check->callback([hash_kv, &wanted = of_check.hash_kv] { wanted = hash_kv->count() != 0; });
  check->add_flag("--json", of_check.json, kJson);
  check->footer("example: orrery check-db default.etcd/member/snap/db --hashkv=7");
  add_runs(all);
  add_snapshot(all);
}

}  // namespace orrery::cli
