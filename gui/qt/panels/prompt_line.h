// PromptLine is the line in which commands are typed. It has a history, and a card above it that suggests how the
// command can go on, or shows a short answer.
#pragma once

#include <optional>

#include <QLineEdit>
#include <QPointer>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/session/session.h"
#include "gui/session/suggestions.h"

namespace orrery::gui {

// It lies over the window, so that it moves nothing.
class PromptCard : public BackgroundWidget {
 public:
  PromptCard(const Theme* theme, QLineEdit* line, QWidget* parent,
             std::function<void(int row)> take);

  void show_suggestions(Suggestions suggestions);
  void show_message(const QString& message, Color color);
  // Selects the next or the previous row.
  void move_choice(int by);
  void place();

  const std::vector<Suggestion>& rows() const { return suggestions_.rows; }
  bool has_rows() const { return isVisible() && !rows().empty(); }
  // Set once the user has chosen a row with the arrow keys.
  std::optional<int> chosen() const { return chosen_; }
  QString message() const { return isVisible() ? message_ : QString(); }

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  QRect row_area(int row) const;
  void paint_row(QPainter& painter, int row) const;

  QLineEdit* line_;
  std::function<void(int row)> take_;
  Suggestions suggestions_;
  std::optional<int> chosen_;
  QString message_;
  Color message_color_ = Color::Muted;
};

// Tab takes a suggestion. Up and Down choose one, or else go through the history.
class PromptLine : public QLineEdit {
  Q_OBJECT

 public:
  // The card lies on `ground`.
  PromptLine(Session* session, const Theme* theme, QWidget* ground, QWidget* parent);

  PromptCard* card() { return card_; }

 Q_SIGNALS:
  void entered(const QString& line);

 protected:
  bool event(QEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void suggest();
  void take(int row);
  void recall(int by);

  Session* session_;
  QPointer<PromptCard> card_;
  qsizetype recalled_ = -1;  // in session().typed(); -1 = the line being written
};

}  // namespace orrery::gui
