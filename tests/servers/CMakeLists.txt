# The kind parameter-server: docs/algorithms/parameter-server.md.
# Further arguments are further parts, and then options.
function(add_server_test name file cases)
  pcs_add_python_test(servers.${name} ${file}.py PARTS servers ${ARGN} TIMEOUT 300 CASES ${cases})
endfunction()

add_server_test(closed_forms closed_forms ClosedForms SANITIZED)
add_server_test(summary summary Summary SANITIZED)
add_server_test(training training Training SANITIZED)
add_server_test(comparisons comparisons Comparisons report)
add_server_test(plots comparisons Plots report LONG)
add_server_test(machines machines Machines machine LONG)
