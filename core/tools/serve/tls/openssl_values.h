// Provides owning smart pointers for OpenSSL objects.
#pragma once

#include <memory>
#include <string>

#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

namespace orrery::net {

template <auto kFree>
struct OpenSslDeleter {
  template <class T>
  void operator()(T* held) const {
    kFree(held);
  }
};

using Bio = std::unique_ptr<BIO, OpenSslDeleter<::BIO_free>>;
using Pkey = std::unique_ptr<EVP_PKEY, OpenSslDeleter<::EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, OpenSslDeleter<::X509_free>>;
using TlsContext = std::unique_ptr<SSL_CTX, OpenSslDeleter<::SSL_CTX_free>>;

// Returns a BIO that reads `bytes`. requires: `bytes` outlives it
inline Bio bio_of(const std::string& bytes) {
  return Bio(::BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())));
}

}  // namespace orrery::net
