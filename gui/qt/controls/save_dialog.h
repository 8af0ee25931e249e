// Asks the user for a file name to save to. The dialog is closed before writing starts, because a long write
// processes events, and one of them could destroy the dialog while it is still in use.
#pragma once

#include <functional>

#include <QString>
#include <QWidget>

namespace orrery::gui {

struct SaveRequest {
  QString title;
  QString name;  // suggested name; its extension is the default
  QString kind;  // "Runs (*.orrery)"
};

void ask_where_to_save(QWidget* parent, const SaveRequest& request,
                       const std::function<void(const QString&)>& save);

}  // namespace orrery::gui
