// StartPage introduces Orrery and offers its entry points, each one click or key away (a lab by its number). It only
// emits signals for what was chosen. In a narrow window or with large text, its columns stack with the entry points
// first.
#pragma once

#include <vector>

#include <QTimer>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/start_page/cards.h"
#include "gui/qt/start_page/election_demo.h"
#include "gui/qt/start_page/lab_grid.h"

namespace orrery::gui {

// The student's progress in the labs, and the recently opened files.
struct Bookmarks {
  QString lab;           // the last one played, by its folder's name; empty = none yet
  std::size_t part = 0;  // in which it was left
  std::vector<std::pair<QString, std::size_t>> done;  // labs, and parts
  QStringList files;                                  // the newest first
};

class StartPage : public ScrollPage {
  Q_OBJECT

 public:
  StartPage(const Theme* theme, QWidget* parent);

  void show_record(const Bookmarks& record);
  // Digits choose a lab.
  bool on_key(int key);

  Election& election() { return *election_; }
  Button* pause() { return pause_; }
  const std::vector<StartCard*>& invitations() const { return invitations_; }
  RecentCard& recent() { return *recent_; }
  const std::vector<LabCard*>& labs() const { return shelf_->cards(); }
  const std::vector<Button*>& ways() const { return ways_; }
  // The widgets that have a description, identified by their object names.
  std::vector<QWidget*> parts() const;

 Q_SIGNALS:
  // A lab's folder, and the part to go on with.
  void lab_chosen(const QString& folder, std::size_t part);
  void cluster_chosen();
  void opening_chosen();
  void file_chosen(const QString& path);
  // "script", "defect", "symptoms", "door", "console", "terminal"
  void way_chosen(const QString& way);

 private:
  // What the first card leads to.
  struct Goal {
    QString lab;
    std::size_t part = 0;
  };

  void build();
  QWidget* make_show();
  QWidget* make_invitations();
  QWidget* make_ways();
  void invite(const Bookmarks& record);
  void open_numbered();
  void fit() override;

  QBoxLayout* row_;  // the show and the invitations
  Election* election_;
  Label* sentence_;
  Button* pause_;
  std::vector<StartCard*> invitations_;
  RecentCard* recent_ = nullptr;
  LabGrid* shelf_;
  std::vector<Button*> ways_;
  Goal goal_;
  int number_ = 0;  // the lab number typed so far
  QTimer number_ends_;
};

}  // namespace orrery::gui
