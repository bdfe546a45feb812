"""Report formats, coverage, and the reports for administrators."""
