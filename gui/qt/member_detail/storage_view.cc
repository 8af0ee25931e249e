#include "gui/qt/member_detail/storage_view.h"

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/scene/member_detail/storage_picture.h"

namespace orrery::gui {

StorageView::StorageView(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card}, parent),
      session_(session),
      head_(new MemberHead(session, theme, this)),
      switch_(new Toggle(theme, this)),
      panel_(new PicturePanel(
          session, theme, [this](const Session&, const Scene& scene) { return draw(scene); },
          PicturePanel::Follow::Nothing, this)) {
  auto* column = new_column(this);
  column->addWidget(head_);
  column->addWidget(panel_, 1);
  head_->show_title(phrase("From request to file"), true);
  head_->add(switch_);
  panel_->setAccessibleName(phrase("storage"));
  setFocusProxy(panel_);
  connect(switch_, &QAbstractButton::toggled, panel_, &PicturePanel::stale);
  new RefreshCoalescer(this, session_, {&Session::cursor_moved, &Session::selection_changed},
                       [this] { refresh(); });
  refresh();
}

// A member that is down has already crashed, so the crash toggle does not apply.
void StorageView::refresh() {
  const std::uint32_t no = session_->shown_member();
  switch_->set_words(phrase("If n%1 crashed now").arg(no));
  switch_->setVisible(session_->world().member(no).up());
}

Picture StorageView::draw(const Scene& scene) {
  const bool is_up = scene.now.member(scene.member).up();
  if (is_up && !switch_->isChecked()) return draw_storage(scene, nullptr);
  const bool is_known = asked_ && asked_->member == scene.member &&
                        scene.now.shares_member(asked_->world, scene.member);
  if (!is_known) {
    asked_ = Asked{.world = scene.now,
                   .member = scene.member,
                   .after = ask_after_crash(scene.now, scene.member, kMostShown)};
  }
  return draw_storage(scene, &asked_->after);
}

}  // namespace orrery::gui
