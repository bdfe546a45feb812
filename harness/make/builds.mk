# The other configurations that tests run. Each is built in its own directory, before pytest starts.
# A test names the one that it runs with `@pytest.mark.builds("build-NAME")`.

CROSS_BUILDS = build-i386 build-s390x build-arm64
GATE_BUILDS = test-programs build-sanitized
ALL_BUILDS = $(GATE_BUILDS) build-release build-clang $(CROSS_BUILDS)

MAKE_OTHER = $(MAKE) --no-print-directory
# Warnings matter only in the builds that users get; other compilers and options give different ones.
NO_WARNINGS = -g1 -w

# The disabled checks take a third of the compile time. AddressSanitizer finds the same errors, except misalignment,
# which build-s390x checks.
SANITIZE = -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize=alignment,null,object-size -fno-sanitize-recover=all
MAKE_SANITIZED = $(MAKE_OTHER) BUILD=$(BUILD)/fuzz CC=clang-22 WARM_OPT=-O0 HOT_OPT=-O1 DEBUG='-g1 $(SANITIZE)'
build-sanitized:
	+@$(MAKE_SANITIZED) $(BUILD)/fuzz/votesim unit-tests fuzz-programs
build-fuzzers:
	+@$(MAKE_SANITIZED) fuzz-programs

build-release:
	+@$(MAKE_OTHER) $(MAKE_RELEASE) STRICT=$(STRICT) all
build-bench:
	+@$(MAKE_OTHER) $(MAKE_RELEASE) all bench-programs

# Only its traces are compared, so only the code that makes them is optimized. build-sanitized compiles virtual nodes with clang.
TRACE_CODE = core $(addprefix sim/,base command conf judge report scenario stage world)
build-clang:
	+@$(MAKE_OTHER) BUILD=$(BUILD)/clang CC=clang-22 MACHINE=0 HOT='$(TRACE_CODE)' HOT_OPT=-O3 WARM_OPT=-O0 \
		CFLAGS='$(NO_WARNINGS)' $(BUILD)/clang/votesim

# i386: 32-bit size_t, different padding, no optimisation. s390x: big-endian; a misaligned access traps;
# without virtual nodes. arm64: optimized as users build it. Debian's cross compilers are too old, and give only their libraries.
i386_FLAGS = CC='clang-22 --target=i686-linux-gnu' OPT='-O0 -funsigned-char'
s390x_FLAGS = CC='clang-22 --target=s390x-linux-gnu' OPT='-O1 -fsanitize=alignment -fsanitize-trap=alignment' MACHINE=0
arm64_FLAGS = CC='clang-22 --target=aarch64-linux-gnu'
# A static link warns about each glibc function that loads libraries, so standard error is shown only after a failure.
$(CROSS_BUILDS): build-%: $(BUILD)/apt/%/libyaml.a
	+@$(MAKE_OTHER) BUILD=$(BUILD)/$* $($*_FLAGS) CFLAGS='$(NO_WARNINGS)' CPPFLAGS=-I$(<D)/usr/include LDFLAGS=-static LDLIBS=$< \
		$(BUILD)/$*/votesim 2>$(BUILD)/$*.log || { cat $(BUILD)/$*.log >&2; false; }
$(BUILD)/apt/%/libyaml.a:
	$(call say,GET)$(PYTHON) -m harness.make.foreign $* $(@D)

# All of votesim as a shared library: a mutant is a small program that overrides some of its functions.
test-programs: $(BUILD)/prelinked.so
$(BUILD)/prelinked.so: $(BUILD)/sim/command/main.o $(LIBRARIES)
	$(call say,LINK)$(LINK) -shared -o $(partial) $^ $(LDLIBS) $(finish)

# Checks that the code compiles on a host without libxml2's headers. gcovr cannot merge two compilations of a file.
test-programs: $(BUILD)/without-libxml2.o
$(BUILD)/without-libxml2.o: private XML_FLAGS =
$(BUILD)/without-libxml2.o: sim/cib/xml.c $(BUILD)/sim/cib/xml.o
	$(call say,CC)$(filter-out --coverage,$(COMPILE)) -c -o $(partial) $< $(finish)

# What MACHINE=0 builds, from the objects that are already there. Without archives, every symbol must be defined.
test-programs: $(BUILD)/votesim-without-machine
$(BUILD)/votesim-without-machine: $(BUILD)/sim/command/main.o $(call objects,$(filter-out $(API),$(WITHOUT_MACHINE))) $(BUILD)/members
	$(call say,LINK)$(LINK) -o $(partial) $(filter %.o,$^) $(LDLIBS) $(finish)

.PHONY: build-sanitized build-fuzzers build-release build-bench build-clang $(CROSS_BUILDS)
