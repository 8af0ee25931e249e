orrery_test(question
  SOURCES planted_causes_test.cc planted_run.cc question_test.cc origins_test.cc readings_test.cc topic_text_test.cc
  USES question why console)
