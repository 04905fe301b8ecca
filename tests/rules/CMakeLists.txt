pcs_add_criterion_test(spelling.c PARTS compare SANITIZED LIBS pcs_rules)
