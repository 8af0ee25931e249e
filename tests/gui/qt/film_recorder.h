// FilmRecorder films a window, transitions included. It replaces the clock of Qt's animations, so the frames are evenly
// spaced however slow the machine is. With ORRERY_FRAMES set to a folder, it saves them for docs/make_pictures.py.
#pragma once

#include <fstream>
#include <string>

#include <QAbstractAnimation>
#include <QImage>

#include "tests/gui/hands.h"

namespace orrery::gui::testing {

class FilmRecorder : private QAnimationDriver {
 public:
  explicit FilmRecorder(QWidget* window) : window_(window) { install(); }
  FilmRecorder(const FilmRecorder&) = delete;
  FilmRecorder& operator=(const FilmRecorder&) = delete;
  ~FilmRecorder() override { uninstall(); }

  // Films for this long: the transitions that the last action has started, and then the picture at rest.
  void film(int millis, const std::string& caption) {
    // Panels start their transitions when they are painted.
    WindowDriver::settle();
    QImage frame = window_->grab().toImage();
    WindowDriver::settle();
    for (; isRunning() && millis > kFrameMillis; millis -= kFrameMillis) {
      keep(frame, kFrameMillis, caption);
      clock_ += kFrameMillis;
      advance();
      WindowDriver::settle();
      const QImage next = window_->grab().toImage();
      moving_frames_ += next != frame ? 1 : 0;
      frame = next;
    }
    keep(frame, millis, caption);
  }

  int total_millis() const { return total_millis_; }
  // Those that differ from the one before although the run has not moved.
  int moving_frames() const { return moving_frames_; }

 private:
  static constexpr int kFrameMillis = 40;

  qint64 elapsed() const override { return clock_; }
  void start() override {
    clock_ = 0;
    QAnimationDriver::start();
  }

  void keep(const QImage& frame, int millis, const std::string& caption) {
    total_millis_ += millis;
    const QString folder = qEnvironmentVariable("ORRERY_FRAMES");
    if (folder.isEmpty()) return;
    const QString name = QStringLiteral("%1.png").arg(++frames_);
    ASSERT_TRUE(frame.save(folder + u'/' + name));
    std::ofstream(folder.toStdString() + "/frames.tsv", std::ios::app)
        << name.toStdString() << '\t' << millis << '\t' << caption << '\n';
  }

  QWidget* window_;
  qint64 clock_ = 0;  // since the animations last started
  int frames_ = 0;
  int moving_frames_ = 0;
  int total_millis_ = 0;
};

}  // namespace orrery::gui::testing
