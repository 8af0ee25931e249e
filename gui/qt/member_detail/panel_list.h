// PanelList lists all panels with their descriptions. A click opens one in place of the cluster diagram.
#pragma once

#include <vector>

#include <QScrollArea>

#include "gui/qt/session/session.h"
#include "gui/qt/start_page/cards.h"

namespace orrery::gui {

class PanelCard : public Card {
 public:
  PanelCard(const Theme* theme, const QString& title, const QString& shows, QWidget* parent);

  double height_at(double width) const;

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QString shows_;
};

class PanelList : public QScrollArea {
  Q_OBJECT

 public:
  PanelList(Session* session, const Theme* theme, QWidget* parent);

  // In the order of all_panels().
  const std::vector<PanelCard*>& cards() const { return cards_; }

 protected:
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;

 private:
  void lay_out();

  const Theme* theme_;
  QWidget* ground_;
  std::vector<PanelCard*> cards_;
};

}  // namespace orrery::gui
