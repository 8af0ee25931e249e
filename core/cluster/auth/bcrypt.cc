#include "auth/bcrypt.h"

#include <algorithm>
#include <array>
#include <optional>

#include "auth/blowfish.h"
#include "base/digest.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::auth {
namespace {

constexpr std::string_view kAlphabet =
    "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
constexpr std::size_t kSaltAt = 7;   // the offset after "$2a$04$"
constexpr std::size_t kHashAt = 29;  // the offset after the 22 characters of salt

// Returns a 16-byte salt in bcrypt's base64 alphabet. The last digit holds only two bits.
std::string salt_text(std::uint64_t salt) {
  std::string out;
  for (std::uint64_t i = 0; i < 21; ++i) out += kAlphabet[combine(salt, i) & 63U];
  return out + kAlphabet[combine(salt, 21) & 0x30U];
}

// Returns nothing if the text contains an invalid character.
std::optional<Blowfish::Salt> read_salt(std::string_view digits) {
  Blowfish::Salt out{};
  for (std::size_t bit = 0; const char digit : digits) {
    const std::size_t value = kAlphabet.find(digit);
    if (value == std::string_view::npos) return std::nullopt;
    for (std::size_t i = 0; i < 6 && bit < 128; ++i, ++bit) {
      out[bit / 32] |= (static_cast<std::uint32_t>(value) >> (5 - i) & 1U) << (31 - bit % 32);
    }
  }
  return out;
}

// 23 of the 24 bytes: bcrypt has always left out the last one.
std::string hash_text(const std::array<std::uint32_t, 6>& words) {
  std::string out;
  for (std::size_t at = 0; at < 184; at += 6) {
    std::size_t value = 0;
    for (std::size_t bit = at; bit < at + 6; ++bit) {
      const bool is_set = bit < 184 && (words[bit / 32] >> (31 - bit % 32) & 1U) != 0;
      value = value << 1U | (is_set ? 1U : 0U);
    }
    out += kAlphabet[value];
  }
  return out;
}

// Repeats the phrase and a NUL to fill the key.
Blowfish::Key key_of(std::string_view phrase) {
  Blowfish::Key out{};
  for (std::size_t i = 0; i < out.size() * 4; ++i) {
    const std::size_t at = i % (phrase.size() + 1);
    const char c = at < phrase.size() ? phrase[at] : '\0';
    out[i / 4] = out[i / 4] << 8U | static_cast<unsigned char>(c);
  }
  return out;
}

// An old crypt(3) sign-extended bytes above 0x7f, which made some passwords collide. Implementations now mark such
// passwords in "$2a$" hashes, and the hashes in saved runs and files carry that mark.
bool was_mistaken(const Blowfish::Key& key) {
  bool has_high = false;
  for (const std::uint32_t word : key) {
    std::uint32_t mistaken = 0;
    for (unsigned shift = 32; shift != 0; shift -= 8) {
      const std::uint32_t byte = word >> (shift - 8) & 0xffU;
      mistaken = mistaken << 8U | (byte < 0x80U ? byte : byte | 0xffffff00U);
      has_high = has_high || (shift != 32 && byte >= 0x80U);
    }
    if (mistaken != word) return false;
  }
  return has_high;
}

std::array<std::uint32_t, 6> slow_hash(const Blowfish::Key& key, const Blowfish::Salt& salt,
                                       std::uint64_t times, bool is_marked) {
  Blowfish cipher;
  if (is_marked) cipher.subkeys()[0] ^= 0x10000U;
  cipher.expand(key, salt);
  Blowfish::Key salt_key{};
  for (std::size_t i = 0; i < salt_key.size(); ++i) salt_key[i] = salt[i % salt.size()];
  for (; times != 0; --times) {
    cipher.expand(key);
    cipher.expand(salt_key);
  }
  std::array<std::uint32_t, 6> out{0x4f727068, 0x65616e42, 0x65686f6c,   // "OrpheanBehol"
                                   0x64657253, 0x63727944, 0x6f756274};  // "derScryDoubt"
  for (std::size_t i = 0; i < out.size(); i += 2) {
    Blowfish::Pair pair{.left = out[i], .right = out[i + 1]};
    for (int n = 0; n < 64; ++n) pair = cipher.encrypt(pair);
    out[i] = pair.left;
    out[i + 1] = pair.right;
  }
  return out;
}

// Takes "$2a$04$" and the salt and returns them with the hash appended, or an empty string if the prefix is
// malformed.
std::string crypted(std::string_view password, std::string_view setting) {
  static constexpr std::string_view kKinds = "aby";
  if (setting.size() < kHashAt || !kKinds.contains(setting[2]) || setting[3] != '$') return {};
  const auto salt = read_salt(setting.substr(kSaltAt, kHashAt - kSaltAt));
  const auto cost = whole_number<std::uint32_t>(setting.substr(4, 2)).value_or(0);
  if (!salt || cost < 4 || cost > 31) return {};
  // A NUL ends the passphrase for crypt(3). It must not do so here, or the part before it would pass as the whole
  // password.
  std::string phrase(password.substr(0, kLongestPassword));
  std::ranges::replace(phrase, '\0', '\xff');
  const Blowfish::Key key = key_of(phrase);
  const bool is_marked = setting[2] == 'a' && was_mistaken(key);
  return std::string(setting.substr(0, kHashAt)) +
         hash_text(slow_hash(key, *salt, std::uint64_t{1} << cost, is_marked));
}

}  // namespace

Result<std::string> hash_password(std::string_view password, std::int64_t cost,
                                  std::uint64_t salt) {
  if (cost < 4 || cost > 31) {
    return fail(Errc::Unmapped,
                text("crypto/bcrypt: cost {} is outside allowed range (4,31)", cost));
  }
  if (password.size() > kLongestPassword) {
    return fail(Errc::Unmapped, "bcrypt: password length exceeds 72 bytes");
  }
  return crypted(password, text("$2a${:02}${}", cost, salt_text(salt)));
}

bool is_hash(std::string_view text) {
  return text.size() == 60 && text.starts_with("$2");
}

bool password_matches(std::string_view hash, std::string_view password) {
  if (!is_hash(hash)) return false;
  return crypted(password, hash) == hash;
}

}  // namespace orrery::auth
