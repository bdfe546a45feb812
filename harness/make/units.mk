# Compilation units: the files of a directory are compiled in groups (units.awk). UNIT_FILES=1 compiles each file alone.

# More files save little, and an edit recompiles its whole unit.
UNIT_FILES = 12
# These have flags or prerequisites of their own. Users link single files of the core, and the agent one of sim/cib.
# test_house.py looks for the users of signals in each object.
ALONE = $(CORE) $(UNSANITIZED) $(KNOW_RULES) $(EMBED_PROGRAMS) $(JOURNAL) sim/base/process_signals.c sim/cib/xml.c sim/cib/fence_devices.c
IN_UNITS = $(filter-out $(ALONE),$(sort $(PRODUCT) $(AGENT) $(TESTS) $(PRELOAD) $(TURNS) $(call sources_in,$(COMPANION_CODE))))
STAMP_units := $(UNIT_FILES) $(HOT) $(IN_UNITS)
# mawk takes a third of the time of gawk.
AWK = $(shell command -v mawk || echo awk)

$(BUILD)/units.mk: harness/make/units.awk $(IN_UNITS) $(ALL_HEADERS) $(BUILD)/units
	@mkdir -p $(addprefix $(BUILD)/,$(sort $(dir $(IN_UNITS))))
	@LC_ALL=C $(AWK) -f $< -v build=$(BUILD) -v most=$(UNIT_FILES) -v hot='$(HOT_SOURCES)' $(IN_UNITS) > $@.$$$$ && mv $@.$$$$ $@
ifneq ($(filter-out clean help manual release install% uninstall% python-%,$(or $(MAKECMDGOALS),all)),)
include $(BUILD)/units.mk
endif

# The objects of some sources; $2 is a subdirectory of $(BUILD).
objects = $(sort $(foreach source,$1,$(BUILD)/$2$(or $(UNIT_$(source)),$(source:.c=)).o))
units_of = $(sort $(foreach source,$1,$(UNIT_$(source))))
# A local variable may have the name of another file's static one. test_build.py checks each file alone, with -Wshadow.
IN_A_UNIT = -Wno-shadow -fmacro-prefix-map=./=

$(patsubst %,$(BUILD)/%.o,$(call units_of,$(SOURCES) $(AGENT))): $(BUILD)/%.o: $(BUILD)/%.c $(BUILD)/flags
	$(call say,CC)$(COMPILE) $(IN_A_UNIT) $(into_object)
$(patsubst %,$(BUILD)/pic/%.o,$(call units_of,$(filter-out $(SOURCES) $(AGENT),$(IN_UNITS)) $(PRELOAD) $(TURNS))): $(BUILD)/pic/%.o: $(BUILD)/%.c $(BUILD)/flags
	@mkdir -p $(@D)
	$(call say,CC)$(COMPILE_PIC) $(IN_A_UNIT) $(into_object)
