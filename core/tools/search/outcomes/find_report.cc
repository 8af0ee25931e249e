#include "search/outcomes/find_report.h"

#include <array>
#include <ranges>

#include "base/json.h"
#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/list_format.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kMaxListedChanges = 3;

// "the leader has a slow disk"
std::string mechanism_words(const PlacedFault& one) {
  constexpr std::array kRoles{"the leader", "the client's member", "a follower", "the client",
                              "the history"};
  if (one.fault.choice.kind == FaultKind::Wait) return "a pause is enough, without any fault";
  const script::FaultRow& row = row_of(one.fault.choice.kind);
  const std::string_view role = kRoles.at(static_cast<std::size_t>(one.mechanism.role));
  if (row.aim == FaultAim::Link) return text("a link of {} {}", role, row.verb);
  if (row.aim == FaultAim::Lane) return text("a goroutine of {} {}", role, row.verb);
  return text("{} {}", role, row.verb);
}

// Names such as n1 and lock1 keep their case.
std::string as_sentence_start(std::string words) {
  if (words.starts_with("the ") || words.starts_with("a ") || words.starts_with("every "))
    words[0] = static_cast<char>(words[0] - 'a' + 'A');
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

// `The fault makes n1 log "restarting local member", and n3 log "peer became inactive".`
std::string messages_text(const std::vector<TellingMessage>& messages, std::size_t faults) {
  if (messages.empty()) {
    return text("{} no trace in the simulated members' logs.",
                plural(faults, "The fault leaves", "The faults leave"));
  }
  std::vector<std::string> parts;
  for (const auto& group : messages | std::views::chunk_by([](const auto& a, const auto& b) {
                             return a.members == b.members;
                           })) {
    std::vector<std::string> members;
    for (const std::uint32_t no : group.front().members) members.push_back(text("n{}", no));
    std::vector<std::string> patterns;
    for (const TellingMessage& one : group) patterns.push_back(quoted(one.pattern));
    parts.push_back(
        text("{} log {}", narration::format_list(members), narration::format_list(patterns)));
  }
  return text("{} {}.", plural(faults, "The fault makes", "The faults make"),
              joined(parts, ", and "));
}

}  // namespace

FindWords words_of(const Find& find) {
  if (find.faults.empty()) return {"No other fault is needed", find.evidence + "."};
  std::vector<std::string> titles;
  std::vector<std::string> descriptions;
  for (const PlacedFault& one : find.faults) {
    titles.push_back(mechanism_words(one));
    descriptions.push_back(one.description);
  }
  return {.title = as_sentence_start(joined(titles, ", and then ")),
          .description = as_sentence_start(joined(descriptions, ". Then ")) + ".",
          .why = find.account ? find.account->why : "",
          .window = find.window ? find.window->sentence : "",
          .changes = changes_text(find.changes),
          .sign = find.account && find.needs_fault()
                      ? messages_text(find.account->messages, find.faults.size())
                      : ""};
}

std::string summary_of(const Find& find) {
  if (find.faults.empty()) return "This happens without another fault: " + find.evidence;
  std::vector<std::string> commands;
  commands.reserve(find.faults.size());
  for (const PlacedFault& one : find.faults) commands.push_back(one.command.text);
  return text("Found with `{}`. {}", joined(commands, "` and `"), as_sentence_start(find.evidence));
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
    for (const std::string& part : {words.why, words.window, words.changes, words.sign}) {
      if (!part.empty()) out += text("   {}\n", part);
    }
  }
  return out;
}

std::string find_json(const Find& find, const std::string& script, const std::string& file) {
  const FindWords words = words_of(find);
  Json out{{"title", words.title},
           {"description", words.description},
           {"mechanisms", Json::array()},
           {"faults", Json::array()},
           {"waits", find.waits},
           {"evidence", find.evidence},
           {"changes", Json::array()},
           {"why", words.why},
           {"facts", Json::array()},
           {"sign", words.sign},
           {"window", nullptr}};
  for (const Mechanism& one : find.mechanisms())
    out["mechanisms"].push_back({{"kind", row_of(one.kind).name}, {"role", to_text(one.role)}});
  for (const AddedCommand& one : find.commands())
    out["faults"].push_back({{"command", one.text}, {"before_line", one.line + 1}});
  for (const ChangedResult& one : find.changes) {
    out["changes"].push_back(
        {{"line", one.line + 1}, {"text", one.text}, {"result", one.now}, {"was", one.was}});
  }
  const FindAccount account = find.account.value_or(FindAccount());
  for (const FindFact& one : account.facts) {
    out["facts"].push_back(
        {{"kind", one.kind}, {"nanoseconds", one.time.value()}, {"sentence", one.sentence}});
  }
  if (find.window)
    out["window"] = {{"sentence", words.window}, {"nanoseconds", find.window->width.value()}};
  if (!script.empty()) out["script"] = script;
  if (!file.empty()) out["file"] = file;
  return json_text(out);
}

}  // namespace orrery::outcomes
