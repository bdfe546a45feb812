# votesim. `make run` and `make test` work by themselves from a fresh clone on
# Debian 12 and 13; `make help` lists every target.
#
# Each configuration has a build directory of its own, so that many live side by
# side: make BUILD=build/debug OPT=-O0 DEBUG=-g build/debug/votesim

MAKEFLAGS += --no-builtin-rules
CC = gcc
AR = ar
PYTHON = /usr/bin/python3
BUILD = build
JOBS := $(shell nproc)

# Searches spend their time in these directories.
HOT = core sim/world sim/judge sim/stage
ifeq ($(CONFIG),release)
# What is installed, packaged and measured: optimised as a whole.
OPT = -O2
HOT_OPT = $(if $(LTO),-O3,$(OPT))
DEBUG = -g
LTO := $(if $(filter gcc-O2,$(CC)$(OPT)),-flto=auto)
INLINE = -DXXH_INLINE_ALL
else
# The plain build compiles fast. OPT= on the command line sets the level of every file.
HOT += sim/base sim/record/explain sim/search/explore sim/search/swarm
COLD_OPT = -Og
OPT = $(COLD_OPT)
HOT_OPT = -O2
DEBUG = -g1
# A later compiler may warn of more than those that votesim is tested with (Debian 12 and 13): that stops nobody's build.
STRICT := $(if $(filter 12 14,$(shell $(CC) -dumpversion 2>/dev/null | cut -d. -f1)),-Werror)
endif
TEST_OPT = -O0
comma = ,
ON_X86_64 := $(filter x86_64%,$(shell $(CC) -dumpmachine 2>/dev/null))
# gcc clears structures of some hundred bytes by an instruction that takes longer than the stores themselves.
CLEAR = $(if $(and $(ON_X86_64),$(filter gcc,$(CC))),-mmemset-strategy=vector_loop:256:noalign$(comma)libcall:-1:noalign)
CFLAGS = $(DEBUG) -Wall -Wextra -Wconversion -Wshadow $(STRICT)
LDFLAGS =
CPPFLAGS =
LDLIBS = -lyaml
# A CIB is read where the compiler finds libxml2, which is not linked: votesim loads it when there is a CIB.
XML_FLAGS := $(shell $(CC) -I/usr/include/libxml2 -include libxml/xmlreader.h -E -x c /dev/null >/dev/null 2>&1 && \
	echo -DWITH_LIBXML2 -isystem /usr/include/libxml2)
FUZZ_SECONDS = 60
BASE = HEAD
TRUTH = $(wildcard harness/truth/*.jsonl)
# make V=1 shows the commands.
say = $(if $(V),,@echo '  $1	$@'; )
quiet = $(if $(V),,@)

COMPILE = $(CC) -std=c17 -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 $(OPT) $(LTO) $(CLEAR) $(INLINE) $(CFLAGS) -I. $(XML_FLAGS) $(CPPFLAGS)
LINK = $(CC) $(OPT) $(LTO) $(CLEAR) $(CFLAGS) $(LDFLAGS)
PROGRAM = $(if $(filter build,$(BUILD)),votesim,$(BUILD)/votesim)
RELEASE = $(BUILD)/release
# Builds targets on all processors, unless the caller has said how many, with one line of progress.
PARALLEL = --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(JOBS))
BUILD_QUIETLY = $(if $(V),,harness/make/progress.sh) $(MAKE) $(PARALLEL)

# ---- what is there ------------------------------------------------------------
# NAME_test.c is a cmocka program, serve_NAME.c one that tests talk to, tool_NAME.c
# one that tests in Python call, fuzz_NAME.c a libFuzzer one, bench_NAME.c a program
# that measures, fake_NAME.c support for tests; the rest is the library. Stand-ins
# for agents are a program of their own, which needs libc only.

AGENT   := $(sort $(wildcard sim/programs/agent/*.c))
SOURCES := $(filter-out $(AGENT),$(sort $(shell find core sim -name '*.c')))
TESTS   := $(filter %_test.c,$(SOURCES))
SERVERS := $(foreach s,$(SOURCES),$(if $(filter serve_%,$(notdir $s)),$s))
FUZZERS := $(foreach s,$(SOURCES),$(if $(filter fuzz_%,$(notdir $s)),$s))
BENCHES := $(foreach s,$(SOURCES),$(if $(filter bench_%,$(notdir $s)),$s))
FAKES   := $(foreach s,$(SOURCES),$(if $(filter fake_%,$(notdir $s)),$s))
TOOLS   := $(foreach s,$(SOURCES),$(if $(filter tool_%,$(notdir $s)),$s))
PRELOAD := $(filter sim/machine/preload/%,$(SOURCES))
TURNS   := $(filter-out %/static_loader.c,$(filter sim/machine/syscalls/%,$(SOURCES)))
LIBRARY := $(filter-out $(TESTS) $(SERVERS) $(TOOLS) $(FUZZERS) $(BENCHES) $(FAKES) $(filter-out %/preloadable.c,$(PRELOAD)) \
	$(filter-out %/static_program.c %/libc_free_text.c,$(TURNS)) %/static_loader.c sim/programs/corosync/daemon_client.c sim/command/main.c,$(SOURCES))
CORE    := $(filter core/%,$(LIBRARY))
SIM     := $(filter sim/%,$(LIBRARY))

objects = $(patsubst %.c,$(BUILD)/%.o,$1)
TEST_PROGRAMS  = $(patsubst %.c,$(BUILD)/%,$(TESTS)) $(SERVER_PROGRAMS)
SERVER_PROGRAMS = $(patsubst %.c,$(BUILD)/%,$(notdir $(SERVERS)))
FUZZ_PROGRAMS  = $(patsubst %.c,$(BUILD)/%,$(FUZZERS))
TOOL_PROGRAMS  = $(patsubst %.c,$(BUILD)/%,$(TOOLS))
BENCH_PROGRAMS = $(patsubst %.c,$(BUILD)/%,$(notdir $(BENCHES)))
LIBRARIES = $(BUILD)/libvotesim.a $(BUILD)/libvotequorum_core.a

# ---- building -----------------------------------------------------------------

all: $(PROGRAM) $(BUILD)/votesim-agent $(BUILD)/include/votequorum-core/votequorum.h  ## build ./votesim

# Programs include the header by the same name here and where it is installed.
$(BUILD)/include/votequorum-core/votequorum.h: core/votequorum.h
	@$(INSTALL) -D -m 644 $< $@

$(PROGRAM): $(BUILD)/sim/command/main.o $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $@ $^ $(LDLIBS)

$(BUILD)/votesim-agent: $(call objects,$(AGENT))
	$(call say,LINK)$(LINK) -o $@ $^

$(BUILD)/libvotequorum_core.a: $(call objects,$(CORE))
$(BUILD)/libvotesim.a: $(call objects,$(SIM))
$(BUILD)/libfakes.a: $(call objects,$(FAKES))
$(BUILD)/%.a: $(BUILD)/members
	@rm -f $@
	$(call say,AR)$(if $(LTO),gcc-ar,$(AR)) rcs $@ $(filter %.o,$^)

$(BUILD)/%.o: %.c $(BUILD)/flags
	@mkdir -p $(@D)
	$(call say,CC)$(COMPILE) -MMD -MP -c -o $@ $<

$(call objects,$(filter $(HOT:%=%/%),$(LIBRARY))): private OPT := $(HOT_OPT)
$(call objects,$(TESTS) $(FAKES) $(TOOLS)): private OPT = $(TEST_OPT)
# Other people's programs link the core's library, with any compiler: it has object code beside what LTO reads.
$(call objects,$(CORE)): private override CPPFLAGS += $(if $(LTO),-ffat-lto-objects)

# A checkpoint is valid only for the same simulation rules: a digest of every source that can change a run.
NOT_RULES = cib command programs/agent record report search/outage search/shrink search/survey search/swarm writing
RULES := $(filter-out $(NOT_RULES:%=sim/%/%),$(LIBRARY) $(sort $(shell find core sim -name '*.h')))
$(BUILD)/rules.h: $(RULES) $(BUILD)/members
	@echo "#define RULES_DIGEST \"$$(cat $(RULES) | sha256sum | cut -c1-32)\"" > $@
KNOW_RULES = $(BUILD)/sim/search/explore/version.o $(BUILD)/sim/stage/recorded_run.o
$(KNOW_RULES): $(BUILD)/rules.h
$(KNOW_RULES): private override CPPFLAGS += -include $(BUILD)/rules.h

# They have the templates of HTML pages in them.
$(BUILD)/sim/report/formats/html.o: reports/html/dist/report.html
$(BUILD)/sim/report/coverage/coverage_files.o: reports/coverage/coverage.html
$(BUILD)/sim/report/services/services_html.o: reports/services.html
$(BUILD)/sim/report/document/document_html.o: reports/document.html

# What is loaded before the programs on virtual nodes lies in votesim. No sanitizer of votesim's goes there.
# The C library's headers would define some of the functions that it replaces, but for __NO_INLINE__.
PRELOAD_OBJECTS = $(patsubst %.c,$(BUILD)/pic/%.o,$(PRELOAD))
$(PRELOAD_OBJECTS): PIC_FLAGS = -std=c17 -fexceptions -D__NO_INLINE__
$(BUILD)/pic/%.o: %.c $(BUILD)/flags
	@mkdir -p $(@D)
	$(call say,CC)$(CC) $(PIC_FLAGS) -D_GNU_SOURCE -O2 -fPIC -fvisibility=hidden -Wall -Wextra -Wshadow $(STRICT) -I. -MMD -MP -c -o $@ $<
$(BUILD)/preload.so: $(PRELOAD_OBJECTS) $(BUILD)/members
	$(call say,LINK)$(CC) -shared -Wl,-z,now -o $@ $(PRELOAD_OBJECTS) -lpthread -ldl
$(BUILD)/sim/machine/preload_engine.o: $(BUILD)/preload.so
$(BUILD)/sim/machine/preload_engine.o: private override CPPFLAGS += -DSTORY_LIBRARY_FILE='"$(BUILD)/preload.so"'

# It catches system calls, so it calls no C library. On other processors than x86-64 there is none.
TURNS_OBJECTS = $(if $(ON_X86_64),$(patsubst %.c,$(BUILD)/pic/%.o,$(TURNS)))
TURNS_LDFLAGS = -nostdlib -shared -Wl,-z,initfirst,-z,now,-z,noexecstack
$(BUILD)/pic/sim/machine/syscalls/%.o: PIC_FLAGS = -std=gnu17 -ffreestanding -fno-stack-protector \
	$(if $(findstring clang,$(CC)),,-fno-tree-loop-distribute-patterns)
$(BUILD)/turns.so: $(TURNS_OBJECTS) $(BUILD)/members
	$(call say,LINK)$(if $(ON_X86_64),$(CC) $(TURNS_LDFLAGS) -o $@ $(TURNS_OBJECTS),: > $@)
$(BUILD)/turns-host: sim/machine/syscalls/static_loader.c $(BUILD)/flags
	$(call say,LINK)$(CC) -O2 -Wall -Wextra $(STRICT) -o $@ $<
$(BUILD)/sim/machine/turns.o: $(BUILD)/turns.so $(BUILD)/turns-host
$(BUILD)/sim/machine/turns.o: private override CPPFLAGS += -DTURNS_LIBRARY_FILE='"$(BUILD)/turns.so"' \
	-DTURNS_HOST_FILE='"$(BUILD)/turns-host"'

# A client beside each real corosync: a program as any other.
$(BUILD)/daemon-client: sim/programs/corosync/daemon_client.c core/votequorum.h $(BUILD)/flags
	$(call say,LINK)$(CC) -std=gnu17 -O2 -Wall -Wextra -Wshadow $(STRICT) -I. -o $@ $< -lpthread -ldl
$(BUILD)/sim/programs/corosync/daemons.o: $(BUILD)/daemon-client
$(BUILD)/sim/programs/corosync/daemons.o: private override CPPFLAGS += -DDAEMON_CLIENT_FILE='"$(BUILD)/daemon-client"'

# Plays a scripted time for programs on virtual nodes: for harness/tests/programs/test_backend.py.
$(BUILD)/ground: harness/backend/driver.c $(LIBRARIES)
	$(call say,LINK)$(COMPILE) $(LDFLAGS) -o $@ $^ $(LDLIBS)

# A core test links the core alone: nothing in core/ may need the simulator.
$(BUILD)/core/%_test: $(BUILD)/core/%_test.o $(BUILD)/libfakes.a $(BUILD)/libvotequorum_core.a
	$(call say,LINK)$(LINK) -o $@ $^ -lcmocka
$(BUILD)/sim/%_test: $(BUILD)/sim/%_test.o $(BUILD)/libfakes.a $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $@ $^ -lcmocka $(LDLIBS)
# valgrind takes what libxml2's libraries keep for a leak, unless they are there from the start.
$(BUILD)/sim/cib/%_test: private LDLIBS += $(if $(XML_FLAGS),-Wl$(comma)--no-as-needed -lxml2)

$(SERVER_PROGRAMS): $(BUILD)/%: $(BUILD)/sim/programs/corosync/%.o $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $@ $^ $(LDLIBS)

$(foreach bench,$(BENCHES:.c=),$(eval $(BUILD)/$(notdir $(bench)): $(BUILD)/$(bench).o))
$(BENCH_PROGRAMS): $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $@ $(filter %.o,$^) $(LIBRARIES) $(LDLIBS)

$(TOOL_PROGRAMS): $(BUILD)/%: $(BUILD)/%.o $(BUILD)/libfakes.a $(LIBRARIES)
	$(call say,LINK)$(LINK) -o $@ $^ $(LDLIBS)

$(FUZZ_PROGRAMS): $(BUILD)/%: $(BUILD)/%.o $(BUILD)/libfakes.a $(LIBRARIES)
	$(call say,LINK)$(LINK) -fsanitize=fuzzer -o $@ $^ $(LDLIBS)

# Changed flags rebuild objects, files that came or went rebuild the libraries. libqb's header decides what is compiled, too.
# The comparison is made while this file is read, so that `make -n` and `make -q` know what is up to date.
STAMP_flags := $(strip $(filter-out -Werror,$(COMPILE)) $(HOT_OPT) $(HOT) $(TEST_OPT) $(LDFLAGS) $(wildcard /usr/include/qb/qbipcs.h))
STAMP_members := $(strip $(LIBRARY) $(FAKES) $(PRELOAD) $(TURNS))
ifneq ($(STAMP_flags),$(shell cat $(BUILD)/flags 2>/dev/null))
$(BUILD)/flags: FORCE
endif
ifneq ($(STAMP_members),$(shell cat $(BUILD)/members 2>/dev/null))
$(BUILD)/members: FORCE
endif
$(BUILD)/flags $(BUILD)/members:
	@mkdir -p $(@D)
	@printf '%s\n' '$(subst ','\'',$(STAMP_$(@F)))' > $@

unit-tests: $(TEST_PROGRAMS)
test-programs: all unit-tests $(TOOL_PROGRAMS) $(BUILD)/ground
bench-programs: $(BENCH_PROGRAMS)
fuzz-programs: $(FUZZ_PROGRAMS)

MAKE_RELEASE = BUILD=$(RELEASE) CONFIG=release
release:  ## the fully optimised build that is installed and packaged: build/release/votesim
	+@$(BUILD_QUIETLY) $(MAKE_RELEASE) all

include harness/make/builds.mk

# ---- what people call ---------------------------------------------------------

run:  ## install what is missing, build, run the whole scenario library
	@harness/setup.sh run
	+@$(BUILD_QUIETLY) all
	@echo "Running the scenario library..."
	@./votesim run -q -j $(JOBS) scenarios/
	@echo "votesim works. What next? Failures of your own cluster:  ./votesim explore corosync.conf"
	@echo "                          First scenarios for it:        ./votesim new corosync.conf"
	@echo "                          How to write more:             reports/manual/guide.md"

# The tiers of harness/README.md. The durations of each run are left in build/durations/.
PYTEST = VOTESIM_BUILT=1 $(PYTHON) -m pytest --dist loadgroup --durations-file=$(BUILD)/durations/$@.tsv harness/tests

test:  ## install what is missing, run the tests that need nothing but votesim
	@harness/setup.sh run test
	+@$(BUILD_QUIETLY) test-programs
	@$(PYTEST) -n $(JOBS) -m "not needs"

test-gate:  ## what CI adds to `make test`: sanitizers; programs, Pacemaker and --real in virtual time (root)
	@harness/setup.sh run test test-gate
	+@$(BUILD_QUIETLY) $(GATE_BUILDS)
	@$(PYTEST) -n $(JOBS) -m "needs and not full" --fail-on-skip

# One worker more than there are processors: it waits for daemons in real time.
test-all:  ## every test: also valgrind, other machines, browsers, packages, Debian 13, real time (root)
	@harness/setup.sh run test test-gate test-all
	@harness/make/npm.sh
	+@$(BUILD_QUIETLY) $(ALL_BUILDS)
	@$(PYTEST) -n $$(($(JOBS) + 1)) --fail-on-skip

systems:  ## all that people run, and the sample jobs, on a fresh Debian 12 and 13 in folders; SYSTEMS=parts (root, long)
	@harness/setup.sh systems
	$(PYTHON) -m harness.systems $(SYSTEMS)

lint:  ## check new files: flake8, mypy, clang-tidy, clang-format
	@harness/setup.sh lint
	@$(PYTHON) -m harness.lint

check-format:  ## is every C file as .clang-format would have it?
	@harness/setup.sh format
	clang-format --dry-run --Werror $(SOURCES) $(AGENT) $(sort $(shell find core sim -name '*.h') $(wildcard harness/live/*.[ch]))

REPORT = reports/html
report-template:  ## build the template of the HTML report anew, with npm
	@harness/setup.sh npm
	@harness/make/npm.sh $(REPORT)
	cd $(REPORT) && npm run --silent check && npm run --silent build

test-report:  ## the HTML report in a browser
	@harness/setup.sh run test report
	+@$(BUILD_QUIETLY) all
	@harness/make/npm.sh $(REPORT)
	$(PYTHON) -m pytest -q harness/tests/reports/test_html.py

report-screenshots:  ## the HTML report's screenshots anew: look at each before it is committed
	@harness/setup.sh run test screenshots
	@harness/make/npm.sh $(REPORT)
	+@$(BUILD_QUIETLY) all
	VOTESIM_SCREENSHOTS=renew $(PYTHON) -m pytest -q harness/tests/reports/test_html.py -k in_a_browser
	pngquant --force --ext .png --nofs 48 $(REPORT)/screenshots/*.png

coverage:  ## lines and branches, and what the scenarios cover: build/coverage/
	@harness/setup.sh run test coverage
	$(PYTHON) -m harness.coverage

fuzz:  ## every fuzzer for FUZZ_SECONDS
	@harness/setup.sh run test clang
	$(PYTHON) -m harness.fuzz --seconds $(FUZZ_SECONDS)

fuzz-corpus:  ## the same, then harness/corpus made anew from what they reach
	@harness/setup.sh run test clang
	$(PYTHON) -m harness.fuzz --seconds $(FUZZ_SECONDS) --corpus

bench:  ## medians of what is worth measuring, explore beside SPIN; BENCH=parts
	@harness/setup.sh run bench report
	@harness/make/npm.sh $(REPORT)
	+@$(BUILD_QUIETLY) build-bench
	$(PYTHON) -m harness.bench $(BENCH)

compare:  ## what a change changes: the working tree beside BASE=REV; COMPARE=parts (long)
	@harness/setup.sh run test
	$(PYTHON) -m harness.compare.revisions $(BASE) $(COMPARE)

mutants:  ## broken cores: who catches which
	@harness/setup.sh run test
	+@$(BUILD_QUIETLY) all
	$(PYTHON) -m harness.mutants

mutants-all:  ## cores broken in every place that a rule finds: who catches which (long)
	@harness/setup.sh run test clang libclang
	+@$(BUILD_QUIETLY) test-programs
	$(PYTHON) -m harness.systematic --rules --write

conform:  ## the scenario library on real daemons in virtual time, compared with the simulator; CONFORM=options
	@harness/setup.sh run corosync
	$(PYTHON) -m harness.conform.virtual_time $(CONFORM)

conform-live:  ## the same in real time, which has the last word (root, long)
	@harness/setup.sh run live
	$(PYTHON) -m harness.conform.real_time $(CONFORM)

truth:  ## record every case of TRUTH (harness/truth) on real daemons, and say what differs and why (root, 30 min)
	@harness/setup.sh run live
	@mkdir -p $(BUILD)/live
	+@$(BUILD_QUIETLY) all
	@for cases in $(TRUTH); do \
		$(PYTHON) -m harness.live.record $$cases -o $(BUILD)/live/$$(basename $$cases) -j $$((2 * $(JOBS))) --compare || true; \
	done
	$(PYTHON) -m harness.truth.status --seconds 30 --new $(foreach cases,$(TRUTH),$(BUILD)/live/$(notdir $(cases)))

conf-verdicts:  ## what corosync says to a thousand corosync.conf, kept in harness/conf (root)
	@harness/setup.sh run live
	$(PYTHON) -m harness.conf.verdicts

wild:  ## scenarios that nobody wrote, on real daemons and in the simulator; WILD=options, QNETD=options (root, long)
	@harness/setup.sh run live
	$(PYTHON) -m harness.wild.servers --output $(BUILD)/wild $(QNETD)
	$(PYTHON) -m harness.wild --output $(BUILD)/wild $(WILD)

# ---- installing -----------------------------------------------------------------
# GNU's names: make install prefix=/usr DESTDIR=/tmp/stage

prefix = /usr/local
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
cmakedir = $(libdir)/cmake/votequorum-core
VERSION = $(shell sed -n 's/^\#define VERSION "\(.*\)"/\1/p' sim/command/main.c)
PACKAGING = harness/packaging
INSTALL = install -p
# Only the compiler that wrote LTO sections can link them, so the installed library goes without.
OBJCOPY = objcopy
to = $(DESTDIR)$(strip $1)

install: release  ## install program, library, pages, scenarios; prefix, DESTDIR
	$(quiet)$(INSTALL) -D $(RELEASE)/votesim $(call to, $(bindir)/votesim)
	$(quiet)$(INSTALL) -D $(RELEASE)/votesim-agent $(call to, $(libexecdir)/votesim/votesim-agent)
	$(quiet)$(INSTALL) -d $(call to, $(libexecdir)/votesim/campaign)
	$(quiet)$(INSTALL) -m 644 sim/search/campaign/*.py sim/search/campaign/*.html $(call to, $(libexecdir)/votesim/campaign)
	$(quiet)$(INSTALL) -D -m 644 $(RELEASE)/libvotequorum_core.a $(call to, $(libdir)/libvotequorum_core.a)
	$(quiet)$(OBJCOPY) -pD -R '.gnu.lto_*' -R '.gnu.debuglto_*' $(call to, $(libdir)/libvotequorum_core.a)
	$(quiet)$(INSTALL) -D -m 644 core/votequorum.h $(call to, $(includedir)/votequorum-core/votequorum.h)
	$(quiet)$(INSTALL) -d $(call to, $(includedir)/votequorum-core/core)
	$(quiet)ln -sfn ../votequorum.h $(call to, $(includedir)/votequorum-core/core/votequorum.h)
	$(quiet)$(INSTALL) -D -m 644 sim/command/man/votesim.1 $(call to, $(mandir)/man1/votesim.1)
	$(quiet)$(INSTALL) -D -m 644 sim/command/man/votesim-scenario.5 $(call to, $(mandir)/man5/votesim-scenario.5)
	$(quiet)$(INSTALL) -D -m 644 sim/command/completion/votesim.bash $(call to, $(bashdir)/votesim)
	$(quiet)$(INSTALL) -D -m 644 sim/command/completion/_votesim $(call to, $(zshdir)/_votesim)
	$(quiet)$(INSTALL) -d $(call to, $(pkgconfigdir)) $(call to, $(cmakedir))
	$(quiet)$(INSTALL) -d $(call to, $(datadir)/votesim) $(patsubst %,$(call to, $(datadir)/votesim)/%,$(sort $(dir $(SCENARIOS))))
	$(quiet)$(foreach s,$(SCENARIOS),$(INSTALL) -m 644 $s $(call to, $(datadir)/votesim)/$(dir $s) &&) true
	$(quiet)$(INSTALL) -m 644 reports/*.json reports/*.xsd $(call to, $(datadir)/votesim)
	$(quiet)$(INSTALL) -d $(call to, $(docdir)/ci) $(call to, $(docdir)/reports) $(call to, $(docdir)/scenarios)
	$(quiet)$(INSTALL) -m 644 reports/ci/* $(call to, $(docdir)/ci)
	$(quiet)ln -sfn ../ci $(call to, $(docdir)/reports/ci)
	$(quiet)ln -sfn $(patsubst %,$(call relative,$(docdir)/scenarios,$(datadir)/votesim/scenarios)/%,$(sort $(foreach s,$(SCENARIOS),$(word 2,$(subst /, ,$s))))) \
		$(call to, $(docdir)/scenarios)
	$(quiet)$(PACKAGING)/install-pages $(call to, $(docdir)) README.md LICENSE
	@sed -e 's|@PREFIX@|$(prefix)|; s|@LIBDIR@|$(libdir)|; s|@INCLUDEDIR@|$(includedir)|; s|@VERSION@|$(VERSION)|' \
		$(PACKAGING)/votequorum-core.pc.in > $(call to, $(pkgconfigdir)/votequorum-core.pc)
	@sed -e 's|@UP@|$(call relative,$(cmakedir),$(prefix))|; s|@LIB@|$(call relative,$(prefix),$(libdir))|' \
		-e 's|@INCLUDE@|$(call relative,$(prefix),$(includedir))|g' \
		$(PACKAGING)/votequorum-core-config.cmake.in > $(call to, $(cmakedir)/votequorum-core-config.cmake)
	@sed -e 's|@VERSION@|$(VERSION)|' $(PACKAGING)/votequorum-core-config-version.cmake.in \
		> $(call to, $(cmakedir)/votequorum-core-config-version.cmake)
	@echo "votesim $(VERSION) is installed in $(call to, $(prefix))"
SCENARIOS = $(sort $(shell find scenarios -type f ! -name '*.md'))
relative = $(shell realpath -m -s --relative-to=$1 $2)

uninstall:  ## remove what `make install` put there
	$(quiet)rm -f $(call to, $(bindir)/votesim) $(call to, $(libdir)/libvotequorum_core.a) $(call to, $(pkgconfigdir)/votequorum-core.pc) \
		$(call to, $(mandir)/man1/votesim.1) $(call to, $(mandir)/man5/votesim-scenario.5) $(call to, $(bashdir)/votesim) \
		$(call to, $(zshdir)/_votesim)
	$(quiet)rm -rf $(call to, $(libexecdir)/votesim) $(call to, $(includedir)/votequorum-core) $(call to, $(cmakedir)) $(call to, $(datadir)/votesim) $(call to, $(docdir))

deb:  ## Debian packages in build/deb/
	@harness/setup.sh run deb
	$(PACKAGING)/make-deb $(VERSION) $(BUILD)/deb

clean:  ## remove what was built
	rm -rf build votesim

help:  ## this list
	@sed -nE 's/^([a-z-]+):.*## (.*)/make \1\t\2/p' Makefile | expand -t 20

FORCE:
.PHONY: all release run test test-gate test-all systems install uninstall deb lint check-format report-template test-report report-screenshots coverage fuzz fuzz-corpus bench compare mutants mutants-all conform conform-live truth conf-verdicts wild clean help \
	unit-tests test-programs bench-programs fuzz-programs FORCE
.SECONDARY:

-include $(patsubst %.c,$(BUILD)/%.d,$(SOURCES) $(AGENT)) $(patsubst %.o,%.d,$(PRELOAD_OBJECTS) $(TURNS_OBJECTS))
