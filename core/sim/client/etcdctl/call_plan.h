// CallPlan says what an etcdctl command does around its request: how it finds its endpoints, when it logs in, and how
// long it waits. The command's flags decide that, and command.cc turns it into the options of each call.
//   from: etcd etcdctl/ctlv3/command (ep_command.go, defrag_command.go, move_leader_command.go)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::client {

struct CallPlan {
  // For a call that goes to each endpoint.
  enum class Logins : std::uint8_t {
    EachOrExit,    // at each endpoint; a failure ends the command
    EachOrReport,  // at each endpoint; a failure is that endpoint's result
    Once
  };
  Logins logins = Logins::EachOrExit;
  // If not empty, the call first asks one of these for the member list, and then goes to each member (--cluster).
  std::vector<std::uint32_t> lists_members_at = {};
  std::vector<std::string> client_urls = {};  // n1's first, to recognize the listed members
  bool finds_leader = false;          // the call first asks its endpoints in turn whether they lead
  bool checks_alarms = false;         // an endpoint that answers is also asked for its alarms
  Nanos timeout = {};                 // 0 = the default of --command-timeout
  bool has_chosen_timeout = false;    // `timeout` comes from --command-timeout
  bool waits_forever = false;         // its request has no deadline
  bool timeout_covers_login = false;  // the clock starts before the client is made
  bool is_stream = false;             // so an error that the member sends is final
  // `user get --detail` also gets each of the user's roles. It follows from the command's text and is not in digests.
  bool gets_roles = false;

  // etcdctl lists the members with a client of its own, which logs in only if a member asks for that.
  bool logs_in_on_demand() const { return !lists_members_at.empty(); }

  ORRERY_FIELDS(logins, lists_members_at, client_urls, finds_leader, checks_alarms, timeout,
                has_chosen_timeout, waits_forever, timeout_covers_login, is_stream);
  friend bool operator==(const CallPlan&, const CallPlan&) = default;
};

}  // namespace orrery::client
