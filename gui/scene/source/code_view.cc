#include "gui/scene/source/code_view.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "script/console/hidden_rule.h"
#include "script/plain_code/plain_code.h"
#include "script/plain_code/source_tokens.h"

namespace orrery::scene {
namespace {

using plain_code::PlainLine;
using plain_code::SourceToken;
using script::SourceSite;

// units: pixels at 100 %
constexpr double kCodeRowHeight = 20;
constexpr double kCodeGutter = 58;
constexpr double kCodeHeading = 30;
constexpr double kMemberStrip = 64;
constexpr double kBugCaption = 28;
constexpr double kExecutionLinksWidth = 270;

// The fold that shows the file as it is written. The fold of a switch is named FILE:LINE.
constexpr const char* kAsWritten = "as-written";

// A condition in a loop may run thousands of times in one step.
constexpr std::size_t kMaxOutcomesShown = 3;

// One row on screen: a line of code or the rest of a wrapped one, or an annotation below a traced line.
struct CodeRow {
  enum class Kind : std::uint8_t {
    Code,
    Folded,
    Faulty,
    Outcome,
    Executions,
    BreakOutcome,
    BreakMember
  };
  Kind kind = Kind::Code;
  const SourceSite* site = nullptr;
  std::size_t indent = 0;  // units: characters
  bool is_shown = false;   // it is part of the statement that the view points at
  bool is_faulty = false;
  const PlainLine* code = nullptr;       // Code
  const GuardRecord* outcome = nullptr;  // Outcome
  std::size_t more_outcomes = 0;         // Outcome: how many later ones are left out
  bool has_executions = false;           // Outcome: the links fit on the same row
};

Color token_color(SourceToken::Kind kind) {
  using Kind = SourceToken::Kind;
  if (kind == Kind::Keyword) return Color::Accent;
  if (kind == Kind::Literal) return Color::Warn;
  return kind == Kind::Comment ? Color::Muted : Color::Text;
}

std::string break_command(const SourceSite& site, std::optional<bool> outcome,
                          std::uint32_t member) {
  return text("break {}{}{}", script::to_text(site), outcome ? text(" {}", *outcome) : "",
              member == 0 ? "" : text(" on n{}", member));
}

std::string pill_text(const CodeRow& row) {
  return script::outcome_text(*row.outcome, *row.site) +
         (row.more_outcomes == 0 ? "" : text(" (and {} more)", row.more_outcomes));
}

// The member whose switches decide what is folded: the one that took the step, or else the first.
std::uint32_t folded_member(const CodeModel& model) {
  return std::max(model.trace.member, 1U);
}

plain_code::FoldOptions fold_options(const CodeModel& model, const Scene& scene) {
  const script::SourceFile& file = *model.shown.file;
  plain_code::FoldOptions options{.behavior = scene.now.member(folded_member(model)).behavior(),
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
  const script::SourceFile* file = model.shown.file;
  // It has no switches to fold, and does not live as long as the memo.
  if (model.shows_exercise()) {
    return std::make_shared<const std::vector<PlainLine>>(
        plain_code::wrapped(plain_code::as_written(file->lines()), columns));
  }
  const bool is_as_written = scene.view.opened.contains(kAsWritten);
  const plain_code::FoldOptions options = fold_options(model, scene);
  std::tuple input(file, options.shown_line, columns, is_as_written, options.opened,
                   options.behavior);
  static Memo<std::vector<PlainLine>, 32, decltype(input)> memo;
  return memo.get(input, [&] {
    return plain_code::wrapped(is_as_written ? plain_code::as_written(file->lines())
                                             : plain_code::folded(file->lines(), options),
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
        name_(script::short_file_name(file_.path())),
        letter_(canvas.text_width(std::string(100, '0'), Face::MonoDense) / 100) {}

  void draw(const Rect& area) {
    const double columns = (canvas_.width() - canvas_.px(30) - column_x(0)) / letter_;
    lines_ = lines_to_show(model_, scene_, static_cast<std::size_t>(std::max(0.0, columns)));
    for (std::span<const PlainLine> rest = *lines_; !rest.empty();) {
      const auto next = std::ranges::find_if(rest.subspan(1), &PlainLine::first_line);
      add_rows({rest.begin(), next});
      rest = {next, rest.end()};
    }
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
  double column_x(std::size_t column) const {
    return canvas_.px(kCodeGutter) + letter_ * static_cast<double>(column);
  }

  const script::Breakpoint* breakpoint_at(const SourceSite* site) const {
    const std::vector<script::Breakpoint>& all = model_.run.breakpoints();
    const auto found = std::ranges::find_if(all, [&](const script::Breakpoint& one) {
      return site != nullptr && one.trigger.site == *site;
    });
    return found == all.end() ? nullptr : &*found;
  }

  // -- rows

  // `parts` are one numbered line and the rest of it, if it is wrapped.
  void add_rows(std::span<const PlainLine> parts) {
    const unsigned first = parts.front().first_line;
    const unsigned last = std::max(first, parts.back().last_line);
    const bool has_code = !trimmed(parts.front().code).empty();
    std::vector<const SourceSite*> sites;
    for (const SourceSite& site : file_.sites()) {
      if (has_code && site.first_line <= last && first <= site.last_line) sites.push_back(&site);
    }
    const SourceSite* shown = file_.site_at(model_.shown.line);
    const bool is_shown = (first <= model_.shown.line && model_.shown.line <= last) ||
                          std::ranges::count(sites, shown) > 0;
    const script::SourcePlace& faulty = model_.faulty.place;
    const bool is_faulty = faulty.file == &file_ && first <= faulty.line && faulty.line <= last;
    for (const PlainLine& part : parts) {
      rows_.push_back({.site = sites.empty() ? nullptr : sites.front(),
                       .is_shown = is_shown,
                       .is_faulty = is_faulty,
                       .code = &part});
    }
    if (first < model_.shown.line && model_.shown.line <= last && shown != nullptr) {
      rows_.push_back({.kind = CodeRow::Kind::Folded,
                       .site = shown,
                       .indent = file_.line(shown->first_line).find_first_not_of(' '),
                       .is_shown = true});
    }
    if (is_faulty) {
      rows_.push_back({.kind = CodeRow::Kind::Faulty,
                       .indent = file_.line(first).find_first_not_of(' ') + 2,
                       .is_faulty = true});
    }
    for (const SourceSite* site : sites) {
      if (site->last_line > last) continue;
      const std::size_t indent = file_.line(site->first_line).find_first_not_of(' ') + 2;
      add_site_rows({.site = site, .indent = indent, .is_shown = is_shown});
    }
  }

  // `below` has what all rows below the traced line have in common.
  void add_site_rows(CodeRow below) {
    const auto add = [&](CodeRow::Kind kind) {
      below.kind = kind;
      rows_.push_back(below);
    };
    if (below.site->is_condition) {
      add_outcome_rows(below);
      if (!rows_.back().has_executions) add(CodeRow::Kind::Executions);
    }
    if (breakpoint_at(below.site) == nullptr) return;
    if (below.site->is_condition) add(CodeRow::Kind::BreakOutcome);
    add(CodeRow::Kind::BreakMember);
  }

  void add_outcome_rows(CodeRow below) {
    below.kind = CodeRow::Kind::Outcome;
    std::size_t count = 0;
    for (const script::TracedLine& one : model_.trace.lines) {
      if (!one.condition || !below.site->contains(one.file, one.line)) continue;
      if (++count > kMaxOutcomesShown) {
        ++rows_.back().more_outcomes;
        continue;
      }
      below.outcome = &*one.condition;
      rows_.push_back(below);
    }
    if (count == 0) return;
    const double pill = canvas_.text_width(pill_text(rows_.back()), Face::DenseStrong);
    const double end = column_x(below.indent) + pill + canvas_.px(40 + kExecutionLinksWidth);
    rows_.back().has_executions = end <= canvas_.width();
  }

  // Starts at the function's comment, unless that would push the shown line into the bottom quarter.
  std::int64_t following_row(std::size_t visible) const {
    const auto row_of = [&](unsigned line) -> std::int64_t {
      const auto reaches = [&](const CodeRow& row) {
        return row.code != nullptr && std::max(row.code->first_line, row.code->last_line) >= line;
      };
      return std::ranges::find_if(rows_, reaches) - rows_.begin();
    };
    const unsigned line = model_.shown.line;
    const script::SourceFunction* function = file_.function_at(line);
    const std::int64_t top = row_of(function == nullptr ? line : function->comment_line) - 1;
    // An exercise's file is short, and its helpers are above the function.
    if (model_.shows_exercise())
      return std::min(top, std::ssize(rows_) - static_cast<std::int64_t>(visible));
    return std::max(top, row_of(line) - static_cast<std::int64_t>(visible * 2 / 3));
  }

  // -- drawing

  void draw_row(const CodeRow& row, const Rect& at) {
    const SourceSite* site = row.site;
    if (row.is_shown || row.is_faulty)
      canvas_.picture().box(at, row.is_faulty ? Color::RemovedTint : kRelatedTint);
    const Rect rest = from_x(at, column_x(row.indent));
    switch (row.kind) {
      case CodeRow::Kind::Code: return draw_code_row(row, at);
      case CodeRow::Kind::Folded: return draw_folded_line(at, rest, *site);
      case CodeRow::Kind::Faulty: return draw_faulty_mark(rest);
      case CodeRow::Kind::Outcome: return draw_outcome(row, rest, *site);
      case CodeRow::Kind::Executions: return draw_executions(rest, *site);
      case CodeRow::Kind::BreakOutcome: return draw_outcome_choices(rest, *site);
      case CodeRow::Kind::BreakMember: return draw_member_choices(rest, *site);
    }
  }

  void draw_code_row(const CodeRow& row, const Rect& at) {
    const std::string& code = row.code->code;
    if (row.code->first_line != 0) draw_gutter(row, at);
    // Neighbors of one color are drawn together, which keeps the picture small.
    std::vector<std::pair<std::string_view, Color>> runs;
    for (const SourceToken& token : plain_code::tokens_of(code)) {
      const Color color = token_color(token.kind);
      if (runs.empty() || runs.back().second != color) runs.emplace_back(token.text, color);
      runs.back().first = {runs.back().first.data(), token.text.data() + token.text.size()};
    }
    for (const auto& [text, color] : runs) {
      const double x = column_x(static_cast<std::size_t>(text.data() - code.data()));
      canvas_.picture().text(Rect(x, at.top(), std::max(0.0, canvas_.width() - x), at.height()),
                             std::string(text), color, Face::MonoDense);
    }
    Rect rest = from_x(at, std::min(at.right(), column_x(code.size() + (runs.empty() ? 0 : 1))));
    for (const plain_code::FoldMarker& marker : row.code->markers) draw_marker(rest, marker);
    const bool is_entry = row.site != nullptr && !row.site->is_condition;
    if (is_entry && row.code->last_line >= row.site->last_line) draw_executions(rest, *row.site);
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
                      folded_member(model_), marker.label, marker.explanation),
         .view_action = text("toggle {}:{}", file_.path(), marker.line)});
    line = from_x(line, std::min(line.right(), chip.right() + margin));
  }

  void draw_gutter(const CodeRow& row, const Rect& at) {
    const unsigned line = row.code->first_line;
    const Rect gutter(0, at.top(), canvas_.px(kCodeGutter - 10), at.height());
    canvas_.write(gutter, text("{}", line), Color::Muted, Face::MonoDense, Align::Right);
    const script::Breakpoint* set = breakpoint_at(row.site);
    const bool starts_site = row.site != nullptr && row.site->first_line >= line;
    if (starts_site) {
      canvas_.picture().circle({canvas_.px(13), at.centre().y()}, canvas_.px(4.5),
                               set != nullptr ? Color::Bad : Color::None,
                               set != nullptr ? Color::Bad : Color::Frame, 1.4);
    }
    Item item{.area = gutter, .name = text("{}: {}", line, row.code->code)};
    const std::string place = text("{}:{}", name_, starts_site ? row.site->first_line : line);
    if (set != nullptr) {
      item.name += text("; breakpoint {}, a click removes it", set->number);
      item.command = text("delete {}", set->number);
    } else if (model_.shows_exercise() ? starts_site : script::find_site(place).has_value()) {
      item.name += "; a click sets a breakpoint";
      item.command = "break " + place;
    }
    if (row.is_shown) item.name += "; shown";
    item.is_button = !item.command.empty();
    canvas_.picture().item(std::move(item));
  }

  // A link may name a line that the view folds away, such as the call that traces a function. Its number must be there.
  void draw_folded_line(const Rect& at, const Rect& rest, const SourceSite& site) {
    const Rect gutter(0, at.top(), canvas_.px(kCodeGutter - 10), at.height());
    canvas_.write(gutter, text("{}", model_.shown.line), Color::Muted, Face::MonoDense,
                  Align::Right);
    canvas_.write(rest,
                  site.is_condition ? "joined with the line above" : "the debugger's trace point",
                  Color::Muted, Face::Small);
    canvas_.picture().item({.area = at,
                            .name = text("Show line {} as it is written", model_.shown.line),
                            .view_action = text("toggle {}", kAsWritten)});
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

  void draw_outcome(const CodeRow& row, const Rect& at, const SourceSite& site) {
    const std::string label = pill_text(row);
    const double margin = canvas_.px(9);
    const double wide = canvas_.text_width(label, Face::DenseStrong) + 2 * margin + 2;
    const Rect pill(at.left(), at.top() + 1, std::min(wide, at.width()), at.height() - 2);
    const bool held = row.outcome->held;
    canvas_.picture().round(pill, held ? Color::AddedTint : Color::RemovedTint, Color::None, 1,
                            pill.height() / 2);
    canvas_.write(pill.adjusted(margin, 0, -margin, 0), label, held ? Color::Good : Color::Bad,
                  Face::DenseStrong);
    canvas_.picture().item({.area = pill, .name = describe_guard(*row.outcome)});
    if (row.has_executions) draw_executions(from_x(at, pill.right() + canvas_.px(12)), site);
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
    const script::Executions executions = model_.counts.of(site);
    const sim::Timeline& timeline = model_.run.timeline();
    const bool is_partial =
        model_.counts.counted_steps() < timeline.branches()[timeline.branch()].length();
    const std::string place = script::to_text(site);
    const auto jump = [&](const char* label, const char* direction, bool exists) {
      if (!exists && !is_partial) return draw_link(line, label, Color::Frame, {});
      draw_link(line, label, Color::Accent,
                {.name = text("Go to the {} execution of {}", direction, place),
                 .command = text("{}-execution {}", direction, place)});
    };
    if (executions.count > 0 || is_partial) {
      jump("\u2039 previous", "previous", executions.first < timeline.position());
      jump("next \u203a", "next", executions.last > timeline.position());
    }
    const std::string count =
        script::branch_counts_text(executions, site) +
        (is_partial ? text(" in the first {}", counted(model_.counts.counted_steps(), "step"))
                    : "");
    draw_link(line, count, Color::Muted, {.name = text("{} {}", place, count)});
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
    const script::Trigger& set = breakpoint_at(&site)->trigger;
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
    const script::Trigger& set = breakpoint_at(&site)->trigger;
    draw_link(line, "stop", Color::Muted, {});
    for (std::uint32_t no = 0; no <= scene_.now.member_count(); ++no) {
      draw_choice(line, no == 0 ? "on any member" : text("on n{}", no), set.member == no,
                  break_command(site, set.outcome, no));
    }
  }

  const CodeModel& model_;
  const Scene& scene_;
  Canvas& canvas_;
  const script::SourceFile& file_;
  std::string name_;
  double letter_;  // the width of a character
  std::shared_ptr<const std::vector<PlainLine>> lines_;
  std::vector<CodeRow> rows_;
};

void draw_heading_link(Canvas& canvas, Rect& line, const CodeModel& model, const Scene& scene) {
  if (model.run.world().config().function != nullptr) {
    canvas.link(line, "Replay with my edits",
                {.name = "Compile your file as it is now, and replay this run with it",
                 .command = "rerun"});
  }
  if (model.shown.file == nullptr || model.shows_exercise()) return;
  const std::string label = scene.view.opened.contains(kAsWritten)
                                ? text("Show as n{} runs it", folded_member(model))
                                : "Show as written";
  canvas.link(line, label, {.name = label, .view_action = text("toggle {}", kAsWritten)});
}

std::string origin_text(const CodeModel& model) {
  if (model.shows_student_file()) return "your file";
  if (model.shows_exercise()) return "the starter code of this lab's exercise";
  const std::string counterpart = model.shown.file->counterpart(model.shown.line);
  return counterpart.empty() ? "part of the simulator" : "in etcd: " + counterpart;
}

void draw_code_heading(Canvas& canvas, const CodeModel& model, const Scene& scene) {
  Rect line = canvas.line_at(canvas.px(4), canvas.px(kCodeHeading - 8));
  const double field = std::min(canvas.px(210), line.width() / 2);
  canvas.field({.area = from_x(line, line.right() - field),
                .verb = "lookup",
                .text = scene.view.lookup,
                .placeholder = "Function, file or etcd issue"},
               {});
  line.set_width(std::max(0.0, line.width() - field - canvas.px(10)));
  draw_heading_link(canvas, line, model, scene);
  std::string text = model.lookup_error;
  if (text.empty() && model.shown.file != nullptr) text = origin_text(model);
  // Where the whole reference does not fit, the name of its first file is enough to search for.
  const bool is_whole =
      !text.starts_with("in etcd") ||
      wrapped(*scene.metrics.measurer, text, Face::Small, line.width()).size() <= 2;
  const std::string first = text.substr(0, text.find_first_of("(,;"));
  const std::string brief = "in etcd: " + std::string(behind_last(behind_last(first, ": "), "/"));
  canvas.write_compactly(line, is_whole ? text : brief,
                         model.lookup_error.empty() ? Color::Muted : Color::Bad);
  if (!text.empty()) canvas.picture().item({.area = line, .name = text});
  canvas.rule(canvas.px(kCodeHeading) - 1);
}

using MemberValues = std::vector<std::pair<std::string, std::string>>;

MemberValues member_values(const sim::World& world, std::uint32_t no) {
  if (no > world.member_count()) return {};
  const server::Member& member = world.member(no);
  MemberValues out{{"role", role_label(world, no)}};
  if (!member.up() || member.program() != nullptr) return out;
  const server::VolatileState& state = member.running();
  out.emplace_back("term", text("{}", state.raft.term().value()));
  out.emplace_back("commit", text("{}", state.raft.log().committed().value()));
  out.emplace_back("last index", text("{}", state.raft.log().last_index().value()));
  out.emplace_back("applied", text("{}", state.applied.value()));
  out.emplace_back("revision", text("{}", state.store.current_revision()));
  if (!state.raft.is_leader()) return out;
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    const auto* progress = state.raft.state().leader().progress.find(world.member(other).id());
    if (progress == nullptr || other == no) continue;
    out.emplace_back(text("match n{}", other), text("{}", progress->match.value()));
  }
  return out;
}

void draw_member_strip(Canvas& canvas, const CodeModel& model, const Scene& scene) {
  const std::uint32_t no = model.trace.member;
  const double top = canvas.height() - canvas.px(kMemberStrip);
  canvas.rule(top);
  canvas.write(canvas.line_at(top + canvas.px(4), canvas.px(18)), text("n{} at this step", no),
               Color::Muted, Face::SmallStrong);
  const MemberValues before = member_values(model.before_step, no);
  Rect label = canvas.line_at(top + canvas.px(22), canvas.px(16));
  for (const auto& [name, now] : member_values(scene.now, no)) {
    const auto was = std::ranges::find(before, name, &MemberValues::value_type::first);
    const bool has_changed = was != before.end() && was->second != now;
    const std::string value = has_changed ? was->second + " \u2192 " + now : now;
    const double wide = std::max(canvas.text_width(name, Face::Small),
                                 canvas.text_width(value, Face::LabelStrong)) +
                        2;
    if (wide > label.width()) break;
    const Rect below(label.left(), label.bottom(), wide, canvas.px(20));
    canvas.write(label, name, Color::Muted, Face::Small);
    canvas.write(below, value, has_changed ? Color::Accent : Color::Text, Face::LabelStrong);
    canvas.picture().item({.area = below, .name = text("n{} {}: {}", no, name, value)});
    label = from_x(label, label.left() + wide + canvas.px(24));
  }
}

void draw_bug_caption(Canvas& canvas, const std::string& caption) {
  const double top = canvas.height() - canvas.px(kBugCaption);
  const Rect line = canvas.line_at(top + 1, canvas.px(kBugCaption) - 2);
  canvas.rule(top);
  canvas.write_compactly(line, caption, Color::Muted);
  canvas.picture().item({.area = line, .name = caption});
}

double code_footer_height(bool has_caption, bool has_strip) {
  if (has_caption) return kBugCaption;
  if (has_strip) return kMemberStrip;
  return 0;
}

}  // namespace

Picture draw_code(const CodeModel& model, const Scene& scene) {
  Canvas canvas(scene);
  draw_code_heading(canvas, model, scene);
  const bool has_caption =
      model.faulty.place.file == model.shown.file && !model.faulty.caption.empty();
  const bool has_strip = !has_caption && !model.shows_student_file() && model.trace.member != 0 &&
                         canvas.height() >= canvas.px(5 * kMemberStrip);
  const double footer = canvas.px(code_footer_height(has_caption, has_strip));
  double top = canvas.px(kCodeHeading + 3);
  if (model.shows_student_file()) top = draw_function_call(canvas, model, scene, top);
  const Rect area(0, top, canvas.width(), std::max(0.0, canvas.height() - top - footer));
  if (model.shown.file == nullptr) {
    canvas.empty_state(area, "No code has run here.",
                       "Take a step, choose a safety rule, or go to a function by its name.");
    return canvas.finish({});
  }
  CodePainter(model, scene, canvas).draw(area);
  if (has_strip) draw_member_strip(canvas, model, scene);
  if (has_caption) draw_bug_caption(canvas, model.faulty.caption);
  return canvas.finish(model.shown.file->path());
}

}  // namespace orrery::scene
