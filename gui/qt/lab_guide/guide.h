// Guide shows a lab's current part. Its title, its goal and the Continue button stay in place, and the text, the
// question and the verdict scroll between them to whatever needs action.
//
// A lab's text describes one moment, so at other positions the guide summarizes the cluster instead, unless a task is
// open. The button names anything that is unfinished. Skipping has its own link, so that no run of clicks skips a task.
#pragma once

#include <QBoxLayout>
#include <QScrollArea>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/lab_guide/answer_reveal.h"
#include "gui/qt/lab_guide/hint_list.h"
#include "gui/qt/lab_guide/lab_text.h"
#include "gui/qt/lab_guide/parts_bar.h"
#include "gui/qt/lab_guide/question.h"
#include "gui/qt/lab_guide/task_card.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class Guide : public QWidget {
  Q_OBJECT

 public:
  Guide(Session* session, const Theme* theme, QWidget* parent);

  AnswerReveal& proof() { return *answer_reveal_; }
  const VerdictCard& verdict() const { return *verdict_; }
  QuestionCard* question() { return question_; }
  GoalCard* goal() { return goal_; }
  TaskCard* task() { return task_; }
  HintList* hints() { return hints_; }
  PartsBar* parts() { return parts_; }
  // Continues the lab. A question takes the keyboard focus.
  void go_on();
  Button* continue_button() { return continue_; }
  QString title() const { return title_->text(); }
  QString text() const { return text_->source_text(); }
  QString review() const { return review_->isHidden() ? QString() : review_->source_text(); }
  // Adds links below the text.
  void add_links(QLayout* links) { to_do_->addLayout(links); }

 Q_SIGNALS:
  void chapter_requested(const QString& place);
  // The lab is over, and the student asked for the grade.
  void result_requested();
  // A part has begun that is about this panel.
  void panel_requested(const QString& panel);
  // A part has begun that opens in this layout. The panel may be empty.
  void layout_requested(const QString& layout, const QString& panel);
  // The student asked for the line FILE:LINE in Source.
  void line_requested(const QString& place);

 private:
  void lay_out();
  void fit();
  void follow_lab();
  void refresh();
  void show_lab(const OpenLab& lab);
  void show_text(const OpenLab& lab);
  void show_continue(const OpenLab& lab);
  void show_what_to_do();
  void show_focus();
  void show_background(const OpenLab& lab);
  void show_review(const OpenLab& lab);

  Session* session_;
  const Theme* theme_;
  AnswerReveal* answer_reveal_;
  Label* place_;  // "Lab 1 · Part 2"
  PartsBar* parts_;
  WrappedLabel* no_font_;
  Label* title_;
  LabText* text_;
  Label* way_back_;  // explains Continue after the cursor has moved away
  VerdictCard* verdict_;
  QuestionCard* question_;
  GoalCard* goal_;
  HintList* hints_;
  TaskCard* task_;
  Button* to_earlier_;
  LabText* earlier_;  // the part's earlier passages, on request
  Label* reading_;
  LabText* review_;  // key terms and exam questions
  QVBoxLayout* to_do_ = nullptr;
  QScrollArea* scroll_;
  Button* continue_;
  CursorPosition last_passage_at_;  // where the lab spoke last
  std::size_t passages_shown_ = 0;  // how often it had, then
  QString focused_part_;            // the lab and part whose view has been opened
  std::size_t hints_shown_ = 0;
  bool was_done_ = false;  // the task
};

}  // namespace orrery::gui
