// Shows the start page's animated election, with the votes beside or below the cluster.
#pragma once

#include <QTimer>
#include <QWidget>

#include "gui/qt/paint/theme.h"
#include "gui/scene/cluster/start_page_demo.h"

namespace orrery::gui {

class Election : public QWidget {
  Q_OBJECT

 public:
  Election(const Theme* theme, QWidget* parent);

  // Advances by this much real time.
  // units: milliseconds
  void go_on(int millis);
  void set_playing(bool playing);
  bool is_playing() const { return plays_; }
  const StartPageDemo& show_of_votes() const { return show_; }

  bool hasHeightForWidth() const override { return true; }
  int heightForWidth(int width) const override;
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override;

 Q_SIGNALS:
  void narrated(const QString& sentence);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void showEvent(QShowEvent* event) override;
  void hideEvent(QHideEvent* event) override;

 private:
  // In a narrow layout, the votes go below the members.
  bool is_narrow(int width) const;
  void paint_stage(QPainter& painter, const QRectF& bounds) const;
  void paint_votes(QPainter& painter, const QRectF& bounds) const;

  const Theme* theme_;
  StartPageDemo show_;
  bool plays_ = true;
  QTimer timer_;
};

}  // namespace orrery::gui
