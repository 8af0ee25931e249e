// Describes the server of Orrery 0.1, so that runs and lab records saved by it replay exactly.
// A new world has no LegacyModel. One is attached only when an old file is loaded (run_settings.cc for saved runs,
// lab_progress.cc for lab records), and only resolve_behavior() in release_behavior.cc interprets it.
#pragma once

#include <optional>
#include <string_view>

namespace orrery::server {

// Orrery 0.1 had seven switches, each of which made it more like etcd. They were all off in labs and in the console;
// the fuzzer set two and `orrery serve` five. The names are those in saved runs and digests, and must not change.
struct LegacyModel {
  // storageVersion is stored, response headers carry the applied term, and learners serve snapshots.
  bool etcd_details = false;
  // Renewing a lease requires write permission on its keys.
  bool guards_renewals = false;
  // Fewer RPCs require authentication, as in the early patches of 3.5 and 3.6.
  bool asks_fewer = false;
  // The event queue slot of a finished handler is freed.
  bool drops_ended_lanes = false;
  // Before 3.6, a starting member takes learner status from its log and publishes its attributes again.
  bool believes_log = false;
  // A deposed leader refuses lease renewals (etcd #15247).
  bool confirms_renewals = false;
  // A learner that hears from no peer reopens its streams.
  bool reopens_streams = false;

  friend bool operator==(const LegacyModel&, const LegacyModel&) = default;
};

// Returns the model that labs used in the given Orrery release, or nothing from 0.2 on. The first record format names
// no release, so an empty string counts as old.
std::optional<LegacyModel> legacy_model_of(std::string_view orrery_release);

}  // namespace orrery::server
