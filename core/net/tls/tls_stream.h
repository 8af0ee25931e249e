// TlsStream is one side of a TLS connection on a non-blocking socket, driven by the caller's poll loop. The handshake
// starts at the first read or write, and no data passes until it succeeds.
//   from: etcd client/pkg/transport/listener_tls.go (acceptLoop: handshake, then the address, then the list)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <sys/types.h>

#include "net/tls/address_check.h"

struct ssl_ctx_st;  // OpenSSL's SSL_CTX
struct ssl_st;      // and its SSL

namespace orrery::net {

class TlsStream {
 public:
  struct Side {
    bool is_called = false;  // else it calls
    // Client side: the host that the server's certificate must name; empty accepts any.
    std::string host = {};
    // Server side: the client's certificate must name the address that it connects from.
    bool checks_address = false;
    std::string crl_file = {};  // likewise: it must not be on this list; empty = there is none
  };

  // The socket stays its owner's.
  TlsStream(ssl_ctx_st* context, int descriptor, const Side& side);
  ~TlsStream();
  TlsStream(const TlsStream&) = delete;
  TlsStream& operator=(const TlsStream&) = delete;

  // As recv() and send() have it: 0 = the other side has ended; below 0 = nothing now (errno is EAGAIN), or ever.
  ssize_t receive(char* to, std::size_t size);
  ssize_t send(std::string_view words);
  // What it waits for, as poll() has it. 0 = for nothing of the socket's: it is to be looked at again soon.
  short events(bool has_words) const;
  // Do both sides know who they are?
  bool is_open() const { return state_ == State::Open; }
  // Whom the other side's certificate names; none = it has shown none.
  std::optional<std::string> name() const;
  // What has gone wrong, in Go's words; empty = nothing.
  const std::string& why() const { return why_; }
  // Of the other side, "127.0.0.1:4001".
  std::string address() const { return host_ + ":" + port_; }

 private:
  enum class State : std::uint8_t { Greeting, Checking, Open, Failed };

  void find_other_side(int descriptor);
  void greet();
  void check();
  // True = bytes may pass.
  bool is_ready();
  // What a call that has moved nothing comes to.
  ssize_t outcome(int result);
  void fail(const std::string& reason);

  ssl_st* ssl_;
  Side side_;
  std::string host_;  // of the other side: "127.0.0.1", also where it came to an IPv6 address
  std::string port_;
  State state_ = State::Greeting;
  bool wants_to_write_ = false;
  std::optional<AddressCheck> address_check_;
  std::string why_;
};

}  // namespace orrery::net
