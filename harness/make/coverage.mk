# gcov's coverage of the core for the user's own scenarios; see reports/manual/coverage.md.
# The paths reach the script through the environment, so that the shell never parses them.

CORE_COVERAGE_OBJECTS = $(BUILD)/sim/command/main.o $(BUILD)/libsim.a

# `make install` has a variable SCENARIOS, too; only a value from the command line is the user's.
coverage-core: export CORE_COVERAGE_SCENARIOS = $(if $(filter command line,$(origin SCENARIOS)),$(value SCENARIOS))
coverage-core: export CORE_COVERAGE_OUTPUT = $(or $(value OUTPUT),$(abspath $(BUILD))/coverage-core)
coverage-core: export CORE_COVERAGE_OPTIONS = $(value OPTIONS)
coverage-core: export CORE_COVERAGE_CALLER := $(or $(value PWD),$(CURDIR))
coverage-core:  ## gcov's lines and branches of core/ for SCENARIOS=dir, as HTML and Cobertura; OUTPUT=dir, OPTIONS=options of run
	@harness/setup.sh run $(if $(IS_GCC),,clang)
	+@$(BUILD_QUIETLY) $(PROGRAM) $(BUILD)/votesim-agent
	@$(PYTHON) -m harness.tools.coverage.core --agent=$(BUILD)/votesim-agent --libraries='$(LDFLAGS) $(LDLIBS)' \
		$(CORE) $(CORE_COVERAGE_OBJECTS)

.PHONY: coverage-core
