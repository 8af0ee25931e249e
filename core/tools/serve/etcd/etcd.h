// Implements `orrery etcd`, which accepts etcd's own command line so that test suites and scripts can start it in
// place of etcd. It runs one member from its data directory, whose peers may be Orrery or etcd processes. With
// `--members N` it runs a whole cluster in one process, and the additional members listen on free ports. The log
// lines that test suites wait for match the selected release.
// exit status: as in etcd, 2 for unparsable flags, 1 for a failed start, or the signal; also 2 for what only Orrery
// rejects.
//   differs: Orrery's --members N runs N members in one process, and the peer URL flags apply only to the first. If the
//            default peer address is in use, etcd exits; a single-member Orrery runs without listening there.
//   from: etcd server/etcdmain/etcd.go, server/embed/etcd.go, pkg/osutil/interrupt_unix.go
#pragma once

#include <string>
#include <vector>

namespace orrery::etcd {

// `args` are the arguments after the program's name.
int run(const std::vector<std::string>& args);

}  // namespace orrery::etcd
