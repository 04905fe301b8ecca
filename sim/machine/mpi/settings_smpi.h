/*
 * Settings that only SimGrid's C++ interface tells. They are declared here by their names in the
 * platform's C++ ABI, so that libpcoll needs neither a C++ compiler nor its library.
 */
#ifndef PCS_MACHINE_MPI_SETTINGS_SMPI_H
#define PCS_MACHINE_MPI_SETTINGS_SMPI_H

/** simgrid::config::is_default()
 *  @return whether neither the command line nor the platform has set the option @p name */
bool pcs_smpi_is_default(const char *name) __asm__("_ZN7simgrid6config10is_defaultEPKc");

/* The algorithms that are in use, and those named rab. */
extern void (*const pcs_smpi_reduce_in_use)(void) __asm__("_ZN7simgrid4smpi5colls6reduceE");
extern void (*const pcs_smpi_allreduce_in_use)(void) __asm__("_ZN7simgrid4smpi5colls9allreduceE");
void pcs_smpi_reduce_rab(void) __asm__(
    "_ZN7simgrid4smpi11reduce__rabEPKvPviPNS0_8DatatypeEPNS0_2OpEiPNS0_4CommE");
void pcs_smpi_allreduce_rab(void) __asm__(
    "_ZN7simgrid4smpi14allreduce__rabEPKvPviPNS0_8DatatypeEPNS0_2OpEPNS0_4CommE");

/** The algorithm rab has operators of its own, and takes any other one for MPI_MAX. */
static inline bool pcs_smpi_honors_user_operators(void)
{
    return pcs_smpi_reduce_in_use != pcs_smpi_reduce_rab &&
           pcs_smpi_allreduce_in_use != pcs_smpi_allreduce_rab;
}

#endif
