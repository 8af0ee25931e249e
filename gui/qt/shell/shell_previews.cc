// Shows one of the Debugger's views large, with previews of all of them beside it. The views are tabs of one stack, and
// the previews take the place of their titles.
#include <utility>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/shell/shell.h"
#include "gui/scene/views/previews.h"

namespace orrery::gui {

void WindowShell::make_previews_panel() {
  const auto draw = [this](const Session& /*shown*/, const Scene& scene) {
    std::vector<scene::ViewPreview> previews;
    previews.reserve(kPreviewedViews.size());
    for (const std::string_view name : kPreviewedViews) {
      PicturePanel& view = previewed_panel(q(name));
      previews.push_back({.name = std::string(name),
                          .title = title_of(q(name)).toStdString(),
                          .picture = &view.picture(),
                          .is_large = !view.isHidden(),
                          .is_chosen = large_view_.chosen() == name});
    }
    return scene::draw_previews(previews, scene);
  };
  auto* previews = new PicturePanel(session_, theme_, draw, this);
  previews->set_fits();
  PanelFace face{
      .widget = previews,
      .link = {.text = phrase("Show all"), .short_text = phrase("All"), .color = Color::Accent}};
  for (const std::string_view name : kPreviewedViews) {
    face.previewed << q(name);
    auto* view = qobject_cast<PicturePanel*>(panel(q(name)));
    connect(view, &PicturePanel::view_action_given, previews, &PicturePanel::stale);
    on_events(view, {QEvent::Resize, QEvent::Show}, [previews] { previews->stale(); });
  }
  add_panel(q(kPreviewsPanel), "Views", face);
  connect(previews, &PicturePanel::view_action_given, this,
          [this, previews](const QString& action) {
            if (!action.startsWith(q(scene::kEnlargeAction))) return;
            const QString name = action.mid(q(scene::kEnlargeAction).size());
            large_view_.click(name.toStdString());
            raise_panel(name);
            previews->stale();
          });
}

// Qt does not lay out a hidden tab, but its preview must be the picture that a click enlarges.
PicturePanel& WindowShell::previewed_panel(const QString& name) {
  auto& view = *qobject_cast<PicturePanel*>(panel(name));
  const PanelStack* card = dock_area_->card_of(name);
  if (card == nullptr || card->front() == name) return view;
  const QSize size = panel(card->front())->size();
  if (view.viewport()->size() != size) {
    // The view's own resize is what lays its viewport out again, once the view is shown.
    view.resize(size);
    view.viewport()->resize(size);
    view.stale();
  }
  return view;
}

void WindowShell::set_one_large_view(bool is_one) {
  if (std::exchange(has_one_large_view_, is_one) == is_one) return;
  const LayoutSpec* debugger = find_layout("debugger")->layout;
  if (layout_ == debugger) return reset_layout();
  if (!rearranged_.contains(debugger)) plans_.erase(debugger);
}

void WindowShell::enlarge_subject() {
  if (covered_plan_ || !has_place_for(q(kPreviewsPanel))) return;
  const QString name = q(large_view_.follow(*session_));
  if (has_guide_ || !dock_area_->maximized().isEmpty()) return;
  const PanelStack* card = dock_area_->card_of(name);
  if (card == nullptr || card->front() == name || card == dock_area_->card_of(q(kPreviewsPanel)))
    return;
  const bool had_focus = card->isAncestorOf(window()->focusWidget());
  dock_area_->raise_panel(name);
  if (had_focus) panel(name)->setFocus(Qt::OtherFocusReason);
}

}  // namespace orrery::gui
