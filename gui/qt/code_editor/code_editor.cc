#include "gui/qt/code_editor/code_editor.h"

#include <QFile>
#include <QHBoxLayout>
#include <QSplitter>
#include <QTextBrowser>
#include <QVBoxLayout>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

// Stops before the terminal commands, which two buttons replace here.
QString code_task_of(const QString& lab_text) {
  const qsizetype last_part = lab_text.lastIndexOf(u"\n## Part "_s);
  const qsizetype behind = lab_text.indexOf(u"\n## "_s, last_part + 1);
  if (last_part < 0 || behind < 0) return {};
  const QString task = lab_text.mid(behind + 1);
  return task.left(task.indexOf(u"\nIn a terminal:\n"_s));
}

CodeEditor::CodeEditor(const Theme* theme, const QString& file, const QString& task,
                       QWidget* parent)
    : QDialog(parent),
      file_(file),
      text_(new QPlainTextEdit(this)),
      state_(new WrappedLabel(theme, Face::Label, Color::Muted, this, file)),
      check_(
          new Button(theme, Button::Kind::Primary, Icon::Check, phrase("Save and check"), this)) {
  setWindowTitle(file.section(u'/', -1));
  // Wide enough for whole lines of code next to the task, if the screen allows.
  const QSize preferred_size(whole(*theme, 1200), whole(*theme, 680));
  resize(parent == nullptr ? preferred_size
                           : preferred_size.boundedTo(parent->window()->size() - QSize(40, 60)));
  auto* task_view = new QTextBrowser(this);
  task_view->setMarkdown(task);
  task_view->setFont(theme->font(Face::Body));
  task_view->setAccessibleName(phrase("what the function must do"));
  text_->setFont(theme->font(Face::Mono));
  text_->setLineWrapMode(QPlainTextEdit::NoWrap);
  text_->setAccessibleName(phrase("your function"));
  QFile source(file);
  if (source.open(QIODevice::ReadOnly)) text_->setPlainText(QString::fromUtf8(source.readAll()));
  auto* both = new QSplitter(this);
  if (!task.isEmpty()) both->addWidget(task_view);
  task_view->setVisible(!task.isEmpty());
  both->addWidget(text_);
  both->setSizes(task.isEmpty() ? QList<int>{1} : QList<int>{whole(*theme, 320), width()});
  auto* column = new QVBoxLayout(this);
  column->addWidget(both, 1);
  auto* foot = new QHBoxLayout;
  foot->addWidget(state_, 1);
  auto* keep = new Button(theme, Button::Kind::Plain, Icon::None, phrase("Save"), this);
  foot->addWidget(keep);
  foot->addWidget(check_);
  column->addLayout(foot);
  connect(keep, &QAbstractButton::clicked, this, &CodeEditor::save);
  connect(check_, &QAbstractButton::clicked, this, [this] {
    if (!save()) return;
    accept();
    Q_EMIT check_requested();
  });
  text_->setFocus();
}

bool CodeEditor::save() {
  const auto written =
      platform::write_file(file_.toStdString(), text_->toPlainText().toStdString());
  state_->setText(written ? phrase("Saved: %1").arg(file_) : q(written.error().detail));
  return written.has_value();
}

}  // namespace orrery::gui
