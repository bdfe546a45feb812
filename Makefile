# votesim. `make run` and `make test` need no setup in a fresh clone on
# Debian 12 and 13; `make help` lists every target.
#
# Each configuration has its own build directory, so several can coexist:
# make BUILD=build/debug OPT=-O0 DEBUG=-g build/debug/votesim

MAKEFLAGS += --no-builtin-rules
# The compiler's family, major version and command; empty if it is too old.
COMPILER := $(shell harness/make/compiler.sh '$(if $(filter default,$(origin CC)),,$(CC))')
ifeq ($(origin CC),default)
CC := $(or $(word 3,$(COMPILER)),gcc)
endif
IS_GCC = $(filter gcc,$(firstword $(COMPILER)))
COMPILER_NEEDS = votesim needs gcc 16 or clang 22, and `$(CC)` is neither: install one (Debian: apt-get install clang-22), \
	$(if $(filter file,$(origin CC)),or let `make run` do that,and name it in CC)
PYTHON = /usr/bin/python3
BUILD = build
JOBS := $(shell nproc)
LACKING := $(shell $(CC) $(CPPFLAGS) $(CFLAGS) -E -dM harness/make/lacking.h 2>/dev/null | sed -n 's/.* LACKING_//p')
MACHINE_NEEDS = glibc 2.31 and the headers of Linux 5.14
# MACHINE=0 leaves out the virtual nodes, on which real programs run.
MACHINE = $(if $(filter MACHINE,$(LACKING)),0,1)
ifneq ($(words $(MACHINE)) $(filter 0 1,$(MACHINE)),1 $(MACHINE))
$(error MACHINE expects 0 or 1, not '$(MACHINE)')
endif
HAS_MACHINE = $(filter 1,$(MACHINE))
ifneq ($(and $(filter MACHINE,$(LACKING)),$(HAS_MACHINE)$(filter test%,$(MAKECMDGOALS))),)
$(error virtual nodes need $(MACHINE_NEEDS): use a newer system for probe, programs and the tests)
endif
ifneq ($(if $(HAS_MACHINE),,$(filter test%,$(MAKECMDGOALS))),)
$(error the tests need virtual nodes: leave out MACHINE=0, or check this build with `make run MACHINE=0`)
endif

include harness/make/release.mk
# make-deb sets this for its copy of the tree.
FULL_VERSION := $(or $(VOTESIM_FULL_VERSION),$(shell harness/make/version.sh $(VERSION)))

ifneq ($(filter command,$(origin CONFIG)),)
$(if $(filter-out release,$(CONFIG)),$(error CONFIG expects release, not '$(CONFIG)'; leave it out for the default build))
endif
# HOT has the directories and files in which searches spend their time.
ifeq ($(CONFIG),release)
# The build that is packaged and benchmarked: link-time optimization, and hardening.
HOT = core sim/world sim/judge sim/stage
NODE_OPT = -O2
OPT = -O2
HOT_OPT = $(if $(LTO),-O3,$(OPT))
DEBUG = -g
LTO := $(if $(filter gcc-O2,$(IS_GCC)$(OPT)),-flto=auto)
# gcc warns about each part of -fhardened that another flag overrides, such as -fPIC or a packager's _FORTIFY_SOURCE. clang has only the parts.
HARDEN = $(if $(IS_GCC),-fhardened -Wno-hardened,-fstack-protector-strong -fstack-clash-protection -ftrivial-auto-var-init=zero \
	$(if $(findstring _FORTIFY_SOURCE,$(CFLAGS) $(CPPFLAGS)),,-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2))
HARDEN_LINK = -Wl,-z,relro,-z,now
INLINE = -DXXH_INLINE_ALL
else
# The default build favors compile time. OPT= on the command line sets the level for all files.
HOT = $(addprefix core/,deliver forget message quorum record request sync) sim/base/xxhash \
	$(addprefix sim/judge/,check cluster_state expect_callbacks expectations grammar invariants) \
	$(addprefix sim/judge/model/,twin twin_comparison twin_messages twin_quorum twin_records) \
	$(addprefix sim/search/,explore/known_changes explore/shortcut explore/walker swarm/signatures) sim/stage/session/api_session \
	$(addprefix sim/world/,application choice core_host daemon hash_settled participants partitions queue script world \
		totem/component totem/join_races totem/knet_links totem/membership totem/ring qnetd/qdevice qnetd/qdevices qnetd/server_path \
		real_core/guest_imports real_core/guest_map real_core/guest_text real_core/real_core)
# COLD has those that run once for each command, or wait for real programs. -O0 compiles in 0.6 times the time of -Og.
COLD = $(addprefix sim/,cib command judge/programs judge/real/workload library machine/node probe programs replay report \
	search/shrink world/real world/services writing $(addprefix admin/,cluster_report diagnose document outage services_report))
OPT = $(WARM_OPT)
WARM_OPT = -Og
HOT_OPT = -O2
COLD_OPT = $(LEAST_OPT)
NODE_OPT = -Og
DEBUG = -g1
# -Werror only with the tested compilers: new warnings of a later one must not break the build.
STRICT := $(if $(filter gcc16 clang22,$(word 1,$(COMPILER))$(word 2,$(COMPILER))),-Werror)
endif
# A packager's flags bring warnings of their own.
ifneq ($(filter environment,$(origin CFLAGS) $(origin CPPFLAGS)),)
STRICT =
endif
LEAST_OPT := $(if $(findstring _FORTIFY_SOURCE,$(CFLAGS) $(CPPFLAGS)),-Og,-O0)
TEST_OPT = $(LEAST_OPT)
comma = ,
ON_X86_64 := $(filter x86_64%,$(shell $(CC) -dumpmachine 2>/dev/null))
# gcc clears structs of a few hundred bytes with `rep stos`, which is slower than plain stores.
CLEAR = $(if $(and $(ON_X86_64),$(IS_GCC)),-mmemset-strategy=vector_loop:256:noalign$(comma)libcall:-1:noalign)
WARNINGS = -Wall -Wextra -Wconversion -Wshadow
# CFLAGS on the command line replace ours, and those of the environment follow them. Archives and partial links depend on LTO,
# so only CONFIG decides that.
USER_CFLAGS = $(filter-out -flto% -ffat-lto-objects,$(CFLAGS))
ALL_CFLAGS = $(if $(filter command,$(origin CFLAGS)),,$(DEBUG) $(WARNINGS) $(STRICT)) $(USER_CFLAGS)
# PORTABLE=1 installs a tree that can be moved. It contains libyaml where the system has that as an archive, and its licence.
STATIC_YAML := $(and $(PORTABLE),$(wildcard /usr/share/doc/libyaml-dev/copyright),$(filter /%,$(shell $(CC) -print-file-name=libyaml.a)))
# Before 2.34, glibc has these parts apart.
LDLIBS = $(if $(STATIC_YAML),-l:libyaml.a,-lyaml) -Wl,--as-needed -lpthread -ldl -lrt
# CIB support needs the libxml2 headers. The library is not linked: votesim loads it when it reads a CIB.
XML_FLAGS := $(shell $(CC) -I/usr/include/libxml2 -include libxml/xmlreader.h -E -x c /dev/null >/dev/null 2>&1 && \
	echo -DWITH_LIBXML2 -isystem /usr/include/libxml2)
FUZZ_SECONDS = 60
MARKS =
SHARD =
TRUTH = $(wildcard harness/conform/truth/*.jsonl)
# make V=1 shows the commands. An old compiler is refused only here, because `make run` first installs a newer one.
say = $(if $(COMPILER),,$(error $(COMPILER_NEEDS)))$(if $(V),,@echo '  $1	$@'; )
quiet = $(if $(V),,@)
# A target gets its name only when it is complete: a linker can outlive an interrupted make, and even run beside the next one.
# Only the suffix differs, because gcov's files are named after the rest.
partial = $(basename $@).partial$$$$
finish = && mv -f $(partial) $@
into_object = -MMD -MP -MT $@ -MF $(partial)d -c -o $(partial) $< && mv -f $(partial)d $(@:.o=.d) $(finish)

# The same objects go into the program and into the shared library.
PIC = -fPIC -fno-semantic-interposition
COMPILE = $(CC) -std=c23 -pipe -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 $(OPT) $(LTO) $(HARDEN) $(PIC) $(CLEAR) $(INLINE) $(ALL_CFLAGS) -I. --embed-dir=. $(XML_FLAGS) $(CPPFLAGS)
COMPILE_PIC = $(CC) -pipe $(PIC_FLAGS) -D_GNU_SOURCE $(NODE_OPT) -fPIC -fvisibility=hidden -Wall -Wextra -Wshadow $(STRICT) -I.
LINK = $(CC) $(OPT) $(LTO) $(HARDEN_LINK) $(CLEAR) $(ALL_CFLAGS) $(LDFLAGS)
program_in = $(if $(filter build,$1),votesim,$1/votesim)
PROGRAM = $(call program_in,$(BUILD))
RELEASE = $(BUILD)/release
# Builds targets on all CPUs (unless the caller passed -j), with a single progress line.
PARALLEL = --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(JOBS))
BUILD_QUIETLY = $(if $(V),,harness/make/progress.sh) $(MAKE) $(PARALLEL)

# ---- sources ------------------------------------------------------------------
# NAME_test.c is a cmocka test, serve_NAME.c a server for tests, tool_NAME.c a helper
# for the Python tests, fuzz_NAME.c a libFuzzer target, bench_NAME.c a benchmark,
# fake_NAME.c test support; the rest is the library, except for NODE_CODE.

# What runs on virtual nodes, as a program or inside one. A subdirectory common/ is also linked into votesim.
NODE_CODE = sim/machine/loader sim/machine/preload sim/machine/syscalls sim/programs/agent sim/programs/load sim/programs/monitor
COMPANION_CODE = sim/library/services sim/library/time
sources_in = $(sort $(wildcard $(1:%=%/*.c)))
ALL_SOURCES := $(sort $(shell find core sim -name '*.c'))
ALL_HEADERS := $(sort $(shell find core sim -name '*.h'))
SOURCES := $(filter-out $(call sources_in,$(NODE_CODE) $(COMPANION_CODE)),$(ALL_SOURCES))
AGENT   := $(call sources_in,sim/programs/agent)
TESTS   := $(filter %_test.c,$(SOURCES))
SERVERS := $(foreach s,$(SOURCES),$(if $(filter serve_%,$(notdir $s)),$s))
FUZZERS := $(foreach s,$(SOURCES),$(if $(filter fuzz_%,$(notdir $s)),$s))
BENCHES := $(foreach s,$(SOURCES),$(if $(filter bench_%,$(notdir $s)),$s))
FAKES   := $(foreach s,$(SOURCES),$(if $(filter fake_%,$(notdir $s)),$s))
TOOLS   := $(foreach s,$(SOURCES),$(if $(filter tool_%,$(notdir $s)),$s))
PRELOAD := $(call sources_in,sim/machine/preload sim/machine/preload/common)
TURNS   := $(call sources_in,sim/machine/syscalls sim/machine/syscalls/common)
# preload.so shares these with turns.so, whose other files need x86-64.
JOURNAL := $(addprefix sim/machine/syscalls/common/,directory_lift.c file_journal.c file_names.c libc_free_text.c)
PRODUCT := $(filter-out $(TESTS) $(SERVERS) $(TOOLS) $(FUZZERS) $(BENCHES) $(FAKES) sim/command/main.c,$(SOURCES))
WITH_MACHINE    := $(filter-out sim/no_machine/%,$(PRODUCT))
WITHOUT_MACHINE := $(filter-out sim/machine/% sim/programs/%,$(PRODUCT))
LIBRARY := $(if $(HAS_MACHINE),$(WITH_MACHINE),$(WITHOUT_MACHINE))
CORE    := $(filter core/%,$(LIBRARY))
API     := $(filter sim/library/%,$(LIBRARY))
SIM     := $(filter-out $(API),$(filter sim/%,$(LIBRARY)))
HOT_SOURCES := $(filter $(HOT:%=%/%) $(HOT:%=%.c),$(LIBRARY))

# This code runs on a stack of its own, and is abandoned when a real core crashes: a sanitizer cannot follow that.
UNSANITIZED := $(filter sim/world/real_core/guest_% %/real_core.c %/real_core_build.c,$(LIBRARY))
KNOW_RULES = sim/search/explore/version.c sim/stage/recorded_run.c
# These files embed a program that is built first.
EMBED_PROGRAMS = $(addprefix sim/machine/,preload_engine.c turns.c) $(addprefix sim/programs/corosync/,daemons.c workload_processes.c)

.DEFAULT_GOAL = all
include harness/make/units.mk

TEST_PROGRAMS  = $(patsubst %.c,$(BUILD)/%,$(TESTS)) $(SERVER_PROGRAMS)
SERVER_PROGRAMS = $(patsubst %.c,$(BUILD)/%,$(notdir $(SERVERS)))
FUZZ_PROGRAMS  = $(patsubst %.c,$(BUILD)/%,$(FUZZERS))
TOOL_PROGRAMS  = $(patsubst %.c,$(BUILD)/%,$(TOOLS))
BENCH_PROGRAMS = $(patsubst %.c,$(BUILD)/%,$(notdir $(BENCHES)))
LIBRARIES = $(BUILD)/libsim.a $(BUILD)/libvotequorum_core.a

# ---- building -----------------------------------------------------------------

all: $(PROGRAM) $(if $(HAS_MACHINE),$(BUILD)/votesim-agent) $(BUILD)/include/votequorum-core/votequorum.h library  ## build ./votesim and libvotesim; MACHINE=0: without virtual nodes
ifneq ($(filter MACHINE,$(LACKING)),)
	@echo "left out: virtual nodes (probe, --programs, --real)$(if $(filter TIME,$(LACKING)), and libvotesim-time); a full build needs $(MACHINE_NEEDS)"
endif

# The header has the same include path in the build tree as when installed.
$(BUILD)/include/votequorum-core/votequorum.h: core/votequorum.h
	@$(INSTALL) -D -m 644 $< $(partial) $(finish)

$(PROGRAM): $(BUILD)/sim/command/main.o $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $(partial) $^ $(LDLIBS) $(finish)

$(BUILD)/sim/command/main.o: $(BUILD)/version
$(BUILD)/sim/command/main.o: private override CPPFLAGS += -DVERSION='"$(FULL_VERSION)"'

# libvotesim, for unit tests. Both forms export only the names of exports.map.
SONAME = libvotesim.so.0
library: $(BUILD)/lib/libvotesim.so $(BUILD)/lib/libvotesim.a $(BUILD)/include/votesim.h
$(BUILD)/include/votesim.h: sim/library/votesim.h
	@$(INSTALL) -D -m 644 $< $(partial) $(finish)
$(BUILD)/lib/$(SONAME): $(call objects,$(API)) $(LIBRARIES) sim/library/exports.map
	@mkdir -p $(@D)
	$(call say,LINK)$(LINK) -shared -Wl,-soname,$(SONAME),--version-script,sim/library/exports.map -o $(partial) $(filter %.o %.a,$^) $(LDLIBS) $(finish)
$(BUILD)/lib/libvotesim.so: $(BUILD)/lib/$(SONAME)
	@ln -sf $(SONAME) $@
$(BUILD)/lib/libvotesim.a: $(call objects,$(API)) $(LIBRARIES) sim/library/exports.map
	@mkdir -p $(@D)
	$(call say,LINK)$(CC) $(OPT) $(LTO) $(PIC) $(if $(LTO),-flinker-output=nolto-rel) -r -nostdlib -o $(partial) $(filter %.o %.a,$^) && \
		$(OBJCOPY) --wildcard $$(sed -n 's/^\t\(\w.*\);/--keep-global-symbol=\1/p' sim/library/exports.map) $(partial) && \
		mv -f $(partial) $(@:.a=.o) && $(AR) rcs $(partial) $(@:.a=.o) $(finish)

$(BUILD)/votesim-agent: $(call objects,$(AGENT) sim/cib/fence_devices.c)
	$(call say,LINK)$(LINK) -o $(partial) $^ $(finish)

$(BUILD)/libvotequorum_core.a: $(call objects,$(CORE))
$(BUILD)/libsim.a: $(call objects,$(SIM))
$(BUILD)/libfakes.a: $(call objects,$(FAKES))
# ar needs this gcc's plugin to index the symbols of LTO objects. In every layout, the plugin is beside lto-wrapper.
LTO_PLUGIN = $(dir $(shell $(CC) -print-prog-name=lto-wrapper))liblto_plugin.so
$(BUILD)/%.a: $(BUILD)/members
	$(call say,AR)rm -f $(partial) && $(AR) $(if $(LTO),--plugin $(LTO_PLUGIN)) rcs $(partial) $(filter %.o,$^) $(finish)

$(BUILD)/%.o: %.c $(BUILD)/flags
	@mkdir -p $(@D)
	$(call say,CC)$(COMPILE) $(into_object)

$(call objects,$(HOT_SOURCES)): private OPT := $(HOT_OPT)
$(call objects,$(filter-out $(HOT_SOURCES),$(filter $(COLD:%=%/%),$(LIBRARY)))): private OPT := $(COLD_OPT)
$(call objects,$(TESTS) $(FAKES) $(TOOLS)): private OPT = $(TEST_OPT)
$(call objects,$(AGENT)): private HARDEN =
$(call objects,$(UNSANITIZED)): private override CPPFLAGS += -fno-sanitize=all
# Users link the core library with any compiler, so it needs object code as well as LTO bytecode.
$(call objects,$(CORE)): private override CPPFLAGS += $(if $(LTO),-ffat-lto-objects)

# A checkpoint, and the run that a stored finding names, are valid only for the same rules: a digest of every source that can change a run.
NOT_RULES = admin cib command library probe programs/agent replay report search/shrink writing
RULES := $(filter-out $(NOT_RULES:%=sim/%/%),$(WITH_MACHINE) $(ALL_HEADERS))
$(BUILD)/rules.h: $(RULES) $(BUILD)/members
	@echo "#define RULES_DIGEST \"$$(cat $(RULES) | sha256sum | cut -c1-32)\"" > $(partial) $(finish)
$(call objects,$(KNOW_RULES)): $(BUILD)/rules.h
$(call objects,$(KNOW_RULES)): private override CPPFLAGS += -include $(BUILD)/rules.h

$(EMBED_PROGRAMS:%.c=$(BUILD)/%.o): private override CPPFLAGS += --embed-dir=$(BUILD)
# The direct mode of an older ccache does not notice that an embedded file has changed.
export CCACHE_NODIRECT = 1

# The libraries that are preloaded into programs on virtual nodes are embedded in votesim, and built without sanitizers.
# Without __NO_INLINE__, the libc headers would define some of the functions that preload.so replaces.
PRELOAD_OBJECTS = $(call objects,$(PRELOAD),pic/)
$(PRELOAD_OBJECTS): PIC_FLAGS = -std=c23 -fexceptions -D__NO_INLINE__ -U_FORTIFY_SOURCE
$(BUILD)/pic/%.o: %.c $(BUILD)/flags
	@mkdir -p $(@D)
	$(call say,CC)$(COMPILE_PIC) $(into_object)
JOURNAL_OBJECTS = $(call objects,$(JOURNAL),pic/)
$(BUILD)/preload.so: $(PRELOAD_OBJECTS) $(JOURNAL_OBJECTS) $(BUILD)/members
	$(call say,LINK)$(CC) -shared -Wl,-z,now -o $(partial) $(PRELOAD_OBJECTS) $(JOURNAL_OBJECTS) -lpthread -ldl $(finish)
$(BUILD)/sim/machine/preload_engine.o: $(BUILD)/preload.so

# turns.so intercepts system calls, so it cannot use libc. It is an empty file except on x86-64.
TURNS_OBJECTS = $(if $(ON_X86_64),$(call objects,$(TURNS),pic/))
TURNS_LDFLAGS = -nostdlib -shared -Wl,-z,initfirst,-z,now,-z,noexecstack
$(BUILD)/pic/sim/machine/syscalls/%.o: PIC_FLAGS = -std=gnu23 -ffreestanding -fno-stack-protector \
	$(if $(IS_GCC),-fno-tree-loop-distribute-patterns)
$(BUILD)/turns.so: $(TURNS_OBJECTS) $(BUILD)/members
	$(call say,LINK)$(if $(ON_X86_64),$(CC) $(TURNS_LDFLAGS) -o $(partial) $(TURNS_OBJECTS),: > $(partial)) $(finish)
$(BUILD)/turns-host: sim/machine/loader/static_loader.c $(BUILD)/flags
	$(call say,LINK)$(CC) -std=gnu23 -O2 -Wall -Wextra $(STRICT) -o $(partial) $< $(finish)
$(BUILD)/sim/machine/turns.o: $(BUILD)/turns.so $(BUILD)/turns-host

# The client that runs next to each real corosync, as an ordinary program.
LAZY_ZERO = $(addprefix sim/machine/syscalls/,common/lazy_zero.c common/lazy_zero.h common/libc_free_text.c kernel.h loaded_objects.h)
$(BUILD)/daemon-client: $(sort $(wildcard sim/programs/monitor/*.[ch] sim/world/real/client_protocol.[ch])) sim/world/real/daemon_settings.h \
		core/votequorum.h sim/scenario/scenario.h sim/programs/load/corosync_libraries.h sim/world/observe.h $(LAZY_ZERO) $(BUILD)/flags
	$(call say,LINK)$(CC) -std=gnu23 -D_GNU_SOURCE $(NODE_OPT) -Wall -Wextra -Wshadow $(STRICT) -I. -o $(partial) $(filter %.c,$^) -rdynamic -fvisibility=hidden -lpthread -ldl $(finish)
$(BUILD)/sim/programs/corosync/daemons.o: $(BUILD)/daemon-client

# The built-in workload of real daemons, likewise.
$(BUILD)/workload: $(filter-out %_test.c,$(sort $(wildcard sim/programs/load/*.[ch] sim/world/real/workload_*.[ch]))) \
		core/votequorum.h sim/scenario/workload.h sim/world/rng.h $(LAZY_ZERO) $(BUILD)/flags
	$(call say,LINK)$(CC) -std=gnu23 -D_GNU_SOURCE $(NODE_OPT) -Wall -Wextra -Wconversion -Wshadow $(STRICT) -I. -o $(partial) $(filter %.c,$^) -lpthread -ldl $(finish)
$(BUILD)/sim/programs/corosync/workload_processes.o: $(BUILD)/workload

# Runs programs on virtual nodes without a cluster, for harness/tests/programs/test_backend.py.
$(BUILD)/backend-driver: harness/tests/data/backend/driver.c $(LIBRARIES)
	$(call say,LINK)$(COMPILE) $(LDFLAGS) -o $(partial) $^ $(LDLIBS) $(finish)

# Two programs hold the C tests, and each test is a link to one. Nothing in core/ may need the simulator.
CORE_TESTS = $(filter core/%,$(TESTS))
SIM_TESTS = $(filter sim/%,$(TESTS))
$(BUILD)/core-tests: $(call objects,$(CORE_TESTS)) $(BUILD)/libfakes.a $(BUILD)/libvotequorum_core.a
$(BUILD)/sim-tests: $(call objects,$(SIM_TESTS) $(API)) $(BUILD)/libfakes.a $(LIBRARIES)
$(BUILD)/core-tests $(BUILD)/sim-tests: $(BUILD)/harness/make/test_main.o $(BUILD)/units
	$(call say,LINK)$(LINK) -Wl,--export-dynamic-symbol='*_test_main' -o $(partial) $(filter %.o %.a,$^) -lcmocka $(LDLIBS) $(finish)
$(CORE_TESTS:%.c=$(BUILD)/%): $(BUILD)/core-tests
$(SIM_TESTS:%.c=$(BUILD)/%): $(BUILD)/sim-tests
$(TESTS:%.c=$(BUILD)/%):
	@ln -sfr $< $@

$(SERVER_PROGRAMS): $(BUILD)/%: $(BUILD)/sim/programs/corosync/%.o $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $(partial) $^ $(LDLIBS) $(finish)

$(BUILD)/bench_session: $(call objects,$(API))
$(foreach bench,$(BENCHES:.c=),$(eval $(BUILD)/$(notdir $(bench)): $(BUILD)/$(bench).o))
$(BENCH_PROGRAMS): $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $(partial) $(filter %.o,$^) $(LIBRARIES) $(LDLIBS) $(finish)

$(TOOL_PROGRAMS): $(BUILD)/%: $(BUILD)/%.o $(BUILD)/libfakes.a $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $(partial) $^ $(LDLIBS) $(finish)

$(FUZZ_PROGRAMS): $(BUILD)/%: $(BUILD)/%.o $(BUILD)/libfakes.a $(LIBRARIES)
	$(call say,LINK)$(LINK) -fsanitize=fuzzer -o $(partial) $^ $(LDLIBS) $(finish)

# Objects are rebuilt when the flags change or libqb's header appears; libraries and programs when what they link changes.
# The comparison is made while this file is read, so that `make -n` and `make -q` know what is up to date.
STAMP_flags := $(strip $(filter-out -Werror,$(COMPILE)) $(HOT_OPT) $(HOT) $(COLD_OPT) $(COLD) $(NODE_OPT) $(TEST_OPT) $(LDFLAGS) $(wildcard /usr/include/qb/qbipcs.h))
STAMP_members := $(strip $(UNIT_FILES) $(ALONE) $(LIBRARY) $(FAKES) $(PRELOAD) $(TURNS) $(LDLIBS))
STAMP_version := $(FULL_VERSION)
STAMPS = flags members units version
define check_stamp
ifneq ($$(STAMP_$1),$$(shell cat $(BUILD)/$1 2>/dev/null))
$(BUILD)/$1: FORCE
endif
endef
$(foreach stamp,$(STAMPS),$(eval $(call check_stamp,$(stamp))))
$(STAMPS:%=$(BUILD)/%):
	@mkdir -p $(@D)
	@printf '%s\n' '$(subst ','\'',$(STAMP_$(@F)))' > $@

unit-tests: $(TEST_PROGRAMS)
test-programs: all unit-tests $(TOOL_PROGRAMS) $(BUILD)/backend-driver
bench-programs: $(BENCH_PROGRAMS)
fuzz-programs: $(FUZZ_PROGRAMS)

MAKE_RELEASE = BUILD=$(RELEASE) CONFIG=release
release:  ## build the optimized version that is packaged: build/release/votesim
	+@$(BUILD_QUIETLY) $(MAKE_RELEASE) all

include harness/make/builds.mk

# ---- targets for users --------------------------------------------------------

run:  ## install missing dependencies, build, run the scenario library on the built-in core and on corosync's own
	@harness/setup.sh run
	+@$(BUILD_QUIETLY) all
	@echo "Running the scenario library on the built-in core..."
	@./votesim run -q -j $(JOBS) --skip-tag programs scenarios/
	@harness/make/get_corosync.sh ./votesim build/corosync || exit 0; \
		echo "Running it on corosync's own votequorum..."; ./votesim run -q -j $(JOBS) --real-core --skip-tag programs scenarios/
	@echo "votesim works. Next, test your own client:              ./votesim probe -- ./client"
	@echo "               Explore failures of your cluster:        ./votesim explore corosync.conf"
	@echo "               Generate scenarios for it:               ./votesim new corosync.conf"
	@echo "               Learn to write your own:                 reports/manual/guide.md"

# The tiers of harness/README.md. The durations of each run are left in build/durations/.
PYTEST = VOTESIM_BUILT=1 $(PYTHON) -m pytest --dist loadgroup --durations-file=$(BUILD)/durations/$@.tsv harness/tests

test:  ## install missing dependencies, run the tests that need only votesim
	@harness/setup.sh run test
	+@$(BUILD_QUIETLY) test-programs
	@$(PYTEST) -n $(JOBS) -m "not needs"$(if $(MARKS),' and ($(MARKS))')

test-gate:  ## the tests that CI adds to `make test`: sanitizers; programs, Pacemaker and --real in virtual time (root)
	@harness/setup.sh run test test-gate
	+@$(BUILD_QUIETLY) $(GATE_BUILDS)
	@$(PYTEST) -n $(JOBS) -m "needs and not full" --fail-on-skip

# One extra worker, because the real-time tests mostly sleep. MARKS=full leaves out the tests of the other two tiers.
test-all:  ## all tests: also valgrind, other architectures, browsers, packages, Debian 13, real time; SHARD=K/N: one of N parts (root)
	@harness/setup.sh run test test-gate test-all
	@harness/make/npm.sh
	+@$(BUILD_QUIETLY) $(ALL_BUILDS)
	@$(PYTEST) -n $$(($(JOBS) + 1)) -m '$(MARKS)' --fail-on-skip $(SHARD:%=--shard=%)

systems:  ## run the user commands, sample CI jobs and downloads in fresh Debian chroots, on arm64 and with RHEL 8's glibc; SYSTEMS=parts (root, slow)
	@harness/setup.sh run test systems arm64
	$(PYTHON) -m harness.tools.systems $(SYSTEMS)

lint:  ## check new files: flake8, mypy, clang-tidy, clang-format; the HTML report: Biome, tsc; BASE=REV: a commit that has passed
	@harness/setup.sh lint
	@$(PYTHON) -m harness.lint
	@harness/make/npm.sh $(REPORT)
	@cd $(REPORT) && npm run --silent lint

manual:  ## build the manual as a site with navigation and search: build/manual/
	@harness/setup.sh manual
	@$(PYTHON) -m harness.tools.manual_site $(BUILD)/manual

REPORT = reports/html
report-template:  ## rebuild the HTML report template with npm
	@harness/make/npm.sh $(REPORT)
	cd $(REPORT) && npm run --silent check && npm run --silent build

test-report:  ## test the HTML report in a browser
	@harness/setup.sh run test report
	+@$(BUILD_QUIETLY) all
	@harness/make/npm.sh $(REPORT)
	$(PYTHON) -m pytest -q harness/tests/reports/test_html.py

report-screenshots:  ## regenerate the HTML report's screenshots; review them before committing
	@harness/setup.sh run test screenshots
	@harness/make/npm.sh $(REPORT)
	+@$(BUILD_QUIETLY) all
	VOTESIM_SCREENSHOTS=renew $(PYTHON) -m pytest -q harness/tests/reports/test_html.py -k in_a_browser
	pngquant --force --ext .png --nofs 48 $(REPORT)/screenshots/*.png

coverage:  ## measure line, branch and scenario coverage: build/coverage/
	@harness/setup.sh run test test-gate coverage
	$(PYTHON) -m harness.tools.coverage

fuzz:  ## run each fuzzer for FUZZ_SECONDS
	@harness/setup.sh run test clang
	$(PYTHON) -m harness.tools.fuzz --seconds $(FUZZ_SECONDS)

fuzz-corpus:  ## run the fuzzers, then regenerate harness/tests/data/corpus
	@harness/setup.sh run test clang
	$(PYTHON) -m harness.tools.fuzz --seconds $(FUZZ_SECONDS) --corpus

bench:  ## run the benchmarks; BENCH=parts
	@harness/setup.sh run bench report $(if $(filter stacks disks,$(or $(BENCH),stacks)),stacks)
	@harness/make/npm.sh $(REPORT)
	+@$(BUILD_QUIETLY) build-bench
	$(PYTHON) -m harness.bench $(BENCH)

compare:  ## compare the behavior of the working tree with BASE=REV; COMPARE=parts (slow)
	@harness/setup.sh run test
	$(PYTHON) -m harness.bench.compare.revisions $(or $(BASE),HEAD) $(COMPARE)

mutants:  ## mutation testing with a fixed list of mutants of the core
	@harness/setup.sh run test
	+@$(BUILD_QUIETLY) test-programs
	$(PYTHON) -m harness.mutation.mutants

mutants-real-core:  ## faulty builds of corosync's votequorum, against the library and swarm; MUTANTS=options (slow)
	@harness/setup.sh run test corosync
	+@$(BUILD_QUIETLY) all
	$(PYTHON) -m harness.mutation.faulty_builds.real_core $(MUTANTS)

sensitivity:  ## faulty builds of the whole daemon, against swarm --real, and faulty clients against probe; fails below the stored minimum (slow)
	@harness/setup.sh run test corosync
	+@$(BUILD_QUIETLY) all
	$(PYTHON) -m harness.mutation.sensitivity --check
	$(PYTHON) -m harness.mutation.faulty_daemons

conform:  ## all comparisons of the simulator with real daemons in virtual time; CONFORM=options compares only scenarios
	@harness/setup.sh run $(if $(CONFORM),corosync,live)
	$(PYTHON) -m harness.conform$(if $(CONFORM),.virtual_time $(CONFORM))

conform-live:  ## the same in real time, which is authoritative (root, slow)
	@harness/setup.sh run live
	$(PYTHON) -m harness.conform.real_time $(CONFORM)

truth:  ## record every case of TRUTH (harness/conform/truth) on real daemons, and explain the differences (root, 30 min)
	@harness/setup.sh run live
	@mkdir -p $(BUILD)/live
	+@$(BUILD_QUIETLY) all
	@for cases in $(TRUTH); do \
		$(PYTHON) -m harness.conform.live.record $$cases -o $(BUILD)/live/$$(basename $$cases) -j $$((2 * $(JOBS))) --compare || true; \
	done
	$(PYTHON) -m harness.conform.truth.status --seconds 30 --new $(foreach cases,$(TRUTH),$(BUILD)/live/$(notdir $(cases)))

conf-verdicts:  ## record how corosync responds to the corosync.conf samples, in harness/conform/conf (root)
	@harness/setup.sh run live
	$(PYTHON) -m harness.conform.conf.verdicts

wild:  ## compare real daemons and the simulator on random scenarios; WILD=options, QNETD=options (root, slow)
	@harness/setup.sh run live
	$(PYTHON) -m harness.conform.qnetd.servers --output $(BUILD)/wild $(QNETD)
	$(PYTHON) -m harness.conform.real_time --count 20 $(WILD)

# ---- installing -----------------------------------------------------------------
# GNU directory variables: make install prefix=/usr DESTDIR=/tmp/stage

PREFIX ?= /usr/local
prefix = $(PREFIX)
exec_prefix = $(prefix)
bindir = $(exec_prefix)/bin
libdir = $(exec_prefix)/lib
libexecdir = $(exec_prefix)/libexec
includedir = $(prefix)/include
datadir = $(prefix)/share
mandir = $(datadir)/man
docdir = $(datadir)/doc/votesim
bashdir = $(datadir)/bash-completion/completions
zshdir = $(datadir)/zsh/site-functions
pkgconfigdir = $(libdir)/pkgconfig
cmakedir = $(libdir)/cmake
PACKAGES = votequorum-core votesim
PACKAGING = harness/packaging
INSTALL = install -p
# Only the compiler that wrote LTO sections can link them, so they are stripped from the installed library.
OBJCOPY = objcopy
to = $(DESTDIR)$(strip $1)
TO_INSTALL = $(if $(filter release,$(CONFIG)),$(RELEASE),$(BUILD))

# With -j, it waits for other goals that build in the same directory.
build-to-install: | $(filter all library run test release,$(MAKECMDGOALS))
	+@$(BUILD_QUIETLY) BUILD=$(TO_INSTALL) STRICT= all

install: build-to-install  ## install the program, library, documentation and scenarios; prefix (or PREFIX), DESTDIR; CONFIG=release: the optimized build
	$(quiet)$(INSTALL) -D $(call program_in,$(TO_INSTALL)) $(call to, $(bindir)/votesim)
	$(if $(HAS_MACHINE),$(quiet)$(INSTALL) -D $(TO_INSTALL)/votesim-agent $(call to, $(libexecdir)/votesim/votesim-agent))
	$(quiet)$(INSTALL) -d $(call to, $(libexecdir)/votesim/campaign)
	$(quiet)$(INSTALL) -m 644 sim/search/campaign/*.py sim/search/campaign/*.html $(call to, $(libexecdir)/votesim/campaign)
	$(quiet)$(INSTALL) -D -m 644 $(TO_INSTALL)/libvotequorum_core.a $(call to, $(libdir)/libvotequorum_core.a)
	$(quiet)$(OBJCOPY) -pD -R '.gnu.lto_*' -R '.gnu.debuglto_*' $(call to, $(libdir)/libvotequorum_core.a)
	$(quiet)$(INSTALL) -D -m 644 core/votequorum.h $(call to, $(includedir)/votequorum-core/votequorum.h)
	$(quiet)$(INSTALL) -D -m 644 sim/command/man/votesim.1 $(call to, $(mandir)/man1/votesim.1)
	$(quiet)$(INSTALL) -D -m 644 sim/command/man/votesim-scenario.5 $(call to, $(mandir)/man5/votesim-scenario.5)
	$(quiet)$(INSTALL) -D -m 644 sim/command/completion/votesim.bash $(call to, $(bashdir)/votesim)
	$(quiet)$(INSTALL) -D -m 644 sim/command/completion/_votesim $(call to, $(zshdir)/_votesim)
	$(quiet)$(INSTALL) -d $(call to, $(pkgconfigdir)) $(PACKAGES:%=$(call to, $(cmakedir))/%)
	$(quiet)$(INSTALL) -d $(call to, $(datadir)/votesim) $(patsubst %,$(call to, $(datadir)/votesim)/%,$(sort $(dir $(SCENARIOS))))
	$(quiet)$(foreach s,$(SCENARIOS),$(INSTALL) -m 644 $s $(call to, $(datadir)/votesim)/$(dir $s) &&) true
	$(quiet)$(INSTALL) -m 644 reports/*.json reports/*.xsd $(call to, $(datadir)/votesim)
	$(quiet)$(INSTALL) -d $(call to, $(docdir)/ci) $(call to, $(docdir)/reports) $(call to, $(docdir)/scenarios)
	$(quiet)$(INSTALL) -m 644 reports/ci/*.yml $(call to, $(docdir)/ci)
	$(quiet)$(INSTALL) -D -m 644 -t $(call to, $(docdir)/ci/action) reports/ci/action/*
	$(quiet)$(call install_licenses,$(call to, $(docdir))/licenses)
	$(quiet)ln -sfn ../ci $(call to, $(docdir)/reports/ci)
	$(quiet)ln -sfn $(patsubst %,$(call relative,$(docdir)/scenarios,$(datadir)/votesim/scenarios)/%,$(sort $(foreach s,$(SCENARIOS),$(word 2,$(subst /, ,$s))))) \
		$(call to, $(docdir)/scenarios)
	$(quiet)$(PACKAGING)/install-pages $(call to, $(docdir)) README.md LICENSE
	$(quiet)$(INSTALL) -m 644 $(TO_INSTALL)/lib/$(SONAME) $(TO_INSTALL)/lib/libvotesim.a $(call to, $(libdir))
	$(quiet)ln -sf $(SONAME) $(call to, $(libdir)/libvotesim.so)
	$(quiet)$(INSTALL) -m 644 sim/library/votesim.h $(call to, $(includedir))
	$(quiet)$(foreach e,$(EXAMPLES),$(INSTALL) -D -m 644 harness/$e $(call to, $(docdir))/$e &&) true
	@for name in $(PACKAGES); do \
		$(FILL_IN) $(PACKAGING)/$$name.pc.in > $(call to, $(pkgconfigdir))/$$name.pc && \
		$(FILL_IN) $(PACKAGING)/$$name-config.cmake.in > $(call to, $(cmakedir))/$$name/$$name-config.cmake && \
		$(FILL_IN) $(PACKAGING)/config-version.cmake.in > $(call to, $(cmakedir))/$$name/$$name-config-version.cmake || exit; \
	done
	@# The dynamic linker finds libraries in /usr/local/lib only through its cache.
	@if [ -z "$(DESTDIR)" ] && [ "$$(id -u)" = 0 ]; then PATH=$$PATH:/sbin ldconfig || true; fi
	@echo "votesim $(FULL_VERSION) is installed in $(call to, $(prefix))"
	@$(if $(DESTDIR),,$(PACKAGING)/install-advice '$(prefix)' '$(bindir)' '$(pkgconfigdir)' '$(pythondir)' '$(PYTHON)')
SCENARIOS = $(sort $(shell find scenarios -type f ! -name '*.md'))
EXAMPLES = $(sort $(shell cd harness && find examples -type f ! -path '*/__pycache__/*' ! -path '*/.*'))
FILL_IN = sed $(if $(PORTABLE),$(RELOCATE)) $(if $(PORTABLE)$(filter-out /usr/lib% /lib%,$(libdir)),$(RPATH)) \
	-e 's|@PREFIX@|$(prefix)|; s|@LIBDIR@|$(libdir)|; s|@INCLUDEDIR@|$(includedir)|; s|@VERSION@|$(VERSION)|' \
	-e 's|@UP@|$(call relative,$(cmakedir)/votesim,$(prefix))|; s|@LIB@|$(call relative,$(prefix),$(libdir))|' \
	-e 's|@INCLUDE@|$(call relative,$(prefix),$(includedir))|g; s|@SONAME@|$(SONAME)|'
RELOCATE = -e 's|@PREFIX@|$${pcfiledir}/$(call relative,$(pkgconfigdir),$(prefix))|; s|@LIBDIR@|$${prefix}/@LIB@|; s|@INCLUDEDIR@|$${prefix}/@INCLUDE@|'
# Outside the system's directories, a test finds the libraries without LD_LIBRARY_PATH only by an rpath.
RPATH = -e '/^Libs:.* -lvotesim$$/s|$$| -Wl,-rpath,$${libdir}|'
install_licenses = CC='$(CC) $(CPPFLAGS)' $(PACKAGING)/install-licenses $1 $(if $(STATIC_YAML),libyaml)
relative = $(shell realpath -m -s --relative-to=$1 $2)

uninstall:  ## remove the installed files
	$(quiet)rm -f $(call to, $(bindir)/votesim) $(call to, $(libdir)/libvotequorum_core.a) $(PACKAGES:%=$(call to, $(pkgconfigdir))/%.pc) \
		$(addprefix $(call to, $(libdir))/,$(SONAME) libvotesim.so libvotesim.a) $(call to, $(includedir)/votesim.h) \
		$(call to, $(mandir)/man1/votesim.1) $(call to, $(mandir)/man5/votesim-scenario.5) $(call to, $(bashdir)/votesim) \
		$(call to, $(zshdir)/_votesim)
	$(quiet)rm -rf $(call to, $(libexecdir)/votesim) $(call to, $(includedir)/votequorum-core) $(PACKAGES:%=$(call to, $(cmakedir))/%) $(call to, $(datadir)/votesim) $(call to, $(docdir))

deb:  ## build Debian packages in build/deb/
	@harness/setup.sh run deb
	$(PACKAGING)/make-deb $(FULL_VERSION) $(BUILD)/deb

dist: deb  ## build what users download, with checksums, in build/dist/: an archive, a wheel, the Debian packages (root)
	@harness/setup.sh run systems wheel
	@rm -rf $(BUILD)/dist
	@PYTHON=$(PYTHON) $(PACKAGING)/make-dist $(FULL_VERSION) $(BUILD)/dist
	@cp $(BUILD)/deb/*.deb $(BUILD)/dist
	@cd $(BUILD)/dist && sha256sum * > SHA256SUMS && cat SHA256SUMS

include harness/make/companions.mk harness/make/python.mk harness/make/coverage.mk

clean:  ## remove all build output
	rm -rf build votesim votesim.partial*

help:  ## print this list
	@sed -nE 's/^([a-z-]+):.*## (.*)/make \1\t\2/p' Makefile harness/make/*.mk | expand -t 20

FORCE:
.PHONY: all library release run test test-gate test-all systems install uninstall deb dist lint manual report-template test-report report-screenshots coverage fuzz fuzz-corpus bench compare mutants mutants-real-core sensitivity conform conform-live truth conf-verdicts wild clean help \
	build-to-install unit-tests test-programs bench-programs fuzz-programs FORCE
.SECONDARY:

-include $(patsubst %.o,%.d,$(call objects,$(SOURCES) $(AGENT)) $(PRELOAD_OBJECTS) $(JOURNAL_OBJECTS) $(TURNS_OBJECTS))
