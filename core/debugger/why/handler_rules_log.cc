// Checks the rules about the log and the commit index (sections 5.3, 5.4 and 7 of the paper).
#include <algorithm>
#include <array>
#include <utility>

#include "why/handler_rules.h"

namespace orrery::explain {
namespace {

bool are_logs_comparable(const HandlerRun& before, const HandlerRun& now) {
  return !now.is_start() && before.has_reported_log && now.has_reported_log;
}

const HandlerRun* leader_of_its_term(const HandlerHistory& history, const HandlerRun& now) {
  return history.last(now, [&](const HandlerRun& one) {
    return one.is_leader() && one.term == now.term && one.has_reported_log;
  });
}

bool is_committed_by(const HandlerHistory& history, const HandlerRun& until, Index index,
                     Term term) {
  const auto has_committed = [&](const HandlerRun& one) {
    return one.commit >= index && (term == Term(0) || one.holds(index, term));
  };
  return history.last(until, has_committed) != nullptr;
}

// The first entry of `from`'s log that `other` lacks, or 0.
Index first_entry_missing(const HandlerRun& from, const HandlerRun& other) {
  for (Index index = from.log.first_index(); index <= from.log.last_index(); ++index) {
    if (!other.holds(index, from.log.term_or_zero(index))) return index;
  }
  return Index(0);
}

// The {entry} and the {term} of an entry in the log that a handler has reported, after other operands.
narration::Operands reported_entry(const HandlerRun& holder, Index index,
                                   narration::Operands others = {}) {
  others.emplace_back("entry", index);
  others.emplace_back("term", holder.log.term_or_zero(index));
  return others;
}

// The mistake can also be in what the sender put into its message.
HandlerLinks with_sender(const HandlerHistory& history, const HandlerRun& now, WhyLink mistake) {
  HandlerLinks out{std::move(mistake)};
  if (const HandlerRun* sender = history.sender(now)) {
    out.push_back(handler_link(
        *sender, "message",
        {"own-message",
         "{n} sends {message} to {m} in term {term}. Its log ends at index {last}",
         {{"message", now.event.what}, {"term", sender->term}, {"last", sender->log.last_index()}}},
        now.member));
  }
  return out;
}

HandlerLinks vote_for_outdated_log(const HandlerHistory& history, const HandlerRun& before,
                                   const HandlerRun& now) {
  const bool is_new = now.vote != before.vote || now.term != before.term;
  if (!is_new || now.vote == 0 || now.vote == now.member || !are_logs_comparable(before, now))
    return {};
  const HandlerRun* candidate = history.last(now, [&](const HandlerRun& one) {
    return one.member == now.vote && one.term == now.term && one.role == raft::RoleName::Candidate;
  });
  if (candidate == nullptr) return {};
  const raft::EntryId last = candidate->log.last_entry();
  const bool is_known = last.term > Term(0) || last.index == Index(0);
  if (!is_known || before.log.is_up_to_date(last)) return {};
  narration::WordedFact vote{
      "own-outdated-vote",
      "{n} votes for {m}, whose log ends with entry {other-entry} of term {other-term}, although "
      "its own is more up to date: it ends with entry {entry} of term {term}",
      reported_entry(before, before.log.last_index(),
                     {{"other-entry", last.index}, {"other-term", last.term}})};
  if (last.index == Index(0)) {
    vote.kind = "own-vote-for-empty";
    vote.words =
        "{n} votes for {m}, whose log is empty, although its own is more up to date: it ends with "
        "entry {entry} of term {term}";
  }
  return with_sender(history, now, handler_link(now, "vote", std::move(vote), now.vote));
}

HandlerLinks deleted_entry(const HandlerHistory& history, const HandlerRun& before,
                           const HandlerRun& now) {
  if (!are_logs_comparable(before, now) || before.log.last_entry() == now.log.last_entry())
    return {};
  const Index index = first_entry_missing(before, now);
  const HandlerRun* leader = index == Index(0) ? nullptr : leader_of_its_term(history, now);
  if (leader == nullptr) return {};
  const Term term = before.log.term_or_zero(index);
  if (leader->log.term(index) != term && term != now.term) return {};
  return with_sender(history, now,
                     handler_link(now, "log",
                                  {"own-deleted",
                                   "{n} deletes entry {entry} of term {term}, which does not "
                                   "conflict with the log of the leader {m}",
                                   reported_entry(before, index)},
                                  leader->member));
}

// Once a follower has taken anything new from its leader, its log is a prefix of the leader's.
HandlerLinks kept_conflict(const HandlerHistory& history, const HandlerRun& before,
                           const HandlerRun& now) {
  if (!are_logs_comparable(before, now) || now.is_leader()) return {};
  const Index base = now.log.first_index() - 1;
  const bool installs = base > before.commit && now.log.first_index() > before.log.first_index();
  if (!installs && (now.effects.empty() || first_entry_missing(now, before) == Index(0))) return {};
  const HandlerRun* leader = leader_of_its_term(history, now);
  const Index index = leader == nullptr ? Index(0) : first_entry_missing(now, *leader);
  if (index == Index(0) || now.log.term_or_zero(index) == now.term) return {};
  // A snapshot that matches the log leaves the entries after it alone (Figure 13).
  const Term base_term = leader->log.term_or_zero(base);
  if (installs && (base_term == Term(0) || before.log.term(base) == base_term)) return {};
  return with_sender(history, now,
                     handler_link(now, "log",
                                  {"own-kept-conflict",
                                   "{n} changes its log, and is left with entry {entry} of term "
                                   "{term}, which the leader {m} lacks",
                                   reported_entry(now, index)},
                                  leader->member));
}

HandlerLinks follower_commits_own_entry(const HandlerHistory& history, const HandlerRun& before,
                                        const HandlerRun& now) {
  if (!are_logs_comparable(before, now) || now.is_leader() || now.commit <= before.commit)
    return {};
  const HandlerRun* leader = leader_of_its_term(history, now);
  const Term term = now.log.term_or_zero(now.commit);
  if (leader == nullptr || term == Term(0) || term == now.term || leader->holds(now.commit, term))
    return {};
  return with_sender(
      history, now,
      handler_link(now, "commit",
                   {"own-committed-conflict",
                    "{n} commits its own entry {entry} of term {term}, which the leader {m} lacks",
                    reported_entry(now, now.commit)},
                   leader->member));
}

// Either the leader miscounts, or a follower's reply acknowledges too much.
HandlerLinks commit_without_majority(const HandlerHistory& history, const HandlerRun& now,
                                     const std::vector<std::uint32_t>& lacking) {
  HandlerLinks out{handler_link(now, "commit",
                                {"own-minority-commit",
                                 "{n} commits entry {entry} of term {term}, which only {copies} of "
                                 "the {members} members stored",
                                 reported_entry(now, now.commit,
                                                {{"copies", history.members - lacking.size()},
                                                 {"members", history.members}})})};
  const HandlerRun* counted = history.last(now, [&](const HandlerRun& one) {
    const HandlerRun* sender = history.sender(one);
    return one.member == now.member && one.is_leader() && sender != nullptr &&
           std::ranges::count(lacking, sender->member) > 0;
  });
  if (counted == nullptr) return out;
  const HandlerRun& follower = *history.sender(*counted);
  out.push_back(handler_link(
      follower, "reply",
      {"own-counted-reply",
       "{n} sends {message} to {m} in term {own-term}, and does not have entry {entry} of term "
       "{term}",
       reported_entry(now, now.commit,
                      {{"message", counted->event.what}, {"own-term", follower.term}})},
      now.member));
  if (counted != &now) {
    out.push_back(
        handler_link(*counted, "reply",
                     {"own-handled", "{n} handles {event}", {{"event", counted->event_text()}}}));
  }
  return out;
}

HandlerLinks early_commit(const HandlerHistory& history, const HandlerRun& before,
                          const HandlerRun& now) {
  if (!now.is_leader() || now.commit <= before.commit) return {};
  const Term term = now.log.term_or_zero(now.commit);
  if (term == Term(0) || is_committed_by(history, before, now.commit, term)) return {};
  std::vector<std::uint32_t> lacking;
  for (std::uint32_t no = 1; no <= history.members; ++no) {
    // A member that has lost the entry since has broken another rule.
    const auto had_it = [&](const HandlerRun& one) {
      return one.member == no && one.holds(now.commit, term);
    };
    if (history.last(now, had_it) == nullptr) lacking.push_back(no);
  }
  if (history.members - lacking.size() <= history.members / 2)
    return commit_without_majority(history, now, lacking);
  if (term == now.term || lacking.empty()) return {};
  // Most such commits do no harm.
  const auto leads_without_it = [&](const HandlerRun& one) {
    return one.is_leader() && one.term > now.term && !one.holds(now.commit, term);
  };
  if (std::ranges::none_of(history.handlers, leads_without_it)) return {};
  return {
      handler_link(now, "commit",
                   {"own-old-term-commit",
                    "{n}, the leader of term {newer}, commits entry {entry} of term {term}. "
                    "Counting replicas commits only an entry of the leader's own term (Figure 8)",
                    reported_entry(now, now.commit, {{"newer", now.term}})})};
}

HandlerLinks forgotten_entry(const HandlerHistory& history, const HandlerRun& before,
                             const HandlerRun& now) {
  if (!now.is_start() || !now.has_reported_log) return {};
  const bool lacks_snapshot = now.log.last_index() + 1 < before.log.first_index();
  const Index index = lacks_snapshot ? now.log.last_index() + 1 : first_entry_missing(before, now);
  const Term term = lacks_snapshot ? Term(0) : before.log.term_or_zero(index);
  if (index == Index(0) || !is_committed_by(history, history.handlers.back(), index, term))
    return {};
  // A leader may send an entry before it has saved it (dissertation 10.2.1).
  const auto has_promised = [&](const HandlerRun& one) {
    return one.member == now.member && one.has_output() &&
           (one.commit >= index || (!one.is_leader() && one.holds(index, term)));
  };
  if (history.last(before, has_promised) == nullptr) return {};
  const HandlerRun& setter = history.since(before, [&](const HandlerRun& one) {
    return lacks_snapshot ? index < one.log.first_index() : one.log.term(index) == term;
  });
  if (lacks_snapshot) {
    return lost_in_restart(setter, now,
                           {"log",
                            "{n} replaces its log up to index {last} with a snapshot",
                            "entry {entry}",
                            {{"last", setter.log.first_index() - 1}, {"entry", index}}});
  }
  return lost_in_restart(setter, now,
                         {"log", "{n} appends entry {entry} of term {term}", "entry {entry}",
                          reported_entry(before, index)});
}

}  // namespace

std::span<const HandlerRule> log_rules() {
  static constexpr std::array kRules{&vote_for_outdated_log,      &deleted_entry, &kept_conflict,
                                     &follower_commits_own_entry, &early_commit,  &forgotten_entry};
  return kRules;
}

}  // namespace orrery::explain
