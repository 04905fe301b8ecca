# Sourced inside bed.sh. Open MPI then starts its ranks on the hosts in /run/hostfile, over TCP.
on_host=$(dirname "$(realpath "${BASH_SOURCE[0]}")")/on_host.sh
export OMPI_MCA_orte_default_hostfile=/run/hostfile OMPI_MCA_orte_tmpdir_base=/run \
    OMPI_MCA_plm_rsh_agent="$on_host" OMPI_MCA_plm_rsh_no_tree_spawn=1 \
    OMPI_MCA_pml=ob1 OMPI_MCA_btl=tcp,self OMPI_MCA_hwloc_base_binding_policy=none \
    OMPI_MCA_rtc=^hwloc OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 \
    PCOLLSIM_MPI=openmpi
