#include "gui/scene/base/view_state.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace orrery::scene {
namespace {

// A table instead of pow(), whose last bit differs between C libraries.
constexpr std::array<double, kMaxZoom - kMinZoom + 1> kZoomFactors{0.55, 0.7, 0.85, 1,
                                                                   1.25, 1.6, 2.2,  3};

std::optional<std::int64_t> action_number(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}

void apply_numeric_action(ViewState& state, std::string_view verb, std::int64_t number) {
  if (verb == "row") state.row = std::max<std::int64_t>(0, number);
  if (verb == "column") state.column = std::max<std::int64_t>(0, number);
  if (verb == "move") {
    state.move = static_cast<std::size_t>(std::max<std::int64_t>(0, number));
    state.row = std::nullopt;
  }
  if (verb == "zoom") {
    state.zoom = static_cast<int>(std::clamp<std::int64_t>(number, kMinZoom, kMaxZoom));
  }
}

}  // namespace

double ViewState::zoom_factor() const {
  return kZoomFactors[static_cast<std::size_t>(std::clamp(zoom, kMinZoom, kMaxZoom) - kMinZoom)];
}

bool apply_view_action(ViewState& state, std::string_view action) {
  const ViewState before = state;
  const std::size_t blank = action.find(' ');
  const std::string_view verb = action.substr(0, blank);
  const std::string argument(blank == std::string_view::npos ? "" : action.substr(blank + 1));
  if (verb == "filter" || verb == "lookup") {
    (verb == "filter" ? state.filter : state.lookup) = argument;
    state.row = state.column = std::nullopt;
  } else if (verb == "toggle") {
    if (!argument.empty() && state.opened.erase(argument) == 0) state.opened.insert(argument);
  } else if (verb == "only") {
    state.opened.clear();
    if (!argument.empty()) state.opened.insert(argument);
    state.row = std::nullopt;
  } else if (verb == "follow" || verb == "hold") {
    if (verb == "follow") state.drawn = {};
    state.held = state.drawn;
    state.move = std::nullopt;
    state.row = state.column = std::nullopt;
  } else if (verb == "reset") {
    state = {};
  } else if (const auto number = action_number(argument)) {
    apply_numeric_action(state, verb, *number);
  }
  const bool keeps_framing =
      state.zoom == before.zoom && state.filter == before.filter && state.opened == before.opened;
  if (!keeps_framing) state.held = {};
  return state != before;
}

}  // namespace orrery::scene
