// Draws the Evidence view: which members have each write, what a client that switches members reads, and what the
// members' data says about each hypothesis.
#include <algorithm>
#include <limits>
#include <optional>
#include <ranges>
#include <set>
#include <vector>

#include "base/text.h"
#include "gui/scene/base/table_layout.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using server::VolatileState;

constexpr std::size_t kWrites = 24;  // the newest

Cell seen_on(const sim::World& world, std::uint32_t member, const AcknowledgedWriteStatus& write) {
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

void draw_matrix(const Scene& scene, TableLayout& sheet) {
  sheet.line("Acknowledged writes on each member", Color::Text, Face::Bold);
  const std::vector<AcknowledgedWriteStatus> writes = newest_writes(scene.now, kWrites);
  if (writes.empty()) {
    sheet.hint("No write has been acknowledged yet. Try: put hello world1 --via n1");
    return;
  }
  std::vector<Column> columns{{"revision", 8, true}, {"write", 30}, {"via", 5}};
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    columns.push_back({text("n{}", no), 11});
  }
  sheet.head(std::move(columns));
  for (const auto& write : writes | std::views::reverse) {
    const auto& kv = write.event.kv;
    const bool deleted = write.event.type == mvccpb::EventType::Delete;
    const std::string what =
        deleted ? "delete " + bytes_text(kv.key.view(), 24)
                : bytes_text(kv.key.view(), 14) + " = " + bytes_text(kv.value.view(), 12);
    std::vector<Cell> cells{{.text = std::to_string(kv.mod_revision)},
                            {.text = what, .face = Face::Mono},
                            {.text = text("n{}", write.via)}};
    for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
      cells.push_back(seen_on(scene.now, no, write));
    }
    sheet.row(cells, {.ref = revision_ref(write.via, kv.mod_revision, bytes_text(kv.key.view()))});
  }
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
void draw_reader(const Scene& scene, TableLayout& sheet) {
  const auto key = reader_key(scene);
  if (!key) return;
  sheet.gap();
  sheet.line("What each member returns for a read of " + bytes_text(key->view(), 30), Color::Text,
             Face::Bold);
  sheet.head({{"member", 9},
              {"value", 24},
              {"changed at", 11, true},
              {"version", 8, true},
              {"header revision", 15, true}});
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    const VolatileState* memory = scene.running(no);
    if (memory == nullptr) {
      sheet.row({{.text = text("n{}", no)}, {.text = "down", .color = Color::Muted}});
      continue;
    }
    const std::int64_t now = memory->store.current_revision();
    const auto found = memory->store.find(memory->backend, backend::View::Read, key->view(), now);
    const bool there = found && *found;
    sheet.row({{.text = text("n{}", no), .face = Face::Bold},
               {.text = there ? bytes_text((*found)->value.view(), 24) : "no such key",
                .color = there ? Color::Text : Color::Muted,
                .face = Face::Mono},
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

Cell verdict(bool suspicious, const std::string& text) {
  return {.text = text, .color = suspicious ? Color::Bad : Color::Good};
}

Cell logs_verdict(const std::vector<const VolatileState*>& members) {
  for (const VolatileState* one : members) {
    const std::uint64_t at = first_log_difference(*members.front(), *one);
    if (at != 0) return verdict(true, "they differ at index " + std::to_string(at));
  }
  return verdict(false, "committed entries are equal");
}

// Whether members with equal applied indexes have the same value.
template <class Of>
Cell state_verdict(const std::vector<const VolatileState*>& members, const char* what, Of&& of) {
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

Cell replay_verdict(const std::vector<const VolatileState*>& members) {
  for (const VolatileState* one : members) {
    if (one->consistent_on_disk < one->consistent) continue;
    if (one->consistent_on_disk > one->applied) {
      return verdict(true,
                     "a consistent index is ahead of the applied index: entries will be skipped");
    }
  }
  return verdict(false, "no consistent index is ahead of its log");
}

void draw_hypotheses(const Scene& scene, TableLayout& sheet) {
  const std::vector<const VolatileState*> members = sim::all_running(scene.now);
  if (members.empty()) return;
  sheet.gap();
  sheet.line("Possible causes of divergence, with evidence", Color::Text, Face::Bold);
  sheet.head({{"hypothesis", 45}, {"now", 38}});
  const auto row = [&](const char* invariant, const char* artefact, const Cell& now) {
    sheet.row({{.text = invariant}, now});
    sheet.paragraph(text("evidence: {}", artefact), Color::Muted, 3);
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

void draw_invariants(TableLayout& sheet, std::vector<CheckStatus> lights) {
  std::erase_if(lights, [](const CheckStatus& status) {
    return status.state != CheckStatus::State::Broken && status.state != CheckStatus::State::Healed;
  });
  if (lights.empty()) return;
  // Violations found only in a settled world have no first step, and come last.
  std::ranges::stable_sort(lights, {}, [](const CheckStatus& status) {
    return status.since.value_or(std::numeric_limits<std::size_t>::max());
  });
  sheet.line("Violated invariants, earliest first", Color::Text, Face::Bold);
  sheet.head({{"step", 6, true}, {"now", 15}, {"claim", 34}});
  for (const CheckStatus& status : lights) {
    const bool broken = status.state == CheckStatus::State::Broken;
    sheet.row({{.text = status.since ? std::to_string(*status.since) : "now"},
               {.text = broken ? "\u2717 violated" : "! holds again",
                .color = broken ? Color::Bad : Color::Warn},
               {.text = status.name, .face = Face::Bold}},
              {.command = status.since ? "jump " + std::to_string(*status.since) : std::string()});
    sheet.paragraph(status.sentence, Color::Muted, 3);
  }
  sheet.gap();
}

}  // namespace

Picture draw_evidence(const Scene& scene, const std::vector<CheckStatus>& lights) {
  TableLayout sheet(scene);
  draw_invariants(sheet, lights);
  draw_matrix(scene, sheet);
  draw_reader(scene, sheet);
  draw_hypotheses(scene, sheet);
  return sheet.finish();
}

}  // namespace orrery::scene
