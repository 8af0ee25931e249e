// LeaseCalls finds the calls in which a client has received or renewed a lease, without reading its whole history.
// It only repeats what the calls say, so it is no part of a digest.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/strong_types.h"
#include "sim/client/calls.h"

namespace orrery::client {

class LeaseCalls {
 public:
  // The time of a response, and the number of its call.
  using Receipt = std::pair<Nanos, std::uint64_t>;

  // requires: the call has its answer
  void add(std::uint64_t number, const Call& call);

  const OrderedMap<Receipt, LeaseId>& grants() const { return grants_; }
  // A client may choose an ID again after its lease has ended.
  const Receipt* last_grant(LeaseId lease) const { return last_grants_.find(lease); }
  // The numbers of the calls that were told a TTL for this lease, ascending.
  std::vector<std::uint64_t> promises(LeaseId lease) const;

  friend bool operator==(const LeaseCalls&, const LeaseCalls&) = default;

 private:
  OrderedMap<Receipt, LeaseId> grants_;
  OrderedMap<LeaseId, Receipt> last_grants_;
  OrderedMap<std::pair<LeaseId, std::uint64_t>, bool> promises_;
};

// The lease and the TTL that the response guarantees. Both are 0 for a response that is neither a grant nor a renewal.
std::pair<LeaseId, std::int64_t> promised_lease(const rpc::Response& response);

}  // namespace orrery::client
