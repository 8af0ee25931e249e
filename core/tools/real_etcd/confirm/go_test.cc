#include "real_etcd/confirm/go_test.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "real_etcd/confirm/go_conditions.h"
#include "real_etcd/confirm/go_helpers.h"
#include "real_etcd/confirm/go_loops.h"
#include "real_etcd/confirm/go_requests.h"
#include "real_etcd/mirror/nested_message.h"

namespace orrery::real_etcd {
namespace {

std::unexpected<Error> beyond_framework(std::string_view what) {
  return fail(Errc::Unsupported, text("etcd's end-to-end framework cannot {}", what));
}

std::string go_member(std::uint32_t no) {
  return text("\"n{}\"", no);
}

// Returns each word quoted, after a comma.
std::string go_strings(const std::vector<std::string>& strings) {
  std::string out;
  for (const std::string& word : strings) out += ", " + quoted(word);
  return out;
}

std::string go_client(std::uint32_t member, const client::Login& login) {
  return text("c.client({}{})", go_member(member),
              login.name.empty() ? "" : go_strings({login.name, login.password}));
}

// The time is rounded up to a tenth of a second.
std::string go_sleep(Nanos time) {
  const std::int64_t tenths = (time.value() + millis(100).value() - 1) / millis(100).value();
  if (tenths == 10) return "time.Sleep(time.Second)";
  if (tenths % 10 == 0) return text("time.Sleep({} * time.Second)", tenths / 10);
  return text("time.Sleep({} * time.Millisecond)", tenths * 100);
}

// A raw string is easier to read, because the words often have quotes.
std::string go_message(const std::string& message) {
  const bool is_plain =
      std::ranges::all_of(message, [](char one) { return one >= ' ' && one <= '~' && one != '`'; });
  return is_plain && message.contains('"') ? text("`{}`", message) : quoted(message);
}

bool is_error_observation(const net::Lines& lines) {
  return !lines.empty() && (lines[0].starts_with("error ") || lines[0] == net::kNoAnswerLine);
}

// "lost_delete_test.go" gives "LostDelete".
std::string go_test_name(const std::string& go_file) {
  const std::string file = std::filesystem::path(go_file).filename();
  std::string name;
  bool begins_word = true;
  for (const char letter : file.substr(0, file.rfind("_test.go"))) {
    const auto byte = static_cast<unsigned char>(letter);
    if (std::isalnum(byte) != 0)
      name += begins_word ? static_cast<char>(std::toupper(byte)) : letter;
    begins_word = std::isalnum(byte) == 0;
  }
  return name.empty() || std::isdigit(name.front()) != 0 ? "Issue" + name : name;
}

class GoTestWriter {
 public:
  GoTestWriter(const ConfirmPlan& plan, std::string name) : plan_(plan), name_(std::move(name)) {}

  Result<void> add(std::size_t at) {
    const real::Step& step = plan_.steps[at];
    const real::Step* next = at + 1 < plan_.steps.size() ? &plan_.steps[at + 1] : nullptr;
    // A partition is many cuts.
    if (next != nullptr && holds_alternative<real::SetLinks>(step.what) &&
        holds_alternative<real::SetLinks>(next->what)) {
      return {};
    }
    if (step_ != nullptr && step_->line != step.line) end_script_line();
    step_ = &step;
    next_ = next;
    turns_.emplace_back();
    has_acted_ = has_acted_ || (at > 0 && !holds_alternative<real::WaitUntil>(step.what));
    return visit([&](const auto& what) { return write(what); }, step.what);
  }

  // Returns the body of the test function.
  Result<std::string> finish() {
    const std::size_t conditions = evidence_.size();
    for (const auto& [label, without] : plan_.symptoms) add_symptom(label);
    if (evidence_.empty() || (!plan_.symptoms.empty() && evidence_.size() == conditions)) {
      return fail(Errc::Unsupported,
                  "Orrery cannot write the evidence in Go; end the script with an `expect` about "
                  "keys, revisions, watches or members that holds only with the bug");
    }
    end_script_line();
    turns_.emplace_back();
    if (!plan_.symptoms.empty()) line(go_sleep(millis(500)));
    for (const std::string& code : last_statements_) line(code);
    line(text("require.Falsef(t, hasBug, \"the bug shows: %s\", {})",
              go_message(joined(evidence_, "; "))));
    body_ += turns_.back();
    // The variable is declared first, because its first use may be inside a loop.
    return body_.insert(body_.find("\n\n") + 1, uses_error_ ? "\tvar err error\n" : "");
  }

 private:
  void line(const std::string& code) { turns_.back() += text("\t{}\n", code); }

  // Each line of the script becomes a paragraph.
  void end_script_line() {
    std::erase(turns_, "");
    if (!turns_.empty()) body_ += (body_.empty() ? "" : "\n") + go_loop_of(turns_);
    turns_.clear();
  }

  // Returns the statement that evaluates one piece of evidence.
  std::string evidence(const std::string& condition, std::string message) {
    evidence_.push_back(std::move(message));
    if (evidence_.size() == 1) return "hasBug := " + condition;
    const bool has_or = condition.contains(" || ");
    return text("hasBug = hasBug && {}", has_or ? text("({})", condition) : condition);
  }

  // A symptom that cannot be written in Go is left out, because any one tells the bug from its absence.
  void add_symptom(const std::string& label) {
    const net::Lines& with_bug = plan_.model.at(label);
    std::string condition;
    if (request_symptoms_.contains(label)) condition = request_symptoms_.at(label);
    if (label.starts_with("watch ")) {
      const std::string list = go_strings(with_bug);
      condition = text("slices.Equal(c.received({}).history, []string{{{}}})",
                       quoted(label.substr(6)), list.empty() ? "" : list.substr(2));
    }
    constexpr std::string_view kAtEnd = " at the end";
    if (label.ends_with(kAtEnd) && with_bug.front() != "unknown") {
      const std::string value = with_bug.front() == quoted("panicked") ? "down" : with_bug.front();
      const std::string term = label.substr(0, label.size() - kAtEnd.size());
      condition = script::parse_invariant(text("{} == {}", term, value))
                      .and_then(go_condition)
                      .value_or("");
    }
    if (condition.empty()) return;
    last_statements_.push_back(evidence(condition, text("{}: {}", label, joined(with_bug, ", "))));
  }

  // The framework has two binaries: the one under test, and that of the previous minor version.
  Result<std::string> binary_and_flags(const MemberStart& start) const {
    if (plan_.is_mixed) return beyond_framework("start a cluster of 3.2 and 3.3");
    for (const std::string& flag : start.flags) {
      if (flag.starts_with("--auth-token=jwt")) return beyond_framework("make a key for JWTs");
    }
    std::set<server::Version> lines;
    for (const MemberStart& other : plan_.starts) {
      lines.insert(other.release.line);
      if (other.release.line == start.release.line && other.release != start.release) {
        return beyond_framework("run two releases of one minor version");
      }
    }
    if (lines.size() > 2) return beyond_framework("run more than two releases");
    const bool is_older = start.release.line != *lines.rbegin();
    return text("e2e.BinPath.{}{}", is_older ? "EtcdLastRelease" : "Etcd", go_strings(start.flags));
  }

  Result<void> write(const real::StartCluster& step) {
    const auto arguments = binary_and_flags(plan_.starts.front());
    if (!arguments) return fail(arguments.error());
    std::string options = text("e2e.WithClusterSize({})", step.model_ids.size());
    if (!plan_.failpoints.empty()) options += ", e2e.WithGoFailEnabled(true)";
    line("e2e.BeforeTest(t)");
    line(text("cfg := e2e.NewConfig({})", options));
    line(text("c := start{}Cluster(t, cfg, {})", name_, *arguments));
    for (std::uint32_t no = 1; no <= step.model_ids.size(); ++no) {
      names_.members[step.model_ids[no - 1]] = text("n{}", no);
      listed_.insert(text("n{}", no));
    }
    return {};
  }

  // Follows the model's member list and its authentication.
  void follow(const real::SendRequest& step) {
    if (!step.model_response) return;
    const rpc::Request* request = &step.command.request;
    if (nested_message<rpc::AuthRequest, rpc::AuthEnableRequest>(request) != nullptr) {
      line(text("c.root = []string{{\"root\", {}}}", quoted(plan_.root.password)));
    }
    if (nested_message<rpc::AuthRequest, rpc::AuthDisableRequest>(request) != nullptr)
      line("c.root = nil");
    const auto* added =
        nested_message<rpc::ClusterResponse, rpc::MemberAddResponse>(&*step.model_response);
    if (added == nullptr) return;
    listed_.clear();
    for (const rpc::Member& one : added->members) listed_.insert(names_.members[one.id.value()]);
  }

  Result<void> write(const real::SendRequest& step) {
    const rpc::Response* model = step.model_response ? &*step.model_response : nullptr;
    for (const std::uint32_t no : step.members) {
      const std::string client = go_client(no, step.command.login);
      const auto call =
          go_call(step.is_background ? "client" : client, step.command.request, model, names_);
      if (!call) return fail(call.error());
      if (step.is_background) {
        line(text("go func(client *clientv3.Client) {{ {} }}({})", *call, client));
        line(go_sleep(millis(250)));
      } else {
        uses_error_ = true;
        line("_, err = " + *call);
        check_error(step);
      }
    }
    follow(step);
    return {};
  }

  // Whether the last `expect` is about this step's error, which is so only for the client's last request before it.
  bool is_error_checked(std::uint32_t client) const {
    for (const real::Step& later : std::span(step_ + 1, &plan_.steps.back() + 1)) {
      const auto* request = get_if<real::SendRequest>(&later.what);
      if (request != nullptr && request->client == client && !request->is_background) return false;
      const auto* expect = get_if<real::Expect>(&later.what);
      if (expect == nullptr || !expect->is_last) continue;
      return std::ranges::any_of(plan_.checked, [&](const std::string& condition) {
        return condition.contains(text("c{}.error", client));
      });
    }
    return false;
  }

  // A request must succeed if it does so both with and without the bug.
  void check_error(const real::SendRequest& step) {
    const bool fails = is_error_observation(plan_.model.at(step.label));
    const auto twin = plan_.without_bugs.find(step.label);
    const bool fails_without =
        twin == plan_.without_bugs.end() ? fails : is_error_observation(twin->second);
    const bool is_evidence = is_error_checked(step.client);
    if (is_evidence) line(text("c.record(\"c{}\", err)", step.client));
    if (fails != fails_without && plan_.symptoms.contains(step.label) && step.members.size() == 1) {
      const std::string name = text("failed{}", request_symptoms_.size() + 1);
      line(name + " := err != nil");
      request_symptoms_[step.label] = fails ? name : "!" + name;
    } else if (fails || fails_without || is_evidence) {
      line(R"(t.Logf("error: %v", err))");
    } else {
      line("require.NoError(t, err)");
    }
  }

  static Result<void> write(const real::StartSession& /*step*/) {
    return fail(Errc::Unsupported,
                "Orrery cannot write a lock in Go, or a keep-alive without --once");
  }

  Result<void> write(const real::WatchCommand& step) {
    if (const auto* begin = get_if<client::BeginWatch>(&step.command)) {
      if (begin->request.watch_id != 0) return beyond_framework("choose a watch's ID");
      const std::string client = begin->shares.empty()
                                     ? go_client(std::max(begin->via, 1U), begin->login)
                                     : text("c.watches[{}].client", quoted(begin->shares));
      line(text("c.watch({}, {}, {})", quoted(begin->name), client,
                go_watch_arguments(begin->request)));
    } else if (const auto* cancel = get_if<client::CancelWatch>(&step.command)) {
      line(text("c.watches[{}].cancel()", quoted(cancel->name)));
    } else if (const auto* progress = get_if<client::AskProgress>(&step.command)) {
      line(text("require.NoError(t, c.watches[{0}].client.RequestProgress(c.watches[{0}].ctx))",
                quoted(progress->name)));
    } else {
      return beyond_framework("pause a watch");
    }
    return {};
  }

  // Consecutive waits become one. A new cluster has a leader already, and a single member needs no catching up.
  Result<void> write(const real::WaitUntil& step) {
    const bool awaits_first_leader =
        !has_acted_ && step.leader != 0 && step.time < seconds(3) && !step.is_run;
    if (!awaits_first_leader) sleep_ = std::max(sleep_ + step.time.value(), millis(250));
    const bool is_followed = next_ != nullptr && holds_alternative<real::WaitUntil>(next_->what);
    const bool is_unobserved = next_ == nullptr && plan_.symptoms.empty();
    if (is_followed || is_unobserved) return {};
    if (sleep_ != Nanos(0)) line(go_sleep(std::exchange(sleep_, Nanos(0))));
    if (std::ranges::count(step.caught_up, step.leader) == 0 || listed_.size() == 1) return {};
    std::string members;
    for (const std::uint32_t no : step.caught_up) {
      if (no != step.leader) members += ", " + go_member(no);
    }
    line(text("c.settle({}{})", go_member(step.leader), members));
    return {};
  }

  Result<void> write(const real::SetLinks& step) {
    if (!step.faults.held.empty() || !step.faults.degraded.empty()) {
      return beyond_framework("hold or degrade a link");
    }
    if (!step.faults.silent.empty() || step.faults.cuts_clients())
      return beyond_framework("cut a link silently, or cut off a client");
    std::vector<std::string> links;
    links.reserve(step.faults.cut.size());
    for (const auto& [from, to] : step.faults.cut) links.push_back(text("\"n{}->n{}\"", from, to));
    line(text("c.cutLinks({})", joined(links, ", ")));
    return {};
  }

  static Result<void> write(const real::UseGate& step) {
    if (step.is_optional) return {};
    return beyond_framework("hold a goroutine; use `failpoint` with a sleep");
  }

  Result<void> write(const real::ArmCrash& step) {
    line(text("c.failpoint({}, {}, \"panic\")", go_member(step.member), quoted(step.failpoint)));
    return {};
  }

  Result<void> write(const real::CrashMember& step) {
    const std::string member = go_member(step.member);
    line(step.failpoint.empty() ? text("c.kill({})", member)
                                : text("require.NoError(t, c.procs[{}].Wait(c.ctx()))", member));
    return {};
  }

  Result<void> write(const real::StartMember& step) {
    const auto arguments = binary_and_flags(plan_.starts.at(step.start));
    if (!arguments) return fail(arguments.error());
    if (step.joins) {
      listed_.insert(text("n{}", step.member));
      line(text("c.prepareJoin({}{})", go_member(step.member),
                go_strings({listed_.begin(), listed_.end()})));
    }
    line(text("c.start({}, {}*time.Second, {})", go_member(step.member), step.can_serve ? 30 : 5,
              *arguments));
    return {};
  }

  static Result<void> write(const real::SaveSnapshot& /*step*/) {
    return fail(Errc::Unsupported, "Orrery cannot write `snapshot save` in Go");
  }

  static Result<void> write(const real::RestoreMember& /*step*/) {
    return fail(Errc::Unsupported, "Orrery cannot write `snapshot restore` in Go");
  }

  Result<void> write(const real::InjectFault& step) {
    using enum real::InjectFault::Kind;
    const std::string member = go_member(step.member);
    if (step.kind == Failpoint) {
      line(text("c.failpoint({}{})", member, go_strings({step.failpoint, step.term})));
    } else if (step.kind == Stop) {
      line(text("require.NoError(t, c.procs[{}].Stop())", member));
    } else if (step.kind == Wipe) {
      line(text("c.kill({})", member));
      line(text("require.NoError(t, os.RemoveAll(c.configs[{}].DataDirPath))", member));
    } else {
      return beyond_framework("inject this fault");
    }
    return {};
  }

  Result<void> write(const real::Expect& step) {
    if (!step.is_last || step.conditions.empty()) return {};
    line(go_sleep(step.within + millis(500).value()));
    for (const script::Expression& condition : step.conditions) {
      const auto code = go_condition(condition);
      if (!code) return fail(code.error());
      line(evidence(*code, script::to_text(condition)));
    }
    return {};
  }

  const ConfirmPlan& plan_;
  std::string name_;
  const real::Step* step_ = nullptr;
  const real::Step* next_ = nullptr;
  std::string body_;
  std::vector<std::string> turns_;  // the code of each step of the current script line
  Nanos sleep_;                     // that is not written yet
  bool has_acted_ = false;          // the script has done more than start the cluster and wait
  bool uses_error_ = false;
  GoIdNames names_;
  std::set<std::string> listed_;                         // the cluster's members
  std::vector<std::string> evidence_;                    // in words
  std::map<std::string, std::string> request_symptoms_;  // Go conditions, by label
  std::vector<std::string> last_statements_;
};

}  // namespace

Result<std::string> go_test_of(const ConfirmPlan& plan, const std::string& script_file,
                               const std::string& go_file) {
  const std::string name = go_test_name(go_file);
  GoTestWriter writer(plan, name);
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    const auto done = writer.add(at);
    if (done) continue;
    return fail(Errc::Unsupported,
                text("{}:{}: `{}` cannot be exported as a Go test: {}", script_file,
                     plan.steps[at].line, plan.steps[at].text, done.error().detail));
  }
  const auto body = writer.finish();
  if (!body) return fail(Errc::Unsupported, text("{}: {}", script_file, body.error().detail));
  const std::string script = quoted(std::filesystem::path(script_file).filename().string());
  const std::string bug = plan.issue_url.empty() ? "a bug" : plan.issue_url;
  return go_file_with(
      text("// Test{0} reproduces {1}.\n// It was generated from the Orrery script {2}.\n"
           "func Test{0}(t *testing.T) {{\n{3}}}\n",
           name, bug, script, *body),
      name);
}

}  // namespace orrery::real_etcd
