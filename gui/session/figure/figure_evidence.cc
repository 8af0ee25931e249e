#include "gui/session/figure/figure_evidence.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "explain/trace/lease_names.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/views/view_registry.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

using narration::NamedItem;

constexpr std::array<std::pair<std::string_view, NamedItem::Kind>, 5> kValueNouns{{
    {"permission", NamedItem::Kind::Permission},
    {"auth revision", NamedItem::Kind::AuthRevision},
    {"consistent index", NamedItem::Kind::ConsistentIndex},
    {"vote", NamedItem::Kind::Vote},
    {"release", NamedItem::Kind::Release},
}};

tl::unexpected<Error> no_such_item(std::string_view phrase) {
  return fail(Errc::Syntax,
              text("expected n1, n1 vs n3, c1, entry 7, entries 7 to 9, key K, revision 4, watcher "
                   "w1, lease L1, permission, auth revision, consistent index, vote, release or "
                   "in VIEW, found {}",
                   quoted(phrase)));
}

Result<NamedItem> read_party_item(std::string_view name, const sim::World& world) {
  const auto no = name.empty() ? std::nullopt : whole_number<std::uint32_t>(name.substr(1));
  if (!no || (name[0] != 'n' && name[0] != 'c')) return no_such_item(name);
  const bool is_member = name[0] == 'n';
  const bool exists =
      is_member ? *no >= 1 && *no <= world.member_count() : sim::find_client(world, *no) != nullptr;
  if (!exists) return fail(Errc::NotFound, text("the run has no {}", name));
  return NamedItem{.kind = is_member ? NamedItem::Kind::Member : NamedItem::Kind::Client,
                   .number = *no};
}

Result<NamedItem> read_lease_item(std::string_view name, const sim::World& world) {
  const auto id = whole_number(name, 16);
  if (id) return NamedItem{.kind = NamedItem::Kind::Lease, .number = *id};
  return trace::LeaseNames(world).id_of(name, world).map([](LeaseId found) {
    return NamedItem{.kind = NamedItem::Kind::Lease,
                     .number = static_cast<std::uint64_t>(found.value())};
  });
}

// requires: the phrase is not blank
Result<NamedItem> read_named_item(std::string_view phrase, const sim::World& world) {
  for (const auto& [noun, kind] : kValueNouns) {
    if (noun == phrase) return NamedItem{.kind = kind};
  }
  const std::vector<std::string_view> words = split_fields(phrase);
  if (words.size() == 1) return read_party_item(phrase, world);
  const std::string_view noun = words[0];
  const std::string_view name = trimmed(phrase.substr(noun.size()));
  if (noun == "key")
    return NamedItem{.kind = NamedItem::Kind::Key, .text = scene::parse_key_text(name)};
  if (noun == "lease") return read_lease_item(name, world);
  if (noun == "watcher") {
    if (auto watcher = narration::watcher_item(world, name)) return *std::move(watcher);
    return fail(Errc::NotFound, text("no member has a watcher named {}", quoted(name)));
  }
  const auto number = whole_number(name);
  if (noun == "revision" && number)
    return NamedItem{.kind = NamedItem::Kind::Revision, .number = *number};
  if (noun == "entry" && number)
    return NamedItem{.kind = NamedItem::Kind::Entries, .number = *number, .last = *number};
  const bool is_range = noun == "entries" && words.size() == 4 && words[2] == "to";
  if (!is_range || !whole_number(words[1]) || !whole_number(words[3])) return no_such_item(phrase);
  return NamedItem{.kind = NamedItem::Kind::Entries,
                   .number = leading_number(words[1]),
                   .last = leading_number(words[3])};
}

Result<void> add_caption_item(std::string_view phrase, const sim::World& world,
                              CaptionEvidence& out) {
  const auto item = read_named_item(phrase, world);
  if (!item) return fail(item.error());
  out.evidence.items.push_back(*item);
  out.spellings.emplace_back(phrase);
  if (item->kind == NamedItem::Kind::Member && out.evidence.subject == 0)
    out.evidence.subject = static_cast<std::uint32_t>(item->number);
  return {};
}

Result<void> read_caption_phrase(std::string_view phrase, const sim::World& world,
                                 CaptionEvidence& out) {
  const std::vector<std::string_view> words = split_fields(phrase);
  if (words.empty()) return no_such_item(phrase);
  if (words.size() == 2 && words[0] == "in") {
    out.view = words[1];
    if (scene::find_picture_row(out.view) != nullptr) return {};
    return fail(Errc::NotFound, text("there is no view {}", quoted(out.view)));
  }
  const bool compares = words.size() == 3 && words[0].starts_with('n') && words[1] == "vs";
  if (!compares) return add_caption_item(phrase, world, out);
  if (!words[2].starts_with('n') || words[0] == words[2]) return no_such_item(phrase);
  out.evidence.subject = leading_number<std::uint32_t>(words[0].substr(1));
  out.evidence.compared_with = leading_number<std::uint32_t>(words[2].substr(1));
  return add_caption_item(words[0], world, out).and_then([&] {
    return add_caption_item(words[2], world, out);
  });
}

}  // namespace

Result<void> read_caption_evidence(const script::SourceLine& line, const sim::World& world,
                                   CaptionEvidence& out) {
  out.evidence.step = world.steps();
  for (const std::string_view phrase : split_fields(line.text, ",")) {
    const Result<void> read = read_caption_phrase(trimmed(phrase), world, out);
    if (!read)
      return script::fail_at({line.file, line.number, 1}, read.error().detail, read.error().code);
  }
  return {};
}

}  // namespace orrery::gui
