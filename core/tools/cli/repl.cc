#include "cli/repl.h"

#include <string_view>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/print.h"
#include "cli/progress_line.h"
#include "cli/trust.h"
#include "course/raft_grader/grade.h"
#include "platform/interrupt.h"
#include "platform/system_calls.h"
#include "platform/terminal.h"
#include "script/console/shell/command_input.h"
#include "script/console/shell/password_prompt.h"
#include "script/console/shell/pipe_filters.h"
#include "script/console/shell/shell_substitution.h"
#include "script/console/syntax/completion.h"
#include "script/console/syntax/earlier_meaning.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/scanner.h"
#include "script/requests/password_hashing.h"
#include "script/scenario/line.h"
#include "sim/world_lookups.h"

namespace orrery::cli {

namespace {

constexpr std::string_view kMore = "  ... ";

std::string prompt_of(const script::Interpreter& interpreter) {
  const sim::Timeline& timeline = interpreter.timeline();
  const sim::Branch& branch = timeline.branches()[timeline.branch()];
  const std::string where = timeline.at_tip() ? "" : text("/{}", branch.length());
  const std::string name = timeline.branch() == 0 ? "" : branch.name + " ";
  return text("{}{}{}> ", name, timeline.position(), where);
}

// Prompts for missing passwords. Returns false if one is not given or its confirmation differs.
bool ask_passwords(script::SourceLine& source) {
  while (const auto prompt = script::missing_password(source)) {
    const auto password = platform::read_hidden(prompt->ask);
    if (!password) return false;
    if (!prompt->again.empty() && platform::read_hidden(prompt->again) != password) {
      err("Error: given passwords are different\n");
      return false;
    }
    source.text = script::answered_line(source.text, *prompt, *password);
  }
  return true;
}

platform::Candidates candidates(const course::FileSession& session, const std::string& line) {
  script::Completion found = script::complete(line, session.interpreter().names());
  return {.begin = found.begin, .words = std::move(found.words), .hint = std::move(found.hint)};
}

// A pipe cannot be prompted.
void choose_password(script::SourceLine& source) {
  for (const std::string& answered : script::assume_passwords(source, "")) err(answered + "\n");
}

script::Outcome noted(const std::string& message) {
  script::Outcome out;
  out.add(script::Piece::Kind::Note, message + "\n");
  return out;
}

std::optional<script::Outcome> outcome_if_unsent(const script::ShellCommand& command) {
  const auto refusal = script::refusal_of_input(command);
  if (!refusal) return std::nullopt;
  script::Outcome out;
  out.add(script::Piece::Kind::Error, refusal->error);
  if (!refusal->note.empty()) out.add(script::Piece::Kind::Note, refusal->note);
  out.exit_status = refusal->exit_status;
  return out;
}

script::Outcome echo_of(const script::ShellCommand& command) {
  script::Outcome out;
  if (!command.line) out.add(script::Piece::Kind::Output, command.input.value_or(""));
  out.exit_status = command.exit_status;
  return out;
}

// Removes the pieces of one kind and returns their text.
std::string take_pieces(script::Outcome& outcome, script::Piece::Kind kind) {
  std::string out;
  for (const script::Piece& piece : outcome.pieces) {
    if (piece.kind == kind) out += piece.text;
  }
  std::erase_if(outcome.pieces, [&](const script::Piece& piece) { return piece.kind == kind; });
  return out;
}

// Applies the command's redirections and filters to what it has printed.
script::Outcome redirected(script::Outcome outcome, const script::ShellCommand& command) {
  using Kind = script::Piece::Kind;
  if (command.errors == script::Destination::Nowhere) take_pieces(outcome, Kind::Error);
  for (script::Piece& piece : outcome.pieces) {
    const bool is_merged = piece.kind == Kind::Error && command.errors == script::Destination::Next;
    if (is_merged) piece.kind = Kind::Output;
  }
  if (command.filters.empty() && command.output != script::Destination::Nowhere) return outcome;
  std::string printed = take_pieces(outcome, Kind::Output);
  for (const script::SourceLine& filter : command.filters) {
    auto passed = script::filtered(printed, filter);
    if (!passed) {
      outcome.error = passed.error();
      return outcome;
    }
    printed = std::move(passed->text);
    outcome.exit_status = passed->exit_status;  // a pipeline has its last command's status
  }
  if (command.output != script::Destination::Nowhere) outcome.add(Kind::Output, printed);
  return outcome;
}

// What a command that takes many runs is doing, or nothing for any other.
std::string_view long_work_of(const script::CommandBody& body) {
  if (script::arguments_of(body, "outcomes") != nullptr) return "Trying faults";
  const script::Arguments* scenario = script::arguments_of(body, "scenario");
  return scenario != nullptr && scenario->has("shrink") ? "Shrinking" : "";
}

void show_progress(ProgressLine& line, std::string_view work, std::uint64_t done,
                   std::uint64_t all) {
  if (work.empty() || !line.is_due()) return;
  const std::string share = all == 0 ? "" : text(" {} % done,", done * 100 / all);
  line.show(text("{},{} {:.0f} s so far. Ctrl-C stops.", work, share, line.seconds()));
}

std::string history_file() {
  const std::string home = platform::variable("HOME");
  return home.empty() ? "" : home + "/.orrery_history";
}

}  // namespace

bool goes_on() {
  return !platform::Interrupt::came();
}

Repl::Repl(course::FileSession& session, course::OutputFormat style)
    : session_(session),
      reader_(
          platform::is_terminal(platform::StandardStream::In) ? history_file() : "",
          [&session](const std::string& line) { return candidates(session, line); },
          [](const std::string& line) { return !script::names_a_password(line); }),
      style_(style) {
  session_.interpreter().set_look_up(goes_on);
  session_.grant(user_capabilities());
}

void Repl::set_guide(std::function<int(script::Guidance)> guide,
                     std::function<void(const script::Command&)> after) {
  guide_ = std::move(guide);
  after_ = std::move(after);
}

Result<void> Repl::open(std::unique_ptr<net::SteppedServer> api_server) {
  api_server_ = std::move(api_server);
  return api_server_->open(session_.interpreter());
}

std::string Repl::poll_server() {
  std::string out;
  for (const std::string& line : net::poll(api_server_, session_.interpreter())) out += line + "\n";
  return out;
}

std::optional<std::string> Repl::next_line(const std::string& prompt) {
  if (pasted_.empty()) {
    auto typed = reader_.read_line(prompt);
    if (!typed || !typed->contains('\r') || typed->size() > platform::kLongestLine) return typed;
    pasted_.append_range(script::line_texts(script::with_line_feeds(*typed)));
    if (pasted_.empty()) return typed;
  }
  std::string line = std::move(pasted_.front());
  pasted_.pop_front();
  return line;
}

// A terminal delivers a paste all at once, so what is already waiting belongs to this line.
bool Repl::gather_paste(const std::string& first) {
  if (!reader_.is_interactive() || !script::begins_transcript(first)) return true;
  std::string all = first;
  // A password must be left for the question that hides it.
  const auto asks_password = [&] {
    return script::missing_password({"", 1, pasted_.empty() ? first : pasted_.back()}).has_value();
  };
  while (!asks_password() && platform::has_waiting_input()) {
    const auto more = reader_.read_line(std::string(kMore));
    if (platform::Interrupt::came()) return false;
    if (!more) break;
    pasted_.push_back(*more);
    all += "\n" + *more;
  }
  if (pasted_.empty()) return true;
  script::Shell trial = shell_;
  const script::Paste paste = script::read_paste(all, trial, input_context());
  bool is_clear = true;
  for (const script::PastedLine& line : paste.lines) {
    // Whether the cluster has such a value shows only when the command that reads it has run.
    if (!line.is_doubtful || line.error == script::kMayBeInValue) continue;
    is_clear = false;
    status_ = stopped(
        Error{.code = Errc::Syntax, .detail = text("{}: {}", excerpt(line.text), line.error)});
  }
  if (is_clear) {
    transcript_.begin_paste(script::lines_of("console", all));
  } else {
    pasted_.clear();
    out(course::narrate(noted("nothing of this paste was run"), style_));
  }
  return is_clear;
}

// Reads the lines of a multi-line command until its block is complete or the input ends.
std::vector<script::SourceLine> Repl::block_after(const script::SourceLine& line) {
  const script::Block kind = script::block_of(line);
  script::BlockParser block(kind);
  while (!block.is_whole()) {
    const auto more = next_line(std::string(kMore));
    if (!more) break;
    block.take(script::block_line(kind, {.file = "console", .number = ++number_, .text = *more}));
  }
  return block.all();
}

script::InputContext Repl::input_context() const {
  const script::Interpreter& interpreter = session_.interpreter();
  const bool is_old =
      script::has_earlier_meaning(interpreter.world().config()) && !interpreter.in_lab();
  const server::VolatileState* member = sim::find_furthest(interpreter.world());
  return {.place = is_old ? script::InputPlace::OldRun : script::InputPlace::Debugger,
          .members = interpreter.world().member_count(),
          .has_auth = member != nullptr && member->auth.enabled(),
          .keeps_results = !interpreter.in_lab()};
}

// A result that differs is a finding, and no reason to stop.
void Repl::end_output(bool is_at_prompt) {
  const std::string line = shell_.finish_output(is_at_prompt);
  if (line.empty() || !input_context().keeps_results) return;
  const auto command = script::parse_command_text("console", line);
  if (!command) return;
  script::Outcome outcome = session_.execute(*command, line);
  if (const auto error = std::exchange(outcome.error, {})) {
    outcome.add(
        script::Piece::Kind::Note,
        text("{}; `outcomes --expected` searches for a fault that gives the pasted output\n",
             scenario::message_of(*error)));
  }
  out(course::narrate(outcome, style_));
}

// Returns false if the user quits.
bool Repl::take_typed(const std::string& line) {
  if (line.size() > platform::kLongestLine) {
    status_ = stopped(Error{.code = Errc::LimitExceeded,
                            .detail = text("line {} is longer than the limit of {} bytes",
                                           number_ + 1, platform::kLongestLine)});
    return true;
  }
  script::TranscriptEntry entry =
      transcript_.take({.file = "console", .number = ++number_, .text = line});
  while (entry.is_unfinished()) {
    const auto more = next_line(std::string(kMore));
    if (!more) break;
    entry.add_line(*more);
    ++number_;
  }
  status_ = kHolds;
  if (entry.kind == script::TranscriptEntry::Kind::Doubtful) {
    status_ = stopped(script::fail_at(entry.line.place(0), entry.doubt).error());
    if (!std::exchange(pasted_, {}).empty())
      out(course::narrate(noted("the rest of this paste was not run"), style_));
    return true;
  }
  const bool is_output = entry.kind == script::TranscriptEntry::Kind::Output;
  if (!is_output && (entry.has_prompt || !entry.line.is_blank())) end_output(entry.has_prompt);
  is_after_prompt_ = entry.has_prompt;
  if ((is_output && !entry.line.is_blank()) || entry.resembles_command) {
    const std::string_view what = is_output ? "pasted command output" : "a comment";
    out(course::narrate(noted(text("ignored as {}: {}", what, entry.line.text)), style_));
  }
  if (is_output) {
    if (const std::string note = script::note_on_release(entry.line.text); !note.empty())
      out(course::narrate(noted(note), style_));
    shell_.results().take_output(entry.line.text);
    return true;
  }
  if (const std::string bare = entry.bare_text(); bare.starts_with('#'))
    session_.note_comment(bare);
  return take_list(entry.line);
}

bool Repl::take_list(const script::SourceLine& line) {
  const auto listed = script::Shell::items_of(line);
  if (!listed) {
    status_ = stopped(listed.error());
    return true;
  }
  const std::vector<script::ListItem>& items = *listed;
  for (const script::ListItem& item : items) {
    if (!is_skipped(item.runs_if) && !take_item(item.line, &item == items.data())) return false;
    if (is_line_over() || status_ == kUsageError) break;
  }
  return true;
}

bool Repl::is_skipped(script::RunsIf runs_if) const {
  return runs_if == (exit_status_ == 0 ? script::RunsIf::Failed : script::RunsIf::Succeeded);
}

// As in a shell, Ctrl-C also cancels the commands that follow on the line.
bool Repl::is_line_over() const {
  return platform::Interrupt::came() || (!reader_.is_interactive() && status_ != kHolds);
}

bool Repl::take_item(const script::SourceLine& line, bool is_first) {
  // A command substitution would change $? in the middle of the line.
  shell_.take_status(script::inner_command(line) ? std::nullopt : std::optional(exit_status_));
  // An assignment has the status of its last command substitution.
  if (!script::is_empty_line(line)) exit_status_ = 0;
  const bool is_shells = !is_first || script::Shell::is_for_shell(line);
  const auto understood =
      (is_shells ? answered(line) : line).and_then([&](script::SourceLine whole) {
        return is_first ? read(whole) : shell_.read_later_item(std::move(whole));
      });
  if (!understood) {
    status_ = stopped(understood.error());
    exit_status_ = status_;
    return true;
  }
  transcript_.output().expect(*understood);
  bool stays = true;
  for (const script::ShellCommand& one : understood->commands) {
    if (!is_skipped(one.runs_if)) stays = take_command(one);
    if (!stays || is_line_over()) break;
  }
  for (const std::string& note : understood->notes) out(course::narrate(noted(note), style_));
  return stays;
}

Result<script::ShellLine> Repl::read(const script::SourceLine& line) {
  const script::Interpreter& interpreter = session_.interpreter();
  const auto& branches = interpreter.timeline().branches();
  const bool is_empty = branches.size() == 1 && branches[0].length() == 0 && !interpreter.in_lab();
  return shell_.read(line, interpreter.world().member_count(),
                     is_empty ? std::optional(interpreter.timelines()) : std::nullopt);
}

// Expands command substitutions such as rev=$(etcdctl ...).
Result<script::SourceLine> Repl::answered(script::SourceLine line) {
  for (auto inner = script::inner_command(line); inner; inner = script::inner_command(line)) {
    if (!goes_on()) return fail(Errc::Budget, "the command was stopped before it was sent");
    auto answer = answer_of(inner->command);
    if (!answer) return fail(answer.error());
    line.text.replace(inner->begin, inner->length, shell_.variable_with(std::move(*answer)));
  }
  return line;
}

// What a command substitution is replaced by. Its errors go to the terminal, as in a shell.
Result<std::string> Repl::answer_of(const script::SourceLine& line) {
  // The variables that it sets are its own.
  script::Shell outer = shell_;
  const auto understood = read(line);
  shell_ = std::move(outer);
  if (!understood) return fail(understood.error());
  std::string answer;
  for (const script::ShellCommand& one : understood->commands) {
    if (is_skipped(one.runs_if)) continue;
    const auto printed = output_of(one);
    if (!printed) return fail(printed.error());
    answer += *printed;
  }
  return answer;
}

// Runs one command of a substitution, and returns the output that it does not send to the terminal.
Result<std::string> Repl::output_of(const script::ShellCommand& one) {
  const auto command = one.line ? parsed(one) : std::nullopt;
  if (command && !*command) return fail(command->error());
  const auto allowed = command && gate_ ? gate_(**command) : Gate::Execute;
  if (!allowed) return fail(allowed.error());
  if (*allowed == Gate::Handled) return std::string();
  const auto unsent = command ? outcome_if_unsent(one) : echo_of(one);
  script::Outcome outcome = redirected(unsent ? *unsent : execute(**command, false), one);
  if (!unsent) print_executed(**command);
  if (outcome.error) return fail(*outcome.error);
  exit_status_ = outcome.exit_status;
  std::string printed = take_pieces(outcome, script::Piece::Kind::Output);
  if (one.output == script::Destination::Terminal) out(std::exchange(printed, {}));
  outcome.hush();
  out(course::narrate(outcome, style_));
  return printed;
}

std::optional<Result<script::Command>> Repl::parsed(const script::ShellCommand& command) {
  script::SourceLine source = *command.line;
  if (!command.input && reader_.is_interactive() && !ask_passwords(source)) return std::nullopt;
  if (!command.input && !reader_.is_interactive()) choose_password(source);
  auto own = command.input ? script::with_input(source, *command.input)
                           : script::parse_command(source, block_after(source));
  if (!own) return own;
  const auto notes = script::apply_prompt_rules(*own, shell_, input_context());
  if (!notes) return Result<script::Command>(fail(notes.error()));
  for (const std::string& note : *notes) out(course::narrate(noted(note), style_));
  return own;
}

bool Repl::take_command(const script::ShellCommand& command) {
  exit_status_ = command.line ? kUsageError : command.exit_status;
  if (!command.line) {
    out(course::narrate(redirected(echo_of(command), command), style_));
    return true;
  }
  auto own = parsed(command);
  if (!own) return true;
  if (!*own) {
    status_ = stopped(own->error());
    return true;
  }
  shell_.results().take_command((*own)->body, is_after_prompt_ && command.prints_as_it_is());
  const auto allowed = gate_ ? gate_(**own) : Gate::Execute;
  if (allowed == Gate::Handled) {
    status_ = kHolds;
    exit_status_ = 0;
    return true;
  }
  if (!allowed) {
    status_ = stopped(
        script::fail_at((*own)->place, allowed.error().detail, allowed.error().code).error());
    return true;
  }
  const auto refusal = outcome_if_unsent(command);
  const bool is_shown = command.filters.empty() && command.output != script::Destination::Nowhere;
  const script::Outcome outcome =
      redirected(refusal ? *refusal : execute(**own, is_shown), command);
  exit_status_ = outcome.error ? exit_status(*outcome.error) : outcome.exit_status;
  const bool stays = show(**own, outcome);
  if (!refusal) print_executed(**own);
  return stays;
}

// A lab's record must have every command that ran, or its replay would end in another state.
void Repl::print_executed(const script::Command& command) {
  if (after_) after_(command);
}

script::Outcome Repl::execute(const script::Command& command, bool prints_to_terminal) {
  ProgressLine line;
  const std::string_view work = long_work_of(command.body);
  // Ctrl-C stops a typed `save` or `load`. A closed terminal does not, since that would lose the run.
  session_.set_progress_callback({.go_on = [&](std::uint64_t done, std::uint64_t all) {
    show_progress(line, work, done, all);
    return !platform::Interrupt::came() || platform::DeferredHangup::came();
  }});
  // An answer of Why? does not wait for its margin.
  const bool prints_early =
      prints_to_terminal && script::arguments_of(command.body, "why") != nullptr;
  if (prints_early) {
    session_.interpreter().set_look_up([&] {
      script::Outcome part;
      part.pieces = session_.interpreter().take_printed();
      if (!part.pieces.empty()) {
        out(course::narrate(command.body, part, style_));
        transcript_.output().take_printed(script::output_of(part));
      }
      return goes_on();
    });
  }
  script::Outcome outcome = session_.execute(command, script::to_text(command.body),
                                             course::raft_grader::check_requirement);
  if (prints_early) session_.interpreter().set_look_up(goes_on);
  session_.set_progress_callback({});
  return outcome;
}

bool Repl::take(const std::string& line) {
  const auto command = script::parse_command_text("console", line);
  if (!command) status_ = stopped(command.error());
  if (command) show(*command, session_.execute(*command, line));
  return status_ == kHolds;
}

bool Repl::take(const script::Script& script) {
  for (const script::Command* command : course::commands_of(script)) {
    show(*command, session_.execute(*command, script::to_text(command->body)));
    if (status_ != kHolds) return false;
  }
  return true;
}

bool Repl::show(const script::Command& command, const script::Outcome& outcome) {
  out(course::narrate(command.body, outcome, style_));
  transcript_.output().take_printed(script::output_of(outcome));
  if (const auto* ask = get_if<script::Ask>(&outcome.demand)) {
    out(course::question_text(*ask, style_));
  }
  status_ = outcome.error ? stopped(*outcome.error) : kHolds;
  if (const auto* listen_request = get_if<script::Listen>(&outcome.demand))
    run_listen_command(*listen_request);
  if (const auto* guidance = get_if<script::Guidance>(&outcome.demand)) status_ = guide_(*guidance);
  out(poll_server());
  return !holds_alternative<script::Quit>(outcome.demand);
}

void Repl::run_listen_command(const script::Listen& command) {
  const auto done = net::run_listen_command(command, api_server_, session_.interpreter());
  if (done) out(*done + "\n");
  if (!done) status_ = stopped(done.error());
}

// The last command may have started or stopped the API server.
void Repl::watch_server() {
  if (api_server_ == nullptr) return reader_.watch(std::nullopt);
  reader_.watch(platform::EventSource{.descriptor = api_server_->descriptor(),
                                      .poll = [this] { return poll_server(); }});
}

int Repl::converse(const std::string& greeting) {
  // Only a prompt resets the flag, so a Ctrl-C between Enter and the start of a command still stops that command.
  std::optional<platform::Interrupt> interrupt;
  if (reader_.is_interactive()) {
    interrupt.emplace();
    out(greeting);
  }
  while (!is_left_) {
    watch_server();
    const bool is_pasted = !pasted_.empty();
    if (!is_pasted) transcript_.end_paste();
    const auto line = next_line(prompt_of(session_.interpreter()));
    if (!line) break;
    if ((is_pasted || gather_paste(*line)) && !take_typed(*line)) return kHolds;
    if (is_pasted && pasted_.empty() && reader_.is_interactive()) end_output(false);
    if (platform::Interrupt::came()) pasted_.clear();
    if (survives_errors_) status_ = kHolds;
    if (!reader_.is_interactive() && status_ != kHolds) return status_;
  }
  end_output(false);
  return kHolds;
}

}  // namespace orrery::cli
