// Packet is one message on the simulated network, between two members or between a client and a member. A link is an
// ordered pair of addresses and has several independent FIFO channels. They mirror etcd's separate connections for
// appends, snapshots and everything else, so a heartbeat can overtake an append.
//   from: etcd rafthttp peer.go (pick), stream.go
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>

#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "v2watch/messages.h"

namespace orrery::server {

// The address of a member (n1, n2, ...) or a client (c1, c2, ...).
struct Address {
  enum class Kind : std::uint8_t { Member, Client };
  Kind kind = Kind::Member;
  std::uint32_t no = 0;  // from 1; 0 = none

  ORRERY_FIELDS(kind, no);
  friend auto operator<=>(const Address&, const Address&) = default;
};

constexpr Address member_address(std::uint32_t no) {
  return {Address::Kind::Member, no};
}
constexpr Address client_address(std::uint32_t no) {
  return {Address::Kind::Client, no};
}
// Formats an address as "n2" or "c1".
std::string to_text(const Address& address);

// The number for a member of another process that calls without identifying itself.
inline constexpr std::uint32_t kUnnamedMember = 1'000;

enum class Channel : std::uint8_t {
  Append,    // MsgApp
  General,   // every other Raft message
  Snapshot,  // MsgSnap
  Calls,     // a client's connection, or what members ask each other over HTTP
  Pipeline,  // Raft messages that a faulty link reorders, as etcd's HTTP pipeline can
};
std::string_view to_text(Channel channel);

// A unary call and its answer; `call` is the client's number for it.
struct CallRequest {
  std::uint64_t call = 0;
  rpc::Request request;
  std::string token;   // of an earlier Authenticate; empty = none
  Nanos timeout = {};  // until the client's deadline (grpc-timeout); 0 = the default

  template <class Visit>
  void fields(Visit&& visit) const {
    visit("call", call), visit("request", request), visit("token", token);
    if (timeout != Nanos(0)) visit("timeout", timeout);
  }
  friend bool operator==(const CallRequest&, const CallRequest&) = default;
};

struct CallAnswer {
  std::uint64_t call = 0;
  std::optional<Error> error;  // if set, `response` is unused
  rpc::Response response;
  std::uint32_t elsewhere = 0;  // with an error: the member to try instead, or 0

  template <class Visit>
  void fields(Visit&& visit) const {
    visit("call", call), visit("error", error), visit("response", response);
    if (elsewhere != 0) visit("elsewhere", elsewhere);
  }
  friend bool operator==(const CallAnswer&, const CallAnswer&) = default;
};

// A client's request on a watch stream. The first request opens the stream.
struct WatchCall {
  std::uint64_t stream = 0;  // the client's number for it
  rpc::WatchRequest request;
  std::string token;  // as in CallRequest
  // The client's flow-control window, sent when the connection opens; 0 = the default (http2.h).
  std::uint32_t window = 0;
  std::uint32_t frame = 0;
  bool needs_leader = false;   // the stream's "hasleader" metadata (clientv3.WithRequireLeader)
  bool small_buffers = false;  // the stream gets kSmallWindow and kSmallEventSlots; not in etcd

  template <class Visit>
  void fields(Visit&& visit) const {
    visit("stream", stream), visit("request", request), visit("token", token);
    visit("window", window), visit("frame", frame);
    if (needs_leader) visit("needs_leader", needs_leader);
    if (small_buffers) visit("small_buffers", small_buffers);
  }
  friend bool operator==(const WatchCall&, const WatchCall&) = default;
};

// The last HTTP/2 DATA frame of a watch response, which carries the response.
struct WatchAnswer {
  std::uint64_t stream = 0;
  rpc::WatchResponse response;
  std::uint64_t bytes = 0;  // the size of this frame without its header

  ORRERY_FIELDS(stream, response, bytes);
  friend bool operator==(const WatchAnswer&, const WatchAnswer&) = default;
};

// Any earlier DATA frame of a watch response.
struct DataFrame {
  std::uint64_t stream = 0;
  std::uint64_t bytes = 0;

  ORRERY_FIELDS(stream, bytes);
  friend bool operator==(const DataFrame&, const DataFrame&) = default;
};

// Lets the member send this many more bytes on a stream, or on the connection if `stream` is 0.
struct WindowUpdate {
  std::uint64_t stream = 0;
  std::uint64_t bytes = 0;

  ORRERY_FIELDS(stream, bytes);
  friend bool operator==(const WindowUpdate&, const WindowUpdate&) = default;
};

// Reports that the connection has closed, which ends every call and stream on it. From a member in another process, it
// means that messages to that member were lost.
struct ConnectionReset {
  bool refused = false;  // connection refused, so the request was definitely not handled

  ORRERY_FIELDS(refused);
  friend bool operator==(const ConnectionReset&, const ConnectionReset&) = default;
};

// A stream between the sender and this member is open.
// from: etcd server/etcdserver/api/rafthttp peer_status.go (activate)
struct ConnectionMade {
  NodeId member;  // the member that opened it; 0 = one in another process

  template <class Visit>
  void fields(Visit&& visit) const {
    if (member != NodeId(0)) visit("member", member);
  }
  friend bool operator==(const ConnectionMade&, const ConnectionMade&) = default;
};

// A snapshot for a follower, which etcd sends as POST /raft/snapshot: Raft's MsgSnap and the backend's file.
struct SnapshotPost {
  std::uint64_t transfer = 0;  // the sender's number for it
  raftpb::Message message;
  Sequence<Blob> db;

  ORRERY_FIELDS(transfer, message, db);
  friend bool operator==(const SnapshotPost&, const SnapshotPost&) = default;
};

// The reply to a snapshot, sent once Raft has the message.
struct SnapshotReply {
  std::uint64_t transfer = 0;
  bool ok = false;

  ORRERY_FIELDS(transfer, ok);
  friend bool operator==(const SnapshotReply&, const SnapshotReply&) = default;
};

// One message of a Maintenance.Snapshot stream. The last message is sent as the call's answer instead.
struct SnapshotChunk {
  std::uint64_t call = 0;
  rpc::SnapshotResponse response;

  ORRERY_FIELDS(call, response);
  friend bool operator==(const SnapshotChunk&, const SnapshotChunk&) = default;
};

// RST_STREAM: the client no longer waits for a call, or closes a watch stream.
struct CallReset {
  std::uint64_t number = 0;  // of the call, or of the stream
  bool is_watch = false;

  ORRERY_FIELDS(number, is_watch);
  friend bool operator==(const CallReset&, const CallReset&) = default;
};

// Tells a member that it was removed from the cluster. etcd's peers answer its messages with 410 Gone.
// from: etcd server/etcdserver/api/rafthttp pipeline.go, stream.go (StatusGone)
struct RemovedNotice {
  NodeId member;  // the removed member, not a later one at the same address

  ORRERY_FIELDS(member);
  friend bool operator==(const RemovedNotice&, const RemovedNotice&) = default;
};

// A message from one external node to another.
struct ProgramMessage {
  std::string type;  // the body's message type, for display
  std::string body;  // JSON

  ORRERY_FIELDS(type, body);
  friend bool operator==(const ProgramMessage&, const ProgramMessage&) = default;
};

using PayloadKinds = Kinds<raftpb::Message, CallRequest, CallAnswer, WatchCall, WatchAnswer,
                           ConnectionReset, DataFrame, WindowUpdate, v2watch::V2WatchRequest,
                           v2watch::V2WatchResponse, CopyOnWrite<SnapshotPost>, SnapshotReply,
                           SnapshotChunk, CallReset, RemovedNotice, ConnectionMade, ProgramMessage>;
using Payload = Choice<PayloadKinds>;

struct Packet {
  Address from;
  Address to;
  Channel channel = Channel::General;
  Payload payload;

  ORRERY_FIELDS(from, to, channel, payload);
  friend bool operator==(const Packet&, const Packet&) = default;
};

// Names the kind of request: "range", "put", "lease grant", ...
std::string_view name_of(const rpc::Request& request);
// Describes the payload in a few words: "MsgApp", "put", "watch created", ...
std::string describe(const Payload& payload);

// For a world of an old server model: makes the digest cover the text of the payload's error, if it has one.
void hash_prose(Payload& payload);

}  // namespace orrery::server

extern template class orrery::Choice<orrery::server::PayloadKinds>;
