#include "search/outcomes/find_report.h"

#include <array>

#include "base/json_string.h"
#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kMaxListedChanges = 3;

// "the leader has a slow disk"
std::string mechanism_words(const PlacedFault& one) {
  constexpr std::array kRoles{"the leader", "the client's member", "a follower", "the client",
                              "the history"};
  const script::FaultRow& row = row_of(one.fault.choice.kind);
  const std::string_view role = kRoles.at(static_cast<std::size_t>(one.mechanism.role));
  if (row.aim == FaultAim::Link) return text("a link of {} {}", role, row.verb);
  if (row.aim == FaultAim::Lane) return text("a goroutine of {} {}", role, row.verb);
  return text("{} {}", role, row.verb);
}

// Names such as n1 and lock1 keep their case.
std::string as_sentence_start(std::string words) {
  if (words.starts_with("the ") || words.starts_with("a ")) words[0] = words[0] == 't' ? 'T' : 'A';
  return words;
}

std::string changes_text(const std::vector<ChangedResult>& changes) {
  std::vector<std::string> parts;
  for (const ChangedResult& one : changes) {
    if (parts.size() == kMaxListedChanges) break;
    parts.push_back(text(R"({} ends with "{}" and not "{}")", excerpt(one.text),
                         one.now.substr(0, one.now.find('\n')),
                         one.was.substr(0, one.was.find('\n'))));
  }
  if (changes.size() > parts.size())
    parts.push_back(text("and {} more", changes.size() - parts.size()));
  return parts.empty() ? ""
                       : text("It also changes {}: {}.", count_text(changes.size(), "other result"),
                              joined(parts, "; "));
}

template <class Items, class Write>
std::string json_list(const Items& items, const Write& write) {
  std::vector<std::string> parts;
  parts.reserve(items.size());
  for (const auto& one : items) parts.push_back(write(one));
  return "[" + joined(parts, ",") + "]";
}

}  // namespace

FindWords words_of(const Find& find) {
  if (find.faults.empty()) return {"No other fault is needed", find.evidence + ".", {}, {}, {}};
  std::vector<std::string> titles;
  std::vector<std::string> descriptions;
  std::vector<std::string> signs;
  for (const PlacedFault& one : find.faults) {
    titles.push_back(mechanism_words(one));
    descriptions.push_back(one.description);
    if (signs.empty() || signs.front() != sign_of(one.fault)) signs.push_back(sign_of(one.fault));
  }
  return {.title = as_sentence_start(joined(titles, ", and then ")),
          .description = as_sentence_start(joined(descriptions, ". Then ")) + ".",
          .window = find.window ? find.window->sentence : "",
          .changes = changes_text(find.changes),
          .sign = text(
              "On a real cluster, {}. {}", joined(signs, ", and "),
              find.changes_leader ? "There is a new election." : "The leader stays the same.")};
}

std::string summary_of(const Find& find) {
  if (find.faults.empty()) return "This happens without another fault: " + find.evidence;
  std::vector<std::string> commands;
  commands.reserve(find.faults.size());
  for (const PlacedFault& one : find.faults) commands.push_back(one.command.text);
  return text("Found with `{}`. {}", joined(commands, "` and `"), find.evidence);
}

std::string overview_of(const SearchRun& run) {
  const std::vector<Find>& finds = run.finds();
  if (finds.front().faults.empty()) return "This happens without another fault.";
  std::string out = finds.size() == 1
                        ? "Found 1 explanation."
                        : text("Found {} explanations, with different mechanisms.", finds.size());
  if (!finds.front().changes.empty())
    out += " No fault that was tried leaves all the other results as they were.";
  if (run.unlisted() > 0) {
    out += text(" {} more {} as well.", run.unlisted(),
                plural(run.unlisted(), "mechanism fits", "mechanisms fit"));
  }
  return out;
}

std::string finds_text(const SearchRun& run) {
  std::string out = overview_of(run) + "\n";
  std::size_t number = 0;
  for (const Find& find : run.finds()) {
    const FindWords words = words_of(find);
    out += text("{}. {}\n   {}\n", ++number, words.title, words.description);
    for (const AddedCommand& one : find.commands()) out += text("     {}\n", one.text);
    for (const std::string& part : {words.window, words.changes, words.sign}) {
      if (!part.empty()) out += text("   {}\n", part);
    }
  }
  return out;
}

std::string find_json(const Find& find, const std::string& script, const std::string& file) {
  const FindWords words = words_of(find);
  const auto mechanism = [](const Mechanism& one) {
    return text(R"({{"kind":"{}","role":"{}"}})", row_of(one.kind).name, to_text(one.role));
  };
  const auto fault = [](const AddedCommand& one) {
    return text(R"({{"command":{},"before_line":{}}})", json_string(one.text), one.line + 1);
  };
  const auto change = [](const ChangedResult& one) {
    return text(R"({{"line":{},"text":{},"result":{},"was":{}}})", one.line + 1,
                json_string(one.text), json_string(one.now), json_string(one.was));
  };
  std::string out =
      text(R"({{"title":{},"description":{},"mechanisms":{},"faults":{},"waits":{},"evidence":{},)",
           json_string(words.title), json_string(words.description),
           json_list(find.mechanisms(), mechanism), json_list(find.commands(), fault),
           json_list(find.waits, [](const std::string& one) { return json_string(one); }),
           json_string(find.evidence));
  out += text(R"("changes":{},"sign":{},"window":{})", json_list(find.changes, change),
              json_string(words.sign),
              find.window ? text(R"({{"sentence":{},"nanoseconds":{}}})", json_string(words.window),
                                 find.window->width.value())
                          : "null");
  if (!script.empty()) out += text(R"(,"script":{})", json_string(script));
  if (!file.empty()) out += text(R"(,"file":{})", json_string(file));
  return out + "}";
}

}  // namespace orrery::outcomes
