# libvotesim-services and libvotesim-time. They are shared only: they must take precedence over the libraries of the code under test.

COMPANIONS = services $(if $(filter TIME,$(LACKING)),,time)
companion_files = $(foreach name,$(COMPANIONS),$1/libvotesim-$(name).so $1/libvotesim-$(name).so.0)
COMPANION_OBJECTS = $(call objects,$(call sources_in,$(COMPANION_CODE)),pic/)

library: $(call companion_files,$(BUILD)/lib)
$(COMPANION_OBJECTS): PIC_FLAGS = -std=c23 -g $(WARNINGS) $(HARDEN) -fexceptions $(USER_CFLAGS) $(CPPFLAGS)
$(BUILD)/lib/libvotesim-services.so.0: $(filter $(BUILD)/pic/sim/library/services/%,$(COMPANION_OBJECTS))
$(BUILD)/lib/libvotesim-time.so.0: $(filter $(BUILD)/pic/sim/library/time/%,$(COMPANION_OBJECTS)) sim/library/time/versions.map
$(BUILD)/lib/libvotesim-%.so.0: $(BUILD)/lib/$(SONAME)
	$(call say,LINK)$(CC) $(LDFLAGS) -shared -Wl,-soname,$(@F),-z,now,-rpath,'$$ORIGIN' -o $(partial) \
		$(patsubst %,-Wl$(comma)--version-script=%,$(filter %.map,$^)) $(filter %.o,$^) $< -lpthread -ldl $(finish)
$(BUILD)/lib/libvotesim-%.so: $(BUILD)/lib/libvotesim-%.so.0
	@ln -sf $(<F) $@

install: install-companions
install-companions: build-to-install
	$(quiet)$(INSTALL) -d $(call to, $(pkgconfigdir))
	$(quiet)for name in $(COMPANIONS:%=votesim-%); do \
		$(INSTALL) -D -m 644 $(TO_INSTALL)/lib/lib$$name.so.0 $(call to, $(libdir))/lib$$name.so.0 && \
		ln -sf lib$$name.so.0 $(call to, $(libdir))/lib$$name.so && \
		$(FILL_IN) $(PACKAGING)/$$name.pc.in > $(call to, $(pkgconfigdir))/$$name.pc || exit; \
	done

uninstall: uninstall-companions
uninstall-companions:
	$(quiet)rm -f $(call companion_files,$(call to, $(libdir))) $(COMPANIONS:%=$(call to, $(pkgconfigdir))/votesim-%.pc)

.PHONY: install-companions uninstall-companions
-include $(COMPANION_OBJECTS:.o=.d)
