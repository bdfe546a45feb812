#include "sim/command/backend/uncompared.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/base/xxhash.h"
#include "sim/command/backend/corosync_features.h"
#include "sim/conf/totem_options.h"
#include "sim/programs/corosync/daemon_process.h"

#define CALLS_NAMED_MAX 3u

static const struct client_library_file {
	const char *name, *prefix; /* of its functions */
} client_libraries[] = {
	{"libvotequorum.so.8", "votequorum_"},
	{"libquorum.so.5", "quorum_"},
	{"libcpg.so.4", "cpg_"},
	{"libcmap.so.4", "cmap_"},
	{"libcfg.so.7", "corosync_cfg_"},
	{"libcorosync_common.so.4", NULL},
	{0},
};

struct build_offer {
	const char *role;
	uint32_t features; /* with the bits of DAEMON_RESTRICTIONS inverted */
	bool has_client_libraries;
	struct texts calls;
};

static void add_calls(struct texts *calls, const struct daemon_build *build, const char *file, const char *prefix)
{
	struct elf_file library = {0};
	size_t cursor = 0;

	if (!daemon_build_open_library(build, file, &library))
		return;
	for (const char *name; (name = elf_next_export(&library, &cursor));)
		if (strncmp(name, prefix, strlen(prefix)) == 0)
			(void)texts_number(calls, name, strlen(name));
	elf_close(&library);
}

static struct daemon_build *find_build(const char *program)
{
	struct daemon_build *build = allocate(1, sizeof *build);

	daemon_build_find(build, &(struct daemons_plan){.scenario = &(struct scenario){.daemons = program}});
	return build;
}

static struct build_offer offer_of(const char *role, const char *program)
{
	struct daemon_build *build = find_build(program);
	struct build_offer offer = {.role = role, .features = corosync_features(program) ^ DAEMON_RESTRICTIONS};

	offer.has_client_libraries = daemon_build_has_client_libraries(build);
	for (const struct client_library_file *file = client_libraries; file->prefix; file++)
		add_calls(&offer.calls, build, file->name, file->prefix);
	free(build);
	return offer;
}

static const char *item_separator(FILE *to, uint32_t *items)
{
	return (*items)++ ? ", " : ftell(to) ? "; " : "";
}

static void print_surplus(FILE *to, const struct build_offer *own, const struct build_offer *other, bool with_calls)
{
	static const struct {
		uint32_t bit;
		const char *name;
	} features[] = {
		{DAEMON_WITHOUT_UDPU, "udpu"},   {DAEMON_ENFORCES_ENCRYPTION, "unencrypted traffic"},
		{DAEMON_HAS_OPENSSL, "openssl"}, {DAEMON_HAS_ZLIB, "zlib"},
		{DAEMON_HAS_LZ4, "lz4"},
	};
	uint32_t items = 0, calls = 0;

	for (size_t i = 0; i < countof(features); i++)
		if (own->features & ~other->features & features[i].bit)
			fprintf(to, "%s%s", item_separator(to, &items), features[i].name);
	for (uint32_t i = 0; with_calls && i < own->calls.count; i++) {
		size_t size;
		const char *call = texts_get(&own->calls, i, &size);

		if (!texts_contain(&other->calls, call, size) && ++calls <= CALLS_NAMED_MAX)
			fprintf(to, "%s%.*s()", item_separator(to, &items), (int)size, call);
	}
	if (calls > CALLS_NAMED_MAX)
		fprintf(to, " and %u more", calls - CALLS_NAMED_MAX);
	if (items)
		fprintf(to, ", which only the %s build has", own->role);
}

char *uncompared_features(const char *base, const char *changed)
{
	struct build_offer offers[] = {offer_of("base", base), offer_of("changed", changed)};
	struct text_stream text;
	FILE *to = text_open(&text);

	if (!offers[1].has_client_libraries)
		fputs("the changed build's client libraries, since its clients load the installed ones", to);
	print_surplus(to, &offers[0], &offers[1], false); /* a run that needs a removed call fails */
	print_surplus(to, &offers[1], &offers[0], true);
	texts_free(&offers[0].calls);
	texts_free(&offers[1].calls);
	return text_close(&text);
}

/* Debug information and the build id differ between two trees with the same source. */
static uint64_t digest_code(const struct daemon_build *build, const char *name)
{
	static const char *const sections[] = {".text", ".rodata", ".data"};
	struct elf_file library = {0};
	uint64_t digest = 0;

	if (!daemon_build_open_library(build, name, &library))
		return 0;
	for (size_t i = 0; i < countof(sections); i++) {
		const Elf64_Shdr *section = elf_section(&library, sections[i]);
		const char *bytes = section ? elf_section_bytes(&library, section) : NULL;

		if (bytes)
			digest = XXH3_64bits_withSeed(bytes, (size_t)section->sh_size, digest);
	}
	elf_close(&library);
	return digest;
}

char *differing_libraries(const char *base, const char *changed)
{
	struct daemon_build *one = find_build(base), *other = find_build(changed);
	struct text_stream text;
	FILE *to = text_open(&text);
	uint32_t items = 0;

	for (const struct client_library_file *file = client_libraries; file->name; file++)
		if (digest_code(one, file->name) != digest_code(other, file->name))
			fprintf(to, "%s%s", item_separator(to, &items), file->name);
	free(one);
	free(other);
	return text_close(&text);
}
