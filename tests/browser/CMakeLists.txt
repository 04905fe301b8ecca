pcs_add_script_test(answer.sh PARTS compare LONG TIMEOUT 300)
pcs_add_script_test(report.sh PARTS report INTEGRATION TIMEOUT 120)
pcs_add_script_test(manual.sh PARTS docs LONG TIMEOUT 600)
