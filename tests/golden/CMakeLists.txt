add_executable(write_platform write_platform.c)
target_link_libraries(write_platform PRIVATE pcs_platforms pcs_warnings pcs_sanitizer)

pcs_add_script_test(keys.sh PARTS scenario)
pcs_add_script_test(platforms.sh PARTS platforms)
pcs_add_script_test(report.sh PARTS report SANITIZED)
pcs_add_script_test(steps.sh PARTS algorithms)

pcs_add_python_test(timeline.py PARTS docs)
