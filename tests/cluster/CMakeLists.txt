# These start their own sshd, munge and Slurm on the loopback interface.
pcs_add_script_test(sweep_hosts.sh PARTS sweep CLUSTER TIMEOUT 300)
pcs_add_script_test(sweep_slurm.sh PARTS sweep CLUSTER TIMEOUT 600)
