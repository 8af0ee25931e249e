// RealMember is one etcd process on loopback, with its data directory, log, peer proxy and gofail endpoint. The
// process is killed when the object is destroyed.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "platform/sandbox/child_process.h"
#include "real_etcd/confirm/member_log.h"
#include "real_etcd/confirm/peer_proxy.h"
#include "real_etcd/confirm/port_range.h"

namespace orrery::real_etcd {

class RealMember {
 public:
  // Takes its ports from the front of `ports`, but starts no process. The files are FOLDER/nN.log and FOLDER/nN.etcd.
  static Result<std::unique_ptr<RealMember>> create(std::uint32_t no, const std::string& folder,
                                                    PeerLinks& links, PortRange& ports);

  // `argv` are the binary and the flags that are not addresses or paths.
  Result<void> start(std::vector<std::string> argv);
  void kill();
  // Sends SIGTERM and waits until the process has ended.
  Result<void> stop();
  void erase_data() const;
  std::string data_dir() const;
  void set_paused(bool is_paused);
  bool is_paused() const { return is_paused_; }
  // Makes every write to a file fail with EFBIG, in later processes too, by limiting the file size to 0.
  Result<void> set_writes_fail(bool writes_fail);
  // Has another process write the log, so that set_writes_fail() does not lose it. Call it before start().
  void pipe_log() { is_log_piped_ = true; }

  // Runs later processes with this ETCD_VERIFY. If it covers the storage, their files are checked when they end.
  void set_verify(std::string setting) { verify_ = std::move(setting); }

  // How a process has ended by itself.
  struct Exit {
    bool is_panic = false;
    std::string last_words;
  };
  const std::vector<Exit>& exits() const { return exits_; }
  // The messages of the assertions of ETCD_VERIFY that the member has failed, running or stopped.
  const std::vector<std::string>& failed_assertions() const { return failed_assertions_; }
  RealMemberLog& log() { return log_; }

  // Gives the client a proxy of its own, through which its link can be cut.
  Result<void> add_client_proxy(std::uint32_t client, PeerLinks& links, PortRange& ports);
  // The port at which the client reaches this member.
  std::uint16_t port_for(std::uint32_t client) const;

  // "up", "down" or "panicked", as in the expression language.
  std::string status();
  bool is_up() { return status() == "up"; }
  bool is_listening() const;
  std::string endpoint() const;
  std::string peer_url() const { return proxy_->url(); }

  // As /version reports it.
  Result<std::string> cluster_version() const;
  // The value of a metric without labels.
  Result<std::uint64_t> metric(std::string_view name) const;

  // Empty if the binary was built without gofail.
  std::set<std::string> failpoints() const;
  // Sets a gofail term, in the next process if the member is down. A lasting term is set in every later process too.
  Result<void> set_term(const std::string& failpoint, const std::string& term, bool is_lasting);
  void forget_terms();
  // A closed gate stays closed across restarts, as a held lane does in the model.
  Result<void> set_gate(const std::string& gate, bool is_closed);
  // Lets the goroutine through a closed gate once.
  Result<void> pass_gate(const std::string& gate);

 private:
  // Bound but not listening, so that no other process is given the port while the member is down.
  struct Port {
    platform::Descriptor socket;
    std::uint16_t number = 0;
  };

  RealMember() = default;
  static Result<Port> bind_port(std::uint16_t number);
  static Result<Port> reserve_port(PortRange& ports);
  static Result<std::uint16_t> proxy_port(PortRange& ports);
  void note_exit();
  void verify_files();
  Result<std::string> ask_http(const Port& port, std::string_view method, const std::string& path,
                               const std::string& body = {}) const;
  Result<void> set_failpoint(const std::string& name, const std::string& term);

  std::uint32_t no_ = 0;
  std::string name_;
  std::string folder_;
  Port client_;
  Port peer_;
  Port gofail_;
  std::unique_ptr<PeerProxy> proxy_;
  std::map<std::uint32_t, std::unique_ptr<PeerProxy>> client_proxies_;
  RealMemberLog log_;
  std::size_t log_start_ = 0;  // of the newest process
  std::string verify_;
  std::vector<Exit> exits_;
  std::vector<std::string> failed_assertions_;
  std::set<std::string> closed_gates_;
  std::map<std::string, std::string> lasting_terms_;
  std::map<std::string, std::string> next_terms_;
  bool is_paused_ = false;
  bool writes_fail_ = false;
  bool is_log_piped_ = false;
  std::optional<platform::Child> process_;
  bool has_panicked_ = false;
};

}  // namespace orrery::real_etcd
