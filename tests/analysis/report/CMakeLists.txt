pcs_add_criterion_test(report_finding.c PARTS report SANITIZED LIBS pcs_analysis)

pcs_add_script_test(golden/report.sh PARTS report SANITIZED)

pcs_add_script_test(report_files.sh PARTS report SANITIZED)
pcs_add_script_test(report_html.sh PARTS report SANITIZED)
pcs_add_script_test(report.sh PARTS report SANITIZED)
pcs_add_script_test(report_groups.sh PARTS report SANITIZED)

# This test needs long runs, and other tests sanitize the same commands.
pcs_add_python_test(agreement.py PARTS compare report LONG TIMEOUT 600)
pcs_add_python_test(findings.py PARTS compare report INTEGRATION SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(same_figures.py PARTS report INTEGRATION SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(recordings.py PARTS report SANITIZED TIMEOUT 600)
pcs_add_python_test(seeds.py PARTS report scenario SANITIZED TIMEOUT 600)
pcs_add_python_test(long_names.py PARTS compare report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(revisions.py PARTS report store sweep SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(advice.py PARTS report scenario QUICK TIMEOUT 600)
pcs_add_python_test(hidden_figures.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(assumptions.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(brief_reports.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(headline_caveats.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(folders.py PARTS report sweep SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(folders.py:long PARTS report sweep LONG TIMEOUT 900 ENVIRONMENT PCS_TIMES=12
  CASES Sweeps)
pcs_add_python_test(repetitions.py PARTS report store SANITIZED_LONG QUICK)
pcs_add_python_test(settings.py PARTS report SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(staleness_unit.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(stated_defaults.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(wide.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(fair_baselines.py PARTS report sweep SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(assumed_copies.py PARTS report SANITIZED_LONG QUICK TIMEOUT 600)

# A run that the built-in machine ends early does not release what its ranks have allocated.
pcs_add_python_test(policy_sweeps.py PARTS policies report sweep SANITIZED_LONG TIMEOUT 600
  ENVIRONMENT LSAN_OPTIONS=detect_leaks=0)
pcs_add_python_test(shared_runs.py PARTS report SANITIZED)
pcs_add_python_test(rare_inputs.py PARTS report INTEGRATION SANITIZED)
pcs_add_python_test(control_points.py PARTS report SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(unequal_steps.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(where.py PARTS report SANITIZED_LONG)
pcs_add_python_test(where_ids.py PARTS report scenario SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(where_ids.py:long PARTS report scenario LONG TIMEOUT 1800
  ENVIRONMENT PCS_TIMES=15 CASES RandomSweeps)
pcs_add_python_test(saved_reports.py PARTS report SANITIZED_LONG)
pcs_add_python_test(any_baseline.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(waiting.py PARTS report compare rounds SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(documents.py PARTS report SANITIZED_LONG CASES Tables)
pcs_add_python_test(documents.py:latex PARTS report LONG CASES Latex)
