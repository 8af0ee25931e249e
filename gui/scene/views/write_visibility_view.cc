// Draws the Evidence view: which members have each write, what a client that switches members reads, and what the
// members' data says about each hypothesis.
#include <algorithm>
#include <limits>
#include <optional>
#include <ranges>
#include <set>
#include <vector>

#include "base/text.h"
#include "gui/scene/base/row_list.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using server::VolatileState;

constexpr std::size_t kWrites = 24;  // the newest

ListCell seen_on(const sim::World& world, std::uint32_t member,
                 const AcknowledgedWriteStatus& write) {
  const KeptAt found = find_write(world, member, write);
  const bool deleted = write.event.type == mvccpb::EventType::Delete;
  switch (found.kept) {
    case WriteState::There: return {.text = "\u2713", .color = Color::Good};
    case WriteState::OtherRevision:
      return {.text = text("! at {}", found.revision), .color = Color::Warn};
    case WriteState::Missing:
      return {.text = deleted ? "\u2717 no trace" : "\u2717 missing", .color = Color::Bad};
    case WriteState::NotYet: return {.text = "not yet", .color = Color::Warn};
    case WriteState::Compacted: return {.text = "compacted", .color = Color::Muted};
    case WriteState::Down: return {.text = "down", .color = Color::Muted};
  }
  return {};
}

void list_matrix(const Scene& scene, RowList& list) {
  list.heading("Acknowledged writes on each member");
  // The table leaves room for the sections below it. Each click on its link lists four times as many writes.
  auto shown =
      static_cast<std::size_t>(std::max(8.0, list.canvas().height() / list.canvas().px(20) - 20));
  while (scene.view.opened.contains(text("writes {}", shown))) shown *= 4;
  const std::vector<AcknowledgedWriteStatus> writes = newest_writes(scene.now, shown + 1);
  if (writes.empty()) {
    list.note("No write has been acknowledged yet. Try: put hello world1 --via n1");
    return;
  }
  std::vector<std::string> columns{"revision", "write", "via"};
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    columns.push_back(text("n{}", no));
  }
  list.columns(columns);
  for (const auto& write : writes | std::views::reverse | std::views::take(shown)) {
    const auto& kv = write.event.kv;
    const bool deleted = write.event.type == mvccpb::EventType::Delete;
    const std::string what =
        deleted ? "delete " + bytes_text(kv.key.view(), 96)
                : bytes_text(kv.key.view(), 96) + " = " + bytes_text(kv.value.view());
    std::vector<ListCell> cells{{.text = std::to_string(kv.mod_revision)},
                                {.text = what, .face = Face::MonoDense},
                                {.text = text("n{}", write.via)}};
    for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
      cells.push_back(seen_on(scene.now, no, write));
    }
    list.row(cells, {.ref = revision_ref(write.via, kv.mod_revision, bytes_text(kv.key.view()))});
  }
  if (writes.size() > shown) list.link("Show earlier writes", text("toggle writes {}", shown));
}

// The key that is selected, else the one written last.
std::optional<Blob> reader_key(const Scene& scene) {
  const std::vector<AcknowledgedWriteStatus> writes = newest_writes(scene.now, kWrites);
  if (scene.selected.kind == Ref::Kind::Revision) {
    for (const AcknowledgedWriteStatus& write : writes) {
      if (bytes_text(write.event.kv.key.view()) == scene.selected.text) return write.event.kv.key;
    }
  }
  if (writes.empty()) return std::nullopt;
  return writes.back().event.kv.key;
}

// Shows what each member would return for a serializable read now.
void list_reader(const Scene& scene, RowList& list) {
  const auto key = reader_key(scene);
  if (!key) return;
  list.heading("What each member returns for a read of " + bytes_text(key->view(), 96));
  list.columns({"member", "value", "changed at", "version", "header revision"});
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    const VolatileState* memory = scene.running(no);
    if (memory == nullptr) {
      list.row({{.text = text("n{}", no)}, {.text = "down", .color = Color::Muted}});
      continue;
    }
    const std::int64_t now = memory->store.current_revision();
    const auto found = memory->store.find(memory->backend, backend::View::Read, key->view(), now);
    const bool there = found && *found;
    list.row({{.text = text("n{}", no), .face = Face::DenseStrong},
              {.text = there ? bytes_text((*found)->value.view(), 24) : "no such key",
               .color = there ? Color::Text : Color::Muted,
               .face = Face::MonoDense},
              {.text = there ? std::to_string((*found)->mod_revision) : std::string()},
              {.text = there ? std::to_string((*found)->version) : std::string()},
              {.text = std::to_string(now)}});
  }
}

// -- hypotheses, each with the evidence that decides it

// The first committed index at which two logs differ; 0 = none that both still hold.
std::uint64_t first_log_difference(const VolatileState& a, const VolatileState& b) {
  const raft::Log& one = a.raft.log();
  const raft::Log& two = b.raft.log();
  const Index last = std::min(one.committed(), two.committed());
  for (Index at = std::max(one.first_index(), two.first_index()); at <= last; ++at) {
    const auto& left = one.at(at);
    const auto& right = two.at(at);
    if (left.term != right.term || !(left.data == right.data)) return at.value();
  }
  return 0;
}

ListCell verdict(bool suspicious, const std::string& text) {
  return {.text = text, .color = suspicious ? Color::Bad : Color::Good};
}

ListCell logs_verdict(const std::vector<const VolatileState*>& members) {
  for (const VolatileState* one : members) {
    const std::uint64_t at = first_log_difference(*members.front(), *one);
    if (at != 0) return verdict(true, "they differ at index " + std::to_string(at));
  }
  return verdict(false, "committed entries are equal");
}

// Whether members with equal applied indexes have the same value.
template <class Of>
ListCell state_verdict(const std::vector<const VolatileState*>& members, const char* what,
                       Of&& of) {
  bool compared = false;
  for (const VolatileState* one : members) {
    for (const VolatileState* two : members) {
      if (one == two || one->applied != two->applied) continue;
      compared = true;
      if (of(*one) == of(*two)) continue;
      return verdict(true, text("{}: {}, {} at applied index {}", what, of(*one), of(*two),
                                one->applied.value()));
    }
  }
  if (!compared) {
    return {.text = "no two members have the same applied index", .color = Color::Muted};
  }
  return verdict(false, "equal at the same applied index");
}

ListCell replay_verdict(const std::vector<const VolatileState*>& members) {
  for (const VolatileState* one : members) {
    if (one->consistent_on_disk < one->consistent) continue;
    if (one->consistent_on_disk > one->applied) {
      return verdict(true,
                     "a consistent index is ahead of the applied index: entries will be skipped");
    }
  }
  return verdict(false, "no consistent index is ahead of its log");
}

void list_hypotheses(const Scene& scene, RowList& list) {
  const std::vector<const VolatileState*> members = sim::all_running(scene.now);
  if (members.empty()) return;
  list.heading("Possible causes of divergence, with evidence");
  list.columns({"hypothesis", "now", "evidence"});
  const auto row = [&](const char* invariant, const char* artefact, const ListCell& now) {
    list.row({{invariant}, now, {artefact, Color::Muted}});
  };
  row("The members committed different entries", "the logs: orrery dump-logs",
      logs_verdict(members));
  row("One member applied what another rejected", "revisions at one applied index",
      state_verdict(members, "revision",
                    [](const VolatileState& memory) { return memory.store.current_revision(); }));
  row("An auth change is on only one member", "auth revisions: endpoint status",
      state_verdict(members, "auth revision",
                    [](const VolatileState& memory) { return memory.auth.revision(); }));
  row("The records differ at one revision", "bucket diff: orrery diff-db, endpoint hashkv",
      state_verdict(members, "keys", key_count));
  row("Entries were skipped after a restart", "the consistent index: orrery dump-db",
      replay_verdict(members));
}

// -- violated invariants, in the order of their violation

void list_invariants(RowList& list, std::vector<CheckStatus> lights) {
  std::erase_if(lights, [](const CheckStatus& status) {
    return status.state != CheckStatus::State::Broken && status.state != CheckStatus::State::Healed;
  });
  if (lights.empty()) return;
  // Violations found only in a settled world have no first step, and come last.
  std::ranges::stable_sort(lights, {}, [](const CheckStatus& status) {
    return status.since.value_or(std::numeric_limits<std::size_t>::max());
  });
  list.heading("Violated invariants, earliest first");
  list.columns({"step", "now", "invariant"});
  for (const CheckStatus& status : lights) {
    const bool broken = status.state == CheckStatus::State::Broken;
    list.row({{.text = status.since ? std::to_string(*status.since) : "now"},
              {.text = broken ? "\u2717 violated" : "! holds again",
               .color = broken ? Color::Bad : Color::Warn},
              {.text = status.name, .face = Face::DenseStrong}},
             {.command = status.since ? "jump " + std::to_string(*status.since) : std::string()});
    list.note(status.sentence);
  }
}

}  // namespace

Picture draw_evidence(const Scene& scene, const std::vector<CheckStatus>& lights) {
  RowList list(scene);
  list_invariants(list, lights);
  list_matrix(scene, list);
  list_reader(scene, list);
  list_hypotheses(scene, list);
  Rect footer = list.draw();
  Canvas& canvas = list.canvas();
  canvas.legend_item(footer, "has the write",
                     [&](const Rect& at) { canvas.write(at, "\u2713", Color::Good); });
  canvas.legend_item(footer, "has it at another revision", [&](const Rect& at) {
    canvas.write(at, "!", Color::Warn, Face::Dense, Align::Centre);
  });
  return canvas.finish("whether the members agree");
}

}  // namespace orrery::scene
