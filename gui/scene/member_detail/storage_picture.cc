#include "gui/scene/member_detail/storage_picture.h"

#include <algorithm>

#include "gui/scene/base/primitives.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/member_detail/flow_labels.h"
#include "gui/scene/member_detail/storage_layout.h"
#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

using Look = Primitives::Look;

class StorageArtist {
 public:
  StorageArtist(const Scene& scene, const AfterCrash* after)
      : scene_(scene),
        after_(after),
        run_(scene.running(scene.member)),
        name_('n' + std::to_string(scene.member)),
        plan_(plan_storage(scene.room, scene.metrics.percent)),
        brush_(picture_, scene.metrics) {
    if (run_ != nullptr) held_ = read_holdings(scene.now, scene.member, kMostShown);
    if (starts_again()) {
      held_.log_file = after->log;
      held_.saved = after->saved;
    } else if (run_ == nullptr) {
      held_.log_file = end_of_log(scene.now.member(scene.member), kMostShown);
    }
    choose_cells();
  }

  Picture draw() {
    if (after_ != nullptr) write_outlooks();
    draw_bands();
    if (run_ != nullptr) {
      draw_calls();
      draw_log();
      draw_unsaved();
      if (after_ == nullptr) draw_flows();
    }
    draw_log_file();
    draw_store_file();
    for (const Paragraph& words : outlooks_) brush_.write(words);
    picture_.size = plan_.size;
    return std::move(picture_);
  }

 private:
  bool is_ghost() const { return run_ != nullptr && after_ != nullptr; }
  bool starts_again() const { return after_ != nullptr && after_->refusal.empty(); }

  // -- the cells: both logs are aligned by index

  std::uint64_t last_index() const { return std::max(held_.log.last, held_.log_file.last); }

  std::string fold_words() const { return first_ == 2 ? "1" : text("1 to {}", first_ - 1); }

  void choose_cells() {
    const std::uint64_t last = last_index();
    const double step = plan_.px(36);
    const auto fitting = static_cast<std::uint64_t>(std::max(plan_.cells, step) / step);
    const auto oldest = [](const LogEnd& log) {
      return log.cells.empty() ? log.last + 1 : log.cells.front().index;
    };
    const std::uint64_t known = run_ == nullptr ? oldest(held_.log_file) : oldest(held_.log);
    if (last <= fitting && known == 1) return;
    first_ = last;  // sized for its widest label
    fold_ = std::max(plan_.px(52), brush_.width(fold_words(), Face::Label) + plan_.px(14));
    const double left = std::max(plan_.cells - fold_ - plan_.px(4), step);
    first_ = std::max(known, last + 1 - std::min(last, static_cast<std::uint64_t>(left / step)));
  }

  double left_of(std::uint64_t index) const {
    const double from = first_ > 1 ? plan_.log + fold_ + plan_.px(4) : plan_.log;
    return from + static_cast<double>(index - first_) * plan_.px(36);
  }

  Rect cell_at(std::uint64_t index, double top) const {
    return {left_of(index), top, plan_.px(32), plan_.px(32)};
  }

  double cells_end() const { return left_of(last_index() + 1) - plan_.px(4); }

  // -- what is around

  void draw_bands() {
    picture_.round(plan_.memory, Color::Page, Color::None, 1, 12);
    picture_.round(plan_.disk, Color::Faint, Color::None, 1, 12);
    const std::string title = run_ == nullptr ? text("{} is down: its memory is gone", name_)
                              : is_ghost()    ? "Memory: all of it would be gone"
                                              : "Memory";
    const double x = plan_.memory.left() + 16;
    const bool is_lost = run_ == nullptr || is_ghost();
    brush_.write({x, plan_.px(22)}, title, Face::BodyStrong, is_lost ? Color::Bad : Color::Text);
    if (run_ == nullptr) {
      brush_.note({x, plan_.px(52)}, "Restart it: R");
    }
    brush_.write({x, plan_.disk.top() + plan_.px(22)}, "Disk", Face::BodyStrong);
  }

  void write_outlooks() {
    const double log_width = plan_.store - plan_.log - plan_.px(24);
    if (run_ != nullptr && starts_again()) {
      outlook(plan_.log, log_width, log_outlook(scene_.now, scene_.member, *after_));
    }
    outlook(plan_.store, plan_.store_width, store_outlook(scene_.member, *after_));
    for (const Paragraph& words : outlooks_) {
      plan_.disk.set_bottom(std::max(plan_.disk.bottom(), words.bottom() + plan_.px(4)));
    }
    plan_.size.set_height(std::max(plan_.size.height(), plan_.disk.bottom() + 12));
  }

  // Below the rows that are there.
  void outlook(double left, double width, const Outlook& words) {
    const auto rows =
        static_cast<double>(std::clamp<std::size_t>(held_.saved.size(), 1, plan_.saved));
    const double top = plan_.file_top + rows * plan_.px(38) + plan_.px(2);
    outlooks_.push_back(brush_.wrap({left, top}, width, words.first, words.rest));
  }

  // -- requests

  void draw_calls() {
    Rect at = plan_.call;
    if (held_.calls.empty()) {
      brush_.write(brush_.wrap(at.top_left() + Point(0, plan_.px(4)), at.width(), {},
                               text("No client waits at n{}.", scene_.member)));
      return;
    }
    const std::size_t all = held_.calls.size();
    const std::size_t shown = all <= plan_.calls ? all : plan_.calls - 1;
    for (std::size_t i = 0; i < shown; ++i) {
      draw_call(held_.calls[i], at);
      at.translate(plan_.next_call);
    }
    if (shown == all) return;
    const std::string words = text("{} more wait", all - shown);
    brush_.note({at.left() + plan_.px(14), at.top() + plan_.px(20)}, words, at.right());
    brush_.item(at, words, {});
  }

  void draw_call(const HeldCall& call, const Rect& at) {
    const Ref ref{.kind = Ref::Kind::Client, .number = call.client};
    const std::string who = 'c' + std::to_string(call.client);
    brush_.begin(text("{} call {}", who, call.asks));
    brush_.card(at, is_ghost(), scene_.selected == ref);
    const double icon = plan_.px(16);
    const double y = at.top() + plan_.px(21);
    picture_.icon(Icon::Client, {at.left() + plan_.px(14) + icon / 2, y}, icon, Color::Muted);
    const double x = at.left() + plan_.px(38);
    const Color color = is_ghost() ? Color::Muted : Color::Text;
    const double end = brush_.write({x, y}, who, Face::BodyStrong, color);
    brush_.write({end + plan_.px(7), y}, call.asks, Face::Body, color, at.right() - 6);
    brush_.note({x, at.top() + plan_.px(44)}, call.waits, at.right() - 6);
    brush_.item(at, text("{}: {}, {}", who, call.asks, call.waits), ref);
  }

  // -- the log, in memory and on disk

  void draw_log() {
    brush_.write({plan_.log, plan_.log_top - plan_.px(20)}, "Log", Face::BodyMedium);
    if (last_index() == 0) {
      brush_.note({plan_.log, plan_.log_top + plan_.px(16)}, "no entry yet");
    }
    draw_fold(plan_.log_top, held_.log.last, is_ghost(), "log");
    for (const LogCell& cell : held_.log.cells) {
      if (cell.index < first_) continue;
      const Look look = is_ghost() ? Look::Ghost : cell.on_disk ? Look::Solid : Look::Pale;
      draw_cell(cell, cell_at(cell.index, plan_.log_top), look, "log",
                cell.on_disk ? "memory and on its disk" : "memory only");
    }
    if (is_ghost() || held_.log.committed == 0 || last_index() == 0) return;
    const std::uint64_t end = std::min(held_.log.committed, held_.log.last);
    const double right = end >= first_ ? cell_at(end, 0).right() : plan_.log + fold_;
    brush_.begin(name_ + " committed");
    const Rect line(plan_.log, plan_.log_top + plan_.px(36), std::max(right - plan_.log, 0.0),
                    plan_.px(4));
    picture_.round(line, Color::Good, Color::None, 1, 2);
  }

  void draw_log_file() {
    const double label = plan_.file_top - plan_.px(20);
    brush_.write({plan_.log, label}, "WAL", Face::BodyMedium);
    if (!held_.log_file.is_known) {
      brush_.note({plan_.log, plan_.file_top + plan_.px(16)}, "too long to display", plan_.store);
      return;
    }
    draw_fold(plan_.file_top, held_.log_file.last, false, "file");
    // Entries that are being written already have their space.
    for (const LogCell& cell : held_.log.cells) {
      if (cell.index < first_ || cell.index <= held_.log_file.last) continue;
      brush_.begin(text("{} place {}", name_, cell.index));
      brush_.cell(cell_at(cell.index, plan_.file_top), {}, cell.term, Look::Place);
    }
    for (const LogCell& cell : held_.log_file.cells) {
      if (cell.index < first_) continue;
      draw_cell(cell, cell_at(cell.index, plan_.file_top), Look::Solid, "file",
                "log file, which survives a crash");
    }
  }

  // `upto`: the last entry of this log.
  void draw_fold(double top, std::uint64_t upto, bool is_gone, const std::string& where) {
    if (first_ <= 1 || upto == 0) return;
    const Rect at(plan_.log, top, fold_, plan_.px(32));
    const std::uint64_t last = std::min(first_ - 1, upto);
    const std::string words = last == 1 ? "1" : text("1 to {}", last);
    brush_.begin(text("{} {} fold", name_, where));
    brush_.fold(at, words, is_gone);
    brush_.item(at, text("entries {} of {}", words, name_), {});
  }

  void draw_cell(const LogCell& cell, const Rect& at, Look look, const std::string& part,
                 const std::string& place) {
    const Ref ref{.kind = Ref::Kind::Entry, .member = scene_.member, .number = cell.index};
    brush_.begin(text("{} {} {}", name_, part, cell.index));
    brush_.cell(at, std::to_string(cell.index), cell.term, look);
    if (scene_.selected == ref) brush_.ring(at);
    brush_.item(at, text("entry {} in {}'s {}, term {}", cell.index, name_, place, cell.term), ref);
  }

  // -- the store, in memory and on disk

  void draw_unsaved() {
    const double top = plan_.changes_top;
    const bool is_none = held_.unsaved.empty();
    brush_.write({plan_.store, top - plan_.px(20)},
                 is_none ? "Store" : "Store, not yet in its file", Face::BodyMedium);
    if (is_none) {
      brush_.note({plan_.store, top + plan_.px(16)}, "The backend file is up to date.");
      return;
    }
    Rect at(plan_.store, top, plan_.store_width, plan_.px(32));
    const std::size_t all = held_.unsaved_count;
    std::size_t shown = std::min(plan_.unsaved, held_.unsaved.size());
    if (shown < all) {
      --shown;
      const std::string words = text("{} earlier changes", all - shown);
      brush_.note({at.left() + plan_.px(14), at.centre().y()}, words);
      brush_.item(at, words, {});
      at.translate(0, plan_.px(38));
    }
    for (std::size_t i = held_.unsaved.size() - shown; i < held_.unsaved.size(); ++i) {
      const bool is_seen = held_.unsaved[i].revision <= run_->store.current_revision();
      draw_change(held_.unsaved[i], at, is_ghost(),
                  is_seen ? "memory only" : "memory, not yet visible to readers");
      at.translate(0, plan_.px(38));
    }
  }

  void draw_store_file() {
    brush_.write({plan_.store, plan_.file_top - plan_.px(20)}, "Backend", Face::BodyMedium);
    Rect at(plan_.store, plan_.file_top, plan_.store_width, plan_.px(32));
    if (held_.saved.empty() && (run_ != nullptr || starts_again())) {
      brush_.note({at.left(), at.centre().y()}, "no key yet");
    }
    const std::size_t shown = std::min(plan_.saved, held_.saved.size());
    for (std::size_t i = held_.saved.size() - shown; i < held_.saved.size(); ++i) {
      draw_change(held_.saved[i], at, false, "backend file, which survives a crash");
      at.translate(0, plan_.px(38));
    }
  }

  void draw_change(const HeldChange& change, const Rect& at, bool is_gone,
                   const std::string& place) {
    const Ref ref = revision_ref(scene_.member, change.revision, std::string(change.key.view()));
    const bool is_of_entry = change.entry != 0 && scene_.selected.kind == Ref::Kind::Entry &&
                             scene_.selected.number == change.entry;
    const std::string entry = change.entry == 0 ? std::string() : text("entry {}", change.entry);
    brush_.begin(text("{} revision {}", name_, change.revision));
    brush_.card(at, is_gone, is_of_entry || scene_.selected == ref);
    const double y = at.centre().y();
    const Color color = is_gone ? Color::Muted : Color::Text;
    const double room = at.right() - plan_.px(14) - brush_.width(entry, Face::Label);
    const double end = brush_.write({at.left() + plan_.px(14), y}, std::to_string(change.revision),
                                    Face::BodyStrong, color);
    brush_.write({std::max(end + plan_.px(10), at.left() + plan_.px(40)), y}, change.words,
                 Face::Body, color, room - plan_.px(8));
    brush_.note({room, y}, entry);
    brush_.item(
        at, text("revision {}: {}, in {}'s {}", change.revision, change.words, name_, place), ref);
  }

  // -- what moves

  void draw_flows() {
    const double middle = plan_.log_top + plan_.px(16);
    const double above = middle - plan_.px(16);
    if (!held_.calls.empty() && plan_.next_call.x() == 0) {
      brush_.arrow({plan_.call.right() + plan_.px(5), middle}, {plan_.log - plan_.px(8), middle});
    }
    const std::string next = apply_flow(*run_);
    const double from = cells_end() + plan_.px(14);
    const double to = plan_.store - plan_.px(10);
    if (!next.empty()) {
      brush_.arrow({from, middle}, {to, middle});
      brush_.note({std::max(from, (from + to - brush_.width(next, Face::Label)) / 2), above}, next,
                  plan_.store - 4);
    }
    draw_log_flow();
    if (!held_.unsaved.empty()) draw_save_flow();
  }

  // As far to the left as its words need, but behind the words at its foot.
  void draw_save_flow() {
    const std::string words = save_flow(scene_.now, scene_.member);
    const double right = plan_.store + plan_.store_width;
    const double label = plan_.store + brush_.width("Backend", Face::BodyMedium);
    const double x = std::max(std::min(plan_.store + plan_.store_width / 2,
                                       right - brush_.width(words, Face::Label) - plan_.px(16)),
                              label + plan_.px(12));
    const auto rows = static_cast<double>(std::min(plan_.unsaved, held_.unsaved_count));
    brush_.arrow({x, plan_.changes_top + rows * plan_.px(38) + plan_.px(2)},
                 {x, plan_.file_top - plan_.px(6)});
    brush_.note({x + plan_.px(14), plan_.flow}, words, right);
  }

  void draw_log_flow() {
    const std::string words = log_flow(*run_, held_.log);
    if (words.empty()) return;
    const auto first = std::ranges::find(held_.log.cells, false, &LogCell::on_disk);
    const double label = plan_.log + brush_.width("WAL", Face::BodyMedium);
    const double x =
        std::max(cell_at(std::max(first->index, first_), 0).centre().x(), label + plan_.px(12));
    brush_.arrow({x, plan_.log_top + plan_.px(44)}, {x, plan_.file_top - plan_.px(6)});
    const double wide = brush_.width(words, Face::Label);
    const bool fits_before = x - plan_.px(14) - wide >= plan_.log;
    brush_.note({fits_before ? x - plan_.px(14) - wide : x + plan_.px(14), plan_.flow}, words,
                plan_.store - 4);
  }

  const Scene& scene_;
  const AfterCrash* after_;
  const server::VolatileState* run_;  // null = it is down
  std::string name_;
  StorageLayout plan_;
  Picture picture_;
  Primitives brush_;
  MemberContents held_;
  std::uint64_t first_ = 1;  // first entry with its own cell; earlier ones share one
  double fold_ = 0;          // width of that
  std::vector<Paragraph> outlooks_;
};

}  // namespace

Picture draw_storage(const Scene& scene, const AfterCrash* after) {
  return StorageArtist(scene, after).draw();
}

}  // namespace orrery::scene
