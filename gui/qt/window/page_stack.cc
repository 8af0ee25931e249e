#include "gui/qt/window/page_stack.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/start_figure.h"
#include "gui/qt/start_page/story_page.h"

namespace orrery::gui {

namespace {

// Hidden pages must not contribute to the window's minimum size.
void give_space_to_current(const QStackedWidget& pages) {
  for (int i = 0; i < pages.count(); ++i) {
    const bool is_seen = i == pages.currentIndex();
    const auto policy = is_seen ? QSizePolicy::Expanding : QSizePolicy::Ignored;
    pages.widget(i)->setSizePolicy(policy, policy);
  }
}

}  // namespace

PageStack::PageStack(Session* session, Appearance* appearance, QWidget* parent)
    : QStackedWidget(parent),
      session_(session),
      appearance_(appearance),
      theme_(&appearance->theme()),
      workspace_(new QWidget(this)),
      tools_(new ToolBar(session, theme_, workspace_)),
      views_(new QStackedWidget(workspace_)) {
  auto* column = new_column(workspace_);
  column->addWidget(tools_);
  column->addWidget(views_, 1);
  addWidget(workspace_);
  connect(appearance, &Appearance::motion_changed, this, &PageStack::follow_motion);
  connect(tools_->views(), &Switch::changed, this,
          [this](int part) { show_view(view_of(layouts()[static_cast<std::size_t>(part)])); });
}

void PageStack::show_view(WindowView view) {
  if (view != view_) entered_from_[view] = view == WindowView::Lecture ? shell_view_ : view_;
  const bool resizes_text = (view == WindowView::Lecture) != (view_ == WindowView::Lecture);
  view_ = view;
  const LayoutSpec* layout = layout_of(view);
  if (layout != nullptr) {
    shell_view_ = view;
    shell().show_layout(*layout);
    views_->setCurrentWidget(&shell());
    tools_->views()->choose(static_cast<int>(layout - layouts().data()));
  }
  if (resizes_text) {
    shell().set_presenting(view == WindowView::Lecture);
    appearance_->set_layout_percent(layout != nullptr ? layout->text_percent : 100);
  }
  setCurrentWidget(page_in_view());
  if (view == WindowView::Start) start().show_labs(false);
  if (view == WindowView::Result) views_->setCurrentWidget(&result());
  give_space_to_current(*views_);
  Q_EMIT view_changed();
  main_part()->setFocus();
  Q_EMIT focus_placed();
  if (view == WindowView::Result) result().look();
}

void PageStack::return_to_shell() {
  if (!shows_shell()) show_shell();
}

void PageStack::go_back() {
  if (view_ == WindowView::Symptoms) return show_view(WindowView::Start);
  if (view_ == WindowView::BugStory) return show_view(WindowView::Symptoms);
  if (view_ == WindowView::Book || view_ == WindowView::History || view_ == WindowView::Lecture)
    return show_view(entered_from_.at(view_));
  if (view_ != WindowView::Start) return_to_shell();
}

void PageStack::show_source(const QString& place) {
  show_view(WindowView::Source);
  shell().show_source(place);
}

void PageStack::show_findings(FindingsPage page) {
  delete findings_.widget;
  findings_ = std::move(page);
  addWidget(findings_.widget);
  show_view(WindowView::Findings);
}

QWidget* PageStack::page_in_view() {
  if (view_ == WindowView::Start) return &start();
  if (view_ == WindowView::Symptoms) return &gallery();
  if (view_ == WindowView::BugStory) return &story();
  if (view_ == WindowView::Book) return &book();
  if (view_ == WindowView::History) return &history();
  if (view_ == WindowView::Findings) return findings_.widget;
  return workspace_;
}

QWidget* PageStack::content() {
  return page_in_view() == workspace_ ? views_ : page_in_view();
}

QWidget* PageStack::main_part() {
  switch (view_) {
    case WindowView::Start: return start().invitations().front();
    case WindowView::Result: return &result();
    case WindowView::Symptoms: return gallery().query();
    case WindowView::BugStory: return story().steps().front();
    case WindowView::Book: return &book();
    case WindowView::History: return history().panel();
    case WindowView::Findings: return findings_.picture;
    case WindowView::Overview:
    case WindowView::Debugger:
    case WindowView::Requests:
    case WindowView::Storage:
    case WindowView::Source:
    case WindowView::Lecture: break;
  }
  return shell().main_part();
}

WindowShell& PageStack::shell() {
  if (shell_ != nullptr) return *shell_;
  shell_ = new WindowShell(session_, theme_, views_);
  views_->addWidget(shell_);
  set_shell_settings(shell_settings_);
  shell_->set_motion(appearance_->motion());
  Q_EMIT shell_created();
  return *shell_;
}

Guide& PageStack::guide() {
  return shell().lab()->guide();
}

ResultPage& PageStack::result() {
  if (result_ != nullptr) return *result_;
  result_ = new ResultPage(session_, theme_, views_);
  views_->addWidget(result_);
  connect(result_, &ResultPage::cluster_requested, this, &PageStack::show_shell);
  Q_EMIT result_created();
  return *result_;
}

StartPage& PageStack::start() {
  if (start_ != nullptr) return *start_;
  start_ = new StartPage(theme_, this);
  addWidget(start_);
  start_->figure().set_animated(appearance_->motion() == Motion::Moves);
  Q_EMIT start_created();
  return *start_;
}

BugGallery& PageStack::gallery() {
  if (gallery_ != nullptr) return *gallery_;
  gallery_ = new BugGallery(theme_, this);
  addWidget(gallery_);
  connect(gallery_, &BugGallery::left, this, &PageStack::go_back);
  Q_EMIT gallery_created();
  return *gallery_;
}

StoryPage& PageStack::story() {
  if (story_ != nullptr) return *story_;
  story_ = new StoryPage(theme_, this);
  addWidget(story_);
  connect(story_, &StoryPage::left, this, &PageStack::go_back);
  Q_EMIT story_created();
  return *story_;
}

BookPage& PageStack::book() {
  if (book_ != nullptr) return *book_;
  book_ = new BookPage(theme_, this);
  addWidget(book_);
  connect(book_, &BookPage::left, this, &PageStack::go_back);
  Q_EMIT book_created();
  return *book_;
}

HistoryPage& PageStack::history() {
  if (history_ != nullptr) return *history_;
  history_ = new HistoryPage(session_, theme_, this);
  addWidget(history_);
  connect(history_, &HistoryPage::left, this, &PageStack::go_back);
  return *history_;
}

bool PageStack::has_one_large_view() const {
  return shell_ == nullptr ? shell_settings_.has_one_large_view : shell_->has_one_large_view();
}

ShellSettings PageStack::shell_settings() const {
  if (shell_ == nullptr) return shell_settings_;
  return {.layouts = shell_->saved_layouts(), .has_one_large_view = shell_->has_one_large_view()};
}

void PageStack::set_shell_settings(const ShellSettings& settings) {
  shell_settings_ = settings;
  if (shell_ == nullptr) return;
  shell_->set_one_large_view(settings.has_one_large_view);
  shell_->restore_layouts(settings.layouts);
}

void PageStack::follow_motion() {
  if (shell_ != nullptr) shell_->set_motion(appearance_->motion());
  if (start_ != nullptr) start_->figure().set_animated(appearance_->motion() == Motion::Moves);
}

}  // namespace orrery::gui
