// Translates a script into a ConfirmPlan: the steps on real etcd processes, and the evidence that decides a run.
//
// The script is first played in the model, which resolves endpoints, lease IDs, links and lane phases. A line that
// only controls the schedule, such as `deliver`, is approximated and listed. Any other line without a real counterpart
// is an error here, before any process starts.
//
// The evidence is the part of the last `expect` that can be read on real etcd. If the script switches bugs on, it is
// played once more without them. When the visible part of the `expect` holds there too, it proves nothing, so the
// evidence also includes the symptoms: the responses, watch events and final states that differ between the two.
// An `expect` need not hold in the model: a script may describe a bug that the model does not have.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/result.h"
#include "real_etcd/confirm/member_commands.h"
#include "real_etcd/confirm/member_faults.h"
#include "real_etcd/confirm/peer_proxy.h"
#include "script/console/syntax/script.h"
#include "serve/client/response_normalization.h"
#include "sim/client/client.h"

namespace orrery::real_etcd {

namespace real {

// How a request, a watch or a session reaches the cluster.
struct ClientRoute {
  // As in client::Process. A command without --endpoints means n1, and goes elsewhere only if n1 is down.
  struct Habits {
    bool avoids_silent_members = false;
    bool pings = false;
  };
  std::uint32_t client = 0;
  std::vector<std::uint32_t> endpoints = {};  // the model's choice comes first
  Habits habits = {};
};

struct StartCluster {
  std::vector<std::uint64_t> model_ids;  // of n1, n2, ...
  std::vector<std::size_t> starts = {};  // of the same members; indexes into ConfirmPlan::starts
};
struct SendRequest {
  std::string label;  // its key in Observations
  std::uint32_t client = 0;
  client::BeginCall command;
  std::vector<std::uint32_t> members = {};  // that receive the request
  bool is_background = false;
  Nanos timeout = {};      // the simulated client's
  bool is_stream = false;  // as in client::CallPlan
  std::optional<rpc::Response> model_response = {};
  ClientRoute route = {};
};
// Starts a `lease keep-alive`, `lock` or `elect` client. A WatchCommand with its name pauses or cancels it.
struct StartSession {
  client::BeginProgram program;
  LeaseId lease;  // 0 = etcd chooses the ID
  ClientRoute route;
  bool is_background = false;
};
struct WatchCommand {
  client::ClientCommand command;
  bool is_background = false;
  ClientRoute route = {};  // of a new watch
};
// Waits for the time or the condition, and then until the cluster has come as far as the model.
struct WaitUntil {
  Nanos time;
  script::Expression until = {};
  std::vector<std::uint32_t> caught_up = {};  // members that have applied every entry in the model
  std::uint32_t leader = 0;
  std::vector<std::string> statuses = {};  // of n1, n2, ... in the model
  bool is_run = false;  // the script lets this time pass, and does not wait for something
};
struct SetLinks {
  LinkFaults faults;
};
struct UseGate {
  enum class Action : std::uint8_t { Close, Open, Pass };
  std::uint32_t member = 0;
  std::string failpoint;
  Action action = Action::Close;
  bool is_optional = false;  // it only helps the timing, so the binary need not have it
};
struct ArmCrash {
  std::uint32_t member = 0;
  std::string failpoint;
};
struct CrashMember {
  std::uint32_t member = 0;
  std::string failpoint = {};  // empty = SIGKILL at once
};
struct StartMember {
  std::uint32_t member = 0;
  bool joins = false;
  bool can_serve = false;  // nothing keeps it from reaching a quorum
  std::size_t start = 0;   // an index into ConfirmPlan::starts
  std::uint64_t model_id = 0;
};
struct SaveSnapshot {
  std::uint32_t member = 0;
  client::Login login;
  std::size_t file = 0;  // files are numbered, so that a script cannot name a path
};
struct RestoreMember {
  std::uint32_t member = 0;
  std::size_t file = 0;
  std::size_t start = 0;  // an index into ConfirmPlan::starts; selects the etcdutl
  std::vector<std::uint32_t> cluster;
  std::vector<std::string> flags;
};
struct Expect {
  std::vector<script::Expression> conditions;
  bool is_last = false;
  bool holds_in_model = true;
  Nanos within = {};                     // how long the conditions may take to come true
  std::string output_of = {};            // for `expect output`, the label of a request
  std::vector<std::string> output = {};  // and the lines that it must print
};

struct Step {
  std::uint32_t line = 0;  // 0 = the wait after the script
  std::string text;
  Nanos model_time;  // when the command began in the model, or when a wait ended
  OneOf<StartCluster, SendRequest, StartSession, WatchCommand, WaitUntil, SetLinks, UseGate,
        ArmCrash, CrashMember, StartMember, SaveSnapshot, RestoreMember, InjectFault, Expect>
      what;
};

}  // namespace real

// What clients saw, by label: "line 7, get a", "watch w1", "n2.rev at the end".
using Observations = std::map<std::string, net::Lines>;

struct ConfirmPlan {
  std::vector<real::Step> steps;
  std::vector<MemberStart> starts;                  // the first is the cluster's
  std::map<std::string, std::uint32_t> failpoints;  // each with the first line that needs it
  client::Login root;                               // if the script creates that user
  Observations model;
  Observations without_bugs;  // empty unless the script was also played without its bugs
  Observations symptoms;      // the labels that count as evidence, with the values without the bugs
  std::vector<std::string> checked;  // the conditions that count as evidence
  std::vector<std::string>
      unchecked;  // the conditions of the last `expect` that only the model can evaluate
  std::vector<std::string> unmet;         // each `expect` that fails in the model, with its line
  std::vector<std::string> approximated;  // the lines that real etcd cannot follow exactly, and why
  std::string issue_url;                  // of the bug that `cluster --bug` names first
  std::uint32_t members = 0;              // that ever run
  bool is_mixed = false;                  // the cluster begins with two releases
  bool needs_bugs = false;  // the last `expect` holds in the model only with its bug switches
  bool checks_assertions = false;  // a condition asks about etcd's own assertions
  bool model_reproduces = true;    // the last `expect` holds in the model
};

// Errors: Unavailable if a line cannot be mapped or there is no evidence; any other if a command but `expect`
// and `until` fails in the model. A condition that needs a call which etcd 3.`oldest_minor` lacks is no evidence.
Result<ConfirmPlan> plan_of(const script::Script& script, int oldest_minor = kFirstModuleMinor);

// The terms of each member that are observed at the end of a run, and their label.
inline constexpr std::array<std::string_view, 3> kFinalTerms{"status", "rev", "keys"};
std::string final_label(std::uint32_t member, std::string_view term);
std::string lock_label(const std::string& name);
// Adds a response's events, progress notification or cancellation to a watch's observation.
void add_watch_response(net::Lines& to, const rpc::WatchResponse& response);

}  // namespace orrery::real_etcd
