// Provides the start page's cards: the large entry points, the recent files and a row for each lab.
#pragma once

#include <vector>

#include <QVBoxLayout>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/theme.h"

namespace orrery::gui {

// A large button with a description. It supports Tab and Enter, and shows its focus only after keyboard navigation.
class Card : public Pressable {
 public:
  Card(const Theme* theme, QWidget* parent) : Pressable(theme, parent) {}

 protected:
  void focusInEvent(QFocusEvent* event) override;
  void focusOutEvent(QFocusEvent* event) override;
  // Whether it is hovered, pressed or has keyboard focus.
  bool is_marked() const;
  void paint_frame(QPainter& painter, Color fill);

 private:
  bool by_key_ = false;
};

class StartCard : public Card {
 public:
  // `first` highlights the card recommended to new users.
  StartCard(const Theme* theme, Icon icon, bool first, QWidget* parent);

  void set_text(const QString& title, const QString& more);
  const QString& more() const { return more_; }
  QSize sizeHint() const override;
  // Allows the text to wrap onto a second line.
  QSize minimumSizeHint() const override;

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QSizeF text_size(double width) const;

  Icon icon_;
  bool first_;
  QString more_;
};

// Lists the recently opened files, and offers a new cluster.
class RecentCard : public BackgroundWidget {
  Q_OBJECT

 public:
  RecentCard(const Theme* theme, QWidget* parent);

  void show_files(const QStringList& files);
  const std::vector<Button*>& files() const { return files_; }
  Button* new_cluster() { return new_cluster_; }

 Q_SIGNALS:
  void chosen(const QString& path);
  void cluster_chosen();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  std::vector<Button*> files_;
  QVBoxLayout* column_;
  Button* new_cluster_;
};

struct LabCardText {
  int number = 0;
  QString name;
  QString duration = {};  // "30 minutes" or "4 to 6 hours"; empty if lab.md does not say
  std::size_t parts = 1;
  std::vector<int> needs = {};  // the labs to take first
  std::size_t done = 0;         // how many parts are done
};

// Shows a lab's number and name, with one progress segment per part.
class LabCard : public Card {
 public:
  LabCard(const Theme* theme, LabCardText content, QWidget* parent);

  const LabCardText& content() const { return content_; }
  void show_done(std::size_t parts);
  QSize sizeHint() const override;
  // Tall enough for the name at the current width.
  QSize minimumSizeHint() const override;
  bool hasHeightForWidth() const override { return true; }
  int heightForWidth(int width) const override;

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void paint_parts(QPainter& painter, const QRectF& bounds) const;

  LabCardText content_;
};

}  // namespace orrery::gui
