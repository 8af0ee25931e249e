# None of these needs a real etcd. tests/stock/confirm_museum.py runs against real releases.
orrery_test(confirm STARTS_PROGRAMS SOURCES command_test.cc ../../real_etcd/confirm/peer_proxy_test.cc ../../real_etcd/confirm/plan_test.cc
  USES base platform confirm)
