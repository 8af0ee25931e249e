#include "gui/scene/stage/selection.h"

#include <algorithm>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

class HandArtist {
 public:
  HandArtist(const Scene& scene, Picture& picture)
      : picture_(picture),
        measurer_(*scene.metrics.measurer),
        scale_(scene.metrics.percent / 100.0) {
    wide_ = scene.room.width() - 2;
  }

  void draw(const Choices& choices) {
    const std::size_t frame = picture_.shapes.size();
    picture_.add(
        {.kind = Shape::Kind::Round, .fill = Color::Card, .pen = Color::Accent, .width = 2});
    y_ = 12 * scale_;
    paragraph(text("Selected: {}", choices.title), Face::LabelStrong, Color::Accent,
              wide_ - 2 * pad());
    y_ += 8 * scale_;
    for (const Choice& row : choices.rows) draw_row(row);
    y_ += 6 * scale_;
    picture_.shapes[frame].at = Rect(1, 1, wide_, y_);
    picture_.shapes[frame].radius = 10;
    picture_.size = Size(wide_ + 2, y_ + 2);
  }

 private:
  double pad() const { return 16 * scale_; }

  void paragraph(const std::string& words, Face face, Color color, double width) {
    for (const std::string& line : wrapped(measurer_, words, face, width)) {
      const double high = measurer_.height(face);
      picture_.words(Rect(pad(), y_, width, high), line, color, face);
      y_ += high;
    }
  }

  double key_width(const std::string& key) const {
    return key.empty() ? 0 : std::max(22 * scale_, measurer_.width(key, Face::Label) + 12 * scale_);
  }

  // The default action, which Enter runs, is highlighted.
  void draw_row(const Choice& choice) {
    const std::size_t back = picture_.shapes.size();
    const bool is_next = choice.key == "Enter";
    if (is_next) picture_.round({}, Color::SelectedTint);
    const double top = y_;
    y_ += 8 * scale_;
    const double middle = y_ + measurer_.height(Face::BodyStrong) / 2;
    const double key = key_width(choice.key);
    const bool leads_on = choice.command.empty();
    const double width = wide_ - 2 * pad() - (leads_on ? 20 * scale_ : key + 8);
    paragraph(choice.words, leads_on ? Face::BodyMedium : Face::BodyStrong,
              leads_on ? Color::Accent : Color::Text, width);
    if (!choice.then.empty()) {
      y_ += 2 * scale_;
      paragraph(choice.then, Face::Label, Color::Muted, wide_ - 2 * pad());
    }
    y_ += 8 * scale_;
    const Rect area(8 * scale_, top, wide_ - 16 * scale_, y_ - top);
    if (is_next) picture_.shapes[back].at = area;
    if (leads_on) {
      picture_.icon(Icon::Forward, Point(wide_ - pad() - 6 * scale_, middle), 12 * scale_,
                    Color::Accent);
    } else {
      draw_key(choice.key, Point(wide_ - pad() - key, middle), key);
    }
    add_item(choice, area);
  }

  void draw_key(const std::string& key, Point left, double width) {
    if (key.empty()) return;
    const double high = 22 * scale_;
    const Rect cap(left.x(), left.y() - high / 2, width, high);
    picture_.round(cap, Color::None, Color::Frame);
    picture_.words(cap, key, Color::Muted, Face::Label, Align::Centre);
  }

  void add_item(const Choice& choice, const Rect& area) {
    std::string name = choice.words;
    if (!choice.then.empty()) name += ". " + choice.then;
    if (!choice.key.empty()) name += text(" Key: {}", choice.key);
    picture_.item({.area = area, .name = name});
  }

  Picture& picture_;
  const TextMeasurer& measurer_;
  double scale_;
  double wide_ = 0;
  double y_ = 0;
};

}  // namespace

Picture draw_selection(const Scene& scene) {
  Picture picture;
  const Choices choices = choices_for(scene.now, scene.selected);
  if (!choices.rows.empty()) HandArtist(scene, picture).draw(choices);
  return picture;
}

}  // namespace orrery::scene
