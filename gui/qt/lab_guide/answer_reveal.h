// Proof reveals the answer to a lab's prediction question by animating what the simulation does next.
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

struct Answered {
  lang::Ask ask;
  std::uint32_t answer = 0;  // the reader's, from 1; 0 = none
  std::string typed = {};    // instead, where there are no choices

  bool is_right() const;
  QString words() const;        // the reader's
  QString right_words() const;  // what is so
};

// Where the cursor stops on the way, the end with it; fewer than `most`, so that it takes seconds, not minutes.
std::vector<std::size_t> stops_of_proof(const narration::BranchSummary& branch_summary,
                                        std::size_t from, std::size_t to, std::size_t most = 8);

class Proof : public QObject {
  Q_OBJECT

 public:
  // Nothing is animated while the guide is hidden.
  Proof(Session* session, QWidget* guide);

  // The lab goes on, and what happens in its world until it speaks again is shown at the same pace.
  void watch();
  // What the lab had said before that; empty = no such thing is being shown.
  const QString& said_before() const { return said_before_; }

  // What was answered last, until the lab goes on from there.
  const std::optional<Answered>& answered() const { return answered_; }
  // Its steps are being shown; who was right isn't said yet.
  bool is_playing() const { return goes_on_ || timer_.isActive(); }
  // The reader's task is still to show it.
  bool waits_for_operation() const { return waits_for_operation_; }
  // Who was right can be said.
  bool is_done() const;
  // At once to the end.
  void finish();

 Q_SIGNALS:
  void changed();

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void follow_lab();
  void begin();
  void show_way_from(std::size_t from, std::size_t most);
  void turn();
  bool is_shown() const;
  bool is_past() const;

  Session* session_;
  QWidget* guide_;
  QTimer timer_;
  std::optional<Answered> answered_;
  bool goes_on_ = false;      // the lab, by our hand
  std::size_t asked_at_ = 0;  // position
  std::size_t asked_in_ = 0;  // part
  std::size_t told_ = 0;      // by the lab, when it was proven
  bool waits_for_operation_ = false;
  QString said_before_;
  std::vector<std::size_t> stops_;
  std::size_t next_ = 0;  // of stops_
};

}  // namespace orrery::gui
