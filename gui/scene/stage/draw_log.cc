// Draws a member's log as one cell per entry, with the oldest entries folded and a green line under the committed
// ones.
#include <algorithm>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/stage/draw_context.h"

namespace orrery::scene {
namespace {

class LogArtist {
 public:
  LogArtist(DrawContext& draw_context, const StageMember& member, const ClientPlacement& seat)
      : draw_context_(draw_context),
        member_(member),
        seat_(seat),
        name_("n" + std::to_string(member.no)) {
    choose_cells();
  }

  void draw() {
    const double begin_x = seat_.log.left();
    if (member_.log.cells.empty()) return draw_words();
    double x = begin_x;
    if (folded_ > 0) {
      draw_fold(Rect(x, seat_.log.top(), fold_width(), seat_.log.height()));
      x += fold_width() + draw_context_.sizes.gap;
    }
    double committed =
        member_.log.committed >= folded_ && folded_ > 0 ? x - draw_context_.sizes.gap : begin_x;
    for (const LogCell& cell : shown_) {
      const Rect at(x, seat_.log.top(), draw_context_.sizes.cell, seat_.log.height());
      places_.push_back(at);
      draw_cell(cell, at);
      x = at.right() + draw_context_.sizes.gap;
      if (cell.index <= member_.log.committed) committed = at.right();
    }
    draw_terms();
    draw_committed(committed);
    draw_context_.taken.emplace_back(begin_x, seat_.log.top() - draw_context_.sizes.label - 2,
                                     x - begin_x,
                                     seat_.log.height() + draw_context_.sizes.label + 10);
  }

 private:
  void begin(const std::string& what) { draw_context_.picture.begin({.name = name_ + " " + what}); }

  std::string fold_words() const { return folded_ == 1 ? "1" : "1-" + std::to_string(folded_); }

  double fold_width() const {
    return std::max(draw_context_.sizes.cell,
                    draw_context_.measurer.width(fold_words(), draw_context_.small_strong()) + 12);
  }

  // Shows all of a short log. A longer one shows its newest entries and one cell for the rest.
  void choose_cells() {
    const std::vector<LogCell>& known = member_.log.cells;
    if (known.empty()) return;
    const bool whole = known.front().index == 1 && known.size() <= draw_context_.plan.slots;
    std::size_t count = known.size();
    if (!whole) {
      folded_ = member_.log.last;  // sized for its widest label
      const double left = seat_.log.width() - fold_width();
      const auto fitting = static_cast<std::size_t>(
          left / (draw_context_.sizes.cell + draw_context_.sizes.gap) + 0.01);
      count = std::min(count, std::max<std::size_t>(fitting, 1));
    }
    shown_.assign(known.end() - static_cast<std::ptrdiff_t>(count), known.end());
    folded_ = shown_.front().index - 1;
  }

  void draw_words() {
    const std::string words = !member_.log.is_known   ? "its log is on its disk"
                              : member_.log.last == 0 ? "an empty log"
                                                      : text("applied up to {}", member_.log.last);
    begin("words");
    draw_context_.write(Point(seat_.log.left(), seat_.log.centre().y()), words,
                        draw_context_.small(), Color::Muted);
    draw_context_.taken.push_back(seat_.log);
  }

  void draw_fold(const Rect& at) {
    begin("fold");
    draw_context_.picture.round(at, Color::Faint, Color::Line, 1, 6);
    draw_context_.picture.words(at, fold_words(), Color::Muted, draw_context_.small_strong(),
                                Align::Centre);
    draw_context_.picture.item({.area = at,
                                .name = text("entries {} of {}", fold_words(), name_),
                                .ref = {.kind = Ref::Kind::Member, .member = member_.no}});
  }

  void draw_cell(const LogCell& cell, const Rect& at) {
    begin("entry " + std::to_string(cell.index));
    const Primitives::Look look = cell.on_disk ? Primitives::Look::Solid : Primitives::Look::Pale;
    draw_context_.brush().cell(at, std::to_string(cell.index), cell.term, look,
                               draw_context_.small_strong());
    const Ref ref{.kind = Ref::Kind::Entry, .member = member_.no, .number = cell.index};
    if (draw_context_.is_selected(ref)) draw_context_.brush().ring(at);
    draw_context_.picture.item({.area = at, .name = cell_name(cell), .ref = ref});
  }

  std::string cell_name(const LogCell& cell) const {
    const std::string known = cell.index <= member_.log.committed ? ", committed" : std::string();
    const std::string where = cell.on_disk ? "on disk" : "in memory only";
    return text("entry {} of {}, term {}{}, {}{}", cell.index, name_, cell.term, says(cell), where,
                known);
  }

  std::string says(const LogCell& cell) const {
    const raftpb::Entry* entry = entry_at(draw_context_.scene.running(member_.no), cell.index);
    return entry == nullptr ? std::string() : ": " + entry_words(draw_context_.scene.now, *entry);
  }

  // Labels each term above its first cell. If two labels would overlap, the earlier is shortened or omitted.
  void draw_terms() {
    begin("terms");
    const Face face = draw_context_.small();
    double next = seat_.log.right() + 12;
    for (std::size_t i = shown_.size(); i > 0; --i) {
      const LogCell& cell = shown_[i - 1];
      if (i > 1 && shown_[i - 2].term == cell.term) continue;
      const double x = places_[i - 1].left();
      std::string words = text("term {}", cell.term);
      if (x + draw_context_.measurer.width(words, face) + 6 > next)
        words = std::to_string(cell.term);
      if (x + draw_context_.measurer.width(words, face) + 6 > next) continue;
      draw_context_.write(Point(x, seat_.log.top() - 3 - draw_context_.sizes.label / 2), words,
                          face, Color::Muted);
      next = x;
    }
  }

  void draw_committed(double right) {
    const double left = seat_.log.left();
    begin("committed");
    const Rect line(left, seat_.log.bottom() + 4, std::max(right - left, 0.0), 4);
    draw_context_.picture.round(line, Color::Good, Color::None, 1, 2);
  }

  DrawContext& draw_context_;
  const StageMember& member_;
  const ClientPlacement& seat_;
  std::string name_;
  std::vector<LogCell> shown_;
  std::vector<Rect> places_;  // of the cells shown
  std::uint64_t folded_ = 0;  // entries 1 to this index share the first cell
};

}  // namespace

void draw_log(DrawContext& draw_context, const StageMember& member, const ClientPlacement& seat) {
  LogArtist(draw_context, member, seat).draw();
}

}  // namespace orrery::scene
