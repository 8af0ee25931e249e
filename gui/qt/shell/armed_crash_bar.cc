#include "gui/qt/shell/armed_crash_bar.h"

#include <utility>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

ArmedCrashBar::ArmedCrashBar(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), session_(session), theme_(theme) {
  setLayout(new Flow(nullptr, 16, 4));
  hide();
  connect(session_, &Session::cursor_moved, this, &ArmedCrashBar::refresh);
  refresh();
}

void ArmedCrashBar::refresh() {
  std::vector<ArmedCrashOffer> now = armed_crash_offers(*session_);
  if (now == shown_) return;
  shown_ = std::move(now);
  discard_all(rows_);
  for (const ArmedCrashOffer& one : shown_) {
    rows_.push_back(make_row(one));
    layout()->addWidget(rows_.back());
  }
  setVisible(!shown_.empty());
}

QWidget* ArmedCrashBar::make_row(const ArmedCrashOffer& offer) {
  auto* row = new QWidget(this);
  auto* layout = new_row(row, 8);
  const auto add = [&](Button* button, const std::vector<std::string>& lines) {
    connect(button, &QAbstractButton::clicked, this,
            [this, lines] { session_->Controller::attempt(lines); });
    layout->addWidget(button);
  };
  const auto new_link = [&](const char* label) {
    auto* link = new Button(theme_, Button::Kind::Link, Icon::None, phrase(label), row);
    link->set_compact(true);
    return link;
  };
  auto* chip = new Button(theme_, Button::Kind::Chip, Icon::Bolt, q(offer.words), row);
  chip->set_color(Color::Bad);
  chip->setToolTip(q(offer.tooltip));
  add(chip, {offer.run_to_crash});
  if (!offer.send_put.empty()) add(new_link("Send a put"), offer.send_put);
  add(new_link("Cancel"), {offer.cancel});
  return row;
}

}  // namespace orrery::gui
