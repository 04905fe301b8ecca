pcs_add_criterion_test(unit rule_spelling SOURCES spelling.c LIBS pcs_rules)
