#include "sim/cli/report/finding/report_table.h"
