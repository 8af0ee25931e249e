#include "gui/qt/pages/detail_panel_bar.h"

#include <algorithm>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

InsideBar::InsideBar(const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Page}, parent),
      words_(new Label(theme, Face::Label, Color::Muted, this, phrase("Look inside"))) {
  auto* row = new_row(this, 7, {32, 8, 16, 16});
  row->addWidget(words_);
  row->addSpacing(8);
  for (const scene::InsideRow& one : kInside) {
    auto* button = new Button(theme, Button::Kind::Chip, one.icon, phrase(one.words), this);
    const QString panel = QString::fromLatin1(one.panel);
    button->setCheckable(!panel.isEmpty());
    connect(button, &QAbstractButton::clicked, this, [this, panel] { Q_EMIT asked(panel); });
    row->addWidget(button);
    buttons_.push_back(button);
  }
  row->addStretch();
  fit();
  on_events(this, {QEvent::Resize, QEvent::PaletteChange, QEvent::FontChange}, [this] { fit(); });
}

void InsideBar::show_for(bool is_program) {
  if (is_program == is_program_) return;
  is_program_ = is_program;
  fit();
}

void InsideBar::show_chosen(const QString& panel) {
  for (std::size_t i = 0; i < kInside.size(); ++i) {
    buttons_[i]->setChecked(!panel.isEmpty() && panel == QLatin1String(kInside[i].panel));
  }
  fit();
}

// An icon alone does not say which view it opens, so a narrow bar keeps the labels. It drops the icons first, and
// then buttons from the right. The last two stay: Messages, which is no panel, and All panels.
void InsideBar::fit() {
  const auto other = is_program_ ? scene::Inside::Etcd : scene::Inside::Program;
  std::vector<Button*> shown;
  for (std::size_t i = 0; i < kInside.size(); ++i) {
    if (kInside[i].whose != other) shown.push_back(buttons_[i]);
  }
  const auto fits = [&] {
    int needs = 32 + 16 + 8 + words_->sizeHint().width();
    for (const Button* one : shown) needs += 7 + one->sizeHint().width();
    return needs <= width();
  };
  for (const bool with_icons : {true, false}) {
    for (std::size_t i = 0; i < kInside.size(); ++i) {
      buttons_[i]->set_words(with_icons ? kInside[i].icon : Icon::None, buttons_[i]->text());
    }
    if (fits()) break;
  }
  for (auto one = shown.end() - 2; one != shown.begin() && !fits();) {
    --one;
    if (!(*one)->isChecked()) one = shown.erase(one);
  }
  for (Button* one : buttons_) one->setHidden(std::ranges::find(shown, one) == shown.end());
}

}  // namespace orrery::gui
