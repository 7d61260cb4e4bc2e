"""The environment in which a test may run `cairn check --mpi`."""


def confined(folder):
    """Open MPI uses only the loopback interface, and keeps its session in a folder that no other test removes."""
    return {"OMPI_MCA_oob_tcp_if_include": "lo", "OMPI_MCA_btl_tcp_if_include": "lo",
            "PRTE_MCA_prte_if_include": "lo", "OMPI_MCA_orte_tmpdir_base": str(folder)}
