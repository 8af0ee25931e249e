#include "gui/qt/paint/theme.h"

#include <array>
#include <cstddef>
#include <map>

#include <QApplication>
#include <QFontMetricsF>
#include <QPainter>
#include <QProxyStyle>
#include <QStringList>
#include <QStyleHints>
#include <QStyleOption>

#include "gui/qt/paint/font_measurer.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

struct RoleColor {
  QPalette::ColorRole role;
  Color color;
};

constexpr std::array<RoleColor, 18> kRoles{{
    {QPalette::Window, Color::Page},
    {QPalette::WindowText, Color::Text},
    {QPalette::Base, Color::Card},
    {QPalette::AlternateBase, Color::Page},
    {QPalette::Text, Color::Text},
    {QPalette::Button, Color::Card},
    {QPalette::ButtonText, Color::Text},
    {QPalette::BrightText, Color::Bad},
    {QPalette::ToolTipBase, Color::Card},
    {QPalette::ToolTipText, Color::Text},
    {QPalette::PlaceholderText, Color::Muted},
    {QPalette::Link, Color::Accent},
    {QPalette::LinkVisited, Color::Accent},
    {QPalette::Highlight, Color::SelectedTint},
    {QPalette::HighlightedText, Color::Text},
    {QPalette::Mid, Color::Frame},
    {QPalette::Midlight, Color::Faint},
    {QPalette::Dark, Color::Frame},
}};

// Fusion outlines a check box in a darker shade of the window's color, which cannot be seen in the dark theme.
class OutlinedFusion : public QProxyStyle {
 public:
  OutlinedFusion() : QProxyStyle(u"Fusion"_s) {}

  void drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                     const QWidget* widget) const override {
    QProxyStyle::drawPrimitive(element, option, painter, widget);
    if (element != PE_IndicatorCheckBox || !option->state.testFlag(State_Enabled)) return;
    const bool has_focus = option->state.testFlag(State_HasFocus);
    painter->save();
    painter->setPen(option->palette.color(has_focus ? QPalette::Link : QPalette::PlaceholderText));
    painter->setBrush(Qt::NoBrush);
    painter->drawRect(QRectF(option->rect).adjusted(0.5, 0.5, -0.5, -0.5));
    painter->restore();
  }
};

}  // namespace

Theme::Theme(Mode mode, int scale_percent) : mode_(mode), scale_(qBound(80, scale_percent, 200)) {}

QColor Theme::color(Color color) const {
  return QColor::fromRgba(scene::colour(color, mode_));
}

// Copies of a font share its glyphs, whereas a new one looks them up again.
QFont Theme::font(Face face) const {
  // Leaked on purpose, because fonts must not be destroyed after the QApplication.
  static auto* const known = new std::map<std::pair<Face, int>, QFont>;
  if (const auto found = known->find({face, scale_}); found != known->end()) return found->second;
  const scene::Font row = scene::type_of(face);
  // conda-forge has no Inter. With the wider DejaVu Sans, some labs' choices need scrolling at 1280x800.
  QFont font(row.mono ? QStringList{u"DejaVu Sans Mono"_s}
                      : QStringList{u"Inter"_s, u"Ubuntu"_s, u"DejaVu Sans"_s});
  font.setStyleHint(row.mono ? QFont::Monospace : QFont::SansSerif);
  font.setPixelSize(row.pixels * scale_ / 100);
  font.setWeight(static_cast<QFont::Weight>(row.weight));
  return (*known)[{face, scale_}] = font;
}

Metrics Theme::metrics() const {
  const QFontMetricsF normal(font(Face::Normal));
  const QFontMetricsF small(font(Face::Small));
  return {.line = normal.height() + 2,
          .small = small.height() + 1,
          .ch = normal.averageCharWidth(),
          .gap = 6.0 * scale_ / 100,
          .percent = scale_,
          .measurer = &font_measurer(scale_)};
}

QPalette Theme::palette() const {
  QPalette out;
  for (const RoleColor& row : kRoles) out.setColor(row.role, color(row.color));
  for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
    out.setColor(QPalette::Disabled, role, color(Color::Frame));
  }
  const QColor card = color(Color::Card);
  out.setColor(QPalette::Light, card.lighter(115));
  out.setColor(QPalette::Shadow, card.darker(200));
  return out;
}

// Before Qt 6.5, only the palette tells, and only until apply_theme() replaces it.
Theme::Mode system_mode() {
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
  const bool is_dark = QGuiApplication::styleHints()->colorScheme() == Qt::ColorScheme::Dark;
#else
  static const bool is_dark = QApplication::palette().window().color().lightness() <
                              QApplication::palette().windowText().color().lightness();
#endif
  return is_dark ? Theme::Mode::Dark : Theme::Mode::Light;
}

void apply_theme(const Theme& theme) {
  (void)system_mode();  // while the palette is still the desktop's
  QApplication::setStyle(new OutlinedFusion);
  QApplication::setPalette(theme.palette());
  QApplication::setFont(theme.font(Face::Normal));
}

}  // namespace orrery::gui
