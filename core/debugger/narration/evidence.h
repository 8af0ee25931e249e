// Evidence says as data what a sentence is about: its step, its members and the items that it names. The debugger and
// the figures turn it into the view, member, scroll position and marks (gui/scene/queries/evidence_views.h).
//   in: evidence.cc (the sentence of a step), evidence_text.cc (any other sentence)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/world.h"

namespace orrery::narration {

struct NamedItem {
  enum class Kind : std::uint8_t {
    Member,    // number
    Client,    // number
    Entries,   // number to last
    Key,       // text
    Revision,  // number
    Watcher,   // member, text = "s3/0"
    Lease,     // number = its ID
    Message,   // text = its ID
    // Values that each member has.
    Permission,
    AuthRevision,
    ConsistentIndex,
    Vote,
    Release,
  };
  Kind kind = Kind::Member;
  std::uint64_t number = 0;
  std::uint64_t last = 0;
  std::uint32_t member = 0;
  std::string text = {};

  friend bool operator==(const NamedItem&, const NamedItem&) = default;
};

struct Evidence {
  std::size_t step = 0;
  // The member whose state shows what the sentence says, such as the one that answered a client. 0 = none.
  std::uint32_t subject = 0;
  std::uint32_t compared_with =
      0;  // the member whose store the sentence contrasts with the subject's
  std::vector<NamedItem> items = {};

  // Ignores an item that is already there.
  void add(NamedItem item);
  // The first item of this kind, or null.
  const NamedItem* find(NamedItem::Kind kind) const;
  bool names(NamedItem::Kind kind) const { return find(kind) != nullptr; }
  bool names(NamedItem::Kind kind, std::uint64_t number) const;
  std::vector<std::uint32_t> members() const;

  friend bool operator==(const Evidence&, const Evidence&) = default;
};

// The evidence for the main sentence of narrate(). requires: `action` led from `before` to `after`
Evidence evidence_of_step(const sim::World& before, const sim::Action& action,
                          const sim::World& after);

// Adds what a sentence names in Orrery's own terms, such as "n3", "entries 6 to 8" or "lease L1". It is for sentences
// that come as plain text, such as an invariant's. Names that the world does not have are left out.
void add_named_in(std::string_view sentence, const sim::World& world, Evidence& evidence);

// The watcher that serves a client's watch, if the member still has the watch's stream.
std::optional<NamedItem> watcher_item(const sim::World& world, std::uint32_t client,
                                      const client::Watch& watch);
// The same for the watch of this name.
std::optional<NamedItem> watcher_item(const sim::World& world, std::string_view name);

// Whether the key index of a running member has the key.
bool is_stored_key(const sim::World& world, std::string_view key);

}  // namespace orrery::narration
