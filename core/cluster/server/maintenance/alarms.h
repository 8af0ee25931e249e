// Alarms is the replicated set of active alarms (NOSPACE and CORRUPT) and the members that raised them.
//   from: etcd server/etcdserver/api/v3alarm/alarms.go
#pragma once

#include <string>
#include <vector>

#include "backend/backend.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/rpc/maintenance_messages.h"

namespace orrery::server {

class Alarms {
 public:
  // Raises an alarm. Returns false if it was already raised.
  bool raise(backend::Backend& backend, NodeId member, rpc::AlarmType type);
  // Clears an alarm. Returns false if it was not raised.
  bool lower(backend::Backend& backend, NodeId member, rpc::AlarmType type);
  bool any(rpc::AlarmType type) const;
  // AlarmType::None lists the alarms of every type.
  std::vector<rpc::AlarmMember> list(rpc::AlarmType type) const;
  // Reads the alarms from the backend. Fails with Corrupt, naming the record.
  Result<void> restore(const backend::Backend& backend);

  // Only a member with the bug #22386 loses the permission checks of its entries to an alarm. It has them again when
  // the last alarm of a type is cleared, and when the alarms are restored.
  void bug_drop_auth_checks() { have_dropped_auth_checks_ = true; }
  bool have_dropped_auth_checks() const { return have_dropped_auth_checks_; }

  template <class F>
  void fields(F&& f) const {
    f("raised_", raised_);
    // Visited only when set, so that the digests in older saved runs stay valid.
    if (have_dropped_auth_checks_) f("have_dropped_auth_checks_", have_dropped_auth_checks_);
  }
  friend bool operator==(const Alarms&, const Alarms&) = default;

 private:
  OrderedMap<std::pair<rpc::AlarmType, NodeId>, bool> raised_;
  bool have_dropped_auth_checks_ = false;
};

// Formats an alarm as the Status call does: "memberID:5 alarm:NOSPACE".
std::string to_text(const rpc::AlarmMember& alarm);

}  // namespace orrery::server
