pcs_add_script_test(validate.sh PARTS validate LONG TIMEOUT 600)
pcs_add_script_test(validate_counts.sh PARTS validate)
pcs_add_script_test(validate_ties.sh PARTS docs validate)
