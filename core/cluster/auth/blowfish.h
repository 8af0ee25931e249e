// Implements the Blowfish cipher, whose expensive key schedule is the basis of bcrypt. The state is 18 subkeys and
// four S-boxes of 256 words, initialized with the digits of pi. Key expansion replaces each pair of words with the
// encryption of the previous pair, mixing in the key and salt, so it cannot be shortcut.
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

  // Regenerates the subkeys and S-boxes from their current values. The default salt is four zeros.
  void expand(const Key& key, const Salt& salt = {});
  Pair encrypt(Pair pair) const;

  Key& subkeys() { return subkeys_; }

 private:
  Key subkeys_{};
  std::array<std::array<std::uint32_t, 256>, 4> boxes_{};
};

}  // namespace orrery::auth
