// DefragFrame defragments the backend by copying it into a new file without its free pages.
//
//   Lock -> Commit -> Copy -> Sync -> Rename
//
//   Lock    take the batch tx lock and the read tx lock, so that writers and readers wait to the end
//   Commit  commit the pending changes to the old file (backend_commit.h)
//   Copy    copy some records into the new file, and commit them there; repeats
//   Sync    fsync the new file
//   Rename  wait for open reads and snapshot downloads, and replace the old file with the new one
//
//   from: etcd server/storage/backend/backend.go (defrag, defragdb)
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "backend/defrag.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "server/simulator/lane.h"
#include "server/writes/backend_commit.h"

namespace orrery::server {

struct DefragFrame {
  enum class Phase : std::uint8_t { Lock, Commit, Copy, Sync, Rename };
  Phase phase = Phase::Lock;
  std::optional<CommitFrame> commit;
  backend::Defrag work;
  Nanos due;  // when the running fsync ends

  ORRERY_FIELDS(phase, commit, work, due);
  friend bool operator==(const DefragFrame&, const DefragFrame&) = default;
};
std::string_view to_text(DefragFrame::Phase phase);

Readiness readiness(const ConstContext& context, const DefragFrame& frame);
// Runs one phase. Returns true when it is done and the lock is released. An error also ends it, and leaves the old
// file in use.
Result<bool> run_frame(Context& context, DefragFrame& frame);

// Called when a read transaction ends, for which a defragmentation may wait.
void touch_defragmentations(Context& context);

}  // namespace orrery::server
