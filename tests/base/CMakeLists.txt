pcs_add_criterion_test(growing_string.c PARTS report SANITIZED LIBS pcs_text)
pcs_add_criterion_test(yaml.c PARTS scenario SANITIZED
  SOURCES ../fuzz/yaml.c LIBS pcs_text GSL::gsl)
pcs_add_criterion_test(quantity.c PARTS scenario SANITIZED LIBS pcs_scenario)
pcs_add_criterion_test(memory_limit.c PARTS run SANITIZED LIBS pcs_text)
pcs_add_criterion_test(csv_fields.c PARTS report import SANITIZED LIBS pcs_text GSL::gsl m)
pcs_add_criterion_test(gzip.c PARTS report import SANITIZED LIBS pcs_text PkgConfig::ZLIB)
pcs_add_python_test(gzip_readers.py PARTS report import scenario platforms sweep QUICK
  SANITIZED_LONG TIMEOUT 300)
