// Instantiates the codecs for the KV and Watch requests and responses.
#include "proto/codecs/wire_adapters.h"

namespace orrery::wire {

#define ORRERY_CODEC(message)                                \
  template <>                                                \
  constexpr std::string_view kName<rpc::message> = #message; \
  template struct Codec<rpc::message>

ORRERY_CODEC(ResponseHeader);
ORRERY_CODEC(RangeRequest);
ORRERY_CODEC(RangeResponse);
ORRERY_CODEC(PutRequest);
ORRERY_CODEC(PutResponse);
ORRERY_CODEC(DeleteRangeRequest);
ORRERY_CODEC(DeleteRangeResponse);
ORRERY_CODEC(TxnRequest);
ORRERY_CODEC(TxnResponse);
ORRERY_CODEC(CompactionRequest);
ORRERY_CODEC(CompactionResponse);
ORRERY_CODEC(WatchRequest);
ORRERY_CODEC(WatchResponse);

#undef ORRERY_CODEC

}  // namespace orrery::wire
