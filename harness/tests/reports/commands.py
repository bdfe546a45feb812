"""Finds the commands and procedures in a report that are not on the short list of those that only read."""

import re

READ_ONLY = re.compile(r"""(?:
    corosync\ -[tv]\b | corosync-(?:quorumtool|cfgtool|qdevice-tool)\ -s\b | systemctl\ (?:status|is-enabled)\b | journalctl\b
  | cibadmin\ --query | pcs\ cluster\ cib\ | crm\ configure\ save\ | crm_verify\ -[LV] | crm_mon\ - | crm_resource\ --why
  | crm_simulate\ (?:--live-check|-Ls) | stonith_admin\ --(?:list|history\ '\*')(?!\ --) | sbd\ -d\ DISK\ (?:dump|list) | drbdadm\ status
  | pvecm\ status | ha-manager\ (?:status|config) | pvesm\ list | ip\ (?:address|link|-s\ link)(?!\ (?:add|del|set)) | ping\ - | ss\ -ulpn | uname\ -n
  | (?:\S*/)?votesim\ (?:explore|run)\b
)""", re.X)
COMMAND = re.compile(r"""(?<![\w/.'-])(?<!-u\ )(?:
    (?:pcs|crm|booth)\ (?:cluster|configure|constraint|corosync|grant|host|node|property|qdevice|quorum|ra|resource|stonith|ticket)\b
  | (?:pvecm|pvesm|ha-manager|systemctl|drbdadm|apt|apt-get|dnf|zypper|firewall-cmd|iptables)\ [a-z-] | if(?:up|down)\b | ip\ (?:-s|link|addr|route)
  | (?:crm_[a-z]+|cibadmin|stonith_admin|attrd_updater|corosync|corosync-[a-z-]+|sbd|ethtool|dlm_tool|ping|ss|uname)\ --?[a-zA-Z0-9]
  | corosync-keygen | sbd\ (?:query|test)- | (?:cp|mv|rm|nano|vi|scp)\ [/-] | `
)""", re.X)
# A sentence that tells the reader to act on the cluster, rather than naming a setting.
PROCEDURE = re.compile(r"""(?:^|[.:;]\ |\b(?:[Tt]hen|First|first),?\ )(?:
    Restart|Reboot|Reload|Stop|Start(?!,|\ of)|Copy|Install|Upgrade|Disarm|Delete|Clean\ up|Confirm|Switch|Overwrite|Restore|Bring|Boot
  | restart|reboot|reload|disarm
)\ (?!does|applies|that|with\b|from|is\b)\w""", re.X)


def changing(text: str) -> list[str]:
    """The start of each command or procedure that may change a cluster."""
    text = " ".join(text.split())
    commands = [match.start() for match in COMMAND.finditer(text) if not READ_ONLY.match(text, match.start())]
    return [text[start:start + 60] for start in commands + [match.start() for match in PROCEDURE.finditer(text)]]
