// Makes each thing that the window can give to others, and searches it for what must stay behind.
// tests/end_to_end/leaks_test.py does the same for the terminal.
#include <QClipboard>
#include <QDirIterator>
#include <QFileDialog>
#include <QRegularExpression>
#include <QTemporaryDir>

#include "platform/files.h"
#include "tests/gui/journeys/journey.h"

namespace orrery::gui {
namespace {

const QString marked_password = u"MarkerPassw0rd"_s;
const QString marked_data = u"marker-real"_s;
const QString marked_deletion = u"marker-deleted"_s;
const QString marked_branch = u"marker-aside"_s;

// The text, and what it has in base64, down to two levels.
QByteArray with_base64_decoded(QByteArray text) {
  static const QRegularExpression base64(u"[A-Za-z0-9+/]{16,}"_s);
  QByteArray all = text;
  for (int level = 0; level < 2; ++level) {
    QByteArray decoded;
    for (const auto& word : base64.globalMatch(QString::fromLatin1(text))) {
      for (int at = 0; at < 4; ++at)
        decoded += QByteArray::fromBase64(word.captured().mid(at).toLatin1());
    }
    all += text = decoded;
  }
  return all;
}

class SharingJourney : public Journey {
 protected:
  void SetUp() override {
    Journey::SetUp();
    user_.press(Qt::Key_N, Qt::ControlModifier);
    window().show_view(WindowView::Debugger);
    wait();
  }

  void run_all(const QStringList& lines) {
    for (const QString& line : lines) ASSERT_TRUE(session().execute(line)) << line.toStdString();
  }

  void enable_auth() {
    run_all({u"user add root:"_s + marked_password, u"role add root"_s,
             u"user grant-role root root"_s, u"auth enable"_s});
  }

  void add_branch_and_failure() {
    const QString login = u" --user=root:"_s + marked_password;
    run_all({u"branch aside"_s, u"put "_s + marked_branch + u" 1"_s + login, u"switch main"_s,
             u"mark own --title=Shown --view=raft-logs"_s, u"crash n1"_s});
    session().execute(u"put last 1"_s + login);
    wait();
  }

  // Accepts the dialog that `open` shows, and returns what was written there.
  QByteArray saved_by(const QString& name, const std::function<void()>& open) {
    const QString path = scratch_.filePath(q(++saves_) + name);
    open();
    auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
    if (dialog == nullptr) return {};
    dialog->selectFile(path);
    dialog->findChild<QLineEdit*>()->setText(path);
    static_cast<QDialog*>(dialog)->accept();
    window().activateWindow();
    wait();
    std::string out = platform::read_file(path.toStdString()).value_or("");
    for (QDirIterator files(path, QDir::Files); files.hasNext();)
      out += platform::read_file(files.next().toStdString()).value_or("");
    return QByteArray::fromStdString(out);
  }

  // A PNG and a PDF are painted from the same pictures as an SVG, and only that can be searched.
  std::map<std::string, QByteArray> all_forms() {
    Exports& exports = window().exports();
    std::map<std::string, QByteArray> out;
    out["picture"] = saved_by(u".svg"_s, [&] { exports.save_picture(); });
    out["page"] = saved_by(u".html"_s, [&] { exports.save_web_page(); });
    out["marks as a page"] = saved_by(u".html"_s, [&] { exports.save_marks(u"page"_s); });
    out["slides"] = saved_by({}, [&] { exports.save_marks(u"svg"_s); });
    out["report"] = saved_by({}, [&] { exports.save_marks(u"report"_s); });
    session().explainer().open();
    wait();
    out["report of Why?"] = QByteArray::fromStdString(session().explainer().report());
    out["export"] =
        saved_by(u".jsonl"_s, [&] { exports.save_in(*exporter::find_format("jsonl")); });
    exports.copy_run();
    out["clipboard"] = QApplication::clipboard()->text().toUtf8();
    return out;
  }

  void expect_no_marker(QStringList secrets) {
    const QByteArray own =
        with_base64_decoded(QByteArray::fromStdString(session().files().saved_text().value()));
    static const QRegularExpression hash(uR"(\$2a\$\d\d\$([\w./]{53}))"_s);
    for (const auto& one : hash.globalMatch(QString::fromLatin1(own))) secrets << one.captured(1);
    ASSERT_EQ(secrets.back().size(), 53) << "the search finds what is there";
    for (const auto& [form, bytes] : all_forms()) {
      EXPECT_GT(bytes.size(), 100) << form;
      const QByteArray all = with_base64_decoded(bytes);
      for (const QString& secret : secrets) {
        if (form == "export" && secret == marked_data) continue;
        EXPECT_FALSE(all.contains(secret.toUtf8())) << form << " has " << secret.toStdString();
      }
    }
  }

  QTemporaryDir scratch_;
  int saves_ = 0;
};

TEST_F(SharingJourney, NoFormHasAHashADeletedLineOrAnotherBranch) {
  run_all({u"cluster 1"_s, u"settle"_s, u"put %1 1"_s.arg(marked_deletion),
           u"mark gone --title=Gone"_s});
  enable_auth();
  run_all({u"scenario delete 3"_s});
  add_branch_and_failure();
  expect_no_marker({marked_password, marked_deletion, marked_branch});
}

TEST_F(SharingJourney, RealDataGoesOutOnlyAfterItsButtonIsPressed) {
  run_all({u"cluster 1"_s, u"settle"_s, u"put %1 %1"_s.arg(marked_data)});
  enable_auth();
  const QString folder = scratch_.filePath(u"real.etcd"_s);
  run_all({u"run 1s"_s, u"stop n1"_s, u"eject n1 "_s + folder, u"open "_s + folder, u"run 3s"_s});
  add_branch_and_failure();
  window().show_view(WindowView::Debugger);
  expect_no_marker({marked_password, marked_data, marked_branch});

  press("Use the real data");
  const QByteArray asked = with_base64_decoded(QApplication::clipboard()->text().toUtf8());
  EXPECT_TRUE(asked.contains(marked_data.toUtf8()));
}

}  // namespace
}  // namespace orrery::gui
