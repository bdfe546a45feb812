"""Small clusters for the tests of fencing."""

DEVICE = "device {\nmodel: net\nvotes: 1\n%snet {\nhost: 198.51.100.9\nalgorithm: ffsplit\n}\n}"
NAMES = ("north", "south", "east", "west")


def conf(quorum: str, ids: tuple[int, ...] = (1, 2), named: bool = True) -> str:
    """A corosync.conf with these lines in its quorum section."""
    nodes = "".join(f"node {{\nnodeid: {nodeid}\nring0_addr: 198.51.100.{i + 1}\n" + (f"name: {NAMES[i]}\n" if named else "") + "}\n"
                    for i, nodeid in enumerate(ids))
    return f"totem {{\nversion: 2\ncluster_name: shop\n}}\nnodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n"


def pairs(owner: str, values: dict[str, str]) -> str:
    """The nvpairs of one set."""
    return "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())


def device(name: str, agent: str, **parameters: str) -> str:
    """A fencing device."""
    return (f'<primitive id="{name}" class="stonith" type="{agent}">'
            f'<instance_attributes id="{name}-p">{pairs(name, parameters)}</instance_attributes></primitive>')


def boards(**of_north: str) -> str:
    """One IPMI device for each of two nodes."""
    return device("bmc-north", "fence_ipmilan", pcmk_host_list="north", **of_north) + device("bmc-south", "fence_ipmilan", pcmk_host_list="south")


def cib(properties: dict[str, str], devices: str = "", ids: tuple[int, ...] = (1, 2)) -> str:
    """A CIB with one service, vip."""
    nodes = "".join(f'<node id="{nodeid}" uname="{name}"/>' for nodeid, name in zip(ids, NAMES))
    return ('<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>\n'
            f'<crm_config><cluster_property_set id="o">{pairs("o", properties)}</cluster_property_set></crm_config>\n<nodes>{nodes}</nodes>\n'
            f'<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>{devices}</resources>\n'
            '<constraints/></configuration><status/></cib>\n')
