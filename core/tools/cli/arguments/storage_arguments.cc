// Defines the command-line options of the subcommands that work on files.
#include "cli/arguments/program_commands.h"
#include "cli/files/file_commands.h"
#include "cli/storage_commands.h"
#include "cli/trust.h"

namespace orrery::cli {

namespace {

constexpr const char* kJson = "Print one JSON object per line";

void add_runs(ProgramCommands& all) {
  const auto [history, of_history] =
      all.add("check-history", check_history, "Check a client history for linearizability");
  history
      ->add_option("FILE", of_history.files,
                   "A Jepsen or Porcupine history, or a report of etcd's robustness tests")
      ->required();
  history->add_option("--seconds", of_history.seconds,
                      "Time limit per file in seconds (default: 60)");
  history->add_option("--memory", of_history.megabytes, "Memory limit in MB (default: 1000)");
  history->add_option(
      "--initial", of_history.initial,
      "The value that every key had before the history began, such as 0 (default: none)");
  history->add_flag("--json", of_history.json, "Print one JSON object per file");
  history->footer("example: orrery check-history etcd_000.log");

  const auto [take, of_take] =
      all.add("export", export_run,
              "Export a simulation run as a table, or for another tool such as Perfetto");
  take->add_option("RUN", of_take.what, "A saved run (*.orrery), script or lab")->required();
  take->add_option("FORMAT", of_take.format, "One of these formats:\n" + format_list())->required();
  take->add_option("--to", of_take.to, "Output file (default: standard output)");
  take->add_flag("--trust", of_take.trust, kTrustHelp);
  add_force_flag(take);
  take->footer("example: orrery export first.orrery perfetto --to first.json");

  const auto [join, of_join] = all.add(
      "join", join_records, "Merge the recordings of several `orrery etcd` processes into one run");
  join->add_option("FILE", of_join.files,
                   "Recording files, which `orrery etcd` writes when the environment variable "
                   "ORRERY_RECORD is set")
      ->required();
  join->add_option("-o,--to", of_join.to, "Output file for the merged run")->required();
  add_force_flag(join);
  join->footer("example: orrery join a.orrery b.orrery c.orrery -o all.orrery");
}

void add_snapshot(ProgramCommands& all) {
  CLI::App* snapshot =
      all.app().add_subcommand("snapshot", "Save, inspect or restore a snapshot file offline");
  snapshot->require_subcommand(1);
  snapshot->footer("example: orrery snapshot status backup.db");

  const auto [save, of_save] =
      all.add("save", snapshot_save, "Write a snapshot of a stopped member's database", snapshot);
  save->add_option("DATADIR", of_save.file, "A data directory or db file")->required();
  save->add_option("FILE", of_save.to, "The snapshot file to write")->required();
  add_force_flag(save);
  save->footer("example: orrery snapshot save default.etcd backup.db");

  const auto [status, of_status] = all.add(
      "status", snapshot_status, "Print a snapshot's hash, revision, key count and size", snapshot);
  status->add_option("FILE", of_status.file, "The snapshot file")->required();
  status->add_flag("--json", of_status.json, "Print the result as a JSON object");
  status->footer("example: orrery snapshot status backup.db");

  const auto [restore, of_restore] = all.add(
      "restore", snapshot_restore, "Create a member's data directory from a snapshot", snapshot);
  restore->add_option("FILE", of_restore.file, "The snapshot file")->required();
  restore->add_option("--data-dir", of_restore.to, "The data directory to create")->required();
  restore->add_option("--name", of_restore.name, "Name of the member to restore");
  restore->add_option("--initial-cluster", of_restore.cluster,
                      "All members of the restored cluster, as NAME=PEER_URL,...");
  restore->add_option("--initial-advertise-peer-urls", of_restore.url,
                      "Peer URL of the member to restore");
  restore->add_option("--initial-cluster-token", of_restore.token,
                      "Token from which the cluster and member IDs are derived");
  restore->add_option("--as", of_restore.version,
                      "Write the data directory in the format of this etcd release, such as "
                      "v3.4.23, v3.5.16 or v3.6.0");
  restore->add_flag("--skip-hash-check", of_restore.skip_hash_check,
                    "Do not verify the snapshot's hash. Use this option for a db file copied from "
                    "a data directory, because such a file has no hash");
  restore->footer("example: orrery snapshot restore backup.db --data-dir new.etcd");
}

}  // namespace

void add_storage_commands(ProgramCommands& all) {
  const auto [open, paths] =
      all.add("open", open_members,
              "Diagnose members' data directories\nReports where the members' data diverged, why, "
              "and how to repair it. Exits with 1 if it finds a problem.");
  open->add_option("PATH", paths,
                   "Data directories, snapshots, or reports from etcd's robustness tests; each may "
                   "be packed in an archive")
      ->required();
  open->footer("example: orrery open infra0.etcd infra1.etcd infra2.etcd");

  const auto [logs, of_logs] =
      all.add("dump-logs", dump_logs, "Print every record in a data directory's WAL");
  logs->add_option("DATADIR", of_logs.what, "A member's data directory")->required();
  logs->add_flag("--json", of_logs.json, kJson);
  logs->footer("example: orrery dump-logs default.etcd");

  const auto [rows, of_rows] =
      all.add("dump-db", dump_db, "Print every record in a member's database");
  rows->add_option("FILE", of_rows.what, "A db file, snapshot or data directory")->required();
  rows->add_flag("--json", of_rows.json, kJson);
  rows->footer("example: orrery dump-db default.etcd/member/snap/db");

  const auto [diff, of_diff] =
      all.add("diff-db", diff_db, "Print the records that differ between two databases");
  diff->add_option("A", of_diff.a, "A db file, snapshot or data directory")->required();
  diff->add_option("B", of_diff.b, "The second db file, snapshot or data directory")->required();
  diff->add_flag("--json", of_diff.json, kJson);
  diff->footer("example: orrery diff-db n1/member/snap/db n2/member/snap/db");

  const auto [check, of_check] =
      all.add("check-db", check_db, "Check every page of a database for corruption");
  check->add_option("FILE", of_check.file, "A db file, snapshot or data directory")->required();
  CLI::Option* hash_kv = check->add_option(
      "--hashkv", of_check.revision,
      "Also compute the HashKV checksum, at this revision (default: the latest revision)");
  hash_kv->expected(0, 1);
  check->callback([hash_kv, &wanted = of_check.hash_kv] { wanted = hash_kv->count() != 0; });
  check->add_flag("--json", of_check.json, kJson);
  check->footer("example: orrery check-db default.etcd/member/snap/db --hashkv=7");
  add_runs(all);
  add_snapshot(all);
}

}  // namespace orrery::cli
