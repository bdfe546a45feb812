/* These tables describe files that exist. Never change them. */
#include "sim/search/swarm/findings_releases.h"

#include <ctype.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text_set.h"
#include "sim/base/xxhash.h"

static const char rules_692dd24e[] =
	"I1 I2 I3 I4 I5 I6 I7 I8 I9 I10 snapshot trackstart-reply trackstop-reply tracker-context "
	"every-tracker newest-first same-news in-order in-dispatch null-callback dispatch-count "
	"nodelist-each-ring quorum-each-ring quorum-on-change primary-told nodelist node-states node-order "
	"device-listed expected-votes-told majority two-node wait-for-all tie-breaker last-man-standing "
	"device-votes master-wins votes expected-votes configuration device-holds-sync one-part downscale "
	"no-abort getinfo setexpected setvotes qdevice-reply handle fault-passed-on library-context "
	"libquorum-lists libquorum-quorate libquorum-reply messages sync-ends answered tracker-told "
	"process-group one-ring ring-in-time leave-at-once ring-has-cause settings-in-force no-spin no-storm "
	"asan ubsan cpg-integrity cpg-fifo cpg-delivery cpg-agreed-order cpg-virtual-synchrony cpg-confchg "
	"tracking call-result call-completes ";

static const char defects_692dd24e[] =
	"udpu-one-way atb-two-tie-breakers lms-lowered-votes wfa-disagreement qdevice-unknown-sender "
	"wfa-abort cpg-ghost join-storm false-pause knet-quick-restart votes-disagreement lms-disagreement "
	"downscale-missed cipher-reload early-release knet-slower-pings split-sync short-recovery ";

static const char rules_1_0[] =
	"I1 I2 I3 I4 I5 I6 I7 I8 I9 I10 snapshot trackstart-reply trackstop-reply tracker-context "
	"every-tracker newest-first same-news in-order in-dispatch null-callback dispatch-count "
	"nodelist-each-ring quorum-each-ring quorum-on-change primary-told nodelist node-states node-order "
	"device-listed expected-votes-told extra-info majority two-node wait-for-all tie-breaker "
	"last-man-standing device-votes master-wins votes expected-votes configuration device-holds-sync "
	"one-part downscale no-abort getinfo setexpected setvotes qdevice-reply handle fault-passed-on "
	"library-context libquorum-lists libquorum-quorate libquorum-reply messages sync-ends answered "
	"tracker-told process-group one-ring ring-in-time leave-at-once ring-has-cause restart-is-seen "
	"settings-in-force no-spin no-storm no-logged-error asan ubsan cpg-integrity cpg-fifo cpg-delivery "
	"cpg-agreed-order cpg-virtual-synchrony cpg-confchg one-token tracking call-result call-completes ";

/* The last one is new in 1.0.1. */
static const char defects_1_0[] =
	"udpu-one-way wfa-disagreement votes-disagreement atb-two-tie-breakers lms-lowered-votes "
	"lms-disagreement downscale-missed qdevice-unknown-sender wfa-abort join-storm false-pause "
	"knet-quick-restart knet-slower-pings knet-shorter-timeout cipher-reload cpg-ghost cpg-old-list "
	"early-release split-sync short-recovery stale-quorum ";

static const struct findings_release releases[] = {
	{"7539d3bb699f1390a944af53c0a41c87", rules_692dd24e, defects_692dd24e, false, 0},
	{"550bbf4ef7ebd81bc7ecc28e401e36ea", rules_1_0, defects_1_0, true, 32}, /* 1.0.0 */
	{"24f7cc237137d37d383b3d1de6c8fdca", rules_1_0, defects_1_0, true, 32}, /* 1.0.1 */
};

const struct findings_release *findings_release_find(const char *digest)
{
	for (size_t i = 0; i < countof(releases); i++)
		if (strcmp(releases[i].digest, digest) == 0)
			return &releases[i];
	return NULL;
}

bool findings_release_id(const char *ids, uint64_t index, char id[FINDINGS_ID_SIZE])
{
	for (; index && *ids; index--)
		ids = strchr(ids, ' ') + 1;
	(void)snprintf(id, FINDINGS_ID_SIZE, "%.*s", (int)strcspn(ids, " "), ids);
	return *id != '\0';
}

/* A digest of the set of words in the text: numbers, order and repetitions do not count. */
static uint64_t digest_of_words(const char *text)
{
	struct texts seen = {0};
	uint64_t digest = 0;

	while (*text) {
		const uint32_t count = seen.count;
		size_t size = 0;

		while (isalpha((unsigned char)text[size]) || text[size] == '_')
			size++;
		if (size && texts_number(&seen, text, size) == count)
			digest += XXH3_64bits(text, size);
		text += size ? size : 1;
	}
	texts_free(&seen);
	return digest;
}

uint32_t findings_release_variant(const struct search_finding *found)
{
	const bool differs_by_words = found->kind == FINDING_VIOLATION || found->kind == FINDING_HAZARD ||
				      found->kind == FINDING_UNSETTLED ||
				      (found->kind == FINDING_EXPECTATION && !*found->subject);

	if (!differs_by_words)
		return 0;
	return (uint32_t)(31 * digest_of_words(found->verdict.expected) + digest_of_words(found->verdict.came));
}
