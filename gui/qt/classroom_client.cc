#include "gui/qt/classroom_client.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>
#include <unistd.h>

#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScreen>

#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"
#include "platform/sandbox/filesystem_jail.h"
#include "platform/user_directories.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kReportDelayMs = 300;  // units: milliseconds
constexpr int kKeepAfter = 2000;

const QString seat_file_name = u"seat.json"_s;
const QString last_run_file_name = u"last.orrery"_s;  // where no lab is open

QString role_of(const server::Member& member) {
  if (!member.up()) return u"down"_s;
  return member.running().raft.is_leader() ? u"leader"_s : u"follower"_s;
}

QJsonArray members_in(const sim::World& world) {
  QJsonArray out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    const auto term = member.up() ? member.running().raft.term().value() : 0;
    QJsonArray cut;
    for (std::uint32_t to = 1; to <= world.member_count(); ++to) {
      if (world.network().is_cut(server::member_address(no), server::member_address(to)))
        cut << static_cast<int>(to);
    }
    out << QJsonObject{
        {u"is"_s, role_of(member)}, {u"term"_s, static_cast<qint64>(term)}, {u"cut"_s, cut}};
  }
  return out;
}

QJsonArray flags(const std::vector<bool>& all) {
  QJsonArray out;
  for (const bool one : all) out << one;
  return out;
}

std::vector<bool> flags_in(const QJsonValue& value) {
  std::vector<bool> out;
  for (const auto& one : value.toArray()) out.push_back(one.toBool());
  return out;
}

bool is_untouched(const sim::Timeline& run) {
  return run.position() == 0 && run.branches().size() == 1;
}

}  // namespace

std::string seat_in(int argc, char** argv) {
  constexpr std::string_view kOption = "--seat";
  for (int i = 1; i + 1 < argc; ++i) {
    if (kOption == argv[i]) return argv[i + 1];
  }
  return {};
}

Result<void> enclose(const std::string& folder) {
  std::vector<std::string> readable = platform::system_folders();
  readable.push_back(platform::share_folder());
  const std::string cookie = qgetenv("XAUTHORITY").toStdString();
  if (!cookie.empty()) readable.push_back(cookie);
  qputenv("TMPDIR", folder.c_str());  // the only place where it can write
  return platform::stay_within(folder, readable);
}

ClassroomClient::ClassroomClient(MainWindow* window, Session* session, QString folder, int input)
    : QObject(window),
      window_(window),
      session_(session),
      folder_(std::move(folder)),
      owned_(folder_.toStdString()),
      input_(input, QSocketNotifier::Read) {
  soon_.setSingleShot(true);
  later_.setSingleShot(true);
  connect(&soon_, &QTimer::timeout, this, &ClassroomClient::send_status);
  connect(&later_, &QTimer::timeout, this, &ClassroomClient::keep);
  connect(&input_, &QSocketNotifier::activated, this, &ClassroomClient::on_readable);
  connect(session_, &Session::cursor_moved, this, &ClassroomClient::note_change);
  connect(session_, &Session::lab_changed, this, [this] {
    // The student opened something else.
    if (!is_opening_ && is_visiting_) {
      is_visiting_ = false;
      window_->notices().dismiss(Notice::Topic::Visit);
    }
    note_change();
  });
}

void ClassroomClient::begin() {
  const QScreen* screen = QGuiApplication::primaryScreen();
  connect(screen, &QScreen::geometryChanged, this, &ClassroomClient::fill_screen);
  fill_screen();
  window_->activateWindow();
  open_kept();
  send_status();
}

// There is no window manager to maximize the window or give it the focus.
void ClassroomClient::fill_screen() {
  window_->setGeometry(QGuiApplication::primaryScreen()->geometry());
}

void ClassroomClient::note_change() {
  if (!soon_.isActive()) soon_.start(kReportDelayMs);
  if (!later_.isActive()) later_.start(kKeepAfter);
}

// -- what the class hears

QJsonObject ClassroomClient::shown() const {
  const OpenLab& lab = session_->lab();
  QJsonObject out{{u"visits"_s, is_visiting_}};
  if (window_->view() != WindowView::Start) out[u"members"_s] = members_in(session_->world());
  if (!lab.has_points) return out;
  const std::uint32_t waiting = lab.waits_for_answer() ? 1 : 0;
  out[u"lab"_s] = lab.name;
  out[u"number"_s] = lab.number;
  out[u"part"_s] = static_cast<int>(lab.part() + 1);
  out[u"done"_s] = flags(lab.done);
  out[u"stuck"_s] = QString::fromStdString(session_->lab_player().struggle());
  out[u"over"_s] = lab.is_over();
  out[u"wrong"_s] = static_cast<int>(lab.question_count - lab.right - waiting);
  return out;
}

void ClassroomClient::send_status() {
  const QJsonObject now = shown();
  if (now == last_report_) return;
  last_report_ = now;
  const QByteArray line = QJsonDocument(now).toJson(QJsonDocument::Compact) + '\n';
  std::fwrite(line.constData(), 1, static_cast<std::size_t>(line.size()), stdout);
  std::fflush(stdout);
}

// -- what the class says

void ClassroomClient::on_readable() {
  std::array<char, 4096> bytes{};
  const ssize_t count = ::read(static_cast<int>(input_.socket()), bytes.data(), bytes.size());
  if (count <= 0) {
    input_.setEnabled(false);
    keep();
    window_->close();
    return;
  }
  received_.append(bytes.data(), count);
  for (qsizetype end = received_.indexOf('\n'); end >= 0; end = received_.indexOf('\n')) {
    const QString line = QString::fromUtf8(received_.first(end));
    received_.remove(0, end + 1);
    do_line(line);
  }
}

void ClassroomClient::do_line(const QString& line) {
  const QString file = path(line.section(u' ', 1));
  // The teacher's run is saved for a broadcast.
  if (line.startsWith(u"save "_s))
    save(file, session_->files().share().and_then(&course::SharedRun::saved_text));
  if (line.startsWith(u"visit "_s)) visit(file);
}

void ClassroomClient::save(const QString& file, const Result<std::string>& run) {
  const auto saved = run ? platform::write_own_file(file.toStdString(), *run) : fail(run.error());
  if (!saved) window_->notices().complain(saved.error());
}

void ClassroomClient::visit(const QString& file) {
  keep();
  session_->stop();
  if (session_->is_busy()) {
    QTimer::singleShot(kReportDelayMs, this, [this, file] { visit(file); });
    return;
  }
  if (!is_visiting_) own_run_ = session_->switcher().current_run().id;
  is_opening_ = true;
  const bool is_open = window_->open(file);
  is_opening_ = false;
  if (!is_open) return;
  is_visiting_ = true;
  window_->show_view(WindowView::Overview);
  window_->notices().show_notice({.topic = Notice::Topic::Visit,
                                  .message = phrase("This is your teacher's run. Yours is kept."),
                                  .act = phrase("Back to mine"),
                                  .on_act = [this] { end_visit(); }});
  send_status();
}

// An unedited run gives way to the visited one, and is then opened again from its file.
void ClassroomClient::end_visit() {
  const std::vector<OpenRun> runs = session_->switcher().open_runs();
  if (std::ranges::find(runs, own_run_, &OpenRun::id) == runs.end()) return open_kept();
  const RunId visited = session_->switcher().current_run().id;
  is_visiting_ = false;
  session_->switcher().switch_run(own_run_);
  if (visited != own_run_) session_->switcher().close_run(visited);
}

// -- what is found again

void ClassroomClient::keep() {
  if (is_visiting_) return;
  if (session_->is_busy()) return later_.start(kKeepAfter);
  QElapsedTimer taken;
  taken.start();
  session_->lab_player().keep_record();
  const LeftLab lab = session_->left_lab();
  const bool has_run = lab.title.isEmpty() && !is_untouched(session_->timeline());
  if (has_run) save(path(last_run_file_name), session_->files().saved_text());
  const QJsonObject place{{u"lab"_s, lab.title},
                          {u"part"_s, static_cast<int>(lab.part)},
                          {u"told"_s, lab.had_started},
                          {u"acted"_s, lab.has_acted},
                          {u"done"_s, flags(lab.done)},
                          {u"run"_s, has_run},
                          {u"view"_s, static_cast<int>(window_->view())}};
  (void)platform::write_own_file(path(seat_file_name).toStdString(),
                                 QJsonDocument(place).toJson().toStdString());
  // A long run is saved less often.
  later_.setInterval(std::max(kKeepAfter, static_cast<int>(20 * taken.elapsed())));
}

void ClassroomClient::open_kept() {
  is_visiting_ = false;
  const std::string bytes = platform::read_file(path(seat_file_name).toStdString()).value_or("");
  const QJsonObject place = QJsonDocument::fromJson(QByteArray::fromStdString(bytes)).object();
  const LeftLab lab{.title = place[u"lab"_s].toString(),
                    .part = static_cast<std::size_t>(std::max(0, place[u"part"_s].toInt())),
                    .had_started = place[u"told"_s].toBool(),
                    .has_acted = place[u"acted"_s].toBool(),
                    .done = flags_in(place[u"done"_s])};
  Result<void> opened;
  if (!lab.title.isEmpty()) opened = session_->return_to(lab);
  if (place[u"run"_s].toBool()) opened = session_->open(path(last_run_file_name), Stepping::Reader);
  const int view = place[u"view"_s].toInt();
  const bool is_view = view >= 0 && view < static_cast<int>(kViewNames.size());
  if (is_view) window_->show_view(static_cast<WindowView>(view));
  if (!opened) window_->notices().complain(opened.error());
}

}  // namespace orrery::gui
