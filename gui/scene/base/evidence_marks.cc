#include "gui/scene/base/evidence_marks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "base/text.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using narration::NamedItem;

bool ref_shows(const Ref& ref, const NamedItem& named) {
  using enum NamedItem::Kind;
  switch (named.kind) {
    case Member:
      return ref.kind == Ref::Kind::Member && ref.member == named.number && ref.text.empty();
    case Client: return ref.kind == Ref::Kind::Client && ref.number == named.number;
    case Entries:
      return ref.kind == Ref::Kind::Entry && ref.number >= named.number && ref.number <= named.last;
    case Key: return ref.kind == Ref::Kind::Revision && ref.text == named.text;
    case Revision: return ref.kind == Ref::Kind::Revision && ref.number == named.number;
    case Watcher:
      return ref.kind == Ref::Kind::Watcher && ref.member == named.member && ref.text == named.text;
    case Lease: return ref.kind == Ref::Kind::Lease && ref.number == named.number;
    case Message: return ref.kind == Ref::Kind::Message && ref.text == named.text;
    case Permission:
    case AuthRevision:
    case ConsistentIndex:
    case Vote:
    case Release: break;
  }
  return ref == value_ref(ref.member, named.kind);
}

// Keeps one item for each member: the first that ranks highest.
template <class Rank>
void keep_best(std::vector<std::size_t>& found, const Picture& picture, const Rank& rank) {
  std::ranges::stable_sort(found, std::ranges::greater(),
                           [&](std::size_t at) { return rank(picture.items[at]); });
  std::set<std::uint32_t> members;
  std::erase_if(
      found, [&](std::size_t at) { return !members.insert(picture.items[at].ref.member).second; });
}

// Every member has an entry 7 and a vote. Those of the named members are meant, if the picture has them.
void keep_named_members(std::vector<std::size_t>& found, const Picture& picture,
                        const narration::Evidence& evidence) {
  const auto is_of_other = [&](std::size_t at) {
    return !evidence.names(NamedItem::Kind::Member, picture.items[at].ref.member);
  };
  if (!std::ranges::all_of(found, is_of_other)) std::erase_if(found, is_of_other);
}

// Other keys may have a record at the named revision too.
void keep_named_keys(std::vector<std::size_t>& found, const Picture& picture,
                     const narration::Evidence& evidence) {
  const auto is_of_other = [&](std::size_t at) {
    const NamedItem key{.kind = NamedItem::Kind::Key, .text = picture.items[at].ref.text};
    return !key.text.empty() && std::ranges::count(evidence.items, key) == 0;
  };
  if (evidence.names(NamedItem::Kind::Key) && !std::ranges::all_of(found, is_of_other))
    std::erase_if(found, is_of_other);
}

// A revision's number and its key's name are marked only for want of a record, which is the key's last item.
void keep_records(std::vector<std::size_t>& found, const Picture& picture) {
  std::map<std::pair<std::uint32_t, std::string>, std::size_t> last;
  for (const std::size_t at : found) {
    const Ref& ref = picture.items[at].ref;
    if (!ref.text.empty()) last[{ref.member, ref.text}] = at;
  }
  if (last.empty()) return;
  found.clear();
  for (const auto& [key, at] : last) found.push_back(at);
}

// The lines of a client's card are too close for an outline each, so the card stands for them.
const Item& outlined_item(const Picture& picture, const Item& item) {
  const auto card = std::ranges::find_if(picture.items, [&](const Item& one) {
    return one.ref.kind == Ref::Kind::Client && one.area.contains(item.area);
  });
  return item.ref.kind == Ref::Kind::Watcher && card != picture.items.end() ? *card : item;
}

// Tags and badges lie on a member's rim. Its ring, the last shape, goes behind them.
void lower_ring(Picture& picture) {
  const Point centre = picture.shapes.back().at.centre();
  const auto halo = std::ranges::find_if(picture.shapes, [&](const Shape& one) {
    return one.kind == Shape::Kind::Ellipse && Line(one.at.centre(), centre).length() < 4;
  });
  if (halo + 1 != picture.shapes.end())
    std::rotate(halo + 1, picture.shapes.end() - 1, picture.shapes.end());
}

// The same for a box, on whose edge a tree's node has its dot.
void lower_outline(Picture& picture, const Rect& area) {
  const auto box = std::find_if(
      picture.shapes.rbegin() + 1, picture.shapes.rend(),
      [&](const Shape& one) { return one.kind == Shape::Kind::Round && one.at == area; });
  std::rotate(box.base(), picture.shapes.end() - 1, picture.shapes.end());
}

// A row or a heading gets a bar, because a ring would look like a text box. A box gets its own outline in blue.
void draw_mark(Picture& picture, const Item& item, double scale) {
  const bool is_member = item.ref.kind == Ref::Kind::Member && item.ref.text.empty();
  const bool is_round = is_member && std::abs(item.area.width() - item.area.height()) < 0.01;
  const Rect inside = Rect(Point(), picture.size).adjusted(1, 1, -1, -1);
  const bool is_box = std::ranges::any_of(picture.shapes, [&](const Shape& one) {
    return one.kind == Shape::Kind::Round && one.at == item.area;
  });
  const bool is_line =
      item.area.height() < 30 * scale &&
      (item.ref.kind == Ref::Kind::Client || (item.ref.kind == Ref::Kind::Watcher && !is_box));
  const bool is_row = is_member || is_line;
  if (is_row && !is_round && item.area.left() < 16 * scale) {
    const Rect bar(
        2 * scale, item.area.top() + 3 * scale, 3 * scale,
        std::min(item.area.height() - 6 * scale, std::max(30 * scale, item.area.height() / 2)));
    return picture.round(bar.intersected(inside), Color::Accent);
  }
  const double reach = (is_round ? 3.5 : 1.5) * (is_box ? 0 : scale);
  const Rect at = item.area.adjusted(-reach, -reach, reach, reach).intersected(inside);
  if (at.empty()) return;
  // The mark covers a box's own outline, whose dashes have a meaning.
  const bool is_dashed = is_box && std::ranges::any_of(picture.shapes, [&](const Shape& one) {
                           return one.dashed && one.at == item.area;
                         });
  picture.add({.kind = is_round ? Shape::Kind::Ellipse : Shape::Kind::Round,
               .at = at,
               .pen = Color::Accent,
               .width = 2,
               .dashed = is_dashed,
               .radius = 5 * scale});
  if (is_round) lower_ring(picture);
  if (is_box && !is_round) lower_outline(picture, item.area);
}

}  // namespace

Ref value_ref(std::uint32_t member, NamedItem::Kind value) {
  return {.kind = Ref::Kind::Member,
          .member = member,
          .text = text("value {}", static_cast<int>(value))};
}

std::vector<std::size_t> items_showing(const Picture& picture, const NamedItem& named,
                                       const narration::Evidence& evidence) {
  using enum NamedItem::Kind;
  std::vector<std::size_t> out;
  for (std::size_t at = 0; at < picture.items.size(); ++at) {
    const Item& item = picture.items[at];
    if (!item.area.empty() && ref_shows(item.ref, named)) out.push_back(at);
  }
  if (named.kind == Member) {
    // Its votes and badges refer to the member too.
    keep_best(out, picture, [](const Item& one) { return one.area.width() * one.area.height(); });
  } else if (named.kind == Client && !out.empty()) {
    // In a list of its calls, the latest one is meant.
    out.erase(out.begin(), out.end() - 1);
  } else if (named.kind == Key) {
    // A record comes after its key's name, and is the better place for the mark.
    std::ranges::reverse(out);
    keep_best(out, picture, [](const Item& one) { return one.ref.number; });
  } else if (named.kind == Revision) {
    keep_named_keys(out, picture, evidence);
    keep_records(out, picture);
  } else if (named.kind == Entries || named.kind == Vote || named.kind == Release) {
    keep_named_members(out, picture, evidence);
  }
  return out;
}

Picture with_marks(Picture picture, const Scene& scene) {
  std::set<std::size_t> marked;
  const narration::Evidence& evidence = scene.evidence;
  for (const NamedItem& named : evidence.items)
    marked.insert_range(items_showing(picture, named, evidence));
  // The entries that a crash has cost one member are not the other members' copies.
  if (evidence.members() == std::vector{evidence.subject} &&
      sim::find_running(scene.now, evidence.subject) == nullptr) {
    std::erase_if(marked, [&](std::size_t at) {
      const Ref& ref = picture.items[at].ref;
      return ref.kind == Ref::Kind::Entry && ref.member != evidence.subject;
    });
  }
  // A mark moves with its item, and does not travel to another one.
  std::multiset<std::string> names;
  std::set<const Item*> outlined;
  for (const std::size_t at : marked) {
    picture.items[at].name += kNamedSuffix;
    const Item& item = outlined_item(picture, picture.items[at]);
    if (!outlined.insert(&item).second) continue;
    const std::string name = text("mark {} {} {} {}", static_cast<int>(item.ref.kind),
                                  item.ref.member, item.ref.number, item.ref.text);
    picture.begin({.name = text("{} {}", name, names.count(name)), .quiet = true});
    names.insert(name);
    draw_mark(picture, item, std::max(scene.metrics.percent, picture.framing.text_percent) / 100.0);
  }
  return picture;
}

}  // namespace orrery::scene
