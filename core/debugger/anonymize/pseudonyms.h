// Pseudonyms maps a user's keys, values and names to replacement strings with the same length, order and common
// prefixes, so that ranges and interval trees behave the same. At each position, distinct bytes map to consecutive
// letters, so the range end of a prefix remains that prefix's range end. Slashes in keys and the user and role `root`
// are kept.
// A password, hash or token gets a stand-in such as "axxxxxxx", which has only its length and form.
// It works in two passes. Before settle(), a lookup records the string and returns it unchanged; afterward, it
// returns the pseudonym.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/blob.h"

namespace orrery::anonymize {

enum class Datum : std::uint8_t { Key, Value, Name, Secret, Token };
inline constexpr std::size_t kDatumKinds = 5;

class Pseudonyms {
 public:
  using Texts = std::map<Bytes, Bytes, std::less<>>;  // original -> pseudonym

  enum class Scope : std::uint8_t { Everything, Secrets };

  explicit Pseudonyms(Scope scope = Scope::Everything) : scope_(scope) {}

  // Whether keys, values and names stay as they are.
  bool keeps_data() const { return scope_ == Scope::Secrets; }
  bool has_secrets() const { return !all(Datum::Secret).empty() || !all(Datum::Token).empty(); }

  // A secret may also be new after settle().
  Bytes operator()(Datum kind, BytesView text);
  void settle();
  // Replaces every known string in free text. Short strings are replaced only where they are quoted.
  std::string replace_in_text(std::string_view text) const;

  const Texts& all(Datum kind) const { return texts_[static_cast<std::size_t>(kind)]; }

 private:
  Bytes stand_in_for(BytesView secret);
  void match_hashes_to_passwords();

  Scope scope_;
  std::array<Texts, kDatumKinds> texts_;
  std::map<Bytes, std::size_t, std::less<>> secret_numbers_;
  bool is_settled_ = false;
};

}  // namespace orrery::anonymize
