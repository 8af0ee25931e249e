#include "serve/tls/tls_stream.h"

#include <algorithm>
#include <array>
#include <netdb.h>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "base/text.h"
#include "serve/api/go_formatting.h"
#include "serve/tls/openssl_values.h"
#include "serve/tls/tls_context.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

constexpr std::size_t kRecord = 16'384;  // the most that goes out as one

// -- a BIO for the socket. OpenSSL's own socket BIO would raise SIGPIPE if the peer has closed the connection.

int socket_of(BIO* bio) {
  return static_cast<int>(reinterpret_cast<std::intptr_t>(::BIO_get_data(bio)));
}

int write_socket(BIO* bio, const char* bytes, int size) {
  BIO_clear_retry_flags(bio);
  const ssize_t gone =
      ::send(socket_of(bio), bytes, static_cast<std::size_t>(size), MSG_NOSIGNAL | MSG_DONTWAIT);
  if (comes_later(gone)) BIO_set_retry_write(bio);
  return static_cast<int>(gone);
}

int read_socket(BIO* bio, char* bytes, int size) {
  BIO_clear_retry_flags(bio);
  const ssize_t got = ::recv(socket_of(bio), bytes, static_cast<std::size_t>(size), MSG_DONTWAIT);
  if (comes_later(got)) BIO_set_retry_read(bio);
  return static_cast<int>(got);
}

long control_socket(BIO* /*bio*/, int what, long /*number*/, void* /*more*/) {
  return what == BIO_CTRL_FLUSH ? 1 : 0;
}

const BIO_METHOD* socket_method() {
  static const BIO_METHOD* const shared_method = [] {
    BIO_METHOD* out = ::BIO_meth_new(::BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "quiet socket");
    ::BIO_meth_set_write(out, write_socket);
    ::BIO_meth_set_read(out, read_socket);
    ::BIO_meth_set_ctrl(out, control_socket);
    return out;
  }();
  return shared_method;
}

void attach_socket(SSL* ssl, int descriptor) {
  BIO* bio = ::BIO_new(socket_method());
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the pointer only carries the descriptor and is never dereferenced
  ::BIO_set_data(bio, reinterpret_cast<void*>(static_cast<std::intptr_t>(descriptor)));
  ::BIO_set_init(bio, 1);
  ::SSL_set_bio(ssl, bio, bio);
}

// Only a certificate for this host is believed.
void expect_host(SSL* ssl, std::string host) {
  X509_VERIFY_PARAM* rules = ::SSL_get0_param(ssl);
  ::X509_VERIFY_PARAM_set_hostflags(rules, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
  if (::X509_VERIFY_PARAM_set1_ip_asc(rules, host.c_str()) == 1) return;
  ::ERR_clear_error();
  ::X509_VERIFY_PARAM_set1_host(rules, host.c_str(), host.size());
  ::SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data());
}

// Describes why the last OpenSSL call failed, in Go's wording. An alert from the peer takes precedence.
std::string why_failed(const SSL* ssl) {
  const unsigned long error = ::ERR_peek_last_error();
  const int alert = ERR_GET_REASON(error) - SSL_AD_REASON_OFFSET;
  if (error != 0 && alert > 0) {
    return std::string("remote error: tls: ") + ::SSL_alert_desc_string_long(alert);
  }
  const long verified = ::SSL_get_verify_result(ssl);
  if (verified == X509_V_ERR_CERT_REJECTED) return "client certificate authentication failed";
  if (verified != X509_V_OK && ::SSL_get_verify_mode(ssl) != SSL_VERIFY_NONE) {
    return std::string("tls: failed to verify certificate: x509: ") +
           ::X509_verify_cert_error_string(verified);
  }
  const char* reason = ::ERR_reason_error_string(error);
  if (reason != nullptr) return std::string("tls: ") + reason;
  return errno == 0 ? "EOF" : go_error(errno);
}

}  // namespace

void TlsStream::find_other_side(int descriptor) {
  sockaddr_storage other{};
  socklen_t size = sizeof other;
  auto* any = reinterpret_cast<sockaddr*>(&other);
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{};
  if (::getpeername(descriptor, any, &size) != 0 ||
      ::getnameinfo(any, size, host.data(), host.size(), port.data(), port.size(),
                    NI_NUMERICHOST | NI_NUMERICSERV) != 0) {
    return;
  }
  const std::string_view address = host.data();
  constexpr std::string_view kMapped = "::ffff:";
  host_ = address.starts_with(kMapped) ? address.substr(kMapped.size()) : address;
  port_ = port.data();
}

void TlsStream::fail(const std::string& reason) {
  // A server keeps no reason once the connection is open, because most such failures are clients that just leave.
  if (state_ != State::Open || !side_.is_server) why_ = reason;
  state_ = State::Failed;
}

ssize_t TlsStream::outcome(int result) {
  const int error = ::SSL_get_error(ssl_, result);
  wants_to_write_ = error == SSL_ERROR_WANT_WRITE;
  const bool is_later = wants_to_write_ || error == SSL_ERROR_WANT_READ;
  if (!is_later && error != SSL_ERROR_ZERO_RETURN) fail(why_failed(ssl_));
  ::ERR_clear_error();
  if (error == SSL_ERROR_ZERO_RETURN) return 0;
  errno = is_later ? EAGAIN : ECONNABORTED;
  return -1;
}

void TlsStream::greet() {
  errno = 0;
  const int greeted = ::SSL_do_handshake(ssl_);
  if (greeted != 1) {
    if (outcome(greeted) == 0) fail("EOF");
    return;
  }
  wants_to_write_ = false;
  state_ = State::Checking;
  const Certificate shown(::SSL_get1_peer_certificate(ssl_));
  if (side_.checks_address && shown != nullptr) {
    address_check_.emplace(shown.get(), host_);
  }
}

void TlsStream::check() {
  const std::optional<bool> is_named = address_check_ ? address_check_->verdict() : true;
  if (!is_named) return;
  if (!*is_named) {
    fail(text("tls: {} does not match any name in the certificate", quoted(host_)));
  } else if (is_revoked(ssl_, side_.crl_file)) {
    fail("transport: certificate revoked");
  } else {
    state_ = State::Open;
  }
}

bool TlsStream::is_ready() {
  if (state_ == State::Greeting) greet();
  if (state_ == State::Checking) check();
  errno = state_ == State::Failed ? ECONNABORTED : EAGAIN;
  return state_ == State::Open;
}

TlsStream::TlsStream(SSL_CTX* context, int descriptor, const Side& side)
    : ssl_(::SSL_new(context)), side_(side) {
  find_other_side(descriptor);
  attach_socket(ssl_, descriptor);
  if (side.is_server) {
    ::SSL_set_accept_state(ssl_);
  } else {
    ::SSL_set_connect_state(ssl_);
    if (!side.host.empty()) expect_host(ssl_, side.host);
  }
}

// Closes the TLS session cleanly, so that the peer knows that the data was not truncated.
TlsStream::~TlsStream() {
  if (state_ == State::Open) (void)::SSL_shutdown(ssl_);
  ::SSL_free(ssl_);
  ::ERR_clear_error();
}

ssize_t TlsStream::receive(char* to, std::size_t size) {
  if (!is_ready()) return -1;
  errno = 0;
  const int got = ::SSL_read(ssl_, to, static_cast<int>(size));
  return got > 0 ? got : outcome(got);
}

ssize_t TlsStream::send(std::string_view data) {
  if (!is_ready()) return -1;
  errno = 0;
  const int size = static_cast<int>(std::min(data.size(), kRecord));
  const int gone = ::SSL_write(ssl_, data.data(), size);
  return gone > 0 ? gone : outcome(gone);
}

short TlsStream::events(bool has_output) const {
  if (state_ == State::Checking) return 0;
  const bool writes = wants_to_write_ || (has_output && state_ == State::Open);
  return static_cast<short>(POLLIN | (writes ? POLLOUT : 0));
}

std::optional<std::string> TlsStream::name() const {
  const Certificate shown(::SSL_get1_peer_certificate(ssl_));
  return shown == nullptr ? std::nullopt : std::optional(common_name(shown.get()));
}

}  // namespace orrery::net
