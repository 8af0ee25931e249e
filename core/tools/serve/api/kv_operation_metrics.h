// OperationCount counts the KV operations that each member applies, for /metrics. It observes simulation steps from
// outside and counts each entry between its plan and its transaction, because counters inside a member would become
// part of every world.
//   differs: etcd_mvcc_range_total and etcd_mvcc_txn_total count read-only Txn requests in etcd, but not in Orrery.
//   from: etcd server/storage/mvcc/metrics_txn.go
#pragma once

#include <cstdint>
#include <vector>

#include "base/strong_types.h"
#include "sim/world.h"

namespace orrery::net {

// Counts of applied operations. A range delete counts once, however many keys it deletes.
struct Operations {
  std::uint64_t puts = 0;
  std::uint64_t deletes = 0;
  std::uint64_t ranges = 0;  // in transactions that write
  std::uint64_t txns = 0;    // transactions with more than one operation
  std::uint64_t put_bytes = 0;
  std::uint64_t leases_granted = 0;
  std::uint64_t leases_revoked = 0;
};

class OperationCount {
 public:
  // Call this after each step.
  void see(const sim::World& world);
  // Zeros for a member that was never seen.
  Operations of(std::uint32_t member) const;

 private:
  struct Counted {
    Index entry;  // the last entry that was counted
    Operations operations;
  };

  std::vector<Counted> members_;  // n1 first
};

}  // namespace orrery::net
