<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="fenced-nodes-stay-off" name="stonith-action" value="off"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <group id="web">
        <primitive id="address" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="address-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="server" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="server-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <clone id="data-clone">
        <meta_attributes id="data-meta">
          <nvpair id="data-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="data" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="data-monitor" name="monitor" interval="10s"/>
            <op id="data-monitor-promoted" name="monitor" interval="9s" role="Promoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="web-with-data" rsc="web" with-rsc="data-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="data-before-web" first="data-clone" first-action="promote" then="web" then-action="start"/>
      <rsc_location id="primary-prefers" rsc="data-clone">
        <rule id="primary-on-node3" role="Promoted" score="100">
          <expression id="is-node3" attribute="#uname" operation="eq" value="node3"/>
        </rule>
        <rule id="primary-on-node1" role="Promoted" score="50">
          <expression id="is-node1" attribute="#uname" operation="eq" value="node1"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
