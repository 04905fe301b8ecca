# Rules for real programs. The sources need only libc, because setup.py compiles them too.
pcs_add_library(pcs_rules rule.c spelling.c ../../base/text/quantity.c)
target_link_libraries(pcs_rules PUBLIC pcs_kinds)
