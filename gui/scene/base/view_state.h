// ViewState is what the user has done to one panel: its filter, zoom, open folds and scroll position.
// A panel keeps one and passes it in the Scene. Pictures describe changes to it as strings, so the Qt
// debugger and the web app need no code for any particular view.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "gui/scene/base/framing.h"

namespace orrery::scene {

inline constexpr int kMinZoom = -3;
inline constexpr int kMaxZoom = 4;
// The host answers this view action itself, by turning all views to the headline's member.
inline constexpr std::string_view kFollowHeadline = "follow-headline";
// Likewise, by crashing a member. The member, the compaction's first step and the batch's last revision follow.
inline constexpr std::string_view kCrashInBatch = "scenario crash";

struct ViewState {
  std::string filter = {};
  std::string lookup = {};            // a key to look up in the interval tree without writing it
  int zoom = 0;                       // kMinZoom to kMaxZoom
  std::set<std::string> opened = {};  // names of the folds that are open
  // The first row and column shown. While they are unset, the view follows the last step.
  std::optional<std::int64_t> row = {};
  std::optional<std::int64_t> column = {};
  // How many moves of the last change, or nodes of the lookup, are shown; unset = their result.
  std::optional<std::size_t> move = {};
  Framing drawn = {};  // of the last picture
  Framing held = {};   // of the last picture before the step that led here

  // The size of the content relative to zoom 0.
  double zoom_factor() const;

  friend bool operator==(const ViewState&, const ViewState&) = default;
};

// Applies one action and returns whether the state changed. Malformed actions change nothing.
//   filter TEXT, lookup TEXT   set the text; without TEXT, clear it
//   toggle NAME                open or close a fold
//   only NAME                  open this fold and close all others; without NAME, close all
//   row N, column N            scroll
//   move N                     show the last change after N of its moves
//   zoom N                     set the zoom level
//   follow                     forget the scroll position and the move; hosts apply it after a command
//   hold                       the same, but keep the last picture's framing; hosts apply it after a step
//   reset                      forget everything; hosts apply it when another run is opened
bool apply_view_action(ViewState& state, std::string_view action);

}  // namespace orrery::scene
