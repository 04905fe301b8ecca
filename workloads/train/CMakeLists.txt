# Models that are small enough to be trained inside a run, and the data that they are trained on.
pcs_add_library(pcs_train model.c optimizer.c points.c products.c train_set.c)
target_link_libraries(pcs_train PUBLIC pcs_workloads GSL::gsl GSL::gslcblas m)
