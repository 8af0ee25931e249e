// Lists the views that have their own panel, by name, with each one's draw function and whether it shows a single
// member.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "gui/scene/queries/followed_member.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {

// Facts about the whole run. They are computed on demand, because few views need them.
class RunFacts {
 public:
  virtual ~RunFacts() = default;

  virtual const Series& series() const = 0;
  virtual const std::vector<CheckLight>& checks() const = 0;
};

// Which edge to scroll into view after each step, as a growing log needs.
enum class Follow : std::uint8_t { Nothing, Bottom, Right };

struct PictureRow {
  const char* name;   // "raft-logs"
  const char* title;  // "Raft logs"
  Picture (*draw)(const RunFacts& run, const Scene& scene);
  Follow follow = Follow::Nothing;
  bool of_one = false;                     // shows only the selected member
  MemberTopic topic = MemberTopic::Other;  // in the Debugger, it follows the steps that touch this
  // The picture is exactly as large as Scene::room and scrolls through its ViewState, so the panel
  // needs no scroll bars.
  bool fits = false;
};

std::span<const PictureRow> picture_rows();
// requires: a view with this name exists
const PictureRow& picture_row(std::string_view name);

}  // namespace orrery::scene
