// The Raft logs view: one row for each member and one column for each index, with the commit and
// applied indexes under each row. The marks of a comparison lie between the rows (log_marks.h), and
// its verdict below them (log_verdicts.h).
#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <span>
#include <tuple>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "gui/scene/actions/raft_log_durability.h"
#include "gui/scene/actions/selected_item.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/debugger/log_verdicts.h"
#include "gui/scene/debugger/log_window.h"
#include "gui/scene/debugger/selection_links.h"
#include "gui/scene/debugger/view_footer.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/entry_durability.h"
#include "sim/external_node/reported_state.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kLogHeader = 22;
constexpr double kTightLogRow = 17;
constexpr double kLogRowWithContent = 36;
constexpr double kNaturalLogRow = 54;
constexpr double kLogTextLine = 15;
constexpr double kTallCell = 26;  // has room for two lines
constexpr double kTallestCell = 56;
constexpr double kLogCell = 33.4;
constexpr double kCellWithKind = 50;  // "t2 put" in one line
constexpr double kCellWithContent = 96;
constexpr double kTallCellWithContent = 70;
constexpr double kWidestContent = 124;
// Left of the columns: a member's name alone, with one word, and with its role and progress.
constexpr double kNameLabel = 38;
constexpr double kBriefLabel = 84;
constexpr double kFullLabel = 168;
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
      : scene_(scene),
        canvas_(scene),
        footer_(canvas_),
        window_(scene),
        links_(link_selection(scene)) {}

  NaturalSize natural_size() const {
    const double high = px(kLogHeader + kTallVerdictStrip + kCaptionBand + kToolsLine) +
                        px(kNaturalLogRow) * static_cast<double>(window_.rows().size());
    const double wide = px(kFullLabel + 8) + std::min(needed_columns(), 8.0) * content_width();
    return {.whole = {{wide, high}}, .subject = {0, high}};
  }

  Picture draw() {
    if (window_.rows().empty()) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size), "No cluster.",
                          "To start one, type: cluster 3");
      return canvas_.finish({});
    }
    if (scene_.comparison == nullptr && !scene_.hides_commit)
      standing_ = standing_log_comparison(scene_.now);
    lay_out_rows();
    lay_out_columns();
    if (fact() == nullptr && verdict_height_ > 0) candidate_ = leading_candidate(window_);
    draw_header();
    if (fact() != nullptr) draw_log_marks_behind(canvas_, window_, grid_, *fact());
    for (const auto& [no, top] : grid_.tops) {
      const LogRow& row = window_.rows()[no - 1];
      draw_row(row, top);
      if (noted_.contains(no)) draw_change(*row.change, top + grid_.pitch);
    }
    if (fact() != nullptr) draw_log_marks_on_top(canvas_, window_, grid_, *fact());
    if (verdict_height_ > 0) {
      draw_log_verdict(canvas_, window_, grid_, canvas_.line_at(rows_bottom(), verdict_height_),
                       fact());
    }
    canvas_.picture().end_part();
    draw_footer();
    return canvas_.finish(subtitle());
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  double x_of(std::size_t column) const { return grid_.x_of(column); }
  double rows_bottom() const { return footer_.top() - verdict_height_; }
  const std::vector<std::uint64_t>& columns() const { return window_.columns(); }
  const Comparison* fact() const { return standing_ ? &*standing_ : scene_.comparison; }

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
      // The verdict tells of a vote that the step has just refused.
      const bool is_told = row.change != nullptr && verdict_height_ > 0 &&
                           scene_.comparison != nullptr &&
                           row.change->as<narration::VoteRefused>() != nullptr;
      if (row.change != nullptr && !is_told && !repeats_refusal(row) &&
          lines * px(kTightLogRow) <= free)
        noted_.insert(row.no);
    }
  }

  // A row has a cell and its commit bar. Then come the markers, the cell's second line, and a lane for messages.
  void fit_rows() {
    const double high = rows_bottom() - px(kLogHeader);
    row_count_ = static_cast<std::size_t>(std::clamp(high / px(kTightLogRow) + 1e-6, 1.0,
                                                     static_cast<double>(window_.rows().size())));
    grid_.pitch = high / static_cast<double>(row_count_ + noted_.size());
    ViewRoom room(grid_.pitch - px(6));
    grid_.cell_height = 0;
    const auto grow_cell = [&](double most) {
      grid_.cell_height += std::min(room.left(), most);
      room.need(std::min(room.left(), most));
    };
    grow_cell(px(kLogTextLine));
    has_markers_ = room.take(px(4));
    grow_cell(px(kLogTextLine));
    grid_.has_lanes = room.take(px(kLogLane - 2));
    grow_cell(std::min(room.left() * 0.6, px(kTallestCell - 2 * kLogTextLine)));
  }

  void hand_out_height() {
    const auto members = static_cast<double>(window_.rows().size());
    ViewRoom room(canvas_.height());
    room.need(px(kLogHeader + kTightLogRow * members));
    footer_.take_tools(room);
    // An external program does not report its matchIndex values, and a lab's question must not be given away.
    const bool counts = !scene_.hides_commit && scene_.now.config().program.empty();
    if (counts && room.take(px(kLowVerdictStrip))) verdict_height_ = px(kLowVerdictStrip);
    // One more row is kept free for a change.
    room.need(px(kLogRowWithContent * (members + 1) - kTightLogRow * members));
    if (counts && room.take(px(kTallVerdictStrip - kLowVerdictStrip)))
      verdict_height_ = px(kTallVerdictStrip);
    footer_.take_caption(room);
  }

  void lay_out_rows() {
    hand_out_height();
    fit_rows();
    // The line of a change must not cost the cells their contents, which the reader needs most at that step.
    is_usually_tall_ = is_two_line_cell();
    choose_noted_rows(rows_bottom() - px(kLogHeader));
    fit_rows();
    if (is_usually_tall_ && !is_two_line_cell()) verdict_height_ = 0;
    fit_rows();
    const auto max_first = static_cast<std::int64_t>(window_.rows().size() - row_count_);
    const std::int64_t followed = window_.followed() == nullptr ? 0 : window_.followed()->no;
    const auto page = static_cast<std::int64_t>(row_count_);
    const std::int64_t first =
        std::clamp<std::int64_t>(scene_.view.row.value_or(followed - page), 0, max_first);
    canvas_.scroll_rows({first, 0, max_first, page});
    // In a tall row, the cell stands in the middle of its room.
    double y = px(kLogHeader) + std::max(0.0, (grid_.pitch - grid_.cell_height) / 2 - px(20));
    for (const LogRow& row :
         std::span(window_.rows()).subspan(static_cast<std::size_t>(first), row_count_)) {
      grid_.tops[row.no] = y;
      y += grid_.pitch * (noted_.contains(row.no) ? 2 : 1);
    }
  }

  // The first few columns come before the members' states.
  double row_label_width() const {
    ViewRoom room(canvas_.width() - px(kNameLabel + 8));
    room.need(px(3 * kTallCellWithContent));
    if (!room.take(px(kBriefLabel - kNameLabel))) return px(kNameLabel);
    room.need(px(2 * kTallCellWithContent));
    // A panel that is too low for a caption stays quiet beside its neighbors.
    return px(footer_.has_band() && room.take(px(kFullLabel - kBriefLabel)) ? kFullLabel
                                                                            : kBriefLabel);
  }

  double least_width_for_content() const {
    return px(is_usually_tall_ ? kTallCellWithContent : kCellWithContent);
  }

  // The columns in which the logs differ, and a few in which they agree.
  double needed_columns() const {
    return std::max(static_cast<double>(window_.unsettled() + kSettledColumns), 4.0);
  }

  // What a cell needs for the latest write.
  double content_width() const {
    for (std::uint64_t index = window_.last(); index > 0 && index + 4 > window_.last(); --index) {
      if (!has_request(index)) continue;
      const raftpb::Entry& entry = *window_.row_with(index, window_.leader())->log.at(index);
      return std::clamp(canvas_.text_width(entry_summary(scene_.now, entry), Face::Dense) + px(14),
                        px(kTallCellWithContent), px(kWidestContent));
    }
    return px(kTallCellWithContent);
  }

  // Columns in which all logs agree give their room to the contents of the others.
  double base_cell_width(double free, double roomy) const {
    const double least = least_width_for_content();
    const double each = free / needed_columns();
    if (each >= least) return std::max({roomy, least, std::min(each, content_width())});
    const bool has_kinds = !is_usually_tall_ && each >= px(kCellWithKind);
    return std::max(roomy, px(has_kinds ? kCellWithKind : kLogCell));
  }

  double column_count(double free, double digits) const {
    const Framing* held = scene_.held_framing();
    if (held != nullptr && held->slots > 0) return static_cast<double>(held->slots);
    // A short log or a wide panel leaves room to say what each entry contains.
    const double roomy = std::min(px(150), free / static_cast<double>(window_.last() + 1));
    const double base = std::max(base_cell_width(free, roomy), digits);
    // With few columns, rounding would swallow a step of the zoom.
    const double scaled = std::floor(free / (base * scene_.view.zoom_factor()) + 1e-6);
    const double stepped = std::floor(free / base + 1e-6) - scene_.view.zoom;
    return std::max(1.0,
                    scene_.view.zoom < 0 ? std::max(scaled, stepped) : std::min(scaled, stepped));
  }

  void lay_out_columns() {
    grid_.left = row_label_width();
    const double free = canvas_.width() - grid_.left - px(8);
    const double digits =
        canvas_.text_width(std::to_string(window_.last()), Face::DenseStrong) + px(6);
    const double count = column_count(free, digits);
    grid_.step = free / count;
    grid_.cell_width = grid_.step - std::min(px(kLogGutter), grid_.step / 8);
    label_every_ = static_cast<std::size_t>(std::ceil(digits / grid_.step - 1e-6));
    window_.choose_columns(static_cast<std::size_t>(count), links_.entry);
    const auto last = static_cast<std::int64_t>(window_.last());
    const auto page = static_cast<std::int64_t>(count);
    canvas_.scroll_columns({static_cast<std::int64_t>(window_.window_end()), page, last, page});
    if (grid_.step >= least_width_for_content() - 1e-6) label_contents();
    Framing& framing = canvas_.picture().framing;
    framing.slots = page;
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
    for (const auto& [id, entry] : entries) contents_[id] = content_lines(*entry, prefix);
    label_puts_alike(entries);
  }

  // If one put has no room for its verb, none keeps it beside a value.
  void label_puts_alike(const std::map<CellKey, const raftpb::Entry*>& entries) {
    constexpr std::string_view kVerb = "put ";
    const bool lacks_room = std::ranges::any_of(entries, [&](const auto& one) {
      return entry_kind(*one.second) == "put" &&
             !joined(contents_[one.first], " ").starts_with(kVerb);
    });
    for (auto& [id, lines] : contents_) {
      if (lacks_room && lines.front().starts_with(kVerb) && joined(lines, " ").contains(" = "))
        lines.front().erase(0, kVerb.size());
    }
  }

  // A tall cell wraps its content before it shortens it.
  std::vector<std::string> content_lines(const raftpb::Entry& entry, BytesView prefix) const {
    const double wide = grid_.cell_width - px(is_two_line_cell() ? 6 : 36);
    if (grid_.cell_height >= px(kTallCell + kLogTextLine)) {
      const std::string whole = with_escapes(entry_summary(scene_.now, entry, prefix));
      std::vector<std::string> lines = wrapped(canvas_.measurer(), whole, Face::Dense, wide);
      if (lines.size() <= 2 && joined(lines, " ") == whole) return lines;
    }
    return {entry_content(scene_.now, entry, prefix, {canvas_.measurer(), Face::Small, wide})};
  }

  static const raftpb::Entry* ghost_at(const narration::StateChange* change, std::uint64_t index) {
    const auto* removed = change == nullptr ? nullptr : change->as<narration::EntriesRemoved>();
    if (removed == nullptr) return nullptr;
    const auto found = std::ranges::find(removed->entries, Index(index), &raftpb::Entry::index);
    return found == removed->entries.end() ? nullptr : &*found;
  }

  bool is_two_line_cell() const { return grid_.cell_height >= px(kTallCell); }
  bool has_two_line_labels() const { return grid_.pitch >= px(2 * kLogTextLine); }
  bool has_label(double width) const { return grid_.left >= px(width); }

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
    const std::uint64_t compared = fact() == nullptr ? 0 : compared_column(*fact());
    const bool is_counted = fact() != nullptr && fact()->as<CommitCount>() != nullptr;
    const Rect title(px(12), px(3), grid_.left - px(20), px(18));
    canvas_.write(title, canvas_.fitting({"index", ""}, title.width(), Face::Small), Color::Muted,
                  Face::Small, Align::Right);
    const std::uint64_t followed = window_.followed() == nullptr ? 0 : window_.followed()->touched;
    const auto anchor =
        static_cast<std::size_t>(std::ranges::find(columns(), followed) - columns().begin());
    for (std::size_t i = 0; i < columns().size(); ++i) {
      const std::uint64_t index = columns()[i];
      const Highlight highlight{.touched = index == followed, .related = is_related(index)};
      related_.push_back(highlight.related);
      const Rect band(x_of(i) - (grid_.step - grid_.cell_width) / 2, px(2), grid_.step,
                      end - px(3));
      begin(text("selected column {}", index));
      if (highlight.related || index == compared) {
        const double below = index == compared && is_counted ? verdict_height_ : 0;
        canvas_.outline(band.adjusted(0, 0, 0, below), kRelatedTint, Color::None, 1, false);
      }
      begin(text("index {}", index));
      if (i > 0 && columns()[i - 1] + 1 != index) {
        canvas_.picture().line(band.top_left(), band.bottom_left(), Color::Frame, 1, true);
      }
      if (i % label_every_ != anchor % label_every_) continue;
      const double spill = grid_.step * static_cast<double>(label_every_ - 1) / 2;
      const Rect label = Rect(band.left() - spill, px(3), grid_.step + 2 * spill, px(18));
      canvas_.write(label.translated(std::min(0.0, canvas_.width() - label.right()), 0),
                    std::to_string(index), highlight.touched ? Color::Accent : Color::Muted,
                    highlight.tint() == Color::None ? Face::Dense : Face::DenseStrong,
                    Align::Centre);
    }
  }

  std::string progress_of(const LogRow& row) const {
    if (row.progress == nullptr) return {};
    // Its nextIndex already lies behind the snapshot, and is not the entry that it lacks.
    if (row.progress->state == raft::ProgressState::Snapshot)
      return text("matchIndex {}, snapshot due", row.progress->match.value());
    return text("matchIndex {}, nextIndex {}", row.progress->match.value(),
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
    return has_two_line_labels() ? std::pair(term, progress) : std::pair(progress, term);
  }

  // Words that do not fit get a smaller face, and then lose their second clause.
  void write_status(const LogRow& row, const Rect& at, const std::string& message, Color color,
                    Face face) {
    const std::string first(until(until(message, ", "), ": "));
    const std::string brief = message == row.divergence ? "diverged" : "";
    canvas_.write(at, canvas_.fitting({message, first, brief}, at.width(), Face::Small), color,
                  face);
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
    if (row.log.running() == nullptr || (!fault.empty() && !has_two_lines)) return;
    std::string role = row.log.running()->raft.is_leader() ? "leader" : "";
    if (row.progress != nullptr && row.progress->is_learner) role = "learner";
    const Rect at = fault.empty() ? below : beside;
    canvas_.write(at, canvas_.fitting({role, ""}, at.width(), Face::Small), Color::Muted,
                  Face::Small);
  }

  void draw_member(const LogRow& row, double y) {
    const server::VolatileState* memory = row.log.running();
    const bool has_two_lines = has_two_line_labels();
    const Rect area(px(12), y, grid_.left - px(16),
                    std::min(grid_.pitch - 1, grid_.cell_height + px(14)));
    const Rect line(area.left(),
                    y + (has_two_lines ? std::max(0.0, grid_.cell_height / 2 - px(14)) : 0),
                    area.width(), has_two_lines ? px(15) : std::max(grid_.cell_height, px(13)));
    canvas_.write(line, text("n{}", row.no), memory == nullptr ? Color::Muted : Color::Text,
                  Face::Bold);
    const auto [first, second] = status_of(row);
    const bool is_bad =
        memory == nullptr || !row.divergence.empty() || is_partitioned(scene_.now, row.no);
    const bool is_blocked = is_append_blocked(row);
    if (has_label(kFullLabel)) {
      const Rect rest = from_x(line, line.left() + px(23));
      const Rect beside_badge = rest.adjusted(0, 0, is_blocked ? -px(16) : 0, 0);
      write_status(row, beside_badge, first, is_bad ? Color::Bad : Color::Muted,
                   row.no == window_.leader() ? Face::DenseStrong : Face::Dense);
      if (has_two_lines) {
        write_status(row, line.translated(0, px(15)), second, Color::Muted, Face::Small);
      }
    } else if (has_label(kBriefLabel)) {
      write_short_status(row, line, has_two_lines);
    }
    canvas_.picture().item(
        {.area = area,
         .name = text("{}; {}{}{}", state_of(row), first, second.empty() ? "" : "; ", second),
         .ref = {.kind = Ref::Kind::Member, .member = row.no}});
    if (is_blocked && has_label(kBriefLabel))
      draw_blocked(row, {line.right() - px(4), line.centre().y()});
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

  void draw_row(const LogRow& row, double y) {
    begin(text("n{} status", row.no));
    draw_member(row, y);
    const auto count_up_to = [&](std::uint64_t index) {
      return static_cast<std::size_t>(std::ranges::upper_bound(columns(), index) -
                                      columns().begin());
    };
    const auto span = [&](std::size_t count, double top, double height) {
      return Rect(grid_.left, top, x_of(count - 1) + grid_.cell_width - grid_.left, height);
    };
    if (const std::size_t count = count_up_to(row.log.first() - 1); count > 0) {
      begin(text("n{} snapshot", row.no));
      draw_snapshot(row, span(count, y, grid_.cell_height));
    }
    bool has_cell = count_up_to(row.log.last()) > 0;
    for (std::size_t i = 0; i < columns().size(); ++i) {
      const Rect at(x_of(i), y, grid_.cell_width, grid_.cell_height);
      if (const raftpb::Entry* entry = row.log.at(columns()[i])) {
        draw_entry(row, *entry, at, related_[i]);
      } else if (columns()[i] > row.log.last()) {
        has_cell |= draw_absent(row, columns()[i], at);
      }
    }
    canvas_.picture().end_part();
    if (!has_cell && !columns().empty())
      draw_far_behind(row, span(columns().size(), y, grid_.cell_height).adjusted(px(6), 0, 0, 0));
    if (scene_.hides_commit) return;
    const double below = y + grid_.cell_height + px(has_markers_ ? 2.5 : 1.5);
    if (const std::size_t count = count_up_to(std::min(row.log.committed(), row.log.last()));
        count > 0) {
      begin(text("n{} commitIndex", row.no));
      draw_commit_bar(canvas_, span(count, below, px(has_markers_ ? 3 : 2)));
    }
    draw_markers(row, below + px(has_markers_ ? 4.5 : 1));
  }

  void draw_markers(const LogRow& row, double y) {
    const server::VolatileState* memory = row.log.running();
    for (std::size_t i = 0; i < columns().size(); ++i) {
      const Rect cell(x_of(i), y, grid_.cell_width, 0);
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
                           .at = Rect::around(at, px(has_markers_ ? 6 : 3.4)),
                           .pen = Color::Text,
                           .icon = Icon::Arrow,
                           .angle = -90});
  }

  void draw_snapshot(const LogRow& row, const Rect& at) {
    const std::uint64_t index = row.log.first() - 1;
    const Highlight highlight{.touched = row.touched != 0 && row.touched <= index};
    canvas_.outline(at, Color::Faint, highlight.touched ? Color::Accent : Color::None, 1, false);
    const std::string label = text("snapshot through {}", index);
    const std::string start = text("starts at {}", row.log.first());
    canvas_.write(at,
                  canvas_.fitting(
                      {"discarded after a snapshot; the log " + start,
                       "discarded; the log " + start, "the log " + start, "snapshot", "snap", "S"},
                      at.width() - px(4), Face::Small),
                  Color::Muted, Face::Small, Align::Centre);
    canvas_.picture().item(
        {.area = at, .name = text("n{}: {}{}", row.no, label, highlight.suffix())});
  }

  void draw_far_behind(const LogRow& row, const Rect& at) {
    begin(text("n{} end", row.no));
    const auto* need = fact() == nullptr ? nullptr : fact()->as<SnapshotNeed>();
    std::string label =
        row.log.last() == 0 ? "no entries" : text("\u2190 ends at {}", row.log.last());
    if (need != nullptr && need->follower == row.no)
      label = canvas_.fitting({label + ", and needs a snapshot", label}, at.width() - px(4));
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

  Color compared_color() const { return comparison_color(*scene_.comparison); }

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
    Rect line(px(12), y, canvas_.width() - px(20), grid_.cell_height);
    double x = 0;
    for (std::size_t i = columns().size(); i > 0; --i) {
      const Rect at(x_of(i - 1), y, grid_.cell_width, grid_.cell_height);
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

  void write_lines(const Rect& at, const std::vector<std::string>& content, const EntryLook& look,
                   Color ink) {
    const auto count = static_cast<double>(content.size() + 1);
    const double pitch = std::min(px(kLogTextLine), (at.height() - px(1)) / count);
    Rect line(at.left() + px(2), at.centre().y() - pitch * count / 2, at.width() - px(4), pitch);
    const char* const note = look.refused ? ", refused" : "";
    const std::string title = canvas_.fitting(
        {text("term {}{}", look.term, note), text("t{}{}", look.term, note), "refused"},
        line.width(), Face::Small);
    canvas_.write(line, title, ink == Color::Bad ? ink : Color::Muted, Face::Small, Align::Centre);
    for (const std::string& one : content) {
      line.translate(0, pitch);
      canvas_.write(line, one, ink, Face::Dense, Align::Centre);
      if (look.is_ghost && &one != &content.back()) strike_last_text(canvas_);
    }
  }

  void write_cell(const Rect& at, const raftpb::Entry& entry, const EntryLook& look) {
    const Color ink = look.refused || look.is_ghost ? Color::Bad : Color::OnTerm;
    const Color faint = ink == Color::Bad ? ink : Color::Muted;
    const std::string term = text("t{}", look.term);
    const auto content = contents_.find(key_of(entry));
    if (content == contents_.end()) {
      const std::string label = look.refused ? "\u00d7" + term : term;
      // A mark's ring lies on the cell's edge, and must not touch the word.
      const std::string kind =
          !is_two_line_cell()
              ? ""
              : canvas_.fitting({entry_kind(entry), ""}, at.width() - px(5), Face::Small);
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
      write_lines(at, content->second, look, ink);
    } else {
      canvas_.write(Rect(at.left() + px(5), at.top(), px(26), at.height()), term, faint,
                    Face::Small);
      canvas_.write(from_x(at, at.left() + px(32)), content->second.front(), ink, Face::Small);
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
    draw_cell(at, look, is_subject || (&row == candidate_ && index == row.log.last()));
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
    return text("applied by n{} without a revision", refuser->no);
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

  // Names the selected entry, or else the one that the step touched, and returns the caption for it.
  ViewCaption name_entry() {
    const LogRow* followed = window_.followed();
    std::uint64_t index = followed != nullptr ? followed->touched : window_.window_end();
    std::uint32_t no = followed != nullptr ? followed->no : window_.leader();
    if (refused_ != 0 && (followed == nullptr || !has_request(index))) index = refused_;
    if (links_.entry != 0) {
      index = links_.entry;
      no = scene_.selected.member;
    }
    const LogRow* row = window_.row_with(index, no);
    if (row == nullptr) return {};
    const raftpb::Entry& entry = *row->log.at(index);
    const bool is_followed = row == followed && index == row->touched;
    const std::string title = text("Entry {}", index);
    const std::string how = is_followed ? describe_touch(*row, entry) + "; " : "";
    const std::string refusal = refusal_of(entry);
    const std::string share = outcome_of(*row, entry);
    const std::string summary = entry_summary(scene_.now, entry);
    footer_.name(text("{}, term {}: {}; {}{}{}", title, entry.term.value(), summary, how, share,
                      refusal.empty() ? "" : "; " + refusal));
    const double wide = footer_.has_band() ? canvas_.width() - px(110) : footer_.line().width() / 2;
    const std::string content = elide_middle(summary, {canvas_.measurer(), Face::Label, wide});
    if (!refusal.empty()) return {text("{}: {}. It is {}.", title, content, refusal), Color::Bad};
    const std::string done = is_followed ? text(" It was {}.", describe_touch(*row, entry)) : "";
    return {text("{}, {}, is {}.{}", title, content, share, done), Color::Text};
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
      add(footer_.has_band() ? "end of the last snapshot" : "snapshot",
          [&](const Rect& at) { picture.box(Rect::around(at.centre(), px(2.5)), Color::Muted); });
    }
    if (has_blocked_) {
      add("AppendEntries blocked", [&](const Rect& at) { draw_pause_sign(at.centre()); });
    }
    if (has_outlined_) {
      add(touch_legend(*window_.followed()),
          [&](const Rect& at) { canvas_.outline(at, Color::None, Color::Accent, 1.6, false); });
    }
    if (footer_.has_band()) draw_headline_legend(line);
  }

  // See evidence_marks.h.
  void draw_headline_legend(Rect& line) {
    const bool names_entries = scene_.evidence.names(narration::NamedItem::Kind::Entries);
    if (!names_entries && !scene_.evidence.names(narration::NamedItem::Kind::Member)) return;
    canvas_.legend_item(line, "in the headline", [&](const Rect& at) {
      canvas_.picture().round(at.adjusted(0, 0, -px(11), 0), Color::Accent);
      if (names_entries) {
        canvas_.outline(at.adjusted(px(5), px(1), 0, -px(1)), Color::None, Color::Accent, 1.6,
                        false);
      }
    });
  }

  void draw_footer() {
    if (columns().empty() && !scene_.view.filter.empty()) {
      canvas_.empty_state(
          Rect(Point(grid_.left, px(kLogHeader)), Point(canvas_.width(), rows_bottom())),
          "No entry matches.", "Type part of a key or value, or an index.");
    }
    if (footer_.has_tools()) canvas_.controls(footer_.line());
    footer_.draw_filter(scene_.view.filter, "Key, value or index");
    const ViewCaption entry = name_entry();
    const ViewCaption change = change_caption(scene_, ChangeView::Logs);
    const ViewCaption reason = comparison_caption(fact());
    footer_.name(change.text);
    footer_.name(reason.text);
    ViewCaption caption = scene_.comparison != nullptr || change.empty() ? reason : change;
    const bool is_selected = links_.entry != 0 && scene_.comparison == nullptr;
    if (caption.empty() && candidate_ != nullptr && window_.followed() == nullptr) {
      caption = {text("n{} is a candidate, and needs the votes of a majority.", candidate_->no),
                 Color::Accent};
    }
    if (is_selected || (caption.empty() && footer_.has_band())) caption = entry;
    // The verdict says as much as the caption, so in a low panel the legend keeps its line.
    if (footer_.has_band() || is_selected) footer_.write(caption);
    draw_legend(footer_.line());
  }

  std::string subtitle() const {
    if (columns().empty()) return "no entries";
    const bool is_whole = columns().back() == window_.last();
    return text("entries {} to {}{}", columns().front(), columns().back(),
                is_whole ? "" : text(" of {}", window_.last()));
  }

  const Scene& scene_;
  Canvas canvas_;
  ViewFooter footer_;
  LogWindow window_;
  SelectionLinks links_;
  std::optional<Comparison> standing_;
  const LogRow* candidate_ = nullptr;                     // whose election the verdict is about
  std::map<CellKey, std::vector<std::string>> contents_;  // empty unless the cells are wide
  std::map<CellKey, std::string> summaries_;
  std::set<std::uint32_t> noted_;  // the members whose change has a line of its own
  std::vector<bool> related_;      // by column
  LogGrid grid_;
  std::size_t row_count_ = 0;
  std::size_t label_every_ = 1;
  double verdict_height_ = 0;
  bool has_markers_ = false;      // there is room for them below the commit bars
  bool is_usually_tall_ = false;  // the cells have two lines, unless changes take their room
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
  return draw_fitted(scene, {[](const Scene& one) { return LogPainter(one).natural_size(); },
                             [](const Scene& one) { return LogPainter(one).draw(); }});
}

}  // namespace orrery::scene
