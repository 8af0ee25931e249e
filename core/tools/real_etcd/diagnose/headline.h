// Writes the first line of a diagnosis: the findings, or else what was found to be sound and what that leaves out.
#pragma once

#include <span>
#include <string>

#include "real_etcd/diagnose/diagnosis.h"

namespace orrery::diagnose {

// `replayed` has the same members as `found`, with their stores after the replay of the logs.
std::string headline_of(std::span<const DirectoryScan> found,
                        std::span<const DirectoryScan> replayed, const Diagnosis& diagnosis);

}  // namespace orrery::diagnose
