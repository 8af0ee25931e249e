// Explains a transaction line by line: each compare with the value that it found, and each operation with whether it
// ran. The MVCC store's own planner decides every compare.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/strong_types.h"
#include "proto/rpc/rpc.h"
#include "server/member.h"
#include "trace/lease_names.h"

namespace orrery::trace {

struct TxnLine {
  enum class Part : std::uint8_t { If, Then, Else };
  enum class State : std::uint8_t {
    Pending,  // no member has evaluated the transaction yet
    True,     // a compare
    False,
    Executed,  // an operation
    Skipped,
    Denied,  // a compare or an operation that the user lacks the permission for
  };
  // A nested transaction is a line "txn", followed by its own lines one level deeper.
  int depth = 0;
  Part part = Part::If;
  bool begins_part = false;
  State state = State::Pending;
  std::string text;    // `mod("/jobs/17") = 41`, "put /jobs/17 running"
  std::string detail;  // "is 41: true", "is 0: would be true", "allowed by role worker", "denied"
};

struct TxnExplanation {
  enum class Branch : std::uint8_t { Pending, Then, Else, Rejected };
  std::size_t step = 0;  // at which `member` evaluated it; 0 = pending
  std::uint32_t member = 0;
  Index entry;  // 0 for a read-only transaction, which bypasses the log
  Branch branch = Branch::Pending;
  std::int64_t revision = 0;  // the one that it made; 0 = none so far
  std::vector<TxnLine> lines;
  // "The compare value("a") = "2" is false: the value of a is "1"." Empty unless the branch is Then or Else.
  std::string sentence;
};

struct Decision;
// Leaves `entry` and `revision` to the caller. requires: the decision's request is a transaction
TxnExplanation explain_txn(const Decision& decision);
// The lines of a transaction that no member has evaluated.
TxnExplanation pending_txn(const rpc::TxnRequest& txn, const LeaseNames& leases);

}  // namespace orrery::trace
