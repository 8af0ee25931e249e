#include "cli/confirm/go_test.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "cli/confirm/go_conditions.h"
#include "cli/confirm/go_helpers.h"
#include "cli/confirm/go_requests.h"

namespace orrery::cli {
namespace {

tl::unexpected<Error> beyond_framework(std::string_view what) {
  return fail(Errc::WrongUse, text("etcd's end-to-end framework cannot {}", what));
}

std::string go_member(std::uint32_t no) {
  return text("\"n{}\"", no);
}

// Returns each word quoted, after a comma.
std::string go_strings(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out += ", " + quoted(word);
  return out;
}

std::string go_client(std::uint32_t member, const client::Login& login) {
  return text("c.client({}{})", go_member(member),
              login.name.empty() ? "" : go_strings({login.name, login.password}));
}

std::string go_sleep(Nanos time) {
  return text("time.Sleep({} * time.Millisecond)", time.value() / millis(1).value());
}

bool is_error_observation(const net::Lines& lines) {
  return lines.size() == 1 && (lines[0].starts_with("error ") || lines[0] == "no answer");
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
    step_ = &step;
    return visit([&](const auto& what) { return write(what); }, step.what);
  }

  // Returns the body of the test function.
  Result<std::string> finish() {
    const std::size_t conditions = evidence_.size();
    for (const auto& [label, without] : plan_.symptoms) add_symptom(label);
    if (evidence_.empty() || (!plan_.symptoms.empty() && evidence_.size() == conditions)) {
      return fail(Errc::WrongUse,
                  "Orrery cannot write the evidence in Go; end the script with an `expect` about "
                  "keys, revisions, watches or members that holds only with the bug");
    }
    body_ += "\n";
    if (!plan_.symptoms.empty()) line(go_sleep(millis(500)));
    for (const std::string& code : last_statements_) line(code);
    line(text("require.False(t, hasBug, {})", quoted("the bug shows: " + joined(evidence_, "; "))));
    return body_;
  }

 private:
  void line(const std::string& code) { body_ += text("\t{}\n", code); }

  // The first statement for a line of the script follows that line as a comment.
  void statement(const std::string& code) {
    const std::string comment(lines_in(step_->text).front());
    if (comment != comment_) body_ += text("\n\t// {}\n", comment);
    comment_ = comment;
    line(code);
  }

  // Returns the statement that evaluates one piece of evidence.
  std::string evidence(const std::string& condition, std::string words) {
    evidence_.push_back(std::move(words));
    if (evidence_.size() == 1) return "hasBug := " + condition;
    const bool has_or = condition.find(" || ") != std::string::npos;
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
    const auto sets_links = [](const real::Step& one) {
      return holds_alternative<real::SetLinks>(one.what);
    };
    if (std::ranges::any_of(plan_.steps, sets_links)) {
      options += ", e2e.WithIsPeerTLS(true), e2e.WithPeerProxy(true)";
    }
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
    const auto* auth = get_if<rpc::AuthRequest>(&step.asked.request);
    if (auth != nullptr && holds_alternative<rpc::AuthEnableRequest>(*auth)) {
      line(text("c.root = []string{{\"root\", {}}}", quoted(plan_.root.password)));
    }
    if (auth != nullptr && holds_alternative<rpc::AuthDisableRequest>(*auth)) line("c.root = nil");
    const auto* cluster = get_if<rpc::ClusterResponse>(&*step.model_response);
    const auto* added = cluster == nullptr ? nullptr : get_if<rpc::MemberAddResponse>(cluster);
    if (added == nullptr) return;
    listed_.clear();
    for (const rpc::Member& one : added->members) listed_.insert(names_.members[one.id.value()]);
  }

  Result<void> write(const real::SendRequest& step) {
    const rpc::Response* model = step.model_response ? &*step.model_response : nullptr;
    for (const std::uint32_t no : step.members) {
      const std::string client = go_client(no, step.asked.login);
      const auto call =
          go_call(step.is_background ? "client" : client, step.asked.request, model, names_);
      if (!call) return fail(call.error());
      if (step.is_background) {
        statement(text("go func(client *clientv3.Client) {{ {} }}({})", *call, client));
        line(go_sleep(millis(250)));
      } else {
        statement(text("_, err {}= {}", std::exchange(has_error_, true) ? "" : ":", *call));
        check_error(step);
      }
    }
    follow(step);
    return {};
  }

  // A request must succeed if it does so both with and without the bug.
  void check_error(const real::SendRequest& step) {
    const bool fails = is_error_observation(plan_.model.at(step.label));
    const auto twin = plan_.without_bugs.find(step.label);
    const bool fails_without =
        twin == plan_.without_bugs.end() ? fails : is_error_observation(twin->second);
    const bool is_evidence = std::ranges::any_of(plan_.checked, [&](const std::string& condition) {
      return condition.find(text("c{}.error", step.client)) != std::string::npos;
    });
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

  static Result<void> write(const real::KeepLeaseAlive& /*step*/) {
    return fail(Errc::WrongUse, "Orrery can write a keep-alive in Go only with --once");
  }

  Result<void> write(const real::WatchCommand& step) {
    if (const auto* asked = get_if<client::BeginWatch>(&step.command)) {
      const std::string client = asked->shares.empty()
                                     ? go_client(std::max(asked->via, 1U), asked->login)
                                     : text("c.watches[{}].client", quoted(asked->shares));
      statement(text("c.watch({}, {}, {})", quoted(asked->name), client,
                     go_watch_arguments(asked->request)));
    } else if (const auto* cancel = get_if<client::CancelWatch>(&step.command)) {
      statement(text("c.watches[{}].cancel()", quoted(cancel->name)));
    } else if (const auto* progress = get_if<client::AskProgress>(&step.command)) {
      statement(
          text("require.NoError(t, c.watches[{0}].client.RequestProgress(c.watches[{0}].ctx))",
               quoted(progress->name)));
    } else {
      return beyond_framework("pause a watch");
    }
    return {};
  }

  Result<void> write(const real::WaitUntil& step) {
    if (step_ == &plan_.steps.back() && plan_.symptoms.empty()) return {};
    statement(go_sleep(std::max(step.time, millis(250))));
    if (std::ranges::count(step.caught_up, step.leader) == 0) return {};
    std::string members;
    for (const std::uint32_t no : step.caught_up) members += ", " + go_member(no);
    line(text("c.settle({}{})", go_member(step.leader), members));
    return {};
  }

  Result<void> write(const real::SetLinks& step) {
    const LinkFaults& links = step.faults;
    if (!links.held.empty() || !links.degraded.empty())
      return beyond_framework("hold or degrade a link");
    for (std::uint32_t no = 0; no <= listed_.size() + 1; ++no) {
      const auto is_its = [&](const auto& link) { return link.first == no || link.second == no; };
      const std::size_t links_of_one = no == 0 ? 0 : 2 * (listed_.size() - 1);
      if (links.cut.size() != links_of_one || !std::ranges::all_of(links.cut, is_its)) continue;
      statement(text("c.isolate({})", no == 0 ? "" : go_member(no)));
      return {};
    }
    return beyond_framework("cut links, except all those of one member");
  }

  static Result<void> write(const real::UseGate& step) {
    if (step.is_optional) return {};
    return beyond_framework("hold a goroutine; use `failpoint` with a sleep");
  }

  Result<void> write(const real::ArmCrash& step) {
    statement(
        text("c.failpoint({}, {}, \"panic\")", go_member(step.member), quoted(step.failpoint)));
    return {};
  }

  Result<void> write(const real::CrashMember& step) {
    const std::string member = go_member(step.member);
    statement(step.failpoint.empty()
                  ? text("c.kill({})", member)
                  : text("require.NoError(t, c.procs[{}].Wait(c.ctx()))", member));
    return {};
  }

  Result<void> write(const real::StartMember& step) {
    const auto arguments = binary_and_flags(plan_.starts.at(step.start));
    if (!arguments) return fail(arguments.error());
    if (step.joins) {
      listed_.insert(text("n{}", step.member));
      statement(text("c.prepareJoin({}{})", go_member(step.member),
                     go_strings({listed_.begin(), listed_.end()})));
    }
    statement(text("c.start({}, {}*time.Second, {})", go_member(step.member),
                   step.can_serve ? 30 : 5, *arguments));
    return {};
  }

  static Result<void> write(const real::SaveSnapshot& /*step*/) {
    return fail(Errc::WrongUse, "Orrery cannot write `snapshot save` in Go");
  }

  static Result<void> write(const real::RestoreMember& /*step*/) {
    return fail(Errc::WrongUse, "Orrery cannot write `snapshot restore` in Go");
  }

  Result<void> write(const real::InjectFault& step) {
    using enum real::InjectFault::Kind;
    const std::string member = go_member(step.member);
    if (step.kind == Failpoint) {
      statement(text("c.failpoint({}{})", member, go_strings({step.failpoint, step.term})));
    } else if (step.kind == Stop) {
      statement(text("require.NoError(t, c.procs[{}].Stop())", member));
    } else if (step.kind == Wipe) {
      statement(text("c.kill({})", member));
      line(text("require.NoError(t, os.RemoveAll(c.configs[{}].DataDirPath))", member));
    } else {
      return beyond_framework("inject this fault");
    }
    return {};
  }

  Result<void> write(const real::Expect& step) {
    if (!step.is_last || step.conditions.empty()) return {};
    statement(go_sleep(step.within + millis(500).value()));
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
  std::string body_;
  std::string comment_;     // the last one
  bool has_error_ = false;  // whether `err` is declared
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
    return fail(Errc::WrongUse,
                text("{}:{}: `{}` cannot be exported as a Go test: {}", script_file,
                     plan.steps[at].line, plan.steps[at].text, done.error().detail));
  }
  const auto body = writer.finish();
  if (!body) return fail(Errc::WrongUse, text("{}: {}", script_file, body.error().detail));
  const std::string script = quoted(std::filesystem::path(script_file).filename().string());
  return go_file_with(text("// Test{0} fails if etcd has the bug that the Orrery script {1} "
                           "reproduces.\nfunc Test{0}(t *testing.T) {{\n{2}}}\n",
                           name, script, *body),
                      name);
}

}  // namespace orrery::cli
