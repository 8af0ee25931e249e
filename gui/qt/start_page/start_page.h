// StartPage introduces Orrery with a cluster that answers a click, and offers its three uses: learn, replay a real
// bug, explore. The map of labs replaces all that on request. The page only emits signals for what was chosen.
#pragma once

#include <vector>

#include <QTimer>

#include "course/bug_catalog/catalog.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/start_page/cards.h"
#include "gui/qt/start_page/lab_grid.h"

namespace orrery::gui {

class StartFigure;

// The student's progress in the labs, and the recently opened files.
struct Bookmarks {
  QString lab;           // the last one played, by its folder's name; empty = none yet
  std::size_t part = 0;  // in which it was left
  std::vector<std::pair<QString, std::size_t>> done;  // labs, and parts
  QStringList files;                                  // the newest first
};

// The title of the bug or report whose script this is; empty for any other file.
QString museum_title(const QString& path);

class StartPage : public ScrollPage {
  Q_OBJECT

 public:
  enum class Way : std::uint8_t { Book, Bugs, Questions, Etcdctl, NewCluster };

  StartPage(const Theme* theme, QWidget* parent);

  void show_record(const Bookmarks& record);
  // Shows the map of labs, or the front page again.
  void show_labs(bool is_shown);
  // Digits choose a lab, and Escape leaves the map of labs.
  bool on_key(int key);

  StartFigure& figure() { return *figure_; }
  // The row of the next lab, and the rows that open the example cluster and a file.
  const std::vector<StartCard*>& invitations() const { return invitations_; }
  const std::vector<Button*>& recent_files() const { return recent_files_; }
  const std::vector<LabCard*>& labs() const { return shelf_->cards(); }
  // The widgets that have a description, identified by their object names.
  std::vector<QWidget*> parts() const;

 Q_SIGNALS:
  // A lab's folder, and the part to go on with.
  void lab_chosen(const QString& folder, std::size_t part);
  void bug_chosen(const orrery::bug_catalog::CatalogEntry& entry);
  void cluster_chosen();
  void opening_chosen();
  void file_chosen(const QString& path);
  void way_chosen(orrery::gui::StartPage::Way way);

 private:
  // What the row of the next lab leads to.
  struct Goal {
    QString lab;
    std::size_t part = 0;
  };

  QWidget* make_front();
  QWidget* make_map();
  UseCard* make_learn();
  UseCard* make_bugs();
  UseCard* make_explore();
  void lead_to(QAbstractButton* button, Way way);
  void invite(const Bookmarks& record);
  void show_recent(const QStringList& files);
  void open_numbered();
  void fit() override;

  QBoxLayout* uses_;
  StartFigure* figure_;
  LabGrid* shelf_;
  QWidget* front_ = nullptr;
  QWidget* map_ = nullptr;
  UseCard* explore_ = nullptr;
  std::vector<StartCard*> invitations_;
  std::vector<Button*> recent_files_;
  Goal goal_;
  int number_ = 0;  // the lab number typed so far
  QTimer number_ends_;
};

}  // namespace orrery::gui
