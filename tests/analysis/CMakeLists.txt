# The test measures memory, and the fake stack of a newer AddressSanitizer grows by a mebibyte.
pcs_add_criterion_test(trace.c PARTS report SANITIZED
  PROPERTIES ENVIRONMENT_MODIFICATION "ASAN_OPTIONS=string_append::detect_stack_use_after_return=0"
  SOURCES trace_numbers.c trace_errors.c trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(timeline.c PARTS report SANITIZED LIBS pcs_analysis PkgConfig::JANSSON)
pcs_add_criterion_test(spelling.c PARTS report SANITIZED LIBS pcs_analysis pcs_scenario)
pcs_add_criterion_test(sort.c PARTS report SANITIZED LIBS pcs_analysis)
pcs_add_criterion_test(html.c PARTS report SANITIZED LIBS pcs_analysis)
pcs_add_criterion_test(summary.c PARTS report SANITIZED SOURCES trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(runs.c PARTS report SANITIZED SOURCES trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(confidence.c PARTS report SANITIZED SOURCES metrics.c LIBS pcs_analysis)
pcs_add_criterion_test(caveats.c PARTS report compare SANITIZED LIBS pcs_analysis)

pcs_add_criterion_test(intervals.c PARTS report LONG TIMEOUT 300 LIBS pcs_analysis)
pcs_add_python_test(step_time.py PARTS report INTEGRATION)

pcs_add_script_test(metrics.sh PARTS report SANITIZED TIMEOUT 600)
pcs_add_script_test(outputs.sh PARTS workloads report SANITIZED TIMEOUT 600)
pcs_add_python_test(arrivals.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(columns.py PARTS report store SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(limiting_links.py PARTS machine report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(messages.py PARTS machine report run SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(timelines.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(window.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(last_columns.py PARTS report sparse SANITIZED_LONG QUICK)

pcs_add_python_test(call_circles.py PARTS report)
