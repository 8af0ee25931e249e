#include "base/hashes/sha.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "base/digest.h"

namespace orrery {
namespace {

Bytes some_bytes(std::size_t size) {
  Bytes out;
  for (std::size_t i = 0; i < size; ++i) out += static_cast<char>(combine(size, i) & 0xffU);
  return out;
}

Bytes openssl(const EVP_MD* kind, BytesView bytes) {
  Bytes out(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  EVP_Digest(bytes.data(), bytes.size(), reinterpret_cast<unsigned char*>(out.data()), &size, kind,
             nullptr);
  return out.substr(0, size);
}

Bytes openssl_hmac(const Bytes& key, const Bytes& bytes) {
  Bytes out(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
       reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
       reinterpret_cast<unsigned char*>(out.data()), &size);
  return out.substr(0, size);
}

// Around each end of a block the filling takes another way.
TEST(Sha, MatchesOpenSslForEachLength) {
  for (std::size_t size = 0; size <= 260; ++size) {
    const Bytes bytes = some_bytes(size);

    EXPECT_EQ(sha1(bytes), openssl(EVP_sha1(), bytes)) << size;
    EXPECT_EQ(sha256(bytes), openssl(EVP_sha256(), bytes)) << size;
    EXPECT_EQ(hmac_sha256(bytes, "text"), openssl_hmac(bytes, "text")) << size;
  }
}

TEST(Sha, HashingInPiecesEqualsHashingAtOnce) {
  const Bytes bytes = some_bytes(1000);
  for (std::size_t piece = 1; piece <= 200; ++piece) {
    Sha256 hash;
    for (std::size_t at = 0; at < bytes.size(); at += piece) {
      hash.add(BytesView(bytes).substr(at, piece));
    }

    EXPECT_EQ(hash.result(), openssl(EVP_sha256(), bytes)) << piece;
  }
}

TEST(Sha, Sha1IdIsTheFirstEightBytesOfTheSha1Hash) {
  // sha1("abc") of FIPS 180: a9993e36 4706816a ba3e2571 7850c26c 9cd0d89d
  EXPECT_EQ(sha1_id("abc"), 0xa9993e364706816aU);
}

}  // namespace
}  // namespace orrery
