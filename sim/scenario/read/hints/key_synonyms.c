#include "sim/scenario/read/hints/key_synonyms.h"

#include <stdcountof.h>

/* clang-format off */
#define RENAME(name) {"did you mean '" name "'?", .key = (name)}
#define WRITE(pairs) {"write '" pairs "'", .yaml = (pairs)}
#define REMOVE(why) {"remove it: " why, .yaml = ""}
#define ADVISE(advice) {.text = (advice)}
/* clang-format on */

#define DIRECTORIES "dir directory cwd chdir workdir workingdir workingdirectory"
#define GROUPS "name groups of nodes under cluster, as in 'groups: {fra: [1, 2], ams: [3]}'"
#define DEVICE                                                                                                    \
	"for a quorum device, write 'qnetd: true' and 'quorum: {device: {model: net, votes: 1, net: {algorithm: " \
	"ffsplit}}}' under cluster"
#define CLIENTS "a step creates a client: write '- trackstart: {node: $n, client: app}' under steps"
#define NO_LOOPS                                                                                                    \
	"there are no loops over nodes: give the verb a list, as in 'restart: [1, 2, 3]', which takes one node at " \
	"a time; for the same steps several times, write 'repeat: {times: 3, steps: [...]}'"

static const struct {
	const struct vocabulary *words; /* NULL: any library call */
	const char *keys;
	struct key_hint hint;
} synonyms[] = {
	{&words_scenario, "sites zones racks datacenters groups", ADVISE("write 'groups: $v' under cluster")},
	{&words_scenario, "title id", RENAME("scenario")},
	{&words_scenario,
	 "tasks actions events timeline script operations faults nemesis generator ops phases schedule",
	 RENAME("steps")},
	{&words_scenario,
	 "nodes hosts members size replicas nodecount",
	 {"it belongs under cluster: write 'cluster: {nodes: $v}'", .yaml = "cluster: {nodes: $v}"}},
	{&words_scenario, "expect assert check asserts assertions checks expectations",
	 ADVISE("it belongs to a step: indent it like the verb above, or write it as the last step, '- expect: "
		"...'")},
	{&words_scenario, "invariant invariants", RENAME("always")},
	{&words_scenario, "properties property",
	 ADVISE("remove this level: 'exclusive', 'progress', 'never' and 'sometimes' are top-level keys")},
	{&words_scenario, "mutex leader singleton", RENAME("exclusive")},
	{&words_scenario, "liveness eventually", RENAME("progress")},
	{&words_scenario, "reachable", RENAME("sometimes")},
	{&words_scenario, "client clients trackers", ADVISE(CLIENTS)},
	{&words_scenario, "qdevice device", ADVISE(DEVICE)},
	{&words_scenario,
	 "apiversion kind version on permissions needs concurrency failfast",
	 {"remove it", .yaml = ""}},
	{&words_scenario, "metadata spec",
	 ADVISE("remove this level: 'scenario', 'cluster' and 'steps' are top-level keys")},
	{&words_cluster, "sites zones racks datacenters", RENAME("groups")},
	{&words_cluster, "size count hosts members replicas nodecount", RENAME("nodes")},
	{&words_cluster, "name clustername", REMOVE("the cluster needs no name")},
	{&words_cluster, "qdevice device", ADVISE(DEVICE)},
	{&words_cluster, "client clients", ADVISE(CLIENTS)},
	{&words_cluster, "votequorum options", RENAME("quorum")},
	{&words_cluster, "votes quorumvotes",
	 ADVISE("give votes in the list of nodes, as in 'nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]'")},
	{&words_node, "site zone rack datacenter group", ADVISE("remove it, and " GROUPS)},
	{&words_node, "ring0addr ring1addr address addr ip", REMOVE("simulated nodes need no address")},
	{&words_step, "foreach loop withitems each", ADVISE(NO_LOOPS)},
	{&words_step, "steps times", ADVISE("it belongs in a repeat: write 'repeat: {times: 3, steps: [...]}'")},
	{&words_step, "duration", ADVISE("remove it, and add a step '- wait: $v' after this one")},
	{&words_step, "description comment title id", RENAME("name")},
	{&words_step, "timeout", ADVISE("write 'within: $v' under expect")},
	{&words_step, "reconfigure config", ADVISE("write 'reload: {quorum: {...}}' with the new settings")},
	{&words_step, "add remove addnode removenode",
	 ADVISE("write 'reload: {nodes: [...]}' with the new list of nodes; to power a node on or off, use 'start' "
		"or "
		"'stop'")},
	{&words_link, "down", WRITE("up: false")},
	{&words_link, "and", ADVISE("between takes a list of two: 'between: [1, 2]'")},
	{&words_link, "node",
	 ADVISE("name both ends, as in 'between: [[$v], [...]]'; to cut a node off, write the step 'isolate: $v'")},
	{&words_link, "nodes", RENAME("between")},
	{&words_link, "link ring", RENAME("number")},
	{&words_link, "delay", RENAME("latency")},
	{&words_link, "drop packetloss rate percent probability", RENAME("loss")},
	{&words_network, "delay", RENAME("latency")},
	{&words_repeat, "rounds n iterations", RENAME("times")},
	{&words_restart, "for duration downtime wait delay", RENAME("down")},
	{&words_crash, "for duration down",
	 ADVISE("remove it, and add the steps '- wait: $v' and '- start: ...' after this one")},
	{&words_expect, "timeout after deadline", RENAME("within")},
	{&words_expect, "nodes membership ring nodelist",
	 ADVISE("write 'members: {$n: [...]}', with the members that this node sees")},
	{&words_expect, "node", ADVISE("name the node inside each expectation, as in 'quorate: {$v: true}'")},
	{&words_expect, "inquorate notquorate",
	 ADVISE("write 'quorate: {$n: false}', with the nodes that have no quorum")},
	{&words_expect, "notifications events", RENAME("callbacks")},
	{&words_expect, "callbacksnot notcallbacks callbacksnever nevercallbacks callbacksnone callbackswithout",
	 RENAME("callbacks_exclude")},
	{&words_expect, "lastcallback lastcallbacks callbackslatest", RENAME("callbacks_last")},
	{&words_expect, "nocallbacks", ADVISE("write 'callbacks: {app: []}', with the name of the client")},
	{&words_expect, "return returns", ADVISE("write 'reply' for a library call, or 'exit' for a program")},
	{&words_quorum_callback, "quorum", RENAME("quorate")},
	{&words_nodelist_callback, "nodes", RENAME("members")},
	{NULL, "name app as", RENAME("client")},
	{NULL, "on nodeid host target", RENAME("node")},
	{&words_scenario, "parametrize parameterize parameters params cases", RENAME("matrix")},
	{&words_scenario, "variables constants", RENAME("vars")},
	{&words_scenario, "include import inherit inherits base parent template", RENAME("extends")},
	{&words_scenario, "services containers processes apps applications daemons", RENAME("programs")},
	{&words_scenario, "marks mark markers labels", RENAME("tags")},
	{&words_scenario, "doc docs docstring summary comment", RENAME("description")},
	{&words_scenario, "netem tc", RENAME("network")},
	{&words_scenario, "runson os db ssh image networks volumes fixtures",
	 REMOVE("votesim provides the nodes and their network")},
	{&words_scenario, "timeout timeoutminutes timelimit duration",
	 REMOVE("a run ends after its last step, in virtual time")},
	{&words_scenario, "checker checkers model",
	 REMOVE("votequorum's rules are always checked; 'always: {split_brain: false}' adds one")},
	{&words_scenario, "env environment", REMOVE("each program has an 'env' of its own")},
	{&words_scenario, "teardown cleanup after", REMOVE("each run has a new cluster")},
	{&words_scenario, "setup before given", ADVISE("remove it, and put what it does first under steps")},
	{&words_program, "command cmd exec entrypoint script argv path binary execstart", RENAME("run")},
	{&words_program, "nodes host hosts on runson", RENAME("node")},
	{&words_program, "replicas scale deploy instances", WRITE("node: all")},
	{&words_program, "environment variables", RENAME("env")},
	{&words_program, DIRECTORIES, RENAME("folder")},
	{&words_program, "autostart enabled onboot restart start", WRITE("boot: true")},
	{&words_program, "args arguments",
	 ADVISE("remove it, and list the arguments after the program, as in 'run: [./daemon, -f]'")},
	{&words_program, "image build ports expose volumes networks privileged containername hostname name",
	 REMOVE("a program runs from the host's files, on its node's network")},
	{&words_program, "dependson healthcheck after needs",
	 REMOVE("steps decide when a program starts, and check it")},
	{&words_run, "run cmd exec script argv args shell", RENAME("command")},
	{&words_run, "host on target", RENAME("node")},
	{&words_run, DIRECTORIES, RENAME("folder")},
	{&words_step, "if when continueonerror timeoutminutes retries",
	 REMOVE("each step runs once, in virtual time")},
	{&words_step, "shell", REMOVE("the command of a 'run' step runs in /bin/sh")},
	{&words_step, "env environment",
	 REMOVE("a program has its 'env' under programs; a command can set variables itself")},
	{&words_step, "parallel concurrently",
	 ADVISE("list these steps one by one, and give each but the first 'settle: false'")},
	{&words_step, "scale", ADVISE("write 'reload: {nodes: $v}', and then start the new nodes")},
	{&words_step, "bandwidth rate throttle reorder duplicate",
	 ADVISE("remove this step: a link has only loss, latency and mtu")},
	{&words_step, "echo print debug",
	 ADVISE("remove this step: 'name' labels a step, and -v shows what happens")},
	{&words_step, "sigterm", WRITE("signal: {$v: TERM}")},
	{&words_step, "sigkill", WRITE("signal: {$v: KILL}")},
	{&words_expect, "running alive", WRITE("exit: {$v: running}")},
	{&words_expect, "not", ADVISE("expect the opposite value, or use 'callbacks_exclude' or 'output_exclude'")},
	{&words_link, "state status", ADVISE("write 'up: false' to cut it, or 'up: true'")},
	{&words_link, "src source", RENAME("from")},
	{&words_link, "dst dest destination target", RENAME("to")},
	{&words_link, "jitter", REMOVE("only the whole network has jitter, as in 'network: {jitter: $v}'")},
	{&words_network, "drop packetloss", RENAME("loss")},
	{&words_repeat, "do body", RENAME("steps")},
	{&words_fault, "function method api", RENAME("call")},
	{&words_fault, "return returns returnvalue sideeffect raises errno result", RENAME("error")},
	{&words_fault, "count", RENAME("times")},
	{&words_fault, "duration", RENAME("for")},
	{&words_clock, "skew offset delta by", RENAME("jump")},
	{&words_outage, "duration seconds", RENAME("for")},
	{&words_isolate, "duration seconds", RENAME("for")},
	{&words_partition, "duration seconds", RENAME("for")},
	{&words_exclusive, "active acquire start", RENAME("from")},
	{&words_exclusive, "inactive release stop to", RENAME("until")},
	{&words_needs_quorum, "active acquire start", RENAME("from")},
	{&words_needs_quorum, "inactive release stop to", RENAME("until")},
	{&words_agree, "text line on from", RENAME("output")},
	{&words_agree, "run state", RENAME("command")},
	{&words_requests, "run request", RENAME("command")},
	{&words_requests, "timeout grace deadline", RENAME("within")},
	{&words_agree, "timeout grace deadline", RENAME("within")},
	{&words_needs_quorum, "timeout grace deadline", RENAME("within")},
	{&words_expect, "stdout stderr contains prints outputcontains stdoutcontains", RENAME("output")},
	{&words_expect, "notcontains notoutput nooutput outputnot outputnotcontains stdoutnotcontains",
	 RENAME("output_exclude")},
	{&words_expect, "exitcode exitstatus returncode", RENAME("exit")},
	{&words_expect, "status rc", ADVISE("write 'exit: $v' for a program, or 'reply' for a library call")},
	{&words_expect, "raises throws", RENAME("reply")},
	{&words_expect, "fence fencing stonith", RENAME("fenced")},
	{&words_expect, "leader primary",
	 REMOVE("corosync elects none; for a program's role, use 'output' or the top-level 'exclusive'")},
};

bool is_call_vocabulary(const struct vocabulary *words)
{
	for (uint32_t verb = VERB_INITIALIZE; verb <= VERB_GETQUORATE; verb++)
		if (words_call((enum verb)verb) == words)
			return true;
	return false;
}

struct key_hint synonym_hint(const struct vocabulary *words, const char *key)
{
	for (size_t i = 0; i < countof(synonyms); i++)
		if ((synonyms[i].words != NULL ? synonyms[i].words == words : is_call_vocabulary(words)) &&
		    is_among(key, synonyms[i].keys))
			return synonyms[i].hint;
	if (is_among(key, "target targets host hosts") && vocabulary_has(words, canonical_key(words, "node")))
		return (struct key_hint)RENAME("node");
	return (struct key_hint){0};
}
