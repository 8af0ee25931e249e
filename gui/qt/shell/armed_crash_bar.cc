#include "gui/qt/shell/armed_crash_bar.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/actions/failpoint_options.h"
#include "script/console/fault_actions.h"
#include "sim/fault_repairs.h"

namespace orrery::gui {
namespace {

std::string until_crashed(std::uint32_t member) {
  return text("until n{}.status != up within 10s", member);
}

}  // namespace

ArmedCrashBar::ArmedCrashBar(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), session_(session), theme_(theme) {
  setLayout(new Flow(nullptr, 16, 4));
  hide();
  connect(session_, &Session::cursor_moved, this, &ArmedCrashBar::refresh);
  refresh();
}

void ArmedCrashBar::refresh() {
  std::vector<sim::ArmedCrash> all = sim::armed_crashes(session_->world());
  std::erase_if(all, [this](const sim::ArmedCrash& one) {
    return std::ranges::count(session_->lab_player().hidden_faults().lasting, sim::arming_of(one)) >
           0;
  });
  std::vector<sim::Action> now;
  std::ranges::transform(all, std::back_inserter(now), sim::arming_of);
  if (now == shown_) return;
  shown_ = std::move(now);
  discard_all(rows_);
  for (const sim::ArmedCrash& one : all) {
    rows_.push_back(make_row(one));
    layout()->addWidget(rows_.back());
  }
  setVisible(!all.empty());
}

QWidget* ArmedCrashBar::make_row(const sim::ArmedCrash& armed) {
  auto* row = new QWidget(this);
  auto* layout = new_row(row, 8);
  auto* chip = new Button(theme_, Button::Kind::Chip, Icon::Bolt,
                          q(scene::describe_armed_crash(armed)), row);
  chip->set_color(Color::Bad);
  chip->setToolTip(phrase("The failpoint is %1. Click to run until n%2 gets there.")
                       .arg(q(armed.point), q(armed.crash.member)));
  const std::uint32_t member = armed.crash.member;
  connect(chip, &QAbstractButton::clicked, this,
          [this, member] { session_->attempt(q(until_crashed(member))); });
  layout->addWidget(chip);
  const auto add_link = [&](const char* label, const std::function<void()>& act) {
    auto* link = new Button(theme_, Button::Kind::Link, Icon::None, phrase(label), row);
    link->set_compact(true);
    connect(link, &QAbstractButton::clicked, this, act);
    layout->addWidget(link);
  };
  if (scene::is_on_write_path(armed.point))
    add_link("Send a put", [this, member] { send_put(member); });
  add_link("Cancel",
           [this, line = script::fault_command_of(sim::repair_of(sim::arming_of(armed)))] {
             session_->attempt(q(line));
           });
  return row;
}

// Stops at the crash, whether it comes before the put's response or after it.
void ArmedCrashBar::send_put(std::uint32_t member) {
  auto lines = scene::make_form("put", session_->world()).and_then([](const scene::Form& form) {
    return scene::form_commands(form, {{"background", "1"}});
  });
  if (!lines) return session_->note(lines.error().detail);
  lines->push_back(until_crashed(member));
  session_->Controller::attempt(*lines);
}

}  // namespace orrery::gui
