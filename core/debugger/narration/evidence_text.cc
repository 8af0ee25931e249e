// Finds the members and items that a sentence in plain text names. Each noun of Orrery's vocabulary introduces a name.
#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "base/strings/split.h"
#include "narration/evidence.h"
#include "narration/granted_leases.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

using NamedKind = NamedItem::Kind;

// etcd's names for the values that each member has.
constexpr auto kValueNames = std::to_array<std::pair<std::string_view, NamedKind>>({
    {"auth revision", NamedKind::AuthRevision},
    {"consistent index", NamedKind::ConsistentIndex},
});

constexpr auto kValuesBehindErrors = std::to_array<std::pair<Errc, NamedKind>>({
    {Errc::PermissionDenied, NamedKind::Permission},
    {Errc::AuthOldRevision, NamedKind::AuthRevision},
});

// A word after one of these is a key if a store has it. "a" alone could be an article.
constexpr auto kWordsBeforeKeys = std::to_array<std::string_view>(
    {"put", "get", "del", "delete", "key", "write", "read", "misses", "detached"});
// A watch's events name keys that may be gone from every store.
constexpr auto kEventTypes = std::to_array<std::string_view>({"PUT", "DELETE"});

bool is_among(std::span<const std::string_view> words, std::string_view word) {
  return std::ranges::count(words, word) > 0;
}

class NameReader {
 public:
  NameReader(std::string_view sentence, const sim::World& world, Evidence& out)
      : world_(world), out_(out) {
    for (std::string_view word : split_fields(sentence, " \n,;()`\"")) {
      while (word.ends_with('.') || word.ends_with(':') || word.ends_with('?'))
        word.remove_suffix(1);
      if (word.ends_with("'s")) word.remove_suffix(2);
      words_.push_back(word);
    }
  }

  void read() {
    for (at_ = 0; at_ < words_.size(); ++at_) {
      if (word(-1) == "=") continue;  // a user's value
      if (is_key()) {
        out_.add({.kind = NamedKind::Key, .text = std::string(word(0))});
      } else {
        read_party();
        read_numbered();
        read_watch();
      }
    }
  }

 private:
  std::string_view word(std::ptrdiff_t offset) const {
    const std::size_t at = at_ + static_cast<std::size_t>(offset);
    return at < words_.size() ? words_[at] : std::string_view();
  }

  bool is_key() const {
    if (is_among(kEventTypes, word(-1))) return true;
    const bool is_word = std::ranges::all_of(word(0), [](char c) { return c >= 'a' && c <= 'z'; });
    const bool has_cue = word(1) == "=" || is_among(kWordsBeforeKeys, word(-1));
    const bool is_plain =
        word(0).contains('/') || (!is_word && !party_number('n') && !whole_number(word(0)));
    return (has_cue || is_plain) && is_stored_key(world_, word(0));
  }

  std::optional<std::uint32_t> party_number(char letter) const {
    const std::string_view name = word(0).substr(word(0).rfind('=') + 1);
    return name.starts_with(letter) ? whole_number<std::uint32_t>(name.substr(1)) : std::nullopt;
  }

  void read_party() {
    const std::uint32_t member = party_number('n').value_or(0);
    if (member >= 1 && member <= world_.member_count())
      out_.add({.kind = NamedKind::Member, .number = member});
    const std::uint32_t client = party_number('c').value_or(0);
    if (sim::find_client(world_, client) != nullptr)
      out_.add({.kind = NamedKind::Client, .number = client});
  }

  void read_numbered() {
    const std::string_view noun = word(0);
    const auto number = whole_number(word(1));
    if (noun == "lease" || noun == "Lease") return read_lease(word(1));
    if (!number || *number == 0) return;
    if (noun == "entry" || noun == "Entry" || noun == "entries" || noun == "Entries") {
      const bool is_range = noun.ends_with('s') && (word(2) == "to" || word(2) == "and");
      const std::uint64_t last = is_range ? whole_number(word(3)).value_or(*number) : *number;
      out_.add({.kind = NamedKind::Entries, .number = *number, .last = last});
    } else if (((noun == "revision" || noun == "Revision") && word(-1) != "auth") ||
               (noun == "reached" && out_.names(NamedKind::Revision))) {
      out_.add({.kind = NamedKind::Revision, .number = *number});
    }
  }

  // A lease without a number is written in hex. A word such as "added" is one too, so a short ID must exist.
  void read_lease(std::string_view name) {
    constexpr std::size_t kLongestHexWord = 8;
    if (const auto number = name.starts_with('L') ? whole_number(name.substr(1)) : std::nullopt) {
      const GrantedLeases all(world_);
      if (*number < 1 || *number > all.size()) return;
      const LeaseId lease = all.id_of(static_cast<std::size_t>(*number));
      out_.add({.kind = NamedKind::Lease, .number = static_cast<std::uint64_t>(lease.value())});
      return;
    }
    const auto id = whole_number(name, 16);
    if (!id) return;
    const auto has_it = [&](const server::VolatileState* memory) {
      return memory->lessor.find(LeaseId(static_cast<std::int64_t>(*id))) != nullptr;
    };
    if (name.size() > kLongestHexWord || std::ranges::any_of(sim::all_running(world_), has_it))
      out_.add({.kind = NamedKind::Lease, .number = *id});
  }

  void read_watch() {
    const bool is_numbered = party_number('w').has_value();
    if (!is_numbered && word(-1) != "watch") return;
    if (auto watcher = watcher_item(world_, word(0))) out_.add(*std::move(watcher));
  }

  const sim::World& world_;  // not state
  Evidence& out_;            // not state
  std::vector<std::string_view> words_;
  std::size_t at_ = 0;
};

}  // namespace

void add_named_in(std::string_view sentence, const sim::World& world, Evidence& evidence) {
  NameReader(sentence, world, evidence).read();
  const auto add_if_named = [&](std::string_view name, NamedKind value) {
    if (sentence.contains(name)) evidence.add({.kind = value});
  };
  for (const auto& [code, value] : kValuesBehindErrors)
    add_if_named(describe_error(fail(code).error()), value);
  for (const auto& [name, value] : kValueNames) add_if_named(name, value);
}

}  // namespace orrery::narration
