// Computes the positions of members, logs and clients in the cluster diagram.
//
// The layout depends only on which members and clients exist, never on log lengths or messages, so nothing jumps
// between steps. Up to three members have their logs below them, and more use two columns. A two-way partition gets a
// panel per side. When space is short, gaps shrink first, then circles and cells, and then logs fold earlier. Text
// never shrinks.
//   invariant: nothing overlaps; if the available space is too small, `size` exceeds it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {

// Text measurements and the sizes derived from them.
// units: pixels
struct StageSizes {
  double radius = 32;        // of a member, without its rings
  double least_radius = 24;  // the smallest radius that fits a name
  double cell = 32;          // a log cell's width, enough for its index
  double cell_height = 32;
  double least_cell_height = 24;
  double least_log = 0;        // minimum width of a log
  double gap = 4;              // between cells
  double label = 16;           // height of small words
  double body = 18;            // height of usual words
  double role = 110;           // width of the role label
  double pill = 150;           // width of a message
  double title = 0;            // height of a panel's title
  double vote = 11;            // radius of a vote's circle
  Size votes = Size(180, 40);  // a named circle per voter, and the tally
  Size card = Size(212, 88);   // of a client
  Size slim = Size(212, 48);   // the same in two lines
  Size legend = Size(170, 76);
};

// What is drawn below a member that has no other member below it.
enum class Below : std::uint8_t {
  Log,    // or its votes if logs are hidden; the role label goes on the outer side
  Card,   // detailed view: its card, placed like a log but much taller
  Words,  // a line that describes the member
};

struct StageCounts {
  std::size_t members = 1;
  Below below = Below::Log;
  // The indexes of the members on the other side of a two-way partition. Empty if there is none.
  std::vector<std::size_t> other_side = {};
  // For each client the index of the member that it talks to.
  std::vector<std::size_t> clients = {};
};

struct ClientPlacement {
  // Where the role label goes: on one line above the log, or on several lines next to the circle.
  enum class Words : std::uint8_t { InALine, Right, Left, Below };
  Point centre;
  double radius = 32;
  Rect words = {};
  Words side = Words::InALine;
  Rect log = {};    // its cells
  Rect votes = {};  // empty = no room, so they go next to the role label

  double ring() const { return radius * 39 / 32; }
  double halo() const { return radius * 47 / 32; }
  Rect circle() const;
  // Everything that is drawn for the member.
  std::vector<Rect> boxes(const StageSizes& sizes) const;
};

struct StageLayout {
  Size size;
  StageSizes sizes;  // as requested, or reduced to fit the height
  std::vector<ClientPlacement> seats;
  std::size_t slots = 8;  // cells that a log has room for
  std::vector<Rect> clients;
  bool is_slim = false;      // the clients' cards
  std::vector<Rect> panels;  // of the two sides
  Rect legend;               // empty = there is no room for it
};

inline constexpr std::size_t kMostCells = 8;

StageLayout plan_stage(const StageCounts& counts, Size room, const StageSizes& sizes);

double halo_of(double radius);
// The width of a log with room for so many cells.
double log_width(std::size_t cells, const StageSizes& sizes);
// From one member's outer ring to the other's.
Line link_between(const ClientPlacement& a, const ClientPlacement& b);
// The part of a line that lies outside the box at its end.
Line until_box(const Line& line, const Rect& box);
bool meets(const Rect& box, const Line& line);

}  // namespace orrery::scene
