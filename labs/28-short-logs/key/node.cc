// Reference solution: a Raft key-value store. It reads one event per line and writes one list of effects per line.
//
// The log starts after `base_`, and a snapshot covers the earlier entries. On disk, each entry's key is its index.
#include <algorithm>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

namespace {

using Json = nlohmann::json;
using Name = std::string;
using Count = std::size_t;

const Json kElectionTimeout = {150, 300};  // units: ms; Orrery picks a random timeout in this range
constexpr int kHeartbeat = 50;             // units: ms
constexpr Count kShort = 8;                // entries; on a small disk, a longer log is compacted
constexpr Count kFull = 16;  // entries; on a small disk, a log this long takes no more

// A position in the log. Comparing the term first gives Raft's up-to-date order.
struct Place {
  Count term = 0;
  Count index = 0;

  auto operator<=>(const Place&) const = default;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Place, term, index)

struct Entry {
  Count term = 0;
  Json request;  // null = a new leader's no-op, which commits the entries of earlier terms
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Entry, term, request)

using Entries = std::vector<Entry>;

// A request's sequence number and its result, for deduplication.
struct Done {
  Count number = 0;
  Json answer;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Done, number, answer)

std::pair<Name, Count> parts_of(const std::string& id) {
  const Count dot = id.rfind('.');
  return {id.substr(0, dot), std::stoul(id.substr(dot + 1))};
}

class Member {
 public:
  explicit Member(const Json& start) : me_(start["me"]), is_tight_(start.contains("room")) {
    for (const Name name : start["members"]) {
      if (name != me_) others_.push_back(name);
    }
    const Json& disk = start["disk"];
    term_ = disk.value("term", Count(0));
    vote_ = disk.value("vote", Name());
    base_ = disk.value("base", Place());
    store_ = disk.value("store", Json::object());
    done_ = disk.value("done", std::map<Name, Done>());
    while (disk.contains(std::to_string(last() + 1)))
      log_.push_back(disk[std::to_string(last() + 1)]);
    commit_ = applied_ = base_.index;
    shown_ = base_.index;
    follow({});
  }

  void on_timer(const Name& name) {
    if (name == "election") {
      stand();
    } else if (role_ == "leader") {
      beat();
    }
  }

  void on_message(const Name& sender, const Json& body) {
    const std::string type = body["type"];
    const Count term = body["term"];
    if (term > term_) {
      enter(term, {});
      if (role_ != "follower") follow({});
    }
    if (term < term_) {  // a sender with a stale term learns the current one
      if (type != "vote" && type != "has") send(sender, "vote", {{"yes", false}});
    } else if (type == "vote?") {
      on_candidate(sender, body["last"]);
    } else if (type == "vote") {
      on_vote(sender, body["yes"]);
    } else if (type == "log") {
      on_log(sender, body["before"], body["entries"], body["commit"]);
    } else if (type == "has") {
      on_has(sender, body["yes"], body["last"]);
    } else if (type == "store") {
      on_store(sender, body);
    }
  }

  void on_ask(const std::string& id, Json request) {
    if (role_ != "leader") {
      effects_.push_back({{"refuse", id}, {"why", "I don't lead"}, {"ask", name_or_null(leader_)}});
      return;
    }
    pending_.insert(id);
    const auto [client, number] = parts_of(id);
    if (done_[client].number >= number) {
      answer(id);
    } else if (log_.size() < kFull || !is_tight_) {
      write(last() + 1, {{.term = term_, .request = std::move(request)}});
      share();
    }
  }

  Json take_effects() {
    Json show = {{"role", role_},
                 {"term", term_},
                 {"vote", name_or_null(vote_)},
                 {"leader", name_or_null(leader_)},
                 {"commit", commit_},
                 {"first", base_.index + 1}};
    if (shown_) {
      show["from"] = *shown_ + 1;
      show["log"] = Json::array();
      for (const Entry& entry : behind(*shown_)) show["log"].push_back({entry.term, entry.request});
    }
    shown_.reset();
    effects_.push_back({{"show", show}});
    return std::exchange(effects_, Json::array());
  }

 private:
  static Json name_or_null(const Name& name) { return name.empty() ? Json() : Json(name); }

  void send(const Json& to, const char* type, Json body) {
    body["type"] = type;
    body["term"] = term_;
    effects_.push_back({{"send", std::move(body)}, {"to", to}});
  }

  void save(Json keys) { effects_.push_back({{"save", std::move(keys)}}); }

  void set(const char* timer, const Json& ms) { effects_.push_back({{"set", timer}, {"ms", ms}}); }

  // -- terms and votes

  bool is_majority(Count count) const { return count > (others_.size() + 1) / 2; }

  void enter(Count term, const Name& vote) {
    term_ = term, vote_ = vote;
    save({{"term", term}, {"vote", vote}});
  }

  void follow(const Name& leader) {
    role_ = "follower", leader_ = leader;
    set("election", kElectionTimeout);
  }

  void stand() {
    enter(term_ + 1, me_);
    role_ = "candidate", leader_.clear();
    votes_ = {me_};
    set("election", kElectionTimeout);
    send(others_, "vote?", {{"last", end()}});
    if (is_majority(1)) lead();
  }

  void on_candidate(const Name& sender, const Place& last) {
    const bool yes = (vote_.empty() || vote_ == sender) && last >= end();
    if (yes) {
      enter(term_, sender);
      follow({});
    }
    send(sender, "vote", {{"yes", yes}});
  }

  void on_vote(const Name& sender, bool yes) {
    if (!yes || role_ != "candidate") return;
    votes_.insert(sender);
    if (is_majority(votes_.size())) lead();
  }

  // -- the leader

  void lead() {
    role_ = "leader", leader_ = me_;
    for (const Name& name : others_) has_[name] = 0, next_[name] = last() + 1;
    set("election", nullptr);
    write(last() + 1, {{.term = term_, .request = nullptr}});
    beat();
  }

  void beat() {
    busy_.clear();
    set("heartbeat", kHeartbeat);
    share();
  }

  void share() {
    for (const Name& name : others_) {
      if (!busy_.contains(name)) replicate_to(name);
    }
    count_entries();
  }

  void replicate_to(const Name& name) {
    busy_.insert(name);
    const Count before = next_[name] - 1;
    if (before < base_.index) {
      send(name, "store", {{"base", place(applied_)}, {"store", store_}, {"done", done_}});
    } else {
      send(name, "log",
           {{"before", place(before)}, {"entries", behind(before)}, {"commit", commit_}});
    }
  }

  // The sender's log matches up to this position or, after a rejection, at most up to there.
  void on_has(const Name& sender, bool yes, const Place& last_place) {
    if (role_ != "leader") return;
    busy_.erase(sender);
    if (yes) {
      has_[sender] = std::max(has_[sender], last_place.index);
      next_[sender] = has_[sender] + 1;
      count_entries();
    } else {
      Count index = last_until(last_place);
      // If the conflict reaches into the snapshot, only the snapshot can repair it.
      if (index == base_.index && base_.term > last_place.term) --index;
      next_[sender] = std::max(has_[sender], index) + 1;
    }
    if (next_[sender] <= last()) replicate_to(sender);
  }

  // An entry of the current term is committed when a majority has it, and so are all earlier ones.
  void count_entries() {
    std::vector<Count> all = {last()};
    for (const auto& [name, index] : has_) all.push_back(index);
    std::ranges::sort(all, std::greater());
    const Count majority_index = all[all.size() / 2];
    if (majority_index > commit_ && place(majority_index).term == term_) settle(majority_index);
  }

  // -- the log

  Count last() const { return base_.index + log_.size(); }

  Place place(Count index) const {
    return index == base_.index ? base_ : Place{log_[index - base_.index - 1].term, index};
  }

  Place end() const { return place(last()); }

  Entries behind(Count index) const {
    return {log_.begin() + static_cast<std::ptrdiff_t>(index - base_.index), log_.end()};
  }

  // Finds the last entry up to this position that has no later term.
  Count last_until(const Place& other) const {
    Count index = std::min(other.index, last());
    while (index > base_.index && place(index).term > other.term) --index;
    return index;
  }

  // Replaces the log from this index on.
  void write(Count index, const Entries& entries) {
    Json keys = Json::object();
    for (Count at = index; at <= last(); ++at) keys[std::to_string(at)] = nullptr;
    log_.resize(index - base_.index - 1);
    for (const Entry& entry : entries) {
      log_.push_back(entry);
      keys[std::to_string(last())] = entry;
    }
    save(std::move(keys));
    shown_ = std::min(shown_.value_or(index - 1), index - 1);
  }

  void on_log(const Name& sender, Place before, Entries entries, Count commit) {
    follow(sender);
    if (before.index < base_.index) {  // the snapshot already covers that part
      const Count known = std::min(entries.size(), base_.index - before.index);
      entries.erase(entries.begin(), entries.begin() + static_cast<std::ptrdiff_t>(known));
      before = base_;
    }
    if (before.index > last() || place(before.index) != before) {
      return send(sender, "has", {{"yes", false}, {"last", place(last_until(before))}});
    }
    Count index = before.index;
    auto fresh = entries.begin();
    while (fresh != entries.end() && index < last() && place(index + 1).term == fresh->term)
      ++index, ++fresh;
    if (fresh != entries.end()) {
      write(index + 1, {fresh, entries.end()});
      index = last();
    }
    settle(std::min(commit, index));
    send(sender, "has", {{"yes", true}, {"last", place(index)}});
  }

  // -- the store

  // Commits and applies the entries up to this index.
  void settle(Count index) {
    commit_ = std::max(commit_, index);
    while (applied_ < commit_) {
      const Json request = log_[applied_ - base_.index].request;
      effects_.push_back({{"apply", ++applied_}, {"value", request}});
      if (!request.is_null()) carry_out(request);
    }
    if (is_tight_ && log_.size() > kShort && applied_ > base_.index)
      shorten(place(applied_), behind(applied_));
  }

  void carry_out(const Json& request) {
    const auto [client, number] = parts_of(request["id"]);
    if (number > done_[client].number) {
      const std::string op = request["op"];
      const Json now = store_.value(request["key"].get<std::string>(), Json());
      const bool fits = op == "swap" && now == request["expect"];
      if (op == "put" || fits) store_[request["key"].get<std::string>()] = request["value"];
      if (op == "delete") store_.erase(request["key"].get<std::string>());
      done_[client] = {number, op == "get" ? now : op == "swap" ? Json(fits) : Json()};
    }
    answer(request["id"]);
  }

  void answer(const std::string& id) {
    const auto [client, number] = parts_of(id);
    if (pending_.erase(id) > 0 && done_[client].number == number) {
      effects_.push_back({{"answer", id}, {"value", done_[client].answer}});
    }
  }

  // Replaces the log up to this position with a snapshot of the store.
  void shorten(const Place& base, const Entries& rest) {
    Json keys = {{"base", base}, {"store", store_}, {"done", done_}};
    for (Count at = base_.index + 1; at <= last() - rest.size(); ++at)
      keys[std::to_string(at)] = nullptr;
    save(std::move(keys));
    base_ = base;
    log_ = rest;
    shown_ = base.index;
  }

  void on_store(const Name& sender, const Json& body) {
    follow(sender);
    const Place base = body["base"];
    if (base.index > commit_) {
      const bool is_mine = base.index <= last() && place(base.index) == base;
      const Entries rest = is_mine ? behind(base.index) : Entries();
      store_ = body["store"];
      done_ = body["done"];
      commit_ = applied_ = base.index;
      shorten(base, rest);
    }
    send(sender, "has", {{"yes", true}, {"last", base}});
  }

  Name me_;
  bool is_tight_;  // the disk quota is small
  std::vector<Name> others_;
  Json effects_ = Json::array();
  // -- persistent state
  Count term_ = 0;
  Name vote_;  // empty: nobody
  Place base_;
  Json store_;
  std::map<Name, Done> done_;  // each client's last request
  Entries log_;

  // -- volatile state
  std::string role_;
  Name leader_;  // empty: nobody known
  Count commit_ = 0, applied_ = 0;
  std::set<std::string> pending_;  // requests whose clients wait for this member
  std::optional<Count> shown_;     // entries after this index are not reported yet
  std::set<Name> votes_;
  std::map<Name, Count> has_, next_;  // of the others, while this one leads
  std::set<Name> busy_;               // was sent something, and hasn't answered
};

}  // namespace

int main() {
  std::ios::sync_with_stdio(false);  // reads line by line, and not letter by letter
  std::optional<Member> member;
  for (std::string line; std::getline(std::cin, line);) {
    const Json event = Json::parse(line);
    const std::string on = event["on"];
    if (on == "start") member.emplace(event);  // after a crash, too: nothing of before is left
    if (on == "timer") member->on_timer(event["name"]);
    if (on == "message") member->on_message(event["sender"], event["body"]);
    if (on == "ask") {
      Json request = {{"id", event["id"]}, {"op", event["op"]}, {"key", event["key"]}};
      for (const char* more : {"value", "expect"}) request[more] = event.value(more, Json());
      member->on_ask(event["id"], request);
    }
    std::cout << member->take_effects() << std::endl;
  }
}
