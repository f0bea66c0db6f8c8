"""What every area uses: the audit log, the cluster's profile, files, papers, jobs, mail and search."""
