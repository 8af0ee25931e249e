// Defrag holds a defragmentation in progress, which copies the records chunk by chunk into a new backend file while
// the server holds all locks. After begin, the caller repeats copy_chunk and commits target() to db.tmp until done().
// It then syncs and renames the file and replaces the backend with take_target(). The target is an ordinary Backend,
// so its commits have the usual phases.
//   from: etcd server/storage/backend/backend.go (defrag, defragdb)
#pragma once

#include <cstddef>
#include <cstdint>

#include "backend/backend.h"
#include "base/field_reflection.h"

namespace orrery::backend {

// Rows copied between two commits of the target.
inline constexpr std::size_t kDefragLimit = 10'000;

class Defrag {
 public:
  Defrag() = default;
  // Starts copying into `target`, whose existing records stay. Fails if the source has a bucket that is not etcd's.
  // requires: source.pending() == 0 (etcd commits first)
  static Result<Defrag> begin(const Backend& source, Backend target = Backend::empty_for_defrag());

  // Copies up to `limit` rows into the target's batch; commit the target afterwards.
  // requires: !done(), and `source` has not changed since begin
  void copy_chunk(const Backend& source, std::size_t limit = kDefragLimit);

  bool done() const { return bucket_ == kBucketCount; }

  Backend& target() { return target_; }

  const Backend& target() const { return target_; }

  // requires: done(), target committed
  Backend take_target();

  friend bool operator==(const Defrag&, const Defrag&) = default;

  ORRERY_FIELDS(target_, bucket_, after_);

 private:
  Backend target_;
  std::size_t bucket_ = 0;  // the one being copied, in name order; kBucketCount = all copied
  Bytes after_;             // the last key copied from that bucket; empty = none yet
};

}  // namespace orrery::backend
