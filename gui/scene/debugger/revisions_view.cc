// The Revisions view: one row for each key and one column for each revision of one member's MVCC
// store, with the compaction line and the marks of the last step (revision_marks.h).
#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/comparisons/comparison_text.h"
#include "gui/scene/debugger/compaction_bar.h"
#include "gui/scene/debugger/compared_revisions_view.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/debugger/record_notes.h"
#include "gui/scene/debugger/revision_axis.h"
#include "gui/scene/debugger/revision_marks.h"
#include "gui/scene/debugger/revision_window.h"
#include "gui/scene/debugger/view_footer.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kRevisionHeader = 26;
constexpr double kTightRevisionRow = 18;
constexpr double kRevisionRow = 19.5;
constexpr double kFoldedRevisionRow = 24;  // if not all keys fit anyway
constexpr double kNaturalRevisionRow = 34;
constexpr double kRoomyRevisionRow = 70;
constexpr double kRevisionColumn = 52;
constexpr double kColumnWithField = 68;  // has room for one field of a long value
constexpr double kWidestValue = 110;
constexpr double kResultColumn = 68;
constexpr double kKeyColumn = 104;  // has room for the title of a compaction's bar
constexpr double kNarrowKeyColumn = 70;
constexpr double kRowsBeforeCaption = 8;
constexpr double kColumnsBeforeResults = 6;
constexpr std::size_t kListedRevisions = 8;  // of a generation, the newest
constexpr std::size_t kListedGenerations = 3;

constexpr std::int64_t kShortHistory = 24;  // revisions

constexpr const char* kGoneExplanation = "; gone: the compaction deleted it";

struct RecordLook {
  Color fill = Color::Card;
  Color pen = Color::Wire;
  Color ink = Color::Text;
  bool dashed = false;
  const char* word = "";         // for the legend
  const char* explanation = "";  // for the tooltip
};

RecordLook look_of(const KeyRecord& record, RecordRole role) {
  switch (record.state) {
    case KeyRecord::State::Kept:
      return {Color::Card, Color::Text, Color::Text, false, "kept", "; the compaction keeps it"};
    case KeyRecord::State::Pending:
      return {Color::Card,     Color::Frame,
              Color::Text,     true,
              "to be deleted", "; pending: a later batch of the compaction deletes it"};
    case KeyRecord::State::Gone:
      if (record.has_just_gone)
        return {kTouchedTint, Color::Accent, Color::Accent, true, "", kGoneExplanation};
      return {Color::Faint, Color::Frame, Color::Muted, true, "", kGoneExplanation};
    case KeyRecord::State::Missing:
      return {Color::Bad,      Color::Bad,
              Color::OnAccent, false,
              "lost",          "; acknowledged to a client, but this member has no record of it"};
    case KeyRecord::State::Stored: break;
  }
  if (role == RecordRole::Taken) return {kTouchedTint, Color::Accent, Color::Accent};
  if (role == RecordRole::Ignored) return {Color::Card, Color::Line, Color::Frame};
  return record.tombstone ? RecordLook{Color::Faint, Color::Wire, Color::Muted} : RecordLook();
}

// "{2, 5, 7t} {9}", with the tombstones marked as in etcd's bucket.
std::string generations_text(const mvcc::KeyIndex& index, std::size_t listed) {
  const Sequence<mvcc::Generation>& all = index.generations();
  std::vector<std::string> out;
  if (all.size() > kListedGenerations) out.emplace_back("\u2026");
  for (std::size_t g = all.size() - std::min(all.size(), kListedGenerations); g < all.size(); ++g) {
    const Sequence<mvcc::Revision>& revisions = all[g].revisions;
    std::vector<std::string> numbers;
    if (revisions.size() > listed) numbers.emplace_back("\u2026");
    for (std::size_t i = revisions.size() - std::min(revisions.size(), listed);
         i < revisions.size(); ++i) {
      numbers.push_back(std::to_string(revisions[i].main));
    }
    if (revisions.empty()) numbers.emplace_back("empty");
    out.push_back(text("{{{}{}}}", joined(numbers, ", "), g + 1 < all.size() ? "t" : ""));
  }
  return joined(out, " ");
}

// The widths that the keys and the values need, judged by the latest records and the first keys of the index.
std::pair<double, double> needed_widths(const Canvas& canvas, const backend::Backend& backend,
                                        const server::VolatileState* memory, std::int64_t newest) {
  std::vector<Blob> keys;
  double values = canvas.px(34);
  for (std::int64_t at = newest; at > std::max<std::int64_t>(1, newest - kShortHistory); --at) {
    for (const mvccpb::KeyValue& kv : changes_of(backend, at, 2)) {
      keys.push_back(kv.key);
      const std::string label = mvcc::is_tombstone(kv) ? "del" : quoted_value(kv.value);
      values = std::max(values, canvas.text_width(label, Face::Dense) + canvas.px(12));
    }
  }
  if (memory != nullptr) {
    for (const auto& [key, index] : memory->store.index().keys()) {
      if (std::cmp_greater(keys.size(), 3 * kShortHistory)) break;
      keys.push_back(key.blob());
    }
  }
  const std::vector<BytesView> views(std::from_range, keys | std::views::transform(&Blob::view));
  const Bytes prefix = shared_prefix(views);
  double width = std::clamp(canvas.width() - canvas.px(kColumnsBeforeResults * kRevisionColumn + 8),
                            canvas.px(kNarrowKeyColumn), canvas.px(kKeyColumn));
  if (!prefix.empty()) width = canvas.text_width(key_text(prefix), Face::MonoSmall) + canvas.px(74);
  for (const BytesView key : views) {
    width =
        std::max(width, canvas.text_width(key_text(key.substr(prefix.size())), Face::MonoStrong) +
                            canvas.px(22));
  }
  return {width, std::min(values, canvas.px(kWidestValue))};
}

NaturalSize natural_size_of_revisions(const Scene& scene) {
  const server::VolatileState* memory = sim::find_running(scene.now, scene.member);
  if (memory != nullptr && newest_revision(*memory) > kShortHistory) return {};
  const SelectionLinks none;
  const RevisionWindow window(scene, none);
  if (window.backend() == nullptr || window.last_possible() > kShortHistory) return {};
  const Canvas canvas(scene);
  const auto [keys, values] = needed_widths(canvas, *window.backend(), memory, window.newest());
  const double wide = keys + canvas.px(kResultColumn + 8) +
                      std::min(values, canvas.px(kColumnWithField)) *
                          static_cast<double>(window.last_possible() - 1);
  const auto rows = static_cast<double>(window.key_count());
  const double rest = kRevisionHeader + kRevisionTagLine + kCaptionBand + kToolsLine + 4;
  const double high = window.compaction() ? rest + kCompactionBarLine + rows * kRowWithNote
                                          : rest + rows * kNaturalRevisionRow;
  return {.whole = {{wide, canvas.px(high)}, {wide, canvas.px(rest + rows * kFoldedRevisionRow)}}};
}

class RevisionPainter {
 public:
  explicit RevisionPainter(const Scene& scene)
      : scene_(scene),
        canvas_(scene),
        footer_(canvas_),
        links_(link_selection(scene)),
        window_(scene, links_),
        cancellation_(cancellation_of_named_watcher(scene)) {}

  Picture draw() {
    if (window_.backend() == nullptr) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size),
                          text("n{} has no readable store.", scene_.member),
                          "It is down, and its database file is missing or damaged.");
      return canvas_.finish({});
    }
    lay_out();
    if (window_.rows().empty()) {
      draw_empty();
    } else {
      draw_grid();
    }
    canvas_.picture().end_part();
    draw_footer();
    record_framing();
    return canvas_.finish(subtitle());
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  // The column before the window's first revision holds each key's earlier record.
  double x_of(std::int64_t revision) const {
    const std::vector<std::int64_t>& columns = window_.columns();
    const std::int64_t column = revision < window_.first()
                                    ? -1
                                    : std::ranges::lower_bound(columns, revision) - columns.begin();
    return left_ + step_ * static_cast<double>(column + (has_earlier() ? 1 : 0));
  }
  bool has_earlier() const {
    if (!window_.is_filtered()) return window_.first() > 2;
    return std::ranges::any_of(window_.rows(),
                               [](const KeyLine& row) { return row.earlier.has_value(); });
  }
  double y_of(std::size_t row) const { return top_ + pitch_ * static_cast<double>(row); }

  bool shows_compaction_notes() const {
    return window_.compaction() && !window_.has_mark() && !is_scanning(window_) &&
           !window_.is_filtered();
  }
  double bar_height() const { return has_bar_ ? px(kCompactionBarLine) : 0; }

  void record_framing() {
    Framing& framing = canvas_.picture().framing;
    framing.label_width = left_;
    framing.columns = window_.columns();
    for (const KeyLine& row : window_.rows()) framing.keys.emplace_back(row.key.view());
    framing.has_band = window_.compaction().has_value();
  }

  void hand_out_height() {
    ViewRoom room(canvas_.height());
    room.need(px(kRevisionHeader + 2 * kTightRevisionRow + 4));
    footer_.take_tools(room);
    room.need(px(kRevisionTagLine));
    has_bar_ = window_.compaction() && !window_.compaction()->batches.empty() &&
               room.take(px(kCompactionBarLine));
    const double rows =
        std::clamp(static_cast<double>(window_.key_count()), 2.0, kRowsBeforeCaption);
    room.need(px(kTightRevisionRow * (rows - 2)));
    footer_.take_caption(room);
    top_ = px(kRevisionHeader);
    bottom_ = footer_.top() - px(2);
  }

  void lay_out() {
    hand_out_height();
    notice_ = notice();
    const double free = bottom_ - top_ - bar_height();
    const auto keys = static_cast<double>(window_.key_count());
    // The line of a step's tag stays free, so that the rows hold still, unless they are short of room.
    const bool has_tag = window_.has_mark() || is_scanning(window_) || footer_.has_band();
    const double for_rows = free - px(has_tag ? kRevisionTagLine : 0);
    const bool folds = footer_.has_band() && keys * px(kRevisionRow) > for_rows;
    const double preferred =
        px(std::clamp((folds ? kFoldedRevisionRow : kRevisionRow) * scene_.view.zoom_factor(),
                      kTightRevisionRow, kRoomyRevisionRow));
    const double rows = std::max(1.0, std::floor(std::min((folds ? for_rows : free) / preferred,
                                                          for_rows / px(kTightRevisionRow))));
    const std::int64_t columns = lay_out_columns();
    window_.choose(columns, static_cast<std::size_t>(rows));
    const auto used = static_cast<double>(std::max<std::size_t>(1, window_.rows().size()));
    pitch_ = std::min(px(kRoomyRevisionRow), for_rows / used);
    // Notes reach below the last row.
    if (!has_tag && shows_compaction_notes())
      pitch_ = std::min(pitch_, std::max(px(kTightRevisionRow), (free - px(12)) / used));
    const auto page = static_cast<std::int64_t>(rows);
    canvas_.scroll_rows({static_cast<std::int64_t>(window_.first_row()), 0,
                         static_cast<std::int64_t>(window_.row_total()) - page, page});
    canvas_.scroll_columns({window_.last(), columns + 1, window_.last_possible(), columns});
    if (window_.is_filtered()) scroll_matching_columns();
  }

  void scroll_matching_columns() {
    auto& gestures = canvas_.picture().gestures;
    gestures.erase("left");
    gestures.erase("right");
    if (has_earlier()) gestures["left"] = text("column {}", window_.first() - 1);
    if (scene_.view.column) gestures["right"] = "follow";
  }

  // Of the run beside this one, if that has more.
  std::int64_t revision_count() const {
    const server::VolatileState* beside =
        scene_.beside == nullptr ? nullptr : sim::find_running(*scene_.beside, scene_.member);
    return std::max<std::int64_t>({1, window_.last_possible() - 1,
                                   beside == nullptr ? 0 : beside->store.current_revision() - 1});
  }

  // The column of results is there from step to step, so that a result moves nothing.
  double columns_width(double left) const {
    ViewRoom room(canvas_.width() - left - px(8));
    room.need(px(kColumnsBeforeResults * kRevisionColumn));
    room.take(px(kResultColumn));
    return room.left() + px(kColumnsBeforeResults * kRevisionColumn);
  }

  // The width of the keys, and how many columns fit beside them.
  std::pair<double, std::int64_t> choose_zoom() const {
    const Framing* held = scene_.held_framing();
    if (held != nullptr && held->slots > 0) return {held->label_width, held->slots};
    const auto [keys, values] =
        needed_widths(canvas_, *window_.backend(), window_.running(), window_.newest());
    const double left = std::min(keys, std::max(canvas_.width() * 0.32, px(kKeyColumn)));
    const double free = columns_width(left);
    // A short history or a wide panel leaves room for the values.
    const double roomy = std::min(px(kWidestValue), free / static_cast<double>(revision_count()));
    const double least = px(values >= px(kWidestValue) ? kColumnWithField : kRevisionColumn);
    const double base =
        std::max(roomy, std::min(values, std::max(least, free / (kColumnsBeforeResults + 1))));
    const double digits =
        canvas_.text_width(text("<{}", window_.last_possible()), Face::DenseStrong) + px(4);
    const double count = std::max(
        2.0,
        std::floor(free / std::max({base * scene_.view.zoom_factor(), digits, px(28)}) + 1e-6));
    return {left, static_cast<std::int64_t>(count)};
  }

  // Returns how many revisions get a column.
  std::int64_t lay_out_columns() {
    const auto [left, slots] = choose_zoom();
    left_ = left;
    step_ = columns_width(left) / static_cast<double>(slots);
    canvas_.picture().framing.slots = slots;
    // If not all fit, one column stands for the earlier ones.
    return slots >= revision_count() ? slots : slots - 1;
  }

  void draw_empty() {
    const Rect area(0, 0, canvas_.width(), bottom_);
    begin("empty state");
    if (!scene_.view.filter.empty()) {
      canvas_.empty_state(area, "No key matches the filter.", "Clear the filter to see all keys.");
    } else if (scene_.comparison != nullptr) {
      canvas_.empty_state(area, "No keys.",
                          footer_.has_band() ? "" : describe_comparison(*scene_.comparison));
    } else if (window_.running() == nullptr) {
      canvas_.empty_state(area, text("n{} is down.", scene_.member),
                          "Its database file holds no records here.");
    } else {
      canvas_.empty_state(
          area, "No keys.",
          "Each put or delete creates a revision, which appears here. Type: put hello world");
    }
  }

  void draw_grid() {
    std::vector<BytesView> keys;
    for (const KeyLine& row : window_.rows()) keys.push_back(row.key.view());
    prefix_ = shared_prefix(keys);
    std::vector<std::string> texts;
    texts.reserve(keys.size());
    for (const BytesView key : keys) texts.push_back(key_text(key.substr(prefix_.size())));
    const auto labels =
        distinct_labels(texts, {*scene_.metrics.measurer, Face::MonoStrong, left_ - px(20)});
    const bool has_line =
        window_.compacted() > 0 && (has_earlier() || window_.compacted() >= window_.first());
    // Reads at the compaction revision still work, so the line runs to the left of its column.
    const double line =
        std::min(window_.compacted() < window_.first() ? left_ : x_of(window_.compacted()),
                 left_ + columns_width(left_));
    const Rect shaded(left_, px(4), line - left_, rows_bottom() - px(6));
    const double end = left_ + columns_width(left_);
    grid_ = {left_,
             x_of(window_.first()),
             step_,
             top_,
             pitch_,
             rows_bottom(),
             end < canvas_.width() - px(kResultColumn) ? end + px(10) : 0};
    has_quotes_ = has_room_for_quotes();
    RevisionMarks marks(canvas_, window_, grid_);
    begin("compacted");
    if (has_line && !shaded.empty()) canvas_.picture().box(shaded, Color::Faint);
    for (std::size_t i = 0; i < labels.size(); ++i) draw_band(window_.rows()[i], y_of(i));
    marks.draw_behind();
    canvas_.picture().end_part();

    if (window_.compacted() >= window_.first() && window_.compacted() <= window_.last())
      draw_compaction_line(shaded);
    draw_batch_cursor();
    draw_header();
    for (std::size_t i = 0; i < labels.size(); ++i) draw_row(i, labels[i], marks);
    marks.draw_on_top(scene_);
    if (shows_compaction_notes()) draw_compaction_notes(canvas_, window_, grid_);
    if (has_bar_)
      draw_compaction_bar(canvas_, window_, grid_, canvas_.line_at(rows_bottom(), bar_height()));
  }

  // A compaction's bar follows the last row, so that it stays close to the records that it deletes.
  double rows_bottom() const {
    return std::min(y_of(window_.rows().size()) + px(kRevisionTagLine), bottom_ - bar_height());
  }

  void begin(const std::string& part) { canvas_.picture().begin({.name = part, .quiet = true}); }

  void draw_compaction_line(const Rect& shaded) {
    begin("compaction line");
    canvas_.picture().line(shaded.top_right(), shaded.bottom_right(), Color::Muted, 1.6);
    canvas_.picture().item(
        {.area = Rect(shaded.right() - px(3), shaded.top(), px(6), shaded.height()),
         .name =
             text("Compaction line: reads below revision {} are refused", window_.compacted())});
  }

  void draw_batch_cursor() {
    const mvcc::CompactionJob* job = window_.job();
    if (job == nullptr || job->next.main < window_.first() || job->next.main > window_.last())
      return;
    const double x = x_of(job->next.main) + step_;
    begin("next batch");
    canvas_.picture().line({x, px(4)}, {x, rows_bottom() - px(2)}, Color::Accent, 2, true);
    canvas_.picture().item({.area = Rect(x - px(3), px(4), px(6), rows_bottom() - px(6)),
                            .name = "The compaction's next batch starts here"});
  }

  void draw_header() {
    const auto cell = [&](std::int64_t revision) {
      return Rect(x_of(revision), px(3), step_, px(20));
    };
    canvas_.picture().end_part();
    draw_axis_title(canvas_, Rect(px(12), px(3), left_ - px(18), px(20)), prefix_);
    if (has_earlier()) {
      begin("earlier");
      canvas_.write(
          cell(0),
          canvas_.fitting({text("< {}", window_.first()), text("<{}", window_.first())}, step_),
          Color::Muted, Face::Dense, Align::Centre);

      canvas_.picture().item({.area = cell(0),
                              .name = text("Show the revisions before {}", window_.first()),
                              .view_action = text("column {}", window_.first() - 1)});
    }
    for (const std::int64_t revision : window_.columns()) {
      const bool is_new = revision == (read_revision() != 0 ? read_revision() : subject_revision());
      const bool is_related = revision == links_.revision;
      begin(text("revision {}", revision));
      if (is_related) {
        canvas_.outline(cell(revision).adjusted(px(2), 0, -px(2), 0), kRelatedTint, Color::None, 1,
                        false);
      }
      canvas_.write(cell(revision), std::to_string(revision), is_new ? Color::Accent : Color::Muted,
                    is_new || is_related ? Face::DenseStrong : Face::Dense, Align::Centre);
      // A sentence may name a revision of which no record is left.
      if (scene_.evidence.names(narration::NamedItem::Kind::Revision,
                                static_cast<std::uint64_t>(revision))) {
        canvas_.picture().item({.area = cell(revision).adjusted(px(3), px(1), -px(3), -px(1)),
                                .name = text("Revision {}", revision),
                                .ref = revision_ref(scene_.member, revision, "")});
      }
    }
  }

  // Of all that a long command wrote, only what the headline names is blue, or else the last write. 0 = none.
  std::int64_t subject_revision() const {
    if (const auto* named = scene_.evidence.find(narration::NamedItem::Kind::Revision))
      return static_cast<std::int64_t>(named->number);
    return window_.newest() > window_.newest_before() ? window_.newest() : 0;
  }

  // A headline about a canceled watcher names the compaction's revision, and no record.
  ViewCaption caption_of_change() const {
    if (cancellation_ == nullptr) return change_caption(scene_, ChangeView::Revisions);
    const auto [title, detail] = describe_change(*cancellation_);
    return {text("{} {}", title, detail), Color::Bad};
  }

  std::int64_t read_revision() const {
    const auto* read =
        window_.change() == nullptr ? nullptr : window_.change()->as<narration::RevisionRead>();
    return read == nullptr ? 0 : read->revision;
  }

  Highlight highlight_of(const KeyLine& row) const {
    return {.touched = row.touched, .related = links_.has_key(row.key)};
  }

  void draw_band(const KeyLine& row, double y) {
    if (!highlight_of(row).related) return;
    begin("band " + key_text(row.key));
    canvas_.outline(Rect(px(5), y + 1, canvas_.width() - px(10), pitch_ - 2), kRelatedTint,
                    Color::None, 1, false);
  }

  // A compaction rightly drops a key from the index that was deleted before its revision.
  bool is_unindexed(const KeyLine& row) const {
    if (row.index != nullptr || window_.running() == nullptr) return false;
    const KeyRecord* latest = latest_of(row);
    if (latest == nullptr) return true;
    const bool is_old_tombstone = latest->state == KeyRecord::State::Pending && latest->tombstone &&
                                  latest->revision < window_.compacted();
    return latest->state != KeyRecord::State::Gone && !is_old_tombstone;
  }

  static const KeyRecord* latest_of(const KeyLine& row) {
    if (!row.records.empty()) return &row.records.rbegin()->second;
    return row.earlier ? &*row.earlier : nullptr;
  }

  // The line along which a key is alive: from each put to the next record, or to the window's end.
  void draw_lifeline(const KeyLine& row, double y) {
    double from = row.earlier && !row.earlier->tombstone ? x_of(0) + step_ / 2 : 0;
    const auto segment = [&](double to) {
      if (from > 0) canvas_.picture().line({from, y}, {to, y}, Color::Line, px(3));
    };
    for (const auto& [revision, record] : row.records) {
      if (record.state == KeyRecord::State::Missing) continue;
      segment(x_of(revision) + step_ / 2);
      from = record.tombstone ? 0 : x_of(revision) + step_ / 2;
    }
    if (row.index != nullptr || window_.running() == nullptr)
      segment(x_of(window_.last()) + step_ - px(4));
  }

  void draw_row(std::size_t index, const std::string& label, const RevisionMarks& marks) {
    const KeyLine& row = window_.rows()[index];
    const double y = y_of(index);
    const Highlight highlight = highlight_of(row);
    const Rect name(px(12), y, left_ - px(17), pitch_);
    begin("key " + key_text(row.key));
    canvas_.write(name, label, is_unindexed(row) ? Color::Bad : Color::Text,
                  highlight.related ? Face::MonoStrong : Face::MonoDense);
    const KeyRecord* latest = latest_of(row);
    std::int64_t modified = 0;
    if (row.index != nullptr) {
      modified = row.index->modified().main;
    } else if (latest != nullptr) {
      modified = latest->revision;
    }
    canvas_.picture().item(
        {.area = name.adjusted(-px(4), 0, 0, 0),
         .name = text("Key {}{}{}", key_text(row.key),
                      is_unindexed(row) ? "; not in the key index" : "", highlight.suffix()),
         .ref = revision_ref(scene_.member, modified, std::string(row.key.view()))});
    draw_lifeline(row, y + pitch_ / 2);
    if (row.earlier && has_earlier()) draw_record(index, *row.earlier, marks);
    for (const auto& [revision, record] : row.records) draw_record(index, record, marks);
    if (!is_unindexed(row) || row.records.empty()) return;
    const Rect before(left_, y, x_of(row.records.begin()->first) - left_ - px(4), pitch_);
    const std::string note =
        canvas_.fitting({"not in the key index", "not indexed", ""}, before.width(), Face::Small);
    if (!row.earlier) canvas_.write(before, note, Color::Bad, Face::Small, Align::Right);
  }

  // The value that a record's label must be told from: the key's previous one, or else its next.
  static Blob neighbor_value(const KeyLine& row, const KeyRecord& record) {
    const auto own = row.records.lower_bound(record.revision);
    if (own != row.records.begin()) return std::prev(own)->second.value;
    if (row.earlier && row.earlier->revision != record.revision) return row.earlier->value;
    const auto next = row.records.upper_bound(record.revision);
    return next == row.records.end() ? Blob() : next->second.value;
  }

  std::string record_label(const KeyLine& row, const KeyRecord& record, double width) const {
    if (record.state == KeyRecord::State::Missing) {
      return canvas_.fitting({record.tombstone ? "del lost" : "put lost", "lost", "!"}, width,
                             Face::Small);
    }
    if (record.tombstone) return canvas_.fitting({"deleted", "del", "d"}, width, Face::Small);
    return fitted_value(record.value, neighbor_value(row, record),
                        {canvas_.measurer(), Face::Small, width}, has_quotes_);
  }

  Rect box_of(std::size_t index, const KeyRecord& record) const {
    Rect out = record_box(canvas_, grid_, index, x_of(record.revision));
    out.set_width(record_width(window_.rows()[index], record, out.width()));
    return out;
  }

  // A value matters more than its quotes. If they would cost one its end, no value has any.
  bool has_room_for_quotes() const {
    for (std::size_t index = 0; index < window_.rows().size(); ++index) {
      const KeyLine& row = window_.rows()[index];
      const auto fits = [&](const KeyRecord& record) {
        const double width = box_of(index, record).width() - px(5);
        return record.tombstone ||
               !fits_only_without_quotes(record.value, {canvas_.measurer(), Face::Small, width});
      };
      if (row.earlier && has_earlier() && !fits(*row.earlier)) return false;
      if (!std::ranges::all_of(row.records | std::views::values, fits)) return false;
    }
    return true;
  }

  // The column of earlier records stands for no one revision, so a long value may reach into an empty neighbor.
  double record_width(const KeyLine& row, const KeyRecord& record, double usual) const {
    const bool may_grow = record.revision < window_.first() && !record.tombstone &&
                          !window_.compaction() && !window_.has_mark() &&
                          window_.compacted() < window_.first() && !window_.columns().empty() &&
                          !row.records.contains(window_.columns().front());
    if (!may_grow) return usual;
    const double needed = canvas_.text_width(value_label(record.value), Face::Small) + px(16);
    return needed <= usual + step_ * 0.9 ? std::max(usual, needed) : usual;
  }

  void draw_record(std::size_t index, const KeyRecord& record, const RevisionMarks& marks) {
    const KeyLine& row = window_.rows()[index];
    // A compaction touches a row without writing to it.
    const bool is_only_compacted =
        window_.newest() == window_.newest_before() &&
        std::ranges::any_of(row.records, [](const auto& one) { return one.second.has_just_gone; });
    const bool is_written =
        row.touched && !is_only_compacted &&
        record.revision >= std::min(window_.newest_before() + 1, window_.newest());
    const Highlight highlight{
        .touched = record.state == KeyRecord::State::Gone
                       ? record.has_just_gone
                       : is_written && record.state != KeyRecord::State::Missing,
        .related = record.revision == links_.revision && links_.has_key(row.key)};
    RecordRole role = marks.role_of(row, record);
    if (record.revision == subject_revision() && read_revision() == 0 && !is_scanning(window_) &&
        cancellation_ == nullptr)
      role = RecordRole::Taken;
    // A read returns no tombstone.
    if (role == RecordRole::Taken && record.tombstone && read_revision() != 0 &&
        !is_scanning(window_))
      role = RecordRole::Plain;
    const RecordLook look = look_of(record, role);
    const Rect at = box_of(index, record);
    begin(text("record {} at {}", key_text(row.key), record.revision));
    canvas_.outline(at, look.fill, highlight.related ? Color::Accent : look.pen,
                    highlight.related ? 2.4 : 1, look.dashed);
    const Rect inner = at.adjusted(px(2.5), 0, -px(2.5), 0);
    canvas_.write(inner, record_label(row, record, inner.width()), look.ink, Face::Dense,
                  Align::Centre);
    if (record.state == KeyRecord::State::Gone) strike_last_text(canvas_);
    const std::string what =
        record.tombstone ? "deleted" : text("put {}", value_label(record.value));
    const std::string version = record.version > 0 ? text("; version {}", record.version) : "";
    const std::vector<std::string> note = compaction_note(window_, row, record);
    canvas_.picture().item(
        {.area = at,
         .name = text("{} at revision {}, {}{}{}{}{}", key_text(row.key), record.revision, what,
                      look.explanation, version, note.size() > 1 ? text("; {}", note.front()) : "",
                      highlight.suffix()),
         .ref = revision_ref(scene_.member, record.revision, std::string(row.key.view()))});
  }

  bool is_compaction_interrupted() const {
    return window_.running() == nullptr && window_.compaction() &&
           !window_.compaction()->is_finished;
  }

  std::vector<std::string> disk_notice() const {
    const std::string down = text("n{} is down", scene_.member);
    if (!is_compaction_interrupted())
      return {down + ": these are the records in its database file", down};
    const CompactionProgress& progress = *window_.compaction();
    const std::string which = text("{}: the compaction at {}", down, progress.revision);
    const std::string gone = progress.gone == 0 ? "" : with_commas(progress.gone) + " gone, ";
    const std::string counts = text("{}{} on disk", gone, with_commas(progress.left));
    return {text("{} is scheduled on disk, not finished; {}{} up to it remain", which, gone,
                 counted(progress.left, "record")),
            text("{} is not finished; {}", which, counts), text("{}; {}", down, counts), down};
  }

  std::string job_notice(const mvcc::CompactionJob& job) const {
    const std::string gone = with_commas(window_.compaction()->gone);
    if (job.index_done) {
      return text("Compacting at {}: {} gone, {} kept, {} pending", job.revision, gone,
                  with_commas(job.keep.sorted().size()), with_commas(window_.pending_count()));
    }
    if (window_.compaction()->gone == 0)
      return text("Compaction at {} is scheduled; the index pass is next", job.revision);
    return text("Compacting at {}: {} gone; the index pass is next", job.revision, gone);
  }

  // What matters more than any one key: a crash, a compaction, or stores that have diverged. The longest form is first.
  std::vector<std::string> notice() const {
    if (window_.running() == nullptr) return disk_notice();
    if (window_.job() != nullptr && window_.compaction()) return {job_notice(*window_.job())};
    if (std::string divergence = divergence_notice(); !divergence.empty())
      return {std::move(divergence)};
    if (!has_bar_ || !links_.keys.empty()) return {};
    const CompactionProgress& progress = *window_.compaction();
    return {text("Compacted at {}: {} gone, {} kept", progress.revision, with_commas(progress.gone),
                 with_commas(progress.left))};
  }

  std::string divergence_notice() const {
    for (std::uint32_t i = 0; i < scene_.now.member_count(); ++i) {
      const std::uint32_t no = (scene_.member - 1 + i) % scene_.now.member_count() + 1;
      const std::string divergence = divergence_of(scene_.now, no);
      if (divergence.empty()) continue;
      return text("n{} has diverged: {}; its store is at revision {}", no, divergence,
                  scene_.running(no)->store.current_revision());
    }
    return {};
  }

  bool is_alarming() const {
    return window_.running() == nullptr ||
           (window_.job() == nullptr && !divergence_notice().empty());
  }

  // The selected key, or else the one that matters most.
  const KeyLine& described_row() const {
    const auto found = links_.keys.empty()
                           ? window_.rows().end()
                           : std::ranges::find(window_.rows(), links_.keys.front(), &KeyLine::key);
    return found == window_.rows().end() ? window_.main_row() : *found;
  }

  struct KeyDetails {
    std::string title;
    std::string fields;
    std::string sentence = {};  // for the caption, if the two would not do
  };

  KeyDetails describe(const KeyLine& row) const {
    const std::string key = key_text(row.key.view().substr(prefix_.size()));
    const KeyRecord* latest = latest_of(row);
    if (row.index == nullptr) {
      if (latest == nullptr) return {key, ""};
      return {key, text("{} at revision {}{}", latest->tombstone ? "deleted" : "put",
                        latest->revision, look_of(*latest, RecordRole::Plain).explanation)};
    }
    const bool is_selected = links_.revision > 0 && links_.has_key(row.key);
    const std::int64_t at = is_selected ? links_.revision : row.index->modified().main;
    const auto found =
        window_.running()->store.find(*window_.backend(), backend::View::Batch, row.key, at);
    if (!found) return {key, text("its record for revision {} is unreadable", at)};
    // Below the compaction revision, the index cannot tell a deleted key from a discarded version.
    if (!*found && at < window_.compacted()) return {key, text("revision {} is compacted", at)};
    if (!*found) return {key, text("deleted as of revision {}", at)};
    const mvccpb::KeyValue& kv = **found;
    const auto brief = [&](const std::string& words) {
      return elide_middle(words, {canvas_.measurer(), Face::Label, canvas_.width() * 0.28});
    };
    return {
        key + " = " + value_label(kv.value),
        text("create_revision {}   mod_revision {}   version {}", kv.create_revision,
             kv.mod_revision, kv.version),
        text("{} = \"{}\" at revision {}, version {}.", brief(key),
             kv.value.empty() ? "" : brief(value_label(kv.value)), kv.mod_revision, kv.version)};
  }

  // Empty if all keys are shown.
  std::string key_count() const {
    if (window_.rows().size() >= window_.row_total()) return {};
    return text("{} of {}", window_.rows().size(), counted(window_.row_total(), "key"));
  }

  // Names the selected key, or else the one that matters most, and returns the caption for it.
  ViewCaption name_key() {
    if (window_.rows().empty()) return {};
    const KeyLine& row = described_row();
    const auto [title, fields, sentence] = describe(row);
    footer_.name(text("{}: {}", title, fields));
    footer_.name(key_index_text(row));
    if (!sentence.empty()) return {sentence, row.touched ? Color::Accent : Color::Text};
    const std::string key =
        elide_middle(title, {canvas_.measurer(), Face::Label, canvas_.width() / 3});
    return {text("{}: {}.", key, fields), is_unindexed(row) ? Color::Bad : Color::Text};
  }

  std::string key_index_text(const KeyLine& row, std::size_t listed = kListedRevisions) const {
    if (row.index != nullptr) return "keyIndex: " + generations_text(*row.index, listed);
    if (window_.running() != nullptr)
      return "keyIndex: none, so a compaction keeps no record of this key";
    return "keyIndex: rebuilt from the records at restart";
  }

  void write_key_index(const Rect& line) {
    const KeyLine& row = described_row();
    begin("caption");
    canvas_.write(
        line,
        canvas_.fitting({key_index_text(row), key_index_text(row, 4), key_index_text(row, 2), ""},
                        line.width() - 1),
        is_unindexed(row) ? Color::Bad : Color::Muted);
  }

  void draw_legend(Rect line) {
    if (window_.job() != nullptr) {
      for (const auto state : {KeyRecord::State::Kept, KeyRecord::State::Pending}) {
        const RecordLook look = look_of({.state = state}, RecordRole::Plain);
        canvas_.legend_item(line, look.word, [&](const Rect& at) {
          canvas_.outline(at, look.fill, look.pen, 1, look.dashed);
        });
      }
    }
    if (window_.compacted() > 0) {
      canvas_.legend_item(
          line, text("compacted below {}", window_.compacted()), [&](const Rect& at) {
            canvas_.picture().box(at, Color::Faint);
            canvas_.picture().line(at.top_right(), at.bottom_right(), Color::Muted, 1.6);
          });
    }
    const std::string generation =
        canvas_.fitting({"a generation: a key's life, from a put to its tombstone", "a generation"},
                        line.width() - px(21), Face::Small);
    canvas_.legend_item(line, generation, [&](const Rect& at) {
      const double y = at.centre().y();
      canvas_.picture().line({at.left(), y}, {at.right(), y}, Color::Line, px(3));
    });
  }

  void draw_tools() {
    if (!footer_.has_tools()) return;
    Rect& line = footer_.line();
    if (!window_.rows().empty()) canvas_.controls(line);
    if (footer_.has_band() || notice_.empty() || !scene_.view.filter.empty())
      footer_.draw_filter(scene_.view.filter, "Filter keys");
    if (window_.running() == nullptr) canvas_.restart_link(line);
    canvas_.member_link(line, line.width() - px(notice_.empty() ? 110 : 330));
  }

  // The band has what the step did. The line below it has the notice, or else the keyIndex or the legend.
  void draw_footer() {
    draw_tools();
    const ViewCaption key = name_key();
    const ViewCaption change = caption_of_change();
    const ViewCaption reason = comparison_caption(scene_.comparison);
    const Color color = is_alarming() ? Color::Bad : Color::Text;
    const ViewCaption notice{notice_.empty() ? "" : notice_.front(), color};
    for (const ViewCaption& one : {notice, change, reason}) footer_.name(one.text);
    const bool is_selected = !links_.keys.empty() && !window_.rows().empty();
    ViewCaption caption = reason;
    if (caption.empty() && is_alarming()) caption = notice;
    if (caption.empty() && !is_selected) caption = change.empty() ? notice : change;
    if (caption.empty()) caption = key;
    if (footer_.has_band()) footer_.write(caption);
    const bool is_noticed = footer_.has_band() && caption.text == notice.text;
    if (!is_noticed && std::ranges::any_of(notice_, [&](const std::string& one) {
          return footer_.write_in_line({one, color});
        }))
      return;
    if (!footer_.has_band() && footer_.write_in_line(caption)) return;
    if (is_selected) return write_key_index(footer_.line());
    if (!window_.rows().empty()) draw_legend(footer_.line());
  }

  std::string subtitle() const {
    const std::string count = key_count();
    return count.empty() ? store_state() : count + "; " + store_state();
  }

  std::string store_state() const {
    // The footer describes a compaction that is not finished.
    const bool is_compacted =
        window_.compacted() != 0 && window_.job() == nullptr && !is_compaction_interrupted();
    return text("{}revision {}{}", window_.running() == nullptr ? "on disk: " : "",
                window_.running() == nullptr ? window_.newest()
                                             : window_.running()->store.current_revision(),
                is_compacted ? text(", compacted at {}", window_.compacted()) : "");
  }

  const Scene& scene_;
  Canvas canvas_;
  ViewFooter footer_;
  SelectionLinks links_;
  RevisionWindow window_;
  const narration::StateChange* cancellation_;
  Bytes prefix_;
  std::vector<std::string> notice_;
  RevisionGrid grid_;
  bool has_bar_ = false;
  bool has_quotes_ = true;
  double top_ = 0;
  double bottom_ = 0;
  double left_ = 0;
  double pitch_ = 0;
  double step_ = 0;
};

}  // namespace

Picture draw_revisions(const Scene& scene) {
  if (compares_revisions(scene)) {
    return draw_fitted(scene,
                       {[](const Scene&) { return NaturalSize(); }, draw_compared_revisions});
  }
  return draw_fitted(scene, {natural_size_of_revisions,
                             [](const Scene& one) { return RevisionPainter(one).draw(); }});
}

}  // namespace orrery::scene
