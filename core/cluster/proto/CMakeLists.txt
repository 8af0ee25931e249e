orrery_library(proto
  SOURCES
    raftpb.cc wire.cc codecs/payload_codec.cc codecs/raft_codec.cc codecs/rpc_codec.cc codecs/services_codec.cc
    rpc/methods.cc rpc/rpc.cc
  USES base)
