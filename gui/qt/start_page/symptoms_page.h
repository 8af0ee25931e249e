// SymptomsPage matches the symptoms of a user's cluster against known etcd bugs. Each of its six optional questions
// narrows the list immediately, and a click plays a bug's scenario. It only emits signals for what was chosen.
#pragma once

#include <vector>

#include <QLineEdit>
#include <QVBoxLayout>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/start_page/cards.h"
#include "host/bug_catalog/symptoms.h"

namespace orrery::gui {

// One answer to a question, with wrapped text. A second click deselects it.
class AnswerCard : public Card {
 public:
  AnswerCard(const Theme* theme, const QString& text, QWidget* parent);

  QSize sizeHint() const override;
  QSize minimumSizeHint() const override;
  bool hasHeightForWidth() const override { return true; }
  int heightForWidth(int width) const override;

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QRectF text_area(int width) const;
};

// Shows one bug: its effect, the affected releases and its script.
class KnownBugCard : public BackgroundWidget {
 public:
  KnownBugCard(const Theme* theme, const bug_catalog::SuspectedBug& known_bug, QWidget* parent);

  server::Bug bug() const { return bug_; }
  Button* play() { return play_; }

 private:
  server::Bug bug_;
  Button* play_;
};

class SymptomsPage : public ScrollPage {
  Q_OBJECT

 public:
  SymptomsPage(const Theme* theme, QWidget* parent);

  // "What do you see?", in the order of course::symptom_table().
  const std::vector<AnswerCard*>& seen() const { return seen_; }
  QLineEdit* release() { return release_; }
  // The cluster size, and whether a member was restarted, auth is enabled and the store is compacted.
  const std::vector<Switch*>& facts() const { return facts_; }
  QString headline() const { return headline_->text(); }
  // The error in the typed release, or empty.
  QString error_text() const { return error_label_->text(); }
  // Returns the cards of the matching bugs.
  std::vector<KnownBugCard*> known_bugs() const;

 Q_SIGNALS:
  void script_chosen(const QString& path);
  void left();

 private:
  void lay_out();
  QWidget* make_questions();
  QWidget* make_known_bugs();
  void add_fact(QVBoxLayout* column, std::size_t question, const QStringList& answers);
  bug_catalog::SymptomAnswers symptom_answers() const;
  void look();
  void fit() override;

  QBoxLayout* row_;  // the questions and the bugs
  std::vector<AnswerCard*> seen_;
  QLineEdit* release_;
  Label* error_label_;
  std::vector<Switch*> facts_;
  Label* headline_;  // above the list of bugs
  std::vector<KnownBugCard*> known_bugs_;
};

}  // namespace orrery::gui
