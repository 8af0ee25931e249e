// ForkView shows two branches side by side, starting where they diverge.
#pragma once

#include <vector>

#include <QHBoxLayout>
#include <QWidget>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"
#include "gui/scene/timeline/branch_comparison.h"

namespace orrery::gui {

class RefreshCoalescer;

class ForkView : public BackgroundWidget {
  Q_OBJECT

 public:
  ForkView(Session* session, const Theme* theme, QWidget* parent);

  // Compares the cursor's branch with `other`.
  void show_branch(const QString& other);
  Button* back() { return back_; }
  // The button that jumps to the end of the other branch.
  Button* go() { return go_; }
  QString text() const;

 Q_SIGNALS:
  void left();

 private:
  void refresh();
  QWidget* make_side(const QString& title, const std::vector<ForkLine>& lines);
  QWidget* make_line(const ForkLine& line, bool is_first, QWidget* side);
  QWidget* make_store(std::uint32_t member, const std::vector<ForkChange>& changes, QWidget* side);

  Session* session_;
  QString own_;
  QString other_;
  Button* back_;
  Label* title_;
  Button* go_;
  QHBoxLayout* sides_;
  std::vector<QWidget*> cards_;
  RefreshCoalescer* refresher_;
};

}  // namespace orrery::gui
