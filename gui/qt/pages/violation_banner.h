// ViolationBanner reports a violated invariant above the page, with the members and values involved and the possible
// next actions. It checks after painting, because some invariants read whole stores. It is hidden while all
// invariants hold, and in labs where the student must find the violation.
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

  QString promise() const { return promise_->text(); }
  QString witness() const { return witness_->text(); }
  Button* to_moment() { return to_moment_; }
  Button* shorter() { return shorter_; }
  Button* save_button() { return save_; }
  // Saves a script that reproduces the violation. Returns false and shows the reason if that fails.
  bool save(const QString& file);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void mark();
  void look();
  void show_status(const CheckStatus& status);
  void ask_for_file();
  void shrink();

  Session* session_;
  const Theme* theme_;
  Label* promise_;
  Label* witness_;
  Button* to_moment_;
  Button* shorter_;
  Button* save_;
  Button* rerun_;
  std::size_t since_ = 0;  // the step that broke it
  bool posted_ = false;
};

}  // namespace orrery::gui
