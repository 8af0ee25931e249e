// The commit lane commits the backend's pending batch to the bbolt file once per commit interval.
//
//   wait for the tick, a pending change and the batch tx lock -> the phases of a CommitFrame (backend_commit.h)
//
//   from: etcd server/storage/backend/backend.go (run)
#pragma once

#include <optional>

#include "base/field_reflection.h"
#include "server/lane.h"
#include "server/lanes/backend_commit.h"

namespace orrery::server {

struct CommitLane {
  Nanos next;  // the ticker's next tick
  std::optional<CommitFrame> commit;

  ORRERY_FIELDS(next, commit);
  friend bool operator==(const CommitLane&, const CommitLane&) = default;
};

Readiness commit_readiness(const ConstContext& context);
void run_commit(Context& context);

}  // namespace orrery::server
