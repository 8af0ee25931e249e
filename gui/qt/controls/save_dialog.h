// Asks the user for a file name to save to. The dialog is closed before writing starts, because a long write
// processes events, and one of them could destroy the dialog while it is still in use.
#pragma once

#include <functional>

#include <QString>
#include <QWidget>

#include "platform/output_file.h"

namespace orrery::gui {

struct SaveRequest {
  QString title;
  QString name;  // suggested name; its extension is the default
  QString kind;  // "Runs (*.orrery)"
};

void ask_where_to_save(QWidget* parent, const SaveRequest& request,
                       const std::function<void(const QString&)>& save);
// Applies the replacement rule to a name from that dialog, which has already asked before it replaces a file.
Result<platform::OutputFile> chosen_output(const QString& file);
Result<void> write_chosen(const QString& file, std::string_view bytes,
                          const platform::FileWriteOptions& how = {});

}  // namespace orrery::gui
