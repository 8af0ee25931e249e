#include "serve/server/remote_members.h"

#include <array>
#include <set>
#include <string_view>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

#include "compat/release.h"
#include "datadir/dump.h"
#include "serve/api/version_metrics_pages.h"

namespace orrery::net {

namespace {

using server::Channel;
using server::Payload;

Channel channel_of(raftpb::MessageType type) {
  return type == raftpb::MessageType::App ? Channel::Append : Channel::General;
}

sim::Arrive arrival(NodeId sender, Channel channel, Payload payload) {
  return {.sender = sender,
          .member = 1,
          .channel = channel,
          .payload = CopyOnWrite<Payload>(std::move(payload))};
}

// Returns 0 for a sender that does not identify itself.
NodeId id_of(const sim::World& world, const server::Address& address) {
  const auto& peers = world.member(1).plan().peers;
  return address.no >= 1 && address.no <= peers.size() ? peers[address.no - 1].id : NodeId(0);
}

// Inspects the ALPN offer in the TLS ClientHello. Peers use HTTP/1 and offer nothing, whereas gRPC clients offer
// "h2".
bool wants_http2_alone(int descriptor) {
  std::array<char, 4'096> buffer{};
  const ssize_t size = ::recv(descriptor, buffer.data(), buffer.size(), MSG_PEEK | MSG_DONTWAIT);
  const std::string_view hello(buffer.data(), size < 0 ? 0 : static_cast<std::size_t>(size));
  return hello.contains("\x02h2") && !hello.contains("\x08http/1.1");
}

// Returns the response if it can be given at once, or nothing if the member must handle the request.
std::optional<PeerAnswer> page_of(const PeerRequest& request, const sim::World& world) {
  const server::Member& member = world.member(1);
  if (!member.up()) return PeerAnswer{.status = 503, .body = "the member has stopped\n"};
  const server::VolatileState& memory = member.running();
  if (request.path == "/version") {
    const HttpResponse page = version_page(world, 1);
    return PeerAnswer{.status = page.status, .type = page.type, .body = page.body};
  }
  if (request.path == "/members") {
    std::vector<rpc::Member> members;
    for (const auto& [id, one] : memory.membership.members()) members.push_back(one);
    return members_page(members);
  }
  if (request.path == "/downgrade/enabled") {
    const bool is_on = memory.membership.downgrade().enabled;
    return PeerAnswer{.status = 200, .body = is_on ? "true" : "false"};
  }
  const bool is_for_leader = request.path.starts_with("/leases");
  if (is_for_leader && memory.seen_role != raft::RoleName::Leader) {
    return PeerAnswer{.status = 400, .body = "not a primary lessor\n"};
  }
  return std::nullopt;
}

}  // namespace

Result<std::unique_ptr<RemoteMembers>> RemoteMembers::listen(
    const std::vector<SocketAddress>& places, std::shared_ptr<PeerTls> tls, OnWarning on_error) {
  std::unique_ptr<RemoteMembers> out(new RemoteMembers());
  out->tls_ = std::move(tls);
  out->on_error_ = std::move(on_error);
  for (const SocketAddress& place : places) {
    auto acceptor = Acceptor::listen(place.host, place.port);
    if (!acceptor) return fail(acceptor.error());
    out->entrances_.push_back({.acceptor = std::move(*acceptor), .is_secure = place.is_secure});
  }
  return out;
}

void RemoteMembers::open(const sim::World& world, const std::vector<std::string>& urls,
                         std::function<void()> on_event) {
  const server::Member& member = world.member(1);
  transport_ = std::make_unique<PeerTransport>(
      PeerIdentity{.id = member.id(),
                   .cluster = member.plan().cluster_id,
                   .release = server::release_of(member.plan().release()),
                   .urls = urls},
      tls_, std::move(on_event));
  follow(world);
  for (const PeerEntrance& entrance : entrances_) {
    entrance.acceptor->start(handlers(entrance.is_secure));
  }
}

Result<void> RemoteMembers::let_in_callers(OnCaller on_caller, const TlsOptions& tls) {
  on_caller_ = std::move(on_caller);
  if (tls.empty()) return {};
  auto terminator = TlsTerminator::open(tls);
  if (!terminator) return fail(terminator.error());
  callers_tls_ = std::move(*terminator);
  callers_tls_->start([this](const TlsTerminator::Come& come) {
    come.protocol == Protocol::Grpc ? on_caller_(come.descriptor)
                                    : static_cast<void>(::close(come.descriptor));
  });
  return {};
}

Acceptor::Handlers RemoteMembers::handlers(bool is_secure) {
  const auto adopt = [transport = transport_.get(), is_secure](int descriptor) {
    transport->adopt(descriptor, is_secure);
  };
  if (!on_caller_) return {.known = {}, .any = adopt};
  return {.known =
              [this, adopt, is_secure](int descriptor, Protocol protocol) {
                if (!is_secure && protocol == Protocol::Grpc) return on_caller_(descriptor);
                const bool is_caller =
                    is_secure && callers_tls_ != nullptr && wants_http2_alone(descriptor);
                is_caller ? callers_tls_->adopt(descriptor) : adopt(descriptor);
              },
          .any = {}};
}

void RemoteMembers::follow(const sim::World& world) {
  const server::Member& self = world.member(1);
  if (transport_ == nullptr || !self.up() || self.running().membership == known_) return;
  known_ = self.running().membership;
  PeerTable table;
  for (const auto& [id, member] : known_.members()) {
    if (id != self.id()) table.members[id] = member.peer_urls;
  }
  for (const auto& [id, is_gone] : known_.removed()) table.removed.insert(id);
  transport_->follow(table);
}

// -- what the world says

void RemoteMembers::ask(NodeId whom, const server::CallRequest& call) {
  const auto request = as_http(call.request);
  if (!request) return;
  const CallId call_id = new_call_id();
  pending_[call_id] = {.whom = whom, .number = call.call, .request = call.request};
  transport_->ask(whom, call_id, *request);
}

void RemoteMembers::post(NodeId whom, const server::SnapshotPost& post) {
  Bytes db;
  db.reserve(post.db.size() * disk::kBlockBytes);
  for (const Blob& block : post.db) {
    db.append(block.view());
    db.append(disk::kBlockBytes - block.size(), '\0');
  }
  const CallId call_id = new_call_id();
  pending_[call_id] = {.whom = whom, .number = post.transfer, .request = {}, .is_snapshot = true};
  transport_->post_snapshot(whom, call_id, post.message, db);
}

void RemoteMembers::send(const sim::World& world, const server::Packet& packet) {
  const NodeId whom = id_of(world, packet.to);
  if (const auto* message = get_if<raftpb::Message>(&packet.payload)) {
    transport_->send(whom, *message);
  } else if (const auto* call = get_if<server::CallRequest>(&packet.payload)) {
    ask(whom, *call);
  } else if (const auto* snapshot = get_if<CopyOnWrite<server::SnapshotPost>>(&packet.payload)) {
    post(whom, **snapshot);
  } else if (const auto* reply = get_if<server::SnapshotReply>(&packet.payload)) {
    const std::string why = reply->ok ? "" : "failed to save KV snapshot\n";
    transport_->answer(reply->transfer, {.status = reply->ok ? 204 : 500, .body = why});
  } else if (const auto* answer = get_if<server::CallAnswer>(&packet.payload)) {
    const auto pending = to_answer_.extract(answer->call);
    if (pending) transport_->answer(answer->call, as_http(pending.mapped(), *answer));
  }
}

void RemoteMembers::send(const sim::World& world) {
  if (transport_ == nullptr) return;
  for (const server::Packet& packet : world.elsewhere().outgoing) send(world, packet);
}

// -- what the others say

std::optional<sim::Arrive> RemoteMembers::arrival_of(const PeerEvents::Page& page,
                                                     const sim::World& world) {
  if (const auto known = page_of(page.request, world)) {
    transport_->answer(page.call_id, *known);
    return std::nullopt;
  }
  auto request = request_in(page.request);
  if (!request) {
    const bool is_page = page.request.path == "/members/hashkv";
    transport_->answer(
        page.call_id, {.status = is_page ? 400 : 404,
                       .body = is_page ? "error unmarshalling request\n" : "404 page not found\n"});
    return std::nullopt;
  }
  to_answer_[page.call_id] = page.request;
  return arrival(
      NodeId(0), Channel::Calls,
      server::CallRequest{.call = page.call_id, .request = std::move(*request), .token = {}});
}

std::optional<sim::Arrive> RemoteMembers::arrival_of(const PeerEvents::Answer& answer) {
  const auto node = pending_.extract(answer.call_id);
  if (!node) return std::nullopt;
  const PendingRequest& pending = node.mapped();
  if (pending.is_snapshot) {
    return arrival(
        pending.whom, Channel::Calls,
        server::SnapshotReply{.transfer = pending.number, .ok = answer.answer.status == 204});
  }
  server::CallAnswer out = answer_in(pending.request, answer.answer);
  out.call = pending.number;
  return arrival(pending.whom, Channel::Calls, std::move(out));
}

std::vector<sim::Arrive> RemoteMembers::take(const sim::World& world) {
  if (transport_ == nullptr) return {};
  PeerEvents events = transport_->take();
  for (const PeerWarning& warning : events.troubles) {
    if (on_error_) on_error_(warning);
  }
  std::vector<sim::Arrive> out;
  for (PeerEvents::Message& one : events.messages) {
    const Channel channel = channel_of(one.message.type);
    out.push_back(arrival(one.from, channel, std::move(one.message)));
  }
  for (PeerEvents::Snapshot& one : events.snapshots) {
    const NodeId from = one.message.from;
    out.push_back(arrival(from, Channel::Snapshot,
                          CopyOnWrite<server::SnapshotPost>({.transfer = one.call_id,
                                                             .message = std::move(one.message),
                                                             .db = datadir::blocks_of(one.db)})));
  }
  for (const PeerEvents::Page& page : events.pages) {
    if (auto one = arrival_of(page, world)) out.push_back(std::move(*one));
  }
  for (const PeerEvents::Answer& answer : events.answers) {
    if (auto one = arrival_of(answer)) out.push_back(std::move(*one));
  }
  for (const NodeId lost : std::set<NodeId>(events.lost.begin(), events.lost.end())) {
    out.push_back(arrival(lost, Channel::General, server::ConnectionReset{}));
  }
  for (const NodeId met : std::set<NodeId>(events.met.begin(), events.met.end())) {
    out.push_back(arrival(met, Channel::General, server::ConnectionMade{}));
  }
  if (events.is_removed) {
    out.push_back(
        arrival(NodeId(0), Channel::General, server::RemovedNotice{world.member(1).id()}));
  }
  return out;
}

}  // namespace orrery::net
