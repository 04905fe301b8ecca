# Schedule tables: their checker, and the commands that use them.
pcs_add_criterion_test(built_in.c PARTS algorithms SANITIZED_LONG
  QUICK --filter
  "@(built_in|swing)/*"
  TIMEOUT 300 SOURCES mutants.c scratch.c swing.c HELPERS ranks.c shown.c
  LIBS pcs_schedule_file pcoll_net pcs_built_in GSL::gsl)

pcs_add_python_test(algorithms.py PARTS algorithms scenario SANITIZED_LONG QUICK TIMEOUT 300)
pcs_add_python_test(files.py PARTS algorithms scenario SANITIZED_LONG TIMEOUT 300)
pcs_add_python_test(receive_order.py PARTS algorithms machine SANITIZED_LONG TIMEOUT 300)
pcs_add_python_test(swing.py PARTS algorithms scenario SANITIZED_LONG TIMEOUT 300)
pcs_add_python_test(uses.py PARTS algorithms scenario LONG SANITIZED_LONG TIMEOUT 300)
pcs_add_python_test(real_mpi.py PARTS mpi REAL SANITIZED_LONG TIMEOUT 300)

pcs_add_criterion_test(schedule.c PARTS algorithms SANITIZED LIBS pcoll_core)
