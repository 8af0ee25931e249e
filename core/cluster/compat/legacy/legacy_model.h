// Describes the servers of earlier Orrery releases, so that runs and lab records saved by them replay exactly. Nothing
// in this folder describes etcd, and nothing in it may change, because saved digests depend on it.
// A new world has model kServerModel and no LegacyModel. It gets an older one only when an old file is loaded
// (run_settings.cc for saved runs, lab_progress.cc for lab records).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "compat/release_behavior.h"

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

// The version of the simulated server: 1 in Orrery 0.1, 2 in 0.2, 3 in 0.3.0, 4 in 0.3.1, 5 in 0.4.0, 6 in
// 0.4.1, 7 in 0.4.2, 8 in 0.4.3, 9 in 0.4.4, 10 in 0.4.5, 11 in 0.4.6, 12 in 0.4.7. Saved runs carry it from 2 on.
inline constexpr std::uint32_t kServerModel = 12;

// Returns the model of the given Orrery release. The first record format names no release, so an empty string is old.
std::uint32_t server_model_of(std::string_view orrery_release);

// Returns those of the bugs that this model knew for this minor version, and so put into its presets.
BugSet known_to_model(const BugSet& bugs, Version line, std::uint32_t model);

// Whether a cut link loses the messages of a client's stream, instead of delaying them.
constexpr bool cuts_lose_streams(std::uint32_t model) {
  return model < 3;
}

// Whether a simulated client ignores the state of its connections and its own clock. It then calls a paused member
// although it has other endpoints, gives all endpoints of a call one deadline, and never sees its session expire.
constexpr bool clients_ignore_silence(std::uint32_t model) {
  return model < 6;
}

// Whether a simulated client retries by other rules than clientv3. It then repeats `auth status` but no lease grant,
// and takes a learner's refusal as final.
constexpr bool clients_retry_by_old_rules(std::uint32_t model) {
  return model < 7;
}

// Whether a simulated client repeats a login and a downgrade request, and passes over a learner from 3.5.0 on.
constexpr bool clients_retry_too_much(std::uint32_t model) {
  return model < 8;
}

// Whether a simulated client without --endpoints stays at a member that is down once it has tried each member.
constexpr bool clients_try_each_member_once(std::uint32_t model) {
  return model < 9;
}

// Whether the simple client (sim/client/simple) stands in for clientv3.
constexpr bool clients_lack_connections(std::uint32_t model) {
  return model < 10;
}

// Whether a message that is in flight when a plain cut begins waits for the heal, instead of being lost.
constexpr bool cuts_keep_messages(std::uint32_t model) {
  return model < 11;
}

// Whether digests leave out how far a client has come with its calls, watches and connections. Digests are cached and
// cannot ask for the model, so in later models each of these records gets the flag `hashes_all`.
constexpr bool digests_omit_client_progress(std::uint32_t model) {
  return model < 11;
}

// Whether digests cover the text of errors, of panics and of what client programs print. Digests are cached and cannot
// ask for the model, so a value with such text gets the flag `hashes_prose` when it enters a world of an old model.
constexpr bool digests_cover_prose(std::uint32_t model) {
  return model < 5;
}

// Turns a member's behavior into the one with which an old file was recorded. Earlier releases recorded --pre-vote as
// `flips_pre_vote`, the opposite of the release's default. With none of these, the behavior is returned unchanged.
Behavior as_recorded(Behavior behavior, const Release& release,
                     const std::optional<LegacyModel>& legacy, bool flips_pre_vote = false,
                     std::uint32_t model = kServerModel);

// Visits the last fields of a world's Settings. Two current settings lie among those of the model, because digests
// fix the order.
template <class F>
void visit_model_fields(F& f, const std::optional<LegacyModel>& legacy, bool others_outside,
                        bool keeps_checkpoints) {
  const auto if_set = [&f](const char* name, bool value) {
    if (value) f(name, value);
  };
  const LegacyModel old = legacy.value_or(LegacyModel{});
  if_set("stock_details", old.etcd_details);
  if_set("guards_renewals", old.guards_renewals);
  if_set("others_outside", others_outside);
  if_set("asks_fewer", old.asks_fewer);
  if_set("drops_ended_lanes", old.drops_ended_lanes);
  if_set("believes_log", old.believes_log);
  if_set("confirms_renewals", old.confirms_renewals);
  if_set("reopens_streams", old.reopens_streams);
  if_set("keeps_checkpoints", keeps_checkpoints);
  // Later models keep this number, so that a scenario that they do not affect keeps its digests.
  if (!legacy) f("model", std::uint32_t{2});
}

}  // namespace orrery::server
