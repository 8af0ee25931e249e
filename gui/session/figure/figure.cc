#include "gui/session/figure/figure.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/status_text.h"
#include "script/language/expression/expression.h"
#include "sim/branches.h"

namespace orrery::gui {
namespace {

std::string with_placeholder(std::string line, std::string_view name, std::string_view value) {
  for (std::size_t at = line.find(name); at != std::string::npos;
       at = line.find(name, at + value.size())) {
    line.replace(at, name.size(), value);
  }
  return line;
}

script::SourceLine with_argument(script::SourceLine line, const std::string& argument) {
  if (argument.empty()) return line;
  line.text =
      with_placeholder(with_placeholder(line.text, "{value}", argument), "{member}", argument);
  return line;
}

std::string on_one_line(std::string_view lines) {
  const auto fields = split_fields(lines);
  return joined({fields.begin(), fields.end()}, " ");
}

// Everything that a reader can read in the picture, a line for each label and tooltip.
std::string readable_text(const scene::Picture& picture) {
  std::string out = picture.subtitle + "\n" + picture.text_twin();
  for (const scene::Shape& shape : picture.shapes) {
    if (!shape.text.empty()) out += "\n" + shape.text;
  }
  return out;
}

// A view's own Restart link counts as the member, so that it gets the same caption. Returns 0 for other items.
std::uint32_t clicked_member(const scene::Item& item) {
  constexpr std::string_view kRestart = "restart n";
  if (!item.is_button) return item.ref.kind == scene::Ref::Kind::Member ? item.ref.member : 0;
  if (!item.command.starts_with(kRestart)) return 0;
  return leading_number<std::uint32_t>(std::string_view(item.command).substr(kRestart.size()));
}

std::vector<sim::Action> deliveries_in(const sim::World& world) {
  std::vector<sim::Action> out;
  for (const sim::EnabledAction& one : world.enabled()) {
    if (holds_alternative<sim::Deliver>(one.action)) out.push_back(one.action);
  }
  return out;
}

// A lab's text keeps braces that hold no expression, but in a caption they are a mistake.
Result<void> check_braces(const script::SourceLine& caption) {
  const std::string_view line = caption.text;
  for (std::size_t at = line.find('{'); at != std::string::npos; at = line.find('{', at + 1)) {
    const std::string_view inside = line.substr(at + 1, line.find('}', at) - at - 1);
    if (inside == "output") continue;
    const auto parsed = script::parse_filling(inside);
    if (!parsed) return script::fail_at(caption.place(at), parsed.error().detail);
  }
  return {};
}

std::unexpected<Error> not_found_in(const script::SourceLine& line, std::string_view where,
                                    std::string_view contents) {
  return script::fail_at({line.file, line.number, 1},
                         text("{} is not in {}:\n{}", quoted(trimmed(line.text)), where, contents),
                         Errc::Expectation);
}

}  // namespace

Figure::Figure(FigureDefinition definition)
    : definition_(std::make_shared<const FigureDefinition>(std::move(definition))),
      frames_(std::make_shared<std::vector<FigureFrame>>()) {
  state_.runs.resize(std::max<std::size_t>(definition_->sides.size(), 1));
  state_.views.resize(state_.runs.size() * std::max<std::size_t>(definition_->views.size(), 1));
  state_.values.resize(definition_->controls.size());
}

Result<Figure> Figure::open(FigureDefinition definition) {
  Figure figure(std::move(definition));
  if (const auto played = figure.play_opening(); !played) return fail(played.error());
  figure.opening_ = std::make_shared<const Figure>(figure);
  return figure;
}

// The start's caption is chosen last, because it describes the picture with the sliders at their first positions.
Result<void> Figure::play_opening() {
  const FigureBlock& start = definition_->start;
  if (auto done = perform_all(start.actions, {}); !done) return done;
  if (auto drawn = illustrate(start); !drawn) return drawn;
  for (FigureRun& one : state_.runs) one.highlight_last_command();
  for (std::size_t control = 0; control < definition_->controls.size(); ++control) {
    const FigureBlock& block = definition_->controls[control];
    if (const auto offered = is_offered(block, "n1"); !offered) return fail(offered.error());
    if (block.kind != FigureBlock::Kind::Slider) continue;
    if (auto moved = move_slider(control, block.first_value); !moved) return moved;
  }
  if (!start.captions.empty()) chosen_caption_ = choose_caption(start, {});
  return {};
}

void Figure::reset() {
  Figure fresh = *opening_;
  fresh.opening_ = opening_;
  fresh.frames_ = frames_;
  fresh.is_code_unfolded_ = is_code_unfolded_;
  *this = std::move(fresh);
}

Result<void> Figure::use(std::size_t control, std::size_t value) {
  using enum FigureBlock::Kind;
  if (control >= definition_->controls.size() || definition_->controls[control].kind == Click) {
    return fail(Errc::OutOfRange, text("the figure has no control {}", control));
  }
  const FigureBlock& block = definition_->controls[control];
  if (block.kind == Slider && value >= block.values.size()) {
    return fail(Errc::OutOfRange, text("{} has only {} values", block.label, block.values.size()));
  }
  if (!is_offered(block).value_or(false)) {
    return fail(Errc::InvalidState, text("{} is not offered now", quoted(block.label)));
  }
  Figure next = *this;
  Result<void> done;
  if (block.kind == Step) {
    done = next.take_step(control);
  } else if (block.kind == Switch) {
    // The start looks the same without the rule, so the figure goes on to where it matters.
    const bool has_steps = control > 0 && definition_->controls[control - 1].kind == Step;
    if (!state_.step && has_steps && definition_->is_rule_on) next.state_.step = control - 1;
    done = next.flip_switch();
  } else if (block.kind == Slider) {
    done = next.move_slider(control, value);
  } else {
    done = next.play(block);
  }
  if (done) *this = std::move(next);
  return done;
}

Result<void> Figure::take_step(std::size_t control) {
  const bool continues = after_step_.state && after_step_.control < control;
  state_ = continues ? *after_step_.state : opening_->state_;
  for (std::size_t at = continues ? after_step_.control + 1 : 0; at <= control; ++at) {
    const FigureBlock& block = definition_->controls[at];
    if (block.kind != FigureBlock::Kind::Step) continue;
    if (auto played = play(block); !played) return played;
  }
  state_.step = control;
  after_step_ = {control, std::make_shared<const State>(state_)};
  return {};
}

// The run starts again with the rule the other way, and goes to the same step.
Result<void> Figure::flip_switch() {
  auto other =
      parse_figure(definition_->start.place.file, definition_->source, !definition_->is_rule_on)
          .and_then(open);
  if (!other) return fail(other.error());
  const std::optional<std::size_t> step = state_.step;
  other->is_code_unfolded_ = is_code_unfolded_;
  other->frames_ = frames_;
  *this = *std::move(other);
  return step ? take_step(*step) : Result<void>();
}

Result<void> Figure::move_slider(std::size_t control, std::size_t value) {
  const bool is_moved_again = before_slider_.state && before_slider_.control == control;
  const auto origin = is_moved_again ? before_slider_.state : std::make_shared<const State>(state_);
  if (is_moved_again) state_ = *origin;
  state_.values[control] = value;
  const FigureBlock& block = definition_->controls[control];
  const Result<void> played = play(block, block.values[value]);
  before_slider_ = {control, origin};
  return played;
}

Result<void> Figure::click(std::size_t pane, const scene::Item& item) {
  if (pane > pane_count()) return fail(Errc::OutOfRange, text("the figure has no pane {}", pane));
  // Only a folded listing has something to click.
  if (pane >= pane_count() || definition_->views.empty()) {
    if (!item.view_action.empty()) is_code_unfolded_ = !is_code_unfolded_;
    return {};
  }
  const std::uint32_t member = clicked_member(item);
  const FigureBlock* block = member != 0 ? click_block(member) : nullptr;
  if (block == nullptr && (!item.is_button || item.command.empty())) {
    apply_view_action(pane, item.view_action);
    if (!item.view_action.empty()) return {};
    state_.runs[side_of(pane)].select(item.ref);
    item_description_ = item.name;
    return {};
  }
  Figure next = *this;
  const Result<void> done = block != nullptr ? next.play(*block, text("n{}", member))
                                             : next.press_button(side_of(pane), item.command);
  if (done) *this = std::move(next);
  return done;
}

// A figure has no Step button, so a button that acts on the cluster is followed by its consequences.
Result<void> Figure::press_button(std::size_t side, const std::string& command) {
  const FigureBlock own{.actions = {{.source = {"figure", 1, command}, .side = side}}};
  const std::size_t from = state_.runs[side].timeline().position();
  if (auto played = play(own); !played) return played;
  const sim::Timeline& timeline = state_.runs[side].timeline();
  const bool has_acted = timeline.at_tip() && timeline.position() > from &&
                         narration::is_act_of_people(timeline.action_before(timeline.position()));
  return has_acted ? state_.runs[side].execute({"figure", 1, "run 1s"}) : Result<void>();
}

void Figure::apply_view_action(std::size_t pane, std::string_view action) {
  if (pane >= pane_count()) return;
  scene::ViewState& view = state_.views[pane];
  const scene::ViewState before = view;
  scene::apply_view_action(view, action);
  if (view.lookup == before.lookup && view.filter == before.filter) return;
  // The captions were about the old key or filter.
  state_.captions.clear();
  item_description_ = still_picture(pane).subtitle;
}

void Figure::idle() {
  constexpr int kMaxSteps = 50;
  FigureRun& shown = state_.runs.front();
  const std::vector<sim::Action> before = deliveries_in(shown.timeline().world());
  shown.begin_block();
  for (int i = 0; i < kMaxSteps && deliveries_in(shown.timeline().world()) == before; ++i) {
    if (!shown.execute({"figure", 1, "step 1"})) return;
  }
}

void Figure::seek(std::size_t position) {
  shows_narration_ = true;
  state_.runs.front().seek(std::min(position, branch_of(run().timeline()).length()));
  for (scene::ViewState& view : state_.views) scene::apply_view_action(view, "follow");
  item_description_.clear();
}

Result<void> Figure::play(const FigureBlock& block, const Argument& argument) {
  shows_narration_ = false;
  const sim::BranchId branch = run().timeline().branch();
  const std::uint64_t timelines = run().timelines();
  for (FigureRun& one : state_.runs) one.begin_block();
  // A block's captions are about the whole picture, which the reader's filter, folds or zoom may hide. A picture's own
  // button has no place.
  if (!block.place.file.empty()) std::ranges::fill(state_.views, scene::ViewState());
  for (scene::ViewState& view : state_.views) scene::apply_view_action(view, "follow");
  if (auto done = perform_all(block.actions, argument); !done) return done;
  if (auto drawn = illustrate(block); !drawn) return drawn;
  if (timelines != run().timelines()) {
    state_.captions.clear();
  } else if (branch != run().timeline().branch()) {
    const std::size_t fork = sim::common_past(run().timeline(), branch, run().timeline().branch());
    std::erase_if(state_.captions, [&](const PlacedCaption& one) { return one.position > fork; });
  }
  state_.step.reset();
  before_slider_ = {};
  item_description_.clear();
  chosen_caption_ = choose_caption(block, argument);
  return {};
}

Result<void> Figure::perform_all(const std::vector<FigureLine>& lines, const Argument& argument) {
  for (FigureLine line : lines) {
    line.source = with_argument(line.source, argument);
    for (std::size_t side = 0; side < state_.runs.size(); ++side) {
      if (line.side.value_or(side) != side) continue;
      if (auto done = perform(line, side); !done) return done;
    }
  }
  return {};
}

Result<void> Figure::perform(const FigureLine& line, std::size_t side) {
  using enum FigureLine::Kind;
  FigureRun& target = state_.runs[side];
  const std::string_view argument = trimmed(line.source.text);
  if (line.kind == Band || line.kind == Code || line.kind == Bug || line.kind == Harm ||
      line.kind == Subject)
    return {};
  if (line.kind == Shows) return require_shown(line.source, side);
  if (line.kind == Prints) {
    if (on_one_line(target.printed()).contains(argument)) return {};
    return not_found_in(line.source, "what the block printed", target.printed());
  }
  return target.execute(line.source);
}

Result<void> Figure::require_shown(const script::SourceLine& label, std::size_t side) const {
  std::string shown;
  for (std::size_t pane = 0; pane < pane_count(); ++pane) {
    if (side_of(pane) == side) shown += readable_text(still_picture(pane)) + "\n";
  }
  if (shown.contains(trimmed(label.text))) return {};
  return not_found_in(label, "the picture", shown);
}

// Assertions run on a copy, because `expect eventually` makes steps.
Result<std::uint32_t> Figure::choose_caption(const FigureBlock& block, const Argument& argument) {
  std::erase_if(state_.captions, [&](const PlacedCaption& one) {
    return one.position == run().timeline().position();
  });
  std::vector<std::string> failures;
  for (const FigureCaption& caption : block.captions) {
    const auto sentence = Figure(*this).perform_all(caption.assertions, argument).and_then([&] {
      return filled(with_argument(caption.source, argument));
    });
    if (sentence) {
      state_.captions.push_back({run().timeline().position(), *sentence});
      return caption.source.number;
    }
    failures.push_back(sentence.error().detail);
  }
  if (failures.empty()) return 0U;
  return fail(Errc::Expectation, joined(failures, "\n"));
}

const Figure::PlacedCaption* Figure::placed_caption() const {
  const auto found =
      std::ranges::find(state_.captions, run().timeline().position(), &PlacedCaption::position);
  return found == state_.captions.end() ? nullptr : &*found;
}

Result<std::string> Figure::filled(const script::SourceLine& caption) const {
  if (auto checked = check_braces(caption); !checked) return fail(checked.error());
  auto sentence = run().filled(trimmed(caption.text));
  if (!sentence) return script::fail_at(caption.place(0), sentence.error().detail);
  return with_placeholder(*sentence, "{output}", on_one_line(run().last_output()));
}

Result<bool> Figure::is_offered(const FigureBlock& block, const Argument& argument) const {
  return block.condition ? run().holds(with_argument(*block.condition, argument)) : true;
}

const FigureBlock* Figure::click_block(std::uint32_t member) const {
  for (const FigureBlock& block : definition_->controls) {
    if (block.kind != FigureBlock::Kind::Click) continue;
    if (is_offered(block, text("n{}", member)).value_or(false)) return &block;
  }
  return nullptr;
}

std::string Figure::caption() const {
  if (!item_description_.empty()) return item_description_;
  const PlacedCaption* placed = placed_caption();
  return placed == nullptr ? run().narrated().telling.sentence.text : placed->text;
}

std::vector<FigureControl> Figure::controls() const {
  std::vector<FigureControl> out;
  for (std::size_t index = 0; index < definition_->controls.size(); ++index) {
    const FigureBlock& block = definition_->controls[index];
    if (block.kind == FigureBlock::Kind::Click) continue;
    out.push_back({.index = index,
                   .label = run().filled(block.label).value_or(block.label),
                   .is_offered = is_offered(block).value_or(false),
                   .is_current = block.kind == FigureBlock::Kind::Switch ? definition_->is_rule_on
                                                                         : state_.step == index,
                   .value = state_.values[index]});
    if (block.kind == FigureBlock::Kind::Slider) out.back().word = block.values[out.back().value];
  }
  return out;
}

std::vector<std::size_t> Figure::stops() const {
  std::vector<std::size_t> out = fixed_stops();
  const std::size_t cursor = run().timeline().position();
  const auto at = std::ranges::lower_bound(out, cursor);
  if (at == out.end() || *at != cursor) out.insert(at, cursor);
  return out;
}

std::vector<std::size_t> Figure::fixed_stops() const {
  const std::vector<narration::Rank>& ranks = run().branch_summary().ranks();
  const std::size_t first = run().beginning();
  std::vector<std::size_t> out{first, ranks.size()};
  for (std::size_t at = first; at < ranks.size(); ++at) {
    if (ranks[at] <= narration::Rank::Story) out.push_back(at + 1);
  }
  for (const PlacedCaption& one : state_.captions) out.push_back(std::max(one.position, first));
  std::ranges::sort(out);
  out.erase(std::ranges::unique(out).begin(), out.end());
  return out;
}

std::vector<FigureMark> Figure::marks() const {
  const std::size_t first = run().beginning();
  std::vector<FigureMark> out;
  const auto add = [&](const std::vector<narration::Landmark>& all, bool is_fault) {
    for (const narration::Landmark& one : all) {
      const bool is_new = std::ranges::count(out, one.position, &FigureMark::position) == 0;
      if (is_new && one.position > first && !one.goes_on)
        out.push_back({one.position, one.label, is_fault});
    }
  };
  add(run().branch_summary().faults(), true);
  add(run().branch_summary().landmarks(), false);
  std::ranges::sort(out, {}, &FigureMark::position);
  return out;
}

}  // namespace orrery::gui
