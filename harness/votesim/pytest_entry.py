"""The pytest11 entry point. pytest loads a plugin once for each name, so this does not clash with `-p votesim.pytest_plugin`."""

pytest_plugins = ["votesim.pytest_plugin"]
