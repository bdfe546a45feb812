/* Which values of a CIB, and of Pacemaker's log, are removed. */
#include "sim/cib/redact.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

#define PAIR(name, value) "<nvpair id=\"i-" name "\" name=\"" name "\" value=\"" value "\"/>"

static void check_values(struct fake_cib *fake)
{
	static const char *const kept[] = {PAIR("standby", "off"),   PAIR("rack", "r1"), PAIR("weight-db", "70"),
					   PAIR("master-db", "100"), PAIR("cpu", "4"),   PAIR("priority", "5")};
	char *text = fake_cib_written(&fake->cib);

	assert_null(strstr(text, "hunter2"));
	for (size_t i = 0; i < countof(kept); i++)
		assert_non_null(strstr(text, kept[i]));
	free(text);
}

static void known_and_tested_attributes_keep_their_values(void **)
{
	/* clang-format off */
	fake_cib_read(CIB(UNFENCED
		"<nodes><node id=\"1\" uname=\"alfa\"><instance_attributes id=\"n\">"
		PAIR("standby", "off") PAIR("rack", "r1") PAIR("weight-db", "70") PAIR("master-db", "100")
		PAIR("master-key", "hunter2") PAIR("bmc", "hunter2") PAIR("bmc_password", "hunter2")
		"</instance_attributes><utilization id=\"u\">" PAIR("cpu", "4") "</utilization></node></nodes>"
		"<resources><primitive id=\"db\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\">"
		"<meta_attributes id=\"m\">" PAIR("priority", "5") PAIR("login", "hunter2") "</meta_attributes>"
		"</primitive></resources>"
		"<constraints><rsc_location id=\"l\" rsc-pattern=\"(db)\"><rule id=\"r\" score-attribute=\"weight-%1\">"
		"<expression id=\"e1\" attribute=\"rack\" operation=\"eq\" value=\"r1\"/>"
		"<expression id=\"e2\" attribute=\"bmc_password\" operation=\"defined\"/>"
		"</rule></rsc_location></constraints>"),
		check_values);
	/* clang-format on */
}

static void log_lines_lose_their_values(void **)
{
	static const char *const lines[][2] = {
		{"++ <nvpair id=\"a\" name=\"login\" value=\"a b\"/><nvpair value=\"on\" name=\"standby\"/>",
		 "++ <nvpair id=\"a\" name=\"login\" value=\"(redacted)\"/><nvpair value=\"on\" name=\"standby\"/>"},
		{"<nvpair value=\"x\"/><nvpair name=\"standby\"/>",
		 "<nvpair value=\"(redacted)\"/><nvpair name=\"standby\"/>"},
		{"name=\"login\" value=\"cut o", "name=\"login\" value=\"(redacted)"},
		{"<nvpair name=\\\"login\\\" value=\\\"x\\\"/>",
		 "<nvpair name=\\\"login\\\" value=\\\"(redacted)\\\"/>"},
		{"<recipient id='r' value='https://x@y'/>", "<recipient id='r' value='(redacted)'/>"},
		{"<parameters login=\"x\" timeout=\"5\"/>", "<parameters login=\"(redacted)\" timeout=\"5\"/>"},
		{"+  /cib/nvpair[@id='db-login']:  @value=a, b",
		 "+  /cib/nvpair[@id='db-login']:  @value=(redacted)"},
		{"+  /cib/nvpair[@id='db-master-key']:  @value=x",
		 "+  /cib/nvpair[@id='db-master-key']:  @value=(redacted)"},
		{"Transition 4 aborted by i doing modify login=a: b: Configuration change | cib=0.1.0 a: b",
		 "Transition 4 aborted by i doing modify login=(redacted): Configuration change | cib=0.1.0 a: b"},
		{"Setting pin[n1] in instance_attributes: 12 -> 34",
		 "Setting pin[n1] in instance_attributes: (redacted)"},
		{"attrd: Update 3 for pin[n1]=34: OK (0)", "attrd: Update 3 for pin[n1]=(redacted)"},
		{"Sending node alert via mail to me@x", "Sending node alert via mail to (redacted)"},
		{"Invoked: crm_resource -r db -p login -v a b", "Invoked: crm_resource -r db -p login -v (redacted)"},
		{"COMMAND=/usr/sbin/pcs stonith update f password=x ip=y",
		 "COMMAND=/usr/sbin/pcs stonith update f password=(redacted) ip=y"},
	};

	for (size_t i = 0; i < countof(lines); i++) {
		char *redacted = cib_redact_log_line(lines[i][0]);

		assert_string_equal(redacted ? redacted : "(unchanged)", lines[i][1]);
		free(redacted);
	}
}

static void log_lines_keep_what_explains_an_outage(void **)
{
	static const char *const lines[] = {
		"++ <nvpair id=\"nodes-1-standby\" name=\"standby\" value=\"on\"/>",
		"++ <expression id=\"e\" attribute=\"#uname\" operation=\"eq\" value=\"n1\"/>",
		"+  /cib/nvpair[@id='cib-bootstrap-options-stonith-enabled']:  @value=false",
		"Transition 4 aborted by i doing create target-role=Stopped: Configuration change",
		"Setting fail-count-db#stop_0[n1]: (unset) -> INFINITY | from n2",
		"Setting master-db[n1]: 1000 -> (unset)",
		"attrd: Update 3 for pingd[n1]=0: OK (0)",
		"State transition S_IDLE -> S_POLICY_ENGINE | input=I_PE_CALC cause=C_FSA_INTERNAL",
		"Setting link priority: 1 -> 2",
	};

	for (size_t i = 0; i < countof(lines); i++)
		assert_null(cib_redact_log_line(lines[i]));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(known_and_tested_attributes_keep_their_values),
		cmocka_unit_test(log_lines_lose_their_values),
		cmocka_unit_test(log_lines_keep_what_explains_an_outage),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
