// Raft logs side by side: rows are indexes, columns are members; below, what the leader knows of the others.
#include <algorithm>

#include "gui/scene/actions/log_tail.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/queries/look_up.h"
#include "gui/scene/views/views.h"
#include "script/console/show/world_terms.h"
#include "sim/narration/naming.h"

namespace orrery::scene {
namespace {

// At a text size of 100 %. units: pixels
constexpr double kLogRow = 33;      // from one entry to the next
constexpr double kLogBar = 28;      // height of an entry
constexpr double kLogHead = 58;     // two lines over each column
constexpr double kLogColumn = 172;  // at least
constexpr double kLogEdge = 4;      // the green one of what is committed

struct Extent {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
};

Extent extent_of(const sim::World& world) {
  Extent out{.first = ~std::uint64_t{0}, .last = 0};
  for (const server::VolatileState* run : sim::all_running(world)) {
    const raft::Log& log = run->raft.log();
    out.first = std::min(out.first, log.first_index().value());
    out.last = std::max(out.last, log.last_index().value());
  }
  if (out.first > out.last) out = {1, 0};
  return out;
}

// By its exact name: "put hello world1", "ConfChange: add n1".
std::string bar_words(const sim::World& world, const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) {
    return "ConfChange: " + narration::entry_words(world, entry);
  }
  if (entry.data.view().empty()) return "empty: a new leader";
  return entry_words(entry);
}

std::string counts_words(const server::VolatileState& run) {
  const raft::Log& log = run.raft.log();
  return text("term {}   commit {}   applied {}", run.raft.term().value(), log.committed().value(),
              log.applied().value());
}

class LogPainter {
 public:
  explicit LogPainter(const Scene& scene)
      : scene_(scene),
        measurer_(*scene.metrics.measurer),
        scale_(scene.metrics.percent / 100.0),
        extent_(extent_of(scene.now)),
        leader_(lang::leader_number(scene.now)) {
    left_ = measurer_.width(std::to_string(extent_.last), Face::LabelStrong) + px(36);
    const auto members = static_cast<double>(scene.now.member_count());
    column_ = std::max(px(kLogColumn), (scene.room.width() - left_ - px(8)) / members);
    for (const server::VolatileState* run : sim::all_running(scene.now)) {
      column_ = std::max(column_, measurer_.width(counts_words(*run), Face::Label) + px(18));
    }
    rows_ = extent_.last + 1 > extent_.first ? extent_.last + 1 - extent_.first : 0;
    picture_.size =
        Size(left_ + column_ * members, px(kLogHead) + static_cast<double>(rows_) * px(kLogRow));
  }

  Picture draw() {
    draw_rows();
    draw_what_the_leader_knows(picture_.size.height() + px(6));
    draw_heads();
    return std::move(picture_);
  }

 private:
  double px(double pixels) const { return pixels * scale_; }
  double x_of(std::uint32_t no) const { return left_ + column_ * static_cast<double>(no - 1); }

  // They stay in sight, so they are painted last, over whatever scrolled below them.
  void draw_heads() {
    const double top = scene_.visible.top();
    picture_.box(
        Rect(0, top, std::max(picture_.size.width(), scene_.visible.right()), px(kLogHead)),
        Color::Card);
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no) draw_head(no, top);
  }

  void draw_head(std::uint32_t no, double top) {
    const auto* run = scene_.running(no);
    const std::string name = "n" + std::to_string(no);
    const double wide = column_ - px(16);
    const double beside = measurer_.width(name, Face::BodyStrong) + px(10);
    const Rect first(x_of(no), top + px(8), wide, px(22));
    picture_.words(first, name, Color::Text, Face::BodyStrong);
    const std::string role(run == nullptr ? "is down" : raft::to_text(run->raft.role()));
    picture_.words(first.adjusted(beside, 0, 0, 0), role,
                   run == nullptr ? Color::Bad : Color::Muted,
                   no == leader_ ? Face::LabelStrong : Face::Label);
    if (run == nullptr) return;
    const std::string counts = counts_words(*run);
    picture_.words(Rect(x_of(no), top + px(30), wide, px(20)), counts, Color::Muted, Face::Label);
    picture_.item({.area = Rect(x_of(no), top, wide, px(kLogHead)),
                   .name = name + " " + role + ", " + joined(single_words(counts), " "),
                   .ref = {.kind = Ref::Kind::Member, .member = no}});
  }

  void draw_rows() {
    const double from = std::max(0.0, (scene_.visible.top() - px(kLogHead)) / px(kLogRow));
    const double to = (scene_.visible.bottom() - px(kLogHead)) / px(kLogRow);
    for (auto i = static_cast<std::uint64_t>(from); i < rows_ && static_cast<double>(i) <= to;
         ++i) {
      draw_row(extent_.first + i, px(kLogHead) + static_cast<double>(i) * px(kLogRow));
    }
  }

  void draw_row(std::uint64_t index, double y) {
    picture_.words(Rect(0, y, left_ - px(20), px(kLogBar)), std::to_string(index), Color::Muted,
                   Face::LabelStrong, Align::Right);
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no) {
      draw_cell(no, index, Rect(x_of(no), y, column_ - px(16), px(kLogBar)));
    }
  }

  void draw_cell(std::uint32_t no, std::uint64_t index, const Rect& at) {
    const auto* run = scene_.running(no);
    const raftpb::Entry* entry = entry_at(run, index);
    const raftpb::Entry* old = entry_at(scene_.running_before(no), index);
    if (entry == nullptr) {
      if (run != nullptr) draw_gap(no, index, at, old != nullptr);
      return;
    }
    const bool committed = Index(index) <= run->raft.log().committed();
    const bool unsynced = !is_on_disk(*run, Index(index));
    draw_bar(at, entry->term.value(), unsynced);
    if (committed) {
      const Rect edge(at.left() - px(8), at.top(), px(kLogEdge), at.height());
      picture_.round(edge, Color::Good, Color::None, 1, px(2));
    }
    const Change change = change_of(old, entry);
    const Rect words = at.adjusted(px(10), 0, -px(change == Change::Same ? 6 : 20), 0);
    picture_.words(words, bar_words(scene_.now, *entry), unsynced ? Color::Text : Color::OnTerm,
                   Face::Label);
    if (change != Change::Same) {
      picture_.words(Rect(at.right() - px(20), at.top(), px(14), at.height()), glyph(change),
                     unsynced ? Color::Text : Color::OnTerm, Face::LabelStrong, Align::Right);
    }
    picture_.item({.area = at,
                   .name = text("n{} index {}, term {}: {}, {}{}", no, index, entry->term.value(),
                                entry_words(*entry), committed ? "committed" : "not committed",
                                unsynced ? ", not synced to disk" : std::string()),
                   .ref = {.kind = Ref::Kind::Entry, .member = no, .number = index}});
  }

  // What a crash would take is pale and dashed.
  void draw_bar(const Rect& at, std::uint64_t term, bool unsynced) {
    picture_.add({.kind = Shape::Kind::Round,
                  .at = at,
                  .fill = term_color(term),
                  .radius = px(5),
                  .alpha = unsynced ? 0.35 : 1});
    if (!unsynced) return;
    picture_.add({.kind = Shape::Kind::Round,
                  .at = at,
                  .pen = Color::Muted,
                  .width = 1.4,
                  .dashed = true,
                  .radius = px(5)});
  }

  // The leader has it and this member doesn't: sent, or still to be sent; or it was taken back.
  void draw_gap(std::uint32_t no, std::uint64_t index, const Rect& at, bool was_there) {
    const raft::Progress* progress = progress_of(no);
    const bool is_sent = progress != nullptr && Index(index) > progress->match &&
                         Index(index) < progress->next && progress->inflights.count() > 0;
    if (!is_sent && !was_there) return;
    const std::string words = was_there ? "- removed" : "on its way";
    picture_.add({.kind = Shape::Kind::Round,
                  .at = at,
                  .fill = was_there ? Color::RemovedTint : Color::None,
                  .pen = Color::Muted,
                  .width = 1.2,
                  .dashed = true,
                  .radius = px(5)});
    picture_.words(at.adjusted(px(10), 0, -px(6), 0), words, was_there ? Color::Text : Color::Muted,
                   Face::Label);
    picture_.item({.area = at, .name = text("n{} index {}: {}", no, index, words)});
  }

  const raft::Progress* progress_of(std::uint32_t no) const {
    if (leader_ == 0 || no == leader_) return nullptr;
    const raft::ProgressMap* all = scene_.now.member(leader_).running().raft.progress();
    return all == nullptr ? nullptr : all->find(scene_.now.member(no).id());
  }

  // In as many lines as it takes.
  void draw_what_the_leader_knows(double y) {
    if (leader_ == 0) return;
    const double end = std::max(scene_.room.width(), px(2 * kLogColumn));
    double x = left_;
    const auto say = [&](const std::string& words, Face face) {
      const double wide = measurer_.width(words, face) + 1;
      if (x > left_ && x + wide > end) {
        x = left_;
        y += px(20);
      }
      picture_.say(Rect(x, y, wide, px(20)), words, Color::Muted, face);
      x += wide + px(18);
    };
    say("The leader knows:", Face::LabelStrong);
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no) {
      const raft::Progress* one = progress_of(no);
      if (one == nullptr) continue;
      const auto flying = one->inflights.count();
      const std::string words =
          text("n{} match {}, next {}", no, one->match.value(), one->next.value());
      say(flying == 0 ? words : words + text(", in flight {}", flying), Face::Label);
    }
    picture_.size.set_height(y + px(28));
  }

  const Scene& scene_;
  Picture picture_;
  const TextMeasurer& measurer_;
  double scale_;
  Extent extent_;
  std::uint32_t leader_;
  std::uint64_t rows_ = 0;
  double left_ = 0;
  double column_ = 0;
};

}  // namespace

Picture draw_raft_logs(const Scene& scene) {
  return LogPainter(scene).draw();
}

}  // namespace orrery::scene
