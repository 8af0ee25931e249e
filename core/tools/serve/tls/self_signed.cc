#include "serve/tls/self_signed.h"

#include <memory>
#include <system_error>
#include <utility>

#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "serve/tls/openssl_values.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

constexpr long kYear = 365L * 24 * 3'600;  // units: seconds
constexpr int kNumberBits = 128;

using Extension = std::unique_ptr<X509_EXTENSION, OpenSslDeleter<::X509_EXTENSION_free>>;
using Number = std::unique_ptr<BIGNUM, OpenSslDeleter<::BN_free>>;

bool extend(X509* certificate, int kind, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, certificate, certificate, nullptr, nullptr, 0);
  const Extension extension(::X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()));
  return extension != nullptr && ::X509_add_ext(certificate, extension.get(), -1) == 1;
}

bool give_number(X509* certificate) {
  const Number random(::BN_new());
  return ::BN_rand(random.get(), kNumberBits, BN_RAND_TOP_ANY, BN_RAND_BOTTOM_ANY) == 1 &&
         ::BN_to_ASN1_INTEGER(random.get(), ::X509_get_serialNumber(certificate)) != nullptr;
}

// Creates a self-signed certificate. Returns null if OpenSSL fails.
Certificate certificate_of(EVP_PKEY* key, const std::vector<std::string>& hosts,
                           std::uint32_t years) {
  Certificate out(::X509_new());
  X509_NAME* name = ::X509_get_subject_name(out.get());
  std::string names;
  for (const std::string& host : hosts) {
    names += text("{}{}:{}", names.empty() ? "" : ",", is_ip_address(host) ? "IP" : "DNS", host);
  }
  const auto* organisation = reinterpret_cast<const unsigned char*>("etcd");
  const bool made =
      ::X509_set_version(out.get(), X509_VERSION_3) == 1 && give_number(out.get()) &&
      ::X509_gmtime_adj(::X509_getm_notBefore(out.get()), 0) != nullptr &&
      ::X509_gmtime_adj(::X509_getm_notAfter(out.get()), kYear * years) != nullptr &&
      ::X509_NAME_add_entry_by_txt(name, "O", MBSTRING_ASC, organisation, -1, -1, 0) == 1 &&
      ::X509_set_issuer_name(out.get(), name) == 1 && ::X509_set_pubkey(out.get(), key) == 1 &&
      extend(out.get(), NID_key_usage, "critical,digitalSignature,keyEncipherment") &&
      extend(out.get(), NID_ext_key_usage, "serverAuth") &&
      extend(out.get(), NID_basic_constraints, "critical,CA:FALSE") &&
      (names.empty() || extend(out.get(), NID_subject_alt_name, names)) &&
      ::X509_sign(out.get(), key, ::EVP_sha512()) > 0;
  return made ? std::move(out) : nullptr;
}

std::string written(const Bio& bio) {
  char* bytes = nullptr;
  const long size = ::BIO_get_mem_data(bio.get(), &bytes);
  return {bytes, static_cast<std::size_t>(size)};
}

}  // namespace

Result<SelfSigned> self_signed(const std::string& folder, const std::vector<std::string>& hosts,
                               std::uint32_t years) {
  SelfSigned out{.cert_file = folder + "/cert.pem", .key_file = folder + "/key.pem"};
  if (platform::file_exists(out.cert_file) && platform::file_exists(out.key_file)) return out;
  const platform::OwnedFolder fixtures(folder);
  const Pkey key(::EVP_EC_gen("P-521"));
  const Certificate certificate =
      key == nullptr ? nullptr : certificate_of(key.get(), hosts, years);
  const Bio shown(::BIO_new(::BIO_s_mem()));
  const Bio secret(::BIO_new(::BIO_s_mem()));
  const bool is_made = certificate != nullptr &&
                       ::PEM_write_bio_X509(shown.get(), certificate.get()) == 1 &&
                       ::PEM_write_bio_PrivateKey_traditional(secret.get(), key.get(), nullptr,
                                                              nullptr, 0, nullptr, nullptr) == 1;
  if (!is_made) {
    const char* why = ::ERR_reason_error_string(::ERR_get_error());
    ::ERR_clear_error();
    return fail(Errc::Unmapped, text("cannot create a self-signed certificate: {}",
                                     why == nullptr ? "unknown error" : why));
  }
  const auto kept = platform::write_own_file(out.key_file, written(secret), {.is_private = true});
  if (!kept) return fail(kept.error());
  const auto write_result = platform::write_own_file(out.cert_file, written(shown));
  if (!write_result) return fail(write_result.error());
  return out;
}

}  // namespace orrery::net
