# The Python package, harness/votesim. It is copied with the metadata that makes pytest load its plugin.

# The directory below $(prefix) that $(PYTHON) searches. With a prefix that it does not know, users set PYTHONPATH.
SITE_DIRECTORY = import site, sys; \
	print(next(path for path in [*site.getsitepackages(), site.getusersitepackages()] if path.startswith(sys.argv[1].rstrip("/") + "/lib")))
pythondir = $(eval pythondir := $$(or $$(shell $$(PYTHON) -c '$$(SITE_DIRECTORY)' '$$(prefix)' 2>/dev/null),$$(prefix)/lib/python3/dist-packages))$(pythondir)

# $1: the directory that contains the package. Without a RECORD file, pip does not uninstall what it did not install.
write_dist_info = rm -rf $1/votesim-*.dist-info && install -d $1/votesim-$(FULL_VERSION).dist-info && cd $1/votesim-$(FULL_VERSION).dist-info && \
	printf 'Metadata-Version: 2.1\nName: votesim\nVersion: %s\n' $(FULL_VERSION) > METADATA && \
	printf '[pytest11]\nvotesim = votesim.pytest_entry\n' > entry_points.txt && chmod 644 METADATA entry_points.txt
# $1: the package's directory. $2, $3: the directories of the library and of the program, relative to it. See locate.py.
write_locations = printf 'library=%s\nprogram=%s\n' $2/$(SONAME) $3/votesim > $1/locations.cfg && chmod 644 $1/locations.cfg

# PYTHONPATH=build/python gives the package of the source tree, without the rest of harness/.
all: $(BUILD)/python/votesim/py.typed
$(BUILD)/python/votesim/py.typed:
	@mkdir -p $(BUILD)/python
	@$(call write_dist_info,$(BUILD)/python)
	@ln -sfnr harness/votesim $(@D)

install: install-python
install-python: build-to-install
	$(quiet)rm -rf $(call to, $(pythondir)/votesim)
	$(quiet)$(INSTALL) -d $(call to, $(pythondir)/votesim)
	$(quiet)$(INSTALL) -m 644 harness/votesim/*.py harness/votesim/py.typed $(call to, $(pythondir)/votesim)
	$(quiet)$(call write_locations,$(call to, $(pythondir)/votesim),$(call relative,$(pythondir)/votesim,$(libdir)),$(call relative,$(pythondir)/votesim,$(bindir)))
	$(quiet)$(call write_dist_info,$(call to, $(pythondir)))

uninstall: uninstall-python
uninstall-python:
	$(quiet)rm -rf $(call to, $(pythondir)/votesim) $(call to, $(pythondir))/votesim-*.dist-info

# For harness/setup.py: adds the library and the program to the package in the directory PACKAGE.
# They come from VOTESIM_ARCHIVE, an unpacked archive of `make dist`, or else from the build that `make install` uses.
bundled = $(if $(VOTESIM_ARCHIVE),$(VOTESIM_ARCHIVE)/$1,$2)
python-bundle: $(if $(VOTESIM_ARCHIVE),,build-to-install)
	$(quiet)$(INSTALL) -D -s $(call bundled,lib/$(SONAME),$(TO_INSTALL)/lib/$(SONAME)) '$(PACKAGE)/bundled/lib/$(SONAME)'
	$(quiet)$(INSTALL) -D -s $(call bundled,bin/votesim,$(call program_in,$(TO_INSTALL))) '$(PACKAGE)/bundled/bin/votesim'
	$(quiet)$(INSTALL) -D -s $(call bundled,libexec/votesim/votesim-agent,$(TO_INSTALL)/votesim-agent) '$(PACKAGE)/bundled/libexec/votesim/votesim-agent'
	$(quiet)$(INSTALL) -D -m 644 -t '$(PACKAGE)/bundled/libexec/votesim/campaign' sim/search/campaign/*.py sim/search/campaign/*.html
	$(quiet)$(INSTALL) -D -m 644 -t '$(PACKAGE)/bundled/share/votesim/scenarios' scenarios/schema.json
	$(quiet)$(INSTALL) -D -m 644 $(call bundled,include/votesim.h,sim/library/votesim.h) '$(PACKAGE)/bundled/include/votesim.h'
	$(quiet)$(foreach c,$(COMPANIONS),$(INSTALL) -s $(call bundled,lib,$(TO_INSTALL)/lib)/libvotesim-$c.so.0 '$(PACKAGE)/bundled/lib' &&) true
	@# A wheel has no symbolic links, so each name for the linker is a linker script.
	$(quiet)$(INSTALL) -d '$(PACKAGE)/bundled/lib/pkgconfig'
	$(quiet)for name in votesim $(COMPANIONS:%=votesim-%); do \
		echo "INPUT(lib$$name.so.0)" > '$(PACKAGE)'/bundled/lib/lib$$name.so && \
		sed $(RPATH) -e 's|@PREFIX@|$${pcfiledir}/../..|; s|@LIBDIR@|$${prefix}/lib|; s|@INCLUDEDIR@|$${prefix}/include|; s|@VERSION@|$(VERSION)|' \
			$(PACKAGING)/$$name.pc.in > '$(PACKAGE)'/bundled/lib/pkgconfig/$$name.pc || exit; \
	done
	$(quiet)$(call write_locations,'$(PACKAGE)',bundled/lib,bundled/bin)

# For harness/setup.py: the licences of the package and of what it bundles, in the directory LICENSES.
python-licenses:
	$(quiet)$(if $(VOTESIM_ARCHIVE),cp -r '$(VOTESIM_ARCHIVE)/share/doc/votesim/licenses/.',$(call install_licenses,)) '$(LICENSES)'
	$(quiet)$(INSTALL) -m 644 LICENSE '$(LICENSES)'

python-version:
	@echo $(FULL_VERSION)

.PHONY: install-python uninstall-python python-bundle python-licenses python-version
