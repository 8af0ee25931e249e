orrery_test(question SOURCES question_test.cc topic_text_test.cc USES question console)
