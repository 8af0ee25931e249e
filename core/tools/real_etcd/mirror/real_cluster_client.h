// MirroredCluster sends a simulated client's requests to a real cluster, either Orrery or upstream etcd.
//
// A script's n1, n2, ... map to the endpoints in order, wrapping around if there are fewer. Like etcdctl, it
// authenticates first, creates the root role if `auth enable` needs it, and disarms alarms one by one. Simulated
// member IDs are translated to the real ones, and a lease is granted with the ID that the simulated server chose.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "serve/client/grpc_client.h"
#include "serve/client/grpc_client_stream.h"
#include "serve/client/response_normalization.h"
#include "server/simulator/packet.h"
#include "sim/client/connections/login.h"

namespace orrery::real_etcd {

inline constexpr int kGrpcDeadlineExceeded = 4;
inline constexpr int kGrpcUnavailable = 14;

class MirroredCluster {
 public:
  // A cluster without endpoints, for a caller that starts the members and then calls connect() and pair_member().
  MirroredCluster() = default;
  // Asks each endpoint for its identity. `login` is used for calls that the script makes without a user. Errors:
  // Unavailable.
  static Result<MirroredCluster> reach(const std::vector<std::string>& endpoints,
                                       const client::Login& login);

  // "3.4.23"
  const std::string& version() const { return version_; }

  // Pairs the simulated members' IDs with the real cluster's.
  void pair_members(const std::vector<std::uint64_t>& model_ids);
  void pair_member(std::uint64_t model_id, std::uint64_t real_id) { members_[model_id] = real_id; }
  // Opens a new connection for the member `via`.
  void connect(std::uint32_t via, const std::string& endpoint);

  // Limits each call of ask() and exchange().
  void set_time_limit(Nanos limit) { time_limit_ = limit; }
  // Begins a call of this simulated client, which has its own tokens for --keep-token.
  void begin_call_of(std::uint32_t client) {
    client_ = client;
    token_rejections_.clear();
  }
  // The errors after which that call logged in again.
  const std::vector<std::string>& token_rejections() const { return token_rejections_; }
  // Sends a simulated client's request to the real member `via` and returns its response.
  net::Lines ask(std::uint32_t via, const client::Login& login, rpc::Request request,
                 const rpc::Response* model);
  // The same, with the response as it came.
  net::GrpcClient::Reply exchange(std::uint32_t via, const client::Login& login,
                                  rpc::Request request, const rpc::Response* model);
  // Sends a request that is not the script's. It logs in as `root` only if it must, because a login is a log entry.
  Result<Bytes> inspect(std::uint32_t via, const client::Login& root, const rpc::Request& request);
  // A watch stream after its first response. Null if it was refused, with the reason in `refusal`.
  struct Stream {
    std::unique_ptr<net::GrpcClientStream> stream;
    net::Lines refusal;
  };
  Stream watch(std::uint32_t via, const client::Login& login,
               const rpc::WatchCreateRequest& request);
  // A stream on which nothing has been sent.
  Stream open_stream(std::uint32_t via, const client::Login& login,
                     std::string_view method = "/etcdserverpb.Watch/Watch",
                     bool needs_leader = false);

 private:
  std::size_t endpoint_of(std::uint32_t via) const { return (via - 1) % endpoints_.size(); }
  struct CallId {
    std::string token;
    net::GrpcClient::Reply refusal;  // code 0 = accepted
  };
  CallId log_in(std::size_t endpoint, const client::Login& login);
  net::GrpcClient::Reply send(std::size_t endpoint, const rpc::Request& request,
                              const std::string& token);
  net::GrpcClient::Reply send_as(std::size_t endpoint, const rpc::Request& request,
                                 const client::Login& login);
  // Also sends the requests that etcdctl adds to this one.
  net::GrpcClient::Reply send_command(std::size_t endpoint, const rpc::Request& request,
                                      const std::string& token);
  net::GrpcClient::Reply enable_auth(std::size_t endpoint, const rpc::Request& request,
                                     const std::string& token);
  net::GrpcClient::Reply disarm(std::size_t endpoint, const std::string& token);
  std::size_t leaders_endpoint(const client::Login& login);
  std::uint64_t there(std::uint64_t model_id) const;
  void translate(rpc::Request& request, const rpc::Response* model) const;
  void learn(const rpc::Response* model, const net::GrpcClient::Reply& reply);

  std::vector<std::string> endpoints_;
  std::vector<net::GrpcClient> callers_;  // by endpoint
  std::vector<std::uint64_t> ids_;        // the member ID at each endpoint
  client::Login login_;
  std::string root_token_;                                   // for inspect()
  std::map<std::size_t, std::string> accepted_root_tokens_;  // by endpoint
  std::uint32_t client_ = 0;
  std::map<std::pair<std::uint32_t, std::string>, std::string> kept_tokens_;  // by client and user
  std::vector<std::string> token_rejections_;
  std::string version_;
  Nanos time_limit_ = seconds(10);
  std::map<std::uint64_t, std::uint64_t> members_;  // simulated ID -> real ID
};

// A simulated client's answer, in the form that MirroredCluster::ask() returns.
net::Lines model_lines(const rpc::Request& request,
                       const std::optional<server::CallAnswer>& answer);

}  // namespace orrery::real_etcd
