// Sends random keys, clicks, drags and scrolls to the window, which must not crash, hang, grow or cause Qt warnings. It
// sends 4,000 events, or 500,000 with ORRERY_LONG. ORRERY_SEED sets the seed, and ORRERY_TELL prints each event.
//   ideas:   each event schedules the next, so that events continue during a dialog or a long command, and no other
//            event comes between a press and its release. Files go to a temporary folder, and no socket leaves this
//            program.
#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <deque>
#include <fstream>
#include <functional>
#include <iostream>
#include <set>
#include <string>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <QDesktopServices>
#include <QDir>
#include <QFileDialog>
#include <QMenuBar>
#include <QPointer>
#include <QSettings>
#include <QTemporaryDir>
#include <QTimer>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/window/main_window.h"
#include "script/console/syntax/command_table.h"
#include "tests/base/random_numbers.h"
#include "tests/gui/application.h"

// Replaces socket() in the whole program, so that no input can make the API server open a port.
extern "C" int socket(int domain, int type, int protocol) noexcept {
  if (domain == AF_INET || domain == AF_INET6) {
    errno = EACCES;
    return -1;
  }
  return static_cast<int>(syscall(SYS_socket, domain, type, protocol));
}

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr std::size_t kEventsOfARound = 2'000;
constexpr std::size_t kRounds = 2;
constexpr std::size_t kManyRounds = 250;

// How long the window may be deaf: what the processor did for it, since others want the machine too. Without
// optimisation a hang is told from work. units: milliseconds
constexpr double kLongestSilence = 5000;  // units: milliseconds; longer = it hangs

QStringList& complaints() {
  static QStringList messages;
  return messages;
}

void note(QtMsgType /*type*/, const QMessageLogContext& /*context*/, const QString& message) {
  // No browser is opened here: see no_browser.
  const bool is_page = message.contains(u"No such method QObject::open(QUrl)"_s);
  if (is_page || testing::is_of_platform(message) || complaints().contains(message)) return;
  complaints().append(message);
}

// units: MiB
std::size_t memory_held() {
  std::size_t all = 0;
  std::size_t resident = 0;
  std::ifstream("/proc/self/statm") >> all >> resident;
  return resident * static_cast<std::size_t>(sysconf(_SC_PAGESIZE)) / (std::size_t{1024} * 1024);
}

// units: milliseconds
double work_done() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return static_cast<double>(used.tv_sec) * 1e3 + static_cast<double>(used.tv_nsec) / 1e6;
}

std::uint64_t setting(const char* name, std::uint64_t default_value) {
  const char* value = std::getenv(name);
  return value == nullptr ? default_value : std::strtoull(value, nullptr, 10);
}

class AnyEvents {
 public:
  AnyEvents(std::uint64_t seed, std::size_t count, const QString& folder)
      : random_(seed), left_(count), folder_(folder) {
    window_.resize(1280, 800);
    // The program turns these two on when it starts.
    window_.set_motion(Motion::Moves);
    session_.trace_in_slices();
    window_.show();
    window_.activateWindow();
    for (const script::CommandRow& row : script::command_table()) {
      lines_.append(q(row.example).section(u'\n', 0, 0));
    }
  }

  void run() {
    worked_ = work_done();
    plan_next();
    loop_.exec();
  }

  double longest_silence() const { return longest_; }
  // The views that got an event.
  const auto& seen() const { return seen_; }
  const std::string& longest_after() const { return longest_after_; }

 private:
  struct InputEvent {
    std::string name;
    std::function<void()> act;
  };

  std::uint64_t any(std::uint64_t below) { return random_(below); }
  int any_of(int below) {
    return static_cast<int>(any(static_cast<std::uint64_t>(std::max(1, below))));
  }
  template <class Many>
  auto one_of(const Many& many) {
    return many[static_cast<decltype(many.size())>(any(static_cast<std::uint64_t>(many.size())))];
  }

  void plan_next() {
    QTimer::singleShot(0, &loop_, [this] { go_on(); });
  }

  // The next one is planned first: this one may open something that waits.
  void go_on() {
    const double now = work_done();
    if (now - worked_ > longest_) {
      longest_ = now - worked_;
      longest_after_ = last_;
    }
    seen_.insert(window_.view());
    if (left_ == 0) return finish();
    --left_;
    plan_next();
    if (!window_.isVisible()) window_.show();
    if (operations_.empty()) think_of_something();
    if (!operations_.empty()) {
      const InputEvent operation = std::move(operations_.front());
      operations_.pop_front();
      last_ = operation.name;
      if (tells_) std::cerr << left_ << " " << operation.name << '\n';
      worked_ = work_done();
      operation.act();
    }
  }

  // A menu or a dialog may run an event loop of its own, which has to end first.
  void finish() {
    while (QWidget* open = waiting()) open->close();
    loop_.quit();
  }

  static QWidget* waiting() {
    QWidget* popup = QApplication::activePopupWidget();
    return popup != nullptr ? popup : QApplication::activeModalWidget();
  }

  QWidget* top() {
    QWidget* above = waiting();
    return above != nullptr ? above : &window_;
  }

  void think_of_something() {
    QWidget* above = waiting();
    if (auto* files = qobject_cast<QFileDialog*>(above)) return choose_a_file(*files);
    if (above != nullptr && any(6) == 0) return press(Qt::Key_Escape, Qt::NoModifier);
    const std::uint64_t kind = any(100);
    if (kind < 40) {
      press_something();
    } else if (kind < 45) {
      type_a_line();
    } else if (kind < 48) {
      open_a_menu();
    } else if (kind < 50) {
      resize();
    } else if (kind < 53) {
      change_the_view();
    } else {
      use_the_mouse();
    }
  }

  // Chooses a file in the temporary folder instead of typing random text into the dialog.
  void choose_a_file(QFileDialog& dialog) {
    const QString file = one_of(QStringList{u"any.orrery"_s, u"any.crank"_s, u"any.png"_s});
    const bool takes = any(2) == 0;
    operations_.push_back({"a file is chosen", [this, file, takes, asks = QPointer(&dialog)] {
                             if (asks == nullptr) return;
                             asks->setDirectory(folder_);
                             asks->selectFile(file);
                             takes ? static_cast<QDialog*>(asks)->accept() : asks->reject();
                           }});
  }

  // -- keys

  void press(Qt::Key key, Qt::KeyboardModifiers modifiers) {
    const std::string name = QKeySequence(QKeyCombination(modifiers, key)).toString().toStdString();
    const auto send = [this, key, modifiers](QTest::KeyAction action) {
      QWidget* above = waiting();
      QWidget* focus = QApplication::focusWidget();
      if (focus == nullptr || (above != nullptr && !above->isAncestorOf(focus))) focus = top();
      // A path would lead out of the folder.
      const bool is_text = qobject_cast<QLineEdit*>(focus) != nullptr;
      if (is_text && key == Qt::Key_Slash) return;
      QTest::keyEvent(action, focus, key, modifiers);
    };
    operations_.push_back({"press " + name, [send] { send(QTest::Press); }});
    operations_.push_back({"release " + name, [send] { send(QTest::Release); }});
  }

  void press_something() {
    constexpr std::array kOthers{
        Qt::Key_Left,        Qt::Key_Right,        Qt::Key_Up,       Qt::Key_Down,
        Qt::Key_Return,      Qt::Key_Space,        Qt::Key_Escape,   Qt::Key_Tab,
        Qt::Key_Home,        Qt::Key_End,          Qt::Key_F1,       Qt::Key_F5,
        Qt::Key_F6,          Qt::Key_F10,          Qt::Key_F11,      Qt::Key_F4,
        Qt::Key_Slash,       Qt::Key_PageUp,       Qt::Key_PageDown, Qt::Key_Delete,
        Qt::Key_Question,    Qt::Key_Equal,        Qt::Key_Minus,    Qt::Key_Plus,
        Qt::Key_BracketLeft, Qt::Key_BracketRight, Qt::Key_Backspace};
    constexpr std::array kModifiers{Qt::NoModifier,  Qt::NoModifier,     Qt::NoModifier,
                                    Qt::NoModifier,  Qt::NoModifier,     Qt::ShiftModifier,
                                    Qt::AltModifier, Qt::ControlModifier};
    const std::uint64_t which = any(36 + 2 * kOthers.size());
    int key = 0;
    if (which < 26) {
      key = Qt::Key_A + static_cast<int>(which);
    } else if (which < 36) {
      key = Qt::Key_0 + static_cast<int>(which - 26);
    } else {
      key = kOthers.at((which - 36) / 2);
    }
    press(static_cast<Qt::Key>(key), one_of(kModifiers));
  }

  void change_the_view() {
    const int layout = any_of(static_cast<int>(layouts().size()) + 1);
    press(layout == 0 ? Qt::Key_Home : static_cast<Qt::Key>(Qt::Key_0 + layout),
          Qt::ControlModifier);
  }

  // Into whatever takes text; where nothing does, the console is asked for.
  void type_a_line() {
    if (qobject_cast<QLineEdit*>(QApplication::focusWidget()) == nullptr) {
      return press(Qt::Key_G, Qt::ControlModifier);
    }
    const QString line = one_of(lines_);
    operations_.push_back({"type " + line.toStdString(), [line] {
                             auto* text = qobject_cast<QLineEdit*>(QApplication::focusWidget());
                             if (text == nullptr) return;
                             text->selectAll();
                             QTest::keyClicks(text, line);
                           }});
    press(Qt::Key_Return, Qt::NoModifier);
  }

  // -- the mouse

  void send_mouse(QEvent::Type type, QWindow* to, QPoint place, Qt::MouseButton button,
                  Qt::MouseButtons held) {
    if (to == nullptr || !to->isVisible()) return;
    const QWidget* modal = QApplication::activeModalWidget();
    const bool is_blocked = QApplication::activePopupWidget() == nullptr && modal != nullptr &&
                            modal->windowHandle() != to;
    if (is_blocked) return;
    QMouseEvent event(type, QPointF(place), QPointF(to->mapToGlobal(place)), button, held,
                      Qt::NoModifier);
    QCoreApplication::sendEvent(to, &event);
  }

  void mouse(const char* what, QEvent::Type type, QPoint place, Qt::MouseButton button) {
    const std::string where = " " + std::to_string(place.x()) + "," + std::to_string(place.y());
    const bool holds = type != QEvent::MouseButtonRelease && button != Qt::NoButton;
    const bool moves = type == QEvent::MouseMove;
    operations_.push_back({what + where, [this, type, place, button, holds, moves,
                                          to = QPointer(top()->windowHandle())] {
                             send_mouse(type, to, place, moves ? Qt::NoButton : button,
                                        holds ? button : Qt::NoButton);
                           }});
  }

  // Anywhere, or in the middle of something.
  QPoint any_place() {
    QWidget* on = top();
    if (any(2) == 0) {
      const QList<QWidget*> all = on->findChildren<QWidget*>();
      const QWidget* one = all.isEmpty() ? nullptr : one_of(all);
      if (one != nullptr && one->isVisible() && one->window() == on) {
        return one->mapTo(on, one->rect().center());
      }
    }
    return {any_of(on->width()), any_of(on->height())};
  }

  void click(QPoint place, Qt::MouseButton button) {
    mouse("move to", QEvent::MouseMove, place, Qt::NoButton);
    mouse("press at", QEvent::MouseButtonPress, place, button);
    mouse("release at", QEvent::MouseButtonRelease, place, button);
  }

  void use_the_mouse() {
    const QPoint place = any_place();
    switch (any(10)) {
      case 0:
        click(place, Qt::LeftButton);
        mouse("press twice at", QEvent::MouseButtonDblClick, place, Qt::LeftButton);
        return mouse("release at", QEvent::MouseButtonRelease, place, Qt::LeftButton);
      case 1: return click(place, Qt::RightButton);
      case 2: return roll(place);
      case 3: {
        const QPoint end = any_place();
        mouse("press at", QEvent::MouseButtonPress, place, Qt::LeftButton);
        mouse("drag to", QEvent::MouseMove, (place + end) / 2, Qt::LeftButton);
        mouse("drag to", QEvent::MouseMove, end, Qt::LeftButton);
        return mouse("release at", QEvent::MouseButtonRelease, end, Qt::LeftButton);
      }
      case 4: return mouse("move to", QEvent::MouseMove, place, Qt::NoButton);
      default: return click(place, Qt::LeftButton);
    }
  }

  void roll(QPoint place) {
    const QPoint by(0, any(2) == 0 ? 120 : -120);
    const Qt::KeyboardModifiers held = any(4) == 0 ? Qt::ControlModifier : Qt::NoModifier;
    operations_.push_back({"roll", [place, by, held, to = QPointer(top()->windowHandle())] {
                             if (to == nullptr || !to->isVisible()) return;
                             QWheelEvent event(QPointF(place), QPointF(to->mapToGlobal(place)),
                                               QPoint(), by, Qt::NoButton, held, Qt::NoScrollPhase,
                                               false);
                             QCoreApplication::sendEvent(to, &event);
                           }});
  }

  void open_a_menu() {
    const QMenuBar* bar = window_.menuBar();
    if (waiting() != nullptr || !bar->isVisible()) return;
    const QPoint place = bar->actionGeometry(one_of(bar->actions())).center();
    click(bar->mapTo(&window_, place), Qt::LeftButton);
  }

  void resize() {
    constexpr std::array kSizes{QSize(1024, 700), QSize(1280, 800), QSize(1920, 1080),
                                QSize(640, 480)};
    const QSize size = one_of(kSizes);
    operations_.push_back({"resize", [this, size] { window_.resize(size); }});
  }

  Session session_;
  MainWindow window_{&session_, Theme()};
  QEventLoop loop_;
  RandomNumbers random_;
  std::size_t left_;
  QString folder_;
  QStringList lines_;
  std::deque<InputEvent> operations_;
  std::set<WindowView> seen_;
  double worked_ = 0;
  double longest_ = 0;
  std::string last_;
  std::string longest_after_;
  bool tells_ = std::getenv("ORRERY_TELL") != nullptr;
};

TEST(AnyEvents, RandomInputEventsCauseNoCrashHangOrQtWarning) {
  testing::application();
  QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
  QApplication::setQuitOnLastWindowClosed(false);
  // Any file that a stray Enter saves goes here.
  const QTemporaryDir folder;
  ASSERT_TRUE(QDir::setCurrent(folder.path()));
  QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
  // Who is asked to open a page can't, and Qt complains of it.
  QObject no_browser;
  for (const char* scheme : {"http", "https", "file", "mailto"}) {
    QDesktopServices::setUrlHandler(q(scheme), &no_browser, "open");
  }
  qInstallMessageHandler(note);

  const std::size_t rounds = std::getenv("ORRERY_LONG") == nullptr ? kRounds : kManyRounds;
  const std::uint64_t seed = setting("ORRERY_SEED", 1);
  std::set<WindowView> seen;
  std::size_t half = 0;
  for (std::size_t round = 0; round < rounds; ++round) {
    SCOPED_TRACE("ORRERY_SEED=" + std::to_string(seed + round));
    std::cout << "ORRERY_SEED=" << seed + round << std::flush;
    AnyEvents events(seed + round, kEventsOfARound, folder.path());
    events.run();
    std::cout << ": deaf for at most " << static_cast<int>(events.longest_silence())
              << " ms, after " << events.longest_after() << "; " << memory_held() << " MiB" << '\n'
              << std::flush;
    EXPECT_LT(events.longest_silence(), kLongestSilence) << events.longest_after();
    EXPECT_TRUE(complaints().isEmpty()) << complaints().join(u'\n').left(2000).toStdString();
    complaints().clear();
    seen.insert(events.seen().begin(), events.seen().end());
    if (round == rounds / 2) half = memory_held();
  }
  for (const WindowView view : {WindowView::Start, WindowView::Overview, WindowView::Storage,
                                WindowView::Debugger, WindowView::Lecture}) {
    EXPECT_TRUE(seen.contains(view)) << kViewNames.at(static_cast<std::size_t>(view));
  }
  EXPECT_TRUE(rounds != kManyRounds || memory_held() < half * 5 / 4);
  ASSERT_TRUE(QDir::setCurrent(QDir::rootPath()));
}

}  // namespace
}  // namespace orrery::gui
