#include "proto/rpc/rpc.h"

#include "base/digest.h"

namespace orrery::rpc {
namespace {

struct OfResponse {
  template <class Held>
  ResponseHeader* operator()(Held& held) const {
    if constexpr (kIsChoice<Held>) {
      return visit(*this, held);
    } else if constexpr (std::is_same_v<decltype(held.header), ResponseHeader>) {
      return &held.header;
    } else {
      return held.header ? &*held.header : nullptr;
    }
  }
};

}  // namespace

Bytes prefix_end(BytesView prefix) {
  Bytes out(prefix);
  while (!out.empty() && out.back() == '\xff') out.pop_back();
  if (out.empty()) return Bytes(1, '\0');
  out.back() = static_cast<char>(static_cast<std::uint8_t>(out.back()) + 1U);
  return out;
}

ResponseHeader* edit_header(Response& response) {
  return visit(OfResponse{}, response);
}

const ResponseHeader* header_of(const Response& response) {
  // edit_header only finds the header, so casting const away is safe.
  return edit_header(
      const_cast<Response&>(response));  // NOLINT(cppcoreguidelines-pro-type-const-cast)
}

}  // namespace orrery::rpc

template class orrery::Choice<orrery::rpc::RequestKinds>;
template class orrery::Choice<orrery::rpc::ResponseKinds>;
