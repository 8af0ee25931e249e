orrery_test(function_grader SOURCES compiler_test.cc earlier_form_test.cc idle_test.cc submission_test.cc sandbox_test.cc toolchain_test.cc
  trivial_function_test.cc USES function_grader
  OVERRIDES_CORE)
