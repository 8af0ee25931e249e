// ResultPage shows a lab's current grade, with the points per part and the reason for each lost point, in the same
// words as `orrery grade`. Clicking a lost point opens the student's run at that step.
#pragma once

#include <vector>

#include <QVBoxLayout>

#include "gui/qt/code_editor/code_card.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

// Shows one part's status, name and points, with the lost points below.
class PartResult : public BackgroundWidget {
  Q_OBJECT

 public:
  PartResult(const Theme* theme, std::size_t part, const course::PartGrade& grade, QWidget* parent);

  QString points() const { return points_->text(); }
  const QStringList& reasons() const { return reasons_; }
  // In the order of the reasons.
  const std::vector<Button*>& ways() const { return ways_; }
  // Offers no retry, because none can earn the missing points.
  void show_as_final();

 Q_SIGNALS:
  // 0 = from the part's beginning
  void step_requested(std::size_t part, std::size_t step);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void add_reason(std::size_t part, const course::LostPoint& lost, const QString& begin,
                  QVBoxLayout* column);

  bool is_whole_;
  Label* name_;
  Label* points_;
  QStringList reasons_;
  std::vector<Button*> ways_;
};

class ResultPage : public ScrollPage {
  Q_OBJECT

 public:
  ResultPage(Session* session, const Theme* theme, QWidget* parent);

  // Grades again.
  void look();
  QString headline() const { return headline_->text(); }
  const std::vector<PartResult*>& parts() const { return parts_; }
  const std::vector<CodeCard*>& code() const { return code_; }
  // The button that goes through the parts with lost points, starting at the first.
  Button* again() { return again_; }
  // Hidden behind the last lab.
  Button* next() { return next_; }
  Button* save() { return save_; }
  // Returns false and shows the reason if the file cannot be written.
  bool save_to(const QString& file);

 Q_SIGNALS:
  // A part was started or a run was opened, so the cluster should be shown.
  void cluster_requested();
  void lab_requested(const QString& folder);
  // Asks to open a run that uses the student's function.
  void run_requested(const QString& run);

 private:
  void lay_out();
  void show_grade(const course::Grade& grade);
  void show_code(const OpenLab& lab);
  void open_at(std::size_t part, std::size_t step);
  std::vector<std::size_t> missing() const;
  void show_next();

  Session* session_;
  Label* lab_;
  Label* headline_;
  QWidget* bar_;
  QVBoxLayout* cards_;
  Button* again_;
  Button* next_;
  Button* save_;
  Label* note_;
  std::vector<PartResult*> parts_;
  std::vector<CodeCard*> code_;
  QString shown_lab_;  // the lab whose results are shown
  course::Grade grade_;
};

}  // namespace orrery::gui
