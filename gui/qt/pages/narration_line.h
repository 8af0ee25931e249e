// StoryLine narrates the latest step in one sentence, with an icon that marks it as safe, lost or refused. Why it
// matters is shown the first two times that a kind of step occurs, and is one click away after that, as are the minor
// steps that accompanied it.
#pragma once

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"
#include "sim/narration/recent_sentences.h"

namespace orrery::gui {

class StoryLine : public QWidget {
  Q_OBJECT

 public:
  // Large is for the lecture view, to be read from the back of a room.
  enum class Form : std::uint8_t { Full, Large };

  StoryLine(Session* session, const Theme* theme, Form form, QWidget* parent);

  QString sentence() const { return sentence_->text(); }
  QString reason() const { return reason_->text(); }
  Button* why() { return why_; }
  Button* smaller() { return smaller_; }
  // Selects the compact layout, for a low window.
  void set_low(bool is_low);

 Q_SIGNALS:
  void why_wanted();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void lay_out();
  void fit();
  void refresh();
  bool has_new_reason(const CursorNarration& told);
  void show_smaller();
  void paint_sign(QPainter& painter) const;

  Session* session_;
  const Theme* theme_;
  Form form_;
  bool is_low_ = false;
  narration::Tone tone_ = narration::Tone::Neutral;
  narration::ShownGlosses reasons_;
  std::optional<std::size_t> reasoned_at_;  // the step for which that was decided
  bool is_reasoned_ = false;
  Label* sentence_;
  Label* reason_;
  Button* smaller_;
  Button* why_;
};

}  // namespace orrery::gui
