// The Storage view, which follows requests through one member to its files. Memory is above disk, so data becomes
// durable as it moves down, and the Raft log is left of the store that it is applied to. "If it crashed now" fades
// what a crash would lose and says what a restart would do.
#include <algorithm>
#include <map>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/member_values.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/base/row_list.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/debugger/log_window.h"
#include "gui/scene/member_detail/after_crash.h"
#include "gui/scene/member_detail/flow_labels.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/views/views.h"
#include "mvcc/revision.h"
#include "replay/open_reads.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kStorageRow = 23;
constexpr double kStorageLine = 18;
constexpr std::size_t kMaxStorageRows = 24;

// A restart reads the whole store, which takes longer than a frame.
std::shared_ptr<const AfterCrash> remembered_crash(const sim::World& world, std::uint32_t no) {
  static Memo<AfterCrash, 4> memo;
  return memo.get(world.member_digest(no),
                  [&] { return ask_after_crash(world, no, kMaxStorageRows); });
}

class StoragePainter {
 public:
  StoragePainter(const Scene& scene, bool asks_crash)
      : scene_(scene),
        canvas_(scene),
        memory_(scene.running(scene.member)),
        before_(scene.running_before(scene.member)),
        log_(scene.now.member(scene.member)) {
    if (memory_ != nullptr) held_ = read_holdings(scene.now, scene.member, kMaxStorageRows);
    if (memory_ == nullptr || asks_crash) after_ = remembered_crash(scene.now, scene.member);
    if (after_ != nullptr && after_->refusal.empty()) {
      held_.log_file = after_->log;
      held_.saved = after_->saved;
    } else if (memory_ == nullptr) {
      held_.log_file = end_of_log(scene.now.member(scene.member), kMaxStorageRows);
    }
  }

  const char* subtitle() const {
    if (memory_ == nullptr) return "down: only its disk is left";
    if (is_ghost()) return "what a crash now would leave";
    return "from request to disk";
  }

  Picture draw() {
    canvas_.forbid_zoom();
    const double bottom = draw_outlook();
    const double gap = px(is_roomy() ? 26 : 4);
    const double calls = px(kStorageRow) * static_cast<double>(call_rows());
    const double middle = memory_ == nullptr ? px(30) : (bottom - gap + calls) / 2;
    const Rect memory(px(6), px(4), canvas_.width() - px(12), middle - px(4));
    const Rect disk(memory.left(), middle + gap, memory.width(), bottom - middle - gap);
    canvas_.picture().round(memory, Color::Page, Color::Line, 1, px(8));
    canvas_.picture().round(disk, Color::Faint, Color::None, 1, px(8));
    draw_memory(memory);
    const bool has_title =
        is_roomy() || scene_.evidence.names(narration::NamedItem::Kind::ConsistentIndex);
    if (has_title) draw_disk_title(title_line(disk));
    const Rect files = disk.adjusted(0, has_title ? px(22) : 0, 0, 0);
    draw_entries(column(files, true), true);
    draw_changes(column(files, false), true);
    if (is_roomy() && after_ == nullptr) draw_flows(memory, disk);
    return canvas_.finish(subtitle());
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  bool is_roomy() const { return canvas_.height() >= px(280); }
  bool is_ghost() const { return memory_ != nullptr && after_ != nullptr; }
  std::size_t call_rows() const {
    if (canvas_.height() >= px(480)) return 2;
    if (is_roomy()) return 1;
    return 0;
  }

  Rect title_line(const Rect& band) const {
    return {band.left() + px(8), band.top() + px(3), band.width() - px(16), px(20)};
  }

  Rect column(const Rect& band, bool is_log) const {
    const double width = band.width() / 2 - px(is_roomy() ? 22 : 10);
    return {is_log ? band.left() + px(8) : band.right() - px(8) - width, band.top(), width,
            band.height() - px(3)};
  }

  // Returns where the bands end.
  double draw_outlook() {
    if (after_ == nullptr) return canvas_.height() - px(4);
    std::string text;
    if (memory_ != nullptr && after_->refusal.empty()) {
      const Outlook log = log_outlook(scene_.now, scene_.member, *after_);
      text = log.first + (log.rest.empty() ? " " : " " + log.rest + " ");
    }
    const Outlook store = store_outlook(scene_.member, *after_);
    text += store.first.empty() ? store.rest : store.first + " " + store.rest;
    auto lines = wrapped(*scene_.metrics.measurer, text, Face::Dense, canvas_.width() - px(26));
    // The text may take up to half of the panel. Beyond that it loses whole sentences from its start.
    const auto max_lines = static_cast<std::size_t>(canvas_.height() / 2 / px(kStorageLine));
    for (std::size_t at = 0; lines.size() > max_lines && at != std::string::npos;) {
      at = text.find(". ", at + 1);
      const std::string_view rest =
          at == std::string::npos ? "" : std::string_view(text).substr(at + 2);
      lines = wrapped(*scene_.metrics.measurer, rest, Face::Dense, canvas_.width() - px(26));
    }
    const double top =
        canvas_.height() - px(4) - px(kStorageLine) * static_cast<double>(lines.size());
    Rect line = canvas_.line_at(top, px(kStorageLine));
    canvas_.picture().item({.area = canvas_.line_at(top, canvas_.height() - top), .name = text});
    for (const std::string& one : lines) {
      canvas_.write(line, one, after_->refusal.empty() ? Color::Text : Color::Bad);
      line.translate(0, line.height());
    }
    return top - px(4);
  }

  void draw_disk_title(const Rect& line) {
    const double end = canvas_.write(line, "Disk", Color::Text, Face::LabelStrong);
    if (scene_.hides_commit || (after_ != nullptr && !after_->refusal.empty())) return;
    const std::uint64_t index =
        after_ != nullptr ? after_->store_has : memory_->consistent_on_disk.value();
    MemberValue value = consistent_index_value(index);
    if (memory_ != nullptr && after_ == nullptr && memory_->snapshot_index.value() != 0) {
      value.labels.insert(value.labels.begin(), text("{}, snapshot at {}", value.labels.front(),
                                                     with_commas(memory_->snapshot_index.value())));
    }
    draw_member_values(canvas_, scene_, from_x(line, end + px(8)), {value});
  }

  void draw_memory(const Rect& band) {
    Rect title = title_line(band);
    if (memory_ == nullptr) {
      canvas_.restart_link(title);
      const std::string message = text("n{} is down: its memory is gone", scene_.member);
      canvas_.write(title, message, Color::Bad, Face::LabelStrong);
      return canvas_.picture().item({.area = title, .name = message});
    }
    const std::string label =
        is_ghost() ? "Back to the running member" : text("If n{} crashed now", scene_.member);
    canvas_.link(title, canvas_.fitting({label, is_ghost() ? "Back" : label}, title.width() / 2),
                 {.name = label, .view_action = "toggle crash"});
    const double end =
        canvas_.write(title, is_ghost() ? "Memory: all of it would be gone" : "Memory",
                      is_ghost() ? Color::Bad : Color::Text, Face::LabelStrong);
    if (!is_ghost()) {
      draw_member_values(canvas_, scene_, from_x(title, end + px(8)),
                         values_in_memory(scene_, *memory_));
    }
    const double calls = px(kStorageRow) * static_cast<double>(call_rows());
    draw_calls(Rect(title.left(), title.bottom(), band.width() - px(16), px(kStorageRow)));
    const Rect lists = band.adjusted(0, px(23) + calls, 0, 0);
    draw_entries(column(lists, true), false);
    draw_changes(column(lists, false), false);
    if (!is_roomy() || is_ghost()) return;
    // An arrow beside a row says that this entry made that revision. Without such a pair, it joins the headings.
    canvas_.picture().end_part();
    Point middle(band.centre().x(), lists.top() + px(kStorageLine / 2));
    if (applied_.empty()) canvas_.arrow(middle - Point(px(7), 0), middle + Point(px(7), 0));
    for (const auto& [entry, revision] : applied_) {
      const Point bend(revision.left() - px(9), revision.centre().y());
      canvas_.picture().line({entry.right(), entry.centre().y()}, bend, Color::Muted, 2);
      canvas_.arrow(bend, bend + Point(px(9), 0));
      middle = {band.centre().x(), bend.y()};
    }
    const std::string next = scene_.hides_commit ? "" : apply_flow(*memory_);
    canvas_.picture().item(
        {.area = Rect::around(middle, px(kStorageLine / 2)),
         .name = "Committed entries are applied to the store" + (next.empty() ? "" : ": " + next)});
  }

  void draw_calls(Rect line) {
    if (call_rows() == 0) return;
    if (held_.calls.empty()) {
      canvas_.write(line, text("No client waits at n{}.", scene_.member), Color::Muted);
    }
    const std::size_t shown = std::min(held_.calls.size(), call_rows());
    for (std::size_t i = 0; i < shown; ++i, line.translate(0, line.height())) {
      const HeldCall& call = held_.calls[i];
      const Ref ref{.kind = Ref::Kind::Client, .number = call.client};
      if (i + 1 == shown && shown < held_.calls.size()) {
        const std::string more = counted(held_.calls.size() - shown, "more request");
        canvas_.link(line, more, {.name = more + " waiting", .view_action = "only requests"});
      }
      draw_card(line, {.related = scene_.selected == ref}, is_ghost());
      write_row(line, text("c{}: {}", call.client, call.asks), call.waits);
      canvas_.picture().item({.area = line,
                              .name = text("c{}: {}, {}", call.client, call.asks, call.waits),
                              .ref = ref});
    }
  }

  void draw_card(const Rect& row, const Highlight& highlight, bool is_volatile) {
    const Color plain = is_volatile && is_ghost() ? Color::None : Color::Card;
    canvas_.outline(row.adjusted(0, 1, 0, -1),
                    highlight.tint() == Color::None ? plain : highlight.tint(),
                    is_volatile ? Color::Muted : Color::Line, 1, is_volatile);
  }

  void write_row(Rect row, const std::string& text, const std::string& note,
                 Color note_color = Color::Muted) {
    row = row.adjusted(px(6), 0, -px(6), 0);
    const std::string right = canvas_.fitting(
        {note, ""},
        std::max(row.width() * 0.45, row.width() - canvas_.text_width(text, Face::Dense) - px(10)),
        Face::Small);
    canvas_.write(row, right, note_color, Face::Small, Align::Right);
    row.set_width(row.width() - canvas_.text_width(right, Face::Small) - px(6));
    canvas_.write(row,
                  elide_middle(text, {*scene_.metrics.measurer, Face::Dense, row.width() - 2}));
  }

  std::size_t rows_in(const Rect& area) const {
    const double rows = (area.height() - px(kStorageLine)) / px(kStorageRow);
    return static_cast<std::size_t>(std::max(0.0, rows));
  }

  // Writes a list's heading, and returns its first row.
  Rect draw_heading(const Rect& area, const std::string& title, const std::string& count,
                    const std::string& brief) {
    const Rect line(area.left(), area.top(), area.width(), px(kStorageLine));
    const double end = canvas_.write(line, title, Color::Text, Face::DenseStrong);
    const Rect rest = from_x(line, end + px(8));
    canvas_.write(rest, canvas_.fitting({count, brief, ""}, rest.width()), Color::Muted);
    canvas_.picture().item({.area = line, .name = title + ": " + count});
    return {area.left(), line.bottom(), area.width(), px(kStorageRow)};
  }

  bool is_refused(const LogCell& cell) const {
    return !scene_.hides_commit &&
           refusal_at(scene_, scene_.member, {Term(cell.term), Index(cell.index)}) != nullptr;
  }

  std::string entry_state(const LogCell& cell) const {
    if (!cell.on_disk) return "not fsynced";
    if (scene_.hides_commit) return {};
    if (is_refused(cell)) return "refused";
    if (cell.index <= memory_->applied.value()) return "applied";
    return cell.index <= held_.log.committed ? "committed" : "not committed";
  }

  bool is_entry_touched(const LogCell& cell, bool in_file) const {
    if (before_ == nullptr || memory_ == nullptr) return false;
    const Index index(cell.index);
    if (index < before_->raft.log().first_index()) return false;
    if (!before_->raft.log().has({Term(cell.term), index})) return true;
    if (in_file) return !is_on_disk(*before_, index);
    return (before_->applied < index) != (memory_->applied < index) ||
           (before_->raft.log().committed() < index) != (memory_->raft.log().committed() < index);
  }

  std::string log_summary(const LogEnd& log, bool names_last_entry) const {
    if (sim::is_wiped(scene_.now.member(scene_.member))) return "wiped";
    if (!log.is_known) return "unreadable";
    if (log.last == 0) return "empty";
    if (log.cells.empty()) return text("snapshot at entry {}", with_commas(log.last));
    return names_last_entry ? text("up to entry {}", with_commas(log.last)) : "";
  }

  void draw_entries(const Rect& area, bool in_file) {
    const LogEnd& log = in_file ? held_.log_file : held_.log;
    const std::size_t shown = std::min(rows_in(area), log.cells.size());
    const std::string count = log_summary(log, shown == 0 || in_file);
    Rect row = draw_heading(area, in_file ? "WAL" : "Raft log", count, count);
    if (count.empty() && log_.first() + shown <= log.last) {
      Rect heading(area.left() + px(56), area.top(), area.width() - px(56), px(kStorageLine));
      const std::string earlier = with_commas(log.last + 1 - log_.first() - shown) + " earlier";
      canvas_.link(heading, earlier, {.name = earlier + " entries", .view_action = "only entries"});
    }
    for (const LogCell& cell : std::span(log.cells).last(shown)) {
      draw_entry(cell, row, in_file);
      row.translate(0, row.height());
    }
  }

  static const char* entry_place(const LogCell& cell, bool in_file) {
    if (in_file) return "log file, which survives a crash";
    if (cell.on_disk) return "memory and on its disk";
    return "memory only";
  }

  void draw_entry(const LogCell& cell, const Rect& row, bool in_file) {
    const Ref ref{.kind = Ref::Kind::Entry, .member = scene_.member, .number = cell.index};
    const Highlight highlight{is_entry_touched(cell, in_file), scene_.selected == ref};
    const bool is_durable = in_file || (cell.on_disk && !is_ghost());
    const raftpb::Entry* entry = log_.at(cell.index);
    const bool is_known = entry != nullptr && entry->term.value() == cell.term;
    const double wide = canvas_.text_width(std::to_string(cell.index), Face::SmallStrong) + px(12);
    canvas_.picture().begin({.name = text("{} {}", in_file ? "file" : "log", cell.index)});
    draw_card(row, highlight, !is_durable);
    canvas_.log_cell(Rect(row.left() + px(3), row.top() + px(3.5), wide, row.height() - px(7)),
                     {std::to_string(cell.index), cell.term, is_durable}, Face::SmallStrong);
    const std::string state = in_file || is_ghost() ? "" : entry_state(cell);
    const bool shows_refusal = !state.empty() && cell.on_disk && is_refused(cell);
    write_row(from_x(row, row.left() + wide + px(3)),
              is_known ? entry_summary(scene_.now, *entry) : "",
              state.empty() ? text("term {}", cell.term) : state,
              shows_refusal ? Color::Bad : Color::Muted);
    const char* place = entry_place(cell, in_file);
    canvas_.picture().item(
        {.area = row,
         .name = text("entry {} in n{}'s {}, term {}{}{}", cell.index, scene_.member, place,
                      cell.term, shows_refusal ? "; refused" : "", highlight.suffix()),
         .ref = ref});
    if (!in_file) entry_rows_[cell.index] = row;
  }

  bool is_change_touched(const HeldChange& change, bool in_file) const {
    if (before_ == nullptr || memory_ == nullptr) return false;
    if (change.revision > before_->store.current_revision()) return true;
    const mvcc::BucketKeyBytes key(mvcc::Revision{.main = change.revision, .sub = 0});
    const auto& batch = before_->backend.batch()[static_cast<std::size_t>(backend::Bucket::Key)];
    return in_file && !batch.empty() && batch.begin()->first.view() <= BytesView(key);
  }

  std::string changes_summary(bool in_file) const {
    if (!in_file) {
      if (held_.unsaved.empty()) return "all of it is in the backend";
      return counted(held_.unsaved_count, "revision") + " not in the backend";
    }
    if (memory_ != nullptr && after_ == nullptr && memory_->backend.has_open_reads()) {
      return counted(explain::pinned_pages(memory_->backend).size(), "page") + " pinned by reads";
    }
    if (!held_.saved.empty()) return text("up to revision {}", held_.saved.back().revision);
    const bool fails = after_ != nullptr && !after_->refusal.empty() && memory_ == nullptr;
    return fails ? "unreadable" : "no key yet";
  }

  void draw_changes(const Rect& area, bool in_file) {
    const std::vector<HeldChange>& changes = in_file ? held_.saved : held_.unsaved;
    const std::size_t shown = std::min(rows_in(area), changes.size());
    const std::string count = changes_summary(in_file);
    const std::string brief =
        in_file || changes.empty() ? count : counted(held_.unsaved_count, "revision");
    Rect row = draw_heading(area, in_file ? "Backend" : "Store", count, brief);
    for (const HeldChange& change : std::span(changes).last(shown)) {
      draw_change(change, row, in_file);
      row.translate(0, row.height());
    }
  }

  const char* change_place(const HeldChange& change, bool in_file) const {
    if (in_file) return "backend file, which survives a crash";
    if (change.revision <= memory_->store.current_revision())
      return "memory only, in the read buffer";
    return "memory, not yet visible to readers";
  }

  void draw_change(const HeldChange& change, const Rect& row, bool in_file) {
    const Ref ref = revision_ref(scene_.member, change.revision, std::string(change.key.view()));
    const Ref& selected = scene_.selected;
    const Highlight highlight{
        is_change_touched(change, in_file),
        selected == ref || (selected.kind == Ref::Kind::Entry && selected.number == change.entry)};
    canvas_.picture().begin({.name = text("revision {}", change.revision)});
    draw_card(row, highlight, !in_file);
    const double end =
        canvas_.write(from_x(row, row.left() + px(6)), std::to_string(change.revision), Color::Text,
                      Face::DenseStrong);
    const bool is_buffered = !in_file && change.revision <= memory_->store.current_revision();
    const std::string note = change.entry == 0 ? "" : text("entry {}", change.entry);
    write_row(from_x(row, end), change.description,
              is_buffered && memory_->backend.has_open_reads() ? "read buffer" : note);
    const auto maker = entry_rows_.find(change.entry);
    if (!in_file && maker != entry_rows_.end()) applied_.emplace_back(maker->second, row);
    const char* place = change_place(change, in_file);
    canvas_.picture().item(
        {.area = row,
         .name = text("revision {}: {}, in n{}'s {}{}", change.revision, change.description,
                      scene_.member, place, highlight.suffix()),
         .ref = ref});
  }

  std::string flow_text(bool is_log) const {
    if (is_log) return log_flow(*memory_, held_.log);
    if (held_.unsaved.empty()) return "";
    return save_flow(scene_.now, scene_.member);
  }

  void draw_flows(const Rect& memory, const Rect& disk) {
    const Rect gap(memory.left(), memory.bottom(), memory.width(),
                   disk.top() - memory.bottom() + px(3));
    canvas_.picture().begin({.name = "flows", .quiet = true});
    for (const bool is_log : {true, false}) {
      const Rect line = column(gap, is_log);
      const std::string busy = flow_text(is_log);
      const std::string verb = is_log ? "write and fsync" : "commit";
      const std::string message = busy.empty() ? verb : text("{}: {}", verb, busy);
      const double x = line.left() + px(14);
      canvas_.arrow({x, line.top() + px(3)}, {x, line.bottom() - px(3)});
      const Rect rest = from_x(line, x + px(12));
      canvas_.write(rest, canvas_.fitting({message, busy}, rest.width()),
                    busy.empty() ? Color::Muted : Color::Accent);
      canvas_.picture().item({.area = line, .name = message});
    }
  }

  const Scene& scene_;
  Canvas canvas_;
  const server::VolatileState* memory_;  // null while it is down
  const server::VolatileState* before_;
  MemberLog log_;
  MemberContents held_;
  std::map<std::uint64_t, Rect> entry_rows_;    // in memory, by index
  std::vector<std::pair<Rect, Rect>> applied_;  // the rows of an entry and of its revision
  std::shared_ptr<const AfterCrash>
      after_;  // set if it is down, or the user asks what a crash would leave
};

// The whole list that one of the view's counts stands for. requires: the member is up
Picture draw_storage_list(const Scene& scene, bool of_entries) {
  RowList list(scene);
  if (of_entries) {
    const MemberLog log(scene.now.member(scene.member));
    list.columns({"entry", "term", "content"});
    for (std::uint64_t index = log.first(); index <= log.last(); ++index) {
      const raftpb::Entry& entry = *log.at(index);
      list.row({{text("{}", index)},
                {text("{}", entry.term.value())},
                {entry_summary(scene.now, entry)}},
               {.ref = {Ref::Kind::Entry, scene.member, index}});
    }
  } else {
    list.columns({"client", "request", "state"});
    for (const HeldCall& call : read_holdings(scene.now, scene.member, kMaxStorageRows).calls)
      list.row({{text("c{}", call.client)}, {call.asks}, {call.waits}});
  }
  Rect footer = list.draw();
  list.canvas().link(footer, "Back", {.name = "Back to the write path", .view_action = "only"});
  return list.canvas().finish(of_entries ? "the Raft log in memory" : "waiting requests");
}

}  // namespace

Picture draw_storage(const Scene& scene) {
  const bool lists_entries = scene.view.opened.contains("entries");
  if ((lists_entries || scene.view.opened.contains("requests")) &&
      scene.running(scene.member) != nullptr)
    return draw_storage_list(scene, lists_entries);
  return StoragePainter(scene, scene.view.opened.contains("crash")).draw();
}

}  // namespace orrery::scene
