#include "sim/probe/probe_evidence.h"

#include "sim/scenario/program_clients.h"
#include "sim/probe/portable_command.h"

void probe_evidence_add(struct probe_evidence *evidence, const struct run_result *result)
{
	evidence->runs++;
	cluster_evidence_add(&evidence->cluster, result);
	evidence->runs_giving_up += result->clients.has_given_up;
	evidence->runs_exiting_zero += result->clients.has_exited_zero;
	evidence->runs_with_exit += result->clients.exits > 0;
	evidence->losses += result->clients.losses;
	evidence->has_lost_quorum |= result->clients.quorum_losses > 0;
	if (result->clients.slowest_release_ns > evidence->slowest_release_ns)
		evidence->slowest_release_ns = result->clients.slowest_release_ns;
	evidence->kept_roles += result->clients.kept_roles;
	evidence->is_interrupted |= result->interrupted;
	evidence->has_runaway |= run_has_runaway(result);
}

static void print_role(FILE *to, const struct probe_evidence *evidence)
{
	const unsigned long long ms = (evidence->slowest_release_ns + SCENARIO_MS - 1) / SCENARIO_MS;

	if (!evidence->losses) {
		fputs("  not checked: whether it gives up its role; it never held the role at a loss that outlasted "
		      "the grace period\n",
		      to);
		return;
	}
	if (!evidence->has_lost_quorum)
		fputs("  not checked: whether it gives up its role when quorum is lost; no run took quorum from a "
		      "running corosync while it had the role\n",
		      to);
	fprintf(to, "  it lost %scorosync %u time%s while it had the role, and ",
		evidence->has_lost_quorum ? "quorum or " : "", evidence->losses, evidence->losses == 1 ? "" : "s");
	if (evidence->kept_roles)
		fprintf(to, "kept the role after %u of these losses\n", evidence->kept_roles);
	else
		fprintf(to, "gave the role up within %llu.%03llu s\n", ms / 1000, ms % 1000);
}

static void print_exits(FILE *to, const char *how, uint32_t runs)
{
	if (runs)
		fprintf(to, "  it exited %s in %u run%s; --check-exits makes that a finding\n", how, runs,
			runs == 1 ? "" : "s");
}

static void print_ignored(FILE *to, const struct scenario *scenario)
{
#define PRINT_PROPERTY(name, count, ...) \
	if (count)                       \
		fputs("  not checked: the scenario's '" #name "'; probe ignores its properties and steps\n", to);
	SCENARIO_CHECKS(SKIP_ROW, PRINT_PROPERTY)
#undef PRINT_PROPERTY
}

static void print_unstarted(FILE *to, const struct scenario *cluster)
{
	for (uint32_t i = 0; i < cluster->program_count; i++) {
		const struct scenario_program *program = &cluster->programs[i];

		if (program->name && !program->boots &&
		    !(i && program->instance_of && program[-1].instance_of == program->instance_of))
			fprintf(to, "  not started: %s, which has no 'boot: true'\n", program_declared_name(program));
	}
	if (cluster->pacemaker)
		fputs("  not started: the scenario's Pacemaker\n", to);
}

void probe_evidence_print(FILE *to, const struct probe_evidence *evidence, const struct probed_client *client,
			  const struct client_survey *survey, const struct client_scenarios *scenarios)
{
	if (evidence->is_interrupted)
		fputs("  probe was interrupted: the scenarios that it cut short count as failed, and later ones were "
		      "not run\n",
		      to);
	if (client->is_repeated)
		fputs("  it exits with 0 by itself, or at the end of its standard input: as a tool, it was started "
		      "again every " TOOL_PAUSE_S " s\n",
		      to);
	else
		fprintf(to, "  it exited in %u of %u run%s\n", evidence->runs_with_exit, evidence->runs,
			evidence->runs == 1 ? "" : "s");
	if (survey->polls_with_tools && !client->is_repeated)
		fputs("  it starts a tool again and again; later starts were treated as repetitions of the first\n",
		      to);
	if (!client->program.checks_exits && !client->is_repeated) {
		print_exits(to, "after a single CS_ERR_TRY_AGAIN", evidence->runs_giving_up);
		print_exits(to, "with status 0 after an error", evidence->runs_exiting_zero);
	}
	if (client->active)
		print_role(to, evidence);
	else
		fputs("  not checked: what it does with a callback; --active and --inactive name the lines that show "
		      "it\n",
		      to);
	if (client->leads_on_last)
		fputs("  a lone instance ran on the last node, because it does not take the role on the first\n", to);
	if (survey->lacks_role)
		fputs("  not checked: whether it resumes after an error; a lone instance does not take the role\n",
		      to);
	cluster_evidence_print(to, &evidence->cluster, client, &survey->cluster, scenarios);
	if (scenarios->need_default_cluster)
		fprintf(to,
			"  left out: %u scenarios that change the nodes or add a quorum device; they need the "
			"default cluster\n",
			scenarios->need_default_cluster);
	print_unstarted(to, client->cluster);
	print_ignored(to, client->cluster);
	if (survey->is_broken)
		fputs("  no other situation and no error was tried, because it crashes or loops when nothing has "
		      "failed\n",
		      to);
	else if (evidence->has_runaway)
		fputs("  no later scenario was run, because each loop without system calls takes seconds to detect\n",
		      to);
	if (scenarios->left_out)
		fprintf(to, "  left out: %u scenarios above the limit of %u, from %s on\n", scenarios->left_out,
			PROBE_RUNS_MAX, scenarios->first_left_out);
}
