// Parses and formats transactions, in etcdctl's three-section form (left) and in a one-line form (right):
//
//   txn               txn if mod("k") > "0" and ver("k") = "1" then put k v; get k else get k
//   mod("k") > "0"
//   ver("k") = "1"
//
//   put k v
//   get k
//
//   get k
//
//   from: etcd etcdctl/ctlv3/command/txn_command.go (ParseCompare)
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "proto/rpc/rpc.h"
#include "script/console/syntax/command.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

struct TxnParts {
  std::vector<rpc::Compare> compares;  // a name or a reference is in `value` until it is resolved
  std::vector<PlainCommand> success;   // put, get, del and txn
  std::vector<PlainCommand> failure;
};

constexpr std::size_t kTxnSections = 3;
// The section of the line after this one. A blank line ends a section, and etcdctl's prompts ("compares:") start one,
// so that a whole terminal session can be pasted.
std::size_t section_behind(std::size_t section, const SourceLine& line);
// Parses the arguments of `txn`, in either form.
Result<TxnParts> parse_txn(const Arguments& arguments);
// Formats the one-line form, without the leading "txn if".
std::string to_text(const TxnParts& parts);
// value("k") = "v", or for a range of keys value("a" "b") = "v" and value("k" --prefix) = "v"
std::string to_text(const rpc::Compare& compare);
// The comparison of a prefix stays one, whatever `range_end` is.
void set_compared_keys(rpc::Compare& compare, const std::string& key, const std::string& range_end);

}  // namespace orrery::script
