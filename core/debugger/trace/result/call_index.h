// CallIndex answers the questions about one call that depend on all the other calls of a world. Without it, the results
// of n calls would read n * n calls. It reads the calls at the first question that needs them.
//   requires: the world outlives the index, and does not change
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/world.h"
#include "trace/lease_names.h"

namespace orrery::result {

class CallIndex {
 public:
  explicit CallIndex(const sim::World& world) : world_(world), lease_names_(world) {}

  const sim::World& world() const { return world_; }

  const trace::LeaseNames& lease_names() const { return lease_names_; }
  // Whether any client has sent a revocation of the lease, even one without a response.
  bool was_revoked(LeaseId lease) const { return facts().revoked.contains(lease); }
  std::optional<Nanos> time_of_grant(LeaseId lease) const;
  // The same as is_stale_read(), which it needs only for a read that is behind a revision that a client had been told.
  // requires: the call has a range response
  bool is_stale(const client::Call& read) const;
  // The call whose failed login has ended this watch of this client, or null.
  const client::Call* failed_login(std::uint32_t client, std::uint64_t watch) const;
  // The watch's number at its client. requires: it is a watch of this world
  std::uint64_t number_of(const client::Watch& watch) const {
    return facts().watch_numbers.at(&watch);
  }

  // How often it has gone through all calls.
  std::size_t passes() const { return passes_; }

 private:
  struct Facts {
    std::set<LeaseId> revoked;
    std::map<LeaseId, Nanos> grants;
    // By the time of a response: the highest revision of any response until then.
    std::vector<std::pair<Nanos, std::int64_t>> revisions;
    std::map<std::pair<std::uint32_t, std::uint64_t>, const client::Call*> failed_logins;
    std::map<const client::Watch*, std::uint64_t> watch_numbers;

    void add(std::uint32_t client, const client::Call& call);
  };

  const Facts& facts() const;

  const sim::World& world_;
  trace::LeaseNames lease_names_;
  mutable std::optional<Facts> facts_;
  mutable std::size_t passes_ = 0;
};

}  // namespace orrery::result
