#include "gui/qt/shell/tool_bar.h"

#include <algorithm>
#include <array>

#include <QMenu>
#include <QPainter>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/actions/forms.h"
#include "gui/session/layouts.h"

namespace orrery::gui {
namespace {

// units: pixels
constexpr int kToolBarMargin = 12;
constexpr int kToolSpacing = 6;
constexpr int kToolGroupGap = 8;

struct FaultButton {
  const char* form;
  const char* label;
  Icon icon;
};

constexpr std::array kFaultButtons{FaultButton{"crash", "Crash", Icon::Bolt},
                                   FaultButton{"partition", "Partition", Icon::Scissors},
                                   FaultButton{"compact", "Compact", Icon::Store}};

QStringList switcher_titles() {
  QStringList titles;
  for (const LayoutSpec& layout : layouts()) {
    if (layout.is_in_switcher) titles << q(layout.title);
  }
  return titles;
}

void show_form_icons(Button& request, const std::vector<Button*>& faults, bool shown) {
  request.set_label(shown ? Icon::Plus : Icon::None, request.text());
  for (std::size_t i = 0; i < faults.size(); ++i)
    faults[i]->set_label(shown ? kFaultButtons.at(i).icon : Icon::None, faults[i]->text());
}

}  // namespace

void drop_down(QMenu& menu, const QWidget& button) {
  menu.popup(button.mapToGlobal(QPoint(0, button.height() + 2)));
}

ToolBar::ToolBar(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),
      reverse_(new Button(theme, Button::Kind::Plain, Icon::Restart, phrase("Reverse"), this)),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Back"), this)),
      play_(new Button(theme, Button::Kind::Plain, Icon::Play, phrase("Play"), this)),
      speed_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      step_(new Button(theme, Button::Kind::Primary, Icon::Step, phrase("Step"), this)),
      granularity_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      continue_(new Button(theme, Button::Kind::Plain, Icon::Goal, phrase("Continue"), this)),
      run_to_(new Button(theme, Button::Kind::Link, Icon::Down, phrase("Run to"), this)),
      request_(new Button(theme, Button::Kind::Plain, Icon::Plus, phrase("Request"), this)),
      request_menu_(new QMenu(this)),
      views_(new Switch(theme, switcher_titles(), this)),
      search_(new SearchBox(session, theme, this)),
      row_(new_row(this, kToolSpacing, {kToolBarMargin, 7, kToolBarMargin, 8})) {
  granularity_->set_opens(true);
  request_->set_opens(true);
  speed_->set_opens(true);
  play_->setToolTip(phrase("Play or pause (Space)"));
  speed_->setToolTip(phrase("The speed of Play (Ctrl+[ and Ctrl+])"));
  reverse_->setToolTip(phrase("Reverse continue: run backward to a breakpoint (Shift+F5)"));
  back_->setToolTip(phrase("Back (Ctrl+F10)"));
  step_->setToolTip(phrase("Step (F10)"));
  continue_->setToolTip(phrase("Continue: run forward to the next breakpoint (F5)"));
  granularity_->setToolTip(phrase("Step granularity: how far Step and Back go"));
  add_all(row_, {reverse_, back_, play_, speed_, step_, granularity_, continue_, run_to_});
  add_form_buttons();
  add_repair_button(session);
  for (Button* button : buttons()) button->set_compact(true);
  speed_->set_compact(true);
  for (int i = 0; i < views_->count(); ++i) views_->part(i)->set_compact(true);
  row_->addStretch();
  row_->addWidget(views_);
  row_->addWidget(search_, 1);
  connect(search_, &SearchBox::expansion_requested, this, [this](bool wants) {
    is_searching_ = wants;
    fit();
  });
  on_events(this, {QEvent::Resize, QEvent::PaletteChange, QEvent::FontChange}, [this] { fit(); });
}

void ToolBar::add_form_buttons() {
  for (const scene::RequestMenuEntry& entry : scene::request_menu()) {
    if (entry.starts_group) request_menu_->addSeparator();
    request_menu_->addAction(phrase(entry.label) + u'\u2026', this,
                             [this, id = q(entry.form)] { Q_EMIT form_requested(id); });
  }
  connect(request_, &QAbstractButton::clicked, this,
          [this] { drop_down(*request_menu_, *request_); });
  row_->addWidget(request_);
  row_->addSpacing(kToolGroupGap);
  for (const FaultButton& spec : kFaultButtons) {
    auto* button = new Button(theme_, Button::Kind::Plain, spec.icon, phrase(spec.label), this);
    button->setObjectName(q(spec.form));
    button->set_color(Color::Bad);
    connect(button, &QAbstractButton::clicked, this,
            [this, button] { Q_EMIT form_requested(button->objectName()); });
    row_->addWidget(button);
    forms_.push_back(button);
  }
}

void ToolBar::add_repair_button(Session* session) {
  auto* menu = new QMenu(this);
  menu->addAction(phrase("Restart a member\u2026"), this,
                  [this] { Q_EMIT form_requested(QStringLiteral("restart")); });
  menu->addAction(phrase("Heal all partitions"), this,
                  [session] { session->attempt(QStringLiteral("heal")); });
  repair_ = new Button(theme_, Button::Kind::Link, Icon::Down, phrase("Repair"), this);
  repair_->setToolTip(phrase("Repair: restart a member, or heal the partitions"));
  connect(repair_, &QAbstractButton::clicked, this, [this, menu] { drop_down(*menu, *repair_); });
  row_->addWidget(repair_);
}

Button* ToolBar::form_button(const QString& id) {
  const auto found = std::ranges::find_if(
      forms_, [&id](const Button* button) { return button->objectName() == id; });
  return found == forms_.end() ? nullptr : *found;
}

// In the order in which they give up their labels.
std::vector<Button*> ToolBar::buttons() const {
  std::vector<Button*> all{run_to_, reverse_, repair_, granularity_, play_, back_, continue_};
  all.insert(all.end(), forms_.rbegin(), forms_.rend());
  all.insert(all.end(), {request_, step_});
  return all;
}

void ToolBar::show_playing(bool playing) {
  play_->set_label(playing ? Icon::Pause : Icon::Play, playing ? phrase("Pause") : phrase("Play"));
  play_->set_kind(playing ? Button::Kind::Primary : Button::Kind::Plain);
}

void ToolBar::show_speed(const PlaySpeed& speed) {
  speed_->set_label(Icon::None, q(speed.label));
  speed_->setAccessibleName(phrase("Speed %1").arg(q(speed.label)));
  fit();
}

// The button is as wide as its longest name, so that a change of layout moves nothing.
void ToolBar::show_granularity(const QString& name) {
  granularity_->set_label(Icon::None, name);
  fit();
}

bool ToolBar::overflows() const {
  int needed = 2 * kToolBarMargin + kToolGroupGap + views_->sizeHint().width() + kToolSpacing;
  for (const Button* button : buttons()) {
    const int wide = std::max(button->sizeHint().width(), button->minimumWidth());
    if (!button->isHidden()) needed += wide + kToolSpacing;
  }
  if (!speed_->isHidden()) needed += speed_->sizeHint().width() + kToolSpacing;
  return needed + search_->least_width() > width();
}

void ToolBar::show_all_labels() {
  for (Button* button : buttons()) button->set_bare(button == run_to_);
  granularity_->set_label(Icon::None, granularity_->text());
  granularity_->setMinimumWidth(whole(*theme_, 88));
  // Wide enough for "Pause", so that the button stays under the pointer.
  play_->setMinimumWidth(whole(*theme_, 86));
  show_form_icons(*request_, forms_, true);
  search_->set_bare(false);
}

// Gives up one label after another until the rest fits. Every hidden button also has a menu item.
void ToolBar::fit() {
  for (Button* button : buttons()) {
    button->setVisible(!is_searching_ || button == back_ || button == play_ || button == step_);
  }
  speed_->setVisible(!is_searching_);
  if (is_searching_) return;
  show_all_labels();
  if (overflows()) search_->set_bare(true);
  for (Button* button : buttons()) {
    if (!overflows()) return;
    // The labs call the remaining buttons by their labels, so icons go first if that is enough.
    if (button == play_ || button == back_ || button == continue_) {
      show_form_icons(*request_, forms_, false);
      if (!overflows()) return;
      show_form_icons(*request_, forms_, true);
    }
    button->set_bare(true);
    button->setMinimumWidth(0);
    if (button == granularity_) button->set_label(Icon::Down, button->text());
  }
  for (Button* button : {reverse_, repair_, forms_[2], forms_[1], forms_[0], request_, run_to_,
                         granularity_, speed_, continue_}) {
    if (overflows()) button->hide();
  }
}

void ToolBar::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
}

}  // namespace orrery::gui
