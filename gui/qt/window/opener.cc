#include "gui/qt/window/opener.h"

#include <algorithm>

#include <QFileInfo>

#include "course/bug_catalog/story_files.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/qt/start_page/opening_replay.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/qt/window/open_dialog.h"
#include "gui/session/explainer.h"
#include "gui/session/figure/story.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

bool Opener::open(const QStringList& paths) {
  if (paths.size() == 1 && holds_history(paths.front())) return open_history(paths.front());
  const auto preview = QObject::connect(session_, &Session::preview_opened, pages_,
                                        [this] { pages_->show_view(pages_->shell_view()); });
  const auto opened = session_->open(paths, Stepping::Reader);
  QObject::disconnect(preview);
  if (!opened) {
    // A file that no longer exists is dropped from the recent files.
    const bool is_there =
        std::ranges::all_of(paths, [](const QString& path) { return QFileInfo::exists(path); });
    if (!is_there) recent_->forget(paths);
    notices_->complain(opened.error(), phrase("This can't be opened. "));
    return false;
  }
  notices_->dismiss(Notice::Topic::Error);
  if (session_->lab().number == 0) recent_->note_opened(paths);
  // A lab starts in Overview, which has room for the panel that each part is about.
  pages_->show_view(session_->lab().number != 0 ? WindowView::Overview : pages_->shell_view());
  report_findings();
  return true;
}

bool Opener::open_history(const QString& file) {
  if (session_->is_busy()) return false;
  if (const auto read = pages_->history().open(file); !read) {
    notices_->complain(read.error(), phrase("This can't be opened. "));
    return false;
  }
  notices_->dismiss(Notice::Topic::Error);
  recent_->note_opened({file});
  pages_->show_view(WindowView::History);
  pages_->history().check_history();
  return true;
}

void Opener::report_findings() {
  const bool has_function = session_->world().config().function != nullptr;
  if (session_->findings().isEmpty() && !has_function) return;
  // A program's author wants to see the code that went wrong, unless they saved the run at another step.
  if (has_function || !session_->world().config().program.empty()) {
    pages_->show_view(WindowView::Source);
    if (session_->timeline().at_tip()) session_->execute(q(session_->explainer().open_failure()));
    return;
  }
  if (auto page = make_findings_page(
          {session_, &appearance_->theme(), window_, [this] { pages_->show_shell(); }})) {
    pages_->show_findings(*std::move(page));
    return notices_->show_notice({.message = pages_->findings().notice,
                                  .act = pages_->findings().button,
                                  .on_act = [this] { pages_->show_view(WindowView::Findings); }});
  }
  const bool is_one = session_->world().member_count() == 1;
  notices_->show_notice({.message = session_->findings(),
                         .act = is_one ? phrase("Show the member") : phrase("Compare the members"),
                         .on_act = [this] {
                           pages_->show_shell();
                           pages_->shell().feature_panel(u"metrics"_s);
                         }});
}

void Opener::ask_what_to_open(const QString& folder) {
  auto* dialog = new OpenDialog(window_);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  if (!folder.isEmpty()) dialog->setDirectory(folder);
  // Queued, because a long open processes events and would delete the dialog while it is still signaling.
  connect(
      dialog, &OpenDialog::chosen, this, [this](const QStringList& paths) { open(paths); },
      Qt::QueuedConnection);
  dialog->open();
}

void Opener::open_lab(const QString& folder, std::size_t part) {
  if (!open({folder})) return;
  LabPlayer& lab = session_->lab_player();
  if (lab.has_unfinished_attempt(part) && lab.look_back(part, 0)) return;
  if (part > 0) lab.begin_part(part);
}

void Opener::open_bug(const bug_catalog::CatalogEntry& entry) {
  const std::string path = bug_catalog::story_path(entry);
  if (path.empty()) {
    if (open({q(entry.script)})) session_->files().play_to_harm();
    return;
  }
  Result<Figure> opened = open_story(path);
  if (!opened) return notices_->complain(opened.error(), phrase("This can't be opened. "));
  pages_->story().show_story(entry, *std::move(opened));
  pages_->show_view(WindowView::BugStory);
}

void Opener::open_book(const QString& place) {
  if (const auto shown = pages_->book().show_place(place); !shown)
    return notices_->complain(shown.error(), phrase("The book can't be opened. "));
  pages_->show_view(WindowView::Book);
}

void Opener::explore() {
  player_->stop();
  session_->files().explore();
  pages_->show_view(WindowView::Debugger);
  if (appearance_->motion() == Motion::Moves)
    play_opening_replay(session_, player_, pages_->tools().play());
  notices_->show_notice(
      {.message = phrase("Follow one put through the Raft logs, into a new revision, and out to "
                         "the watchers whose ranges contain its key."),
       .act = phrase("Start with an empty cluster"),
       .on_act = [this] { new_cluster(); }});
}

void Opener::new_cluster() {
  player_->stop();
  session_->files().begin_again();
  pages_->show_shell();
}

}  // namespace orrery::gui
