// AnswerReveal reveals the answer to a lab's prediction question by animating what the simulation does next.
//
// The lab's commands run at once, and the cursor then moves through their narrated steps, or only through the main
// events if there are many. Any key or click ends the animation. If a task follows the question, the student's own
// run is the demonstration, and the verdict appears once the task is done or skipped.
#pragma once

#include <optional>
#include <vector>

#include <QObject>
#include <QTimer>

#include "gui/qt/session/session.h"

namespace orrery::gui {

struct AnsweredQuestion {
  script::Ask ask;
  std::uint32_t answer = 0;  // the student's choice, from 1; 0 = none
  std::string typed = {};    // the answer to a question without choices

  bool is_right() const;
  QString text() const;  // the reader's
};

// The positions at which the animation pauses, including the end. There are fewer than `max_stops`, to keep it short.
std::vector<std::size_t> stops_of_proof(const narration::BranchSummary& branch_summary,
                                        std::size_t from, std::size_t to,
                                        std::size_t max_stops = 8);

class AnswerReveal : public QObject {
  Q_OBJECT

 public:
  // Nothing is animated while the guide is hidden.
  AnswerReveal(Session* session, QWidget* guide);

  // Continues the lab and animates the steps up to its next text, at the same pace.
  void watch();
  // The lab's text from before those steps. Empty if they are not being animated.
  const QString& previous_narration() const { return previous_narration_; }

  // The latest answer, until the lab moves on.
  const std::optional<AnsweredQuestion>& answered() const { return answered_; }
  // Whether the animation is running, with the verdict still withheld.
  bool is_playing() const { return goes_on_ || timer_.isActive(); }
  // Whether the verdict waits for the student's task.
  bool waits_for_operation() const { return waits_for_operation_; }
  // Whether the verdict can be shown.
  bool is_done() const;
  // Skips to the end of the animation.
  void finish();

 Q_SIGNALS:
  void changed();

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void follow_lab();
  void resume_prediction();
  void begin();
  void show_way_from(std::size_t from, std::size_t max_stops);
  void turn();
  bool is_shown() const;
  bool is_past() const;

  Session* session_;
  QWidget* guide_;
  QTimer timer_;
  std::optional<AnsweredQuestion> answered_;
  bool goes_on_ = false;               // the lab, by our hand
  std::size_t question_position_ = 0;  // position
  std::size_t question_part_ = 0;      // part
  std::size_t text_counter_ = 0;       // the lab's text counter at the reveal
  std::uint32_t question_count_ = 0;
  bool waits_for_operation_ = false;
  QString previous_narration_;
  std::vector<std::size_t> stops_;
  std::size_t next_ = 0;  // an index into stops_
};

}  // namespace orrery::gui
