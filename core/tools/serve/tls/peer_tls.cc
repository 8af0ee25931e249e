#include "serve/tls/peer_tls.h"

#include <algorithm>
#include <utility>

#include <openssl/x509.h>

#include "base/text.h"
#include "serve/tls/tls_context.h"

namespace orrery::net {

namespace {

bool is_allowed(X509* certificate, const TlsOptions& options) {
  const auto names = split_list(options.allowed_names);
  if (!names.empty()) return std::ranges::find(names, common_name(certificate)) != names.end();
  return options.allowed_hostnames.empty() || is_for_one_of(certificate, options.allowed_hostnames);
}

// OpenSSL calls this for each certificate in the chain, the peer's own last. A peer that is rejected here is
// notified.
int verify_certificate(int is_good, X509_STORE_CTX* chain) {
  if (is_good != 1 || ::X509_STORE_CTX_get_error_depth(chain) != 0) return is_good;
  const auto* ssl = static_cast<const SSL*>(
      ::X509_STORE_CTX_get_ex_data(chain, ::SSL_get_ex_data_X509_STORE_CTX_idx()));
  const auto* options =
      static_cast<const TlsOptions*>(::SSL_CTX_get_ex_data(::SSL_get_SSL_CTX(ssl), 0));
  if (is_allowed(::X509_STORE_CTX_get_current_cert(chain), *options)) return 1;
  ::X509_STORE_CTX_set_error(chain, X509_V_ERR_CERT_REJECTED);
  return 0;
}

}  // namespace

PeerTls::PeerTls(PeerTlsOptions options) : options_(std::move(options)) {
  called_.options = options_.own;
  calling_.options = options_.own;
  if (options_.client_cert_file.empty()) return;
  calling_.options.cert_file = options_.client_cert_file;
  calling_.options.key_file = options_.client_key_file;
  calling_.options.flags += "client-";
}

// Reloads the certificate files if they have changed. If the new ones are invalid, the previous context is kept.
Result<void> PeerTls::renew(Kept& kept) {
  std::string now = state_of_files(kept.options);
  if (kept.context != nullptr && now == kept.files) return {};
  auto made =
      &kept == &called_ ? tls_context_of(kept.options) : tls_calling_context_of(kept.options);
  if (!made) return fail(made.error());
  SSL_CTX* context = made->get();
  ::SSL_CTX_set_ex_data(context, 0, &kept.options);
  const int mode = options_.is_self_made ? SSL_VERIFY_NONE : ::SSL_CTX_get_verify_mode(context);
  ::SSL_CTX_set_verify(context, mode, verify_certificate);
  kept.context = std::move(*made);
  kept.files = std::move(now);
  return {};
}

Result<std::shared_ptr<PeerTls>> PeerTls::open(const PeerTlsOptions& options) {
  std::shared_ptr<PeerTls> out(new PeerTls(options));
  if (options.own.empty()) return out;
  auto made = out->renew(out->called_);
  if (made) made = out->renew(out->calling_);
  if (!made) return fail(made.error());
  return out;
}

std::unique_ptr<TlsStream> PeerTls::answer(int descriptor) {
  if (!options_.own.empty()) (void)renew(called_);
  if (called_.context == nullptr) return nullptr;
  const TlsStream::Side side{.is_server = true,
                             .checks_address = !options_.skips_address_check,
                             .crl_file = options_.own.client_crl_file};
  return std::make_unique<TlsStream>(called_.context.get(), descriptor, side);
}

std::unique_ptr<TlsStream> PeerTls::call(int descriptor, const std::string& host) {
  (void)renew(calling_);
  if (calling_.context == nullptr) return nullptr;
  const TlsStream::Side side{.host = options_.is_self_made ? std::string() : host};
  return std::make_unique<TlsStream>(calling_.context.get(), descriptor, side);
}

}  // namespace orrery::net
