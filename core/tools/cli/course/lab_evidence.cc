#include "cli/course/lab_evidence.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "cli/script_terminal_io.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"

namespace orrery::cli {

namespace {

struct ViewAspect {
  std::string_view view;
  std::string_view aspect;  // of `show`
  bool is_of_member = true;
};

constexpr std::array kViewAspects{
    ViewAspect{"", "members", false},
    ViewAspect{"members", "members", false},
    ViewAspect{"metrics", "members", false},
    ViewAspect{"raft-logs", "logs", false},
    ViewAspect{"clients", "clients", false},
    ViewAspect{"key-index", "bucket"},
    ViewAspect{"watchers", "watch"},
    ViewAspect{"leases", "leases"},
    ViewAspect{"auth", "auth"},
    ViewAspect{"disk", "log"},
    ViewAspect{"pages", "disk"},
    ViewAspect{"server-log", "server-log"},
};

// Keeps the heading and the newest lines, so that the lab's text stays on the screen.
std::string shortened_view(const std::string& view) {
  constexpr std::size_t kMaxViewLines = 24;
  const auto lines = lines_in(view);
  if (lines.size() <= kMaxViewLines + 2) return view;
  std::string out =
      text("{}\n  ({} lines omitted)\n", lines.front(), lines.size() - kMaxViewLines - 1);
  for (std::size_t i = lines.size() - kMaxViewLines; i < lines.size(); ++i)
    out += text("{}\n", lines[i]);
  return out;
}

std::string term_by_member(const script::Interpreter& run, std::string_view label,
                           std::string_view term) {
  std::vector<std::string> values;
  for (std::uint32_t member = 1; member <= run.world().member_count(); ++member) {
    const auto value = fill_in_values(run, text("{{n{}.{}}}", member, term));
    if (value) values.push_back(text("n{} {}", member, *value));
  }
  return text("{}: {}\n", label, joined(values, ", "));
}

// The records from before the compaction revision that are still some key's value there.
std::string kept_records_text(const server::VolatileState& memory) {
  const std::int64_t compacted = memory.store.compact_revision();
  if (compacted <= 1) return {};
  rpc::RangeRequest everything;
  everything.key = everything.range_end = Blob(std::string(1, '\0'));
  everything.revision = compacted;
  auto found = memory.store.range(memory.backend, everything);
  if (!found) return {};
  std::ranges::stable_sort(found->kvs, {}, &rpc::KeyValue::mod_revision);
  std::string out;
  for (const rpc::KeyValue& one : found->kvs) {
    if (one.mod_revision >= compacted) break;
    out += text("{:>5}  {} = {} (kept by the compaction at {})\n", one.mod_revision,
                quoted(one.key.view()), quoted(one.value.view()), compacted);
  }
  return out;
}

// `show` has a store's history only in the backend's notation, without the values.
std::string revisions_text(const sim::World& world, std::uint32_t member) {
  if (member > world.member_count() || !world.member(member).up()) return {};
  const auto& memory = world.member(member).running();
  const std::int64_t first = std::max<std::int64_t>(memory.store.compact_revision(), 1);
  const auto events =
      memory.store.events_in(memory.backend, first, memory.store.current_revision() + 1);
  std::string out =
      text("Revisions of n{}, from {} to {}:\n", member, first, memory.store.current_revision());
  out += kept_records_text(memory);
  if (!events) return out;
  for (const auto& event : *events) {
    const std::string key = quoted(event.kv.key.view());
    out += event.kv.version == 0 ? text("{:>5}  {} is deleted\n", event.kv.mod_revision, key)
                                 : text("{:>5}  {} = {}\n", event.kv.mod_revision, key,
                                        quoted(event.kv.value.view()));
  }
  return out;
}

}  // namespace

std::string focus_view_text(course::LabProgress& course) {
  const auto& focus = course.parts()[course.part()].focus;
  if (!focus) return {};
  const script::Interpreter& run = course.session().interpreter();
  // `show logs` marks the committed entries.
  if (focus->hides_commit) return "\n" + term_by_member(run, "Last entry on disk", "durable");
  if (focus->view == "revisions")
    return "\n" + shortened_view(revisions_text(run.world(), std::max(focus->member, 1U)));
  const auto row = std::ranges::find(kViewAspects, focus->view, &ViewAspect::view);
  if (row == kViewAspects.end()) return {};
  const std::string member = row->is_of_member ? text("n{} ", std::max(focus->member, 1U)) : "";
  const std::string line = text("show {}{}", member, row->aspect);
  std::string out = text("\n> {}\n{}", line,
                         shortened_view(read_only_output(course.session(), line).value_or("")));
  if (focus->view == "metrics") {
    out += term_by_member(run, "WAL fsync duration", "fsync_latency");
    out += term_by_member(run, "Store hash", "hashkv");
  }
  return out;
}

bool is_inspection(const script::CommandBody& body) {
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (plain == nullptr || plain->arguments.has("me")) return false;
  return plain->row->is(script::Trait::Inspects);
}

std::optional<std::string> read_only_output(const course::FileSession& session,
                                            const std::string& line) {
  const auto command = script::parse_command_text("console", line);
  if (!command) return std::nullopt;
  const auto* plain = get_if<script::PlainCommand>(&command->body);
  const bool is_read = course::is_command(command->body, {"get", "endpoint"}) ||
                       (plain != nullptr && plain->arguments.has("list"));
  if (!is_read && !is_inspection(command->body)) return std::nullopt;
  const script::Outcome outcome = course::FileSession(session).execute(*command, line);
  return course::narrate(command->body, outcome, terminal_style()) +
         (outcome.error ? outcome.error->detail + "\n" : "");
}

}  // namespace orrery::cli
