// LeaseNames gives leases short names, which commands accept in place of a 16-digit ID.
// L1, L2, ... are the leases of simulated clients, in the order in which the clients received them. The world does not
// remember the calls of real clients, so any other lease is named after the first two and last four digits of its
// ID, as in L-6a04f1.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "base/strong_types.h"
#include "narration/granted_leases.h"
#include "sim/world.h"

namespace orrery::trace {

class LeaseNames {
 public:
  LeaseNames() = default;
  explicit LeaseNames(const sim::World& world) : granted_(world) {}

  // An ID of at most six digits is its own name.
  std::string name_of(LeaseId id) const;
  // The name that the next lease of a simulated client will get.
  std::string next_name() const;
  // requires: the name has one of the two forms above. Errors: NotFound, if no lease has the name or several do.
  Result<LeaseId> id_of(std::string_view name, const sim::World& world) const;

 private:
  narration::GrantedLeases granted_;
};

}  // namespace orrery::trace
