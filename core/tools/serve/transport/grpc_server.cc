#include "serve/transport/grpc_server.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <sys/socket.h>
#include <thread>
#include <vector>

#include "platform/poller.h"
#include "serve/transport/grpc_connection.h"
#include "serve/transport/json_connection.h"
#include "serve/transport/websocket_connection.h"

namespace orrery::net {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kReadSize = 65'536;             // bytes at a time of one connection
constexpr std::size_t kWriteSize = 65'536;            // bytes that are gathered for one write
constexpr auto kLookEvery = std::chrono::seconds(1);  // how often idle connections are checked
// The polling thread sends watch events to this many connections itself, which is quicker than waking the event thread.
constexpr std::size_t kFewSockets = 8;
constexpr std::size_t kSocketsPerBatch =
    16;  // that the event thread takes each time it has the lock
// The event thread returns to a connection after about this long, so that a burst of events shares its system calls.
constexpr auto kEventInterval = std::chrono::milliseconds(2);

}  // namespace

struct GrpcServer::Impl {
  // One connection: what is on it, and what the socket has not taken yet.
  struct Socket {
    Socket(platform::Poller& watcher, int number, std::uint32_t whose,
           std::unique_ptr<ServerConnection> protocol)
        : poller(watcher), descriptor(number), member(whose), connection(std::move(protocol)) {}
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;
    ~Socket() {
      await_event_thread();
      poller.close(descriptor);
    }

    void await_event_thread() const {
      if (lent_under != nullptr) const std::scoped_lock lock(*lent_under);
    }
    // Sends as much of `out` as the system takes at once. Returns false and sets errno if that is nothing.
    bool send_some();

    platform::Poller& poller;
    int descriptor;
    std::uint32_t member;
    std::unique_ptr<ServerConnection> connection;
    std::string out;
    std::size_t out_at = 0;    // bytes of it that are sent
    bool has_answers = false;  // is listed in `answering`
    bool has_events = false;   // is listed in `telling`
    bool is_stuck = false;     // the socket takes no more
    // While the event thread holds this lock, `out` and the descriptor are its own. Null if it is not sending here.
    std::mutex* lent_under = nullptr;
    HostTime next_events;  // a batch that begins with it waits until then
  };

  enum class SocketState : std::uint8_t { Lives, Ends };

  Impl(const GrpcOptions& options, Mailbox<Incoming>& to) {
    state.options = options;
    state.to = &to;
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  template <class Connection, class... More>
  void adopt(int descriptor, std::uint32_t member, More&&... more);
  static bool gather(Socket& socket);
  std::span<const platform::Poller::Ready> wait(Nanos timeout);
  SocketState read(Socket& socket, HostTime now);
  SocketState write(Socket& socket, std::uint64_t id);
  void mark(std::uint64_t id, Socket& socket);
  void schedule_output(const GrpcCall::Place& place, bool may_wait = false);
  void end_late_calls(HostTime now);
  void end_silent(HostTime now);
  void write_one(std::uint64_t id);
  void write_answers();
  void write_events();
  void hand_over_many_events();
  void send_events_until(const std::stop_token& stop);
  void send_batch(std::unique_lock<std::mutex>& lock);

  platform::Poller poller;
  std::atomic<std::thread::id> polling;
  std::array<char, kReadSize> buffer{};  // used by the polling thread
  std::mutex
      sending;  // the event thread takes it while it has `mutex`, and releases it before it takes that again
  // Guards all below.
  std::mutex mutex;
  GrpcServerState state;
  std::map<std::uint64_t, std::unique_ptr<Socket>> sockets;
  std::vector<std::uint64_t> answering;  // lines with something to say
  std::deque<std::uint64_t> telling;     // with events that may wait
  std::uint64_t next_id = 1;
  HostTime next_look;
  bool is_handed_over = false;  // the event thread serves `telling` until it is empty
  std::condition_variable_any handed_over;
  std::jthread event_thread;  // starts when first needed, and ends before the other members
};

bool GrpcServer::Impl::Socket::send_some() {
  const ssize_t sent =
      ::send(descriptor, out.data() + out_at, out.size() - out_at, MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent > 0) out_at += static_cast<std::size_t>(sent);
  return sent >= 0;
}

// False = nothing more to be sent now.
bool GrpcServer::Impl::gather(Socket& socket) {
  if (socket.out_at < socket.out.size()) return true;
  socket.out.clear();
  socket.out_at = 0;
  while (socket.out.size() < kWriteSize) {
    const std::string_view bytes = socket.connection->next_bytes();
    if (bytes.empty()) break;
    socket.out += bytes;
  }
  return !socket.out.empty();
}

void GrpcServer::Impl::mark(std::uint64_t id, Socket& socket) {
  if (!std::exchange(socket.has_answers, true)) answering.push_back(id);
}

void GrpcServer::Impl::schedule_output(const GrpcCall::Place& place, bool may_wait) {
  const auto found = sockets.find(place.connection);
  if (found == sockets.end()) return;
  Socket& socket = *found->second;
  socket.connection->on_output(place.stream);
  if (!may_wait) return mark(place.connection, socket);
  if (!std::exchange(socket.has_events, true)) telling.push_back(place.connection);
}

GrpcServer::Impl::SocketState GrpcServer::Impl::read(Socket& socket, HostTime now) {
  const ssize_t size = ::recv(socket.descriptor, buffer.data(), buffer.size(), MSG_DONTWAIT);
  if (size == 0) return SocketState::Ends;
  if (size < 0) return errno == EAGAIN || errno == EINTR ? SocketState::Lives : SocketState::Ends;
  const bool is_good =
      socket.connection->receive({buffer.data(), static_cast<std::size_t>(size)}, now);
  return is_good ? SocketState::Lives : SocketState::Ends;
}

GrpcServer::Impl::SocketState GrpcServer::Impl::write(Socket& socket, std::uint64_t id) {
  socket.await_event_thread();
  const bool was_stuck = std::exchange(socket.is_stuck, false);
  while (!socket.is_stuck && gather(socket)) {
    if (socket.send_some() || errno == EINTR) continue;
    if (errno != EAGAIN) return SocketState::Ends;
    socket.is_stuck = true;
  }
  if (socket.is_stuck != was_stuck) poller.watch_output(socket.descriptor, id, socket.is_stuck);
  return !socket.is_stuck && socket.connection->is_over() ? SocketState::Ends : SocketState::Lives;
}

void GrpcServer::Impl::write_one(std::uint64_t id) {
  const auto found = sockets.find(id);
  if (found == sockets.end()) return;
  found->second->has_answers = found->second->has_events = false;
  if (write(*found->second, id) == SocketState::Ends) sockets.erase(found);
}

void GrpcServer::Impl::write_answers() {
  for (const std::uint64_t id : std::exchange(answering, {})) write_one(id);
}

void GrpcServer::Impl::write_events() {
  for (; !telling.empty(); telling.pop_front()) write_one(telling.front());
}

// Sending an event costs more than simulating it, so another thread sends while the world goes on.
void GrpcServer::Impl::hand_over_many_events() {
  if (is_handed_over || telling.size() <= kFewSockets) return;
  is_handed_over = true;
  if (!event_thread.joinable()) {
    event_thread = std::jthread([this](const std::stop_token& stop) { send_events_until(stop); });
  }
  handed_over.notify_one();
}

void GrpcServer::Impl::send_events_until(const std::stop_token& stop) {
  std::unique_lock lock(mutex);
  while (handed_over.wait(lock, stop, [this] { return is_handed_over; })) {
    const auto first = telling.empty() ? sockets.end() : sockets.find(telling.front());
    const HostTime due = first == sockets.end() ? HostTime() : first->second->next_events;
    if (due > Clock::now()) handed_over.wait_until(lock, due);
    send_batch(lock);
    is_handed_over = !telling.empty();
  }
}

// Releases `lock` for the system calls. Events that arrive meanwhile share their connection's next write.
void GrpcServer::Impl::send_batch(std::unique_lock<std::mutex>& lock) {
  std::vector<std::pair<std::uint64_t, Socket*>> batch;
  for (; batch.size() < kSocketsPerBatch && !telling.empty(); telling.pop_front()) {
    const auto found = sockets.find(telling.front());
    if (found == sockets.end()) continue;
    Socket& socket = *found->second;
    if (!std::exchange(socket.has_events, false) || !gather(socket)) continue;
    socket.lent_under = &sending;
    socket.next_events = Clock::now() + kEventInterval;
    batch.emplace_back(found->first, &socket);
  }
  {
    const std::scoped_lock lent(sending);
    lock.unlock();
    for (const auto& [id, socket] : batch) (void)socket->send_some();
  }
  lock.lock();
  for (const auto& [id, socket] : batch) {
    if (!sockets.contains(id)) continue;
    socket->lent_under = nullptr;
    // The rest of a long message, a full socket and an error take the usual path.
    if (!socket->has_events || socket->out_at < socket->out.size()) write_one(id);
  }
}

// Ends the calls whose deadline has passed.
void GrpcServer::Impl::end_late_calls(HostTime now) {
  while (!state.deadlines.empty() && state.deadlines.begin()->first <= now) {
    GrpcCall& call = *state.deadlines.begin()->second;
    const GrpcCall::Place place = call.place();
    call.on_deadline();
    schedule_output(place);
  }
}

void GrpcServer::Impl::end_silent(HostTime now) {
  if (now < next_look) return;
  next_look = now + kLookEvery;
  std::erase_if(sockets,
                [&](const auto& entry) { return entry.second->connection->has_timed_out(now); });
  for (auto& [id, socket] : sockets) mark(id, *socket);
}

// Waits for I/O, but no longer than until the next call deadline or the next check for idle connections.
std::span<const platform::Poller::Ready> GrpcServer::Impl::wait(Nanos timeout) {
  auto longest = std::chrono::nanoseconds(timeout.value());
  {
    const std::scoped_lock lock(mutex);
    const auto now = Clock::now();
    const auto until =
        state.deadlines.empty() ? next_look : std::min(next_look, state.deadlines.begin()->first);
    if (!telling.empty() && !is_handed_over) {
      longest = std::chrono::nanoseconds(0);
    } else if (!sockets.empty() || !state.deadlines.empty()) {
      longest =
          std::clamp<std::chrono::nanoseconds>(until - now, std::chrono::nanoseconds(0), longest);
    }
  }
  const auto millis = std::chrono::ceil<std::chrono::milliseconds>(longest).count();
  return poller.wait(static_cast<int>(millis));
}

GrpcServer::GrpcServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

GrpcServer::~GrpcServer() = default;

Result<std::unique_ptr<GrpcServer>> GrpcServer::start(const GrpcOptions& options,
                                                      Mailbox<Incoming>& to) {
  auto impl = std::make_unique<Impl>(options, to);
  if (!impl->poller.is_open())
    return fail(Errc::Unavailable, "cannot create the file descriptors for the gRPC server");
  return std::unique_ptr<GrpcServer>(new GrpcServer(std::move(impl)));
}

template <class Connection, class... More>
void GrpcServer::Impl::adopt(int descriptor, std::uint32_t member, More&&... more) {
  const std::scoped_lock lock(mutex);
  const std::uint64_t id = next_id++;
  auto connection = std::make_unique<Connection>(state, member, id, std::forward<More>(more)...);
  sockets.emplace(id, std::make_unique<Socket>(poller, descriptor, member, std::move(connection)));
  poller.add(descriptor, id);
}

void GrpcServer::adopt(int descriptor, std::uint32_t member, const std::string& user) {
  impl_->adopt<GrpcConnection>(descriptor, member, user);
}

void GrpcServer::adopt_json(int descriptor, std::uint32_t member, bool is_secure) {
  impl_->adopt<JsonConnection>(descriptor, member, is_secure);
}

void GrpcServer::adopt_socket(int descriptor, std::uint32_t member, bool is_secure) {
  impl_->adopt<WebSocketConnection>(descriptor, member, is_secure);
}

void GrpcServer::poll(Nanos timeout) {
  impl_->polling = std::this_thread::get_id();
  const auto ready = impl_->wait(timeout);
  const HostTime now = Clock::now();
  const std::scoped_lock lock(impl_->mutex);
  for (const auto& [id, can_read] : ready) {
    const auto found = impl_->sockets.find(id);
    if (found == impl_->sockets.end()) continue;
    if (can_read && impl_->read(*found->second, now) == Impl::SocketState::Ends) {
      impl_->sockets.erase(found);
      continue;
    }
    impl_->mark(id, *found->second);
  }
  impl_->end_late_calls(now);
  impl_->end_silent(now);
  impl_->write_answers();
  impl_->hand_over_many_events();
  if (!impl_->is_handed_over) impl_->write_events();
}

void GrpcServer::wake() {
  if (impl_->polling == std::this_thread::get_id()) return;
  impl_->poller.wake();
}

bool GrpcServer::deliver(const RpcResponse& response) {
  const std::scoped_lock lock(impl_->mutex);
  const auto found = impl_->state.waiting.find(response.call_id);
  if (found == impl_->state.waiting.end()) return false;
  GrpcCall& call = *found->second;
  call.respond(response);
  impl_->schedule_output(call.place(), response.may_wait);
  return true;
}

void GrpcServer::flush() {
  const std::scoped_lock lock(impl_->mutex);
  impl_->write_answers();
  impl_->write_events();
}

void GrpcServer::flush_answers() {
  const std::scoped_lock lock(impl_->mutex);
  impl_->write_answers();
  impl_->hand_over_many_events();
}

void GrpcServer::end_leaderless(std::uint32_t member) {
  const std::scoped_lock lock(impl_->mutex);
  for (auto& [id, socket] : impl_->sockets) {
    if (socket->member != member) continue;
    socket->connection->end_leaderless();
    impl_->mark(id, *socket);
  }
  impl_->write_answers();
}

void GrpcServer::mark_learner(std::uint32_t member, bool is_learner) {
  const std::scoped_lock lock(impl_->mutex);
  if (is_learner) {
    impl_->state.learners.insert(member);
  } else {
    impl_->state.learners.erase(member);
  }
}

ServerMetrics GrpcServer::metrics(std::uint32_t member) {
  const std::scoped_lock lock(impl_->mutex);
  return impl_->state.metrics[member];
}

void GrpcServer::fail_calls(const Error& error) {
  const std::scoped_lock lock(impl_->mutex);
  const std::map<CallId, GrpcCall*> waiting = impl_->state.waiting;
  for (const auto& [call_id, call] : waiting) {
    call->respond({.call_id = call_id, .message = {}, .error = error, .is_last = true});
    impl_->schedule_output(call->place());
  }
  impl_->write_answers();
}

void GrpcServer::close(std::uint32_t member) {
  const std::scoped_lock lock(impl_->mutex);
  for (auto& [id, socket] : impl_->sockets) {
    if (socket->member != member) continue;
    socket->connection->go_away();
    (void)impl_->write(*socket, id);
  }
  std::erase_if(impl_->sockets, [&](const auto& entry) { return entry.second->member == member; });
  impl_->state.metrics.erase(member);
}

}  // namespace orrery::net
