// Provides a fixture that runs each member in its own process, as a compose file would.
//   used by: tests/tools/serve/peer    uses: etcd_process.h, with_etcdctl.h
#pragma once

#include <array>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "tests/tools/serve/etcd_process.h"
#include "tests/tools/serve/reserved_port.h"
#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net::testing {

class ProcessCluster : public WithEtcdctl {
 protected:
  static constexpr std::array<const char*, 4> kNames{"a", "b", "c", "d"};

  static std::array<std::string, 4> reserve_addresses() {
    return {reserve_address(), reserve_address(), reserve_address(), reserve_address()};
  }

  std::string flags(std::size_t at, std::size_t members, const std::string& state = "new") const {
    std::string cluster;
    for (std::size_t i = 0; i < members; ++i) {
      cluster += std::string(i == 0 ? "" : ",") + kNames.at(i) + "=" + scheme_ + peers_[i];
    }
    const std::string name = kNames.at(at);
    return "--name " + name + " --data-dir " + name + " --initial-cluster-token t" +
           " --initial-advertise-peer-urls " + scheme_ + peers_[at] + " --listen-peer-urls " +
           scheme_ + peers_[at] + " --listen-client-urls http://" + clients_[at] +
           " --advertise-client-urls http://" + clients_[at] + " --initial-cluster " + cluster +
           " --initial-cluster-state " + state;
  }

  void start(std::size_t at, std::size_t members, const std::string& state = "new") {
    const std::string name = kNames.at(at);
    const std::string record = is_recorded_ ? "ORRERY_RECORD=" + name + ".orrery" : "";
    running_.at(at) = std::make_unique<Etcd>(folder_.path(), flags(at, members, state), record);
  }

  // Tried again while the cluster has no leader, or its members have not been connected for five seconds.
  std::string ctl_with_retry(std::size_t at, const std::string& arguments) const {
    Output out;
    for (int i = 0; i < 20 && (i == 0 || out.status != 0); ++i) {
      if (i > 0) std::this_thread::sleep_for(std::chrono::milliseconds(500));
      out = ctl(clients_[at], arguments);
    }
    return out.output;
  }

  // Of each running member, at one revision.
  std::vector<std::string> hashes(const std::string& revision) const {
    std::vector<std::string> out;
    for (std::size_t at = 0; at < running_.size(); ++at) {
      if (running_.at(at) == nullptr) continue;
      const std::string output = ctl_with_retry(at, "endpoint hashkv --rev=" + revision);
      out.push_back(output.substr(std::min(output.find(','), output.size())));
    }
    return out;
  }

  std::string scheme_ = "http://";  // of the peers' URLs
  bool is_recorded_ = false;
  const TempDirectory folder_;
  const std::array<std::string, 4> peers_ = reserve_addresses();
  const std::array<std::string, 4> clients_ = reserve_addresses();
  std::array<std::unique_ptr<Etcd>, 4> running_;
};

}  // namespace orrery::net::testing
