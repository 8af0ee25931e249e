// Draws a figure's panes: the debugger's views or a diagram, and then the listings.
#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/scene/diagram/bands.h"
#include "gui/scene/views/view_registry.h"
#include "gui/session/figure/figure.h"

namespace orrery::gui {
namespace {

// On a phone, Cluster needs a row for its client's card above the ring, or else it gives up the members' logs.
constexpr double kPhoneWidth = 420;
constexpr int kCardRow = 70;
// A narrower map would lose its labels, so a phone scrolls it sideways.
constexpr double kNarrowestMap = 680;

// A block that fails has no frame. The reader gets its error on using it.
void add_frames(const Figure& opening, std::vector<FigureFrame>& out) {
  out.push_back(opening.frame());
  Figure stepped = opening;
  for (const FigureControl& control : opening.controls()) {
    const FigureBlock& block = opening.definition().controls[control.index];
    if (block.kind == FigureBlock::Kind::Switch) continue;
    Figure fresh = opening;
    Figure& used = block.kind == FigureBlock::Kind::Step ? stepped : fresh;
    for (std::size_t value = 0; value < std::max<std::size_t>(block.values.size(), 1); ++value) {
      if (used.use(control.index, value)) out.push_back(used.frame());
    }
  }
}

// The code stays in sight during later steps, but what ran and the values belong to its own step.
std::vector<FigureListing> without_run(std::vector<FigureListing> listings) {
  for (FigureListing& listing : listings) {
    listing.where = "from an earlier step";
    for (ListedStatement& row : listing.rows) {
      if (row.look == ListedStatement::Look::Lit) row.look = ListedStatement::Look::Plain;
      row.has_run = false;
      row.statement.comment.clear();
    }
  }
  return listings;
}

// For the steps before the first listing.
std::string where_the_code_is(const FigureDefinition& definition) {
  const auto has_code = [](const FigureBlock& block) {
    return std::ranges::any_of(block.actions, [](const FigureLine& line) {
      return line.kind == FigureLine::Kind::Code || line.kind == FigureLine::Kind::Bug;
    });
  };
  std::vector<std::string> places;
  if (has_code(definition.start)) places.emplace_back("the start");
  std::size_t steps = 0;
  for (const FigureBlock& block : definition.controls) {
    const std::string name =
        block.kind == FigureBlock::Kind::Step ? text("step {}", ++steps) : block.label;
    if (has_code(block)) places.push_back(name);
  }
  return places.empty() ? "" : text("Code appears at {}.", joined(places, ", "));
}

// Marks what the step changed, unless the block names its subject, and what the bug changed, unless it names the harm.
Result<void> mark_diagrams(std::vector<scene::Diagram>& diagrams,
                           const std::vector<scene::Diagram>& earlier, const FigureBlock& block) {
  using Tone = scene::DiagramCell::Tone;
  using enum FigureLine::Kind;
  const bool names_subject = std::ranges::count(block.actions, Subject, &FigureLine::kind) > 0;
  for (std::size_t side = 0; side < earlier.size() && !names_subject; ++side)
    scene::mark_differences(diagrams[side], earlier[side], Tone::Changed);
  scene::Diagram& first = diagrams.front();
  if (diagrams.size() == 2) scene::mark_differences(diagrams.back(), first, Tone::Safe);
  if (diagrams.size() == 2 && std::ranges::count(block.actions, Harm, &FigureLine::kind) == 0) {
    scene::mark_differences(first, diagrams.back(), Tone::Harm);
    scene::add_missing_cells(first, diagrams.back());
  }
  for (const FigureLine& line : block.actions) {
    if (line.kind != Harm && line.kind != Subject) continue;
    if (scene::mark_cells(first, trimmed(line.source.text),
                          line.kind == Harm ? Tone::Harm : Tone::Changed))
      continue;
    return script::fail_at({line.source.file, line.source.number, 1},
                           text("no cell has this text:\n{}", scene::diagram_text(first)),
                           Errc::Expectation);
  }
  return {};
}

}  // namespace

Result<void> Figure::illustrate(const FigureBlock& block) {
  if (auto read = read_diagrams(block); !read) return read;
  if (!state_.listings.empty())
    state_.earlier_listings = without_run(std::exchange(state_.listings, {}));
  for (const FigureLine& line : block.actions) {
    const FigureRun& shown = run(line.side.value_or(0));
    if (line.kind == FigureLine::Kind::Code) {
      auto found = find_listing(shown.interpreter(), shown.block_begin(), line);
      if (!found) return fail(found.error());
      if (line.side) found->where += text(" ({})", definition_->sides[*line.side]);
      state_.listings.push_back(*std::move(found));
    } else if (line.kind == FigureLine::Kind::Bug) {
      auto found = find_bug_listings(run().interpreter(), line);
      if (!found) return fail(found.error());
      state_.listings = *std::move(found);
    }
  }
  return {};
}

// A block without `draw` lines keeps those of the block before it.
Result<void> Figure::read_diagrams(const FigureBlock& block) {
  std::vector<FigureLine> bands;
  for (const FigureLine& line : block.actions) {
    if (line.kind == FigureLine::Kind::Band) bands.push_back(line);
  }
  if (!bands.empty()) state_.bands = std::move(bands);
  const std::vector<scene::Diagram> earlier = std::exchange(state_.diagrams, {});
  for (std::size_t side = 0; side < state_.runs.size(); ++side) {
    const FigureRun& one = state_.runs[side];
    scene::Diagram& diagram = state_.diagrams.emplace_back();
    for (const FigureLine& line : state_.bands) {
      if (line.side.value_or(side) != side) continue;
      const auto added = scene::add_bands(diagram, line.source.text,
                                          {one.interpreter(), one.block_begin(), one.beginning()});
      if (!added)
        return script::fail_at({line.source.file, line.source.number, 1}, added.error().detail);
    }
  }
  return mark_diagrams(state_.diagrams, earlier, block);
}

std::size_t Figure::debugged_step() const {
  const bool has_listing = !state_.listings.empty() && state_.runs.size() == 1;
  return has_listing ? state_.listings.back().step : run().timeline().position();
}

FigureFrame Figure::frame() const {
  return {caption(), definition_->views.empty() ? state_.diagrams : std::vector<scene::Diagram>(),
          state_.listings, state_.earlier_listings};
}

const std::vector<FigureFrame>& Figure::frames() const {
  const bool has_steps =
      !definition_->has_timeline &&
      std::ranges::count(definition_->controls, FigureBlock::Kind::Step, &FigureBlock::kind) > 0;
  if (!frames_->empty() || (!definition_->views.empty() && !has_steps)) return *frames_;
  Figure opening = *this;
  opening.reset();
  add_frames(opening, *frames_);
  if (!definition_->rule.empty() && opening.flip_switch()) add_frames(opening, *frames_);
  return *frames_;
}

std::vector<FigurePane> Figure::draw(double width, const scene::Metrics& metrics) const {
  std::vector<FigureFrame> all = frames();
  all.push_back(frame());
  std::vector<FigurePane> out =
      lay_out_frame(all, where_the_code_is(*definition_), is_code_unfolded_, width, metrics);
  if (definition_->views.empty()) {
    for (std::size_t side = 0; side < definition_->sides.size(); ++side)
      out[side].title = definition_->sides[side];
    return out;
  }
  const double each = drawing_width(pane_count(), width, metrics);
  for (std::size_t pane = pane_count(); pane-- > 0;)
    out.insert(out.begin(), draw_pane(pane, each, metrics));
  if (each < width) {
    const double height = std::max(out[0].picture.size.height(), out[1].picture.size.height());
    for (FigurePane& pane : std::span(out).first(2)) pane.picture.size.set_height(height);
  }
  return out;
}

FigurePane Figure::draw_pane(std::size_t pane, double width, const scene::Metrics& metrics) const {
  if (definition_->views.empty()) {
    return {definition_->sides.empty() ? "" : definition_->sides[pane],
            scene::draw_diagrams({state_.diagrams[pane]}, width, metrics).front()};
  }
  const FigureView& view = definition_->views[pane % definition_->views.size()];
  const scene::PictureRow& row = scene::picture_row(view.name);
  const FigureRun& shown = state_.runs[side_of(pane)];
  const narration::Evidence evidence = shows_narration_ && placed_caption() == nullptr
                                           ? shown.narrated().evidence
                                           : narration::Evidence();
  scene::Scene input = shown.scene_of(view.member, row.topic, evidence);
  input.metrics = metrics;
  const bool is_on_phone = pane_count() == 1 && row.name == std::string_view("cluster") &&
                           width * 100 < kPhoneWidth * metrics.percent;
  const double height = height_.value_or(definition_->height + (is_on_phone ? kCardRow : 0));
  if (row.name == std::string_view("member-map"))
    width = std::max(width, kNarrowestMap * metrics.percent / 100);
  input.viewport_size = scene::Size(width, height * metrics.percent / 100.0);
  input.visible = scene::Rect({}, input.viewport_size);
  input.view = state_.views[pane];
  const std::string title = definition_->sides.empty() ? row.title : definition_->sides[pane];
  return {row.of_one ? text("{}, n{}", title, input.member) : title, row.draw(shown, input)};
}

scene::Picture Figure::still_picture(std::size_t pane) const {
  const double width = drawing_width(pane_count(), kStillWidth, {});
  return draw_pane(pane, width, {.measurer = &scene::svg_measurer()}).picture;
}

}  // namespace orrery::gui
