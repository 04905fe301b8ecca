add_executable(pcollsim
  batch.c
  run/bracket.c
  bench.c
  compare/compare.c
  compare/conclude.c
  compare/measure.c
  compare/rules.c
  compare/runs.c
  compare/work.c
  data_files.c
  figure_text.c
  import_files.c
  info.c
  main.c
  options.c
  output_file.c
  platform/platform.c
  platform/platform_check.c
  report/report.c
  report/report_say.c
  report/report_page.c
  report/report_table.c
  report/report_view.c
  run/run.c
  signals.c
  sweep/lock.c
  sweep/plan.c
  sweep/results.c
  sweep/rows.c
  sweep/sweep.c
  text_table.c
  validate/experiment.c
  validate/real.c
  validate/validate.c
  words.c
  workload/workload.c
  workload/workload_import.c)
target_include_directories(pcollsim PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(pcollsim PRIVATE pcs_simulate pcs_built_in pcoll_core pcs_analysis pcs_scenario pcs_platforms pcs_workloads pcs_version
  PkgConfig::SMARTCOLS PkgConfig::YAML GSL::gsl pcs_warnings pcs_sanitizer)
set_target_properties(pcollsim PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
