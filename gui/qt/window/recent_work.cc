#include "gui/qt/window/recent_work.h"

#include <algorithm>

#include <QDir>
#include <QFileInfo>

#include "course/lab_completion.h"
#include "gui/qt/window/saved_settings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kRecentFiles = 8;

// Progress comes from the student's record, which `orrery lab` writes too.
QVariantMap parts_done_by_lab() {
  QVariantMap out;
  for (const course::Lab& lab : course::all_labs()) {
    const auto record = course::LabRecord::open(course::default_record_path(), lab.record_name());
    if (!record || record->is_empty()) continue;
    const auto progress = course::LabProgress::open(lab.folder);
    if (!progress) continue;
    out[QDir(q(lab.folder)).dirName()] = static_cast<qulonglong>(
        std::ranges::count(course::parts_done_on_map(*progress, *record), true));
  }
  return out;
}

}  // namespace

RecentWork::RecentWork(const WindowContext& context) : WindowPart(context) {
  connect(session_, &Session::lab_changed, this, &RecentWork::note_lab);
  connect(session_, &Session::run_saved, this,
          [this](const QString& file) { note_opened({file}); });
  connect(appearance_, &Appearance::theme_changed, this, &RecentWork::show_on_start_page);
  connect(pages_, &PageStack::view_changed, this, [this] {
    if (pages_->view() == WindowView::Start) show_on_start_page();
  });
}

void RecentWork::note_opened(const QStringList& paths) {
  QStringList full;
  for (const QString& path : paths) full << QFileInfo(path).absoluteFilePath();
  files_.removeAll(full.join(u'\n'));
  files_.prepend(full.join(u'\n'));
  files_ = files_.mid(0, kRecentFiles);
  show_on_start_page();
}

void RecentWork::forget(const QStringList& paths) {
  if (files_.removeAll(paths.join(u'\n')) > 0) show_on_start_page();
}

void RecentWork::load(const QSettings& settings) {
  is_loaded_ = true;
  files_ = settings.value(u"recent"_s).toStringList();
  played_ = parts_done_by_lab();
  last_lab_ = settings.value(u"lab"_s).toString();
  last_part_ = settings.value(u"part"_s).toULongLong();
  show_on_start_page();
}

void RecentWork::save(QSettings& settings) const {
  settings.setValue(u"recent"_s, files_);
  save_lab(settings);
}

void RecentWork::note_lab() {
  const OpenLab& lab = session_->lab();
  if (!lab.has_points || lab.text_counter == 0) return;
  last_lab_ = lab.title;
  last_part_ = lab.is_over() ? lab.done.size() : lab.part();
  const auto done = static_cast<qulonglong>(std::ranges::count(lab.done, true));
  played_[lab.title] = std::max(played_.value(lab.title).toULongLong(), done);
  // Saved at once, so that progress survives a crash.
  if (!is_loaded_) return;
  QSettings settings = user_settings();
  save_lab(settings);
}

void RecentWork::save_lab(QSettings& settings) const {
  settings.setValue(u"lab"_s, last_lab_);
  settings.setValue(u"part"_s, static_cast<qulonglong>(last_part_));
}

void RecentWork::show_on_start_page() {
  if (!pages_->has_start()) return;
  Bookmarks record{.lab = last_lab_, .part = last_part_, .done = {}, .files = files_};
  for (auto at = played_.begin(); at != played_.end(); ++at) {
    record.done.emplace_back(at.key(), at.value().toULongLong());
  }
  pages_->start().show_record(record);
}

}  // namespace orrery::gui
