#include "real_etcd/confirm/failpoints.h"

#include <array>
#include <cstdint>
#include <filesystem>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"

namespace orrery::real_etcd {
namespace {

using server::LaneKind;

constexpr std::array kGates{
    HoldFailpoint{LaneKind::Raft, "wal-write", "holdRaftSave"},
    HoldFailpoint{LaneKind::Apply, "begin", "holdApply"},
    HoldFailpoint{LaneKind::Apply, "take-tx", "holdApplyTransaction"},
    HoldFailpoint{LaneKind::Commit, "idle", kCommitGate},
    HoldFailpoint{LaneKind::Compact, "batch", "holdCompactionBatch"},
    HoldFailpoint{LaneKind::SyncWatchers, "choose", "holdSyncWatchers"},
    HoldFailpoint{LaneKind::StreamSend, "", "holdWatchSend"},
};

constexpr std::string_view kApplyFileOf37 = "etcdserver/apply/apply.go";

struct SourceEdit {
  std::string_view name;  // of the failpoint or flag
  std::string_view file;  // as in 3.5
  std::string_view line;  // how the line begins
  std::string_view before;
  std::string_view after = {};
  bool is_failpoint = true;
  bool returns_error = false;     // with the term `return`; any other failpoint is a gate
  std::string_view follows = {};  // how the line before it begins
};

constexpr std::array kSourceEdits{
    SourceEdit{"holdRaftSave", "etcdserver/raft.go", "if err := r.storage.Save(",
               "holdRaftSave(); "},
    SourceEdit{"holdApply", "etcdserver/server.go", "e := es[i]", "holdApply(); "},
    // A snapshot is held after it has read notifyc. Held earlier, it would also block the Raft loop, which in the model
    // goes on.
    SourceEdit{"holdApply", "etcdserver/server.go", "<-", "", "; holdApply()", true, false,
               "// wait for raftNode to persist snapshot"},
    SourceEdit{"holdApplyTransaction", "etcdserver/server.go", "var raftReq pb.InternalRaftRequest",
               "holdApplyTransaction(); "},
    SourceEdit{"holdPeriodicCommit", "mvcc/backend/backend.go", "if b.batchTx.safePending() != 0 {",
               "holdPeriodicCommit(); "},
    SourceEdit{"holdCompactionBatch", "mvcc/kvstore_compaction.go", "start := time.Now()",
               "holdCompactionBatch(); "},
    SourceEdit{"holdSyncWatchers", "mvcc/watchable_store.go", "unsyncedWatchers := 0",
               "holdSyncWatchers(); "},
    // An idle send loop waits inside its select. Held anywhere else, it would first take one more response.
    SourceEdit{"holdWatchSend", "etcdserver/api/v3rpc/watch.go", "case <-progressTicker.C:",
               "case <-time.After(20 * time.Millisecond): holdWatchSend(); "},
    SourceEdit{"compactBeforeSetFinishedCompact", "mvcc/kvstore_compaction.go", "if len(keys) < ",
               "", " compactBeforeSetFinishedCompact();"},
    SourceEdit{"compactAfterCommitBatch", "mvcc/kvstore_compaction.go", "s.b.ForceCommit()", "",
               "; compactAfterCommitBatch()"},
    SourceEdit{"defragdbFail", "mvcc/backend/backend.go", "tmptx, err := tmpdb.Begin(true)",
               "if err := defragdbFail(); err != nil { return err }; ", "", true, true},
    SourceEdit{"snapshot-catchup-entries", "etcdmain/config.go",
               "fs.Uint64Var(&cfg.ec.SnapshotCount,",
               R"(fs.Uint64Var(&cfg.ec.SnapshotCatchUpEntries, "snapshot-catchup-entries", )"
               R"(cfg.ec.SnapshotCatchUpEntries, ""); )",
               "", false},
};

std::string gate_source(const std::string& package, std::string_view name) {
  const std::string id(name);
  return "package " + package +
         "\n\nimport (\n\t\"time\"\n\n\t\"go.etcd.io/gofail/runtime\"\n)\n\n" + "var " + id +
         "Failpoint = runtime.NewFailpoint(\"" + id + "\")\n\nfunc " + id +
         "() {\n\tfor {\n\t\tif _, err := " + id +
         "Failpoint.Acquire(); err != nil {\n\t\t\treturn\n\t\t}\n"
         "\t\ttime.Sleep(5 * time.Millisecond)\n\t}\n}\n";
}

std::string error_failpoint_source(const std::string& package, std::string_view name) {
  return text(R"(package {0}

import (
	"fmt"

	"go.etcd.io/gofail/runtime"
)

var {1}Failpoint = runtime.NewFailpoint("{1}")

func {1}() error {{
	if value, err := {1}Failpoint.Acquire(); err == nil {{
		return fmt.Errorf("%v", value)
	}}
	return nil
}}
)",
              package, name);
}

std::filesystem::path file_to_edit(const std::string& module_folder, const SourceEdit& edit) {
  std::filesystem::path file = text("{}/{}", module_folder, edit.file);
  // 3.6 moved mvcc to storage/mvcc and mvcc/backend to storage/backend.
  if (!platform::file_exists(file) && edit.file.starts_with("mvcc/")) {
    const std::string_view moved =
        edit.file.starts_with("mvcc/backend/") ? edit.file.substr(5) : edit.file;
    file = text("{}/storage/{}", module_folder, moved);
  }
  // 3.7 moved the decoding of an entry to the package apply.
  if (edit.name == "holdApplyTransaction" &&
      !platform::read_file(file).value_or("").contains(edit.line)) {
    file = text("{}/{}", module_folder, kApplyFileOf37);
  }
  return file;
}

// Returns whether the release has the failpoint or flag afterward.
Result<bool> apply_source_edit(const std::string& module_folder, const SourceEdit& edit) {
  const std::filesystem::path file = file_to_edit(module_folder, edit);
  const std::string source = platform::read_file(file).value_or("");
  const std::string own =
      edit.is_failpoint ? text("gofail: var {} ", edit.name) : text("{}\"", edit.name);
  if (source.contains(own)) return true;
  std::string edited;
  bool is_changed = false;
  std::string_view previous;
  for (const std::string_view line : lines_in(source)) {
    const bool matches = trimmed(line).starts_with(edit.line) && previous.starts_with(edit.follows);
    previous = trimmed(line);
    edited += matches ? text("{}{}{}\n", edit.before, line, edit.after) : text("{}\n", line);
    is_changed = is_changed || matches;
  }
  if (!is_changed) return false;
  const platform::FileWriteOptions unsynced{.is_private = false, .is_synced = false};
  auto written = platform::write_own_file(file, edited, unsynced);
  if (!written) return fail(written.error());
  if (!edit.is_failpoint) return true;
  const std::filesystem::path package = file.parent_path();
  const auto source_of = edit.returns_error ? error_failpoint_source : gate_source;
  written = platform::write_own_file(package / text("{}.go", edit.name),
                                     source_of(package.filename(), edit.name), unsynced);
  if (!written) return fail(written.error());
  return true;
}

}  // namespace

std::span<const HoldFailpoint> gates() {
  return kGates;
}

Result<std::vector<std::string>> add_failpoints(const std::string& module_folder) {
  std::vector<std::string> missed;
  for (const SourceEdit& edit : kSourceEdits) {
    const auto placed = apply_source_edit(module_folder, edit);
    if (!placed) return fail(placed.error());
    // From 3.6 on, etcd has the flag itself, in another file.
    if (!*placed && edit.is_failpoint) missed.emplace_back(edit.name);
  }
  return missed;
}

std::string failpoints_checksum() {
  std::string all =
      gate_source("", "") + error_failpoint_source("", "") + std::string(kApplyFileOf37);
  for (const SourceEdit& edit : kSourceEdits) {
    all += text("{}{}{}{}{}", edit.file, edit.line, edit.before, edit.after, edit.follows);
  }
  return std::to_string(static_cast<std::uint32_t>(std::hash<std::string>()(all)));
}

}  // namespace orrery::real_etcd
