// orrery etcd: the command line of etcd itself, for whoever starts one: test suites, scripts, habits.
//   used by: main.cc    uses: etcd_flags.h, etcd_server_options.h, etcd_log.h, serving
//   ideas:   one member, as `--initial-cluster` names it, with a data directory that it goes on from; the others
//            are processes of their own, also of etcd. Or, with `--members N`, a whole cluster in one process, whose
//            further members listen on free ports. What test suites wait for is printed in the words and the form of
//            the release.
//   exit status: etcd's: 2 for flags that cannot be read, 1 for what cannot be started, the signal for a signal; and 2
//            for what this program alone refuses.
//   from: etcd server/etcdmain/etcd.go, server/embed/etcd.go, pkg/osutil/interrupt_unix.go
//   differs: with --members N the peer URLs only name the first. Where the usual address for members is taken, a lone
//            one does without.
#pragma once

#include <string>
#include <vector>

namespace orrery::etcd {

// `words` stand behind the program's name.
int run(const std::vector<std::string>& words);

}  // namespace orrery::etcd
