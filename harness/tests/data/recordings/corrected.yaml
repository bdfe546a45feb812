# Stored runs whose verdict has changed because the release was wrong. A source is a file of the release's scenario library,
# "recording", or a stored probe: "client" or "store".
- releases: [bf28378, 74fcaf2]
  source: errors/log-lines.yaml
  names: [log-two-node-and-tie-breaker]
  reason: A reload makes every node of the ring read its file and log its warnings, also those that `on` leaves out.
- releases: [74fcaf2]
  source: qdevice/defect-vote-for-another-ring.yaml
  names: [defect-vote-for-another-ring]
  reason: There is no such defect. qnetd cancels the vote of a node that has moved to another ring.
- releases: [74fcaf2]
  source: recording
  names: [failing-no-power]
  reason: A `run` step on a node without power fails, and so does `exec` on a node that never becomes ready.
- releases: [bf28378]
  source: clients/slow.yaml
  names: [client-slow, client-slow-sees-the-past]
  reason: corosync refuses a token timeout below 200 ms.
- releases: [bf28378]
  source: errors/log-lines.yaml
  names: [log-tie-breaker-is-fine, log-barrier-not-stored, log-reload-kept, log-device-barred, log-two-node-off-for-a-device]
  reason: Daemons log why a setting is refused, and each failure to store expected votes.
- releases: [bf28378]
  source: errors/no-resources.yaml
  names: [qdevice-no-resources, qdevice-no-resources-once-registered]
  reason: With a full send queue, `qdevice_register` returns TRY_AGAIN, and the other calls of a device return OK.
