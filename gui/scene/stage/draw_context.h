// DrawContext holds the state shared by the functions that draw the cluster diagram, and this file declares those
// functions.
//   in: stage.cc, draw_*.cc, cause_markers.cc
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/primitives.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/stage/scene_model.h"
#include "gui/scene/stage/stage.h"
#include "gui/scene/stage/stage_layout.h"

namespace orrery::scene {

// Where a vote is counted.
struct VoteMark {
  std::uint32_t candidate = 0;
  std::uint32_t voter = 0;
  Point place;
};

struct DrawnLink {
  StageLink link;
  Line line;
  Rect sign = {};  // the marker of a cut or of a fault
};

// The distance between adjacent vote circles.
constexpr double vote_pitch(double scale) {
  return 32 * scale;
}

struct DrawContext {
  const Scene& scene;
  const StageView& view;
  Picture& picture;
  const TextMeasurer& measurer;
  double scale = 1;  // of the text
  std::vector<StageMember> members = {};
  std::vector<std::uint32_t> clients = {};  // the clients shown
  bool has_logs = true;
  StageSizes sizes = {};
  StageLayout plan = {};
  std::vector<Rect> taken = {};  // areas that messages must avoid
  std::vector<VoteMark> marks = {};
  std::vector<DrawnLink> links = {};

  // The lecture view has no small text.
  Face small() const { return view.is_lecture ? Face::Body : Face::Label; }
  Face small_strong() const { return view.is_lecture ? Face::BodyStrong : Face::LabelStrong; }

  // Null if the member is not shown.
  const ClientPlacement* seat_of(std::uint32_t member) const;
  const Rect* card_of(std::uint32_t client) const;
  // The path between a client and its endpoint. Any other pair has none.
  std::optional<Line> way_of_client(const server::Address& from, const server::Address& to) const;
  // The endpoint of a link: the center of a member or of a client's card.
  std::optional<Point> place_of(const server::Address& address) const;
  bool is_selected(const Ref& ref) const { return scene.selected == ref; }

  Primitives brush() { return {picture, scene.metrics}; }
  // Draws text starting at x and centered on y, and returns its right edge.
  double write(Point from, const std::string& words, Face face, Color color = Color::Text);
  // Marks a member or a link that has a lasting fault.
  void fault_badge(Point centre, double radius, Icon icon);
};

// -- what they draw

void draw_member(DrawContext& draw_context, std::size_t member);
void draw_log(DrawContext& draw_context, const StageMember& member, const ClientPlacement& seat);
// In the detailed view, enlarges the log's area for the member's card, with the log above it if both fit.
void make_room_for_figures(const DrawContext& draw_context, StageSizes& sizes);
void draw_figures(DrawContext& draw_context, const StageMember& member, ClientPlacement seat);
void draw_client(DrawContext& draw_context, std::size_t client);
void draw_messages(DrawContext& draw_context);
void draw_links(DrawContext& draw_context);
void draw_cause_marks(DrawContext& draw_context);
// Call this last, so that links come last in reading order. They are selectable only where nothing else is.
void add_link_items(DrawContext& draw_context);

}  // namespace orrery::scene
