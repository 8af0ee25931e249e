# The wide sweeps. `tests/run` runs only the cases after KEEP, and `tests/run --ci` runs them all. label.cmake explains a row.

sweep(gui "^Labs/EveryLab\\." KEEP "/0$")
sweep(explain "^Museum/MuseumWhy\\." KEEP "/B4_")
