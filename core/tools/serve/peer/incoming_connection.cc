#include "serve/peer/incoming_connection.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/big_endian.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "serve/peer/clock_probe.h"

namespace orrery::net {

namespace {

constexpr std::size_t kLongestBody = 512UL * 1024 * 1024;  // of anything but a snapshot
constexpr auto kIdleTime = std::chrono::seconds(60);
constexpr std::string_view kPosted = "/raft";
constexpr std::string_view kPostedSnapshot = "/raft/snapshot";
constexpr std::string_view kStreams = "/raft/stream/";
constexpr std::string_view kProbe = "/raft/probing";
constexpr std::string_view kHashes = "/members/hashkv";

// While a cluster is rebuilt in place, members of the old one may still use the same addresses.
// from: etcd server/etcdserver/corrupt.go (hashKVHandler)
bool is_of_another_cluster(const PeerIdentity& self, const HttpHead& head) {
  const std::string_view cluster = head.header("x-etcd-cluster-id");
  return !cluster.empty() && cluster != id_text(self.cluster);
}

}  // namespace

bool IncomingConnection::serve(short happened, PeerClock::time_point now) {
  if (!PeerConnection::serve(happened, now)) return false;
  if (stream_ || call_id_ != 0) return true;
  const bool is_last = closes_ && waiting() == 0;
  return !is_last && now - last_received_at() < kIdleTime;
}

void IncomingConnection::refuse(int status, std::string_view why) {
  answer({.status = status, .body = std::string(why) + "\n"});
}

void IncomingConnection::answer(const PeerAnswer& answer) {
  call_id_ = 0;
  if (const NodeId from = std::exchange(snapshot_from_, NodeId(0)); from != NodeId(0)) {
    const auto time = std::chrono::nanoseconds(PeerClock::now() - since_).count();
    peer_context_->figures[from].received.end(answer.status == 204, time);
  }
  closes_ = reader_.has_header("connection", "close");
  const bool is_for_get = request_.path.starts_with(kStreams) || request_.path == kHashes;
  std::string head = text("HTTP/1.1 {} {}\r\n", answer.status, reason_of(answer.status));
  if (answer.status == 405) head += text("Allow: {}\r\n", is_for_get ? "GET" : "POST");
  if (answer.status >= 400) head += "X-Content-Type-Options: nosniff\r\n";
  head += text("X-Etcd-Cluster-ID: {}\r\nX-Server-Version: {}\r\n",
               id_text(peer_context_->self.cluster), peer_context_->self.release);
  if (answer.status != 204) {
    head += text("Content-Type: {}\r\nContent-Length: {}\r\n", answer.type, answer.body.size());
  }
  say(head + "\r\n" + answer.body);
}

bool IncomingConnection::refuse() {
  const std::string why = why_refused(peer_context_->self, reader_.head());
  if (why.empty()) return false;
  peer_context_->warn(turned_away(peer_context_->self, reader_.head(), why));
  refuse(412, why);
  return true;
}

// from: etcd rafthttp util.go (addRemoteFromRequest)
void IncomingConnection::meet_sender() {
  const auto id = read_id(reader_.header("x-server-from"));
  const auto urls = split_list(reader_.header("x-peerurls"));
  if (!id || urls.empty() || peer_context_->table.members.contains(NodeId(*id))) return;
  peer_context_->strangers[NodeId(*id)] = urls;
}

void IncomingConnection::open_stream() {
  if (request_.method != "GET") return refuse(405, "Method Not Allowed");
  if (refuse()) return;
  const std::string_view rest = std::string_view(request_.path).substr(kStreams.size());
  const std::size_t slash = std::min(rest.find('/'), rest.size());
  const std::string_view kind = rest.substr(0, slash);
  if (kind != "msgapp" && kind != "message") return refuse(404, "invalid path");
  const auto from = read_id(rest.substr(std::min(slash + 1, rest.size())));
  if (!from) return refuse(404, "invalid from");
  if (peer_context_->table.removed.contains(NodeId(*from))) return refuse(410, "removed member");
  if (!peer_context_->table.members.contains(NodeId(*from))) {
    meet_sender();
    peer_context_->warn(unknown_caller(peer_context_->self, NodeId(*from)));
    return refuse(404, "error sender not found");
  }
  if (reader_.header("x-raft-to") != id_text(peer_context_->self.id)) {
    return refuse(412, "to field mismatch");
  }
  const StreamKind carries = kind == "msgapp" ? StreamKind::Appends : StreamKind::Others;
  say(
      text("HTTP/1.1 200 OK\r\nX-Etcd-Cluster-ID: {}\r\nX-Server-Version: {}\r\n"
           "Transfer-Encoding: chunked\r\n\r\n",
           id_text(peer_context_->self.cluster), peer_context_->self.release));
  stream_ = Stream{.to = NodeId(*from), .kind = carries, .writer = StreamWriter(carries)};
  peer_context_->events.met.emplace_back(*from);
}

// Tell a removed member that it was removed. A message addressed to another member must not get the same reply, or
// its sender would conclude that it was removed and exit.
// from: etcd server.go (Process), rafthttp http.go (pipelineHandler)
void IncomingConnection::take_message() {
  auto message = raftpb::decode<raftpb::Message>(bytes_);
  if (!message) {
    const NodeId whom(read_id(reader_.header("x-server-from")).value_or(0));
    peer_context_->warn(not_understood(peer_context_->self, whom, message.error().detail));
    return refuse(400, "error unmarshalling raft message");
  }
  if (peer_context_->table.removed.contains(message->from)) {
    return refuse(403, "cannot process message from removed member");
  }
  if (message->to != peer_context_->self.id) {
    peer_context_->warn(meant_for_another(peer_context_->self, message->from, message->to));
    return refuse(500, "error processing raft message");
  }
  const NodeId from = message->from;
  peer_context_->figures[from].received_bytes += bytes_.size();
  if (!is_local(message->type))
    peer_context_->events.messages.push_back({from, std::move(*message)});
  answer({.status = 204});
}

void IncomingConnection::take_snapshot() {
  constexpr std::size_t kLength = 8;
  const auto size = from_big_endian(BytesView(bytes_).substr(0, kLength));
  if (!size || *size > bytes_.size() - kLength) {
    return refuse(400, "failed to decode raft message (unexpected EOF)");
  }
  auto message = raftpb::decode<raftpb::Message>(BytesView(bytes_).substr(kLength, *size));
  if (!message) {
    return refuse(400, text("failed to decode raft message ({})", message.error().detail));
  }
  if (message->type != raftpb::MessageType::Snap) return refuse(400, "wrong raft message type");
  if (peer_context_->table.removed.contains(message->from)) {
    return refuse(403, "cannot process message from removed member");
  }
  if (message->to != peer_context_->self.id) {
    peer_context_->warn(meant_for_another(peer_context_->self, message->from, message->to));
    return refuse(500,
                  "failed to process raft message (cannot process message to mismatch member)");
  }
  call_id_ = new_call_id();
  snapshot_from_ = message->from;
  PeerCounters& figures = peer_context_->figures[message->from];
  figures.received_bytes += bytes_.size();
  ++figures.received.under_way;
  bytes_.erase(0, kLength + *size);
  peer_context_->events.snapshots.push_back(
      {.call_id = call_id_, .message = std::move(*message), .db = std::exchange(bytes_, {})});
}

void IncomingConnection::end_request() {
  if (request_.path.starts_with(kStreams)) return open_stream();
  if (request_.path == kProbe) {
    return answer({.status = 200, .type = "text/plain; charset=utf-8", .body = clock_page()});
  }
  if (request_.path == kHashes && is_of_another_cluster(peer_context_->self, reader_.head())) {
    return refuse(412, "cluster ID mismatch");
  }
  if (request_.path == kHashes && request_.method != "GET") {
    return refuse(405, "Method Not Allowed");
  }
  if (request_.path != kPosted && request_.path != kPostedSnapshot) {
    request_.body = std::exchange(bytes_, {});
    call_id_ = new_call_id();
    peer_context_->events.pages.push_back({.call_id = call_id_, .request = request_});
    return;
  }
  if (request_.method != "POST") return refuse(405, "Method Not Allowed");
  if (refuse()) return;
  meet_sender();
  request_.path == kPosted ? take_message() : take_snapshot();
}

bool IncomingConnection::begin_request() {
  if (!reader_.read_head(come_)) return false;
  if (!reader_.error().empty()) {
    end();
    return false;
  }
  request_ = {.method = reader_.head().method,
              .path = reader_.head().path,
              .type = std::string(reader_.header("content-type")),
              .body = {}};
  since_ = PeerClock::now();
  bytes_.clear();
  return true;
}

// The reader of a stream is not expected to send anything on it.
bool IncomingConnection::receive() {
  while (!stream_ && call_id_ == 0 && !is_over()) {
    if (!reader_.has_head() && !begin_request()) return !is_over() && come_.size() <= kLongestHead;
    if (!reader_.read_body(come_, bytes_)) return false;
    if (bytes_.size() > kLongestBody && request_.path != kPostedSnapshot) return false;
    if (!reader_.is_whole()) return true;
    reader_.expect_next();
    end_request();
  }
  return !is_over();
}

std::size_t IncomingConnection::write(const raftpb::Message& message) {
  Bytes bytes;
  stream_->writer.write(bytes, message);
  say(http_chunk(bytes));
  return bytes.size();
}

void IncomingConnection::write_sign() {
  Bytes bytes;
  stream_->writer.write_sign(bytes);
  say(http_chunk(bytes));
}

}  // namespace orrery::net
