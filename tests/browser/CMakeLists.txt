pcs_add_script_test(browser answer PARTS compare TIMEOUT 300)
pcs_add_script_test(browser report PARTS report TIMEOUT 120)
