"""Runs the commands that the README, the manual and the sample jobs show, for tests/project/test_readme.py and test_jobs.py.

find.py extracts them, commands.yaml has their inputs and the exceptions, which table.py reads, and run.py executes and checks them.
"""
