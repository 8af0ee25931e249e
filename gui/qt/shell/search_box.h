// The search box finds members, keys, entries and messages in the current world, and steps, faults, messages and
// error texts in the run's history. Taking a result selects the item or jumps to the step.
#pragma once

#include <vector>

#include <QLineEdit>
#include <QListWidget>
#include <QWidget>

#include "gui/qt/session/session.h"
#include "gui/scene/queries/search_by_name.h"
#include "script/console/debugger/step_search.h"

namespace orrery::gui {

class SearchBox : public QWidget {
  Q_OBJECT

 public:
  SearchBox(Session* session, const Theme* theme, QWidget* parent);

  // Ctrl+F
  void begin();
  // Collapses the box to its icon until the user searches.
  void set_bare(bool bare);
  int least_width() const;

  QLineEdit* line() { return line_; }
  QListWidget* list() { return list_; }

 Q_SIGNALS:
  void chosen();
  void bug_chosen(const QString& name, bool is_replay);
  void left();
  // A collapsed box needs space until a result is chosen or it loses the focus.
  void expansion_requested(bool wants);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  QSize sizeHint() const override;

 private:
  void restyle();
  void look();
  void offer_step(const QString& query);
  void offer_history(const QString& query);
  void add_matches(const script::SearchResult& result);
  void search_history();
  void show_results();
  void take(int row);
  void fold();

  Session* session_;
  const Theme* theme_;
  QLineEdit* line_;
  QListWidget* list_;  // over the window, below the box
  std::vector<NameMatch> found_;
  std::vector<BugMatch> bugs_;  // they are the first rows of found_
  int history_row_ = -1;        // the row that starts a search of a long run, if any
  std::size_t unlisted_ = 0;    // matching steps beyond those in found_
  bool bare_ = false;
};

}  // namespace orrery::gui
