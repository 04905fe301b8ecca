#include "sim/text/words.h"
