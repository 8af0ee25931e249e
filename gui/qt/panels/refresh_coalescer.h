// RefreshCoalescer refreshes a widget at most once per event loop iteration, and only while it is visible. Signals
// and palette or font changes only mark it dirty, and a hidden panel refreshes when it is shown. During a long
// command, the widget keeps showing the moment before it.
#pragma once

#include <functional>
#include <initializer_list>

#include <QObject>

class QWidget;

namespace orrery::gui {

class Session;

class RefreshCoalescer : public QObject {
 public:
  // The widget owns this object. Each of the given session signals marks it dirty.
  RefreshCoalescer(QWidget* widget, const Session* session,
                   std::initializer_list<void (Session::*)()> changes,
                   std::function<void()> refresh);

  void mark();

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void run();

  QWidget* widget_;
  const Session* session_;
  std::function<void()> refresh_;
  bool due_ = true;
  bool posted_ = false;
};

}  // namespace orrery::gui
