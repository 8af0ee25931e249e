#include "gui/qt/panels/source_panel.h"

#include <QTextBlock>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

SourcePanel::SourcePanel(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      title_(new QLabel(this)),
      text_(new QPlainTextEdit(this)) {
  auto* column = new_column(this);
  column->addWidget(title_);
  column->addWidget(text_);
  title_->setContentsMargins(6, 2, 6, 2);
  text_->setReadOnly(true);
  text_->setFont(theme->font(Face::MonoSmall));
  text_->setLineWrapMode(QPlainTextEdit::NoWrap);
  text_->setFrameShape(QFrame::NoFrame);
  text_->setAccessibleName(phrase("source of the deciding condition"));
  new RefreshCoalescer(this, session_, {&Session::cursor_moved}, [this] { refresh(); });
}

void SourcePanel::refresh() {
  text_->setFont(theme_->font(Face::MonoSmall));
  const Why& why = session_->why();
  if (why.deciding < 0) {
    title_->setText(phrase("No condition decided the last step."));
    text_->setExtraSelections({});
    return;
  }
  const GuardRecord& guard = why.guards[static_cast<std::size_t>(why.deciding)];
  title_->setText(u"%1:%2   %3"_s.arg(q(guard.file), q(guard.line), q(guard.description)));
  show_file(q(guard.file), static_cast<int>(guard.line));
}

void SourcePanel::show_file(const QString& file, int line) {
  if (file != shown_) {
    const auto bytes = platform::read_file(platform::share_folder() + "/" + file.toStdString());
    text_->setPlainText(bytes ? q(*bytes) : q(bytes.error().detail));
    shown_ = file;
  }
  const QTextBlock block = text_->document()->findBlockByNumber(line - 1);
  QTextEdit::ExtraSelection mark;
  mark.format.setBackground(theme_->color(Color::ChangedTint));
  mark.format.setProperty(QTextFormat::FullWidthSelection, true);
  mark.cursor = QTextCursor(block);
  text_->setExtraSelections({mark});
  text_->setTextCursor(mark.cursor);
  text_->centerCursor();
}

}  // namespace orrery::gui
