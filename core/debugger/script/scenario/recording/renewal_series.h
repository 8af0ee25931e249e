// Groups a recording's renewals, so that those of one lease at a steady interval are one line.
#pragma once

#include <cstddef>
#include <vector>

#include "script/scenario/recording/recording.h"

namespace orrery::scenario {

struct RenewalSeries {
  std::vector<std::size_t> attempts;
  Nanos interval = {};
  // The program would have gone on if nothing had stopped it, so an experiment without that fault keeps the lease.
  bool is_endless = false;
  bool ends_at_stopped_member = false;
};

// Without `may_group`, each renewal is a series of its own.
std::vector<RenewalSeries> renewal_series_of(const ClientRecording& recording, bool may_group);

}  // namespace orrery::scenario
