// Accesses the two records in the `meta` bucket that hold the scheduled and the finished compaction revision. Each
// value is a 17-byte revision with sub revision 0.
//   from: etcd server/storage/mvcc/store.go (SetScheduledCompact, SetFinishedCompact)
#pragma once

#include <cstdint>
#include <optional>

#include "backend/backend.h"
#include "base/result.h"

namespace orrery::mvcc {

inline constexpr BytesView kScheduledCompactRev = "scheduledCompactRev";
inline constexpr BytesView kFinishedCompactRev = "finishedCompactRev";

void write_meta_revision(backend::Backend& backend, BytesView name, std::int64_t revision);
// Reads a revision from the bucket `meta`. Returns nothing if the record is absent, and fails with Corrupt if it is not
// a revision.
Result<std::optional<std::int64_t>> read_meta_revision(const backend::Backend& backend,
                                                       BytesView name);

}  // namespace orrery::mvcc
