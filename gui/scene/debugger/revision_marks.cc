#include "gui/scene/debugger/revision_marks.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/debugger/record_notes.h"
#include "gui/scene/queries/entry_effects.h"
#include "narration/watcher_owners.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMarkedSends = 32;  // a larger round has only its span drawn

// The key's newest record up to the revision, if the view shows it.
const KeyRecord* record_seen_at(const KeyLine& row, std::int64_t revision) {
  const KeyRecord* out = row.earlier && row.earlier->revision <= revision ? &*row.earlier : nullptr;
  for (const auto& [at, record] : row.records) {
    if (at <= revision && record.state != KeyRecord::State::Missing) out = &record;
  }
  return out;
}

}  // namespace

bool is_scanning(const RevisionWindow& window) {
  const server::VolatileState* memory = window.running();
  return memory != nullptr && memory->sync.phase == server::SyncLane::Phase::Send &&
         memory->sync.round.wants_scan() && !window.is_filtered();
}

std::string quoted_value(BytesView value) {
  return text("\"{}\"", value.empty() ? "" : value_label(value));
}

bool fits_only_without_quotes(BytesView value, const LabelSpace& space) {
  const auto fits = [&](const std::string& label) {
    return space.measurer.width(label, space.face) <= space.width;
  };
  return !value.empty() && fits(value_label(value)) && !fits(quoted_value(value));
}

std::string fitted_value(BytesView value, BytesView neighbor, const LabelSpace& space,
                         bool is_quoted) {
  const std::string whole = quoted_value(value);
  if (value.empty() || (is_quoted && space.measurer.width(whole, space.face) <= space.width))
    return whole;
  const double inner = space.width - (is_quoted ? space.measurer.width("\"\"", space.face) : 0);
  const std::string label =
      elide_value(value_label(value), value_label(neighbor), {space.measurer, space.face, inner});
  return is_quoted ? text("\"{}\"", label) : label;
}

RevisionMarks::RevisionMarks(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid)
    : canvas_(canvas), window_(window), grid_(grid) {
  if (is_scanning(window)) {
    round_ = &window.running()->sync.round;
  } else if (window.change() != nullptr && window.passed_compare() == nullptr) {
    read_ = window.change()->as<narration::RevisionRead>();
  }
  if (round_ == nullptr || round_->sends.size() > kMarkedSends) return;
  for (const KeyLine& row : window.rows()) events_.try_emplace(row.key);
  for (const watch::PendingSend& send : round_->sends) {
    for (const mvccpb::Event& event : *send.events) {
      if (const auto row = events_.find(event.kv.key); row != events_.end())
        row->second.insert(event.kv.mod_revision);
    }
  }
}

RecordRole RevisionMarks::role_of(const KeyLine& row, const KeyRecord& record) const {
  if (record.state != KeyRecord::State::Stored) return RecordRole::Plain;
  if (round_ != nullptr) {
    if (record.revision < round_->min_revision) return RecordRole::Ignored;
    const auto events = events_.find(row.key);
    const bool is_event = events != events_.end() && events->second.contains(record.revision);
    return is_event ? RecordRole::Taken : RecordRole::Plain;
  }
  if (read_ == nullptr || read_->error) return RecordRole::Plain;
  if (record.revision > read_->revision ||
      !interval_of(read_->key, read_->range_end).holds(row.key))
    return RecordRole::Ignored;
  return &record == record_seen_at(row, read_->revision) ? RecordRole::Taken : RecordRole::Plain;
}

double RevisionMarks::y_of(std::size_t row) const {
  return grid_.top + grid_.pitch * static_cast<double>(row);
}

Rect RevisionMarks::tag_line() const {
  const double high = canvas_.px(kRevisionTagLine);
  return {canvas_.px(6), std::min(y_of(window_.rows().size()), grid_.bottom - high),
          canvas_.width() - canvas_.px(12), high};
}

void RevisionMarks::draw_behind() {
  if (round_ == nullptr || round_->min_revision > window_.last()) return;
  const double end = x_of(std::min(round_->current_revision, window_.last())) + grid_.step;
  canvas_.picture().begin({.name = "scanned", .quiet = true});
  canvas_.picture().add({.kind = Shape::Kind::Round,
                         .at = Rect(Point(x_of(round_->min_revision), canvas_.px(3)),
                                    Point(end, y_of(window_.rows().size()))),
                         .fill = kTouchedTint,
                         .radius = canvas_.px(5),
                         .alpha = 0.5});
}

void RevisionMarks::draw_on_top(const Scene& scene) {
  canvas_.picture().begin({.name = "change mark", .quiet = true});
  if (round_ != nullptr) {
    draw_scan(scene);
  } else if (read_ != nullptr) {
    draw_read(*read_);
  } else if (window_.passed_compare() != nullptr) {
    draw_compare(*window_.passed_compare(), true);
  } else if (window_.change() != nullptr) {
    draw_compare(*window_.change()->as<narration::CompareFailed>(), false);
  }
  canvas_.picture().end_part();
}

void RevisionMarks::write_result_heading(const std::string& heading) {
  if (grid_.results == 0) return;
  canvas_.write(Rect(Point(grid_.results, canvas_.px(3)), Point(canvas_.width(), canvas_.px(23))),
                heading, Color::Muted, Face::Small);
}

void RevisionMarks::write_result(std::size_t row, const std::string& result, Color color) {
  if (grid_.results == 0) return;
  const Rect at(grid_.results, y_of(row), canvas_.width() - grid_.results - canvas_.px(4),
                grid_.pitch);
  canvas_.picture().begin(
      {.name = "result of " + key_text(window_.rows()[row].key), .quiet = true});
  canvas_.write(at, result, color, Face::DenseStrong);
}

// Why the step has nothing to do with a key.
void RevisionMarks::write_exclusion(std::size_t row, const std::vector<std::string>& reasons) {
  if (grid_.results == 0) return;
  const Rect at(grid_.results, y_of(row), canvas_.width() - grid_.results - 1, grid_.pitch);
  canvas_.picture().begin(
      {.name = "result of " + key_text(window_.rows()[row].key), .quiet = true});
  canvas_.write(at, canvas_.fitting(reasons, at.width() - 1, Face::Small), Color::Muted,
                Face::Small);
}

// The line is at the right edge of the revision's column, so the read sees what is left of it.
void RevisionMarks::draw_read(const narration::RevisionRead& read) {
  const Color color = read.error ? Color::Bad : Color::Accent;
  const std::vector<std::string> labels = change_labels(*window_.change());
  if (read.revision < window_.first() || read.revision > window_.last()) {
    draw_tag_near(canvas_, tag_line(),
                  read.revision < window_.first() ? grid_.left : canvas_.width(), labels, color);
    return;
  }
  const double x = x_of(read.revision) + grid_.step;
  canvas_.picture().line({x, canvas_.px(6)}, {x, tag_line().centre().y()}, color, canvas_.px(2),
                         read.error.has_value());
  draw_tag_near(canvas_, tag_line(), x, labels, color);
  if (read.error) return;
  const Interval range = interval_of(read.key, read.range_end);
  const auto found = std::ranges::count_if(window_.rows(), [&](const KeyLine& row) {
    const KeyRecord* seen = record_seen_at(row, read.revision);
    return range.holds(row.key) && seen != nullptr && !seen->tombstone;
  });
  // The rows may be only a part of the response.
  write_result_heading(found == read.count ? "result" : "value then");
  for (std::size_t i = 0; i < window_.rows().size(); ++i) {
    if (range.holds(window_.rows()[i].key)) {
      draw_read_of_key(i, read.revision, x);
    } else if (!read.range_end.empty()) {
      write_exclusion(i, {"not in range", "not asked", ""});
    }
  }
}

void RevisionMarks::draw_read_of_key(std::size_t index, std::int64_t revision, double x) {
  const KeyLine& row = window_.rows()[index];
  const KeyRecord* seen = record_seen_at(row, revision);
  if (seen == nullptr || seen->tombstone) return write_result(index, "none", Color::Muted);
  const LabelSpace space{canvas_.measurer(), Face::SmallStrong,
                         canvas_.width() - grid_.results - canvas_.px(5)};
  write_result(index,
               fitted_value(seen->value, {}, space, !fits_only_without_quotes(seen->value, space)),
               Color::Accent);
  const double y = y_of(index) + grid_.pitch / 2;
  const double from = x_of(seen->revision) + grid_.step;
  canvas_.picture().begin({.name = "seen of " + key_text(row.key), .quiet = true});
  if (from < x) {
    canvas_.picture().line({from - record_inset(canvas_, grid_), y}, {x, y}, Color::Accent,
                           canvas_.px(2));
  }
  canvas_.picture().circle({x, y}, canvas_.px(3), Color::Accent);
  canvas_.picture().item({.area = Rect::around({x, y}, canvas_.px(3)),
                          .name = text("The read sees the record of {} from revision {}",
                                       key_text(row.key), seen->revision)});
}

void RevisionMarks::draw_compare(const narration::CompareFailed& finding, bool holds) {
  const Color color = holds ? Color::Accent : Color::Bad;
  const std::string verdict = compare_verdict(finding, holds);
  const std::string outcome = holds ? "holds" : "fails";
  const std::vector<std::string> labels{"txn compare " + verdict, verdict, "compare " + outcome};
  const auto row = std::ranges::find(window_.rows(), finding.key, &KeyLine::key);
  const KeyRecord* found = row == window_.rows().end() || !finding.record
                               ? nullptr
                               : record_seen_at(*row, finding.record->mod_revision);
  if (found == nullptr || found->revision != finding.record->mod_revision) {
    draw_tag_near(canvas_, tag_line(), grid_.left, labels, color);
    return;
  }
  const auto index = static_cast<std::size_t>(row - window_.rows().begin());
  const Rect at = record_box(canvas_, window_, grid_, index, found->revision);
  const double x = x_of(found->revision) + grid_.step;
  canvas_.outline(at, Color::None, color, canvas_.px(2), false);
  canvas_.picture().line({at.right(), at.centre().y()}, {x, at.centre().y()}, color, 1.5);
  canvas_.picture().line({x, at.centre().y()}, {x, tag_line().centre().y()}, color, 1.5);
  draw_tag_near(canvas_, tag_line(), x, labels, color);
  write_result_heading("compare");
  write_result(index, outcome, color);
}

void RevisionMarks::draw_scan(const Scene& scene) {
  const std::string span = text("from {} to {}", round_->min_revision, round_->current_revision);
  const double middle = (x_of(round_->min_revision) + x_of(window_.last()) + grid_.step) / 2;
  canvas_.picture().begin({.name = "scan", .quiet = true});
  std::vector<std::string> labels{"the catch-up scans " + span, "scan " + span};
  // The scan begins where the watcher that is furthest behind stands.
  for (const watch::PendingSend& send : round_->sends) {
    const watch::Watcher* watcher = window_.running()->watches.find(send.who);
    if (watcher == nullptr || watcher->min_revision != round_->min_revision) continue;
    labels.insert(labels.begin(),
                  text("{} watches {} and still needs the revisions {}",
                       narration::WatcherOwners(scene.now, scene.member).find(send.who).name,
                       range_label(interval_of(watcher->key, watcher->range_end)), span));
    break;
  }
  draw_tag_near(canvas_, tag_line(), middle, labels, Color::Accent);
  if (events_.empty()) return;
  write_result_heading("to send");
  for (std::size_t i = 0; i < window_.rows().size(); ++i) {
    const std::size_t count = events_.at(window_.rows()[i].key).size();
    bool is_watched = count > 0;
    round_->group.watchers_for(window_.rows()[i].key,
                               [&](watch::WatcherKey) { is_watched = true; });
    if (is_watched) {
      write_result(i, count == 0 ? "none" : counted(count, "event"),
                   count == 0 ? Color::Muted : Color::Accent);
    } else {
      write_exclusion(i, {"not watched", "unwatched", "none"});
    }
  }
}

}  // namespace orrery::scene
