pcs_add_criterion_test(scenario.c PARTS scenario SANITIZED
  QUICK --filter "*/!(mutants*)"
  TIMEOUT 300 SOURCES keys.c origins.c scenario_errors.c scenario_fuzz.c
  HELPERS scenario_file.c
  LIBS pcs_scenario)

pcs_add_script_test(keys.sh PARTS scenario)

pcs_add_script_test(bad_input.sh PARTS run scenario)
pcs_add_script_test(format_0.sh PARTS scenario SANITIZED)

pcs_add_python_test(stored_overrides.py PARTS run scenario sweep compare QUICK)
pcs_add_python_test(two_overrides.py PARTS scenario run sweep SANITIZED)
pcs_add_python_test(idle_settings.py PARTS run scenario QUICK)
pcs_add_python_test(yaml_forms.py PARTS scenario SANITIZED_LONG)
pcs_add_python_test(trace_use.py PARTS scenario workloads SANITIZED_LONG)
pcs_add_python_test(model_buckets.py PARTS compare scenario sweep SANITIZED_LONG QUICK TIMEOUT 300)
pcs_add_python_test(none.py PARTS report scenario sweep SANITIZED)
pcs_add_python_test(format_2.py PARTS compare scenario store sweep SANITIZED)
pcs_add_python_test(rounding.py PARTS scenario sparse sweep report SANITIZED_LONG)
pcs_add_python_test(host_costs.py PARTS scenario report SANITIZED_LONG)
pcs_add_python_test(right_defaults.py PARTS scenario sweep train report SANITIZED_LONG)
pcs_add_python_test(kind_overrides.py PARTS scenario train SANITIZED_LONG)
pcs_add_python_test(endings.py PARTS run scenario sweep SANITIZED_LONG)
