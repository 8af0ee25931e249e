// ask_where_to_save: the dialog in which somebody names the file that shall be written.
//   used by: MainWindow, ViolationBanner, ResultPage
//   ideas:   it is over before the writing begins: work that takes long lets events through, and one of them would end
//            the dialog while it still answers.
#pragma once

#include <functional>

#include <QString>
#include <QWidget>

namespace orrery::gui {

struct SaveWish {
  QString title;
  QString name;  // proposed; its ending is given to names without one
  QString kind;  // "Runs (*.orrery)"
};

void ask_where_to_save(QWidget* parent, const SaveWish& wish,
                       const std::function<void(const QString&)>& save);

}  // namespace orrery::gui
