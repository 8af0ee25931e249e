#include "gui/qt/code_editor/code_editor.h"

#include <algorithm>

#include <QFile>
#include <QHBoxLayout>
#include <QSplitter>
#include <QTextBrowser>
#include <QVBoxLayout>

#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

// Stops before the next section, and before the paragraph on terminal commands, which two buttons replace here.
QString code_task_of(const QString& lab_text) {
  const qsizetype last_part = lab_text.lastIndexOf(u"\n## Part "_s);
  const qsizetype behind = lab_text.indexOf(u"\n## "_s, last_part + 1);
  if (last_part < 0 || behind < 0) return {};
  QString task = lab_text.mid(behind + 1);
  task = task.left(task.indexOf(u"\n## "_s));
  const qsizetype terminal = task.indexOf(u"in a terminal:\n"_s, 0, Qt::CaseInsensitive);
  return terminal < 0 ? task : task.left(task.lastIndexOf(u"\n\n"_s, terminal) + 1);
}

CodeEditor::CodeEditor(const Theme* theme, const QString& file, const QString& task,
                       QWidget* parent)
    : QDialog(parent),
      file_(file),
      text_(new CppTextEdit(theme, this)),
      state_(new WrappedLabel(theme, Face::Label, Color::Muted, this, file)),
      check_(
          new Button(theme, Button::Kind::Primary, Icon::Check, phrase("Save and check"), this)) {
  setWindowTitle(file.section(u'/', -1));
  // The starter code's specification has lines of this length. The task gets the rest of the width.
  const int code_width = text_->width_for(120);
  const QSize preferred_size(code_width + whole(*theme, 380), whole(*theme, 800));
  resize(parent == nullptr ? preferred_size
                           : preferred_size.boundedTo(parent->window()->size() - QSize(40, 60)));
  auto* task_view = new QTextBrowser(this);
  task_view->setMarkdown(task);
  task_view->setFont(theme->font(Face::Body));
  task_view->setAccessibleName(phrase("what the function must do"));
  text_->setAccessibleName(phrase("your function"));
  QFile source(file);
  if (source.open(QIODevice::ReadOnly)) text_->setPlainText(QString::fromUtf8(source.readAll()));
  auto* both = new QSplitter(this);
  if (!task.isEmpty()) both->addWidget(task_view);
  task_view->setVisible(!task.isEmpty());
  both->addWidget(text_);
  const int task_width = std::max(whole(*theme, 220), width() - code_width - whole(*theme, 32));
  if (!task.isEmpty()) both->setSizes({task_width, width() - task_width - whole(*theme, 28)});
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

// Only now does the text have its final size.
void CodeEditor::showEvent(QShowEvent* event) {
  QDialog::showEvent(event);
  if (text_->textCursor().atStart()) text_->go_to_function();
}

bool CodeEditor::save() {
  const auto written = write_chosen(file_, text_->toPlainText().toStdString());
  state_->setText(written ? phrase("Saved: %1").arg(file_) : q(written.error().detail));
  return written.has_value();
}

}  // namespace orrery::gui
