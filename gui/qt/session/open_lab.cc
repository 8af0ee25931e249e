#include "gui/qt/session/open_lab.h"

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

OpenLab with_qt_strings(const LabState& lab) {
  QStringList parts;
  for (const std::string& part : lab.parts) parts << q(part);
  return {lab, q(lab.title), q(lab.name), q(lab.text), parts, q(lab.narration_text), q(lab.given)};
}

OpenLab lab_head(const QString& title, const QString& text) {
  return with_qt_strings(parse_lab_headings(title.toStdString(), text.toStdString()));
}

std::optional<OpenLab> lab_after(const OpenLab& lab) {
  const auto next = find_next_lab(lab);
  return next ? std::optional(with_qt_strings(*next)) : std::nullopt;
}

}  // namespace orrery::gui
