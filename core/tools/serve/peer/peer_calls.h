// Encodes the HTTP calls that members make to each other outside Raft: lease renewals, KV hashes, versions and
// learner promotions.
//   from: etcd server/lease/leasehttp/http.go, server/etcdserver/corrupt.go (HashByRev, hashKVHandler), cluster_util.go
//         (getVersion, promoteMemberHTTP), api/etcdhttp/peer.go
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "proto/rpc/rpc.h"
#include "server/simulator/packet.h"

namespace orrery::net {

// An HTTP request to a member's peer address.
struct PeerRequest {
  std::string method = "GET";
  std::string path;
  std::string type = {};  // the body's content type
  std::string body = {};
};

struct PeerAnswer {
  int status = 0;  // 0 if there was no response
  std::string type = "text/plain; charset=utf-8";
  std::string body = {};
  std::string cluster = {};            // the X-Etcd-Cluster-ID header, if any
  std::string location = {};           // the target of a redirect
  std::chrono::nanoseconds time = {};  // how long the request took
};

// These encode and decode the member list that /members and a promotion return. A malformed list gives nothing.
PeerAnswer members_page(const std::vector<rpc::Member>& members);
std::optional<std::vector<rpc::Member>> members_in(const PeerAnswer& answer);

// Returns nothing for a request that members do not send over HTTP.
std::optional<PeerRequest> as_http(const rpc::Request& request);
// Converts a peer's HTTP response to the call's answer.
server::CallAnswer answer_in(const rpc::Request& request, const PeerAnswer& answer);

// Decodes a request that a peer has sent. Returns nothing for an unknown path or a malformed body.
std::optional<rpc::Request> request_in(const PeerRequest& request);
PeerAnswer as_http(const PeerRequest& request, const server::CallAnswer& answer);

}  // namespace orrery::net
