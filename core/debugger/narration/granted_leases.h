// GrantedLeases numbers the leases that simulated clients have received, in that order: L1, L2, ... Of those that
// arrive at the same moment, the client with the lower number comes first. Making one costs little, however many
// leases there are.
#pragma once

#include <cstddef>
#include <vector>

#include "base/strong_types.h"
#include "sim/client/lease_calls.h"
#include "sim/world.h"

namespace orrery::narration {

class GrantedLeases {
 public:
  GrantedLeases() = default;
  explicit GrantedLeases(const sim::World& world);

  std::size_t size() const { return size_; }
  // requires: 1 <= number <= size()
  LeaseId id_of(std::size_t number) const;
  // 0 if no client has received it. An ID that was granted twice has its later number.
  std::size_t number_of(LeaseId id) const;

 private:
  std::size_t number_of(const client::LeaseCalls& owner,
                        const client::LeaseCalls::Receipt& receipt) const;

  std::vector<client::LeaseCalls> clients_;  // those with a lease, in the order of their numbers
  std::size_t size_ = 0;
};

}  // namespace orrery::narration
