/* A device's extra information: what scenarios cannot time or cannot see. */
#include "testing.h"

static void boot(struct fake *fake, enum vq_version version)
{
	struct vq_config config = fake_config(3);

	fake->limits.reserved = version;
	fake->vq = realloc(fake->vq, vq_size(&fake->limits));
	assert_non_null(fake->vq);
	fake_boot(fake, &config);
	fake_sync(fake, 0x7, 3, 0);
	fake_clear(fake);
}

static bool publishes(struct fake *fake, uint32_t sender, uint32_t size, const char *text)
{
	const struct vq_message message = {.kind = VQ_MESSAGE_EXTRA_INFO, .about = sender, .votes = size};
	unsigned char bytes[VQ_MESSAGE_MAX];

	memcpy(bytes + vq_message_write(bytes, &message), text, strlen(text));
	return vq_deliver(fake->vq, &fake->host, fake, sender, bytes, VQ_MESSAGE_HEAD + strlen(text));
}

static void assert_stored(struct fake *fake, uint32_t nodeid, const char *text)
{
	struct vq_extra_info info;
	const struct vq_extra_request request = {{.op = VQ_OP_GET_EXTRA_INFO, .nodeid = nodeid}, &info};
	struct vq_reply reply;

	assert_int_equal(vq_request(fake->vq, &fake->host, fake, 0, &request.head, &reply), VQ_OK);
	assert_int_equal(reply.error, VQ_OK);
	assert_int_equal(info.size, strlen(text));
	assert_memory_equal(info.bytes, text, info.size);
}

static void the_default_version_ignores_its_messages(void **state)
{
	boot(*state, VQ_VERSION_3_1_7);
	assert_false(publishes(*state, 2, 2, "hi"));
	assert_false(fake_nodeinfo(*state, 2, 1, 3, FLAG_EXTRA_INFO));
}

static void a_wrong_size_or_an_unknown_sender_notifies_nobody(void **state)
{
	struct fake *fake = *state;

	boot(fake, VQ_VERSION_NEXT);
	fake_track(fake, 0, 0, VQ_TRACK_CHANGES_ONLY);
	assert_false(publishes(fake, 2, 3, "hi"));
	assert_true(publishes(fake, 4, 2, "hi"));
	assert_int_equal(fake->told_count, 0);
}

static void a_nodeinfo_changes_the_flag_and_not_the_bytes(void **state)
{
	struct fake *fake = *state;

	boot(fake, VQ_VERSION_NEXT);
	publishes(fake, 2, 2, "hi");
	fake_nodeinfo(fake, 2, 1, 3, 0);
	fake_nodeinfo(fake, 3, 1, 3, FLAG_EXTRA_INFO);
	assert_false(fake_info(fake, 2).flags & VQ_INFO_QDEVICE_HAS_EXTRA_INFO);
	assert_stored(fake, 2, "");
	fake_track(fake, 0, 0, VQ_TRACK_CURRENT);
	assert_int_equal(fake->told_count, 3);
	testing_entries(testing_last(fake, VQ_EXTRA_INFO), &(struct vq_entry){3, 0}, 1);
	fake_nodeinfo(fake, 2, 1, 3, FLAG_EXTRA_INFO);
	assert_stored(fake, 2, "hi");
}

static void equal_information_is_equal_bytes(void **state)
{
	struct fake *fake = *state;
	void *before;
	size_t packed;

	boot(fake, VQ_VERSION_NEXT);
	publishes(fake, 3, 5, "three");
	before = memcpy(test_malloc(vq_size(&fake->limits)), fake->vq, vq_size(&fake->limits));
	publishes(fake, 3, 9, "different");
	publishes(fake, 2, 3, "two");
	assert_stored(fake, 2, "two");
	assert_stored(fake, 3, "different");
	publishes(fake, 3, 5, "three");
	publishes(fake, 2, 0, "");
	assert_memory_equal(before, fake->vq, vq_size(&fake->limits));
	publishes(fake, 3, 5, "THREE");
	packed = vq_pack(before);
	assert_int_equal(vq_pack(fake->vq), packed);
	assert_memory_not_equal(before, fake->vq, packed);
	test_free(before);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WITH_FAKE(the_default_version_ignores_its_messages),
		WITH_FAKE(a_wrong_size_or_an_unknown_sender_notifies_nobody),
		WITH_FAKE(a_nodeinfo_changes_the_flag_and_not_the_bytes),
		WITH_FAKE(equal_information_is_equal_bytes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
