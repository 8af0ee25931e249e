#include "narration/granted_leases.h"

#include <algorithm>
#include <cstdint>
#include <ranges>

#include "base/assert.h"

namespace orrery::narration {

GrantedLeases::GrantedLeases(const sim::World& world) {
  for (const auto& [no, client] : world.clients()) {
    if (client->lease_calls().grants().empty()) continue;
    clients_.push_back(client->lease_calls());
    size_ += client->lease_calls().grants().size();
  }
}

std::size_t GrantedLeases::number_of(const client::LeaseCalls& owner,
                                     const client::LeaseCalls::Receipt& receipt) const {
  std::size_t earlier = 0;
  for (const client::LeaseCalls& other : clients_) {
    client::LeaseCalls::Receipt bound = receipt;
    if (&other != &owner) bound.second = &other < &owner ? UINT64_MAX : 0;
    earlier += other.grants().rank(bound);
  }
  return earlier + 1;
}

std::size_t GrantedLeases::number_of(LeaseId id) const {
  std::size_t out = 0;
  for (const client::LeaseCalls& one : clients_) {
    if (const auto* receipt = one.last_grant(id)) out = std::max(out, number_of(one, *receipt));
  }
  return out;
}

LeaseId GrantedLeases::id_of(std::size_t number) const {
  check(number >= 1 && number <= size_, "a lease with this number has been granted");
  // Each client's numbers ascend, so the one that has this number is found by bisection.
  for (const client::LeaseCalls& one : clients_) {
    const auto number_at = [&](std::size_t i) {
      return number_of(one, one.grants().nth(i)->first);
    };
    const auto places = std::views::iota(0UZ, one.grants().size());
    const auto found = std::ranges::lower_bound(places, number, {}, number_at);
    if (found != places.end() && number_at(*found) == number)
      return one.grants().nth(*found)->second;
  }
  return {};
}

}  // namespace orrery::narration
