// RealCalls sends a script's requests to real members, each in a thread of its own, and keeps each client's history
// in the form that the simulated client has.
#pragma once

#include <cstdint>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "real_etcd/confirm/plan.h"
#include "real_etcd/confirm/real_client.h"
#include "real_etcd/confirm/response_lines.h"
#include "script/console/show/watch_expressions.h"

namespace orrery::real_etcd {

class RealCalls {
 public:
  RealCalls() = default;
  RealCalls(const RealCalls&) = delete;
  RealCalls& operator=(const RealCalls&) = delete;
  ~RealCalls() { stop_.request_stop(); }

  // `request` is the step's, with real peer URLs. The thread uses `sender` until the call has returned.
  // requires: the step outlives this object
  void start(const real::SendRequest& step, const rpc::Request& request,
             const std::shared_ptr<RealClient>& sender, const NumberOfUrl& numbers);
  bool has_returned(const std::string& label);

  // By label. A call that is pending has "no answer".
  Observations observations();
  // What etcdctl would print. Errors: Unavailable, if the call is pending or its response cannot be printed.
  Result<std::string> output_of(const std::string& label);
  // Evaluates a client's term, such as `error` or `told`.
  script::Value term(std::string_view name, const std::vector<script::Value>& arguments);
  std::vector<script::Value> client_names() const;

 private:
  struct Exchanged {
    std::vector<net::GrpcClient::Reply> replies;  // one for each of the step's members
    std::vector<std::string> token_rejections;
    Nanos invoked;
    Nanos returned;
  };

  struct Returned {
    client::Call call;
    net::Lines lines;
    bool has_response = true;  // false if call.answer lacks it
  };

  struct Sent {
    const real::SendRequest* step = nullptr;
    std::uint64_t number = 0;
    NumberOfUrl numbers;
    std::future<Exchanged> pending;
    Returned returned = {};
  };

  static void finish(Sent& sent);
  void collect();

  std::stop_source stop_;
  std::map<std::string, Sent> sent_;  // by label
};

}  // namespace orrery::real_etcd
