<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <clone id="database-clone">
        <meta_attributes id="database-meta">
          <nvpair id="database-promotable" name="promotable" value="true"/>
          <nvpair id="database-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="database" class="ocf" provider="heartbeat" type="pgsqlms">
          <instance_attributes id="database-parameters">
            <nvpair id="database-bindir" name="bindir" value="/var/lib/postgresql/bin"/>
            <nvpair id="database-pgdata" name="pgdata" value="/var/lib/postgresql/example"/>
            <nvpair id="database-pghost" name="pghost" value="/tmp"/>
          </instance_attributes>
          <operations>
            <op id="database-start" name="start" interval="0" timeout="60s"/>
            <op id="database-stop" name="stop" interval="0" timeout="60s"/>
            <op id="database-promote" name="promote" interval="0" timeout="30s"/>
            <op id="database-demote" name="demote" interval="0" timeout="120s"/>
            <op id="database-notification" name="notify" interval="0" timeout="60s"/>
            <op id="database-monitor-primary" name="monitor" role="Promoted" interval="15s" timeout="10s"/>
            <op id="database-monitor-standby" name="monitor" role="Unpromoted" interval="16s" timeout="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="address-parameters">
          <nvpair id="address-ip" name="ip" value="10.0.0.100"/>
          <nvpair id="address-netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="address-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="address-with-primary" rsc="address" with-rsc="database-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="promote-then-start" first="database-clone" first-action="promote" then="address" then-action="start" symmetrical="false"/>
      <rsc_order id="demote-then-stop" first="database-clone" first-action="demote" then="address" then-action="stop" symmetrical="false"/>
    </constraints>
  </configuration>
  <status/>
</cib>
