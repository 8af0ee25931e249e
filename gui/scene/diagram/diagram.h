// A Diagram is the drawing of a figure in the book: bands of labeled cells, one below the other. It has no filter,
// scrolling or zoom, and is as tall as its contents. bands.h reads the bands from a run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::scene {

struct DiagramCell {
  // Of a blank cell, only the heading above it is drawn.
  enum class Tone : std::uint8_t { Plain, Blank, Absent, Changed, Safe, Harm };
  std::string text = {};
  std::string detail = {};  // a second line
  std::string above = {};
  Tone tone = Tone::Plain;
  bool is_tentative = false;  // dashed: not durable, not visible or not visited
  bool is_strong = false;     // a heavy outline: it holds a lock, or is in force
  bool is_committed = false;  // a green bar below it
  std::uint64_t term = 0;     // fills it with the term's color
  // The cells that have one are aligned across the bands of their grid.
  std::optional<std::size_t> column = {};
  std::optional<double> share = {};  // fills it from the left, as a meter
  // A line leads to it from each cell whose `id` is among `parents`.
  std::string id = {};
  std::vector<std::string> parents = {};
};

// A message between two of a band's parties.
struct DiagramArrow {
  std::size_t from = 0;
  std::size_t to = 0;
  std::string text;
  bool is_in_flight = false;
  bool is_refusal = false;
  DiagramCell::Tone tone = DiagramCell::Tone::Plain;
};

struct DiagramBand {
  std::string label = {};
  std::string detail = {};  // below the label
  std::vector<DiagramCell> cells = {};
  std::string note = {};  // after the cells
  std::string grid = {};  // bands with the same one share their columns
  // A band with parties is a sequence diagram, and has no cells.
  std::vector<std::string> parties = {};
  std::vector<DiagramArrow> arrows = {};
  bool begins_group = false;
  std::string id = {};  // for finding it in another diagram, if its label changes
};

using Diagram = std::vector<DiagramBand>;

// The columns of this grid are moments. If they do not fit, all of its bands continue together, as staves do.
inline constexpr const char* kTimeGrid = "lanes";

// Gives this tone to what `other` lacks in its band of the same label.
void mark_differences(Diagram& diagram, const Diagram& other, DiagramCell::Tone tone);
// Harm may be that something is not there. So a band without harm gets a cell for what only `correct` has in it.
void add_missing_cells(Diagram& diagram, const Diagram& correct);
// Gives this tone to the cells that contain the text. Returns false if there is none.
bool mark_cells(Diagram& diagram, std::string_view text, DiagramCell::Tone tone);
// A line for each band.
std::string diagram_text(const Diagram& diagram);

// How many columns of kTimeGrid fit in a row; nothing if all do.
std::optional<std::size_t> moments_in_a_row(std::vector<Diagram> diagrams, double width,
                                            const Metrics& metrics);

// Draws the diagrams of one figure, so that a band, a party or a column has the same place in all that have it.
std::vector<Picture> draw_diagrams(std::vector<Diagram> diagrams, double width,
                                   const Metrics& metrics);

}  // namespace orrery::scene
