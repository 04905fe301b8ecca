pcs_add_script_test(browser answer PARTS compare LONG TIMEOUT 300)
pcs_add_script_test(browser report PARTS report INTEGRATION TIMEOUT 120)
pcs_add_script_test(browser manual PARTS docs LONG TIMEOUT 600)
