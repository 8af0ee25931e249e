// Holds what the Requests panels share: which request they show, how they link it to the other views, and how they
// scroll a list of rows.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/requests/request_facts.h"

namespace orrery::scene {

// In pixels at a text size of 100 %.
inline constexpr double kRequestFooter = 26;

// The request that is selected, directly or through its entry, revision, watcher or lease; 0 if there is none.
trace::RequestNumber selected_request(const RequestFacts& facts, const Scene& scene);
// The request that the last steps worked on; 0 if none has begun.
trace::RequestNumber latest_request(const RequestFacts& facts, const Scene& scene);
// The selected request, or else the latest.
trace::RequestNumber shown_request(const RequestFacts& facts, const Scene& scene);

// Selecting this highlights the request's entry, revision and watchers in the other views.
Ref request_ref(const RequestFacts& facts, const Scene& scene, trace::RequestNumber request);

// Whether the step is one of those between the scene's two worlds, or the step at the cursor after going back.
bool is_touched_step(const Scene& scene, std::size_t step);

// "0.2 ms", "12 ms", "5.0 s".
std::string elapsed_text(Nanos duration);
Color outcome_color(trace::RequestOutcome outcome);
// Prepares recorded text for a row: control characters become spaces, and password hashes are hidden.
std::string single_line(const std::string& text);

// The picture of a panel while the index has not reached the cursor.
Picture draw_indexing(const RequestFacts& facts, const Scene& scene);
// The same for a panel that may be empty. It stays small while the part that is indexed has nothing for it.
Picture draw_indexing(const RequestFacts& facts, const Scene& scene, bool is_empty_so_far);

// The rows of a list that fit into an area.
struct RowWindow {
  std::size_t first = 0;
  std::size_t end = 0;
  double top = 0;
  double pitch = 0;

  bool shows(std::size_t row) const { return row >= first && row < end; }
  // The row's highlighted background.
  Rect band(const Canvas& canvas, std::size_t row) const;
};

// The height of a row at the view's zoom. Rows get tighter if that makes all `count` of them fit.
double row_pitch(const Canvas& canvas, const Scene& scene, double height, std::size_t count);
// Adds the scroll gestures. Unless the user has scrolled, the window contains the row `followed`.
RowWindow scroll_window(Canvas& canvas, const Scene& scene, const Rect& area, std::size_t count,
                        std::size_t followed);

// The part of a row between two x positions.
Rect cell_of(const Rect& band, double left, double right);
// Breaks text into at most `max_lines` lines of a footer. The last line takes whatever is left.
std::vector<std::string> footer_lines(const Canvas& canvas, const Scene& scene,
                                      const std::string& text, std::size_t max_lines);

}  // namespace orrery::scene
