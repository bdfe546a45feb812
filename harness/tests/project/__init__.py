"""The build, packaging, documentation and the test suite itself."""
