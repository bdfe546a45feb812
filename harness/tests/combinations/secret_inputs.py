"""Inputs with a marker in each kind of secret, the commands that are given them, and the search for a marker."""

import base64
import pathlib
import re
import subprocess

from .inputs import Input, conf, given

MARKER = "zq7planted"
VARIABLE = "DB_PASSWORD"


def planted(kind: str) -> str:
    return f"{MARKER}_{kind}"


def keyed(text: str, kind: str = "key", line: str = "key: {}") -> str:
    key = line.format(planted(kind) * 12)
    return text.replace("version: 2\n", f"version: 2\ncrypto_cipher: aes256\ncrypto_hash: sha256\n# old key: {planted('comment')}\n{key}\n")


def pair(name: str, kind: str) -> str:
    return f'<nvpair id="{kind}-{name}" name="{name}" value="{planted(kind)}"/>'


CIB = f"""\
<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration><!-- {planted('xml_comment')} -->
<crm_config><cluster_property_set id="options">{pair('api_token', 'property')}
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"><instance_attributes id="n1">{pair('bmc_pin', 'node')}{pair('master-key', 'like_a_score')}</instance_attributes></node>
<node id="2" uname="n2"/></nodes>
<resources><primitive id="fence" class="stonith" type="fence_virsh"><instance_attributes id="device">{pair('passwd', 'device')}
<nvpair id="hosts" name="pcmk_host_list" value="n1 n2"/><nvpair id="delay" name="pcmk_delay_base" value="n1:15s;n2:0s"/></instance_attributes></primitive>
<primitive id="db" class="ocf" provider="own" type="Db" description="{planted('description')}">
<instance_attributes id="parameters">{pair('login', 'parameter')}</instance_attributes>
<meta_attributes id="metas">{pair('replication', 'meta')}</meta_attributes>
<operations><op id="m" name="monitor" interval="10s"><instance_attributes id="of-op">{pair('probe_login', 'operation')}</instance_attributes></op>
</operations></primitive></resources><constraints><rsc_location id="home" rsc="db" node="n1" score="100"/></constraints>
<rsc_defaults><meta_attributes id="defaults">{pair('vault', 'default')}</meta_attributes></rsc_defaults>
<alerts><alert id="alert" path="/bin/true"><recipient id="to" value="https://{planted('recipient')}@example.org/"/></alert></alerts>
</configuration><status><node_state id="1" uname="n1" crmd="online"><transient_attributes id="1"><instance_attributes id="status-1">
{pair('session', 'transient')}</instance_attributes></transient_attributes></node_state></status></cib>
"""
BUNDLE = f'<bundle id="box"><podman image="box" options="-e LOGIN={planted("container")}"/></bundle></resources>'
# It starts only if it has its parameter. It then changes the CIB, so that Pacemaker logs the value.
AGENT = f"""\
#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="Db"><version>1.0</version><parameters/><actions/></resource-agent>';;
start) [ ${{#OCF_RESKEY_login}} = {len(planted('parameter'))} ] || exit 6
    touch /run/db; attrd_updater -n copy -U "$OCF_RESKEY_login"; crm_attribute -t crm_config -n copy -v "$OCF_RESKEY_login";;
stop) rm -f /run/db;;
monitor) [ -e /run/db ] || exit 7;;
esac
"""
PACEMAKER_LOG = "".join(f"Jan 01 00:00:{30 + second}.000 node1 {text}\n" for second, text in enumerate([
    f"pacemaker-based     [4] (cib_perform_op) \tinfo: ++ {pair('login', 'added')}",
    "corosync[900]:   [TOTEM ] A new membership (1.11) was formed. Members left: 2",
    "corosync[900]:   [QUORUM] Members[1]: 1",
    f"pacemaker-based     [4] (cib_perform_op) \tinfo: +  /cib/configuration/resources/nvpair[@id='db-login']:  @value={planted('changed')}",
    f"pacemaker-controld  [9] (abort_transition_graph) \twarning: Transition 4 aborted by db-login doing modify login={planted('abort')}: "
    "Configuration change",
    f"pacemaker-attrd     [7] (update_attr_on_host) \twarning: Setting bmc_pin[node1]: {planted('before')} -> {planted('attribute')}",
    f'pacemaker-schedulerd[8] (log_xml) \terror: Params:reload <parameters login="{planted("parameters")}"/>',
    f"pacemaker-fenced    [5] (log_action) \twarning: fence_ipmilan[77] stderr: [ Failed: cannot parse passwd={planted('stderr')} ]",
]))
# Each program shows what it can see of the key, and uses the variable without printing it.
SCENARIO = f"""\
scenario: subject
cluster: {{corosync_conf: keyed.conf}}
programs:
  app: {{node: 1, run: "corosync-cmapctl totem.; cat /etc/corosync/corosync.conf | tee /var/lib/seen; [ -n \\"${VARIABLE}\\" ] && ./covered"}}
steps:
  - start: all
  - run: app
  - wait: 1s
  - stop: 2
    expect: {{quorate: {{1: true}}}}
"""
WITH_PACEMAKER = """\
scenario: subject
cluster: {corosync_conf: two-node.conf}
pacemaker: {cib: %s, agents: %s, fencing: votesim}
steps:
  - start: all
    expect: {resources: {db: [1]}}
  - wait: 1s
"""
FAILING_STEP = "  - {wait: 1s, expect: {resources: {db: []}}}\n"
# It passes until a fault ends its corosync, so a search has a finding.
SERVICE = """\
scenario: subject
cluster: {corosync_conf: keyed.conf}
programs:
  app: {node: all, boot: true, run: "./covered; corosync-cmapctl totem.key; corosync-quorumtool -m; kill -SEGV $$"}
steps: [start: all, wait: 3s, wait: 3s]
"""
FILES = {
    "keyed.conf": keyed(conf(2)),
    "two-node.conf": keyed(conf(2, "two_node: 1\n"), "other_key"),
    "refused.conf": keyed(conf(2), line="key = {}"),
    "pasted.conf": "".join(f"> {line}\n" for line in keyed(conf(2)).splitlines()),
    "cib.xml": CIB,
    "bundle.xml": CIB.replace("</resources>", BUNDLE),
    "real.xml": re.sub('<primitive id="fence".*?</primitive>', "", CIB, flags=re.S),
    "refused.xml": CIB.replace('name="login"', 'nam="login"'),
    "agents/own/Db": AGENT,
    "pacemaker.log": PACEMAKER_LOG,
    "only-pacemaker.log": f"Jan 01 00:00:30 n1 pacemaker-based[4]: ++ {pair('login', 'added')}\n",
    "pasted.log": PACEMAKER_LOG + keyed(conf(2)) + f"totem.key (str) = {planted('cmap') * 12}\n",
    "plain.yaml": "scenario: subject\ncluster: {corosync_conf: keyed.conf}\nsteps:\n"
                  "  [start: all, trackstart: {node: 1, client: app}, {stop: 2, expect: {quorate: {1: true}}}]\n",
    "refused.yaml": "scenario: subject\ncluster: {corosync_conf: refused.conf}\nsteps: [start: all]\n",
    "program.yaml": SCENARIO,
    "stubs.yaml": WITH_PACEMAKER % ("bundle.xml", "stand-ins") + FAILING_STEP,
    "agents.yaml": WITH_PACEMAKER % ("real.xml", "agents") + FAILING_STEP,
    "passing-stubs.yaml": WITH_PACEMAKER % ("bundle.xml", "stand-ins"),
    "passing-agents.yaml": WITH_PACEMAKER % ("real.xml", "agents"),
    "service.yaml": SERVICE,
    "votesim.yaml": "test: {scenarios: [program.yaml, plain.yaml]}\n",
    "crashes.py": "import ctypes as c, os\nos.system('corosync-cmapctl totem.')\n"
                  "c.CDLL('libvotequorum.so.8').votequorum_initialize(c.byref(c.c_uint64()), None)\nos.abort()\n",
    "covered.c": "int main(void) { return 0; }\n",
}
# Every command is also given each of these by mistake, since an error may quote its input.
MISTAKEN = ["keyed.conf", "refused.conf", "cib.xml", "pacemaker.log", "only-pacemaker.log"]

# By the form of the command, as in inputs.py. Only an input that is refused may have the status 2.
INPUTS: dict[str, list[Input]] = {
    "init": [given("key", "", 0, ("sh", "-c", "./covered; corosync-quorumtool -m"))],
    "test": [given("key", "", 1)],
    "run": [given("key", "program.yaml", 1, programs=None), given("real", "program.yaml", 1, programs=None, real=None),
            given("refused", "refused.yaml", 1), given("stubs", "stubs.yaml", 1, programs=None), given("agents", "agents.yaml", 1, programs=None)],
    "probe": [given("key", "keyed.conf", 1, ("/usr/bin/python3", "-S", "crashes.py"))],
    "coverage": [given("key", "covered-runs", 0)],
    "check": [given("all", "keyed.conf program.yaml stubs.yaml agents.yaml", 0), given("refused", "refused.conf pasted.conf refused.yaml", 2)],
    "lint": [given("all", "program.yaml stubs.yaml", 1)],
    "fmt": [given("key", "program.yaml", 0)],
    "new": [given("conf", "keyed.conf", 0), given("none", "", 0, feature="none")],
    "rules": [given("none", "I1", 0)],
    "replay": [given("key", "program.yaml", 0, programs=None, command="end; log 500"),
               given("agents", "agents.yaml", 0, programs=None, command="end; log 500")],
    "shrink": [given("key", "plain.yaml", 0), given("program", "program.yaml", 0, programs=None)],
    "exec": [given("key", "plain.yaml", 1, ("sh", "-c", "corosync-cmapctl totem.; ./covered; cp /etc/corosync/corosync.conf /var/lib"), node="1", step="1")],
    "explore": [given("key", "two-node.conf", 0, depth="1"), given("compare", "keyed.conf", 0, depth="1", compare="two-node.conf"),
                given("pasted", "pasted.conf", 2, depth="1"), given("refused", "refused.conf", 2)],
    "explore --cib": [given("cib", "two-node.conf", 0, cib="cib.xml", depth="1", seeds="1"), given("refused", "two-node.conf", 2, cib="refused.xml"),
                      given("durations", "two-node.conf", 2, cib="cib.xml", durations="pacemaker.log")],
    "swarm": [given("key", "two-node.conf", 0, runs="30"), given("program", "service.yaml", 1, programs=None, runs="4"),
              given("cib", "two-node.conf", 0, cib="cib.xml", runs="1")],
    "campaign": [given("key", "two-node.conf", 0, runs="10", output="out/campaign"),
                 given("program", "service.yaml", 1, programs=None, runs="4", output="out/campaign"),
                 given("cib", "two-node.conf", 0, cib="cib.xml", runs="1", output="out/campaign")],
    "diagnose": [given("log", "pacemaker.log", 0, conf="keyed.conf"), given("pasted", "pasted.log", 0)],
    "record": [given("log", "1=pacemaker.log", 0, conf="keyed.conf")],
    "explain": [given("key", "plain.yaml", 0, recording="plain.trace")],
    "doctor": [given("variable", "", 0)],
    "bench": [given("variable", "changes", 0, changes="10")],
}


def write_all(directory: pathlib.Path, program: str) -> None:
    for name, text in FILES.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)
    (directory / "agents/own/Db").chmod(0o755)
    subprocess.run(["gcc", "-g", "--coverage", "covered.c", "-o", "covered"], cwd=directory, check=True)
    subprocess.run([program, "run", "plain.yaml", "--trace=plain.trace", "--coverage=covered-runs"], cwd=directory, capture_output=True, check=False)


def markers_in(data: bytes) -> set[str]:
    """Also those that an output has encoded."""
    found = {match.decode() for match in re.findall(MARKER.encode() + rb"(?:_[a-y_]+)?", data)}
    if MARKER.encode().hex().encode() in data.lower():
        found.add("in hexadecimal")
    if any(base64.b64encode(MARKER.encode()[shift:][:6]) in data for shift in range(3)):
        found.add("in base64")
    return found


def markers_below(directory: pathlib.Path) -> dict[str, set[str]]:
    """By the name of each file that is not an unchanged input."""
    contents = {str(path.relative_to(directory)): path.read_bytes() for path in directory.rglob("*") if path.is_file()}
    return {name: found for name, data in contents.items() if data != FILES.get(name, "").encode() and (found := markers_in(data))}
