// Detail: how much of what happens counts as a step of its own.
//   used by: Session (Step and Back), views    uses: nothing
//   ideas:   student: what a person would tell. Storage: also what reaches the disk. Engineer: every phase.
#pragma once

#include <cstdint>

namespace orrery::scene {

enum class Detail : std::uint8_t { Student, Storage, Engineer };

}  // namespace orrery::scene
