// The Headline says what the last step or command did and why it matters. It links to the code that did the work and
// to the commands that an idle cluster is waiting for, and offers "Why?". If it reports an earlier step than the panels
// show, it says which. Long sentences wrap.
#pragma once

#include <array>

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class Headline : public QWidget {
  Q_OBJECT

 public:
  Headline(Session* session, const Theme* theme, QWidget* parent);

  QString sentence() const { return sentence_->text(); }
  QString reason() const { return reason_->text(); }
  Button* offer(std::size_t index) { return offers_.at(index); }
  Button* moment() { return moment_; }
  Button* source() { return source_; }
  Button* section() { return section_; }
  Button* why() { return why_; }
  Button* outcomes() { return outcomes_; }
  Button* evidence() { return evidence_; }
  // Links to what the sentence names and the panels do not show. An empty label hides the link.
  void offer_evidence(const QString& label);

 Q_SIGNALS:
  void source_requested();
  // For the section of the book that explains the step's code.
  void section_requested(const QString& place);
  void why_requested();
  void outcomes_requested();
  void evidence_requested();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void refresh();
  void fit();

  Session* session_;
  const Theme* theme_;
  narration::Tone tone_ = narration::Tone::Neutral;
  Label* sentence_;
  Button* evidence_;
  Button* moment_;
  Button* source_;
  Label* reason_;
  std::array<Button*, 2> offers_{};
  Button* outcomes_;
  Button* why_;
  Button* section_;
};

}  // namespace orrery::gui
