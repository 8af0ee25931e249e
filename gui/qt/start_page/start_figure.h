// StartFigure shows docs/figures/start.figure, as the web app's start page does: a cluster that answers a click, a
// caption with buttons beside it, and a timeline that rewinds. It has its own run, so the open runs stay as they are.
#pragma once

#include <functional>
#include <vector>

#include <QTimer>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/start_page/figure_pane.h"
#include "gui/qt/start_page/rewind_slider.h"
#include "gui/session/figure/figure.h"

namespace orrery::gui {

class StartFigure : public BackgroundWidget {
  Q_OBJECT

 public:
  StartFigure(const Theme* theme, QWidget* parent);

  // Puts the caption beside the cluster, or below it.
  void set_wide(bool is_wide);
  // Makes the cluster this many pixels higher, or lower if negative, within what the figure allows.
  void grow_by(int pixels);
  // Whether a click's consequences are played event by event. Otherwise the figure shows their end at once.
  void set_animated(bool is_animated) { is_animated_ = is_animated; }

  const sim::Timeline& timeline() const { return figure_.run().timeline(); }
  QString caption() const { return q(figure_.caption()); }
  FigurePaneView& cluster() { return *cluster_; }
  RewindSlider& slider() { return *slider_; }

 Q_SIGNALS:
  void debugger_requested();
  // The debugger is to explain who leads, or why nobody does.
  void why_requested();

 protected:
  void hideEvent(QHideEvent* event) override;

 private:
  QWidget* make_side();
  QLayout* make_timeline();
  void act(const std::function<Result<void>()>& action);
  void set_playing(bool is_playing);
  void play_next();
  void refresh(bool moves = false);
  void draw(bool moves);
  void show_caption();
  void show_timeline();

  Figure figure_;
  QBoxLayout* row_;  // the cluster and its caption
  FigurePaneView* cluster_;
  Label* lead_;  // the caption's first sentence
  Label* rest_;
  std::vector<Button*> buttons_;  // in the order of Figure::controls()
  Button* why_;
  Button* play_;
  RewindSlider* slider_;
  std::vector<std::size_t> stops_;  // the slider's positions
  QTimer timer_;
  bool is_animated_ = false;
};

}  // namespace orrery::gui
