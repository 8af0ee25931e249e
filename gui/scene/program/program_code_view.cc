// Draws a source file of an external program, with the lines that ran in the last step, and the functions they are in.
#include <algorithm>
#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/program/program_views.h"
#include "gui/scene/why/why_model.h"

namespace orrery::scene {
namespace {

using script::ProgramPlace;

bool is_identifier_letter(char c) {
  return c == '_' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// The length and color of the token that `rest` starts with, in any of the usual languages.
std::pair<std::size_t, Color> program_token(std::string_view rest, std::string_view comment) {
  constexpr std::string_view kKeywords =
      " and as assert break case class const continue def defer elif else except False false fn "
      "for from func function go if import in is lambda let match nil None not null or pass raise "
      "range return select struct switch True true try type var while with yield ";
  if (rest.starts_with(comment)) return {rest.size(), Color::Muted};
  if (rest.front() == '"' || rest.front() == '\'') {
    std::size_t end = 1;
    while (end < rest.size() && rest[end] != rest.front()) end += rest[end] == '\\' ? 2U : 1U;
    return {std::min(end + 1, rest.size()), Color::Warn};
  }
  const auto length =
      static_cast<std::size_t>(std::ranges::find_if_not(rest, is_identifier_letter) - rest.begin());
  const bool is_keyword = length > 0 && kKeywords.contains(text(" {} ", rest.substr(0, length)));
  return {std::max<std::size_t>(length, 1), is_keyword ? Color::Accent : Color::Text};
}

// One row on screen: a line of code or the rest of a wrapped one, and what is written after it.
struct ProgramRow {
  unsigned line = 0;
  bool is_first = false;
  std::size_t indent = 0;  // units: characters
  std::string code = {};
  std::string remark = {};
  bool has_links = false;  // to the other executions of a line with a breakpoint
};

class ProgramCodePainter {
 public:
  ProgramCodePainter(const ProgramCodeModel& model, Canvas& canvas)
      : model_(model),
        canvas_(canvas),
        file_(model.shown.file),
        lines_(lines_in(model.sources.at(file_))),
        letter_(canvas.text_width(std::string(100, '0'), Face::MonoDense) / 100) {
    for (const ProgramPlace& one : model.step.trace.lines) {
      if (one.file == file_) executed_lines_.insert(one.line);
    }
  }

  void draw(const Rect& area, const ViewState& view) {
    const auto columns = static_cast<std::size_t>(
        std::max(24.0, (canvas_.width() - canvas_.px(16) - column_x(0)) / letter_));
    for (unsigned line = 1; line <= lines_.size(); ++line) add_rows(line, columns);
    const double pitch = canvas_.px(19);
    const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / pitch));
    const std::int64_t following = std::ranges::find(rows_, model_.shown.line, &ProgramRow::line) -
                                   rows_.begin() - static_cast<std::int64_t>(visible * 2 / 3);
    const std::size_t first =
        scroll_list(canvas_, area, view.row.value_or(following), visible, rows_.size());
    Rect at(0, area.top(), area.width() - canvas_.px(10), pitch);
    for (std::size_t i = first; i < std::min(rows_.size(), first + visible); ++i) {
      draw_row(rows_[i], at);
      at.translate(0, pitch);
    }
  }

 private:
  double column_x(std::size_t column) const {
    return canvas_.px(62) + letter_ * static_cast<double>(column);
  }

  const script::Breakpoint* breakpoint_at(unsigned line) const {
    const std::vector<script::Breakpoint>& all = model_.run.breakpoints();
    const auto found = std::ranges::find_if(all, [&](const script::Breakpoint& one) {
      return one.trigger.site.first_line == line &&
             script::names_file(one.trigger.site.file, file_);
    });
    return found == all.end() ? nullptr : &*found;
  }

  // Breaks after a blank where it can.
  static std::string_view first_part(std::string_view text, std::size_t columns) {
    const std::string_view part = first_letters(text, columns);
    const std::size_t blank = part.rfind(' ');
    const bool breaks = part.size() < text.size() && blank != part.npos && blank > columns / 2;
    return breaks ? part.substr(0, blank + 1) : part;
  }

  void add_rows(unsigned line, std::size_t columns) {
    std::string code;
    for (const char c : lines_[line - 1]) code += c == '\t' ? "    " : std::string(1, c);
    const std::size_t indent = std::min(code.find_first_not_of(' '), columns / 2);
    std::string_view rest = trimmed(code);
    for (bool is_first = true; is_first || !rest.empty(); is_first = false) {
      const std::size_t from = is_first ? indent : indent + 4;
      const std::string_view part = first_part(rest, columns - from);
      rows_.push_back({line, is_first, from, std::string(part)});
      rest.remove_prefix(part.size());
    }
    const auto remark = model_.step.trace.remarks.find({file_, line});
    rest = remark == model_.step.trace.remarks.end() ? std::string_view() : remark->second;
    if (rows_.back().indent + letters(rows_.back().code) + letters(rest) + 2 <= columns) {
      rows_.back().remark = std::exchange(rest, {});
    }
    while (!rest.empty()) {
      const std::string_view part = first_part(rest, columns - indent - 4);
      rows_.push_back({.line = line, .indent = indent + 2, .remark = std::string(part)});
      rest.remove_prefix(part.size());
    }
    if (breakpoint_at(line) != nullptr) rows_.push_back({.line = line, .has_links = true});
  }

  void draw_row(const ProgramRow& row, const Rect& at) {
    Picture& picture = canvas_.picture();
    if (row.line == model_.shown.line) picture.box(at, Color::ChangedTint);
    if (executed_lines_.contains(row.line)) {
      picture.box(Rect(canvas_.px(53), at.top(), canvas_.px(3), at.height()), Color::Good);
    }
    if (row.has_links) return draw_links(row.line, at);
    if (row.is_first) draw_gutter(row.line, at);
    // Neighbors of one color are drawn together, which keeps the picture small.
    std::vector<std::pair<std::string, Color>> runs;
    for (std::string_view rest = row.code; !rest.empty();) {
      const auto [length, color] = program_token(rest, file_.ends_with(".py") ? "#" : "//");
      if (runs.empty() || runs.back().second != color) runs.emplace_back("", color);
      runs.back().first += rest.substr(0, length);
      rest.remove_prefix(length);
    }
    std::size_t column = row.indent;
    for (const auto& [text, color] : runs) {
      const std::size_t blanks = std::min(text.find_first_not_of(' '), text.size());
      if (blanks < text.size()) {
        picture.text(rest_of(at, column + blanks), std::string(trimmed(text)), color,
                     Face::MonoDense);
      }
      column += letters(text);
    }
    if (!row.remark.empty())
      picture.say(rest_of(at, column + 2), row.remark, Color::Good, Face::MonoDense);
  }

  Rect rest_of(const Rect& at, std::size_t column) const {
    const double x = std::min(column_x(column), canvas_.width());
    return {x, at.top(), canvas_.width() - x, at.height()};
  }

  void draw_gutter(unsigned line, const Rect& at) {
    const Rect gutter(0, at.top(), canvas_.px(48), at.height());
    canvas_.write(gutter, text("{}", line), Color::Muted, Face::MonoDense, Align::Right);
    Item item{.area = gutter, .name = text("{}: {}", line, lines_[line - 1])};
    if (executed_lines_.contains(line)) item.name += "; ran in this step";
    if (const script::Breakpoint* set = breakpoint_at(line)) {
      canvas_.picture().circle({canvas_.px(12), at.centre().y()}, canvas_.px(4.5), Color::Bad);
      item.name += text("; breakpoint {}, a click removes it", set->number);
      item.command = text("delete {}", set->number);
    } else if (script::is_statement(lines_[line - 1])) {
      item.name += "; a click sets a breakpoint";
      item.command = text("break {}:{}", file_, line);
    }
    if (line == model_.shown.line) item.name += "; highlighted";
    item.is_button = !item.command.empty();
    canvas_.picture().item(std::move(item));
  }

  void draw_links(unsigned line, Rect at) {
    const std::string place = script::to_text(ProgramPlace{file_, line});
    const auto link = [&](const char* label, const char* direction) {
      canvas_.link(at, label,
                   {.name = text("Go to the {} execution of {}", direction, place),
                    .command = text("{}-execution {}", direction, place)});
    };
    link("next \u203a", "next");
    link("\u2039 previous", "previous");
  }

  const ProgramCodeModel& model_;
  Canvas& canvas_;
  std::string file_;
  std::vector<std::string_view> lines_;
  double letter_;  // the width of a character
  std::set<unsigned> executed_lines_;
  std::vector<ProgramRow> rows_;
};

std::string describe_program_step(const ProgramStep& step) {
  if (step.member == 0) return "None of your code ran in this step.";
  if (!step.is_handled) return text("n{} handles the event in the next step.", step.member);
  if (!step.trace.note.empty()) return text("n{}: {}", step.member, step.trace.note);
  return text("The marked lines ran on n{}.", step.member);
}

void draw_program_heading(Canvas& canvas, const ProgramCodeModel& model, const Scene& scene) {
  Rect line = canvas.line_at(canvas.px(4), canvas.px(22));
  const double field = std::min(canvas.px(190), line.width() / 3);
  canvas.field({.area = from_x(line, line.right() - field),
                .verb = "lookup",
                .text = scene.view.lookup,
                .placeholder = "Go to a function or file"},
               {});
  line.set_width(std::max(0.0, line.width() - field - canvas.px(10)));
  canvas.link(line, "Replay with my edits",
              {.name = "Replay this run's faults and schedule against the program as it is now",
               .command = "rerun"});
  const bool shows_error = !model.error.empty() && !model.sources.empty();
  const std::string note =
      shows_error ? with_quotes(model.error) : describe_program_step(model.step);
  canvas.write_compactly(line, note, shows_error ? Color::Bad : Color::Muted);
  canvas.picture().item({.area = line, .name = note});
  canvas.rule(canvas.px(29));
}

}  // namespace

Picture draw_program_code(const ProgramCodeModel& model, const Scene& scene) {
  Canvas canvas(scene);
  draw_program_heading(canvas, model, scene);
  const double top = canvas.px(33);
  const Rect area(0, top, canvas.width(), std::max(0.0, canvas.height() - top));
  if (!model.sources.contains(model.shown.file)) {
    canvas.empty_state(area, "The program's source is not known.",
                       !model.error.empty()
                           ? "It cannot be traced: " + with_quotes(model.error)
                           : "A Python program appears here after its first step. Other programs "
                             "report their lines with the \"trace\" effect.");
    return canvas.finish({});
  }
  ProgramCodePainter(model, canvas).draw(area, scene.view);
  return canvas.finish(model.shown.file);
}

Picture draw_program_functions(const ProgramCodeModel& model, const Scene& scene) {
  const std::vector<script::ProgramFunction> functions = script::functions_of(model.step.trace);
  if (functions.empty()) {
    return draw_notice(scene, "No lines are known.",
                       model.step.is_handled ? "The program reported none for this step."
                                             : describe_program_step(model.step));
  }
  Canvas canvas(scene);
  const Rect area(0, canvas.px(4), canvas.width(), canvas.height() - canvas.px(6));
  Rect line = canvas.line_at(area.top(), canvas.px(20));
  const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / line.height()));
  const std::size_t first =
      scroll_list(canvas, area, scene.view.row.value_or(0), visible, functions.size());
  for (std::size_t i = first; i < std::min(functions.size(), first + visible); ++i) {
    const script::ProgramFunction& one = functions[i];
    const std::string name = one.name.empty() ? "(top level)" : one.name;
    const std::string place = script::to_text(one.place);
    if (one.place == model.shown) {
      canvas.picture().round(line.adjusted(-canvas.px(7), 1, canvas.px(3), -1), kTouchedTint);
    }
    const double end = canvas.write(line, name, Color::Text, Face::MonoDense);
    canvas.write(from_x(line, std::min(line.right(), end + canvas.px(8))),
                 model.sources.size() == 1 ? text("{}", one.place.line) : place, Color::Muted,
                 Face::Small, Align::Right);
    canvas.picture().item(
        {.area = line, .name = text("{} in {}", name, place), .view_action = "open " + place});
    line.translate(0, line.height());
  }
  return canvas.finish(text("n{}, in order", model.step.member));
}

}  // namespace orrery::scene
