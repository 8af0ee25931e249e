#include "serve/tls/tls_terminator.h"

#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include "platform/system_layer.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kMaxPendingBytes = 262'144;  // bytes, each way
constexpr std::size_t kPiece = 16'384;
constexpr std::size_t kMaxTlsConnections = 1'024;
constexpr auto kHandshakeTime = std::chrono::seconds(10);

// Reads until `receive` would block, the input ends or the buffer is full.
template <class Receive>
void read_all(std::string& to, bool& is_over, Receive receive) {
  std::array<char, kPiece> piece{};
  while (!is_over && to.size() < kMaxPendingBytes) {
    const ssize_t got = receive(piece.data(), piece.size());
    if (comes_later(got)) return;
    is_over = got <= 0;
    if (got > 0) to.append(piece.data(), static_cast<std::size_t>(got));
  }
}

// Writes until `send` would block. If the receiver has closed, the rest is discarded.
template <class Send>
void write_all(std::string& from, bool& is_over, Send send) {
  while (!from.empty()) {
    const ssize_t gone = send(from);
    if (comes_later(gone)) return;
    if (gone <= 0) is_over = true;
    from.erase(0, gone <= 0 ? std::string::npos : static_cast<std::size_t>(gone));
  }
}

}  // namespace

struct TlsTerminator::Connection {
  ListenerRole address = ListenerRole::All;
  platform::Descriptor outer;
  platform::Descriptor inner;         // closed until the connection is handed to a server
  std::unique_ptr<TlsStream> stream;  // ends first, and says so
  bool outer_over = false;            // it sends no more
  bool inner_over = false;
  bool inner_notified = false;  // the inner side knows that the outer one has closed
  std::string to_inner;
  std::string to_outer;
  Clock::time_point since = Clock::now();

  // Adds the events that this connection waits for on both sides.
  void add_polls(std::vector<pollfd>& polled) const {
    const int reads_outer = !outer_over && to_inner.size() < kMaxPendingBytes ? POLLIN : 0;
    const int reads_inner = !inner_over && to_outer.size() < kMaxPendingBytes ? POLLIN : 0;
    polled.push_back(waiting_for(outer.number(), reads_outer | (to_outer.empty() ? 0 : POLLOUT)));
    polled.push_back(waiting_for(inner.number(), reads_inner | (to_inner.empty() ? 0 : POLLOUT)));
  }
};

// Once the protocol is known, connects the client to the matching server.
bool TlsTerminator::connect_inner(Connection& one) {
  const Protocol protocol = protocol_of(one.to_inner);
  if (protocol == Protocol::Unknown) {
    return !one.outer_over && Clock::now() - one.since < kHandshakeTime;
  }
  auto ends = platform::open_socket_pair();
  if (!ends[0].is_open()) return false;
  one.inner = std::move(ends[0]);
  handler_({.descriptor = ends[1].release(),
            .protocol = protocol,
            .address = one.address,
            .user = options_.client_cert_auth ? one.stream->name().value_or("") : ""});
  return true;
}

bool TlsTerminator::refuse(const Connection& one, const std::string& reason) const {
  if (options_.on_refusal) options_.on_refusal({one.stream->address(), reason});
  return false;
}

bool TlsTerminator::process(Connection& one) {
  TlsStream& stream = *one.stream;
  read_all(one.to_inner, one.outer_over,
           [&](char* to, std::size_t size) { return stream.receive(to, size); });
  if (!stream.why().empty()) return refuse(one, stream.why());
  if (!stream.is_open() && !one.outer_over) {
    return Clock::now() - one.since < kHandshakeTime || refuse(one, "i/o timeout");
  }
  if (!one.inner.is_open()) {
    if (!options_.allowed_hostnames.empty() && !stream.name()) {
      return refuse(one, "client certificate authentication failed");
    }
    if (!connect_inner(one)) return false;
    if (!one.inner.is_open()) return true;
  }
  write_all(one.to_inner, one.inner_over, [&](std::string_view data) {
    return ::send(one.inner.number(), data.data(), data.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  });
  if (one.outer_over && one.to_inner.empty() && !std::exchange(one.inner_notified, true)) {
    ::shutdown(one.inner.number(), SHUT_WR);
  }
  read_all(one.to_outer, one.inner_over, [&](char* to, std::size_t size) {
    return ::recv(one.inner.number(), to, size, MSG_DONTWAIT);
  });
  write_all(one.to_outer, one.outer_over, [&](std::string_view data) { return stream.send(data); });
  return !one.inner_over || !one.to_outer.empty();
}

void TlsTerminator::take_adopted() {
  wake_pipe_.clear();
  const std::scoped_lock lock(mutex_);
  for (Connection& one : adopted_) one.stream = certificates_->answer(one.outer.number());
  connections_.splice(connections_.end(), adopted_);
}

void TlsTerminator::run() {
  constexpr int kTimeout = 1'000;  // units: milliseconds
  for (;;) {
    take_adopted();
    std::erase_if(connections_, [&](Connection& one) { return !process(one); });
    std::vector<pollfd> polled{waiting_for(wake_pipe_.descriptor(), POLLIN)};
    for (const Connection& one : connections_) one.add_polls(polled);
    (void)::poll(polled.data(), polled.size(), connections_.empty() ? -1 : kTimeout);
    const std::scoped_lock lock(mutex_);
    if (stopping_) return;
  }
}

TlsTerminator::TlsTerminator(TlsOptions options, std::shared_ptr<PeerTls> certificates)
    : options_(std::move(options)), certificates_(std::move(certificates)) {}

TlsTerminator::~TlsTerminator() {
  stop();
}

Result<std::unique_ptr<TlsTerminator>> TlsTerminator::open(const TlsOptions& options) {
  auto certificates = PeerTls::open({.own = options, .skips_address_check = true});
  if (!certificates) return fail(certificates.error());
  return std::unique_ptr<TlsTerminator>(new TlsTerminator(options, std::move(*certificates)));
}

void TlsTerminator::start(Handler handler) {
  handler_ = std::move(handler);
  thread_ = std::thread([this] { run(); });
}

void TlsTerminator::adopt(int descriptor, ListenerRole address) {
  platform::Descriptor socket(descriptor);
  const std::scoped_lock lock(mutex_);
  if (stopping_ || adopted_.size() == kMaxTlsConnections) return;
  Connection& one = adopted_.emplace_back();
  one.address = address;
  one.outer = std::move(socket);
  wake_pipe_.wake();
}

void TlsTerminator::stop() {
  {
    const std::scoped_lock lock(mutex_);
    stopping_ = true;
  }
  wake_pipe_.wake();
  if (thread_.joinable()) thread_.join();
  connections_.clear();
  adopted_.clear();
}

}  // namespace orrery::net
