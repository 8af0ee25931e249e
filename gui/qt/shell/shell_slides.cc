// Shows a mark as a slide, in the place of everything else in the shell, and the row of marks below it.
#include <QApplication>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/shell/shell.h"
#include "gui/scene/views/slide_view.h"
#include "gui/session/presenter.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

void WindowShell::make_slide_panels() {
  const auto draw_slide = [](const Session& shown, const Scene& scene) {
    return shown.presenter().draw_slide(scene);
  };
  const auto draw_row = [](const Session& shown, const Scene& scene) {
    return shown.presenter().draw_row(scene);
  };
  slide_ = new PicturePanel(session_, theme_, draw_slide, this);
  slide_->setAccessibleName(phrase("slide"));
  slide_->setObjectName(u"slide-panel"_s);
  mark_row_ = new PicturePanel(session_, theme_, draw_row, this);
  mark_row_->setAccessibleName(phrase("marks"));
  for (PicturePanel* one : {slide_, mark_row_}) {
    one->set_fits();
    one->hide();
    layout()->addWidget(one);
  }
}

void WindowShell::follow_presenter() {
  const Presenter& presenter = session_->presenter();
  const bool had_slide = !slide_->isHidden();
  mark_row_->setFixedHeight(whole(*theme_, kMarkRowHeight));
  mark_row_->setVisible(presenter.is_presenting());
  if (had_slide == presenter.shows_slide()) return;
  // The part that goes is hidden first, so that the window never needs room for both.
  (had_slide ? slide_ : controls_)->hide();
  (had_slide ? controls_ : slide_)->show();
  fit_bars();
  main_part()->setFocus();
}

}  // namespace orrery::gui
