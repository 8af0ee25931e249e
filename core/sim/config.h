// WorldConfig holds everything that determines the initial state of a simulated world.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/safety_rule_set.h"
#include "base/strong_types.h"
#include "compat/release.h"
#include "server/member.h"
#include "server/settings.h"

namespace orrery::sim {

struct StudentFunction;  // student_function.h
using SharedFunction =
    std::shared_ptr<const StudentFunction>;  // never compared by a step or a digest

struct WorldConfig {
  std::uint64_t seed = 1;
  std::uint32_t members = 3;
  server::Version version = server::Version::V3_6;
  std::optional<int> patch = {};  // absent if only the minor version was named
  server::Settings settings;
  // Names and URLs, n1 first; a member without an entry gets the defaults.
  std::vector<server::PeerPlace> places;
  std::string token;                      // the cluster token; empty = the default
  std::vector<server::BugSet> bugs = {};  // n1 first; a member without an entry has no bugs
  std::string program = {};  // command line of the external nodes; empty for the built-in etcd

  // -- for members that ran in separate processes (merged_cluster.h)
  std::vector<WorldConfig> worlds = {};  // if not empty, this world merges these into one cluster
  std::uint32_t joins_as = 0;  // in each of those worlds, its member's number in the merged cluster
  Nanos ahead = {};            // in each of those worlds, the merged clock minus its own

  std::vector<SafetyRuleSet> omitted_rules = {};  // one set per member, or none

  SharedFunction function = {};  // replaces a function of the core in every member

  server::Release release() const { return {.line = version, .patch = patch}; }

  template <class F>
  void fields(F&& f) const {
    f("seed", seed), f("members", members), f("version", version), f("timing", settings);
    if (!places.empty()) f("places", places);
    if (!token.empty()) f("token", token);
    if (!bugs.empty()) f("quirks", bugs);
    if (!worlds.empty()) f("worlds", worlds);
    if (joins_as != 0) f("joins_as", joins_as), f("ahead", ahead);
    if (patch) f("patch", *patch);
    if (!program.empty()) f("program", program);
    if (!omitted_rules.empty()) f("omitted_rules", omitted_rules);
  }
  friend bool operator==(const WorldConfig&, const WorldConfig&) = default;
};

}  // namespace orrery::sim
