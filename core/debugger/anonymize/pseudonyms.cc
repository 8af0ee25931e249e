#include "anonymize/pseudonyms.h"

#include <algorithm>
#include <span>
#include <vector>

#include "auth/auth_store.h"
#include "auth/bcrypt.h"
#include "base/digest.h"
#include "base/strings/split.h"

namespace orrery::anonymize {
namespace {

// The length of a bcrypt hash's version and cost, such as "$2a$10$".
constexpr std::size_t kBcryptPrefixLength = 7;
// A shorter string is replaced in free text only if it is quoted, because it could be an ordinary word.
constexpr std::size_t kMinUnquotedLength = 4;

using Entry = Pseudonyms::Texts::value_type;
using Entries = std::span<Entry* const>;

// Strings that share their first `depth` bytes. The next byte of their pseudonyms lies between `low` and `high`.
struct PrefixGroup {
  Entries texts;
  std::size_t depth = 0;
  std::uint64_t mark = 0;  // of the letters that stand there already
  int low = -1;
  int high = 256;
};

int letter_of(const Entry& entry, std::size_t at) {
  return static_cast<unsigned char>(entry.first[at]);
}

// Whether this byte is kept: '/' separates the parts of a key, and 0 and 0xff have a meaning in range ends.
bool stays(Datum kind, int letter) {
  return kind == Datum::Key && (letter == 0 || letter == '/' || letter == 0xff);
}

// One group for each letter that comes next.
std::vector<Entries> groups_of(Entries texts, std::size_t at) {
  std::vector<Entries> out;
  for (std::size_t begin = 0; begin < texts.size();) {
    std::size_t end = begin + 1;
    while (end < texts.size() && letter_of(*texts[end], at) == letter_of(*texts[begin], at)) ++end;
    out.push_back(texts.subspan(begin, end - begin));
    begin = end;
  }
  return out;
}

// Alternates vowels and consonants, so that pseudonyms are pronounceable.
int lone_letter(std::uint64_t random, const Entry& entry, std::size_t at) {
  constexpr std::string_view kVowels = "aeiou";
  constexpr std::string_view kOthers = "bdfgklmnprstvz";
  const bool after_vowel = at > 0 && kVowels.contains(entry.second[at - 1]);
  const std::string_view from = after_vowel || at == 0 ? kOthers : kVowels;
  return from[random % from.size()];
}

// Returns the first of `count` consecutive bytes between `low` and `high`, exclusive. Prefers lowercase letters.
int first_letter(int low, int high, int count, std::uint64_t random) {
  const int begin = std::max<int>(low + 1, 'a');
  const int slack = std::min<int>(high, 'z' + 1) - begin - count;
  if (slack >= 0) return begin + static_cast<int>(random % static_cast<std::uint64_t>(slack + 1));
  return std::max(low + 1, std::min<int>(high - count, '!'));
}

class Naming {
 public:
  explicit Naming(Datum kind) : kind_(kind) {}

  void name(PrefixGroup prefix_group) {
    open_.push_back(prefix_group);
    while (!open_.empty()) {
      prefix_group = open_.back();
      open_.pop_back();
      go_on(prefix_group);
    }
  }

 private:
  void go_on(PrefixGroup prefix_group) {
    // A string that ends at this depth sorts first, and needs no further byte.
    if (!prefix_group.texts.empty() && prefix_group.texts[0]->first.size() == prefix_group.depth) {
      prefix_group.texts = prefix_group.texts.subspan(1);
    }
    const std::vector<Entries> groups = groups_of(prefix_group.texts, prefix_group.depth);
    for (std::size_t begin = 0; begin < groups.size();) {
      const int letter = letter_of(*groups[begin][0], prefix_group.depth);
      if (stays(kind_, letter)) {
        put(prefix_group, groups[begin++], letter);
        prefix_group.low = letter;
        continue;
      }
      std::size_t end = begin;
      int high = prefix_group.high;
      for (; end < groups.size(); ++end) {
        const int next = letter_of(*groups[end][0], prefix_group.depth);
        if (!stays(kind_, next)) continue;
        high = next;
        break;
      }
      put_row(prefix_group, std::span(groups).subspan(begin, end - begin), high);
      begin = end;
    }
  }

  // Gives the groups consecutive bytes, so that bytes that were adjacent remain adjacent.
  void put_row(const PrefixGroup& prefix_group, std::span<const Entries> groups, int high) {
    const Entry& first = *groups[0][0];
    const int count = static_cast<int>(groups.size());
    int letter = first_letter(prefix_group.low, high, count, prefix_group.mark);
    if (stays(kind_, prefix_group.low) &&
        letter_of(first, prefix_group.depth) == prefix_group.low + 1) {
      letter = prefix_group.low + 1;
    } else if (count == 1) {
      const int spoken = lone_letter(prefix_group.mark, first, prefix_group.depth);
      if (spoken > prefix_group.low && spoken < high) letter = spoken;
    }
    for (const Entries& group : groups) put(prefix_group, group, letter++);
  }

  void put(const PrefixGroup& prefix_group, Entries group, int letter) {
    for (Entry* entry : group) entry->second[prefix_group.depth] = static_cast<char>(letter);
    open_.push_back({.texts = group,
                     .depth = prefix_group.depth + 1,
                     .mark = mix(prefix_group.mark ^ static_cast<std::uint64_t>(letter))});
  }

  Datum kind_;
  std::vector<PrefixGroup> open_;
};

void name_all(Datum kind, Pseudonyms::Texts& texts) {
  std::vector<Entry*> all;
  all.reserve(texts.size());
  std::size_t before_root = 0;
  bool has_root = false;
  for (Entry& entry : texts) {
    entry.second.resize(entry.first.size());
    const bool is_root = kind == Datum::Name && entry.first == auth::kRoot;
    has_root = has_root || is_root;
    if (is_root) {
      entry.second = entry.first;
      before_root = all.size();
    } else {
      all.push_back(&entry);
    }
  }
  Naming naming(kind);
  // Each kind has its own seed, so that a key and a value with a common prefix get unrelated pseudonyms.
  const std::uint64_t mark = mix(static_cast<std::uint64_t>(kind));
  if (!has_root) return naming.name({.texts = all, .mark = mark});
  naming.name({.texts = Entries(all).first(before_root), .mark = mark, .high = auth::kRoot[0]});
  naming.name({.texts = Entries(all).subspan(before_root), .mark = mark, .low = auth::kRoot[0]});
}

// Returns the longest of `texts` that is a prefix of `text`, or null.
const Entry* longest(const Pseudonyms::Texts& texts, std::string_view text) {
  for (auto next = texts.upper_bound(text); next != texts.begin();) {
    const Entry& entry = *std::prev(next);
    const auto [here, there] = std::ranges::mismatch(entry.first, text);
    if (here == entry.first.end()) return entry.first.empty() ? nullptr : &entry;
    next = texts.upper_bound(text.substr(0, static_cast<std::size_t>(there - text.begin())));
  }
  return nullptr;
}

bool is_quoted(std::string_view text, std::size_t at, std::size_t size) {
  if (at == 0 || at + size >= text.size()) return false;
  const char quote = text[at - 1];
  return (quote == '"' || quote == '\'') && text[at + size] == quote;
}

}  // namespace

Bytes Pseudonyms::operator()(Datum kind, BytesView text) {
  const bool is_secret = kind == Datum::Secret || kind == Datum::Token;
  if (is_secret ? text.empty() : keeps_data()) return Bytes(text);
  Texts& known = texts_[static_cast<std::size_t>(kind)];
  auto found = known.find(text);
  if (found == known.end() && (is_secret || !is_settled_))
    found = known.emplace(text, is_secret ? stand_in_for(text) : Bytes()).first;
  if (!is_settled_) return Bytes(text);
  return found == known.end() ? Bytes(text.size(), 'x') : found->second;
}

Bytes Pseudonyms::stand_in_for(BytesView secret) {
  constexpr std::size_t kLetters = 23;  // a to w
  // bcrypt ignores the rest, so two passwords that begin alike must stay the same.
  const auto numbered = secret_numbers_.try_emplace(Bytes(secret.substr(0, auth::kLongestPassword)),
                                                    secret_numbers_.size());
  Bytes out(auth::is_hash(secret) ? secret.substr(0, kBcryptPrefixLength) : BytesView());
  std::size_t rest = numbered.first->second;
  do {
    out += static_cast<char>('a' + rest % kLetters);
    rest /= kLetters;
  } while (rest > 0);
  if (out.size() < secret.size()) out.resize(secret.size(), 'x');
  return out;
}

// etcd 3.4 checks a plaintext password against the hash on a loaded disk, so their stand-ins must match as well.
void Pseudonyms::match_hashes_to_passwords() {
  // Each comparison is slow on purpose. A login that is left unmatched fails, and so stops the copy.
  std::size_t comparisons = 256;
  Texts& secrets = texts_[static_cast<std::size_t>(Datum::Secret)];
  for (auto& [hash, hash_stand_in] : secrets) {
    if (!auth::is_hash(hash)) continue;
    const auto cost = whole_number<std::int64_t>(BytesView(hash).substr(4, 2)).value_or(0);
    for (const auto& [password, stand_in] : secrets) {
      if (auth::is_hash(password) || comparisons == 0) continue;
      --comparisons;
      if (!auth::password_matches(hash, password)) continue;
      hash_stand_in = auth::hash_password(stand_in.substr(0, auth::kLongestPassword), cost,
                                          digest_bytes(hash_stand_in))
                          .value_or(hash_stand_in);
      break;
    }
  }
}

void Pseudonyms::settle() {
  for (const Datum kind : {Datum::Key, Datum::Value, Datum::Name})
    name_all(kind, texts_[static_cast<std::size_t>(kind)]);
  match_hashes_to_passwords();
  is_settled_ = true;
}

std::string Pseudonyms::replace_in_text(std::string_view text) const {
  if (!is_settled_) return std::string(text);
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const Entry* best = nullptr;
    for (const Texts& texts : texts_) {
      const Entry* found = longest(texts, text.substr(at));
      if (found == nullptr || (best != nullptr && best->first.size() >= found->first.size()))
        continue;
      if (found->first.size() >= kMinUnquotedLength || is_quoted(text, at, found->first.size()))
        best = found;
    }
    out += best == nullptr ? std::string(1, text[at]) : best->second;
    at += best == nullptr ? 1 : best->first.size();
  }
  return out;
}

}  // namespace orrery::anonymize
