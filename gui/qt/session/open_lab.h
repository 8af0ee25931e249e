// Presents the controller's lab state with Qt strings, for the widgets that show it.
#pragma once

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>

#include "gui/session/lab.h"

namespace orrery::gui {

// The fields are those of LabState.
struct OpenLab : OpenLabState {
  QString title;
  QString name;
  QString text;
  QStringList parts;
  QString narration_text;
  QString given;

  // A plain script has played to its end without any narration, so there is nothing to show in the guide.
  bool is_silent() const { return number == 0 && is_over() && narration_text.isEmpty() && !task; }
  bool has_guide() const { return is_open() && !is_silent(); }
};

// The fields are those of LabBookmark.
struct LeftLab {
  QString title;
  std::size_t part = 0;
  bool had_started = false;
  bool has_acted = false;
  std::vector<bool> done = {};

  friend bool operator==(const LeftLab&, const LeftLab&) = default;
};

OpenLab with_qt_strings(const LabState& lab);
// parse_lab_headings() and find_next_lab() with Qt strings.
OpenLab lab_head(const QString& title, const QString& text);
std::optional<OpenLab> lab_after(const OpenLab& lab);

}  // namespace orrery::gui
