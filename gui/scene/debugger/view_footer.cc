#include "gui/scene/debugger/view_footer.h"

#include <algorithm>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/comparisons/comparison_text.h"

namespace orrery::scene {
namespace {

struct CaptionStyle {
  Face face;
  double pitch;  // at a text size of 100 %
  Align align;
};

bool is_bad_change(const narration::StateChange& change) {
  if (const auto* read = change.as<narration::RevisionRead>()) return read->error.has_value();
  if (const auto* moved = change.as<narration::WatcherMoved>())
    return moved->to == watch::Place::Victim || moved->to == watch::Place::Compacted;
  return change.topic() == narration::ChangeTopic::Log ||
         change.as<narration::CompareFailed>() != nullptr;
}

std::string without_last_sentence(const std::string& words) {
  const std::size_t end = words.rfind(". ");
  return end == std::string::npos ? "" : words.substr(0, end + 1);
}

// Two sentences read best with a line for each.
std::vector<std::string> caption_lines(const Canvas& canvas, const std::string& words, Face face,
                                       double width) {
  const auto fits = [&](const std::string& line) { return canvas.text_width(line, face) <= width; };
  if (fits(words)) return {words};
  for (std::string first = without_last_sentence(words); !first.empty();
       first = without_last_sentence(first)) {
    const std::string rest = words.substr(first.size() + 1);
    if (fits(first) && fits(rest)) return {first, rest};
  }
  return wrapped(canvas.measurer(), words, face, width);
}

bool write_wrapped(Canvas& canvas, const Rect& area, const ViewCaption& caption,
                   const std::vector<CaptionStyle>& styles) {
  if (area.width() < canvas.px(40)) return false;
  for (std::string words = with_escapes(caption.text); !words.empty();
       words = without_last_sentence(words)) {
    for (const CaptionStyle& style : styles) {
      const auto lines = caption_lines(canvas, words, style.face, area.width() - 2);
      const double pitch = canvas.px(style.pitch);
      const double high = pitch * static_cast<double>(lines.size());
      if (high > area.height() + 0.5) continue;
      Rect line(area.left(), area.centre().y() - high / 2, area.width(), pitch);
      canvas.picture().begin({.name = "caption", .quiet = true});
      for (const std::string& one : lines) {
        canvas.write(line, one, caption.color, style.face, style.align);
        line.translate(0, pitch);
      }
      canvas.picture().end_part();
      return true;
    }
  }
  return false;
}

}  // namespace

Color comparison_color(const Comparison& comparison) {
  const bool can_fail =
      comparison.as<LastEntries>() != nullptr || comparison.as<SpentVote>() != nullptr ||
      comparison.as<ConsistencyCheck>() != nullptr || comparison.as<ReadBound>() != nullptr ||
      comparison.as<TxnCompare>() != nullptr || comparison.as<ChannelRoom>() != nullptr ||
      comparison.as<HistoryNeed>() != nullptr;
  return comparison.is_rule_off || (can_fail && !comparison.held) ? Color::Bad : Color::Accent;
}

ViewCaption comparison_caption(const Comparison* comparison) {
  if (comparison == nullptr) return {};
  return {describe_comparison(*comparison), comparison_color(*comparison)};
}

ViewCaption change_caption(const Scene& scene, ChangeView view) {
  const ShownChanges changes = shown_changes(scene, view);
  if (changes.empty()) return {};
  const narration::StateChange& change = *main_change(changes);
  const auto [title, detail] = describe_change(change, changes);
  return {detail.empty() ? title : title + " " + detail,
          is_bad_change(change) ? Color::Bad : Color::Accent};
}

void ViewFooter::take_tools(ViewRoom& room) {
  has_tools_ = room.take(canvas_.px(kToolsLine));
  if (has_tools_)
    line_ = canvas_.line_at(canvas_.height() - canvas_.px(kToolsLine), canvas_.px(kToolsLine - 2));
}

void ViewFooter::take_caption(ViewRoom& room) {
  if (has_tools_ && !has_band_) has_band_ = room.take(canvas_.px(kCaptionBand));
}

double ViewFooter::top() const {
  return canvas_.height() -
         canvas_.px((has_tools_ ? kToolsLine : 2) + (has_band_ ? kCaptionBand : 0));
}

Rect ViewFooter::band() const {
  return canvas_.line_at(top() + canvas_.px(1), canvas_.px(kCaptionBand - 2));
}

void ViewFooter::draw_filter(const std::string& typed, const std::string& placeholder) {
  const double wide = std::clamp(line_.width() * 0.2, canvas_.px(66), canvas_.px(150));
  if (wide > line_.width()) return;
  const Rect field(line_.right() - wide, line_.top(), wide, canvas_.px(21));
  canvas_.field({field, "filter", typed, placeholder}, {});
  line_.set_width(std::max(0.0, line_.width() - wide - canvas_.px(8)));
}

void ViewFooter::name(const std::string& sentence) {
  if (sentence.empty()) return;
  if (!line_.empty()) named_ = line_;
  const Rect area = has_band_ ? band() : named_;
  std::vector<Item>& items = canvas_.picture().items;
  // Without a footer, the sentence belongs to the whole picture, and lies below all else.
  if (area.empty()) {
    items.insert(items.begin(), {.area = Rect(Point(), canvas_.picture().size), .name = sentence});
  } else {
    items.push_back({.area = area, .name = sentence});
  }
}

void ViewFooter::write(const ViewCaption& caption) {
  if (has_band_) {
    write_wrapped(canvas_, band(), caption,
                  {{Face::Label, 17, Align::Centre}, {Face::Small, 12, Align::Centre}});
  } else {
    write_in_line(caption);
  }
}

bool ViewFooter::write_in_line(const ViewCaption& caption) {
  const bool fits = write_wrapped(canvas_, line_, caption,
                                  {{Face::Dense, 17, Align::Left}, {Face::Small, 11, Align::Left}});
  if (!fits) return false;
  named_ = line_;
  line_.set_width(0);
  return true;
}

}  // namespace orrery::scene
