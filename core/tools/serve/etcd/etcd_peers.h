// Derives the peer listen addresses and peer TLS settings from etcd's options.
//   errors: as in etcd_server_options.h
//   from: etcd server/embed/etcd.go (configurePeerListeners), server/embed/config.go (PeerSelfCert)
#pragma once

#include "base/result.h"
#include "serve/etcd/options/etcd_options.h"
#include "serve/etcd/options/etcd_urls.h"
#include "serve/server/live_server.h"

namespace orrery::etcd {

// Checks that the certificates required by the URLs and other flags are given.
Result<void> check_peer_tls(const EtcdOptions& options);
// Returns the options for talking to peers in other processes. Generates certificates for --peer-auto-tls.
Result<net::LiveServerOptions::Others> others_of(const EtcdOptions& options,
                                                 const EtcdCluster& cluster);

}  // namespace orrery::etcd
