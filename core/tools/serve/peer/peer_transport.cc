#include "serve/peer/peer_transport.h"

#include <algorithm>
#include <unistd.h>

#include "proto/codec.h"
#include "proto/raftpb.h"
#include "serve/peer/clock_probe.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

using std::chrono::milliseconds;

constexpr auto kLinkHeartbeatInterval = milliseconds(1'666);  // etcd: ConnReadTimeout / 3
constexpr auto kRedial = milliseconds(100);
constexpr auto kProbeInterval =
    std::chrono::seconds(30);  // at the others' clocks; etcd: statusMonitoringInterval
// the clock difference tolerated without a warning
constexpr auto kMaxClockDrift = std::chrono::seconds(1);
constexpr auto kPostTime = std::chrono::seconds(5);
// how long to wait for a reply after sending
constexpr auto kSnapshotTime = std::chrono::seconds(60);
constexpr std::size_t kMaxPosts = 64;                         // etcd: pipelineBufSize
constexpr int kPostsAtOnce = 4;                               // etcd: connPerPipeline
constexpr std::size_t kMaxQueuedBytes = 256UL * 1024 * 1024;  // on one stream
constexpr std::size_t kMaxIncomingConnections = 4'096;
constexpr std::array kStreamKinds{StreamKind::Appends, StreamKind::Others};

}  // namespace

PeerTransport::PeerTransport(const PeerIdentity& self, std::shared_ptr<PeerTls> tls,
                             std::function<void()> on_event)
    : tls_(std::move(tls)), on_event_(std::move(on_event)) {
  peer_context_.self = self;
  thread_ = std::thread([this] { run(); });
}

// differs: after a member's clean shutdown, its peers log "EOF" if it is etcd, but "unexpected EOF" if it is Orrery.
PeerTransport::~PeerTransport() {
  {
    const std::scoped_lock lock(mutex_);
    stopping_ = true;
  }
  wake_pipe_.wake();
  thread_.join();
}

PeerEvents PeerTransport::take() {
  const std::scoped_lock lock(mutex_);
  return std::exchange(peer_context_.events, {});
}

FiguresByPeer PeerTransport::figures() {
  const std::scoped_lock lock(mutex_);
  FiguresByPeer out = peer_context_.figures;
  for (const auto& [id, urls] : peer_context_.table.members) out[id].is_active = is_linked(id);
  return out;
}

void PeerTransport::adopt(int descriptor, bool is_secure) {
  {
    const std::scoped_lock lock(mutex_);
    auto tls = is_secure && tls_ != nullptr ? tls_->answer(descriptor) : nullptr;
    if (incoming_.size() >= kMaxIncomingConnections || is_secure != (tls != nullptr)) {
      ::close(descriptor);
      return;
    }
    incoming_.push_back(
        std::make_unique<IncomingConnection>(descriptor, std::move(tls), peer_context_));
  }
  wake_pipe_.wake();
}

void PeerTransport::follow(const PeerTable& table) {
  {
    const std::scoped_lock lock(mutex_);
    if (table == peer_context_.table) return;
    peer_context_.table = table;
    std::erase_if(peers_, [&](const auto& one) { return !table.members.contains(one.first); });
    for (const auto& [id, urls] : table.members) {
      peer_context_.strangers.erase(id);
      peers_[id].urls = urls;
    }
    for (const auto& [key, line] : streams_) {
      if (!table.members.contains(key.first)) line->end();
    }
  }
  wake_pipe_.wake();
}

PeerTransport::Peer* PeerTransport::find(NodeId id) {
  const auto stranger = peer_context_.strangers.find(id);
  if (stranger != peer_context_.strangers.end()) peers_[id].urls = stranger->second;
  const auto found = peers_.find(id);
  return found == peers_.end() || found->second.urls.empty() ? nullptr : &found->second;
}

void PeerTransport::send(NodeId to, const raftpb::Message& message) {
  const std::scoped_lock lock(mutex_);
  auto found = streams_.end();
  if (message.type == raftpb::MessageType::App) found = streams_.find({to, StreamKind::Appends});
  if (found == streams_.end()) found = streams_.find({to, StreamKind::Others});
  if (found == streams_.end()) return post(to, raftpb::encode(message));
  IncomingConnection& line = *found->second;
  peer_context_.figures[to].sent_bytes += line.write(message);
  if (line.waiting() > kMaxQueuedBytes) {
    ++peer_context_.figures[to].failed_sends;
    line.end();
  }
  if (line.waiting() > 0 || line.is_over()) wake_pipe_.wake();
}

void PeerTransport::post(NodeId to, const Bytes& message) {
  Peer* peer = find(to);
  if (peer == nullptr) return;
  if (peer->posts.size() >= kMaxPosts) {
    ++peer_context_.figures[to].failed_sends;
    peer_context_.events.lost.push_back(to);
    return wake_pipe_.wake();
  }
  peer->posts.push_back(message);
  begin_posts(to);
}

void PeerTransport::begin_posts(NodeId to) {
  Peer* peer = find(to);
  while (peer != nullptr && peer->posting < kPostsAtOnce && !peer->posts.empty()) {
    ++peer->posting;
    PeerRequest request{.method = "POST", .path = "/raft", .type = "application/protobuf"};
    request.body = std::move(peer->posts.front());
    peer_context_.figures[to].sent_bytes += request.body.size();
    peer->posts.pop_front();
    begin_request(to, request, [this, to](const PeerAnswer& answer) { on_posted(to, answer); });
  }
}

void PeerTransport::on_posted(NodeId to, const PeerAnswer& answer) {
  if (answer.status == 403) peer_context_.events.is_removed = true;
  if (answer.status == 412) {
    const std::string why = answer.body.substr(0, answer.body.find('\n'));
    peer_context_.warn(
        refused_post(peer_context_.self, {.whom = to, .why = why, .cluster = answer.cluster}));
  }
  if (answer.status != 204) {
    ++peer_context_.figures[to].failed_sends;
    peer_context_.events.lost.push_back(to);
  }
  Peer* peer = find(to);
  if (peer == nullptr) return;
  peer->posting = std::max(peer->posting - 1, 0);
  if (answer.status == 0) ++peer->picked;
  begin_posts(to);
}

void PeerTransport::begin_request(NodeId to, const PeerRequest& request, QuestionLine::Done done) {
  const Peer* peer = find(to);
  wake_pipe_.wake();
  if (peer == nullptr) return done({.status = 0, .type = {}});
  const auto time = request.path == "/raft/snapshot" ? kSnapshotTime : kPostTime;
  outgoing_.push_back(std::make_unique<QuestionLine>(
      callee(*peer), request_text(peer_context_.self, peer->url(), request), time,
      std::move(done)));
}

void PeerTransport::ask(NodeId to, CallId call_id, const PeerRequest& request) {
  const std::scoped_lock lock(mutex_);
  begin_request(to, request, [this, call_id](const PeerAnswer& answer) {
    peer_context_.events.answers.push_back({call_id, answer});
  });
}

void PeerTransport::post_snapshot(NodeId to, CallId call_id, const raftpb::Message& message,
                                  const Bytes& db) {
  PeerRequest request{
      .method = "POST", .path = "/raft/snapshot", .type = "application/octet-stream"};
  write_whole(request.body, message);
  request.body += db;
  const std::scoped_lock lock(mutex_);
  ++peer_context_.figures[to].sent.under_way;
  const auto since = PeerClock::now();
  const std::size_t size = request.body.size();
  begin_request(to, request, [this, to, call_id, since, size](const PeerAnswer& answer) {
    const bool is_good = answer.status == 204;
    PeerCounters& figures = peer_context_.figures[to];
    figures.sent.end(is_good, std::chrono::nanoseconds(PeerClock::now() - since).count());
    is_good ? figures.sent_bytes += size : ++figures.failed_sends;
    peer_context_.events.answers.push_back({call_id, answer});
  });
}

void PeerTransport::answer(CallId call_id, const PeerAnswer& answer) {
  const std::scoped_lock lock(mutex_);
  const auto found =
      std::ranges::find_if(incoming_, [&](const auto& line) { return line->call_id() == call_id; });
  if (found == incoming_.end()) return;
  (*found)->answer(answer);
  wake_pipe_.wake();
}

bool PeerTransport::hears(NodeId from, StreamKind kind) const {
  return std::ranges::any_of(outgoing_, [&](const auto& line) {
    const auto* stream = dynamic_cast<const StreamLine*>(line.get());
    return stream != nullptr && stream->from() == from && stream->kind() == kind;
  });
}

bool PeerTransport::is_linked(NodeId id) const {
  const auto speaks = [&](StreamKind kind) { return streams_.contains({id, kind}); };
  return std::ranges::any_of(kStreamKinds, speaks) ||
         std::ranges::any_of(outgoing_, [&](const auto& line) {
           const auto* stream = dynamic_cast<const StreamLine*>(line.get());
           return stream != nullptr && stream->from() == id && stream->is_open();
         });
}

void PeerTransport::dial_streams(PeerClock::time_point now) {
  for (const auto& [id, urls] : peer_context_.table.members) {
    Peer* peer = find(id);
    for (std::size_t i = 0; peer != nullptr && i < kKinds; ++i) {
      if (peer->next_dial.at(i) > now || hears(id, kStreamKinds.at(i))) continue;
      peer->next_dial.at(i) = now + kRedial;
      outgoing_.push_back(
          std::make_unique<StreamLine>(callee(*peer), kStreamKinds.at(i), id, peer_context_));
    }
  }
}

// One stream of a kind for each member: the newest.
void PeerTransport::attach(IncomingConnection& line) {
  const StreamKey key{line.stream()->to, line.stream()->kind};
  IncomingConnection*& known = streams_[key];
  if (known == &line) return;
  std::erase_if(peer_context_.logged_warnings,
                [&](const auto& warning) { return warning.first == key.first; });
  if (known != nullptr) known->end();
  known = &line;
}

void PeerTransport::detach(const IncomingConnection& line) {
  if (!line.stream()) return;
  const auto found = streams_.find({line.stream()->to, line.stream()->kind});
  if (found != streams_.end() && found->second == &line) streams_.erase(found);
  const NodeId whom = line.stream()->to;
  if (!is_linked(whom)) ++peer_context_.figures[whom].breaks;
  if (line.waiting() > 0 || !is_linked(whom)) peer_context_.events.lost.push_back(whom);
}

void PeerTransport::serve_incoming(const std::vector<pollfd>& polled, std::size_t count) {
  const auto now = PeerClock::now();
  std::size_t at = 1;
  for (auto one = incoming_.begin(); one != incoming_.end(); ++at) {
    IncomingConnection& line = **one;
    if (line.serve(at <= count ? polled[at].revents : short{0}, now)) {
      if (line.stream()) attach(line);
      ++one;
    } else {
      detach(line);
      if (line.tls() != nullptr && !line.stream()) {
        const std::string why = line.tls()->why();
        if (!why.empty()) peer_context_.warn(kept_out("peer", line.tls()->address(), why));
      }
      one = incoming_.erase(one);
    }
  }
}

void PeerTransport::serve_outgoing(const std::vector<pollfd>& polled, std::size_t from) {
  const auto now = PeerClock::now();
  std::size_t at = from;
  for (auto one = outgoing_.begin(); one != outgoing_.end(); ++at) {
    if ((*one)->serve(at < polled.size() ? polled[at].revents : short{0}, now)) {
      ++one;
      continue;
    }
    const std::unique_ptr<OutgoingConnection> ended = std::move(*one);
    one = outgoing_.erase(one);
    if (const auto* stream = dynamic_cast<const StreamLine*>(ended.get())) end_stream(*stream);
  }
}

void PeerTransport::end_stream(const StreamLine& stream) {
  const NodeId whom = stream.from();
  Peer* peer = find(whom);
  if (peer == nullptr) return;
  const std::string& why = stream.why_over();
  if (stream.is_open() && !is_linked(whom)) {
    ++peer_context_.figures[whom].breaks;
    peer_context_.events.lost.push_back(whom);
  }
  if (stream.is_open())
    return peer_context_.warn(lost_stream(peer_context_.self, whom, stream.kind(), why));
  ++peer->picked;
  peer_context_.warn(
      refused_dial(peer_context_.self, {.whom = whom, .why = why, .cluster = stream.cluster()}));
  const std::string unreached_for = stream.why_unreached();
  if (!unreached_for.empty()) peer_context_.warn(unreached(whom, unreached_for));
}

void PeerTransport::write_signs(PeerClock::time_point now) {
  if (now < next_sign_) return;
  next_sign_ = now + kLinkHeartbeatInterval;
  for (const auto& [key, line] : streams_) line->write_sign();
}

// Clock skew does not affect leases or timeouts, but it does confuse readers of the logs.
// from: etcd rafthttp probing_status.go (monitorProbingStatus)
void PeerTransport::compare_clocks(PeerClock::time_point now) {
  if (now < next_look_) return;
  next_look_ = now + kProbeInterval;
  for (const auto& [id, urls] : peer_context_.table.members) {
    begin_request(id, {.path = "/raft/probing"}, [this, peer = id, now](const PeerAnswer& answer) {
      if (answer.status == 200) peer_context_.figures[peer].round_trips.add(answer.time.count());
      const auto shown = answer.status == 200 ? ahead_of(answer.body) : std::nullopt;
      if (!shown) return;
      const auto ahead = *shown - (PeerClock::now() - now) / 2;
      if (ahead > kMaxClockDrift) peer_context_.warn(clock_behind(peer, ahead));
    });
  }
}

// units: milliseconds
int PeerTransport::poll_timeout() const {
  const bool is_settled =
      std::ranges::all_of(outgoing_, [](const auto& line) { return line->descriptor() >= 0; }) &&
      std::ranges::all_of(incoming_, [](const auto& line) { return line->events() != 0; });
  const bool hears_all = outgoing_.size() >= kKinds * peer_context_.table.members.size();
  return is_settled && hears_all ? 1'000 : 50;
}

void PeerTransport::run() {
  for (;;) {
    std::vector<pollfd> polled{waiting_for(wake_pipe_.descriptor(), POLLIN)};
    int timeout = 0;
    std::size_t count = 0;
    {
      const std::scoped_lock lock(mutex_);
      if (stopping_) return;
      dial_streams(PeerClock::now());
      compare_clocks(PeerClock::now());
      for (const auto& line : incoming_)
        polled.push_back(waiting_for(line->descriptor(), line->events()));
      count = incoming_.size();
      for (const auto& line : outgoing_)
        polled.push_back(waiting_for(line->polled(), line->events()));
      timeout = poll_timeout();
    }
    (void)::poll(polled.data(), polled.size(), timeout);
    bool has_events = false;
    {
      const std::scoped_lock lock(mutex_);
      wake_pipe_.clear();
      serve_incoming(polled, count);
      serve_outgoing(polled, count + 1);
      write_signs(PeerClock::now());
      has_events = !peer_context_.events.empty();
    }
    if (has_events) on_event_();
  }
}

}  // namespace orrery::net
