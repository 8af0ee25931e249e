#include "gui/qt/command_line.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <unistd.h>

#include <QApplication>
#include <QBuffer>
#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>
#include <QFontDatabase>
#include <QIcon>
#include <QImageReader>
#include <QScreen>
#include <QTextStream>
#include <QTimer>

#include "base/allocator.h"
#include "base/orrery_version.h"
#include "compat/bug_lookup.h"
#include "course/bug_catalog/museum_scripts.h"
#include "gui/qt/classroom_client.h"
#include "gui/qt/last_scenario.h"
#include "gui/qt/paint/image_file.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/render.h"
#include "platform/disk_quota.h"
#include "platform/files.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/user_directories.h"
#include "script/runs/changed_core.h"
#include "window_icon.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kUsageError = 2;

int complain(const QString& message) {
  QTextStream(stderr) << "orrery-gui: " << message << "\n";
  return kUsageError;
}

void add_options(QCommandLineParser& parser) {
  parser.setApplicationDescription(phrase("The visual debugger of Orrery."));
  parser.addHelpOption();
  parser.addVersionOption();
  parser.addPositionalArgument(
      u"path"_s,
      phrase("a lab's name, number or folder, a bug's name or etcd issue number, a *.crank or "
             "*.orrery file, a snapshot, a history of "
             "clients' operations, a report of etcd's robustness tests, or the data directories of "
             "one cluster's members"),
      u"[PATH...]"_s);
  parser.addOptions({
      {u"render"_s, phrase("write a picture (*.png, *.svg) and exit"), u"OUT.png"_s},
      {u"pictures"_s,
       phrase("write a picture of each text, question and task of the lab, and exit"), u"FOLDER"_s},
      {u"real-data"_s, phrase("keep a real cluster's keys, values and names in the picture")},
      {u"force"_s, phrase("with --pictures, replace the pictures that the folder has")},
      {u"scenario"_s, phrase("the lab (name, number or folder) or script to play"), u"FILE"_s},
      {u"at"_s, phrase("the step to show"), u"STEP"_s},
      {u"part"_s, phrase("start the lab at part N; with --render, draw the end of part N"), u"N"_s},
      {u"panel"_s, phrase("draw only this panel instead of the whole window"), u"NAME"_s},
      {u"view"_s,
       phrase("the layout or page to show: overview, debugger, requests, storage, source, lecture, "
              "start, result or symptoms"),
       u"VIEW"_s},
      {u"size"_s, phrase("window size in pixels"), u"WxH"_s, u"1280x800"_s},
      {u"theme"_s, phrase("light or dark"), u"THEME"_s, u"light"_s},
      {{u"text"_s, u"scale"_s}, phrase("text size in percent, 80 to 200"), u"PERCENT"_s, u"100"_s},
      {u"select"_s, phrase("the member to select"), u"MEMBER"_s},
      {u"why"_s, phrase("with --render, open Why? and show this link of its answer; 0 for none"),
       u"LINK"_s},
      {u"seat"_s,
       phrase("run as a student's window for `orrery classroom`; the student can use only this "
              "folder"),
       u"FOLDER"_s},
      {u"disk-quota"_s, phrase("disk quota of the --seat folder"), u"MB"_s, u"100"_s},
  });
}

// Returns an error message, or an empty string on success.
QString read_view(const QCommandLineParser& parser, RenderOrder& order) {
  const std::string view = parser.value(u"view"_s).toStdString();
  const auto page = std::ranges::find(kViewNames, view);
  if (page != kViewNames.end()) {
    order.view = static_cast<WindowView>(page - kViewNames.begin());
  } else if (parser.isSet(u"view"_s)) {
    return phrase(
        "--view: expected overview, debugger, requests, storage, source, lecture, start, result or "
        "symptoms");
  }
  return {};
}

// Returns an error message, or an empty string on success.
QString read_look(const QCommandLineParser& parser, RenderOrder& order) {
  const QString theme = parser.value(u"theme"_s);
  if (theme != u"light"_s && theme != u"dark"_s) return phrase("--theme: expected light or dark");
  order.mode = theme == u"dark"_s ? Theme::Mode::Dark : Theme::Mode::Light;
  bool fine = true;
  bool one = true;
  order.scale = parser.value(u"text"_s).toInt(&fine);
  if (!fine || order.scale < 80 || order.scale > 200) {
    return phrase("--text: expected a percentage from 80 to 200");
  }
  const QStringList size = parser.value(u"size"_s).split(QLatin1Char('x'));
  order.size = size.size() == 2 ? QSize(size[0].toInt(&fine), size[1].toInt(&one)) : QSize();
  if (!fine || !one || order.size.isEmpty()) {
    return phrase("--size: expected WIDTHxHEIGHT, such as 1280x800");
  }
  return read_view(parser, order);
}

QString read_order(const QCommandLineParser& parser, RenderOrder& order) {
  order.out = parser.value(u"render"_s);
  order.scenario = parser.value(u"scenario"_s);
  if (order.scenario.isEmpty()) order.scenario = parser.positionalArguments().join(u'\n');
  order.shared =
      parser.isSet(u"real-data"_s) ? course::SharedData::All : course::SharedData::Simulated;
  order.panel = parser.value(u"panel"_s);
  order.select = parser.value(u"select"_s);
  bool fine = true;
  if (parser.isSet(u"at"_s)) order.at = parser.value(u"at"_s).toULongLong(&fine);
  if (!fine) return phrase("--at: expected a step number");
  if (parser.isSet(u"part"_s)) order.stop = parser.value(u"part"_s).toULongLong(&fine);
  if (!fine) return phrase("--part: expected a number");
  if (parser.isSet(u"why"_s)) order.why = parser.value(u"why"_s).toULongLong(&fine);
  if (!fine) return phrase("--why: expected the number of a link, or 0");
  return read_look(parser, order);
}

Result<std::string> rendered_file(const RenderOrder& order) {
  if (order.out.endsWith(u".svg"_s, Qt::CaseInsensitive))
    return render_drawing(order).transform([](const QByteArray& svg) { return svg.toStdString(); });
  return render(order).and_then([&](const QImage& image) { return image_file(image, order.out); });
}

// The ending selects the format, so any that is known fits.
int render_to_file(const RenderOrder& order) {
  const std::string ending = "." + QFileInfo(order.out).suffix().toStdString();
  const auto output = check_picture_name(order.out).and_then(
      [&] { return platform::OutputFile::named(order.out.toStdString(), ending); });
  if (!output) return complain(q(output.error().detail));
  const auto written =
      rendered_file(order).and_then([&](const std::string& bytes) { return output->write(bytes); });
  return written ? 0 : complain(q(written.error().detail));
}

int render_lab(const QCommandLineParser& parser, const RenderOrder& order) {
  const QString folder = parser.value(u"pictures"_s);
  const auto count =
      platform::OutputFolder::named(folder.toStdString(), {.is_given = parser.isSet(u"force"_s)})
          .and_then([&](const auto& output) { return render_parts(order, output); });
  if (!count) return complain(q(count.error().detail));
  QTextStream(stdout) << phrase("Wrote %1 pictures of %2 to %3\n")
                             .arg(*count)
                             .arg(order.scenario, QDir(folder).absolutePath());
  return 0;
}

// Sandboxes the process (no sockets, no child processes) and puts a quota on its folder.
int open_classroom_client(const QCommandLineParser& parser) {
  bool fine = true;
  const std::uint64_t quota_mb = parser.value(u"disk-quota"_s).toULongLong(&fine);
  if (!fine || quota_mb == 0)
    return complain(phrase("--disk-quota: expected a number of megabytes"));
  const QString folder = parser.value(u"seat"_s);
  platform::set_disk_quota(folder.toStdString(), quota_mb * 1'000'000);
  if (!platform::stand_alone()) return complain(q(platform::why_not_sandboxed()));
  Session session;
  const Theme theme(Theme::Mode::Light);
  apply_theme(theme);
  MainWindow window(&session, theme);
  window.remember_settings();
  window.set_motion(Motion::Moves);
  ClassroomClient seat(&window, &session, folder, STDIN_FILENO);
  window.show();
  seat.begin();
  return QApplication::exec();
}

// Command-line options override saved settings.
void override_saved_settings(MainWindow& window, const QCommandLineParser& parser,
                             const RenderOrder& order) {
  if (parser.isSet(u"size"_s)) window.resize(order.size);
  if (parser.isSet(u"theme"_s)) window.appearance().choose_mode(order.mode);
  if (parser.isSet(u"text"_s)) window.appearance().set_text_percent(order.scale);
}

// Null unless the word is a bug's issue or its whole name. A file of that name comes first.
const server::BugRow* bug_named_by(const std::string& word) {
  const auto bugs = server::find_bugs(word);
  if (!bugs || platform::file_exists(word) || platform::folder_exists(word)) return nullptr;
  const server::BugRow* first = bugs->front();
  return bug_catalog::is_issue_reference(word) || first->name == word ? first : nullptr;
}

// Opening processes events, so a file that takes long shows its progress in the window.
void show_if_opening_is_slow(MainWindow& window) {
  constexpr std::chrono::milliseconds kLongestWaitForWindow(300);
  QTimer::singleShot(kLongestWaitForWindow, &window, [&window] {
    if (window.isHidden()) window.show();
  });
}

int open_window(const QCommandLineParser& parser, const RenderOrder& order) {
  Session session;
  const Theme theme(order.mode, order.scale);
  apply_theme(theme);
  MainWindow window(&session, theme);
  window.resize(first_window_size(QGuiApplication::primaryScreen()->availableSize()));
  window.suit_screen(parser.isSet(u"size"_s) ? order.size
                                             : QGuiApplication::primaryScreen()->availableSize());
  window.remember_settings();
  override_saved_settings(window, parser, order);
  window.set_motion(Motion::Moves);
  show_if_opening_is_slow(window);
  QStringList given = parser.positionalArguments();
  if (given.isEmpty() && !order.scenario.isEmpty()) given << order.scenario;
  const std::string word = given.size() == 1 ? given.front().toStdString() : "";
  if (const server::BugRow* bug = parser.optionNames().isEmpty() ? bug_named_by(word) : nullptr) {
    window.opener().open_bug(bug_catalog::entry_of(*bug));
  } else {
    // A path on the command line that cannot be opened is a fatal error.
    if (!given.isEmpty() && !window.open(given)) return complain(window.notices().text());
    if (bug_catalog::is_issue_reference(word) && !order.stop) session.files().play_to_harm();
  }
  // labs/start names its build folder.
  if (const QString build = qEnvironmentVariable("ORRERY_LAST_SCENARIO"); !build.isEmpty())
    keep_last_scenario(window, session, build, script::is_core_changed());
  const QString home = q(platform::data_home());
  if (!home.isEmpty()) window.runs().autosave_in(home + u"/orrery/open"_s);
  if (order.stop && *order.stop > 0) session.lab_player().begin_part(*order.stop - 1);
  if (order.view) window.show_view(*order.view);
  window.runs().ask_before_losing();
  window.show();
  // A lab opens its own layout once it is visible, and an explicit option overrides that.
  QCoreApplication::sendPostedEvents();
  if (order.view && window.view() != *order.view) window.show_view(*order.view);
  return QApplication::exec();
}

// Silences Qt's warnings while rendering.
void say_nothing(QtMsgType, const QMessageLogContext&, const QString&) {}

int complain_of_no_display(const QString& why) {
  return complain(phrase("there is no display (%1); use --render OUT.png to write a picture of the "
                         "window, or run `orrery console`, which needs no display")
                      .arg(why));
}

// Replaces Qt's long message and abort with one line when the display does not answer.
void say_what_matters(QtMsgType type, const QMessageLogContext&, const QString& message) {
  if (type == QtFatalMsg) {
    std::_Exit(complain_of_no_display(phrase("no display server responds at ") +
                                      qEnvironmentVariable("DISPLAY", u"WAYLAND_DISPLAY"_s)));
  }
  const bool is_before_that = QCoreApplication::startingUp();
  if (!is_before_that) QTextStream(stderr) << message << "\n";
}

bool wants_no_screen(int argc, char** argv) {
  for (int i = 1; i < argc; ++i) {
    const QByteArrayView word(argv[i]);
    if (word.startsWith("--render") || word.startsWith("--pictures")) return true;
    if (word.startsWith("--help") || word == QByteArrayView("-h")) return true;
    if (word.startsWith("--version") || word == QByteArrayView("-v")) return true;
  }
  return false;
}

// The bundle carries the debugger's fonts, because the system may have none. The user's fonts stay available.
void load_bundled_fonts() {
  const QDir folder(q(platform::share_folder() + "/fonts"));
  for (const QFileInfo& font : folder.entryInfoList({u"*.otf"_s, u"*.ttf"_s})) {
    QFontDatabase::addApplicationFont(font.filePath());
  }
}

bool has_screen() {
  return qEnvironmentVariableIsSet("DISPLAY") || qEnvironmentVariableIsSet("WAYLAND_DISPLAY");
}

QIcon window_icon() {
  QBuffer svg;
  svg.setData(kWindowIcon);
  QImageReader reader(&svg, "svg");
  reader.setScaledSize({128, 128});
  return QPixmap::fromImage(reader.read());
}

}  // namespace

int run_command_line(int argc, char** argv) {
  ask_for_large_pages();
  say_when_memory_ends();
  const bool platform_chosen = qEnvironmentVariableIsSet("QT_QPA_PLATFORM");
  if (wants_no_screen(argc, argv)) {
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qInstallMessageHandler(say_nothing);
  } else if (!platform_chosen && !has_screen()) {
    return complain_of_no_display(phrase("DISPLAY is not set"));
  } else {
    qInstallMessageHandler(say_what_matters);
  }
  if (const std::string seat = seat_in(argc, argv); !seat.empty()) {
    if (const auto kept = enclose(seat); !kept) return complain(q(kept.error().detail));
  }
  QApplication app(argc, argv);
  load_bundled_fonts();
  QCoreApplication::setApplicationName(QStringLiteral("orrery-gui"));
  // Wayland finds the icon by the desktop file, and X11 takes it from the window.
  QGuiApplication::setDesktopFileName(QStringLiteral("orrery"));
  QGuiApplication::setWindowIcon(window_icon());
  QCoreApplication::setApplicationVersion(q(orrery::release()));
  QCommandLineParser parser;
  add_options(parser);
  if (!parser.parse(QCoreApplication::arguments())) {
    const QStringList unknown = parser.unknownOptionNames();
    if (unknown.contains(u"layout"_s)) return complain(phrase("`--layout` is now `--view`"));
    if (unknown.contains(u"room"_s)) return complain(phrase("`--room` is now `--disk-quota`"));
  }
  parser.process(app);
  const bool wants_pictures = parser.isSet(u"pictures"_s);
  if (!wants_pictures && parser.isSet(u"seat"_s)) return open_classroom_client(parser);
  RenderOrder order;
  if (const QString error = read_order(parser, order); !error.isEmpty()) return complain(error);
  if (wants_pictures) return render_lab(parser, order);
  return parser.isSet(u"render"_s) ? render_to_file(order) : open_window(parser, order);
}

}  // namespace orrery::gui
