# These start their own sshd, munge and Slurm on the loopback interface. The directory's name is
# their label: `./bootstrap.sh test-cluster` runs them.
pcs_add_script_test(cluster sweep_hosts PARTS sweep TIMEOUT 300)
pcs_add_script_test(cluster sweep_slurm PARTS sweep TIMEOUT 600)
