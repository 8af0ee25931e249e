orrery_test(node_runner SOURCES node_process_pool_test.cc USES node_runner sim)
