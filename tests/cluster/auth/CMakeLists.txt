orrery_test(auth
  SOURCES auth_store_test.cc bcrypt_test.cc token_test.cc permissions_test.cc stated_rules_test.cc
  USES auth
  LINKS crypt)
