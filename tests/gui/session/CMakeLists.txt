# The controller that both front ends share, tested without either.
orrery_test(controller
  SOURCES notable_steps_test.cc open_runs_test.cc random_actions_test.cc saving_test.cc
  USES session)
