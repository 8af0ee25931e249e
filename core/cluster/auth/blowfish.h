// Blowfish: the cipher whose slow start bcrypt is made of.
//   used by: bcrypt.cc    uses: blowfish_constants.h
//   ideas:   eighteen subkeys and four boxes of 256 words each, at first the digits of pi. Each pair of words is
//            replaced by what the cipher so far makes of the pair before it, with the key and a salt mixed in: so
//            the whole state hangs on both, and there is no shorter way to it.
//   from: B. Schneier 1993; N. Provos, D. Mazieres, USENIX 1999 (A Future-Adaptable Password Scheme)
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace orrery::auth {

class Blowfish {
 public:
  static constexpr std::size_t kSubkeys = 18;
  using Key = std::array<std::uint32_t, kSubkeys>;  // repeated up to this length
  using Salt = std::array<std::uint32_t, 4>;

  struct Pair {
    std::uint32_t left = 0;
    std::uint32_t right = 0;
  };

  Blowfish();

  // Subkeys and boxes are made anew, out of themselves. No salt: four zeros.
  void expand(const Key& key, const Salt& salt = {});
  Pair encrypt(Pair pair) const;

  Key& subkeys() { return subkeys_; }

 private:
  Key subkeys_{};
  std::array<std::array<std::uint32_t, 256>, 4> boxes_{};
};

}  // namespace orrery::auth
