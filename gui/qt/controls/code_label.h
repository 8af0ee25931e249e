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

  virtual void say(const QString& text) {
    if (source_text_ == text) return;
    source_text_ = text;
    setText(as_html(text, show_));
    setAccessibleName(without_marks(text));
  }

  // Returns the text as it was given.
  const QString& source_text() const { return source_text_; }

 private:
  ShowCode show_;
  QString source_text_;
};

}  // namespace orrery::gui
