// Pseudonyms: other texts in the place of somebody's keys, values and names: as long, in the same order.
//   used by: message_fields.h, anonymize_disk.h, anonymize_run.h    uses: base
//   ideas:   texts that begin alike go on to, so ranges, prefixes and interval trees are what they were. At each place
//            the letters that differ get neighbours in the alphabet: the end of a prefix stays the end of that prefix.
//            A key's slashes stay; so do the user and the role `root`, which etcd itself knows.
//   use:     every text is asked for twice: before settle() it is noted and comes back as it is, after it its stand-in
//            comes, which knows all the others.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/blob.h"

namespace orrery::lab {

enum class Datum : std::uint8_t { Key, Value, Name, Secret };
inline constexpr std::size_t kDatumKinds = 4;

class Pseudonyms {
 public:
  using Texts = std::map<Bytes, Bytes, std::less<>>;  // with their stand-ins

  Bytes operator()(Datum kind, BytesView text);
  void settle();
  // Words that a person has typed: whatever is known stands in it disguised. Short texts only where they are quoted.
  std::string in_words(std::string_view words) const;

  const Texts& all(Datum kind) const { return texts_[static_cast<std::size_t>(kind)]; }

 private:
  std::array<Texts, kDatumKinds> texts_;
  bool is_settled_ = false;
};

}  // namespace orrery::lab
