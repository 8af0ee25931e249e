#include "serve/peer/peer_connection.h"

#include <array>

#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

constexpr std::size_t kRead = 65'536;
constexpr int kReads = 16;  // before the others have their turn

}  // namespace

short PeerConnection::events() const {
  if (tls_ != nullptr) return tls_->events(waiting() > 0);
  return static_cast<short>(POLLIN | (waiting() == 0 ? 0 : POLLOUT));
}

ssize_t PeerConnection::send_now(std::string_view data) {
  if (tls_ != nullptr) return tls_->send(data);
  return ::send(descriptor(), data.data(), data.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
}

void PeerConnection::flush() {
  while (waiting() > 0) {
    const ssize_t gone = send_now(std::string_view(to_go_).substr(gone_));
    if (gone < 0 && errno == EINTR) continue;
    if (gone < 0 && errno != EAGAIN) is_over_ = true;
    if (gone <= 0) break;
    gone_ += static_cast<std::size_t>(gone);
  }
  // Drop the sent bytes only once they are half of the buffer, or a large snapshot would be moved after every write.
  if (gone_ < to_go_.size() / 2) return;
  to_go_.erase(0, gone_);
  gone_ = 0;
}

void PeerConnection::say(std::string_view data) {
  const bool is_free = waiting() == 0;
  to_go_ += data;
  if (is_free && socket_.is_open()) flush();
}

bool PeerConnection::read(PeerClock::time_point now) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): filled before it is read
  std::array<char, kRead> piece;
  for (int i = 0; i < kReads; ++i) {
    const ssize_t got = tls_ != nullptr
                            ? tls_->receive(piece.data(), piece.size())
                            : ::recv(descriptor(), piece.data(), piece.size(), MSG_DONTWAIT);
    if (comes_later(got)) return true;
    if (got <= 0) {
      on_end();
      return false;
    }
    last_received_at_ = now;
    come_.append(piece.data(), static_cast<std::size_t>(got));
    if (!receive()) return false;
    if (tls_ == nullptr && static_cast<std::size_t>(got) < piece.size()) return true;
  }
  return true;
}

bool PeerConnection::serve(short happened, PeerClock::time_point now) {
  if (is_over_) return false;
  // TLS may have to write before it can read, and the other way round.
  const bool is_tls_due = tls_ != nullptr && (happened != 0 || events() == 0);
  if (is_tls_due || (happened & POLLOUT) != 0) flush();
  const bool has_come = is_tls_due || (happened & (POLLIN | POLLHUP | POLLERR)) != 0;
  if (has_come && !read(now)) return false;
  return !is_over_;
}

}  // namespace orrery::net
