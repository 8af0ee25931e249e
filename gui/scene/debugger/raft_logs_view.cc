// The Raft logs view: one row for each member and one column for each index, with the commit and
// applied indexes under each row. Below the rows are the verdict (log_verdicts.h) and the selected entry.
#include <algorithm>
#include <cmath>
#include <set>
#include <span>
#include <tuple>

#include "base/text.h"
#include "gui/scene/actions/raft_log_durability.h"
#include "gui/scene/actions/selected_item.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/debugger/log_verdicts.h"
#include "gui/scene/debugger/log_window.h"
#include "gui/scene/debugger/selection_links.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/entry_durability.h"
#include "sim/external_node/reported_state.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kLogHeader = 24;
constexpr double kLogFooterLine = 23;
constexpr double kTightLogRow = 17;
constexpr double kRoomyLogRow = 52;
constexpr double kLogCell = 33.4;
constexpr double kCellWithKind = 50;  // "t2 put" in one line
constexpr double kCellWithContent = 96;
constexpr double kTallCellWithContent = 70;
constexpr double kTallestCell = 140;
constexpr double kCellForLargeText = 64;
constexpr double kCellWithLongKey = 104;
constexpr std::size_t kShortKeyBytes = 14;
constexpr double kTallCell = 26;              // has room for two lines
constexpr std::uint64_t kSettledColumns = 2;  // shown at least, before the cells get wider

struct EntryLook {
  std::uint64_t term = 0;
  bool unsynced = false;
  bool conflicts = false;
  bool refused = false;
  bool is_ghost = false;  // it has been removed
};

class LogPainter {
 public:
  explicit LogPainter(const Scene& scene)
      : scene_(scene), canvas_(scene), window_(scene), links_(link_selection(scene)) {}

  Picture draw() {
    if (window_.rows().empty()) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size), "No cluster.",
                          "To start one, type: cluster 3");
      return canvas_.finish({});
    }
    lay_out_rows();
    lay_out_columns();
    draw_header();
    std::size_t line = 0;
    const auto next_line = [&] { return top_ + pitch_ * static_cast<double>(line++); };
    for (const LogRow& row : std::span(window_.rows()).subspan(first_row_, row_count_)) {
      draw_row(row, next_line());
      if (noted_.contains(row.no)) draw_change(*row.change, next_line());
    }
    if (verdict_height_ > 0) {
      draw_log_verdict(canvas_, scene_, window_, canvas_.line_at(rows_bottom(), verdict_height_),
                       left_, step_);
    }
    canvas_.picture().end_part();
    draw_footer();
    return canvas_.finish(subtitle());
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  double x_of(std::size_t column) const { return left_ + step_ * static_cast<double>(column); }
  double rows_bottom() const {
    return top_ + pitch_ * static_cast<double>(row_count_ + noted_.size());
  }
  const std::vector<std::uint64_t>& columns() const { return window_.columns(); }

  double room_below_cells() const {
    if (pitch_ >= px(64)) return pitch_ / px(4);
    if (pitch_ >= px(50)) return 16;
    if (pitch_ >= px(32)) return 12;
    if (marker_fits()) return 10;
    return 6;
  }

  void begin(const std::string& part) { canvas_.picture().begin({.name = part, .quiet = true}); }

  // Of the members that refuse one entry, the shown one gets the tag, or else the first. The others have a red cell.
  bool repeats_refusal(const LogRow& row) const {
    const auto* own = row.change->as<narration::EntryRefused>();
    if (own == nullptr || row.no == scene_.member) return false;
    return std::ranges::any_of(window_.rows(), [&](const LogRow& other) {
      const auto* theirs =
          other.change == nullptr ? nullptr : other.change->as<narration::EntryRefused>();
      return theirs != nullptr && theirs->entry == own->entry &&
             (other.no < row.no || other.no == scene_.member);
    });
  }

  // A change gets a line below its member's row, as long as all members still fit.
  void choose_noted_rows(double free) {
    for (const LogRow& row : window_.rows()) {
      const auto lines = static_cast<double>(window_.rows().size() + noted_.size() + 1);
      if (row.change != nullptr && !repeats_refusal(row) && lines * px(kTightLogRow) <= free)
        noted_.insert(row.no);
    }
  }

  void fit_rows(int footer_lines) {
    const auto members = static_cast<double>(window_.rows().size());
    footer_lines_ = footer_lines;
    bottom_ = canvas_.height() - px(kLogFooterLine) * footer_lines_ - px(footer_lines_ > 0 ? 4 : 0);
    const double high = bottom_ - top_ - verdict_height_;
    row_count_ = static_cast<std::size_t>(std::clamp(high / px(kTightLogRow) + 1e-6, 1.0, members));
    pitch_ = std::min(px(canvas_.height() > px(260) ? 220 : 58),
                      high / static_cast<double>(row_count_ + noted_.size()));
    cell_height_ = std::min(pitch_ - px(room_below_cells()), px(kTallestCell));
  }

  int footer_line_count(double free) const {
    const auto lines = static_cast<double>(window_.rows().size() + noted_.size());
    if (free - px(2 * kLogFooterLine) >= lines * px(kRoomyLogRow)) return 2;
    return free - px(kLogFooterLine) >= lines * px(kTightLogRow) ? 1 : 0;
  }

  // An external program does not report its matchIndex values, and a lab's question must not be given away.
  double choose_verdict_height() const {
    if (scene_.hides_commit || !scene_.now.config().program.empty()) return 0;
    const double free = canvas_.height() - px(kLogHeader + kLogFooterLine + 4);
    const auto members = static_cast<double>(window_.rows().size());
    if (free - px(kTallVerdictStrip) >= (members + 1) * px(46)) return px(kTallVerdictStrip);
    return free - px(kLowVerdictStrip) >= members * px(24) ? px(kLowVerdictStrip) : 0;
  }

  void lay_out_rows() {
    top_ = px(kLogHeader);
    verdict_height_ = choose_verdict_height();
    const double free = canvas_.height() - top_ - px(4) - verdict_height_;
    fit_rows(footer_line_count(free));
    // The line of a change must not cost the cells their contents, which the reader needs most at that step.
    is_usually_tall_ = is_two_line_cell();
    choose_noted_rows(free);
    fit_rows(footer_line_count(free));
    if (is_usually_tall_ && !is_two_line_cell() && scene_.view.filter.empty()) fit_rows(0);
    const auto max_first = static_cast<std::int64_t>(window_.rows().size() - row_count_);
    const std::int64_t followed = window_.followed() == nullptr ? 0 : window_.followed()->no;
    const auto page = static_cast<std::int64_t>(row_count_);
    const std::int64_t first =
        std::clamp<std::int64_t>(scene_.view.row.value_or(followed - page), 0, max_first);
    first_row_ = static_cast<std::size_t>(first);
    canvas_.scroll_rows({first, 0, max_first, page});
  }

  double row_label_width() const {
    if (has_paper_names()) return 204;
    if (has_status_) return 168;
    if (!has_short_status()) return 38;
    const auto has_diverged = [](const LogRow& row) { return !row.divergence.empty(); };
    if (std::ranges::any_of(window_.rows(), has_diverged)) return 84;
    if (canvas_.width() >= px(400)) return 80;
    const auto is_apart = [&](const LogRow& row) { return is_partitioned(scene_.now, row.no); };
    return std::ranges::any_of(window_.rows(), is_apart) ? 80 : 52;
  }

  // In a panel of the usual width, only "leader" and a fault are written, below the member's name.
  bool has_short_status() const { return !has_status_ && canvas_.width() >= px(300); }

  double least_width_for_content() const {
    return px(is_usually_tall_ ? kTallCellWithContent : kCellWithContent);
  }

  bool has_long_keys() const {
    for (std::uint64_t index = window_.last(); index > 0 && index + 4 > window_.last(); --index) {
      const LogRow* row = window_.row_with(index, window_.leader());
      const auto request = row == nullptr ? std::nullopt : request_in(*row->log.at(index));
      const auto written = request ? written_ranges(request->request) : std::vector<Interval>();
      if (!written.empty())
        return written.front().begin.view().size() > kShortKeyBytes && canvas_.width() >= px(400);
    }
    return false;
  }

  // Columns in which all logs agree give their room to the contents of the others.
  double base_cell_width(double free, double roomy) const {
    if (free >= px(760)) return std::max(roomy, px(124));
    const double least = least_width_for_content();
    if (roomy >= least) return roomy;
    if (has_long_keys() &&
        static_cast<double>(window_.unsettled() + kSettledColumns) * px(kCellWithLongKey) <= free)
      return px(kCellWithLongKey);
    const double needed = std::max(static_cast<double>(window_.unsettled() + kSettledColumns), 4.0);
    if (needed * least <= free) return least;
    const bool has_kinds = !is_usually_tall_ && needed * px(kCellWithKind) <= free;
    return std::max(roomy, px(has_kinds ? kCellWithKind : kLogCell));
  }

  double column_count(double free, double digits) const {
    const Framing* held = scene_.held_framing();
    if (held != nullptr && held->slots > 0) return static_cast<double>(held->slots);
    // A short log or a wide panel leaves room to say what each entry contains.
    const double roomy = std::min(px(150), free / static_cast<double>(window_.last() + 1));
    const double base = base_cell_width(free, roomy);
    const double preferred_width = std::max(base, digits) * scene_.view.zoom_factor();
    // With few columns, rounding would swallow a step of the zoom.
    const double scaled = std::floor(free / preferred_width);
    const double stepped = std::floor(free / std::max(base, digits)) - scene_.view.zoom;
    return std::max(1.0,
                    scene_.view.zoom < 0 ? std::max(scaled, stepped) : std::min(scaled, stepped));
  }

  void lay_out_columns() {
    has_status_ = canvas_.width() >= px(700);
    const Framing* held = scene_.held_framing();
    left_ = held != nullptr && held->slots > 0 ? held->label_width : px(row_label_width());
    const double free = canvas_.width() - left_ - px(8);
    const double digits =
        canvas_.text_width(std::to_string(window_.last()), Face::DenseStrong) + px(6);
    const double count = column_count(free, digits);
    step_ = free / count;
    cell_height_ = std::min(cell_height_, std::max(px(kCellForLargeText), 1.7 * step_));
    label_every_ = static_cast<std::size_t>(std::ceil(digits / step_ - 1e-6));
    window_.choose_columns(static_cast<std::size_t>(count), links_.entry);
    const auto last = static_cast<std::int64_t>(window_.last());
    const auto page = static_cast<std::int64_t>(count);
    canvas_.scroll_columns({static_cast<std::int64_t>(window_.window_end()), page, last, page});
    if (step_ >= least_width_for_content() - 1e-6) label_contents();
    Framing& framing = canvas_.picture().framing;
    framing.slots = page;
    framing.label_width = left_;
    framing.columns.assign(columns().begin(), columns().end());
  }

  // After --force-new-cluster or a bug, entries of the same index and term can differ.
  using CellKey = std::tuple<std::uint64_t, std::uint64_t, BytesView>;
  static CellKey key_of(const raftpb::Entry& entry) {
    return {entry.index.value(), entry.term.value(), entry.data.view()};
  }

  void label_contents() {
    std::map<CellKey, const raftpb::Entry*> entries;
    for (const LogRow& row : window_.rows()) {
      for (const std::uint64_t index : columns()) {
        for (const raftpb::Entry* entry : {row.log.at(index), ghost_at(row.change, index)}) {
          if (entry != nullptr) entries[key_of(*entry)] = entry;
        }
      }
    }
    std::vector<Interval> ranges;
    for (const auto& [id, entry] : entries) {
      const auto request = request_in(*entry);
      const auto written = request ? written_ranges(request->request) : std::vector<Interval>();
      if (!written.empty()) ranges.push_back(written.front());
    }
    const Bytes prefix = shared_prefix(ranges);
    const LabelSpace space{*scene_.metrics.measurer, Face::Small,
                           step_ - px(is_two_line_cell() ? 10 : 40)};
    for (const auto& [id, entry] : entries)
      contents_[id] = entry_content(scene_.now, *entry, prefix, space);
    has_large_text_ = cell_height_ >= px(kCellForLargeText) &&
                      std::ranges::all_of(contents_, [&](const auto& one) {
                        return canvas_.text_width(one.second, Face::Body) <= step_ - px(10);
                      });
  }

  static const raftpb::Entry* ghost_at(const narration::StateChange* change, std::uint64_t index) {
    const auto* removed = change == nullptr ? nullptr : change->as<narration::EntriesRemoved>();
    if (removed == nullptr) return nullptr;
    const auto found = std::ranges::find(removed->entries, Index(index), &raftpb::Entry::index);
    return found == removed->entries.end() ? nullptr : &*found;
  }

  bool has_paper_names() const { return canvas_.width() >= px(800); }
  bool marker_fits() const { return pitch_ >= px(25); }
  bool is_two_line_cell() const { return cell_height_ >= px(kTallCell); }

  bool is_related(std::uint64_t index) const {
    if (index == links_.entry) return true;
    const LogRow* row = links_.range ? window_.row_with(index, scene_.member) : nullptr;
    const auto request = row == nullptr ? std::nullopt : request_in(*row->log.at(index));
    return request &&
           std::ranges::any_of(written_ranges(request->request), [&](const Interval& one) {
             return before_end(one.begin, links_.range->end) &&
                    before_end(links_.range->begin, one.end);
           });
  }

  void draw_header() {
    const double end = rows_bottom();
    const auto* count = compared<CommitCount>(scene_);
    const std::uint64_t followed = window_.followed() == nullptr ? 0 : window_.followed()->touched;
    const auto anchor =
        static_cast<std::size_t>(std::ranges::find(columns(), followed) - columns().begin());
    for (std::size_t i = 0; i < columns().size(); ++i) {
      const std::uint64_t index = columns()[i];
      const Highlight highlight{.touched = index == followed, .related = is_related(index)};
      related_.push_back(highlight.related);
      const Rect band(x_of(i) - px(2), px(2), step_, end - px(3));
      begin(text("selected column {}", index));
      const bool is_counted = count != nullptr && count->entry.index == Index(index);
      if (highlight.related || is_counted) {
        canvas_.outline(band.adjusted(0, 0, 0, is_counted ? verdict_height_ : 0), kRelatedTint,
                        Color::None, 1, false);
      }
      begin(text("index {}", index));
      if (i > 0 && columns()[i - 1] + 1 != index) {
        canvas_.picture().line(band.top_left(), band.bottom_left(), Color::Frame, 1, true);
      }
      if (i % label_every_ != anchor % label_every_) continue;
      const double spill = step_ * static_cast<double>(label_every_ - 1) / 2;
      const Rect label = Rect(band.left() - spill, px(3), step_ + 2 * spill, px(18));
      canvas_.write(label.translated(std::min(0.0, canvas_.width() - label.right()), 0),
                    std::to_string(index), highlight.touched ? Color::Accent : Color::Muted,
                    highlight.tint() == Color::None ? Face::Dense : Face::DenseStrong,
                    Align::Centre);
    }
  }

  std::string progress_of(const LogRow& row) const {
    if (row.progress == nullptr) return {};
    const char* suffix = has_paper_names() ? "Index" : "";
    return text("match{} {}, next{} {}", suffix, row.progress->match.value(), suffix,
                row.progress->next.value());
  }

  std::string commit_of(const LogRow& row) const {
    return scene_.hides_commit ? "?" : std::to_string(row.log.committed());
  }

  // Two lines about a member, the more important one first.
  std::pair<std::string, std::string> status_of(const LogRow& row) const {
    const server::VolatileState* memory = row.log.running();
    const std::string role = role_label(scene_.now, row.no);
    const std::string progress = progress_of(row);
    if (memory == nullptr && scene_.now.member(row.no).program() != nullptr)
      return {role, "see Storage"};
    if (!row.log.is_readable()) return {role + ": no log", progress};
    // etcd does not fsync a change of commitIndex alone, so the stored one may be lower than it was in memory.
    if (memory == nullptr) return {role + ": log on disk", "stored commitIndex " + commit_of(row)};
    const std::string term = text("{}, term {}", role, memory->raft.term().value());
    if (!row.divergence.empty()) return {row.divergence, term};
    if (is_partitioned(scene_.now, row.no)) {
      return {text("partitioned, term {}", memory->raft.term().value()),
              role == "follower" ? progress : role};
    }
    if (progress.empty()) return {term, "commitIndex " + commit_of(row)};
    return pitch_ >= px(34) ? std::pair(term, progress) : std::pair(progress, term);
  }

  // Words that do not fit get a smaller face, and then a shorter form.
  void write_status(const LogRow& row, const Rect& at, std::string message, Color color,
                    Face face) {
    if (canvas_.text_width(message, face) > at.width()) face = Face::Small;
    const bool is_progress = row.progress != nullptr && message == progress_of(row);
    if (is_progress && canvas_.text_width(message, face) > at.width()) {
      message = text("m {}, n {}", row.progress->match.value(), row.progress->next.value());
    }
    canvas_.write(at, message, color, face);
  }

  // The word for a member's fault; empty if it has none.
  std::string fault_of(const LogRow& row) const {
    if (row.log.running() == nullptr) return "down";
    if (!row.divergence.empty()) return "diverged";
    return is_partitioned(scene_.now, row.no) ? "partitioned" : "";
  }

  void write_short_status(const LogRow& row, const Rect& name, bool has_two_lines) {
    const Rect beside = from_x(name, name.left() + px(21)).adjusted(0, 0, px(3), 0);
    const Rect below = has_two_lines ? name.translated(0, px(15)).adjusted(0, 0, px(3), 0) : beside;
    const std::string fault = fault_of(row);
    canvas_.write(below,
                  canvas_.fitting({fault, fault == "partitioned" ? "cut" : "", ""}, below.width(),
                                  Face::Small),
                  Color::Bad, Face::Small);
    if (row.log.running() == nullptr || !row.log.running()->raft.is_leader() ||
        (!fault.empty() && !has_two_lines))
      return;
    const Rect at = fault.empty() ? below : beside;
    canvas_.write(at, canvas_.fitting({"leader", ""}, at.width(), Face::Small), Color::Muted,
                  Face::Small);
  }

  void draw_member(const LogRow& row, double y) {
    const server::VolatileState* memory = row.log.running();
    const bool has_two_lines = pitch_ >= px(34);
    const Rect area(px(12), y, left_ - px(16), pitch_ - 1);
    const Rect line(area.left(), y + (has_two_lines ? std::max(0.0, cell_height_ / 2 - px(14)) : 0),
                    area.width(), has_two_lines ? px(15) : std::max(cell_height_, px(13)));
    canvas_.write(line, text("n{}", row.no), memory == nullptr ? Color::Muted : Color::Text,
                  Face::Bold);
    const auto [first, second] = status_of(row);
    const bool is_bad =
        memory == nullptr || !row.divergence.empty() || is_partitioned(scene_.now, row.no);
    const bool is_blocked = is_append_blocked(row);
    if (has_status_) {
      const Rect rest = from_x(line, line.left() + px(23));
      const Rect beside_badge = rest.adjusted(0, 0, is_blocked ? -px(16) : 0, 0);
      write_status(row, beside_badge, first, is_bad ? Color::Bad : Color::Muted,
                   row.no == window_.leader() ? Face::DenseStrong : Face::Dense);
      if (has_two_lines) {
        write_status(row, rest.translated(0, px(15)), second, Color::Muted, Face::Small);
      }
    } else if (has_short_status()) {
      write_short_status(row, line, has_two_lines);
    }
    canvas_.picture().item(
        {.area = area,
         .name = text("{}; {}{}{}", state_of(row), first, second.empty() ? "" : "; ", second),
         .ref = {.kind = Ref::Kind::Member, .member = row.no}});
    if (is_blocked && left_ >= px(80)) draw_blocked(row, {line.right() - px(4), line.centre().y()});
  }

  std::string state_of(const LogRow& row) const {
    const server::VolatileState* memory = row.log.running();
    if (memory == nullptr) return text("n{} is down", row.no);
    return text("n{} {}, term {} commit {} applied {}", row.no, raft::to_text(memory->raft.role()),
                memory->raft.term().value(), commit_of(row),
                scene_.hides_commit ? "?" : std::to_string(applied_of(row)));
  }

  // requires: the member is up
  std::uint64_t applied_of(const LogRow& row) const {
    return external_node::applied_index(scene_.now.member(row.no)).value();
  }

  bool is_append_blocked(const LogRow& row) const {
    return row.progress != nullptr &&
           is_channel_held(scene_.now, {server::member_address(window_.leader()),
                                        server::member_address(row.no), server::Channel::Append});
  }

  void draw_blocked(const LogRow& row, Point centre) {
    has_blocked_ = true;
    draw_pause_sign(centre);
    canvas_.picture().item(
        {.area = Rect::around(centre, px(7)),
         .name = text("AppendEntries from n{} to n{} are blocked until you release them",
                      window_.leader(), row.no),
         .ref = {.kind = Ref::Kind::Member, .member = row.no}});
  }

  void draw_pause_sign(Point centre) {
    canvas_.picture().icon(Icon::Pause, centre, px(12), Color::Bad);
  }

  double marker_offset() const {
    if (pitch_ >= px(32)) return 5;
    if (marker_fits()) return 4.5;
    return 1;
  }

  void draw_row(const LogRow& row, double y) {
    begin(text("n{} status", row.no));
    draw_member(row, y);
    const auto count_up_to = [&](std::uint64_t index) {
      return static_cast<std::size_t>(std::ranges::upper_bound(columns(), index) -
                                      columns().begin());
    };
    const auto span = [&](std::size_t count, double top, double height) {
      return Rect(left_, top, x_of(count) - left_ - px(4), height);
    };
    if (const std::size_t count = count_up_to(row.log.first() - 1); count > 0) {
      begin(text("n{} snapshot", row.no));
      draw_snapshot(row, span(count, y, cell_height_));
    }
    bool has_cell = count_up_to(row.log.last()) > 0;
    for (std::size_t i = 0; i < columns().size(); ++i) {
      const Rect at(x_of(i), y, step_ - px(4), cell_height_);
      if (const raftpb::Entry* entry = row.log.at(columns()[i])) {
        draw_entry(row, *entry, at, related_[i]);
      } else if (columns()[i] > row.log.last()) {
        has_cell |= draw_absent(row, columns()[i], at);
      }
    }
    canvas_.picture().end_part();
    if (!has_cell && !columns().empty())
      draw_far_behind(row, span(columns().size(), y, cell_height_));
    if (scene_.hides_commit) return;
    const double below = y + cell_height_ + px(pitch_ >= px(32) ? 3 : 1.5);
    if (const std::size_t count = count_up_to(std::min(row.log.committed(), row.log.last()));
        count > 0) {
      begin(text("n{} commitIndex", row.no));
      draw_commit_bar(canvas_, span(count, below, px(pitch_ >= px(32) ? 3 : 2)));
    }
    draw_markers(row, below + px(marker_offset()));
  }

  void draw_markers(const LogRow& row, double y) {
    const server::VolatileState* memory = row.log.running();
    for (std::size_t i = 0; i < columns().size(); ++i) {
      const Rect cell(x_of(i), y, step_ - px(4), 0);
      // The end of the commit bar stands for lastApplied too, unless that lags.
      if (memory != nullptr && columns()[i] == applied_of(row) &&
          applied_of(row) != row.log.committed()) {
        has_applied_ = true;
        begin(text("n{} lastApplied", row.no));
        draw_applied_marker(cell.centre());
      }
      if (columns()[i] != row.log.snapshot()) continue;
      begin(text("n{} snapshot index", row.no));
      canvas_.picture().box(Rect::around({cell.right() - px(3), y}, px(2.5)), Color::Muted);
      has_snapshot_ = true;
    }
  }

  void draw_applied_marker(Point at) {
    canvas_.picture().add({.kind = Shape::Kind::Icon,
                           .at = Rect::around(at, px(marker_fits() ? 4.5 : 3.4)),
                           .pen = Color::Muted,
                           .icon = Icon::Arrow,
                           .angle = -90});
  }

  void draw_snapshot(const LogRow& row, const Rect& at) {
    const std::uint64_t index = row.log.first() - 1;
    const Highlight highlight{.touched = row.touched != 0 && row.touched <= index};
    canvas_.outline(at, Color::Faint, highlight.touched ? Color::Accent : Color::None, 1, false);
    const std::string label = text("snapshot through {}", index);
    canvas_.write(at,
                  canvas_.fitting({label, "snapshot", "snap", "S"}, at.width() - 2, Face::Small),
                  Color::Muted, Face::Small, Align::Centre);
    canvas_.picture().item(
        {.area = at, .name = text("n{}: {}{}", row.no, label, highlight.suffix())});
  }

  void draw_far_behind(const LogRow& row, const Rect& at) {
    const std::string label =
        row.log.last() == 0 ? "no entries" : text("\u2190 ends at {}", row.log.last());
    // The dashed line of a fold passes behind the words.
    const double wide = std::min(at.width(), canvas_.text_width(label, Face::Dense) + px(2));
    canvas_.picture().box(Rect(at.left(), at.top(), wide, at.height()), Color::Card);
    const double end = canvas_.write(at, label, row.log.last() == 0 ? Color::Muted : Color::Accent);
    canvas_.picture().item({.area = Rect(at.top_left(), Point(end, at.bottom())),
                            .name = text("n{}: the log ends at {}", row.no, row.log.last()),
                            .view_action = text("column {}", row.log.last() + 2)});
  }

  // An entry that the member does not have needs a Ref only to be marked.
  Ref named_entry_ref(std::uint32_t no, std::uint64_t index) const {
    const bool is_named = std::ranges::any_of(scene_.evidence.items, [&](const auto& one) {
      return one.kind == narration::NamedItem::Kind::Entries && one.number <= index &&
             index <= one.last;
    });
    return is_named ? Ref{.kind = Ref::Kind::Entry, .member = no, .number = index} : Ref();
  }

  // The leader's nextIndex cannot tell: it advances before the message leaves, and stays if the message is lost.
  bool is_in_flight(std::uint32_t to, std::uint64_t index) const {
    const sim::ChannelState* channel = scene_.now.network().channels().find(
        sim::ChannelId{server::member_address(window_.leader()), server::member_address(to),
                       server::Channel::Append});
    if (channel == nullptr) return false;
    for (const sim::InFlight& one : channel->queue) {
      const auto* message = get_if<raftpb::Message>(&one.payload);
      if (message == nullptr || message->entries.empty()) continue;
      if (message->entries.front().index <= Index(index) &&
          Index(index) <= message->entries.back().index)
        return true;
    }
    return false;
  }

  Color compared_color() const {
    const bool waits =
        compared<CommitCount>(scene_) != nullptr || compared<ReadIndexWait>(scene_) != nullptr;
    return scene_.comparison->held || waits ? Color::Accent : Color::Bad;
  }

  // The step looked for an entry that the member does not have.
  void draw_missing(const LogRow& row, std::uint64_t index, const Rect& at) {
    canvas_.outline(at, Color::None, compared_color(), 1.6, true);
    canvas_.write(at, canvas_.fitting({"no entry", "none", ""}, at.width() - px(6), Face::Small),
                  compared_color(), Face::Small, Align::Centre);
    canvas_.picture().item({.area = at,
                            .name = text("n{} index {}: no entry{}", row.no, index, kTouchedSuffix),
                            .ref = {.kind = Ref::Kind::Entry, .member = row.no, .number = index}});
  }

  // An entry that the step removed, or that the leader has sent and the member has not received.
  bool draw_absent(const LogRow& row, std::uint64_t index, const Rect& at) {
    const raftpb::Entry* ghost = ghost_at(row.change, index);
    if (ghost != nullptr && !noted_.contains(row.no)) {
      draw_ghost(*row.change, *ghost, at);
      return true;
    }
    const bool was_there =
        ghost == nullptr && entry_at(scene_.running_before(row.no), index) != nullptr;
    const bool is_sent = row.log.running() != nullptr && is_in_flight(row.no, index);
    if (!was_there && !is_sent && !window_.is_compared(row.no, index)) return false;
    begin(text("n{} absent {}", row.no, index));
    if (!was_there && window_.is_compared(row.no, index)) {
      draw_missing(row, index, at);
      return true;
    }
    canvas_.outline(at, was_there ? Color::RemovedTint : Color::None,
                    was_there ? Color::Bad : Color::Wire, 1, was_there);
    const std::string label = was_there ? "lost" : "sent";
    canvas_.write(at, canvas_.fitting({label, ""}, at.width() - 1, Face::Small),
                  was_there ? Color::Bad : Color::Muted, Face::Small, Align::Centre);
    canvas_.picture().item(
        {.area = at,
         .name = text("n{} index {}: {}", row.no, index,
                      was_there ? "removed" : "sent by the leader, not received"),
         .ref = named_entry_ref(row.no, index)});
    return true;
  }

  // A ghost has the name of its entry, so that the entry moves to where the ghost stands.
  void begin_entry(std::uint32_t no, const raftpb::Entry& entry) {
    begin(text("n{} entry {} of term {}", no, entry.index.value(), entry.term.value()));
  }

  void draw_ghost(const narration::StateChange& change, const raftpb::Entry& entry,
                  const Rect& at) {
    const EntryLook look{.term = entry.term.value(), .is_ghost = true};
    begin_entry(change.member, entry);
    draw_cell(at, look, false);
    write_cell(at, entry, look);
    strike_last_text(canvas_);
    canvas_.picture().item(
        {.area = at,
         .name = text("n{} had at index {}, term {}: {}; {}", change.member, entry.index.value(),
                      look.term, entry_summary(scene_.now, entry), change_labels(change).back()),
         .ref = named_entry_ref(change.member, entry.index.value())});
  }

  // The line below a row: the ghosts of the entries that it had, or what its member refused.
  void draw_change(const narration::StateChange& change, double y) {
    Rect line(px(12), y, canvas_.width() - px(20), cell_height_);
    double x = 0;
    for (std::size_t i = columns().size(); i > 0; --i) {
      const Rect at(x_of(i - 1), y, step_ - px(4), cell_height_);
      const auto* refused = change.as<narration::EntryRefused>();
      if (refused != nullptr && refused->entry.index == Index(columns()[i - 1]))
        x = at.centre().x();
      if (const raftpb::Entry* ghost = ghost_at(&change, columns()[i - 1])) {
        draw_ghost(change, *ghost, at);
        line.set_right(x = at.left() - px(6));
      }
    }
    begin(text("n{} change", change.member));
    draw_tag_near(canvas_, line, x, change_labels(change), Color::Bad);
  }

  static Color cell_pen(Color plain, bool is_bad, bool is_touched) {
    if (is_bad) return Color::Bad;
    if (is_touched) return Color::Accent;
    return plain;
  }

  void draw_cell(const Rect& at, const EntryLook& look, bool is_touched) {
    canvas_.picture().add(
        {.kind = Shape::Kind::Round,
         .at = at,
         .fill = look.refused || look.is_ghost ? Color::RemovedTint : term_color(look.term),
         .radius = px(5),
         .alpha = look.unsynced ? 0.35 : 1});
    if (look.is_ghost) return canvas_.outline(at, Color::None, Color::Bad, 1.2, true);
    const bool is_bad = look.conflicts || look.refused;
    const Color plain = look.unsynced ? Color::Muted : Color::None;
    canvas_.outline(at, Color::None, cell_pen(plain, is_bad, is_touched),
                    is_bad || is_touched ? 1.6 : 1, look.unsynced);
  }

  void write_two_lines(const Rect& at, const std::string& content, const EntryLook& look,
                       Color ink) {
    const Color faint = ink == Color::Bad ? ink : Color::Muted;
    const Rect upper(at.left() + px(2), at.centre().y() - px(12.5), at.width() - px(4), px(12));
    const char* const note = look.refused ? ", refused" : "";
    const std::string title = canvas_.fitting(
        {text("term {}{}", look.term, note), text("t{}{}", look.term, note), "refused"},
        upper.width(), Face::Small);
    const double apart = at.height() >= px(34) ? px(has_large_text_ ? 5 : 1.5) : 0;
    canvas_.write(upper.translated(0, -apart), title, faint, Face::Small, Align::Centre);
    const double spill = has_large_text_ ? px(4) : 0;
    canvas_.write(upper.translated(0, px(12.5) + apart).adjusted(0, -spill, 0, spill), content, ink,
                  has_large_text_ ? Face::Body : Face::Dense, Align::Centre);
  }

  void write_cell(const Rect& at, const raftpb::Entry& entry, const EntryLook& look) {
    const Color ink = look.refused || look.is_ghost ? Color::Bad : Color::OnTerm;
    const Color faint = ink == Color::Bad ? ink : Color::Muted;
    const std::string term = text("t{}", look.term);
    const auto content = contents_.find(key_of(entry));
    if (content == contents_.end()) {
      const std::string label = look.refused ? "\u00d7" + term : term;
      const std::string kind = at.height() < px(26) ? ""
                                                    : canvas_.fitting({entry_kind(entry), ""},
                                                                      at.width() - 2, Face::Small);
      const Rect upper =
          kind.empty() ? at : Rect(at.left(), at.centre().y() - px(12), at.width(), px(12));
      const std::string both = label + " " + entry_kind(entry);
      const bool has_room = canvas_.text_width(both, Face::Small) <= at.width() - px(8);
      const std::string whole = kind.empty() && has_room ? both : label;
      canvas_.write(
          upper, canvas_.fitting({whole, label, term, term.substr(1)}, at.width() - 1, Face::Small),
          faint, Face::Small, Align::Centre);
      canvas_.write(upper.translated(0, px(11)), kind, ink, Face::Small, Align::Centre);
    } else if (is_two_line_cell()) {
      write_two_lines(at, content->second, look, ink);
    } else {
      canvas_.write(Rect(at.left() + px(5), at.top(), px(26), at.height()), term, faint,
                    Face::Small);
      canvas_.write(from_x(at, at.left() + px(32)), content->second, ink, Face::Small);
    }
  }

  void draw_entry(const LogRow& row, const raftpb::Entry& entry, const Rect& at, bool is_related) {
    const std::uint64_t index = entry.index.value();
    const server::VolatileState* memory = row.log.running();
    const EntryLook look{.term = entry.term.value(),
                         .unsynced = memory != nullptr && !is_on_disk(*memory, entry.index),
                         .conflicts = window_.conflicts(row, entry),
                         .refused = window_.was_refused(row, index)};
    const bool is_compared = window_.is_compared(row.no, index);
    const Highlight highlight{.touched = index == row.touched || is_compared,
                              .related = is_related};
    has_unsynced_ |= look.unsynced;
    has_conflict_ |= look.conflicts;
    if (look.refused) refused_ = std::max(refused_, index);
    begin_entry(row.no, entry);
    // If the headline names entries, those are the subject, and their marks stand alone.
    const bool is_subject = index == row.touched &&
                            !scene_.evidence.names(narration::NamedItem::Kind::Entries) &&
                            index == window_.followed()->touched;
    has_outlined_ |= is_subject;
    draw_cell(at, look, is_subject);
    canvas_.outline(at, Color::None, is_compared ? compared_color() : Color::None, 2,
                    look.unsynced);
    write_cell(at, entry, look);
    auto [summary, is_new] = summaries_.try_emplace(key_of(entry));
    if (is_new) summary->second = entry_summary(scene_.now, entry);
    std::string name = text("n{} index {}, term {}: {}", row.no, index, look.term, summary->second);
    if (!scene_.hides_commit)
      name += index <= row.log.committed() ? ", committed" : ", not committed";
    if (look.unsynced) name += ", not synced to disk";
    if (memory == nullptr) name += "; read from its disk";
    if (look.conflicts) name += "; conflicts with the leader's log";
    const auto* refusal =
        look.refused ? refusal_at(scene_, row.no, {entry.term, entry.index}) : nullptr;
    if (refusal != nullptr) {
      name += "; refused when it was applied: " + refusal->error;
    } else if (look.refused) {
      name +=
          "; this member rejected the entry when applying it, but another member created a "
          "revision for it";
    }
    canvas_.picture().item({.area = at,
                            .name = name + highlight.suffix(),
                            .ref = {.kind = Ref::Kind::Entry, .member = row.no, .number = index}});
  }

  // "n3 refused it: request has auth revision 6, n3 has 7"; empty if no member did.
  std::string refusal_of(const raftpb::Entry& entry) const {
    const auto refuser = std::ranges::find_if(window_.rows(), [&](const LogRow& row) {
      return has_entry(row, entry) && window_.was_refused(row, entry.index.value());
    });
    if (refuser == window_.rows().end()) return {};
    const server::VolatileState* memory = refuser->log.running();
    const auto* refusal = refusal_at(scene_, refuser->no, {entry.term, entry.index});
    const auto request = request_in(entry);
    const bool is_stale = memory != nullptr && request && memory->auth.enabled() &&
                          request->auth_revision < memory->auth.revision();
    if (is_stale && (refusal == nullptr || refusal->code == Errc::AuthOldRevision)) {
      return text("refused by n{}: auth revision {} < {}", refuser->no, request->auth_revision,
                  memory->auth.revision());
    }
    if (refusal != nullptr) return text("refused by n{}: {}", refuser->no, refusal->error);
    return text("n{} created no revision for it", refuser->no);
  }

  static bool has_entry(const LogRow& row, const raftpb::Entry& entry) {
    const raftpb::Entry* own = row.log.at(entry.index.value());
    return own != nullptr && own->term == entry.term;
  }

  // A snapshot holds the entry that was committed at its index, which may be another one.
  bool has_in_snapshot(const LogRow& row, const raftpb::Entry& entry) const {
    return entry.index.value() < row.log.first() &&
           std::ranges::any_of(
               window_.rows(),
               [&](const LogRow& other) {
                 return has_entry(other, entry) && entry.index.value() <= other.log.committed();
               });
  }

  bool has_on_disk(const LogRow& row, const raftpb::Entry& entry) const {
    if (entry.index.value() < row.log.first()) return has_in_snapshot(row, entry);
    const server::VolatileState* memory = row.log.running();
    if (memory == nullptr || !scene_.now.config().program.empty()) return has_entry(row, entry);
    // An entry that a new leader has overwritten in memory stays on disk until the next fsync.
    return narration::is_on_disk(*memory, {.term = entry.term, .index = entry.index});
  }

  std::string outcome_of(const LogRow& row, const raftpb::Entry& entry) const {
    const std::vector<LogRow>& rows = window_.rows();
    const bool may_be_more =
        !window_.conflicts(row, entry) && std::ranges::any_of(rows, [&](const LogRow& other) {
          return entry.index.value() < other.log.first() && !has_in_snapshot(other, entry);
        });
    const std::string share = text(
        "{}{} of {}", may_be_more ? "at least " : "",
        std::ranges::count_if(rows, [&](const LogRow& other) { return has_on_disk(other, entry); }),
        rows.size());
    // Only a program knows which of its saved keys hold entries.
    if (!scene_.now.config().program.empty()) return text("in {} logs", share);
    std::string out = text("on {} disks", share);
    const auto effect = row.effects.find(entry.index.value());
    if (effect != row.effects.end() && effect->second != 0 && !scene_.hides_commit)
      out += text(", applied as revision {}", effect->second);
    return out;
  }

  // "just applied on n1, n3": every member on which the step did the same to the entry.
  std::string describe_touch(const LogRow& touched, const raftpb::Entry& entry) const {
    std::vector<std::string> members;
    for (const LogRow& row : window_.rows()) {
      if (row.touched != touched.touched || !is_touched_alike(row, touched)) continue;
      if (has_entry(row, entry) || has_in_snapshot(row, entry))
        members.push_back(text("n{}", row.no));
    }
    return text("{} on {}", touched.touched_how,
                members.size() > 3 ? counted(members.size(), "member") : joined(members, ", "));
  }

  static bool is_touched_alike(const LogRow& one, const LogRow& other) {
    return std::string_view(one.touched_how) == other.touched_how;
  }

  // An entry's content never changes, so the legend says what happened to the outlined ones.
  std::string touch_legend(const LogRow& followed) const {
    const auto is_alike = [&](const LogRow& row) {
      return row.touched == 0 || is_touched_alike(row, followed);
    };
    return std::ranges::all_of(window_.rows(), is_alike) ? followed.touched_how
                                                         : "used in the last step";
  }

  // In a footer of one line, the legend has the room unless an entry is selected.
  bool shows_details() const { return links_.entry != 0 || footer_lines_ == 2; }

  void draw_details(Rect line) {
    const LogRow* followed = window_.followed();
    std::uint64_t index = followed != nullptr ? followed->touched : window_.window_end();
    std::uint32_t no = followed != nullptr ? followed->no : window_.leader();
    if (refused_ != 0 && (followed == nullptr || !has_request(index))) index = refused_;
    if (links_.entry != 0) {
      index = links_.entry;
      no = scene_.selected.member;
    }
    const LogRow* row = window_.row_with(index, no);
    if (row == nullptr) return;
    const raftpb::Entry& entry = *row->log.at(index);
    const bool is_followed = row == followed && index == row->touched;
    const std::string title = text("Entry {}", index);
    const std::string how = is_followed ? describe_touch(*row, entry) + "; " : "";
    const std::string refusal = refusal_of(entry);
    const std::string share = outcome_of(*row, entry);
    const std::string outcome = refusal.empty() ? share : refusal;
    const std::string summary = entry_summary(scene_.now, entry);
    canvas_.picture().item(
        {.area = line,
         .name = text("{}, term {}: {}; {}{}{}", title, entry.term.value(), summary, how, share,
                      refusal.empty() ? "" : "; " + refusal)});
    if (!shows_details()) return;
    line = from_x(line, canvas_.write(line, title, Color::Text, Face::LabelStrong) + px(10));
    const double spare = std::max(line.width() * (refusal.empty() ? 0.45 : 0.7),
                                  line.width() - canvas_.text_width(summary, Face::Dense) - px(14));
    const std::string first_clause = outcome.substr(0, outcome.find_first_of(",:"));
    const std::string right = canvas_.fitting(
        {refusal.empty() ? how + outcome : outcome, outcome, first_clause, ""}, spare);
    canvas_.write(line, right, refusal.empty() ? Color::Muted : Color::Bad, Face::Dense,
                  Align::Right);
    line.set_width(line.width() - canvas_.text_width(right, Face::Dense) - px(12));
    const std::string verb = summary.substr(0, summary.find(' ') + 1);
    const double available_width = line.width() - canvas_.text_width(verb, Face::Dense) - 2;
    canvas_.write(line,
                  verb + elide_middle(summary.substr(verb.size()),
                                      {*scene_.metrics.measurer, Face::Dense, available_width}));
  }

  bool has_request(std::uint64_t index) const {
    const LogRow* row = window_.row_with(index, window_.leader());
    const auto request = row == nullptr ? std::nullopt : request_in(*row->log.at(index));
    return request && !written_ranges(request->request).empty();
  }

  void draw_legend(Rect line) {
    const auto add = [&](const std::string& label, const auto& draw_sample) {
      canvas_.legend_item(line, label, draw_sample);
    };
    Picture& picture = canvas_.picture();
    add(scene_.hides_commit ? "commitIndex" : "committed",
        [&](const Rect& at) { draw_commit_bar(canvas_, at.adjusted(0, px(4.5), 0, -px(4.5))); });
    if (has_applied_) add("lastApplied", [&](const Rect& at) { draw_applied_marker(at.centre()); });
    if (refused_ != 0)
      add("refused", [&](const Rect& at) { draw_cell(at, {.refused = true}, false); });
    if (has_unsynced_ && scene_.now.config().program.empty()) {
      add("not fsynced",
          [&](const Rect& at) { canvas_.outline(at, Color::None, Color::Muted, 1, true); });
    }
    if (has_conflict_) {
      add(canvas_.fitting({"conflicts with leader", "conflict"}, line.width() - px(20),
                          Face::Small),
          [&](const Rect& at) { canvas_.outline(at, Color::None, Color::Bad, 2, false); });
    }
    if (has_snapshot_) {
      add("snapshot",
          [&](const Rect& at) { picture.box(Rect::around(at.centre(), px(2.5)), Color::Muted); });
    }
    if (has_blocked_) {
      add("AppendEntries blocked", [&](const Rect& at) { draw_pause_sign(at.centre()); });
    }
    if (has_outlined_) {
      add(touch_legend(*window_.followed()),
          [&](const Rect& at) { canvas_.outline(at, Color::None, Color::Accent, 1.6, false); });
    }
  }

  void draw_footer() {
    if (columns().empty() && !scene_.view.filter.empty()) {
      canvas_.empty_state(Rect(left_, top_, canvas_.width() - left_, bottom_ - top_),
                          "No entry matches.", "Type part of a key or value, or an index.");
    }
    if (footer_lines_ == 0) return;
    Rect tools = canvas_.line_at(canvas_.height() - px(kLogFooterLine + 1), px(kLogFooterLine));
    canvas_.controls(tools);
    if (tools.width() >= px(260)) {
      const double wide = px(links_.entry != 0 && footer_lines_ == 1 ? 66 : 130);
      const Rect field(tools.right() - wide, tools.top(), wide, px(21));
      canvas_.field({field, "filter", scene_.view.filter, "Key, value or index"}, {});
      tools.set_right(field.left() - px(10));
    }
    draw_details(footer_lines_ == 2 ? canvas_.line_at(bottom_ + px(3), px(kLogFooterLine)) : tools);
    if (footer_lines_ == 2 || !shows_details()) draw_legend(tools);
  }

  std::string subtitle() const {
    if (columns().empty()) return "no entries";
    const bool is_whole = columns().back() == window_.last();
    return text("entries {} to {}{}", columns().front(), columns().back(),
                is_whole ? "" : text(" of {}", window_.last()));
  }

  const Scene& scene_;
  Canvas canvas_;
  LogWindow window_;
  SelectionLinks links_;
  std::map<CellKey, std::string> contents_;  // empty unless the cells are wide
  std::map<CellKey, std::string> summaries_;
  std::set<std::uint32_t> noted_;  // the members whose change has a line of its own
  std::vector<bool> related_;      // by column
  std::size_t first_row_ = 0;
  std::size_t row_count_ = 0;
  std::size_t label_every_ = 1;
  int footer_lines_ = 0;
  double top_ = 0;
  double bottom_ = 0;
  double left_ = 0;
  double pitch_ = 0;
  double step_ = 0;
  double cell_height_ = 0;
  double verdict_height_ = 0;
  bool has_status_ = true;
  bool is_usually_tall_ = false;  // the cells have two lines, unless changes take their room
  bool has_large_text_ = false;
  // The legend explains only what is drawn.
  bool has_snapshot_ = false;
  bool has_blocked_ = false;
  bool has_applied_ = false;
  bool has_unsynced_ = false;
  bool has_conflict_ = false;
  bool has_outlined_ = false;
  std::uint64_t refused_ = 0;  // the newest visible entry that a member refused
};

}  // namespace

Picture draw_raft_logs(const Scene& scene) {
  return LogPainter(scene).draw();
}

}  // namespace orrery::scene
