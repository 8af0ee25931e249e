// What both front ends show of a crash that waits for its failpoint (sim/armed_crash.h), and the commands behind it.
#pragma once

#include <string>
#include <vector>

namespace orrery::gui {

class Controller;

struct ArmedCrashOffer {
  std::string words;  // "n2 will crash before the WAL fsync"
  std::string tooltip;
  std::string run_to_crash;
  // They stop at the crash, whether it comes before the put's response or after it. Empty if no put leads there.
  std::vector<std::string> send_put;
  std::string cancel;

  friend bool operator==(const ArmedCrashOffer&, const ArmedCrashOffer&) = default;
};

// Leaves out the crashes that a lab hides.
std::vector<ArmedCrashOffer> armed_crash_offers(const Controller& host);

}  // namespace orrery::gui
