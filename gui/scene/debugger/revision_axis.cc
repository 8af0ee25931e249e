#include "gui/scene/debugger/revision_axis.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kAxisFold = 16;
constexpr double kNarrowAxisColumn = 24;
constexpr double kWideAxisColumn = 96;

}  // namespace

void draw_axis_title(Canvas& canvas, const Rect& line, BytesView prefix) {
  const std::string title = canvas.fitting({"revision", ""}, line.width(), Face::Small);
  canvas.write(line, title, Color::Muted, Face::Small, Align::Right);
  if (prefix.empty()) return;
  const Rect rest = line.adjusted(0, 0, -canvas.text_width(title, Face::Small) - canvas.px(8), 0);
  if (rest.width() <= 0) return;
  canvas.write(
      rest, elide_middle(key_text(prefix), {canvas.measurer(), Face::MonoSmall, rest.width() - 1}),
      Color::Muted, Face::MonoSmall);
}

RevisionAxis::RevisionAxis(Canvas& canvas, const Rect& area, const AxisContent& content)
    : canvas_(canvas),
      area_(area),
      newest_(content.newest),
      compacted_(content.compacted),
      gap_(canvas.px(kAxisFold)) {
  const double room = area.width() - (content.slots < newest_ - 1 ? gap_ : 0);
  step_ = std::max(canvas.text_width(std::to_string(newest_), Face::DenseStrong) + canvas.px(8),
                   std::clamp(room / static_cast<double>(content.slots) - 1e-6,
                              canvas.px(kNarrowAxisColumn), canvas.px(kWideAxisColumn)));
  choose(content.wanted);
  now_ = area.left();
  std::int64_t next = kFirstWrite;
  for (auto& [revision, x] : columns_) {
    x = now_ + (revision > next ? gap_ : 0);
    now_ = x + step_;
    next = revision + 1;
  }
}

double RevisionAxis::width_of_columns() const {
  double out = 0;
  std::int64_t next = kFirstWrite;
  for (const auto& [revision, x] : columns_) {
    out += step_ + (revision > next ? gap_ : 0);
    next = revision + 1;
  }
  return out;
}

void RevisionAxis::choose(const std::vector<std::int64_t>& wanted) {
  const auto offer = [&](std::int64_t revision) {
    if (revision < 1 || revision > newest_ || !columns_.try_emplace(revision).second) return true;
    const bool fits = width_of_columns() <= area_.width();
    if (!fits) columns_.erase(revision);
    return fits;
  };
  if (newest_ >= kFirstWrite && !offer(newest_)) return;
  for (const std::int64_t revision : wanted) offer(revision);
  for (std::int64_t revision = newest_; revision >= kFirstWrite && offer(revision);) --revision;
}

double RevisionAxis::x_of(std::int64_t revision) const {
  const auto next = columns_.lower_bound(revision);
  if (next == columns_.end()) return now_;
  return std::max(area_.left(), next->second - (next->first == revision ? 0 : gap_ / 2));
}

void RevisionAxis::draw_ground() const {
  Picture& picture = canvas_.picture();
  picture.begin({.name = "history", .quiet = true});
  if (has_line()) {
    // A watch may start at the compaction's revision, so the line runs to the left of its column.
    const double x = x_of(compacted_);
    picture.box(Rect(area_.top_left(), Point(x, area_.bottom())), Color::Faint);
    picture.line({x, area_.top()}, {x, area_.bottom()}, Color::Muted, 1.6);
    picture.item({.area = Rect(x - canvas_.px(2), area_.top(), canvas_.px(4), area_.height()),
                  .name = text("Compaction line: the history begins at revision {}", compacted_)});
  }
  picture.begin({.name = "now", .quiet = true});
  // The tracks end here, so a line through the rows would only cross their labels.
  const Rect now(now_ + canvas_.px(5), area_.top(), canvas_.px(40), canvas_.px(19));
  picture.line({now_, now.top()}, {now_, now.bottom()}, Color::Wire, 1);
  canvas_.write(now, "now", Color::Muted, Face::Small);
}

void RevisionAxis::draw_keys(const Rect& line, const backend::Backend& backend,
                             BytesView prefix) const {
  const auto fits = [&](const std::string& label) {
    return canvas_.text_width(label, Face::MonoSmall) <= step_ - canvas_.px(5);
  };
  std::map<double, std::string> labels;
  std::map<std::string, Bytes> keys;  // by label
  for (const auto& [revision, x] : columns_) {
    const std::vector<mvccpb::KeyValue> changes = changes_of(backend, revision, 2);
    if (changes.empty()) continue;
    const BytesView key = changes.front().key.view();
    const bool has_prefix = key.size() > prefix.size() && key.starts_with(prefix);
    labels[x] = key_text(key.substr(has_prefix ? prefix.size() : 0)) +
                (changes.size() > 1 ? ",\u2026" : "");
    const std::size_t slash = labels[x].rfind('/');
    if (!fits(labels[x]) && slash != std::string::npos) labels[x].replace(0, slash, "\u2026");
    // Keys that are cut to a few letters would all look alike.
    if (!fits(labels[x]) || keys.try_emplace(labels[x], key).first->second != key) return;
  }
  for (const auto& [x, label] : labels) {
    canvas_.write(Rect(x, line.top(), step_, line.height()), label, Color::Muted, Face::MonoSmall,
                  Align::Centre);
  }
}

void RevisionAxis::draw_parts(const Rect& line, const backend::Backend& backend,
                              BytesView prefix) const {
  const double pad = canvas_.px(5);
  const auto write = [&](double from, double to, const std::vector<std::string>& labels,
                         Color color, Align align) {
    const Rect at(from + pad, line.top(), to - from - 2 * pad, line.height());
    canvas_.write(at, canvas_.fitting(labels, at.width() - 1, Face::Small), color, Face::Small,
                  align);
  };
  canvas_.picture().begin({.name = "parts of the history", .quiet = true});
  if (!has_line()) return draw_keys(line, backend, prefix);
  const double x = x_of(compacted_);
  write(line.left(), x, {text("compacted below {}", compacted_), "compacted", ""}, Color::Muted,
        Align::Right);
  write(x, now_, {text("history begins at {}", compacted_), "history", ""}, Color::Text,
        Align::Left);
}

void RevisionAxis::draw_numbers(const Rect& line, std::uint32_t member,
                                const std::map<std::int64_t, Color>& colors) const {
  std::int64_t next = kFirstWrite;
  for (const auto& [revision, x] : columns_) {
    canvas_.picture().begin({.name = text("axis {}", revision), .quiet = true});
    if (revision > next) {
      const Rect fold(x - gap_, line.top(), gap_, line.height());
      canvas_.picture().icon(Icon::Dots, fold.centre(), canvas_.px(9), Color::Muted, 1.2);
      canvas_.picture().item(
          {.area = fold, .name = text("Revisions {} to {} are folded", next, revision - 1)});
    }
    next = revision + 1;
    const Rect at(x, line.top(), step_, line.height());
    const bool is_subject = colors.contains(revision);
    canvas_.write(at, std::to_string(revision), is_subject ? colors.at(revision) : Color::Muted,
                  is_subject ? Face::DenseStrong : Face::Dense, Align::Centre);
    canvas_.picture().item({.area = at.adjusted(1, 1, -1, -1),
                            .name = text("Revision {}", revision),
                            .ref = revision_ref(member, revision, "")});
  }
}

}  // namespace orrery::scene
