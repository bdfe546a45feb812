"""Line and branch coverage: `make coverage`."""

# Lines whose branches are not counted: one branch of an assertion is never taken.
ASSERTIONS = r".*\b(ALWAYS|NEVER|MAYBE|ENSURE|assert)\s*\(.*"
