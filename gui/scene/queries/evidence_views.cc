#include "gui/scene/queries/evidence_views.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "gui/scene/queries/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using narration::Evidence;
using narration::NamedItem;

struct ViewsOfItem {
  NamedItem::Kind kind;
  std::string_view views;  // the first is the one to open
  std::string_view partial_views = {};
  bool is_routine = true;
};

// The most telling first. Clients and messages are marked wherever they are drawn, and need no view.
constexpr auto kViewsOfItems = std::to_array<ViewsOfItem>({
    {NamedItem::Kind::Permission, "auth", "", false},
    {NamedItem::Kind::Lease, "leases", "", false},
    {NamedItem::Kind::ConsistentIndex, "storage after-crash", "", false},
    {NamedItem::Kind::AuthRevision, "auth storage after-crash", "", false},
    {NamedItem::Kind::Key, "revisions", "storage"},
    {NamedItem::Kind::Revision, "revisions", "storage"},
    {NamedItem::Kind::Watcher, "watchers", "cluster"},
    {NamedItem::Kind::Entries, "raft-logs", "storage cluster"},
    {NamedItem::Kind::Vote, "cluster storage after-crash"},
    {NamedItem::Kind::Release, "cluster"},
    {NamedItem::Kind::Member, "cluster raft-logs messages metrics"},
});

// Their titles name the member that they show.
constexpr std::string_view kViewsOfOneMember = "revisions storage after-crash disk pages auth";

bool has_any_of(std::span<const std::string> shown, std::string_view views) {
  return std::ranges::any_of(split_fields(views), [&](std::string_view view) {
    return std::ranges::count(shown, view) > 0;
  });
}

bool is_item_shown(const ViewsOfItem& row, const Evidence& evidence,
                   std::span<const std::string> shown, PartialViews partial) {
  if (has_any_of(shown, row.views)) return true;
  if (partial == PartialViews::DoNotCount) return false;
  if (row.kind == NamedItem::Kind::Member && evidence.members() == std::vector{evidence.subject})
    return has_any_of(shown, kViewsOfOneMember);
  return has_any_of(shown, row.partial_views);
}

bool watches_named_key(const server::VolatileState& memory, const Evidence& evidence) {
  const NamedItem* key = evidence.find(NamedItem::Kind::Key);
  if (key == nullptr) return false;
  for (const auto& [watcher_key, watcher] : memory.watches.watchers()) {
    if (watcher.covers(key->text)) return true;
  }
  return false;
}

bool has_lost_watchers(const sim::World& world, std::uint32_t no) {
  if (no == 0 || sim::find_running(world, no) != nullptr) return false;
  for (const auto& [number, client] : world.clients()) {
    for (const auto& [id, watch] : client->watches()) {
      if (watch.via == no && watch.state != client::Watch::State::Canceled) return true;
    }
  }
  return false;
}

std::uint32_t member_with_watchers(const Evidence& evidence, const sim::World& world) {
  if (const NamedItem* watcher = evidence.find(NamedItem::Kind::Watcher)) return watcher->member;
  if (has_lost_watchers(world, evidence.subject)) return evidence.subject;
  std::vector<std::uint32_t> members = members_with_watchers(world);
  if (members.size() == 1) return members.front();
  if (members.empty()) {
    return sim::find_running(world, evidence.subject) != nullptr ? evidence.subject
                                                                 : default_member(world);
  }
  std::ranges::stable_partition(members, [&](std::uint32_t no) { return no == evidence.subject; });
  const auto notified = std::ranges::find_if(members, [&](std::uint32_t no) {
    return watches_named_key(world.member(no).running(), evidence);
  });
  if (notified != members.end()) return *notified;
  // A sentence about something else must not make the view jump between members.
  return std::ranges::max(members_with_watchers(world), {}, [&](std::uint32_t no) {
    return world.member(no).running().watches.watchers().size();
  });
}

// A partitioned member's store has nothing to show while it asks for pre-votes again and again, or while it
// misses a compaction that is under way.
bool is_beside_the_point(const Evidence& evidence, const sim::World& world) {
  const server::VolatileState* subject = sim::find_running(world, evidence.subject);
  if (subject == nullptr || evidence.names(NamedItem::Kind::Key) ||
      evidence.names(NamedItem::Kind::Revision)) {
    return false;
  }
  if (subject->raft.role() == raft::RoleName::PreCandidate) return true;
  const std::uint32_t other = default_member(world);
  return subject->compact.jobs.empty() && !world.member(other).running().compact.jobs.empty() &&
         world.network().is_cut(server::member_address(other),
                                server::member_address(evidence.subject));
}

}  // namespace

std::uint32_t member_for(MemberTopic topic, const Evidence& evidence, const sim::World& world,
                         const MemberChoice& choice) {
  const auto exists = [&](std::uint32_t no) { return no >= 1 && no <= world.member_count(); };
  const Ref& selected = choice.selected;
  const bool is_item = selected.kind != Ref::Kind::Nothing && selected.kind != Ref::Kind::Message;
  // The watchers that a selected entry or revision concerns may be on another member.
  const bool has_subject = topic != MemberTopic::Watchers ||
                           live_watcher_count(sim::find_running(world, selected.member)) > 0;
  if (is_item && has_subject && exists(selected.member)) return selected.member;
  if (exists(choice.pinned)) return choice.pinned;
  if (topic == MemberTopic::Watchers) {
    if (const std::uint32_t no = member_with_watchers(evidence, world); exists(no)) return no;
  }
  // A request to a member that is down says nothing about that member's copy of the key.
  if (evidence.names(NamedItem::Kind::Key) && evidence.names(NamedItem::Kind::Client) &&
      sim::find_running(world, evidence.subject) == nullptr)
    return default_member(world);
  if (is_beside_the_point(evidence, world)) return default_member(world);
  return exists(evidence.subject) ? evidence.subject : default_member(world);
}

std::uint32_t default_member(const sim::World& world) {
  std::uint32_t shown = 1;
  int best = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    // Watchers live on one member, which is often a follower. On any other, two of the four views would be empty.
    const server::VolatileState& state = world.member(no).running();
    const int rank =
        1 + (live_watcher_count(&state) == 0 ? 0 : 2) + (state.raft.is_leader() ? 1 : 0);
    if (rank > best) {
      shown = no;
      best = rank;
    }
  }
  return shown;
}

std::string_view subject_view(const Evidence& evidence, std::span<const std::string> shown) {
  using enum NamedItem::Kind;
  if (evidence.compared_with != 0 && has_any_of(shown, "revisions")) return "revisions";
  // A sentence about a watcher or an entry names its key too.
  for (const NamedItem::Kind kind :
       {Permission, Lease, ConsistentIndex, AuthRevision, Watcher, Entries, Key, Revision}) {
    if (!evidence.names(kind)) continue;
    const auto row = std::ranges::find(kViewsOfItems, kind, &ViewsOfItem::kind);
    for (const std::string_view views : {row->views, row->partial_views}) {
      for (const std::string_view view : split_fields(views)) {
        if (has_any_of(shown, view)) return view;
      }
    }
  }
  return !evidence.items.empty() && has_any_of(shown, "cluster") ? "cluster" : "";
}

std::vector<NeededView> missing_views(const Evidence& evidence, std::span<const std::string> shown,
                                      PartialViews partial) {
  std::vector<std::string> all(shown.begin(), shown.end());
  std::vector<NeededView> out;
  const auto need = [&](std::string_view view, bool is_routine) {
    out.push_back({view, is_routine});
    all.emplace_back(view);
  };
  if (evidence.compared_with != 0 && !has_any_of(all, "revisions")) need("revisions", false);
  for (const ViewsOfItem& row : kViewsOfItems) {
    if (evidence.names(row.kind) && !is_item_shown(row, evidence, all, partial))
      need(split_fields(row.views).front(), row.is_routine);
  }
  return out;
}

}  // namespace orrery::scene
