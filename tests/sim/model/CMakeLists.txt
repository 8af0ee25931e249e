orrery_test(model SOURCES against_store_test.cc model_test.cc USES model mvcc)
