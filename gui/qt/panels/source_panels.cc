#include "gui/qt/panels/source_panels.h"

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

SourcePanels::SourcePanels(Session* session, const Theme* theme, RaisePanel raise_panel,
                           QObject* parent)
    : QObject(parent), session_(session), theme_(theme), raise_panel_(std::move(raise_panel)) {
  playback_.setSingleShot(true);
  playback_.setInterval(scene::kStoryTickMillis);
  connect(&playback_, &QTimer::timeout, this, [this] { apply("counterexample", "tick"); });
  // Setting a breakpoint changes no world, so only the console signals it.
  connect(session_, &Session::console_changed, this, &SourcePanels::redraw);
}

PicturePanel* SourcePanels::make_panel(const char* name, QWidget* parent) {
  const auto draw = [this, name](const Session& shown, const Scene& scene) {
    workspace_.follow_headline(shown.narrator().headline_source_step());
    Picture out = workspace_.draw(name, shown.interpreter(), shown.runs(), scene);
    if (name == std::string_view("source") && workspace_.is_counting()) {
      QTimer::singleShot(0, this, &SourcePanels::redraw);
    }
    return out;
  };
  auto* panel = new PicturePanel(session_, theme_, draw, parent);
  panel->set_fits();
  connect(panel, &PicturePanel::view_action_given, this,
          [this, name](const QString& action) { apply(name, action.toStdString()); });
  panels_.push_back(panel);
  return panel;
}

void SourcePanels::apply(const char* panel, const std::string& action) {
  if (!session_->is_busy()) {
    workspace_.follow_headline(session_->narrator().headline_source_step());
    const std::string command =
        workspace_.apply(panel, action, session_->interpreter(), session_->runs());
    if (!command.empty()) session_->execute(q(command));
    for (const std::string& needed : workspace_.take_needed_panels()) raise_panel_(q(needed));
  }
  if (workspace_.is_playing() && !playback_.isActive()) playback_.start();
  redraw();
}

void SourcePanels::redraw() {
  for (PicturePanel* panel : panels_) panel->stale();
}

}  // namespace orrery::gui
