#include "serve/tls/tls_context.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <sys/stat.h>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include "base/text.h"
#include "platform/files.h"
#include "platform/system_layer.h"

namespace orrery::net {

namespace {

using RevocationList = std::unique_ptr<X509_CRL, OpenSslDeleter<::X509_CRL_free>>;

std::string tls_reason() {
  std::array<char, 256> buffer{};
  ::ERR_error_string_n(::ERR_get_error(), buffer.data(), buffer.size());
  ::ERR_clear_error();
  return buffer.data();
}

// gRPC clients offer only h2. Clients that also offer http/1.1, such as curl and Prometheus, want pages or JSON,
// which are served over HTTP/1.
int choose_protocol(SSL*, const unsigned char** out, unsigned char* size, const unsigned char* in,
                    unsigned int in_size, void*) {
  constexpr std::string_view kKnown = "\x08http/1.1\x02h2";
  unsigned char* chosen = nullptr;
  const int found =
      ::SSL_select_next_proto(&chosen, size, reinterpret_cast<const unsigned char*>(kKnown.data()),
                              static_cast<unsigned>(kKnown.size()), in, in_size);
  *out = chosen;
  return found == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

// "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,..." as OpenSSL calls them: "ECDHE-RSA-AES128-GCM-SHA256:...".
Result<std::string> cipher_list(const std::string& suites) {
  std::string out;
  std::size_t at = 0;
  while (at <= suites.size()) {
    const std::size_t comma = std::min(suites.find(',', at), suites.size());
    const std::string suite = suites.substr(at, comma - at);
    at = comma + 1;
    // Go's older names of these two lack the end.
    const std::string full = suite.ends_with("_CHACHA20_POLY1305") ? suite + "_SHA256" : suite;
    const std::string_view name = ::OPENSSL_cipher_name(full.c_str());
    if (name == "(NONE)") {
      return fail(Errc::InvalidArgument,
                  text("unexpected TLS cipher suite {}", orrery::quoted(suite)));
    }
    out += out.empty() ? "" : ":";
    out += name;
  }
  return out;
}

// As in Go, any certificate in the file may end a chain.
Result<void> trust(SSL_CTX* context, const TlsOptions& options) {
  ::X509_VERIFY_PARAM_set_flags(::SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
  if (options.trusted_ca_file.empty()) {
    ::SSL_CTX_set_default_verify_paths(context);
  } else if (::SSL_CTX_load_verify_file(context, options.trusted_ca_file.c_str()) != 1) {
    return fail(Errc::InvalidArgument, text("{}trusted-ca-file {}: {}", options.flags,
                                            options.trusted_ca_file, tls_reason()));
  }
  return {};
}

// Client certificate authentication requires a certificate. Without a configured CA, the system's authorities are
// trusted.
Result<void> ask_for_certificates(SSL_CTX* context, const TlsOptions& options) {
  if (options.trusted_ca_file.empty() && !options.client_cert_auth) return {};
  ::SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  return trust(context, options);
}

// PEM or DER.
RevocationList read_list(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return nullptr;
  const Bio bio = bio_of(*bytes);
  RevocationList out(::PEM_read_bio_X509_CRL(bio.get(), nullptr, nullptr, nullptr));
  if (out == nullptr) {
    const auto* at = reinterpret_cast<const unsigned char*>(bytes->data());
    out.reset(::d2i_X509_CRL(nullptr, &at, static_cast<long>(bytes->size())));
  }
  ::ERR_clear_error();
  return out;
}

// Matches by serial number only, regardless of the issuer.
bool lists(const X509_CRL* list, const X509* certificate) {
  const STACK_OF(X509_REVOKED)* all = ::X509_CRL_get_REVOKED(const_cast<X509_CRL*>(list));
  const ASN1_INTEGER* number = ::X509_get0_serialNumber(certificate);
  for (int at = 0; at < sk_X509_REVOKED_num(all); ++at) {
    const X509_REVOKED* one = sk_X509_REVOKED_value(all, at);
    if (::ASN1_INTEGER_cmp(::X509_REVOKED_get0_serialNumber(one), number) == 0) return true;
  }
  return false;
}

// Creates a context with the restrictions that clients and servers share, apart from certificates.
Result<TlsContext> limited_context(const SSL_METHOD* method, const TlsOptions& options) {
  TlsContext context(::SSL_CTX_new(method));
  if (context == nullptr) return fail(Errc::InvalidArgument, "TLS: " + tls_reason());
  const bool only_new = options.min_version == "TLS1.3";
  ::SSL_CTX_set_min_proto_version(context.get(), only_new ? TLS1_3_VERSION : TLS1_2_VERSION);
  if (options.max_version == "TLS1.2") {
    ::SSL_CTX_set_max_proto_version(context.get(), TLS1_2_VERSION);
  }
  ::SSL_CTX_set_mode(context.get(),
                     SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  if (!options.cipher_suites.empty()) {
    const auto ciphers = cipher_list(options.cipher_suites);
    if (!ciphers) return fail(ciphers.error());
    if (::SSL_CTX_set_cipher_list(context.get(), ciphers->c_str()) != 1) {
      return fail(Errc::InvalidArgument, text("--cipher-suites: {}", tls_reason()));
    }
  }
  return context;
}

Result<void> show_certificate(SSL_CTX* context, const TlsOptions& options) {
  if (::SSL_CTX_use_certificate_chain_file(context, options.cert_file.c_str()) != 1) {
    return fail(Errc::InvalidArgument,
                text("{}cert-file {}: {}", options.flags, options.cert_file, tls_reason()));
  }
  const bool has_key =
      ::SSL_CTX_use_PrivateKey_file(context, options.key_file.c_str(), SSL_FILETYPE_PEM) == 1;
  if (!has_key || ::SSL_CTX_check_private_key(context) != 1) {
    return fail(Errc::InvalidArgument,
                text("{}key-file {}: {}", options.flags, options.key_file, tls_reason()));
  }
  return {};
}

}  // namespace

Result<TlsContext> tls_context_of(const TlsOptions& options) {
  auto context = limited_context(::TLS_server_method(), options);
  if (!context) return context;
  ::SSL_CTX_set_alpn_select_cb(context->get(), choose_protocol, nullptr);
  if (const auto shown = show_certificate(context->get(), options); !shown) {
    return fail(shown.error());
  }
  const auto configured = ask_for_certificates(context->get(), options);
  if (!configured) return fail(configured.error());
  return context;
}

Result<TlsContext> tls_calling_context_of(const TlsOptions& options) {
  auto context = limited_context(::TLS_client_method(), options);
  if (!context) return context;
  const auto shown = options.empty() ? Result<void>() : show_certificate(context->get(), options);
  if (!shown) return fail(shown.error());
  ::SSL_CTX_set_verify(context->get(), SSL_VERIFY_PEER, nullptr);
  if (const auto trusted = trust(context->get(), options); !trusted) return fail(trusted.error());
  return context;
}

bool is_revoked(SSL* ssl, const std::string& crl_file) {
  const Certificate shown(::SSL_get1_peer_certificate(ssl));
  if (crl_file.empty() || shown == nullptr) return false;
  const RevocationList list = read_list(crl_file);
  if (list == nullptr || lists(list.get(), shown.get())) return true;
  const STACK_OF(X509)* chain = ::SSL_get_peer_cert_chain(ssl);
  for (int at = 0; at < sk_X509_num(chain); ++at) {
    if (lists(list.get(), sk_X509_value(chain, at))) return true;
  }
  return false;
}

bool is_for_one_of(X509* certificate, const std::string& hostnames) {
  return std::ranges::any_of(split_list(hostnames), [&](const std::string& name) {
    return ::X509_check_host(certificate, name.c_str(), name.size(), 0, nullptr) == 1 ||
           ::X509_check_ip_asc(certificate, name.c_str(), 0) == 1;
  });
}

std::string common_name(const X509* certificate) {
  std::array<char, 256> name{};
  const int size = ::X509_NAME_get_text_by_NID(::X509_get_subject_name(certificate), NID_commonName,
                                               name.data(), static_cast<int>(name.size()));
  return size <= 0 ? std::string() : std::string(name.data(), static_cast<std::size_t>(size));
}

std::string state_of_files(const TlsOptions& options) {
  std::string out;
  for (const std::string& file : {options.cert_file, options.key_file, options.trusted_ca_file}) {
    struct stat facts = {};
    if (file.empty() || ::stat(file.c_str(), &facts) != 0) continue;
    const std::timespec modified = platform::modification_time(facts);
    out += text("{} {}.{} {};", facts.st_ino, modified.tv_sec, modified.tv_nsec, facts.st_size);
  }
  return out;
}

}  // namespace orrery::net
