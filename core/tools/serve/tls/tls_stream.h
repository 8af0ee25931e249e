// TlsStream is one side of a TLS connection on a non-blocking socket, driven by the caller's poll loop. The handshake
// starts at the first read or write, and no data passes until it succeeds.
//   from: etcd client/pkg/transport/listener_tls.go (acceptLoop: handshake, then the address, then the list)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <sys/types.h>

#include "serve/tls/address_check.h"

struct ssl_ctx_st;  // OpenSSL's SSL_CTX
struct ssl_st;      // OpenSSL's SSL

namespace orrery::net {

class TlsStream {
 public:
  struct Side {
    bool is_server = false;
    // Client side: the host that the server's certificate must name; empty accepts any.
    std::string host = {};
    // Server side: the client's certificate must name the address that it connects from.
    bool checks_address = false;
    std::string crl_file = {};  // the certificate revocation list; empty = none
  };

  // The caller keeps ownership of the descriptor.
  TlsStream(ssl_ctx_st* context, int descriptor, const Side& side);
  ~TlsStream();
  TlsStream(const TlsStream&) = delete;
  TlsStream& operator=(const TlsStream&) = delete;

  // These return what recv() and send() do: 0 if the peer has closed, and a negative number on an error or EAGAIN.
  ssize_t receive(char* to, std::size_t size);
  ssize_t send(std::string_view data);
  // Returns the poll() events to wait for. 0 means that it does not wait for the socket and must be served again soon.
  short events(bool has_output) const;
  // Reports whether the handshake and the certificate checks have succeeded.
  bool is_open() const { return state_ == State::Open; }
  // Returns the name in the peer's certificate, or nothing if it presented none.
  std::optional<std::string> name() const;
  // The error, worded as in Go, or an empty string.
  const std::string& why() const { return why_; }
  // The peer's address, such as "127.0.0.1:4001".
  std::string address() const { return host_ + ":" + port_; }

 private:
  enum class State : std::uint8_t { Greeting, Checking, Open, Failed };

  void find_other_side(int descriptor);
  void greet();
  void check();
  // Returns true once application data can be transferred.
  bool is_ready();
  // Translates the result of an OpenSSL call that transferred no bytes.
  ssize_t outcome(int result);
  void fail(const std::string& reason);

  ssl_st* ssl_;
  Side side_;
  std::string host_;  // the peer's host: "127.0.0.1", even on an IPv6 listener
  std::string port_;
  State state_ = State::Greeting;
  bool wants_to_write_ = false;
  std::optional<AddressCheck> address_check_;
  std::string why_;
};

}  // namespace orrery::net
