// LeaseNames gives leases short names, which commands accept in place of a 16-digit ID.
// L1, L2, ... are the leases of simulated clients, in the order in which the clients received them. The world does not
// remember the calls of real clients, so any other lease is named after the first two and last four digits of its
// ID, as in L-6a04f1.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "sim/world.h"

namespace orrery::trace {

class LeaseNames {
 public:
  LeaseNames() = default;
  // Reads every call of every client, so keep the result while naming many leases.
  explicit LeaseNames(const sim::World& world);

  // A simulated client has received this lease.
  void add(LeaseId id);

  // An ID of at most six digits is its own name.
  std::string name_of(LeaseId id) const;
  // The name that the next lease of a simulated client will get.
  std::string next_name() const;
  // requires: the name has one of the two forms above. Errors: NotFound, if no lease has the name or several do.
  Result<LeaseId> id_of(std::string_view name, const sim::World& world) const;

 private:
  std::vector<LeaseId> ids_;  // L1 first
  std::map<LeaseId, std::size_t> numbers_;
};

// LeaseNames::id_of() for a caller with one name, which need not pay for naming every lease.
Result<LeaseId> lease_named(std::string_view name, const sim::World& world);

}  // namespace orrery::trace
