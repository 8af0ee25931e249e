// Reproduces the Go string formatting that etcdctl's output depends on.
//   from: Go strconv.Quote; etcd etcdctl/ctlv3/command/util.go (addHexPrefix)
#pragma once

#include <string>
#include <string_view>

namespace orrery::script {

// Quotes like Go's %q: printable Unicode is kept, control characters are escaped, and invalid UTF-8 becomes \xNN.
std::string go_quoted(std::string_view bytes);
// etcdctl --hex: \x68\x65.
std::string hex_escaped(std::string_view bytes);
bool is_go_printable(char32_t rune);

}  // namespace orrery::script
