# In conda's environments, libgslcblas.so is a link to OpenBLAS, and the shared GSL needs that library.
# It starts a thread for each processor before main(), and rounds sums differently. The static
# libraries beside these files are GSL's own, so they are used instead.
file(REAL_PATH "${GSL_CBLAS_LIBRARY}" cblas_target)
cmake_path(GET cblas_target FILENAME cblas_target)
cmake_path(GET GSL_CBLAS_LIBRARY PARENT_PATH gsl_directory)
if(GSL_CBLAS_LIBRARY MATCHES "gslcblas[.]so$" AND NOT cblas_target MATCHES "gslcblas"
    AND EXISTS "${gsl_directory}/libgsl.a" AND EXISTS "${gsl_directory}/libgslcblas.a")
  set_target_properties(GSL::gsl PROPERTIES IMPORTED_LOCATION "${gsl_directory}/libgsl.a")
  set_target_properties(GSL::gslcblas PROPERTIES IMPORTED_LOCATION "${gsl_directory}/libgslcblas.a")
endif()
