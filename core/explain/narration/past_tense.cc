#include "explain/narration/past_tense.h"

#include <algorithm>
#include <vector>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "explain/narration/plain_names.h"
#include "explain/narration/sentence_template.h"

namespace orrery::narration {
namespace {

constexpr std::string_view kRegularVerbs =
    " accepts adds advances appends asks blocks cancels clears closes compacts compares confirms"
    " creates delays deletes delivers disables duplicates enables exceeds exits fails fires"
    " forwards fsyncs grants ignores joins lacks learns lowers moves needs opens promotes proposes"
    " queues raises receives recovers rejects remains removes requests responds restarts resumes"
    " returns saves serves starts stays stores times truncates votes follows marks points "
    "replaces ";

constexpr std::string_view kIrregularVerbs =
    " applies=applied are=were becomes=became begins=began can=could cannot=could_not"
    " commits=committed crashes=crashed drops=dropped finds=found flips=flipped gets=got goes=went "
    "has=had have=had"
    " is=was knows=knew loses=lost may=might missed=missed must=had_to panics=panicked "
    "prefers=preferred"
    " reads=read retries=retried run=ran runs=ran scans=scanned sees=saw sends=sent sets=set"
    " shuts=shut sleeps=slept steps=stepped stops=stopped take=took takes=took wins=won"
    " copies=copied replies=replied reaches=reached will=was_to writes=wrote ";

// Empty if the word is no verb.
std::string past_form(std::string_view word) {
  if (kRegularVerbs.find(text(" {} ", word)) != std::string_view::npos)
    return text("{}ed", word.substr(0, word.size() - (word.ends_with("es") ? 2 : 1)));
  const std::size_t entry = kIrregularVerbs.find(text(" {}=", word));
  if (entry == std::string_view::npos) return {};
  const std::string_view rest = kIrregularVerbs.substr(entry + word.size() + 2);
  std::string out(rest.substr(0, rest.find(' ')));
  std::ranges::replace(out, '_', ' ');
  return out;
}

std::string past_sentence(const MatchedSentence& one, const sim::World& world) {
  std::string pattern(one.row->text);
  // These values are our own words, and have a verb.
  for (const std::string_view name : {"{is}", "{who}", "{lease}", "{fault}", "{leadership}"}) {
    if (const std::size_t at = pattern.find(name); at != std::string::npos)
      pattern.replace(at, name.size(), one.values.fill(name));
  }
  return with_plain_names(one.values.fill(in_past_tense(pattern)), world);
}

}  // namespace

std::string in_past_tense(std::string_view pattern) {
  std::string out;
  bool has_verb = false;  // after its verb, a clause's "votes" and "writes" are nouns
  for (const std::string_view field : split_fields(pattern, " ")) {
    if (field == "until") return out + ".";  // whether that has happened since is not known here
    const std::string_view word = field.substr(0, field.find_last_not_of(".,:;") + 1);
    const std::string past = has_verb || out.ends_with("'s") ? "" : past_form(word);
    if (!out.empty()) out += ' ';
    out += past.empty() ? word : std::string_view(past);
    out += field.substr(word.size());
    const bool opens_clause = word != field || word == "and" || word == "that" || word == "it";
    has_verb = !opens_clause && (has_verb || !past.empty());
  }
  return out;
}

StepNarration narrate_as_past(const sim::World& before, const sim::Action& action,
                              const sim::World& after) {
  StepNarration out = narrate(before, action, after);
  const std::vector<MatchedSentence> all = spoken_of(StepScene(before, action, after));
  for (std::size_t i = 0; i < all.size(); ++i) {
    Sentence& sentence = i == 0 ? out.sentence : out.more[i - 1];
    sentence.text = past_sentence(all[i], after);
    // The error of a student's program is no gloss.
    if (all[i].row->why != "{trouble}") sentence.why.clear();
  }
  if (std::string& main = out.sentence.text; !main.empty()) {
    main.front() = lower_case(main.front());
    main.insert(0, "Earlier, ");
  }
  return out;
}

}  // namespace orrery::narration
