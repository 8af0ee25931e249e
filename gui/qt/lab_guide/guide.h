// Guide is the side panel that shows a lab's current part, its question and a button in a fixed position, with the
// selected item's actions below. With no lab and no selection, it gives its space to the cluster diagram.
//
// A lab's text describes one moment, so at other positions the guide summarizes the cluster instead, unless a task is
// open. It scrolls to whatever needs action, and uses columns when it is wide. The button names anything that is
// unfinished, but still lets the student continue.
#pragma once

#include <QBoxLayout>
#include <QScrollArea>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/lab_guide/answer_reveal.h"
#include "gui/qt/lab_guide/getting_started_hints.h"
#include "gui/qt/lab_guide/lab_text.h"
#include "gui/qt/lab_guide/parts_bar.h"
#include "gui/qt/lab_guide/question.h"
#include "gui/qt/lab_guide/selection_panel.h"
#include "gui/qt/lab_guide/task_card.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class Guide : public QWidget {
  Q_OBJECT

 public:
  Guide(Session* session, const Theme* theme, QWidget* parent);

  AnswerReveal& proof() { return *proof_; }
  const VerdictCard& verdict() const { return *verdict_; }
  QuestionCard* question() { return question_; }
  TaskCard* task() { return task_; }
  PartsBar* parts() { return parts_; }
  // Continues the lab. A question takes the keyboard focus.
  void go_on();
  Button* continue_button() { return continue_; }
  QString title() const { return title_->text(); }
  QString text() const { return text_->words(); }
  QString review() const { return review_->isHidden() ? QString() : review_->words(); }
  SelectionPanel* hand() { return hand_; }
  GettingStartedHints* free_play() { return free_play_; }
  // Lets another panel take the guide's place.
  void set_wanted(bool wanted);
  // Below the cluster diagram, the guide takes space only while a lab is open or an item is selected.
  void set_below(bool is_below);
  // Adapts the guide to a dock panel: everything scrolls, `more` goes at the end, and selection actions are not
  // shown.
  void stand_in_panel(QLayout* more);

 Q_SIGNALS:
  // The lab is over, and the student asked for the grade.
  void result_wanted();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void lay_out();
  void fit();
  void follow_lab();
  void refresh();
  void show_lab(const OpenLab& lab);
  void show_words(const OpenLab& lab);
  void show_continue(const OpenLab& lab);
  void show_selection();
  void show_what_to_do();
  void show_focus();
  void show_review(const OpenLab& lab);

  Session* session_;
  const Theme* theme_;
  AnswerReveal* proof_;
  Label* place_;  // "Lab 1 · Part 2 of 4"
  PartsBar* parts_;
  Label* title_;
  LabText* text_;
  Label* way_back_;  // explains Continue after the cursor has moved away
  VerdictCard* verdict_;
  QuestionCard* question_;
  TaskCard* task_;
  LabText* review_;  // key terms and exam questions
  SelectionPanel* hand_;
  GettingStartedHints* free_play_;  // where no lab is open
  QWidget* column_;
  QBoxLayout* parts_of_column_ = nullptr;  // the text, and the question or task
  QVBoxLayout* to_do_ = nullptr;
  QScrollArea* scroll_;
  QWidget* foot_;
  QBoxLayout* whole_ = nullptr;
  Button* continue_;
  bool wanted_ = true;
  bool is_below_ = false;
  bool is_in_panel_ = false;
  CursorPosition spoke_at_;  // where the lab spoke last
  std::size_t spoken_ = 0;   // how often it had, then
  QString focused_part_;     // the lab and part whose view has been opened
  Ref focused_item_;
  bool was_done_ = false;  // the task
};

}  // namespace orrery::gui
