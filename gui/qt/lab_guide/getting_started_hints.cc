#include "gui/qt/lab_guide/getting_started_hints.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

std::vector<OfferedAction> first_operations() {
  return {
      {Icon::None, phrase("Write a key\u2026"), u"put hello world1 &"_s, true},
      {Icon::None, phrase("Read a key\u2026"), u"get hello"_s, true},
      {Icon::None, phrase("Watch a key\u2026"), u"watch hello &"_s, true},
      {Icon::None, phrase("Crash a member\u2026"), u"crash n1"_s, true},
      {Icon::Play, phrase("Run until a leader is elected"), u"until leader != none within 10s"_s}};
}

}  // namespace

GettingStartedHints::GettingStartedHints(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), operations_(new ActionButtons(session, theme, this)) {
  auto* column = new_column(this, 12);
  const auto say = [&](Face face, Color color, const QString& words) {
    column->addWidget(new WrappedLabel(theme, face, color, this, words));
  };
  say(Face::Sentence, Color::Text, phrase("What you can do"));
  say(Face::Body, Color::Text,
      phrase("The simulation advances only when you press Step or Play. Back undoes a step."));
  column->addWidget(operations_);
  say(Face::Label, Color::Muted,
      phrase("Click a member, a message or a link to see its actions here."));
  operations_->show_operations(first_operations());
}

}  // namespace orrery::gui
