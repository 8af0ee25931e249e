// LabGrid lists the labs by track, with the student's progress in each.
#pragma once

#include <vector>

#include <QWidget>

#include "gui/qt/start_page/cards.h"

namespace orrery::gui {

// What the start page shows about a lab.
struct LabSummary {
  QString path;
  QString folder;  // its name
  QString name;    // "Leader election"
  QString track;   // its title
  int number = 0;
  QString duration = {};  // "30 minutes" or "4 to 6 hours"; empty if lab.md does not say
  std::size_t parts = 1;
  std::vector<int> needs = {};
};

// The labs in teaching order, read once.
const std::vector<LabSummary>& shelf_labs();

class LabGrid : public QWidget {
  Q_OBJECT

 public:
  LabGrid(const Theme* theme, QWidget* parent);

  // Takes each lab's folder name and its number of completed parts.
  void show_done(const std::vector<std::pair<QString, std::size_t>>& done);
  const std::vector<LabCard*>& cards() const { return cards_; }
  // The card with this lab number, or null.
  LabCard* card(int number) const;

 Q_SIGNALS:
  void chosen(const QString& path);

 private:
  QVBoxLayout* begin_track(const QString& title, QVBoxLayout* column);

  const Theme* theme_;
  std::vector<LabCard*> cards_;
};

}  // namespace orrery::gui
