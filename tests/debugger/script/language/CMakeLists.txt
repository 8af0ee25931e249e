orrery_test(language
  SOURCES parser_test.cc parser_errors_test.cc expression_test.cc script_test.cc completion_test.cc encoding_test.cc
          language_doc_test.cc typed_test.cc written_test.cc
  USES console terminal)
