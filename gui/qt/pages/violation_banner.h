// ViolationBanner: a broken promise, over the page: which, by whom and with which numbers, and what can be done now.
//   used by: StoryPage    uses: Session (checks), story (violated_invariant), violation_script.h
//   ideas:   it looks after the picture has been painted, since some promises are about whole stores; while all hold it
//            isn't there. Nor is it in a lab whose reader is still to find out what is broken.
#pragma once

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class ViolationBanner : public QWidget {
  Q_OBJECT

 public:
  ViolationBanner(Session* session, const Theme* theme, QWidget* parent);

  // Puts the text and the buttons in one row, where the panels need the height.
  void make_compact();

  QString promise() const { return promise_->text(); }
  QString witness() const { return witness_->text(); }
  Button* to_moment() { return to_moment_; }
  Button* shorter() { return shorter_; }
  // Writes what breaks the promise, and says so. False = it can't, and the banner says why.
  bool save(const QString& file, bool shorter);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void mark();
  void look();
  void show_light(const CheckLight& light);
  void ask_for_file(bool shorter);

  Session* session_;
  const Theme* theme_;
  Label* promise_;
  Label* witness_;
  Button* to_moment_;
  Button* shorter_;
  Button* save_;
  std::size_t since_ = 0;  // the step that broke it
  bool is_compact_ = false;
  bool posted_ = false;
};

}  // namespace orrery::gui
