#include "gui/scene/source/code_view.h"

#include <algorithm>
#include <memory>
#include <ranges>
#include <tuple>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "debugger/plain_code/plain_code.h"
#include "debugger/plain_code/source_tokens.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/base/token_color.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "script/console/debugger/counterexample_run.h"
#include "script/labs/hidden_rule.h"

namespace orrery::scene {
namespace {

using debugger::SourceSite;
using plain_code::PlainLine;
using plain_code::SourceToken;

// units: pixels at 100 %
constexpr double kCodeRowHeight = 20;
constexpr double kCodeGutter = 58;
constexpr double kBugCaption = 28;
constexpr double kNoteMargin = 6;

// A chip beside a line.
struct CodeNote {
  std::string text;
  bool is_change = false;
  std::string tooltip = {};
  std::string view_action = {};
};

// One row on screen: a line of code or the rest of a wrapped one, or what is said below a line.
struct CodeRow {
  enum class Kind : std::uint8_t {
    Code,
    Notes,
    Sentence,
    Faulty,
    Executions,
    BreakOutcome,
    BreakMember
  };
  Kind kind = Kind::Code;
  std::optional<SourceSite> site = {};
  std::size_t indent = 0;   // units: characters
  bool is_shown = false;    // it is part of the statement that the view points at
  bool is_current = false;  // and the debugger is at that statement
  bool is_faulty = false;
  bool is_skipped = false;
  unsigned line = 0;                             // in the file, also for the rest of a wrapped line
  std::optional<debugger::StopIndex> stop = {};  // if the line ran
  const PlainLine* code = nullptr;               // Code
  std::vector<CodeNote> notes = {};              // Code and Notes
  std::string sentence = {};
};

std::string break_command(const SourceSite& site, std::optional<bool> outcome,
                          std::uint32_t member) {
  return text("break {}{}{}", debugger::to_text(site), outcome ? text(" {}", *outcome) : "",
              member == 0 ? "" : text(" on n{}", member));
}

plain_code::FoldOptions fold_options(const CodeModel& model, const Scene& scene) {
  const debugger::SourceFile& file = *model.shown.file;
  plain_code::FoldOptions options{.behavior = scene.now.member(model.folded_member()).behavior(),
                                  .shown_line = model.shown.line};
  if (script::hides_rules(model.run)) options.behavior.omitted_rules = {};
  const std::string prefix = file.path() + ":";
  for (const std::string& fold : scene.view.opened) {
    if (!fold.starts_with(prefix)) continue;
    options.opened.insert(leading_number<unsigned>(fold.substr(prefix.size())));
  }
  return options;
}

// Folding reads the whole file, and steps keep returning to the same few lines.
std::shared_ptr<const std::vector<PlainLine>> lines_to_show(const CodeModel& model,
                                                            const Scene& scene,
                                                            std::size_t columns) {
  const debugger::SourceFile* file = model.shown.file;
  // It has no switches to fold, and does not live as long as the memo.
  if (model.shows_exercise()) {
    return std::make_shared<const std::vector<PlainLine>>(
        plain_code::wrapped(plain_code::as_written(file->lines()), columns));
  }
  const bool is_as_written = scene.view.opened.contains(kAsWritten);
  const plain_code::FoldOptions options = fold_options(model, scene);
  const debugger::SourceFile* exercise = model.run.exercise_file().get();
  std::tuple input(file, exercise == nullptr ? "" : exercise->path(), options.shown_line, columns,
                   is_as_written, options.opened, options.behavior);
  static Memo<std::vector<PlainLine>, 32, decltype(input)> memo;
  return memo.get(input, [&] {
    const std::vector<std::string_view> lines = debugger::lines_without_solution(*file, exercise);
    return plain_code::wrapped(
        is_as_written ? plain_code::as_written(lines) : plain_code::folded(lines, options),
        columns);
  });
}

class CodePainter {
 public:
  CodePainter(const CodeModel& model, const Scene& scene, Canvas& canvas)
      : model_(model),
        scene_(scene),
        canvas_(canvas),
        file_(*model.shown.file),
        name_(debugger::short_file_name(file_.path())),
        marks_(model.is_of_step ? model.debugger.marks_in(file_) : debugger::FileMarks()),
        letter_(canvas.text_width(std::string(100, '0'), Face::MonoDense) / 100) {}

  void draw(const Rect& area) {
    const double columns = (canvas_.width() - canvas_.px(30) - column_x(0)) / letter_;
    lines_ = lines_to_show(model_, scene_, static_cast<std::size_t>(std::max(0.0, columns)));
    add_all_rows();
    const double pitch = canvas_.px(kCodeRowHeight);
    const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / pitch));
    const std::int64_t requested_row = scene_.view.row.value_or(following_row(visible));
    const std::size_t first = scroll_list(canvas_, area, requested_row, visible, rows_.size());
    Rect at(0, area.top(), area.width() - canvas_.px(10), pitch);
    for (std::size_t i = first; i < std::min(rows_.size(), first + visible); ++i) {
      draw_row(rows_[i], at);
      at.translate(0, pitch);
    }
  }

 private:
  void add_all_rows() {
    for (std::span<const PlainLine> rest = *lines_; !rest.empty();) {
      const auto next = std::ranges::find_if(
          rest.subspan(1), [](const PlainLine& line) { return line.first_line != 0; });
      add_rows({rest.begin(), next});
      rest = {next, rest.end()};
    }
  }

  double column_x(std::size_t column) const {
    return canvas_.px(kCodeGutter) + letter_ * static_cast<double>(column);
  }

  const script::Breakpoint* breakpoint_at(const std::optional<SourceSite>& site) const {
    const std::vector<script::Breakpoint>& all = model_.run.breakpoints();
    const auto found = std::ranges::find_if(
        all, [&](const script::Breakpoint& one) { return one.trigger.site == site; });
    return found == all.end() ? nullptr : &*found;
  }

  // -- rows

  // Folding may have joined several lines. A traced condition among them is preferred, since it has the rule's outcome.
  std::optional<SourceSite> site_in(unsigned first, unsigned last) const {
    std::optional<SourceSite> found;
    for (unsigned line = first; line <= last; ++line) {
      std::optional<SourceSite> site = file_.site_at(line);
      if (!site || site->first_line != line) continue;
      if (breakpoint_at(site) != nullptr) return site;
      if (!found || (site->is_guard && !found->is_guard)) found = std::move(site);
    }
    return found;
  }

  // `parts` are one numbered line and the rest of it, if it is wrapped.
  void add_rows(std::span<const PlainLine> parts) {
    const unsigned first = parts.front().first_line;
    const unsigned last = std::max(first, parts.back().last_line);
    const auto has = [&](const debugger::SourcePlace& place) {
      return place.file == &file_ && first <= place.line && place.line <= last;
    };
    CodeRow row{
        .is_shown = has(model_.shown), .is_faulty = has(model_.faulty.place), .line = first};
    if (first == 0 || trimmed(parts.front().code).empty()) return add_code_rows(parts, row);
    row.site = site_in(first, last);
    row.is_skipped = marks_.skipped.contains(first);
    const auto ran = marks_.ran.lower_bound(first);
    const bool has_run = ran != marks_.ran.end() && ran->first <= last;
    if (has_run) row.stop = ran->second.stop;
    if (const auto cursor = model_.debugger.cursor(); cursor && model_.is_of_step)
      row.is_current = has(model_.debugger.trace().place_of(*cursor));
    add_code_rows(parts, row);
    row.indent = parts.front().code.find_first_not_of(' ') + 2;
    std::vector<CodeNote> notes = has_run ? notes_of(ran->second) : std::vector<CodeNote>();
    if (has_run) add_joined_notes(notes, ran->first, last);
    const PlainLine& end = parts.back();
    add_notes(row, std::move(notes),
              end.markers.empty() ? column_x(end.code.size() + 1) : canvas_.width());
    add_rows_below(row);
  }

  void add_code_rows(std::span<const PlainLine> parts, CodeRow row) {
    for (const PlainLine& part : parts) {
      row.code = &part;
      rows_.push_back(row);
    }
  }

  std::vector<CodeNote> notes_of(const debugger::ShownStop& shown) const {
    std::vector<CodeNote> notes;
    const auto round = static_cast<std::size_t>(std::ranges::find(shown.rounds, shown.stop) -
                                                shown.rounds.begin());
    if (round > 0) {
      notes.push_back(
          {"\u2039", false, "Show the previous round", text("stop {}", shown.rounds[round - 1])});
    }
    if (!shown.rounds.empty())
      notes.push_back({text("round {} of {}", round + 1, shown.rounds.size())});
    if (round + 1 < shown.rounds.size()) {
      notes.push_back(
          {"\u203a", false, "Show the next round", text("stop {}", shown.rounds[round + 1])});
      if (round + 2 < shown.rounds.size()) {
        notes.push_back(
            {"\u00bb", false, "Show the last round", text("stop {}", shown.rounds.back())});
      }
    }
    std::string conditions;
    for (const GuardRecord* guard : model_.debugger.guards_at(shown.stop)) {
      if (conditions.size() < 300)
        conditions += (conditions.empty() ? "" : "; ") + describe_guard(*guard);
    }
    for (debugger::LineNote& note : model_.debugger.notes_at(shown.stop)) {
      using Kind = debugger::LineNote::Kind;
      const bool is_of_condition = note.kind == Kind::Operands || note.kind == Kind::Outcome;
      notes.push_back({std::move(note.text), note.kind == Kind::Change,
                       is_of_condition ? std::exchange(conditions, {}) : ""});
    }
    return notes;
  }

  // Folding may have joined an `if` with its `return`.
  void add_joined_notes(std::vector<CodeNote>& notes, unsigned first, unsigned last) const {
    for (const auto& [line, shown] :
         std::ranges::subrange(marks_.ran.upper_bound(first), marks_.ran.upper_bound(last))) {
      if (!trimmed(file_.line(line)).starts_with("return")) continue;
      for (debugger::LineNote& note : model_.debugger.notes_at(shown.stop))
        notes.push_back({std::move(note.text), note.kind == debugger::LineNote::Kind::Change});
    }
  }

  double note_width(const CodeNote& note) const {
    return canvas_.text_width(note.text, note.is_change ? Face::SmallStrong : Face::Small) +
           canvas_.px(2 * kNoteMargin) + 2;
  }

  // They stand in the last row from `x` on, as far as they fit, and then on rows of their own.
  void add_notes(CodeRow below, std::vector<CodeNote> notes, double x) {
    below.kind = CodeRow::Kind::Notes;
    for (CodeNote& note : notes) {
      if (x + note_width(note) > canvas_.width() - canvas_.px(12)) {
        rows_.push_back(below);
        x = column_x(below.indent);
      }
      x += note_width(note) + canvas_.px(4);
      rows_.back().notes.push_back(std::move(note));
    }
  }

  void add_way_on(CodeRow below) {
    const double width = canvas_.width() - column_x(below.indent) - canvas_.px(14);
    below.kind = CodeRow::Kind::Sentence;
    for (std::string& line : wrapped(*scene_.metrics.measurer, model_.sentence, Face::DenseStrong,
                                     std::max(width, canvas_.px(80)))) {
      if (!line.empty()) rows_.emplace_back(below).sentence = std::move(line);
    }
    if (!below.is_current || model_.offers.empty()) return;
    constexpr std::size_t kMaxOffers = 8;
    std::vector<CodeNote> offers;
    for (const std::string& offer : model_.offers | std::views::take(kMaxOffers)) {
      offers.push_back({offer + " \u203a", true, "Go on with " + offer,
                        text("line into {}", offers.size() + 1)});
    }
    add_notes(below, std::move(offers), canvas_.width());
  }

  // `below` has what all rows below the line have in common.
  void add_rows_below(CodeRow below) {
    const auto add = [&](CodeRow::Kind kind) {
      below.kind = kind;
      rows_.push_back(below);
    };
    if (below.is_faulty) add(CodeRow::Kind::Faulty);
    if (below.is_shown) add_way_on(below);
    if (!below.site) return;
    const bool has_breakpoint = breakpoint_at(below.site) != nullptr;
    if ((below.is_shown && model_.sentence.empty()) || has_breakpoint)
      add(CodeRow::Kind::Executions);
    if (has_breakpoint && below.site->is_condition) add(CodeRow::Kind::BreakOutcome);
    if (has_breakpoint) add(CodeRow::Kind::BreakMember);
  }

  // Starts at the function's comment, unless that would push the shown line out of the view.
  std::int64_t following_row(std::size_t visible) const {
    const auto row_of = [&](unsigned line) -> std::int64_t {
      const auto reaches = [&](const CodeRow& row) {
        return row.code != nullptr && std::max(row.code->first_line, row.code->last_line) >= line;
      };
      return std::ranges::find_if(rows_, reaches) - rows_.begin();
    };
    const unsigned line = model_.shown.line;
    const debugger::SourceFunction* function = file_.function_at(line);
    const std::int64_t top = row_of(function == nullptr ? line : function->comment_line) - 1;
    const auto page = static_cast<std::int64_t>(visible);
    const std::int64_t own = row_of(line);
    const std::int64_t height = std::ranges::count_if(rows_, &CodeRow::is_shown);
    const std::int64_t centered = own - std::max<std::int64_t>(page - height, 0) / 2;
    if (model_.faulty.place == model_.shown || !model_.sentence.empty()) return centered;
    const std::int64_t hidden = own + height + 2 - top - page;
    // An exercise's file is short, and its helpers are above the function.
    if (hidden <= 0) return model_.shows_exercise() ? std::min(top, std::ssize(rows_) - page) : top;
    // It moves by half a page, so that the code stands still for most line steps.
    const std::int64_t half = std::max<std::int64_t>(page / 2, 1);
    return std::min(own, top + (hidden + half - 1) / half * half);
  }

  // -- drawing

  void draw_row(const CodeRow& row, const Rect& at) {
    if (row.is_shown) canvas_.picture().box(at, Color::Faint);
    if (row.is_current || row.is_faulty)
      canvas_.picture().box(at, row.is_faulty ? Color::RemovedTint : Color::ChangedTint);
    const Rect rest = from_x(at, std::min(at.right(), column_x(row.indent)));
    const SourceSite site = row.site.value_or(SourceSite());
    switch (row.kind) {
      case CodeRow::Kind::Code: return draw_code_row(row, at);
      case CodeRow::Kind::Notes: return draw_notes(rest, row);
      case CodeRow::Kind::Sentence:
        return canvas_.picture().say(rest, row.sentence, Color::Text, Face::DenseStrong);
      case CodeRow::Kind::Faulty: return draw_faulty_mark(rest);
      case CodeRow::Kind::Executions: return draw_executions(rest, site);
      case CodeRow::Kind::BreakOutcome: return draw_outcome_choices(rest, site);
      case CodeRow::Kind::BreakMember: return draw_member_choices(rest, site);
    }
  }

  void draw_code_row(const CodeRow& row, const Rect& at) {
    const std::string& code = row.code->code;
    if (row.code->first_line != 0) draw_gutter(row, at);
    if (row.stop) {
      canvas_.picture().box(
          Rect(canvas_.px(kCodeGutter - 6), at.top() + 2, canvas_.px(3), at.height() - 4),
          Color::Good);
    }
    if (row.site && row.code->first_line != 0) {
      canvas_.picture().item(
          {.area = from_x(at, std::min(at.right(), column_x(0))),
           .name = text("Go to line {}{}", row.line, row.is_skipped ? ", which did not run" : ""),
           .view_action = row.stop ? text("stop {}", *row.stop)
                                   : text("open {}:{}", name_, row.site->first_line)});
    }
    const std::vector<SourceToken> tokens = plain_code::tokens_of(code);
    draw_tokens(row, tokens, at);
    if (!model_.shows_exercise()) add_name_links(row, tokens, at);
    Rect rest = from_x(at, std::min(at.right(), column_x(code.size() + (tokens.empty() ? 0 : 1))));
    for (const plain_code::FoldMarker& marker : row.code->markers) draw_marker(rest, marker);
    draw_notes(rest, row);
  }

  double x_of(const CodeRow& row, std::string_view part) const {
    return column_x(static_cast<std::size_t>(part.data() - row.code->code.data()));
  }

  // Neighbors of one color are drawn together, which keeps the picture small.
  void draw_tokens(const CodeRow& row, std::span<const SourceToken> tokens, const Rect& at) {
    std::vector<std::pair<std::string_view, Color>> runs;
    for (const SourceToken& token : tokens) {
      const Color color = row.is_skipped ? Color::Frame : token_color(token);
      if (runs.empty() || runs.back().second != color) runs.emplace_back(token.text, color);
      runs.back().first = {runs.back().first.data(), token.text.data() + token.text.size()};
    }
    for (const auto& [text, color] : runs) {
      const double x = x_of(row, text);
      canvas_.picture().text(Rect(x, at.top(), std::max(0.0, canvas_.width() - x), at.height()),
                             std::string(text), color, Face::MonoDense);
    }
  }

  void add_name_links(const CodeRow& row, std::span<const SourceToken> tokens, const Rect& at) {
    for (std::size_t i = 0; i < tokens.size(); ++i) {
      const std::string_view word = tokens[i].text;
      const Rect area(x_of(row, word), at.top(), letter_ * static_cast<double>(word.size()),
                      at.height());
      if (!leads_to_definition(tokens, i) || area.right() > at.right()) continue;
      canvas_.picture().item({.area = area,
                              .name = text("The definition of {}", word),
                              .view_action = text("define {} {}", row.line, word)});
    }
  }

  void draw_notes(Rect line, const CodeRow& row) {
    for (const CodeNote& note : row.notes) {
      const Rect chip(line.left(), line.top() + 2, std::min(note_width(note), line.width()),
                      line.height() - 4);
      const bool is_button = !note.view_action.empty();
      canvas_.picture().round(chip, note.is_change ? Color::SelectedTint : Color::Faint,
                              row.is_shown ? Color::Line : Color::None);
      canvas_.picture().text(chip, note.text,
                             note.is_change || is_button ? Color::Accent : Color::Muted,
                             note.is_change ? Face::SmallStrong : Face::Small, Align::Centre);
      const std::string name = text("line {}: {}{}{}", row.line, note.text,
                                    note.tooltip.empty() ? "" : ". ", note.tooltip);
      canvas_.picture().item(
          {.area = chip,
           .name = is_button ? note.tooltip : name,
           .view_action = is_button ? note.view_action : text("stop {}", row.stop.value_or(0))});
      line = from_x(line, std::min(line.right(), chip.right() + canvas_.px(4)));
    }
  }

  // Draws the marker at the left end of `line`, without its label if that does not fit, and shortens `line`.
  void draw_marker(Rect& line, const plain_code::FoldMarker& marker) {
    const std::string sign = marker.is_open ? "\u2212" : "+";
    const double margin = canvas_.px(6);
    const std::string label = canvas_.fitting({text("{} {}", sign, marker.label), sign},
                                              line.width() - 2 * margin, Face::Small);
    const Rect chip(line.left(), line.top() + 2,
                    canvas_.text_width(label, Face::Small) + 2 * margin, line.height() - 4);
    if (chip.right() > canvas_.width()) return;
    canvas_.outline(chip, Color::None, Color::Line, 1, false);
    canvas_.write(chip, label, Color::Muted, Face::Small, Align::Centre);
    canvas_.picture().item(
        {.area = chip,
         .name = text("{} the code that n{} does not run: {}. {}", marker.is_open ? "Fold" : "Show",
                      model_.folded_member(), marker.label, marker.explanation),
         .view_action = text("toggle {}:{}", file_.path(), marker.line)});
    line = from_x(line, std::min(line.right(), chip.right() + margin));
  }

  void draw_gutter(const CodeRow& row, const Rect& at) {
    const unsigned line = row.code->first_line;
    const Rect gutter(0, at.top(), canvas_.px(kCodeGutter - 10), at.height());
    canvas_.write(gutter, text("{}", line), Color::Muted, Face::MonoDense, Align::Right);
    const script::Breakpoint* set = breakpoint_at(row.site);
    if (set != nullptr || (row.site && row.is_shown)) {
      canvas_.picture().circle({canvas_.px(13), at.centre().y()}, canvas_.px(4.5),
                               set != nullptr ? Color::Bad : Color::None,
                               set != nullptr ? Color::Bad : Color::Frame, 1.4);
    }
    Item item{.area = gutter, .name = text("{}: {}", line, row.code->code)};
    if (set != nullptr) {
      item.name += text("; breakpoint {}, a click removes it", set->number);
      item.command = text("delete {}", set->number);
    } else if (row.site) {
      item.name += "; a click sets a breakpoint";
      item.command = text("break {}:{}", name_, row.site->first_line);
    }
    if (row.is_shown) item.name += "; shown";
    item.is_button = !item.command.empty();
    canvas_.picture().item(std::move(item));
  }

  void draw_faulty_mark(const Rect& at) {
    const FaultyLineMark& mark = model_.faulty;
    const double wide = canvas_.text_width(mark.label, Face::DenseStrong) + canvas_.px(20);
    const Rect pill(at.left(), at.top() + 1, std::min(wide, at.width()), at.height() - 2);
    canvas_.picture().round(pill, Color::Bad, Color::None, 1, pill.height() / 2);
    canvas_.write(pill, mark.label, Color::Card, Face::DenseStrong, Align::Centre);
    canvas_.write(from_x(at, std::min(at.right(), pill.right() + canvas_.px(10))), mark.values,
                  Color::Bad, Face::MonoDense);
    canvas_.picture().item({.area = at,
                            .name = text("{} is {}{}{}", place_text(mark.place), mark.label,
                                         mark.values.empty() ? "" : ": ", mark.values)});
  }

  // Draws a label at the left end of `line`, clickable if the item has a command, and shortens `line`.
  void draw_link(Rect& line, const std::string& label, Color color, Item item) {
    if (canvas_.text_width(label, Face::Dense) > line.width()) return;
    const double end = canvas_.write(line, label, color);
    item.area = Rect(line.left(), line.top(), end - line.left(), line.height());
    item.is_button = !item.command.empty();
    if (!item.name.empty()) canvas_.picture().item(std::move(item));
    line = from_x(line, std::min(line.right(), end + canvas_.px(12)));
  }

  void draw_executions(Rect line, const SourceSite& site) {
    const debugger::Executions executions = model_.counts.of(site);
    const sim::Timeline& timeline = model_.run.timeline();
    const bool is_partial =
        model_.counts.counted_steps() < timeline.branches()[timeline.branch()].length();
    const std::string place = debugger::to_text(site);
    const auto jump = [&](const char* label, const char* direction, bool exists) {
      if (!exists && !is_partial) return draw_link(line, label, Color::Muted, {});
      draw_link(line, label, Color::Accent,
                {.name = text("Go to the {} execution of {}", direction, place),
                 .view_action = text("execution {} {}", direction, place)});
    };
    if (executions.count > 0 || is_partial) {
      jump("\u2039 previous", "previous", executions.first < timeline.position());
      jump("next \u203a", "next", executions.last > timeline.position());
    }
    const std::string count =
        debugger::branch_counts_text(executions, site) +
        (is_partial ? text(" in the first {}", counted(model_.counts.counted_steps(), "step"))
                    : "");
    draw_link(line, count, Color::Muted, {.name = text("{} {}", place, count)});
    draw_rule_link(line, site);
  }

  void draw_rule_link(Rect& line, const SourceSite& site) {
    if (script::hides_rules(model_.run)) return;
    for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
      for (const rule_catalog::RuleLocation& at : rule_catalog::source_lines_of(row.rule)) {
        if (!site.contains(at.file, at.line)) continue;
        return draw_link(line, "Without this safety rule\u2026", Color::Accent,
                         {.name = text("Show what goes wrong without the safety rule {}", row.name),
                          .view_action = text("choose-rule {}", row.name)});
      }
    }
  }

  void draw_choice(Rect& line, const std::string& label, bool is_chosen, std::string command) {
    const Rect chip(line.left(), line.top() + 1,
                    canvas_.text_width(label, Face::Dense) + canvas_.px(14), line.height() - 2);
    if (chip.right() > line.right()) return;
    canvas_.outline(chip, is_chosen ? Color::Accent : Color::Card,
                    is_chosen ? Color::Accent : Color::Line, 1, false);
    canvas_.write(chip, label, is_chosen ? Color::OnAccent : Color::Text, Face::Dense,
                  Align::Centre);
    canvas_.picture().item({.area = chip,
                            .name = text("Stop {}{}", label, is_chosen ? "; chosen" : ""),
                            .command = std::move(command),
                            .is_button = true});
    line = from_x(line, std::min(line.right(), chip.right() + canvas_.px(4)));
  }

  void draw_outcome_choices(Rect line, const SourceSite& site) {
    const script::Trigger& set = breakpoint_at(site)->trigger;
    const auto choice = [&](const char* label, std::optional<bool> outcome) {
      draw_choice(line, label, set.outcome == outcome, break_command(site, outcome, set.member));
    };
    draw_link(line, "stop", Color::Muted, {});
    choice("always", std::nullopt);
    const std::optional<bool> branches = file_.outcome_that_branches(site);
    choice(branches ? "if taken" : "if true", branches.value_or(true));
    choice(branches ? "if not taken" : "if false", !branches.value_or(true));
  }

  void draw_member_choices(Rect line, const SourceSite& site) {
    const script::Trigger& set = breakpoint_at(site)->trigger;
    draw_link(line, "stop", Color::Muted, {});
    for (std::uint32_t no = 0; no <= scene_.now.member_count(); ++no) {
      draw_choice(line, no == 0 ? "on any member" : text("on n{}", no), set.member == no,
                  break_command(site, set.outcome, no));
    }
  }

  const CodeModel& model_;
  const Scene& scene_;
  Canvas& canvas_;
  const debugger::SourceFile& file_;
  std::string name_;
  debugger::FileMarks marks_;
  double letter_;  // the width of a character
  std::shared_ptr<const std::vector<PlainLine>> lines_;
  std::vector<CodeRow> rows_;
};

void draw_bug_caption(Canvas& canvas, const std::string& caption) {
  const double top = canvas.height() - canvas.px(kBugCaption);
  const Rect line = canvas.line_at(top + 1, canvas.px(kBugCaption) - 2);
  canvas.rule(top);
  canvas.write_compactly(line, caption, Color::Muted);
  canvas.picture().item({.area = line, .name = caption});
}

}  // namespace

bool leads_to_definition(std::span<const SourceToken> tokens, std::size_t at) {
  const std::string_view word = tokens[at].text;
  const bool is_called = at + 1 < tokens.size() && tokens[at + 1].text == "(";
  const bool is_constant = word.size() > 1 && word.front() == 'k' && is_type_name(word.substr(1));
  const bool is_standard = at >= 2 && tokens[at - 2].text == "std";
  return tokens[at].kind == SourceToken::Kind::Word && !is_standard &&
         (is_called || is_constant || is_type_name(word));
}

Picture draw_code(const CodeModel& model, const Scene& scene) {
  Canvas canvas(scene);
  double top = draw_code_heading(canvas, model, scene);
  const bool has_caption =
      model.faulty.place.file == model.shown.file && !model.faulty.caption.empty();
  const double footer = has_caption ? canvas.px(kBugCaption) : 0;
  if (model.shows_student_file()) top = draw_function_call(canvas, model, scene, top);
  const Rect area(0, top, canvas.width(), std::max(0.0, canvas.height() - top - footer));
  if (!model.candidates.empty()) {
    draw_place_list(canvas, area, model.candidates, scene);
    return canvas.finish(counted(model.candidates.size(), "result"));
  }
  if (model.shown.file == nullptr) {
    canvas.empty_state(area, "No code has run here.",
                       "Take a step, or go to a function by its name.");
    return canvas.finish({});
  }
  CodePainter(model, scene, canvas).draw(area);
  if (has_caption) draw_bug_caption(canvas, model.faulty.caption);
  return canvas.finish(model.shown.file->path());
}

}  // namespace orrery::scene
