// Defines the events and mailboxes that connect the transport threads to the single thread that owns the world. Only
// values are passed, so no thread touches another's state.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/strong_types.h"
#include "proto/rpc/rpc.h"
#include "serve/api/lock_election_messages.h"
#include "sim/client/external_clients.h"

namespace orrery::net {

using client::CallId;

// Held by a connection and by every call made on it. Once the last copy is gone, nothing more can arrive from it.
using Presence = std::shared_ptr<const bool>;

inline Presence new_presence() {
  return std::make_shared<const bool>();
}

// Identifies a caller by the member's endpoint, the connection and the credentials.
struct Caller {
  std::uint32_t member = 1;
  std::string peer = {};      // the transport's name for the connection
  Presence presence = {};     // none for the API server's own calls, which never disconnect
  std::string token = {};     // from an earlier Authenticate; empty = none
  bool needs_leader = false;  // refuse the call while the member has no leader
  bool is_member = false;     // an internal call, allowed to read even on a learner
};

// A request of a unary call, or on a keepalive stream.
struct RpcRequest {
  CallId call_id = 0;
  Caller caller;
  rpc::Request request;
};

// A request on a watch stream; the first opens it.
struct RpcWatchRequest {
  CallId call_id = 0;
  Caller caller;
  rpc::WatchRequest request;
};

// The caller has read this many bytes from a watch stream, so flow control lets the server send as many more.
struct RpcBytesRead {
  CallId call_id = 0;
  std::uint64_t bytes = 0;
};

// The caller has canceled the call or disconnected.
struct RpcCancelled {
  CallId call_id = 0;
};

using RpcEvent = OneOf<RpcRequest, RpcWatchRequest, RpcBytesRead, RpcCancelled>;

// A request for a page such as /version, /metrics or /health (version_metrics_pages.h).
struct HttpRequest {
  CallId call_id = 0;
  std::uint32_t member = 1;
  std::string method = "GET";
  std::string path = {};         // "/health"
  std::string query = {};        // "exclude=NOSPACE"
  bool is_about_health = false;  // arrived at an address that serves only metrics and health
  // These two are filled in only at the control address (HttpServer::Scope::Control).
  std::string authorization = {};
  std::string body = {};
};

// A call of Lock or Election: a recipe over other calls (lock_election_services.h).
struct RecipeRequest {
  CallId call_id = 0;
  Caller caller;
  ExtraMethod method = ExtraMethod::Lock;
  ExtraRequest request;
};

using Incoming = OneOf<RpcEvent, HttpRequest, RecipeRequest>;

// A message of a call's response, or its end.
struct RpcResponse {
  CallId call_id = 0;
  std::optional<Bytes> message;
  std::optional<Error> error;
  bool is_last = true;
  bool may_wait = false;  // watch events, which may be sent after other responses
};

// Returns an ID for a call, unique across all endpoints. Thread-safe.
CallId new_call_id();

// A thread-safe queue with many producers and one consumer.
template <class T>
class Mailbox {
 public:
  void put(T item) {
    {
      const std::scoped_lock lock(mutex_);
      items_.push_back(std::move(item));
    }
    filled_.notify_one();
    if (after_put_) after_put_();
  }

  // Sets a callback that the producing thread runs after each put(), to wake a consumer that waits elsewhere. Set it
  // before the first put().
  void on_put(std::function<void()> callback) { after_put_ = std::move(callback); }

  bool has_items() {
    const std::scoped_lock lock(mutex_);
    return !items_.empty();
  }

  // Returns all queued events, waiting up to `timeout` if there are none.
  std::vector<T> take(Nanos timeout) {
    std::unique_lock lock(mutex_);
    // Even a wait of no length puts the thread to sleep, for about 50 microseconds.
    if (timeout > Nanos(0)) {
      filled_.wait_for(lock, std::chrono::nanoseconds(timeout.value()),
                       [this] { return !items_.empty(); });
    }
    return std::exchange(items_, {});
  }

 private:
  std::mutex mutex_;
  std::condition_variable filled_;
  std::vector<T> items_;
  std::function<void()> after_put_;
};

}  // namespace orrery::net
