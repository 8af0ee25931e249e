orrery_test(etcdctl SOURCES etcdctl_test.cc etcdctl_line_test.cc requests_test.cc services_test.cc USES console)
