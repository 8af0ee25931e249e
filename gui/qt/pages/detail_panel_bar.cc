#include "gui/qt/pages/detail_panel_bar.h"

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

InsideBar::InsideBar(const Theme* theme, QWidget* parent)
    : Surface(theme, {Color::Page}, parent),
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
  offer();
  on_events(this, {QEvent::Resize, QEvent::PaletteChange, QEvent::FontChange}, [this] { fit(); });
}

void InsideBar::show_for(bool is_program) {
  if (is_program == is_program_) return;
  is_program_ = is_program;
  offer();
  fit();
}

void InsideBar::offer() {
  const auto other = is_program_ ? scene::Inside::Etcd : scene::Inside::Program;
  for (std::size_t i = 0; i < kInside.size(); ++i)
    buttons_[i]->setHidden(kInside[i].whose == other);
}

void InsideBar::show_chosen(const QString& panel) {
  for (std::size_t i = 0; i < kInside.size(); ++i) {
    buttons_[i]->setChecked(!panel.isEmpty() && panel == QLatin1String(kInside[i].panel));
  }
}

// When narrow, shows only the icons, with their labels as tooltips.
void InsideBar::fit() {
  int needs = 32 + 16 + 8 + words_->sizeHint().width();
  for (Button* one : buttons_) {
    one->set_bare(false);
    if (!one->isHidden()) needs += 7 + one->sizeHint().width();
  }
  for (Button* one : buttons_) one->set_bare(needs > width());
}

}  // namespace orrery::gui
