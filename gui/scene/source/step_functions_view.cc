// Lists the functions that the last step went through.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/source/code_view.h"
#include "script/console/debugger/exercise_source.h"

namespace orrery::scene {
namespace {

std::vector<script::FunctionVisit> shown_functions(const CodeModel& model) {
  std::vector<script::FunctionVisit> visits = script::functions_of(model.trace);
  for (script::FunctionVisit& one : visits)
    one.place = script::shown_place(model.run, one.place.file->path(), one.place.line);
  if (!model.trace.calls.empty()) {
    const sim::StudentFunction& function = *model.run.world().config().function;
    visits.push_back({function.name, script::shown_place(model.run, function.file, function.line)});
  }
  return visits;
}

}  // namespace

std::string place_text(const script::SourcePlace& place) {
  return text("{}:{}", script::short_file_name(place.file->path()), place.line);
}

Picture draw_step_functions(const CodeModel& model, const Scene& scene) {
  Canvas canvas(scene);
  const std::vector<script::FunctionVisit> visits = shown_functions(model);
  const Rect area(0, canvas.px(5), canvas.width(), canvas.height() - canvas.px(8));
  if (visits.empty()) {
    canvas.empty_state(area, "No code has run here.", "Take a step to see its functions.");
    return canvas.finish({});
  }
  const script::SourceFunction* shown =
      model.shown.file == nullptr ? nullptr : model.shown.file->function_at(model.shown.line);
  const auto is_shown = [&](const script::FunctionVisit& one) {
    return one.place.file == model.shown.file &&
           one.place.file->function_at(one.place.line) == shown;
  };
  const double pitch = canvas.px(24);
  const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / pitch));
  const std::int64_t following = std::ranges::find_if(visits, is_shown) - visits.begin() + 2 -
                                 static_cast<std::int64_t>(visible);
  const std::size_t first =
      scroll_list(canvas, area, scene.view.row.value_or(following), visible, visits.size());
  Rect line = canvas.line_at(area.top(), pitch);
  for (std::size_t i = first; i < std::min(visits.size(), first + visible); ++i) {
    const script::FunctionVisit& one = visits[i];
    const bool is_marked = is_shown(one);
    if (is_marked) {
      canvas.picture().round(line.adjusted(-canvas.px(7), 1, canvas.px(3), -1), kTouchedTint);
    }
    const double end =
        canvas.write(line, one.name, Color::Text, is_marked ? Face::MonoStrong : Face::MonoDense);
    const Rect rest = from_x(line, end + canvas.px(8));
    const std::string file(script::short_file_name(one.place.file->path()));
    canvas.write(rest, canvas.fitting({file, ""}, rest.width(), Face::Small), Color::Muted,
                 Face::Small, Align::Right);
    canvas.picture().item(
        {.area = line,
         .name = text("{} in {}{}", one.name, place_text(one.place), is_marked ? "; shown" : ""),
         .view_action = "open " + place_text(one.place)});
    line.translate(0, pitch);
  }
  return canvas.finish(model.trace.member == 0 ? "in order"
                                               : text("n{}, in order", model.trace.member));
}

}  // namespace orrery::scene
