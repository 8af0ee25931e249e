#include "gui/session/armed_crash_offers.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/actions/failpoint_options.h"
#include "gui/session/controller.h"
#include "script/faults/fault_actions.h"
#include "sim/fault_repairs.h"

namespace orrery::gui {
namespace {

std::vector<std::string> background_put_then(const sim::World& world, const std::string& line) {
  auto lines = scene::make_form("put", world).and_then([](const scene::Form& form) {
    return scene::form_commands(form, {{"background", "1"}});
  });
  if (!lines) return {};
  lines->push_back(line);
  return *lines;
}

}  // namespace

std::vector<ArmedCrashOffer> armed_crash_offers(const Controller& host) {
  std::vector<ArmedCrashOffer> out;
  for (const sim::ArmedCrash& armed : sim::armed_crashes(host.world())) {
    const sim::Action arming = sim::arming_of(armed);
    if (std::ranges::count(host.lab_player().hidden_faults().lasting, arming) > 0) continue;
    const std::uint32_t member = armed.crash.member;
    ArmedCrashOffer& offer = out.emplace_back();
    offer.words = scene::describe_armed_crash(armed);
    offer.tooltip =
        text("The failpoint is {}. Click to run until n{} gets there.", armed.point, member);
    offer.run_to_crash = text("until n{}.status != up within 10s", member);
    if (scene::is_on_write_path(armed.point))
      offer.send_put = background_put_then(host.world(), offer.run_to_crash);
    offer.cancel = script::fault_command_of(sim::repair_of(arming));
  }
  return out;
}

}  // namespace orrery::gui
