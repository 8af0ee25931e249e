// DivergencePage reports on opened data directories that have diverged: where in their logs, in which keys, why, and
// how to repair them. The text is the same as that of `orrery open`, and its commands can be copied.
#pragma once

#include <QScrollArea>
#include <QVBoxLayout>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/picture_panel.h"
#include "real_etcd/diagnose/diagnosis.h"

namespace orrery::gui {

class DivergencePage : public QScrollArea {
  Q_OBJECT

 public:
  DivergencePage(Session* session, const Theme* theme, QWidget* parent);

  void show_account(const diagnose::Diagnosis& account);

  PicturePanel* logs() { return logs_; }
  Button* cluster() { return cluster_; }
  Button* copy() { return copy_; }
  QString headline() const { return headline_->text(); }
  // The report's text, apart from the picture and the keys.
  QString advice() const;

 Q_SIGNALS:
  // The user asked to run the members in the simulator.
  void cluster_requested();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void lay_out();
  Label* say(QVBoxLayout* column, Face face, Color color, const QString& text);
  void show_keys(const diagnose::KeyTable& keys);
  void show_advice(const diagnose::Diagnosis& account);

  const Theme* theme_;
  diagnose::LogComparison strips_;
  QString commands_;
  QWidget* page_;
  QBoxLayout* sides_;
  PicturePanel* logs_;
  Label* headline_;
  Label* why_;
  Label* differing_;
  QWidget* keys_ = nullptr;  // rebuilt for each report
  QVBoxLayout* left_;
  QWidget* beside_;
  QVBoxLayout* right_;
  QWidget* explanation_ = nullptr;  // likewise
  Button* cluster_;
  Button* copy_;
};

}  // namespace orrery::gui
