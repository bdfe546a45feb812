/*
 * Whether corosync starts with a corosync.conf: the parser's and totem's word first, then votequorum's, which a core gives
 * that starts as the first node. What the file means follows in a few lines, and what is likely not meant.
 */
#include "sim/command/write/check_conf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/votequorum.h"
#include "sim/command/commands.h"
#include "sim/base/ensure.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_upgrade.h"
#include "sim/conf/conf_values.h"
#include "sim/base/json_text.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"

#define NAMES_MAX 8u

struct conf_asked {
	const struct conf_question *question;
	const char *path;
	const char *text;
	size_t size;
	struct reading reading;
	struct conf conf;
	uint32_t judged; /* versions whose word counts; others are asked to say what will come */

	/* votequorum's */
	struct conf_refusal refusal; /* its words are NULL if there is none */
	uint32_t notices;            /* bit: enum vq_notice */
};

/* ---- votequorum alone on the first node ---- */

static bool hear_message(void *ctx, const void *message, size_t size)
{
	(void)ctx, (void)message, (void)size;
	return true;
}

static void hear_notice(void *ctx, enum vq_notice notice)
{
	((struct conf_asked *)ctx)->notices |= 1u << notice;
}

static bool store_votes(void *ctx, uint32_t votes)
{
	(void)ctx, (void)votes;
	return true;
}

static void start_timer(void *ctx, enum vq_timer timer, uint32_t delay_ms)
{
	(void)ctx, (void)timer, (void)delay_ms;
}

static void cancel_timer(void *ctx, enum vq_timer timer)
{
	(void)ctx, (void)timer;
}

static void notify(void *ctx, uint32_t connection, const struct vq_notification *notification)
{
	(void)ctx, (void)connection, (void)notification;
}

static void answer_getinfo(void *ctx, uint32_t connection, const struct vq_reply *reply)
{
	(void)ctx, (void)connection, (void)reply;
}

static void processed(void *ctx)
{
	(void)ctx;
}

static void note_quorate(void *ctx, bool quorate)
{
	(void)ctx, (void)quorate;
}

static void abort_daemon(void *ctx, const char *why)
{
	(void)ctx, (void)why;
}

static void ask_votequorum(struct conf_asked *asked)
{
	const struct vq_limits limits = {.nodes = asked->conf.node_count, .connections = 1};
	struct vq_host host = {hear_message,   start_timer,  cancel_timer, notify,
			       answer_getinfo, processed,    note_quorate, store_votes,
			       hear_notice,    abort_daemon, NULL};
	struct vq *vq = allocate(1, vq_size(&limits));
	enum vq_refusal refusal;

	host.scratch = allocate(limits.nodes + 1, sizeof(*host.scratch));
	refusal = vq_start(vq, &limits, asked->conf.nodes[0].nodeid, &asked->conf.config, 0, &host, asked);
	if (refusal != VQ_ACCEPTED) {
		const char *words = vq_refusal_message(refusal);

		asked->refusal = (struct conf_refusal){asked->judged, start_line(&asked->conf, words), words,
						       .instead = start_note(words), .at_start = true};
	}
	free(host.scratch);
	free(vq);
}

/* ---- words ---- */

static bool is_refused(const struct conf_asked *asked)
{
	for (uint32_t i = 0; i < asked->conf.refusal_count; i++)
		if (asked->conf.refusals[i].versions & asked->judged)
			return true;
	return asked->refusal.words != NULL;
}

static void put_line(FILE *to, uint32_t line, const char *text)
{
	if (line != 0)
		fprintf(to, "  line %u: ", line);
	else
		fputs("  ", to);
	put_printable(to, text);
	putc('\n', to);
}

static void put_refusal(const struct conf_asked *asked, const struct conf_refusal *refusal)
{
	uint32_t refusing = refusal->versions & asked->judged;

	put_printable_first(stderr, asked->path);
	if (refusal->line != 0)
		fprintf(stderr, ":%u", refusal->line);
	print_escaped_line(stderr, ": corosync %s %s not start with this file: %s", corosync_names(refusing),
			   (refusing & (refusing - 1)) != 0 ? "do" : "does", refusal->words);
	if (refusal->instead != NULL)
		put_line(stderr, 0, refusal->instead);
	if (refusal->at_start)
		put_line(stderr, 0, "corosync -t does not report this: corosync detects it later in its startup");
}

static void put_refusals(const struct conf_asked *asked)
{
	uint32_t starting = asked->judged;

	for (uint32_t i = 0; i < asked->conf.refusal_count; i++) {
		if (asked->conf.refusals[i].versions & asked->judged)
			put_refusal(asked, &asked->conf.refusals[i]);
		starting &= ~asked->conf.refusals[i].versions;
	}
	if (asked->refusal.words != NULL) {
		put_printable_first(stderr, asked->path);
		if (asked->refusal.line != 0)
			fprintf(stderr, ":%u", asked->refusal.line);
		fprintf(stderr, ": corosync does not start with this file: %s\n", asked->refusal.words);
		if (asked->refusal.instead != NULL)
			put_line(stderr, 0, asked->refusal.instead);
		put_line(stderr, 0, "corosync -t does not report this: votequorum detects it at startup");
	} else if (starting != 0) {
		fprintf(stderr, "  corosync %s start%s with it\n", corosync_names(starting),
			(starting & (starting - 1)) != 0 ? "" : "s");
	}
}

static void put_nodes(const struct conf_asked *asked, FILE *to)
{
	const struct conf *conf = &asked->conf;

	fprintf(to, "  %u node%s: ", conf->node_count, conf->node_count == 1 ? "" : "s");
	for (uint32_t i = 0; i < conf->node_count && i < NAMES_MAX; i++) {
		fprintf(to, "%s%u", i == 0 ? "" : ", ", conf->nodes[i].nodeid);
		if (conf->names[i] != NULL) {
			fputs(" (", to);
			put_printable(to, conf->names[i]);
			fputc(')', to);
		}
		if (conf->nodes[i].votes != 1)
			fprintf(to, " with %u votes", conf->nodes[i].votes);
	}
	fputs(conf->node_count > NAMES_MAX ? ", ...\n" : "\n", to);
}

/* Votequorum says in its log that it leaves this one out. */
static bool is_off(const struct conf_asked *asked, const struct conf_key *key)
{
	static const struct {
		enum vq_notice notice;
		enum vq_key key;
	} off[] = {{VQ_NOTICE_TIE_BREAKER_NODE_INVALID, VQ_KEY_AUTO_TIE_BREAKER},
		   {VQ_NOTICE_TIE_BREAKER_OFF_ODD, VQ_KEY_AUTO_TIE_BREAKER},
		   {VQ_NOTICE_TWO_NODE_AND_TIE_BREAKER, VQ_KEY_TWO_NODE},
		   {VQ_NOTICE_LAST_MAN_OFF_VOTES, VQ_KEY_LAST_MAN_STANDING}};

	for (size_t i = 0; i < sizeof off / sizeof *off; i++)
		if (key->bit == off[i].key && asked->notices >> off[i].notice & 1)
			return true;
	return false;
}

/* The settings that change how quorum works. */
static void put_features(const struct conf_asked *asked, FILE *to)
{
	const struct vq_config *config = &asked->conf.config;
	const char *before = "  quorum options: ";

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		if (key->kind == CONF_TEXT || key->most != UINT8_MAX || conf_number(key, config) == 0 ||
		    is_off(asked, key))
			continue;
		fprintf(to, "%s%s", before, key->name);
		if (conf_number(key, config) != 1)
			fprintf(to, ": %u", conf_number(key, config));
		before = ", ";
	}
	if (config->expected_votes != 0) {
		fprintf(to, "%sexpected_votes: %u", before, config->expected_votes);
		before = ", ";
	}
	if (*before == ',')
		fputc('\n', to);
}

static void put_taken(const struct conf_asked *asked, FILE *to)
{
	const struct conf *conf = &asked->conf;

	put_printable_first(to, asked->path);
	fprintf(to, ": corosync %s start%s with this file%s\n", corosync_names(asked->judged),
		(asked->judged & (asked->judged - 1)) != 0 ? "" : "s",
		conf->has_quorum ? "" : ", but the cluster has NO QUORUM");
	put_nodes(asked, to);
	if (!conf->has_quorum)
		return;
	put_features(asked, to);
	if (conf->config.device_model != NULL && conf->device.refusal == NULL)
		print_escaped_line(to, "  quorum device: %s, tie breaker %s", conf->device.algorithm,
				   conf->device.tie_breaker);
}

static void put_remarks(const struct conf_asked *asked, FILE *to)
{
	const struct conf *conf = &asked->conf;

	for (uint32_t i = 0; i < conf->remark_count; i++)
		put_line(to, conf->remark[i].line, conf->remark[i].text);
	if (conf->config.device_model != NULL && conf->device.refusal != NULL) {
		fputs("  corosync-qdevice exits at startup, so it never votes. Its error message:\n"
		      "  ",
		      to);
		put_line(to, conf->device.refusal_line, conf->device.refusal);
		if (start_note(conf->device.refusal) != NULL)
			put_line(to, 0, start_note(conf->device.refusal));
	}
	for (uint32_t i = 1; i < VQ_NOTICE_COUNT && asked->refusal.words == NULL; i++)
		if (asked->notices >> i & 1)
			fprintf(to, "  corosync logs: %s\n", vq_notice_message((enum vq_notice)i));
}

static void print_upgrade_warning(const struct conf_asked *asked, FILE *to)
{
	char *warning = asked->judged >> COROSYNC_3_2_0 ? NULL : conf_upgrade_warning(&asked->conf);

	if (warning)
		put_line(to, 0, warning);
	free(warning);
}

static void put_corosync2(const struct conf *conf, FILE *to)
{
	fputs("  this is a file of corosync 2, which votesim explore can analyze. corosync 3 refuses:\n", to);
	for (const struct conf_refusal *one = conf->objections; one < conf->objections + conf->objection_count;
	     one++) {
		char *text = text_format("%s (%s)", one->words, one->instead);

		fputs("  ", to);
		put_line(to, one->line, text);
		free(text);
	}
}

static void put_words(const struct conf_asked *asked)
{
	FILE *to = is_refused(asked) ? stderr : asked->question->messages;

	if (is_refused(asked))
		put_refusals(asked);
	else
		put_taken(asked, to);
	if (asked->conf.as_corosync2)
		put_corosync2(asked->conf.as_corosync2, to);
	put_remarks(asked, to);
	if (!is_refused(asked))
		print_upgrade_warning(asked, to);
}

/* ---- JSON ---- */

/* The released format calls 3.2.0 "next". */
static void put_versions(struct json *json, uint32_t versions)
{
	json_open(json, "corosync", '[');
	for (uint32_t i = 0; i < COROSYNC_COUNT; i++)
		if (versions >> i & 1)
			json_text(json, NULL, i == COROSYNC_3_2_0 ? "next" : corosync_names(1u << i));
	json_close(json, ']');
}

static void put_place(struct json *json, uint32_t line)
{
	if (line != 0)
		json_number(json, "line", line);
}

static void put_json_refusals(struct json *json, const struct conf_asked *asked)
{
	json_open(json, "refusals", '[');
	for (uint32_t i = 0; i < asked->conf.refusal_count + (asked->refusal.words != NULL); i++) {
		const struct conf_refusal *refusal =
			i < asked->conf.refusal_count ? &asked->conf.refusals[i] : &asked->refusal;

		json_open(json, NULL, '{');
		put_versions(json, refusal->versions);
		put_place(json, refusal->line);
		json_text(json, "words", refusal->words);
		json_text(json, "logged", refusal->logged);
		json_text(json, "instead", refusal->instead);
		json_bool(json, "at_start", refusal->at_start);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_json_cluster(struct json *json, const struct conf_asked *asked)
{
	const struct conf *conf = &asked->conf;

	json_open(json, "nodes", '[');
	for (uint32_t i = 0; i < conf->node_count; i++) {
		json_open(json, NULL, '{');
		json_number(json, "nodeid", conf->nodes[i].nodeid);
		json_text(json, "name", conf->names[i]);
		json_number(json, "votes", conf->nodes[i].votes);
		put_place(json, conf->node_lines[i]);
		json_close(json, '}');
	}
	json_close(json, ']');
	if (conf->config.device_model == NULL)
		return;
	json_open(json, "device", '{');
	json_text(json, "algorithm", conf->device.algorithm);
	json_text(json, "tie_breaker", conf->device.tie_breaker);
	json_text(json, "refusal", conf->device.refusal);
	put_place(json, conf->device.refusal_line);
	json_close(json, '}');
}

static void put_json(const struct conf_asked *asked)
{
	const struct conf *conf = &asked->conf;
	struct json json = {stdout, false};

	json_open(&json, NULL, '{');
	json_text(&json, "corosync_conf", asked->path);
	json_bool(&json, "taken", !is_refused(asked));
	put_versions(&json, asked->judged);
	put_json_refusals(&json, asked);
	json_open(&json, "remarks", '[');
	for (uint32_t i = 0; i < conf->remark_count; i++) {
		json_open(&json, NULL, '{');
		put_place(&json, conf->remark[i].line);
		json_text(&json, "text", conf->remark[i].text);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	put_json_cluster(&json, asked);
	json_close(&json, '}');
	putchar('\n');
}

/* ---- the whole ---- */

static void add_diagnostics(const struct conf_asked *asked)
{
	struct diagnostics *diagnostics = asked->question->diagnostics;
	const struct conf *conf = &asked->conf;

	for (uint32_t i = 0; i < conf->refusal_count; i++) {
		const struct conf_refusal *refusal = &conf->refusals[i];
		const bool is_error = (refusal->versions & asked->judged) != 0;
		char *problem;

		if (asprintf(&problem, "refused by corosync %s: %s", corosync_names(refusal->versions),
			     refusal->words) < 0)
			memory_out();
		diagnostics_add(diagnostics, is_error, "configuration", asked->path,
				(struct position){refusal->line, 0}, problem, refusal->instead);
		free(problem);
	}
	if (asked->refusal.words != NULL)
		diagnostics_add(diagnostics, true, "configuration", asked->path,
				(struct position){asked->refusal.line, 0}, asked->refusal.words,
				asked->refusal.instead);
	for (uint32_t i = 0; i < conf->remark_count; i++)
		diagnostics_add(diagnostics, false, "setting", asked->path,
				(struct position){conf->remark[i].line, 0}, conf->remark[i].text, NULL);
	if (conf->config.device_model != NULL && conf->device.refusal != NULL)
		diagnostics_add(diagnostics, false, "setting", asked->path,
				(struct position){conf->device.refusal_line, 0}, conf->device.refusal,
				start_note(conf->device.refusal));
}

static void ask_conf(void *context)
{
	struct conf_asked *asked = context;

	conf_ask_text(&asked->reading, asked->text, asked->size, &asked->conf);
}

int check_conf(const struct conf_question *question, const char *path, const char *text, size_t size)
{
	char message[2048] = "";
	struct conf_asked asked = {
		.question = question,
		.path = path,
		.text = text,
		.size = size,
		.reading = {.path = path, .variant = "", .message = message, .message_size = sizeof message},
		.conf = {.capacity = VQ_PROCESSORS_MAX, .totem = TOTEM_DEFAULTS},
		.judged = question->versions ? question->versions : COROSYNC_ALL_3_1,
	};
	int status = EXIT_USAGE;

	asked.conf.versions = question->versions ? question->versions : COROSYNC_ALL_3_1 | 1u << COROSYNC_3_2_0;
	if (!attempt(&asked.reading, ask_conf, &asked)) {
		put_printable_first(stderr, message);
		putc('\n', stderr);
		diagnostics_add_error(question->diagnostics, path, (struct position){0}, message);
	} else {
		if (!is_refused(&asked))
			ask_votequorum(&asked);
		add_diagnostics(&asked);
		if (question->json)
			put_json(&asked);
		else
			put_words(&asked);
		status = is_refused(&asked) ? EXIT_USAGE : EXIT_HELD;
	}
	arena_free(asked.reading.arena.blocks);
	return status;
}
