#include "gui/qt/code_editor/code_card.h"

#include <utility>

#include <QApplication>
#include <QClipboard>
#include <QDesktopServices>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include "gui/qt/code_editor/code_editor.h"
#include "gui/qt/controls/code_label.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/user_directories.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

QStringList files_to_write(const QString& lab_folder) {
  return QDir(lab_folder + u"/hand-out"_s).entryList({u"*.cc"_s}, QDir::Files, QDir::Name);
}

CodeCard::CodeCard(const Theme* theme, QString lab_folder, const QString& name, QWidget* parent)
    : BackgroundWidget(theme, kBoard, parent),
      lab_(std::move(lab_folder)),
      name_(name),
      program_(QCoreApplication::applicationDirPath() + u"/orrery"_s),
      title_(new WrappedLabel(theme, Face::Name, Color::Text, this,
                              phrase("Write a function: %1").arg(name))),
      points_(new Label(theme, Face::Name, Color::Text, this)),
      place_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      state_(new WrappedLabel(theme, Face::Body, Color::Muted, this)),
      lost_(new_column(nullptr, 6)),
      open_(new Button(theme, Button::Kind::Plain, Icon::Folder, phrase("Open in your editor"),
                       this)),
      edit_(new Button(theme, Button::Kind::Primary, Icon::None, phrase("Write it here"), this)),
      check_(new Button(theme, Button::Kind::Plain, Icon::Check, phrase("Check it"), this)) {
  auto* column = new_column(this, 8, {24, 16, 24, 16});
  auto* head = new QHBoxLayout;
  head->addWidget(title_, 1);
  head->addWidget(points_, 0, Qt::AlignTop);
  column->addLayout(head);
  for (Label* one : {place_, state_}) {
    one->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(one);
  }
  state_->setText(
      phrase("The file describes what the function must do. Your version runs in a simulated "
             "cluster, in place "
             "of Orrery's own."));
  column->addLayout(lost_);
  auto* ways = new Flow(nullptr, 12, 8);
  add_all(ways, {edit_, open_, check_});
  column->addLayout(ways);
  place_->hide();
  connect(edit_, &QAbstractButton::clicked, this, &CodeCard::edit);
  connect(open_, &QAbstractButton::clicked, this, [this] {
    if (file().isEmpty()) return;
    // Fall back to the built-in editor if the desktop has none.
    if (!QDesktopServices::openUrl(QUrl::fromLocalFile(file()))) edit();
  });
  connect(check_, &QAbstractButton::clicked, this, &CodeCard::check);
  connect(&process_, &QProcess::finished, this, &CodeCard::on_end);
  connect(&process_, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
    if (error != QProcess::FailedToStart) return;
    check_->set_label(Icon::Check, phrase("Check it"));
    state_->setText(
        phrase("The program that checks your function (%1) can't be started.").arg(program_));
  });
}

// Closing does not wait for grading to finish.
CodeCard::~CodeCard() {
  process_.disconnect();
  if (!is_checking()) return;
  process_.kill();
  process_.waitForFinished(1'000);
}

QString CodeCard::file() {
  const QString home = q(platform::data_home());
  const QString lab = lab_.section(u'/', -1);
  const QString folder = home.isEmpty() ? QString() : home + u"/orrery/code/"_s + lab;
  const QString file = folder + u'/' + name_;
  const auto copy_starter = [&](const std::string& code) {
    return platform::write_own_file(file.toStdString(), code);
  };
  const bool is_there = !folder.isEmpty() &&
                        (QFile::exists(file) ||
                         platform::read_file(QString(lab_ + u"/hand-out/"_s + name_).toStdString())
                             .and_then(copy_starter));
  if (!is_there) {
    state_->setText(phrase("Your file can't be saved: HOME is not a writable directory."));
    return {};
  }
  QFile::setPermissions(file, QFile::permissions(file) | QFile::WriteOwner);
  place_->setText(file);
  place_->show();
  return file;
}

void CodeCard::edit() {
  const QString written = file();
  if (written.isEmpty()) return;
  const QString text = q(platform::read_file(lab_.toStdString() + "/lab.md").value_or(""));
  auto* editor = new CodeEditor(theme_, written, code_task_of(text), window());
  editor->setAttribute(Qt::WA_DeleteOnClose);
  connect(editor, &CodeEditor::check_requested, this, [this] {
    if (!is_checking()) check();
  });
  editor->open();
}

// The same button ends it.
void CodeCard::check() {
  if (is_checking()) return process_.kill();
  const QString written = file();
  if (written.isEmpty()) return;
  clear_reasons();
  points_->setText({});
  state_->setText(phrase("Compiling and running. This takes a few seconds."));
  check_->set_label(Icon::Pause, phrase("Stop"));
  process_.start(program_, {u"grade"_s, lab_, written, u"--json"_s});
}

void CodeCard::on_end() {
  check_->set_label(Icon::Check, phrase("Check it again"));
  const QByteArray output = process_.readAllStandardOutput();
  if (process_.exitStatus() == QProcess::CrashExit) {
    return state_->setText(phrase("The check was stopped."));
  }
  if (output.startsWith('{')) return show_grade(output);
  // What the compiler says, with the line.
  state_->setText(QString::fromUtf8(process_.readAllStandardError()).trimmed());
}

void CodeCard::show_grade(const QByteArray& json) {
  const QJsonObject grade = QJsonDocument::fromJson(json).object();
  const int points = grade[u"points"_s].toInt();
  const int max_points = grade[u"of"_s].toInt();
  points_->setText(phrase("%1 of %2").arg(points).arg(max_points));
  state_->setText(points == max_points
                      ? phrase("Your function satisfies every rule in every test run.")
                      : phrase("Rules that your function still violates:"));
  const QJsonArray lost = grade[u"lost"_s].toArray();
  for (const auto& item : lost) {
    const QJsonValue one = item;
    const QString rule = one[u"says"_s].toString(one[u"rule"_s].toString());
    const QString why = one[u"why"_s].toString();
    add_reason(rule.isEmpty() ? why : rule + u": "_s + why, one[u"run"_s].toString(),
               one[u"see"_s].toString());
  }
}

void CodeCard::add_reason(const QString& reason, const QString& run, const QString& see) {
  auto* reason_label = new MarkedLabel(theme_, Face::Body, Color::Text, this);
  reason_label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  reason_label->say(reason);
  reasons_ << reason_label->source_text();
  lost_->addWidget(reason_label);
  shown_.push_back(reason_label);
  if (!run.isEmpty()) {
    auto* watch =
        new Button(theme_, Button::Kind::Link, Icon::Play, phrase("Replay the failure"), this);
    connect(watch, &QAbstractButton::clicked, this, [this, run] { Q_EMIT replay_requested(run); });
    lost_->addWidget(watch, 0, Qt::AlignLeft);
    shown_.push_back(watch);
    watch_.push_back(watch);
  }
  if (see.isEmpty()) return;
  auto* way = new Button(theme_, Button::Kind::Link, Icon::Copy,
                         phrase("Copy the command that reproduces it"), this);
  way->setToolTip(see);
  connect(way, &QAbstractButton::clicked, this, [this, see] {
    QApplication::clipboard()->setText(see);
    state_->setText(phrase("Copied, for a terminal: %1").arg(see));
  });
  lost_->addWidget(way, 0, Qt::AlignLeft);
  shown_.push_back(way);
}

void CodeCard::clear_reasons() {
  discard_all(shown_);
  watch_.clear();
  reasons_.clear();
}

}  // namespace orrery::gui
