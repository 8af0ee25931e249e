#include "gui/qt/pages/tool_bar.h"

#include <algorithm>
#include <array>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// units: pixels
constexpr int kToolBarMargin = 12;
constexpr int kToolSpacing = 6;
constexpr int kToolGroupGap = 10;

struct FormButtonSpec {
  const char* form;
  const char* label;
  Icon icon;
  bool is_fault;
  bool starts_group;
};

constexpr std::array kFormButtons{
    FormButtonSpec{"put", "Put", Icon::Plus, false, true},
    FormButtonSpec{"watch", "Watch", Icon::Eye, false, false},
    FormButtonSpec{"crash", "Crash", Icon::Bolt, true, true},
    FormButtonSpec{"partition", "Partition", Icon::Scissors, true, false},
    FormButtonSpec{"compact", "Compact", Icon::Store, true, false}};

}  // namespace

ToolBar::ToolBar(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),
      reverse_(new Button(theme, Button::Kind::Plain, Icon::Restart, phrase("Reverse"), this)),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Back"), this)),
      step_(new Button(theme, Button::Kind::Primary, Icon::Step, phrase("Step"), this)),
      granularity_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      continue_(new Button(theme, Button::Kind::Plain, Icon::Play, phrase("Continue"), this)),
      play_(new Button(theme, Button::Kind::Plain, Icon::Play, phrase("Play"), this)),
      run_to_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Run to"), this)),
      views_(new Switch(
          theme, {phrase("Story"), phrase("Storage"), phrase("Debugger"), phrase("Source")}, this)),
      search_(new SearchBox(session, theme, this)),
      row_(new_row(this, kToolSpacing, {kToolBarMargin, 7, kToolBarMargin, 8})) {
  run_to_->set_opens(true);
  granularity_->set_opens(true);
  reverse_->setToolTip(phrase("Reverse continue: run backward to the previous breakpoint"));
  continue_->setToolTip(phrase("Continue: run forward to the next breakpoint"));
  granularity_->setToolTip(phrase("Step granularity: how far Step and Back go"));
  add_all(row_, {reverse_, back_, step_, granularity_, continue_, play_, run_to_});
  add_form_buttons();
  for (Button* button : buttons()) button->set_compact(true);
  for (int i = 0; i < views_->count(); ++i) views_->part(i)->set_compact(true);
  row_->addStretch();
  row_->addWidget(views_);
  row_->addWidget(search_, 1);
  connect(search_, &SearchBox::wants_room, this, [this](bool wants) {
    is_searching_ = wants;
    wants ? show_buttons() : fit();
  });
  on_events(this, {QEvent::Resize, QEvent::PaletteChange, QEvent::FontChange}, [this] { fit(); });
  show_buttons();
}

void ToolBar::add_form_buttons() {
  for (const FormButtonSpec& spec : kFormButtons) {
    auto* button = new Button(theme_, Button::Kind::Plain, spec.icon, phrase(spec.label), this);
    button->setObjectName(q(spec.form));
    if (spec.is_fault) button->set_color(Color::Bad);
    connect(button, &QAbstractButton::clicked, this,
            [this, button] { Q_EMIT form_wanted(button->objectName()); });
    if (spec.starts_group) row_->addSpacing(kToolGroupGap);
    row_->addWidget(button);
    forms_.push_back(button);
  }
}

Button* ToolBar::form_button(const QString& id) {
  const auto found = std::ranges::find_if(
      forms_, [&id](const Button* button) { return button->objectName() == id; });
  return found == forms_.end() ? nullptr : *found;
}

// In the order in which they give up their labels.
std::vector<Button*> ToolBar::buttons() const {
  std::vector<Button*> all{back_, reverse_, play_, continue_, step_};
  all.insert(all.end(), forms_.begin(), forms_.end());
  all.insert(all.end(), {run_to_, granularity_});
  return all;
}

void ToolBar::show_debugger_controls(bool shown) {
  is_debugger_ = shown;
  fit();
}

void ToolBar::show_playing(bool playing) {
  const Icon icon = playing ? Icon::Pause : Icon::Play;
  play_->set_words(icon, playing ? phrase("Pause") : phrase("Play"));
  continue_->set_words(icon, playing ? phrase("Pause") : phrase("Continue"));
}

void ToolBar::show_granularity(const QString& name) {
  granularity_->set_words(Icon::None, name);
  fit();
}

void ToolBar::show_buttons() {
  for (Button* button : buttons()) {
    if (button == back_ || button == step_) continue;
    const bool is_for_debugger = button != play_ && button != run_to_;
    button->setVisible(is_for_debugger == is_debugger_ && !is_searching_);
  }
}

bool ToolBar::overflows() const {
  int needed = 2 * kToolBarMargin + 2 * kToolGroupGap + views_->sizeHint().width() + kToolSpacing;
  for (const Button* button : buttons()) {
    if (!button->isHidden()) needed += button->sizeHint().width() + kToolSpacing;
  }
  return needed + search_->least_width() > width();
}

// Gives up one label after another until the rest fits. Every hidden button also has a menu item.
void ToolBar::fit() {
  if (is_searching_) return;
  show_buttons();
  for (Button* button : buttons()) button->set_bare(false);
  run_to_->set_words(Icon::None, run_to_->text());
  search_->set_bare(false);
  if (overflows()) search_->set_bare(true);
  for (Button* button : buttons()) {
    if (!overflows() || button == granularity_) continue;
    if (button == run_to_) button->set_words(Icon::Goal, button->text());
    button->set_bare(true);
  }
  for (Button* button : forms_) {
    if (overflows()) button->hide();
  }
  if (overflows()) granularity_->hide();
}

void ToolBar::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
}

}  // namespace orrery::gui
