// PeerConnection is the non-blocking socket underlying an incoming or outgoing peer connection. Output that cannot be
// sent immediately is buffered until the socket is writable.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "platform/file_descriptor.h"
#include "serve/peer/peer_context.h"
#include "serve/tls/tls_stream.h"

namespace orrery::net {

class PeerConnection {
 public:
  // Takes ownership of the descriptor, which is negative if the socket does not exist yet.
  explicit PeerConnection(int descriptor, std::unique_ptr<TlsStream> tls = nullptr)
      : socket_(descriptor), tls_(std::move(tls)), last_received_at_(PeerClock::now()) {}
  virtual ~PeerConnection() = default;

  int descriptor() const { return socket_.number(); }
  // Returns the poll() events to wait for. 0 means that it does not wait for the socket and must be served again soon.
  virtual short events() const;
  // Returns false when the connection has ended.
  virtual bool serve(short happened, PeerClock::time_point now);
  void end() { is_over_ = true; }
  bool is_over() const { return is_over_; }
  std::size_t waiting() const { return to_go_.size() - gone_; }
  // Null for a plaintext connection.
  const TlsStream* tls() const { return tls_.get(); }

 protected:
  // Sends as much as the socket accepts, and buffers the rest.
  void say(std::string_view data);
  // Handles newly received bytes. Returns false when the connection has ended.
  virtual bool receive() = 0;
  // Called when the peer has closed the connection.
  virtual void on_end() {}
  void set_socket(platform::Descriptor socket) { socket_ = std::move(socket); }
  void set_tls(std::unique_ptr<TlsStream> tls) { tls_ = std::move(tls); }
  PeerClock::time_point last_received_at() const { return last_received_at_; }

  std::string come_;  // bytes received but not yet consumed

 private:
  ssize_t send_now(std::string_view data);
  bool read(PeerClock::time_point now);
  void flush();

  platform::Descriptor socket_;
  std::unique_ptr<TlsStream> tls_;  // destroyed before the socket, which it needs to shut down
  std::string to_go_;
  std::size_t gone_ = 0;  // bytes of to_go_ already sent
  PeerClock::time_point last_received_at_;
  bool is_over_ = false;
};

}  // namespace orrery::net
