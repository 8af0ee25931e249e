#include "gui/qt/window/page_links.h"

#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QUrl>

#include "compat/bug_lookup.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/start_figure.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/scene/source/code_view.h"
#include "gui/session/explainer.h"
#include "gui/session/figure/story.h"
#include "gui/session/mark_keeper.h"
#include "sim/world_lookups.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

PageLinks::PageLinks(const WindowContext& context, Opener* opener)
    : WindowPart(context), opener_(opener) {
  link_search();
  connect(pages_, &PageStack::shell_created, this, &PageLinks::link_shell);
  connect(pages_, &PageStack::result_created, this, &PageLinks::link_result);
  connect(pages_, &PageStack::start_created, this, &PageLinks::link_start);
  connect(pages_, &PageStack::gallery_created, this, &PageLinks::link_gallery);
  connect(pages_, &PageStack::book_created, this, &PageLinks::link_book);
  connect(pages_, &PageStack::story_created, this, [this] {
    connect(&pages_->story(), &StoryPage::debugger_requested, this, &PageLinks::continue_story);
  });
  connect(session_, &Session::panel_focus_requested, this, &PageLinks::look_at);
}

void PageLinks::link_search() {
  const SearchBox* search = pages_->tools().search();
  const auto to_main_part = [this] { pages_->main_part()->setFocus(); };
  connect(search, &SearchBox::chosen, this, to_main_part);
  connect(search, &SearchBox::left, this, to_main_part);
  connect(search, &SearchBox::bug_chosen, this, [this](const QString& name, bool is_replay) {
    if (!is_replay) return pages_->show_source(name);
    opener_->open_bug(bug_catalog::entry_of(*server::find_bugs(name.toStdString())->front()));
  });
}

void PageLinks::link_shell() {
  WindowShell* shell = &pages_->shell();
  connect(shell, &WindowShell::source_requested, this,
          [this] { pages_->show_view(WindowView::Source); });
  connect(shell->headline(), &Headline::section_requested, this, [this](const QString& place) {
    opener_->open_book(session_->switcher().current_run().id == run_of_book_ ? QString() : place);
  });
  const Guide* guide = &pages_->guide();
  connect(guide, &Guide::chapter_requested, opener_, &Opener::open_book);
  connect(guide, &Guide::result_requested, this, [this] { pages_->show_view(WindowView::Result); });
  connect(guide, &Guide::line_requested, pages_, &PageStack::show_source);
}

void PageLinks::link_result() {
  const ResultPage* result = &pages_->result();
  connect(result, &ResultPage::run_requested, this, &PageLinks::watch_function);
  connect(result, &ResultPage::lab_requested, this,
          [this](const QString& folder) { opener_->open_lab(folder, 0); });
}

void PageLinks::link_start() {
  StartPage* start = &pages_->start();
  connect(start, &StartPage::cluster_chosen, opener_, &Opener::explore);
  connect(start, &StartPage::opening_chosen, this, [this] { opener_->ask_what_to_open(); });
  connect(start, &StartPage::file_chosen, this,
          [this](const QString& file) { opener_->open(file.split(u'\n')); });
  connect(start, &StartPage::lab_chosen, opener_, &Opener::open_lab);
  connect(start, &StartPage::way_chosen, this, &PageLinks::take_way);
  connect(start, &StartPage::bug_chosen, opener_, &Opener::open_bug);
  const StartFigure* figure = &start->figure();
  connect(figure, &StartFigure::debugger_requested, this, &PageLinks::continue_start_figure);
  connect(figure, &StartFigure::why_requested, this, [this] {
    continue_start_figure();
    const std::uint32_t leader = sim::leader_number(session_->world());
    if (leader != 0) session_->select({.kind = Ref::Kind::Member, .member = leader});
    pages_->shell().toggle_why();
  });
}

void PageLinks::link_gallery() {
  const BugGallery* gallery = &pages_->gallery();
  connect(gallery, &BugGallery::bug_chosen, opener_, &Opener::open_bug);
  connect(gallery, &BugGallery::question_chosen, this,
          [this](const QString& script) { opener_->open({script}); });
}

void PageLinks::link_book() {
  const BookPage* book = &pages_->book();
  connect(book, &BookPage::file_requested, this, &PageLinks::follow_book_link);
  connect(book, &BookPage::debugger_requested, this, &PageLinks::continue_book_figure);
}

void PageLinks::look_at(const QString& panel) {
  if (is_mark_action(panel.toStdString())) return;
  if (panel == u"origin"_s) {
    session_->go_to_origin();
    return;
  }
  if (panel == u"last-change"_s) {
    const std::string action = session_->go_to_last_change(session_->selected());
    if (action.empty()) return;
    pages_->show_view(WindowView::Source);
    return pages_->shell().act_in_source(QString::fromStdString(action));
  }
  pages_->show_shell();
  if (is_why_action(panel.toStdString())) return pages_->shell().ask_why(panel);
  pages_->shell().raise_panel(panel);
}

void PageLinks::take_way(StartPage::Way way) {
  using Way = StartPage::Way;
  if (way == Way::NewCluster) return opener_->new_cluster();
  if (way == Way::Book) return opener_->open_book(u"01-put.md"_s);
  if (way != Way::Etcdctl) {
    pages_->gallery().query()->setText(way == Way::Questions ? u"questions"_s : QString());
    return pages_->show_view(WindowView::Symptoms);
  }
  pages_->show_view(WindowView::Overview);
  if (!session_->execute(u"listen"_s)) return;
  notices_->show_notice({.message = phrase("etcdctl --endpoints=%1 talks to this cluster now.")
                                        .arg(session_->api_endpoints().join(u","_s))});
}

void PageLinks::continue_start_figure() {
  session_->files().open_example(only_current_branch(pages_->start().figure().timeline()),
                                 "Start page cluster");
  pages_->show_view(WindowView::Overview);
}

void PageLinks::continue_story() {
  const auto opened =
      debug_story(*session_, pages_->story().story(), pages_->story().title().toStdString());
  if (!opened) return notices_->complain(opened.error(), phrase("This can't be opened. "));
  pages_->show_shell();
}

void PageLinks::continue_book_figure(const Figure& figure) {
  const QString name = QFileInfo(q(figure.definition().start.place.file)).baseName();
  session_->files().open_example(figure.run().timeline(), "Figure: " + name.toStdString());
  run_of_book_ = session_->switcher().current_run().id;
  session_->jump(figure.debugged_step());
  if (figure.listings().empty()) return pages_->show_view(WindowView::Debugger);
  pages_->show_source(q(scene::place_text(figure.listings().back().place)));
}

// Bugs, labs and the member's code open in the window, and the manual's other pages in the desktop's viewer.
void PageLinks::follow_book_link(const QString& path) {
  const QFileInfo file(path);
  if (path.startsWith(u"labs/"_s)) return opener_->open_lab(file.dir().dirName().mid(3), 0);
  for (const bug_catalog::CatalogEntry& entry : bug_catalog::museum_entries()) {
    if (path == u"docs/bugs/%1.md"_s.arg(q(entry.name))) return opener_->open_bug(entry);
  }
  if (debugger::source_file(path.toStdString()) != nullptr) return pages_->show_source(path);
  const QString whole_path = QDir::cleanPath(q(book_folder()) + u"/../../"_s + path);
  if (path.endsWith(u".crank"_s)) {
    opener_->open({whole_path});
  } else {
    QDesktopServices::openUrl(QUrl::fromLocalFile(whole_path));
  }
}

void PageLinks::watch_function(const QString& run) {
  const QString lab = q(session_->lab().source);
  if (!opener_->open({run})) return;
  notices_->show_notice({.topic = Notice::Topic::Watched,
                         .message = phrase("Every member runs your function."),
                         .act = phrase("Back to your points"),
                         .on_act = [this, lab] {
                           if (session_->open(lab, Stepping::Reader))
                             pages_->show_view(WindowView::Result);
                         }});
}

}  // namespace orrery::gui
