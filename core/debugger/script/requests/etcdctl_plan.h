// Chooses the etcdctl that goes with a cluster, and plans a call as that etcdctl would make it.
//   differs: the console's parser refuses most of the arguments that etcdctl refuses, but in its own words and with its
//            own exit status.
//   from: etcd etcdctl/ctlv3/command (ep_command.go, lease_command.go, member_command.go), at 3.4.23, 3.5.21 and 3.6.4
#pragma once

#include <optional>

#include "script/console/syntax/command.h"
#include "script/etcdctl/etcdctl.h"
#include "sim/world.h"

namespace orrery::script {

client::EtcdctlVersion etcdctl_version_of(const sim::World& world);
// Makes the style that of the cluster's etcdctl, down to its patch release.
void choose_etcdctl(client::PrintStyle& style, const sim::World& world);
// requires: the call has its request, endpoints and style
void plan_as_etcdctl(client::BeginCall& call, const sim::World& world);
// Returns what etcdctl prints in place of sending this command, if it refuses arguments that the parser accepts.
std::optional<Printed> refusal_by_etcdctl(const PlainCommand& typed,
                                          const client::ClientCommand& command,
                                          const sim::World& world);

}  // namespace orrery::script
