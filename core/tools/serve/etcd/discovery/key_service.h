// KeyService is a minimal client for etcd's v2 HTTP keys API, which discovery services use. All keys are under one
// base URL, and redirects are followed.
//   differs: etcd can reach an HTTPS discovery URL through --discovery-proxy; Orrery rejects that combination. Orrery
//            also rejects a discovery URL that is not http or https, whereas etcd retries forever.
//   from: etcd client/v2 client.go (redirectFollowingHTTPClient), keys.go (httpKeysAPI)
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "serve/tls/peer_tls.h"

namespace orrery::etcd {

class KeyService {
 public:
  struct Key {
    std::string name;  // the last component of its path
    std::string value;
    std::uint64_t created = 0;   // the v2 createdIndex
    std::uint64_t modified = 0;  // the v2 modifiedIndex
  };

  // The error for a server whose response is not from the v2 keys API.
  static constexpr std::string_view kNoService =
      "client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint";
  // The prefix of the error for a key that already exists.
  static constexpr std::string_view kIsThere = "105: ";

  // `url` names the key directory, and `proxy` may be empty. Errors: Unmapped, if a URL is invalid or unsupported.
  static Result<KeyService> at(const std::string& url, const std::string& proxy);

  // The methods below fail with Unavailable if the service does not answer or is busy, and with Unmapped if it refuses.
  Result<Key> get(const std::string& name);
  Result<std::vector<Key>> list();
  Result<void> create(const std::string& name, std::string_view value);
  // Long-polls until a key in the directory changes at or after the index `from`, or until the poll times out.
  Result<void> wait(std::uint64_t from);

 private:
  struct Answer;

  KeyService() = default;

  Result<Answer> ask(std::string_view method, const std::string& what, const std::string& body,
                     std::chrono::milliseconds time_limit);

  std::string url_;
  std::string proxy_;  // "http://127.0.0.1:3128"; empty = none
  std::shared_ptr<net::PeerTls> tls_;
};

}  // namespace orrery::etcd
