// BugGallery lists etcd's bugs and the common questions as cards, and searches them as the user types. It only emits
// signals for what was chosen.
#pragma once

#include <vector>

#include <QGridLayout>
#include <QLineEdit>

#include "course/bug_catalog/catalog.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/start_page/cards.h"

namespace orrery::gui {

// Shows a bug's title, its issue and releases, and what the user saw.
class BugCard : public Card {
 public:
  BugCard(const Theme* theme, const bug_catalog::CatalogEntry* entry, QWidget* parent);

  const bug_catalog::CatalogEntry& entry() const { return *entry_; }
  // What the search found out about the bug. Empty hides it.
  void set_note(const QString& note);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  const bug_catalog::CatalogEntry* entry_;
  Label* note_;
};

class BugGallery : public ScrollPage {
  Q_OBJECT

 public:
  BugGallery(const Theme* theme, QWidget* parent);

  QLineEdit* query() { return query_; }
  QString heading() const { return heading_->text(); }
  // The cards that match the query, the best first.
  const std::vector<BugCard*>& hits() const { return hits_; }

 Q_SIGNALS:
  void bug_chosen(const orrery::bug_catalog::CatalogEntry& entry);
  void question_chosen(const QString& script);
  void left();

 private:
  void lay_out();
  QWidget* make_examples();
  void make_cards();
  void search();
  void place_cards();
  void fit() override;

  QLineEdit* query_;
  Label* heading_;
  QGridLayout* grid_;
  std::vector<BugCard*> cards_;  // in the order of the catalog's entries
  std::vector<BugCard*> hits_;
  int columns_ = 1;
};

}  // namespace orrery::gui
