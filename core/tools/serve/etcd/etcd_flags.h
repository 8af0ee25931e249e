// Parses etcd's flags, ETCD_ environment variables and configuration file into EtcdOptions, using the table in
// flag_table.h. The selected release accepts only its own flags. A flag that has no effect in Orrery is parsed as in
// etcd and reported as ignored.
//   from: etcd server/etcdmain/config.go (parse, configFromCmdLine, configFromFile), help.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "compat/version.h"
#include "serve/etcd/options/etcd_options.h"
#include "serve/etcd/options/flag_table.h"
#include "serve/etcd/options/go_flags.h"

namespace orrery::etcd {

class EtcdFlags {
 public:
  // Which flags are accepted.
  enum class Known : std::uint8_t {
    ToRelease,
    // No release was selected, so flags of other releases are accepted and reported (strangers).
    ToAny
  };
  // Defines the flags of one release, or of all releases if none is given.
  explicit EtcdFlags(std::optional<server::Version> version = std::nullopt,
                     Known known = Known::ToRelease, std::optional<int> patch = std::nullopt);
  EtcdFlags(const EtcdFlags&) = delete;
  EtcdFlags& operator=(const EtcdFlags&) = delete;

  // Errors: InvalidArgument, in Go's words.
  Result<GoFlags::ParsedArguments> parse(const std::vector<std::string>& args) {
    return flags_.parse(args);
  }
  // ORRERY_AS, ORRERY_MEMBERS and ORRERY_LISTEN_ANY, where no flag says the same, and ORRERY_RECORD.
  // Errors: InvalidArgument.
  Result<void> read_own_variables(const GoFlags::Variables& variables);
  // Errors: InvalidArgument.
  Result<GoFlags::Surroundings> read_variables(const GoFlags::Variables& variables) {
    return flags_.read_variables("ETCD", variables);
  }
  // Reads a configuration file, which replaces all etcd flags and variables.
  // Errors: Io, Syntax, InvalidArgument, or Unmapped for a message that etcd prints without its usual prefix.
  Result<void> read_file(const std::string& path);

  // The path given to --config-file, or an empty string. requires: parse() was called
  const std::string& config_file() const { return config_file_; }
  bool wants_version() const { return wants_version_; }
  // The path that read_file() has read, or an empty string.
  const std::string& file_read() const { return file_read_; }
  bool is_set(const std::string& flag) const { return flags_.is_set(flag); }
  const EtcdOptions& options() const { return options_; }

  // Rejects contradicting flags, such as a flag and its successor. Errors: InvalidArgument, with etcd's message.
  Result<void> check_pairs() const;

  struct Idle {
    std::string name;
    std::string would;  // what the flag would do in etcd
  };
  // Returns the flags that were set but have no effect in Orrery.
  std::vector<Idle> without_effect() const;
  // Returns the names that were set but are not flags of this release.
  std::vector<std::string> strangers() const;
  // Returns the release's warnings about deprecated flags.
  std::vector<std::string> deprecations() const;

  // Returns the help text, which describes every flag.
  std::string help() const;

 private:
  GoFlags::Read reader_of(const EtcdFlag& row);
  bool knows(const std::string& name) const;
  // Rejects an experimental flag that is set along with its feature gate. Errors: InvalidArgument, with etcd's message.
  Result<void> check_gates() const;

  std::optional<server::Version> version_;
  Known known_;
  std::optional<int> patch_;  // the release's patch number; none = any
  GoFlags flags_;
  EtcdOptions options_;
  std::string config_file_;
  std::string file_read_;
  bool wants_version_ = false;
};

}  // namespace orrery::etcd
