#include "anonymize/anonymize_command.h"

#include <cctype>
#include <optional>
#include <utility>

#include "anonymize/message_fields.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/text/scanner.h"
#include "script/requests/client_submission.h"
#include "script/requests/password_hashing.h"
#include "sim/hash_label.h"

namespace orrery::anonymize {
namespace {

// Returns the kind of data at this position of a client command.
std::optional<Datum> datum_at(const script::CommandRow& row, std::string_view place) {
  if (place == "KEY" || place == "RANGE_END") return Datum::Key;
  if (place == "VALUE") return row.name == "user" ? Datum::Secret : Datum::Value;
  if (place == "USER" || place == "ROLE" || place == "--user") return Datum::Name;
  if (place == "--new-user-password") return Datum::Secret;
  return std::nullopt;
}

// A hash keeps its label, and gets the stand-in that it has on a disk.
std::string labeled_stand_in(Pseudonyms& pseudonyms, const std::string& password) {
  const std::string bare = sim::without_hash_label(password);
  return password.substr(0, password.size() - bare.size()) + pseudonyms(Datum::Secret, bare);
}

script::CommandBody with_stand_ins(Pseudonyms& pseudonyms, const script::CommandBody& body) {
  return script::with_other_passwords(
      body, [&](const std::string& one) { return labeled_stand_in(pseudonyms, one); });
}

class Line {
 public:
  explicit Line(Pseudonyms& pseudonyms) : pseudonyms_(pseudonyms) {}

  void change(script::PlainCommand& command) {
    script::Arguments& arguments = command.arguments;
    // Also register the range end that the prefix implies, so that an explicit use of it selects the same keys.
    if (arguments.is_on("--prefix"))
      (void)pseudonyms_(Datum::Key, rpc::prefix_end(arguments.text("KEY")));
    arguments.change([&](std::string_view place, const std::string& word) {
      const auto datum = datum_at(*command.row, place);
      if (place == "TEXT") return pseudonyms_.replace_in_text(word);
      if (!datum) return word;
      if (datum == Datum::Secret) return labeled_stand_in(pseudonyms_, word);
      return datum == Datum::Name ? login(word) : pseudonyms_(*datum, word);
    });
    if (command.row->block == script::Block::Txn) change_txn(arguments);
  }

 private:
  void change_txn(script::Arguments& arguments) {
    auto parts = script::parse_txn(arguments);
    if (!parts) return;
    for (rpc::Compare& compare : parts->compares) {
      // For the other targets, it is a reference to a result.
      const Blob value =
          compare.target == rpc::CompareTarget::Value ? Blob() : std::exchange(compare.value, {});
      MessageTexts(pseudonyms_).replace(compare);
      if (!value.empty()) compare.value = value;
    }
    for (auto* ops : {&parts->success, &parts->failure}) {
      for (script::PlainCommand& op : *ops) change(op);
    }
    arguments.set("TXN", script::to_text(*parts));
  }

  // "name" or "name:password"
  std::string login(const std::string& user) {
    const std::size_t colon = user.find(':');
    const std::string name = pseudonyms_(Datum::Name, user.substr(0, colon));
    if (colon == std::string::npos) return name;
    return name + ":" + labeled_stand_in(pseudonyms_, user.substr(colon + 1));
  }

  Pseudonyms& pseudonyms_;
};

// Directory names may be private, so only file names are kept.
std::string without_folders(const std::string& line) {
  std::string out;
  for (const std::string_view word : split_fields(line)) {
    out += text(" {}", word.substr(word.find_last_of('/') + 1));
  }
  return out;
}

// A string that no request contains is still the user's, like the value that an `until` waited for in vain.
std::string literal_pseudonym(Pseudonyms& pseudonyms, const std::string& literal) {
  for (const Datum kind : {Datum::Key, Datum::Name}) {
    if (pseudonyms.all(kind).contains(literal)) return pseudonyms(kind, literal);
  }
  return pseudonyms(Datum::Value, literal);
}

// Quoted strings are decoded first, because escapes make them differ from the data that they stand for.
std::string in_free_text(Pseudonyms& pseudonyms, const std::string& line) {
  const script::SourceLine source{.file = {}, .number = 0, .text = line};
  std::string out;
  std::size_t done = 0;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (!script::is_quote(line[at])) continue;
    const bool is_apostrophe =
        line[at] == '\'' && at > 0 && std::isalnum(static_cast<unsigned char>(line[at - 1])) != 0;
    if (is_apostrophe) continue;
    const auto literal = script::quoted_part(source, at);
    if (!literal) continue;
    out += pseudonyms.replace_in_text(line.substr(done, at - done)) +
           quoted(literal_pseudonym(pseudonyms, *literal));
    done = script::behind_quotes(line, at);
    at = done - 1;
  }
  return out + pseudonyms.replace_in_text(line.substr(done));
}

}  // namespace

std::string without_secrets(Pseudonyms& pseudonyms, const std::string& line) {
  if (line.starts_with('#')) return pseudonyms.replace_in_text(line);
  if (!script::names_a_password(line)) return line;
  const auto command = script::parse_command_text("", line);
  if (!command) return pseudonyms.replace_in_text(line);
  const script::CommandBody other = with_stand_ins(pseudonyms, command->body);
  return other == command->body ? line : script::to_text(other);
}

script::Script with_stand_ins(const script::Script& script) {
  Pseudonyms pseudonyms(Pseudonyms::Scope::Secrets);
  pseudonyms.settle();
  script::Script out = script;
  for (script::ScriptBlock& block : out.blocks) {
    bool has_password = false;
    for (script::Command& command : block.commands) {
      script::CommandBody other = with_stand_ins(pseudonyms, command.body);
      has_password = has_password || other != command.body;
      command.body = std::move(other);
    }
    if (!has_password) continue;
    block.source.clear();
    for (const script::Command& command : block.commands)
      block.source.push_back(script::to_text(command.body));
  }
  return out;
}

std::string anonymized_question(const Pseudonyms& pseudonyms, const std::string& words) {
  constexpr std::string_view kNoun = "key ";
  const auto& keys = pseudonyms.all(Datum::Key);
  const auto key = words.starts_with(kNoun) ? keys.find(words.substr(kNoun.size())) : keys.end();
  if (key != keys.end()) return text("{}{}", kNoun, script::word_text(key->second));
  return pseudonyms.replace_in_text(words);
}

Result<std::string> anonymized_call(Pseudonyms& pseudonyms, const std::string& line) {
  if (pseudonyms.keeps_data()) return without_secrets(pseudonyms, line);
  const auto command = script::parse_command_text("", line);
  if (!command) return fail(command.error());
  if (script::arguments_of(command->body, "transfer") != nullptr) {
    return fail(Errc::Unsupported,
                "the run cannot be anonymized, because its `transfer` command (a bank transfer "
                "between two keys) needs the stored values to remain numbers");
  }
  auto out = get<script::PlainCommand>(command->body);
  Line(pseudonyms).change(out);
  return script::to_text(script::CommandBody(std::move(out)));
}

Result<std::string> anonymized_line(Pseudonyms& pseudonyms, const std::string& line) {
  if (pseudonyms.keeps_data()) return without_secrets(pseudonyms, line);
  const auto command = script::parse_command_text("", line);
  if (command && script::is_submission(command->body)) return anonymized_call(pseudonyms, line);
  const std::string hidden = command ? without_secrets(pseudonyms, line) : line;
  const std::size_t name = std::min(hidden.find_first_of(" \n"), hidden.size());
  const std::string verb = hidden.substr(0, name);
  std::string rest = in_free_text(pseudonyms, hidden.substr(name));
  if (verb == "load" || verb == "open" || verb == "eject") rest = without_folders(rest);
  return verb + rest;
}

}  // namespace orrery::anonymize
