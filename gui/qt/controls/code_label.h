// Provides a label that shows inline code in a monospace font.
#pragma once

#include "gui/qt/controls/label.h"
#include "gui/qt/paint/inline_code.h"

namespace orrery::gui {

class MarkedLabel : public WrappedLabel {
 public:
  MarkedLabel(const Theme* theme, Face face, Color color, QWidget* parent, ShowCode code = as_code)
      : WrappedLabel(theme, face, color, parent), show_(code) {
    setTextFormat(Qt::RichText);
  }

  virtual void say(const QString& words) {
    if (said_ == words) return;
    said_ = words;
    setText(as_html(words, show_));
    setAccessibleName(without_marks(words));
  }

  // Returns the text as it was given.
  const QString& words() const { return said_; }

 private:
  ShowCode show_;
  QString said_;
};

}  // namespace orrery::gui
