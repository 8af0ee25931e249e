// Holds what earlier Orrery releases did where no etcd does so. Each function is called only under
// `if (!context.has_correction(Correction::Name))`. A mistake that only skips corrected code has no function here.
// The server lies above this folder, so the functions take the parts of a member instead of its Context.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "auth/auth_store.h"
#include "backend/backend.h"
#include "base/condition_trace.h"
#include "base/result.h"
#include "lease/lessor.h"
#include "proto/rpc/rpc.h"

namespace orrery::server {

// Before GrantAndCompactCheckedOnArrival, a lease's grant and a compaction were checked when the entry was applied.
Result<void> old_may_apply(const auth::AuthStore& auth, const auth::AuthInfo& user,
                           const rpc::Request& request);

// Before OnlyRootCallsLookUpUsers, a name without a user record got "permission denied" for every call.
Result<void> old_require_user(const auth::AuthStore& auth, const auth::AuthInfo& user);
Result<void> old_require_root(const auth::AuthStore& auth, const auth::AuthInfo& user);

// Before CheckpointSkipsMissingLeases, a checkpoint entry failed at the first lease that no longer existed.
Result<rpc::Response> old_checkpoint(lease::Lessor& lessor, backend::Backend& backend,
                                     const rpc::LeaseCheckpointRequest& request, Nanos now,
                                     bool persists);

// Before PromotionIsValidatedWhenApplied, the leader refused to propose the promotion of anything but a learner.
// `promoted` is null if there is no such member.
std::optional<Errc> old_refusal(const rpc::Member* promoted);

// Before PeerUrlsAreParsed, any host with a colon was valid, and only a scheme in lower case.
std::optional<std::vector<std::string>> old_peer_urls(std::vector<std::string> urls);

// Before DowngradeTargetsAreParsed, anything could follow a version's second dot. `numbers` are its first two.
std::optional<std::string> old_cluster_version(const std::string& version,
                                               std::pair<int, int> numbers);

}  // namespace orrery::server
