// Lists the views that have their own panel, by name, with each one's draw function and whether it shows a single
// member.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "gui/scene/views/views.h"

namespace orrery::scene {

// What is known of the whole run: worked out when a view asks, and few do.
class RunFacts {
 public:
  virtual ~RunFacts() = default;

  virtual const Series& series() const = 0;
  virtual const std::vector<CheckLight>& checks() const = 0;
};

// After each step the end of the picture is brought into sight, as logs want it.
enum class Follow : std::uint8_t { Nothing, Bottom, Right };

struct PictureRow {
  const char* name;   // "raft-logs"
  const char* title;  // "Raft logs"
  Picture (*draw)(const RunFacts& run, const Scene& scene);
  Follow follow = Follow::Nothing;
  bool of_one = false;  // member, the one that is shown
  // In the stage's place, where that is another picture: then always of one member.
  Picture (*inside)(const RunFacts& run, const Scene& scene) = nullptr;
  // The picture is exactly as large as Scene::room and scrolls through its ViewState, so the panel
  // needs no scroll bars.
  bool fits = false;
};

std::span<const PictureRow> picture_rows();
// requires: a row of this name
const PictureRow& picture_row(std::string_view name);

}  // namespace orrery::scene
