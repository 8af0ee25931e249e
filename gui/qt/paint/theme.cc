#include "gui/qt/paint/theme.h"

#include <array>
#include <cstddef>

#include <QApplication>
#include <QFontMetricsF>
#include <QStringList>
#include <QStyleFactory>

#include "gui/qt/paint/font_measurer.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

struct RoleInk {
  QPalette::ColorRole role;
  Ink ink;
};

constexpr std::array<RoleInk, 18> kRoles{{
    {QPalette::Window, Ink::Page},
    {QPalette::WindowText, Ink::Text},
    {QPalette::Base, Ink::Card},
    {QPalette::AlternateBase, Ink::Page},
    {QPalette::Text, Ink::Text},
    {QPalette::Button, Ink::Card},
    {QPalette::ButtonText, Ink::Text},
    {QPalette::BrightText, Ink::Bad},
    {QPalette::ToolTipBase, Ink::Card},
    {QPalette::ToolTipText, Ink::Text},
    {QPalette::PlaceholderText, Ink::Muted},
    {QPalette::Link, Ink::Accent},
    {QPalette::LinkVisited, Ink::Accent},
    {QPalette::Highlight, Ink::SelectedTint},
    {QPalette::HighlightedText, Ink::Text},
    {QPalette::Mid, Ink::Frame},
    {QPalette::Midlight, Ink::Faint},
    {QPalette::Dark, Ink::Frame},
}};

}  // namespace

Theme::Theme(Mode mode, int scale_percent) : mode_(mode), scale_(qBound(80, scale_percent, 200)) {}

QColor Theme::color(Ink ink) const {
  return QColor::fromRgba(pictures::colour(ink, mode_));
}

QFont Theme::font(Face face) const {
  const pictures::Font row = pictures::type_of(face);
  QFont font(row.mono ? QStringList{u"DejaVu Sans Mono"_s}
                      : QStringList{u"Inter"_s, u"DejaVu Sans"_s});
  font.setStyleHint(row.mono ? QFont::Monospace : QFont::SansSerif);
  font.setPixelSize(row.pixels * scale_ / 100);
  font.setWeight(static_cast<QFont::Weight>(row.weight));
  return font;
}

Metrics Theme::metrics() const {
  const QFontMetricsF normal(font(Face::Normal));
  const QFontMetricsF small(font(Face::Small));
  return {.line = normal.height() + 2,
          .small = small.height() + 1,
          .ch = normal.averageCharWidth(),
          .gap = 6.0 * scale_ / 100,
          .percent = scale_,
          .ruler = &font_ruler(scale_)};
}

QPalette Theme::palette() const {
  QPalette out;
  for (const RoleInk& row : kRoles) out.setColor(row.role, color(row.ink));
  for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
    out.setColor(QPalette::Disabled, role, color(Ink::Frame));
  }
  const QColor card = color(Ink::Card);
  out.setColor(QPalette::Light, card.lighter(115));
  out.setColor(QPalette::Shadow, card.darker(200));
  return out;
}

void apply_theme(const Theme& theme) {
  QApplication::setStyle(QStyleFactory::create(u"Fusion"_s));
  QApplication::setPalette(theme.palette());
  QApplication::setFont(theme.font(Face::Normal));
}

}  // namespace orrery::gui
