pcs_add_script_test(plots.sh PARTS report)
