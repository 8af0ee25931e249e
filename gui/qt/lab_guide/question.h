// QuestionCard shows a lab's prediction question, and the verdict once the simulation has revealed the answer. The
// student answers with a click, or with the arrow keys and Enter.
#pragma once

#include <vector>

#include <QLineEdit>
#include <QVBoxLayout>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/code_label.h"
#include "gui/qt/lab_guide/answer_reveal.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

// One choice, with its letter, its text and, once answered, whether it was correct.
class Choosable : public Pressable {
  Q_OBJECT

 public:
  // Taken marks the student's choice while the answer is being revealed.
  enum class Mark : std::uint8_t { Open, Taken, Right, Incorrect, Other };

  Choosable(const Theme* theme, int number, const QString& label, QWidget* parent);

  void set_mark(Mark mark);
  bool hasHeightForWidth() const override { return true; }
  int heightForWidth(int width) const override;
  QSize sizeHint() const override { return {200, heightForWidth(240)}; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QRectF text_area(int width) const;

  QString letter_;
  Mark mark_ = Mark::Open;
};

class QuestionCard : public QWidget {
 public:
  QuestionCard(Session* session, const Theme* theme, QWidget* parent);

  // Updates from the lab or from the answer being revealed. The card is hidden if there is no question.
  void refresh(const AnswerReveal& proof);
  // Whether the card or one of its choices has the focus and awaits an answer.
  bool has_keyboard() const;
  const std::vector<Choosable*>& choices() const { return choices_; }
  QString text() const { return text_label_->source_text(); }
  QString explanation() const { return below_->source_text(); }
  Button* skip() { return skip_; }

 protected:
  void paintEvent(QPaintEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void show_ask(const script::Ask& ask);
  void make_choices(const script::Ask& ask);
  void show_prompts(const script::Ask& ask, bool is_open, bool is_revealing);
  void show_skip(bool is_open);

  Session* session_;
  const Theme* theme_;
  QVBoxLayout* column_;
  Label* head_;
  MarkedLabel* text_label_;
  MarkedLabel* below_;  // instructions or the explanation
  std::vector<Choosable*> choices_;
  QLineEdit* typed_;  // where there are none
  Button* skip_;
  std::optional<script::Ask> question_;  // the question shown
};

// Shows whether the answer was correct, and why.
class VerdictCard : public QWidget {
 public:
  VerdictCard(const Theme* theme, QWidget* parent);

  void show_verdict(const AnsweredQuestion& answered);
  QString text() const { return text_label_->source_text(); }
  QString explanation() const { return why_->source_text(); }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  const Theme* theme_;
  MarkedLabel* text_label_;
  MarkedLabel* why_;
  bool was_skipped_ = false;  // neither right nor wrong
  bool is_right_ = false;
};

}  // namespace orrery::gui
