// Guide: what stands at the reader's side: a lab's current part alone, its one question, and a button that never moves;
// below it what is in the reader's hand. Without either it is not there, and the stage has its room.
//   used by: MainWindow, LabPanel
//   uses:    Session (lab), question.h, answer_reveal.h, task_card.h, parts_bar.h, cluster_summary.h, selection_panel.h
//   ideas:   what it says holds: a lab's words are about the moment at which they were said, so elsewhere it says how
//            the cluster stands there. Beside an open task they stay, for they say what it is about. What doesn't fit
//            is scrolled, to where there is something to do. Where it is wide, as below the stage, its parts stand side
//            by side. The button says what is missing, and goes on all the same.
#pragma once

#include <QBoxLayout>
#include <QScrollArea>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/lab_guide/answer_reveal.h"
#include "gui/qt/lab_guide/free_play.h"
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

  Proof& proof() { return *proof_; }
  const VerdictCard& verdict() const { return *verdict_; }
  QuestionCard* question() { return question_; }
  TaskCard* task() { return task_; }
  PartsBar* parts() { return parts_; }
  // To what comes next; a question gets the keyboard.
  void go_on();
  Button* continue_button() { return continue_; }
  QString title() const { return title_->text(); }
  QString text() const { return text_->words(); }
  QString review() const { return review_->isHidden() ? QString() : review_->words(); }
  SelectionPanel* hand() { return hand_; }
  FreePlay* free_play() { return free_play_; }
  // Something else may have its place.
  void set_wanted(bool wanted);
  // Below the stage it takes room from it, and has none while nothing is open or chosen.
  void set_below(bool is_below);
  // A panel has little room and a frame of its own: all of it scrolls, `more` at its end, and nothing is taken into
  // the hand.
  void stand_in_panel(QLayout* more);

 Q_SIGNALS:
  // The lab is over, and its reader wants to know his points.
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
  void show_hand();
  void show_what_to_do();
  void show_focus();
  void show_review(const OpenLab& lab);

  Session* session_;
  const Theme* theme_;
  Proof* proof_;
  Label* place_;  // "Lab 1 · Part 2 of 4"
  PartsBar* parts_;
  Label* title_;
  LabText* text_;
  Label* way_back_;  // what Continue does when the reader went elsewhere
  VerdictCard* verdict_;
  QuestionCard* question_;
  TaskCard* task_;
  LabText* review_;  // key terms and exam questions
  SelectionPanel* hand_;
  FreePlay* free_play_;  // where no lab is open
  QWidget* column_;
  QBoxLayout* parts_of_column_ = nullptr;  // what is told, and what there is to do
  QVBoxLayout* to_do_ = nullptr;
  QScrollArea* scroll_;
  QWidget* foot_;
  QBoxLayout* whole_ = nullptr;
  Button* continue_;
  bool wanted_ = true;
  bool is_below_ = false;
  bool is_in_panel_ = false;
  Stand spoke_at_;          // where the lab spoke last
  std::size_t spoken_ = 0;  // how often it had, then
  QString focused_part_;    // the lab and part whose view has been opened
  Ref focused_item_;
  bool was_done_ = false;  // the task
};

}  // namespace orrery::gui
