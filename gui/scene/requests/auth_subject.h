// AuthSubject is what the Auth view is about: a user, the rows of ranges that make up its permissions, the lookups in
// them, and each member's auth revision. It comes from the key and user that were typed, or else from the request.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/range_search.h"
#include "gui/scene/base/scene.h"
#include "gui/scene/requests/request_facts.h"

namespace orrery::scene {

struct PermissionBar {
  Interval range;
  rpc::PermissionType type = rpc::PermissionType::Read;
  std::size_t revoked_step = 0;  // 0 = it is in force
};

struct PermissionRow {
  enum class Kind : std::uint8_t { Role, OtherRole, Merged };
  Kind kind = Kind::Role;
  std::string label;  // "role worker", "alice may write"
  std::vector<PermissionBar> bars = {};
  bool is_touched = false;
};

struct KeyProbe {
  Interval range;
  bool is_allowed = false;
  std::string name;  // "write /locks/17: no write range contains it"
};

struct AuthVerdict {
  std::string text;  // "No: no write range contains it"
  Color color = Color::Muted;
};

struct MemberAuth {
  std::uint32_t member = 0;
  bool is_up = false;
  std::uint64_t revision = 0;
  bool differs = false;      // from most members that have applied the same entries
  std::string verdict = {};  // on the request; empty if the member has not checked it
  bool refuses = false;
};

struct AuthSubject {
  std::string user;  // empty if only roles are shown
  std::string question;
  std::vector<AuthVerdict> verdicts;
  std::vector<KeyProbe> probes;  // the deciding one first
  Blob touched_key;  // of a permission that has just changed, or of a request that awaits its check
  std::vector<PermissionRow> roles;
  std::vector<PermissionRow> merged;  // for reads and for writes; none without a user
  std::vector<MemberAuth> members;
  trace::RequestNumber request = 0;  // whose check is shown; 0 = none
  std::uint64_t request_revision = 0;
};

// requires: facts.is_ready(), and the member is running
AuthSubject auth_subject(RequestFacts& facts, const Scene& scene, std::uint32_t member);

}  // namespace orrery::scene
