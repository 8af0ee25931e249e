#include "gui/browser/core/figure_json.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "gui/browser/core/browser_text_measurer.h"
#include "gui/browser/core/picture_json.h"
#include "gui/scene/base/animation.h"
#include "gui/scene/base/token_color.h"
#include "gui/scene/source/code_view.h"
#include "gui/scene/timeline/key_events_line.h"
#include "gui/session/figure/figure.h"
#include "gui/session/open_run.h"
#include "script/runs/run_file.h"

namespace orrery::browser {
namespace {

struct OpenFigure {
  gui::Figure figure;
  // The last two drawings. A click names an item of the last, and frames lie between the two.
  std::vector<gui::FigurePane> earlier = {};
  std::vector<gui::FigurePane> panes = {};
};

std::map<std::string, OpenFigure>& open_figures() {
  static std::map<std::string, OpenFigure> all;
  return all;
}

std::string figure_error(std::string_view why) {
  return json_text(Json{{"error", why}});
}

std::size_t stop_index(const std::vector<std::size_t>& stops, std::size_t position) {
  const auto found = std::ranges::lower_bound(stops, position);
  return std::min(static_cast<std::size_t>(found - stops.begin()), stops.size() - 1);
}

std::size_t requested_stop(const gui::Figure& figure, const Json& question) {
  const std::vector<std::size_t> stops = figure.stops();
  return stops[std::min(question.at("stop").get<std::size_t>(), stops.size() - 1)];
}

const char* figure_control_kind(gui::FigureBlock::Kind kind) {
  using enum gui::FigureBlock::Kind;
  if (kind == Slider) return "slider";
  if (kind == Step) return "step";
  if (kind == Switch) return "switch";
  return "button";
}

Json figure_controls_json(const gui::Figure& figure) {
  Json out = Json::array();
  for (const gui::FigureControl& control : figure.controls()) {
    const gui::FigureBlock& block = figure.definition().controls[control.index];
    out.push_back({{"index", control.index},
                   {"kind", figure_control_kind(block.kind)},
                   {"label", control.label},
                   {"offered", control.is_offered},
                   {"current", control.is_current},
                   {"values", block.values},
                   {"value", control.value},
                   {"word", control.word}});
  }
  return out;
}

// `from` is the position before the reader's action, where the page starts to play what it caused.
Json figure_time_json(const gui::Figure& figure, std::size_t from) {
  if (!figure.definition().has_timeline) return nullptr;
  const std::vector<std::size_t> stops = figure.stops();
  Json marks = Json::array();
  for (const gui::FigureMark& one : figure.marks()) {
    marks.push_back(
        {{"stop", stop_index(stops, one.position)}, {"label", one.label}, {"fault", one.is_fault}});
  }
  const sim::Timeline& timeline = figure.run().timeline();
  return {{"stops", stops.size()},
          {"stop", stop_index(stops, timeline.position())},
          {"from", stop_index(stops, from)},
          {"millis", timeline.world().now().value() / 1'000'000},
          {"marks", std::move(marks)}};
}

Json figure_playback_json(const gui::Figure& figure) {
  constexpr int kReadingMillis = 1'100;
  const std::vector<std::size_t> stops = figure.stops();
  Json out = Json::array();
  for (const gui::PlayedStop& one : figure.playback(kReadingMillis))
    out.push_back({{"stop", stop_index(stops, one.position)}, {"millis", one.millis}});
  return {{"played", std::move(out)}};
}

Result<void> click_item(OpenFigure& open, const Json& question) {
  const auto pane = question.at("pane").get<std::size_t>();
  const auto item = question.at("item").get<std::size_t>();
  if (pane >= open.panes.size() || item >= open.panes[pane].picture.items.size()) {
    return fail(Errc::OutOfRange, "the picture has no such item");
  }
  return open.figure.click(pane, open.panes[pane].picture.items[item]);
}

Result<void> act_on_figure(OpenFigure& open, const std::string& action, const Json& question) {
  gui::Figure& figure = open.figure;
  if (action == "click") return click_item(open, question);
  if (action == "use") {
    return figure.use(question.at("control").get<std::size_t>(),
                      question.value("value", std::size_t{0}));
  }
  if (action == "view") {
    figure.apply_view_action(question.at("pane").get<std::size_t>(),
                             question.at("action").get<std::string>());
  } else if (action == "seek") {
    figure.seek(requested_stop(figure, question));
  } else if (action == "reset") {
    figure.reset();
  } else if (action == "idle") {
    figure.idle();
  } else if (action != "open" && action != "draw") {
    return fail(Errc::Syntax, text("a figure cannot do {}", quoted(action)));
  }
  return {};
}

bool can_animate(const OpenFigure& open, std::size_t pane) {
  if (pane >= open.earlier.size()) return false;
  const scene::Picture& before = open.earlier[pane].picture;
  const scene::Picture& now = open.panes[pane].picture;
  return !before.parts.empty() && before.size == now.size && scene::differs(before, now);
}

// Adds the pictures, at this share of the way from the earlier drawing, to an object.
std::string with_panes(const Json& object, const OpenFigure& open, double share = 1) {
  std::vector<std::string> pictures;
  for (std::size_t pane = 0; pane < open.panes.size(); ++pane) {
    const scene::Picture& now = open.panes[pane].picture;
    const bool moves = can_animate(open, pane);
    pictures.push_back(moves && share < 1
                           ? json_of(scene::between(open.earlier[pane].picture, now, share))
                           : json_of(now, moves));
  }
  return text(R"({{"panes":[{}],{})", joined(pictures, ","), json_text(object).substr(1));
}

Json place_json(const debugger::SourcePlace& place) {
  if (place.file == nullptr) return nullptr;
  return {{"path", place.file->path()}, {"line", place.line}};
}

// [text, color] for each token, with the blanks before it.
Json colored_parts(const std::string& code) {
  Json out = Json::array();
  const char* end = code.data();
  for (const plain_code::SourceToken& token : plain_code::tokens_of(code)) {
    const char* begin = std::exchange(end, token.text.data() + token.text.size());
    out.push_back(
        Json::array({std::string(begin, end), static_cast<int>(scene::token_color(token))}));
  }
  return out;
}

Json figure_code_json(const std::vector<gui::CodePaneRow>& rows) {
  constexpr std::array kKinds{"heading", "code", "fold", "hint"};
  constexpr std::array kLooks{"plain", "lit", "struck", "faulty", "fixed"};
  Json out = Json::array();
  for (const gui::CodePaneRow& row : rows) {
    const bool is_code = row.kind == gui::CodePaneRow::Kind::Code;
    out.push_back({{"kind", kKinds.at(static_cast<std::size_t>(row.kind))},
                   {"look", kLooks.at(static_cast<std::size_t>(row.look))},
                   {"text", row.text},
                   {"parts", colored_parts(is_code ? row.text : "")},
                   {"note", row.note},
                   {"gutter", row.gutter},
                   {"ran", row.has_run},
                   {"source", place_json(row.place)}});
  }
  return out;
}

std::string draw_figure(OpenFigure& open, const gui::Figure& shown, const Json& question,
                        std::size_t from, const Result<void>& done) {
  const BrowserTextMeasurer measurer(std::clamp(question.value("percent", 100), 50, 400));
  const double width = std::clamp(question.at("width").get<double>(), 100.0, 10'000.0);
  open.earlier = std::exchange(open.panes, shown.draw(width, measurer.metrics()));
  Json titles = Json::array();
  Json sources = Json::array();
  for (const gui::FigurePane& pane : open.panes) {
    titles.push_back(pane.title);
    sources.push_back(pane.code.empty() ? Json() : place_json(pane.code.front().place));
  }
  Json captions = Json::array();
  for (const gui::FigureFrame& frame : shown.frames()) captions.push_back(frame.caption);
  Json clickable = Json::array();
  for (std::uint32_t no = 1; no <= shown.run().timeline().world().member_count(); ++no) {
    if (shown.answers_click(no)) clickable.push_back(no);
  }
  return with_panes({{"titles", std::move(titles)},
                     {"sources", std::move(sources)},
                     {"code", figure_code_json(open.panes.back().code)},
                     {"caption", shown.caption()},
                     {"captions", std::move(captions)},
                     {"controls", figure_controls_json(open.figure)},
                     {"clickable", std::move(clickable)},
                     {"time", figure_time_json(shown, from)},
                     {"refused", done ? "" : done.error().detail}},
                    open);
}

std::string figure_run_json(const gui::Figure& figure) {
  const sim::Timeline& run = figure.run().timeline();
  // A click in a figure's past starts a branch that the reader has not asked for.
  const auto saved =
      scene::is_numbered_branch(gui::branch_of(run).name)
          ? script::record_all(gui::only_current_branch(run), {})
                .transform([](const script::SavedRun& one) { return script::to_text(one); })
          : figure.run().saved_text();
  if (!saved) return figure_error(saved.error().detail);
  const std::vector<gui::FigureView>& views = figure.definition().views;
  Json out{{"text", *saved},
           {"step", figure.debugged_step()},
           {"view", views.empty() ? "debugger" : views.front().name}};
  if (!figure.listings().empty()) {
    out["view"] = "source";
    out["source"] = scene::place_text(figure.listings().back().place);
  }
  return json_text(out);
}

}  // namespace

std::string figure_answer(const Json& question) {
  const auto path = question.at("path").get<std::string>();
  const auto action = question.at("do").get<std::string>();
  if (action == "open") {
    auto figure =
        gui::parse_figure(path, question.at("text").get<std::string>()).and_then(gui::Figure::open);
    if (!figure) return figure_error(figure.error().detail);
    open_figures().insert_or_assign(path, OpenFigure{std::move(*figure)});
  }
  const auto found = open_figures().find(path);
  if (found == open_figures().end()) return figure_error(text("the figure {} is not open", path));
  OpenFigure& open = found->second;
  if (action == "run") return figure_run_json(open.figure);
  if (action == "playback") return json_text(figure_playback_json(open.figure));
  if (action == "frame") {
    const double share = std::clamp(question.at("share").get<double>(), 0.0, 1.0);
    return with_panes({{"share", share}}, open, share);
  }
  const std::size_t from = open.figure.run().timeline().position();
  if (action == "preview") {
    gui::Figure earlier = open.figure;
    earlier.seek(requested_stop(earlier, question));
    return draw_figure(open, earlier, question, from, {});
  }
  const Result<void> done = act_on_figure(open, action, question);
  return draw_figure(open, open.figure, question, from, done);
}

}  // namespace orrery::browser
