#include "gui/qt/member_detail/detail_view.h"

#include <algorithm>
#include <array>

#include "gui/qt/member_detail/detail_panel_catalog.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// A pair of panels that show the same data in different ways, and their legend.
struct Related {
  const char* panel;
  const char* other;
  const char* legend = "";
};

constexpr std::array kRelated{
    Related{"watchers", "interval-tree"},
    Related{"interval-tree", "watchers",
            "A box is a key range, and max is the largest range end in its subtree. Blue: the "
            "search path. "
            "Green: contains the key. A hollow dot marks a red node of the red-black tree."},
    Related{"revisions", "key-index"},
    Related{"key-index", "revisions"},
    Related{"disk", "pages"},
    Related{"pages", "disk"},
};

const Related* related_to(const QString& name) {
  const auto row = std::ranges::find_if(
      kRelated, [&](const Related& one) { return name == QLatin1String(one.panel); });
  return row == kRelated.end() ? nullptr : &*row;
}

}  // namespace

InsideView::InsideView(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card}, parent),
      session_(session),
      head_(new MemberHead(session, theme, this)),
      related_(new Button(theme, Button::Kind::Link, Icon::Eye, {}, this)),
      legend_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      place_(new QStackedWidget(this)) {
  auto* column = new_column(this);
  column->addWidget(head_);
  auto* about = new_row(nullptr, 0, {32, 0, 32, 8});
  about->addWidget(legend_, 1);
  about->addWidget(related_, 0, Qt::AlignTop);
  column->addLayout(about);
  connect(related_, &QAbstractButton::clicked, this, [this] {
    const Related* row = related_to(shown_);
    if (row != nullptr) session_->take({.words = {}, .look = row->other});
  });
  auto* row = new_row(nullptr, 0, {32, 0, 32, 16});
  row->addWidget(place_);
  column->addLayout(row, 1);
}

void InsideView::show_panel(const QString& name) {
  const InsidePanel& row = inside_panel(name);
  QWidget*& panel = panels_[name];
  if (panel == nullptr) {
    panel = make_inside_panel(name, session_, theme_, this);
    panel->setAccessibleName(phrase(row.title));
    place_->addWidget(panel);
    make_bars_thin(*panel);
  }
  shown_ = name;
  place_->setCurrentWidget(panel);
  head_->show_title(phrase(row.title), row.of_one);
  const Related* more = related_to(name);
  related_->setVisible(more != nullptr);
  legend_->setText(more == nullptr ? QString() : phrase(more->legend));
  if (more != nullptr) {
    related_->set_words(Icon::Eye, phrase(inside_panel(QLatin1String(more->other)).title));
  }
}

}  // namespace orrery::gui
