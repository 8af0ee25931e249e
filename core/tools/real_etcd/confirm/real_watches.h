// RealWatches runs a script's watches against real members and records what each one receives. Like etcd's client, it
// resumes a watch after the last revision that it received when the connection breaks.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/confirm/real_client.h"
#include "sim/client/client.h"

namespace orrery::real_etcd {

class RealWatches {
 public:
  struct Watch {
    client::BeginWatch command;  // its start revision advances with the responses
    std::size_t stream = 0;
    std::int64_t id = 0;
    bool is_created = false;
    bool is_canceled = false;
    std::vector<rpc::WatchResponse> responses = {};
  };

  // These send a request and do not wait for its response. All but open() require a watch of that name.
  // `client` is not used if the watch shares another one's stream.
  void open(const client::BeginWatch& begin, RealClient client);
  void cancel(const std::string& name);
  void ask_progress(const std::string& name);
  void pause(const std::string& name, bool is_paused);

  // Reads what has arrived, and reconnects broken streams.
  void receive();
  const std::map<std::string, Watch>& all() const { return watches_; }

 private:
  struct Stream {
    RealClient client;
    std::deque<std::string> creating = {};  // etcd responds to creations in order
    bool is_paused = false;
  };

  void send(std::size_t stream, const rpc::WatchRequest& request);
  void create(const std::string& name);
  void reconnect(std::size_t stream);
  void dispatch(std::size_t stream, const rpc::WatchResponse& response);

  std::vector<Stream> streams_;
  std::map<std::string, Watch> watches_;
};

}  // namespace orrery::real_etcd
