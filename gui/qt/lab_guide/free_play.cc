#include "gui/qt/lab_guide/free_play.h"

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/controls/layout_helpers.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

std::vector<OfferedDeed> first_deeds() {
  return {{Icon::None, phrase("Write a key\u2026"), u"put hello world1 &"_s, true},
          {Icon::None, phrase("Read a key\u2026"), u"get hello"_s, true},
          {Icon::None, phrase("Watch a key\u2026"), u"watch hello &"_s, true},
          {Icon::None, phrase("Crash a member\u2026"), u"crash n1"_s, true},
          {Icon::Play, phrase("Go on until somebody leads"), u"until leader != none within 10s"_s}};
}

}  // namespace

FreePlay::FreePlay(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), deeds_(new Deeds(session, theme, this)) {
  auto* column = new_column(this, 12);
  const auto say = [&](Face face, Ink ink, const QString& words) {
    column->addWidget(new WrappedLabel(theme, face, ink, this, words));
  };
  say(Face::Sentence, Ink::Text, phrase("What you can do"));
  say(Face::Body, Ink::Text,
      phrase("Nothing happens until you turn the crank: Step, or Play. Back takes a step back."));
  column->addWidget(deeds_);
  say(Face::Label, Ink::Muted,
      phrase("Click a member, a message or a link, and what can happen to it stands here."));
  deeds_->show_deeds(first_deeds());
}

}  // namespace orrery::gui
