// StoryLine: the one sentence that says what has just happened, and below it why it matters.
//   used by: every view of a cluster, Lecture    uses: Session (told), story
//   ideas:   a sign for the eye and words for everyone: safe, lost or refused, otherwise. What ran along is one click
//            away, and so is the reason. Why it matters stands there the first two times that a kind of step is seen.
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
  // Where there is little room.
  void set_low(bool is_low);

 Q_SIGNALS:
  void why_wanted();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void lay_out();
  void fit();
  void refresh();
  bool has_new_reason(const ToldHere& told);
  void show_smaller();
  void paint_sign(QPainter& painter) const;

  Session* session_;
  const Theme* theme_;
  Form form_;
  bool is_low_ = false;
  narration::Tone tone_ = narration::Tone::Neutral;
  narration::Reasons reasons_;
  std::optional<std::size_t> reasoned_at_;  // the step for which that was decided
  bool is_reasoned_ = false;
  Label* sentence_;
  Label* reason_;
  Button* smaller_;
  Button* why_;
};

}  // namespace orrery::gui
