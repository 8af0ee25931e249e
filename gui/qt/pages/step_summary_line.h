// The sentence line of the Debugger workspace says what the last step did, links to the code that did its work,
// and offers "Why?".
#pragma once

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class SentenceLine : public QWidget {
  Q_OBJECT

 public:
  SentenceLine(Session* session, const Theme* theme, QWidget* parent);

  QString sentence() const { return sentence_->text(); }
  Button* source() { return source_; }
  Button* why() { return why_; }

 Q_SIGNALS:
  void source_wanted();
  void why_wanted();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void refresh();

  Session* session_;
  const Theme* theme_;
  narration::Tone tone_ = narration::Tone::Neutral;
  ElidedLabel* sentence_;
  Button* source_;
  Button* why_;
};

}  // namespace orrery::gui
