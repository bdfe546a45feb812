# Scenarios in the words of other tools, for test_foreign_guesses.py. ./service prints "ready", and keeps running.
name: jepsen-halves
nodes: [n1, n2, n3, n4, n5]
time-limit: 60
generator:
  - start: all
  - nemesis: partition-random-halves
  - sleep: 10
  - nemesis: stop-partition
  - check: {quorate: yes}
---
name: jepsen-operations
nodes: 5
concurrency: 5
ops:
  - {type: info, f: start}
  - {type: info, f: kill, value: [n1, n2]}
  - {type: info, f: start, value: all}
checker: linearizable
---
test: jepsen-pauses
cluster: {size: 3}
steps:
  - start_cluster:
  - nemesis: {type: pause, targets: [2], duration: 30}
  - hammer-time: 3
  - resume: n3
  - eventually: {quorate: true}
---
name: jepsen-clocks
cluster: 3
steps:
  - boot: all
  - clock_skew: {target: 2, offset: 30s}
  - partition: halves
  - heal-network:
invariants: {split_brain: no}
---
name: jepsen-database
cluster: {nodes: 3}
db: ours
processes:
  db: {binary: ./service, nodes: all, autostart: true}
steps:
  - start: all
    verify: {stdout: {db: ready}}
  - kill: {process: db, node: 2}
---
name: jepsen-leader
cluster: {nodes: 3}
programs:
  - {name: db, cmd: ./service, node: 1, boot: yes}
mutex: {program: db, acquire: ready, release: stepped down}
steps:
  - start: all
  - isolate: {target: 1, duration: 20}
---
version: "3.8"
name: compose-service
services:
  app:
    image: debian:13
    command: ./service
    environment: [LEVEL=debug]
    deploy: {replicas: 3}
    restart: always
steps:
  - up: all
    expect: {logs: {app: [ready]}}
---
name: compose-two-services
cluster: {replicas: 3}
networks: {backend: {}}
services:
  db: {entrypoint: [./service], working_dir: ., volumes: ["./data:/data"]}
  web: {command: ./service, depends_on: [db], ports: ["80:80"], host: 1}
steps:
  - up: all
  - start: {service: db}
  - start: {service: web}
  - stop: {service: web}
---
name: compose-exec
cluster: {nodes: 3}
steps:
  - up: all
  - exec: {host: 1, cmd: echo hello}
    expect: {exit_code: 0, stdout: hello}
---
name: compose-network
cluster: {count: 3, name: demo}
steps:
  - up: all
  - network_disconnect: node3
    expect: {quorum: {3: false}}
  - network_connect: node3
---
name: compose-pause
cluster: {nodes: 3}
steps:
  - up:
  - pause: node-2
  - unpause: node-2
  - down: node-3
  - wait: {seconds: 5}
---
name: compose-short
cluster: {nodes: 2}
containers: {app: ./service}
steps:
  - up: all
  - run: app
    expect: {timeout: 5, output: {app: {1: ready}}}
  - signal: {program: app, signal: HUP}
---
name: actions-job
on: [push]
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - name: Start
        start: all
      - name: Crash
        uses: crash-node
        with: {node: 3}
---
name: actions-matrix
strategy:
  fail-fast: false
  matrix: {victim: [1, 2]}
cluster: {nodes: 3}
steps:
  - start: all
  - crash: ${{ matrix.victim }}
---
name: actions-run
env: {LEVEL: debug}
cluster: {nodes: 3}
steps:
  - start: all
  - name: Greet
    run: echo hello
    shell: bash
    expect: {returncode: 0}
---
name: actions-conditions
timeout-minutes: 10
cluster: {nodes: 3}
steps:
  - {id: first, start: all}
  - {crash: 3, if: always(), continue-on-error: true}
  - wait_for_quorum: 30
---
name: actions-services
cluster: {nodes: 3}
services:
  app: {run: ./service, runs-on: all, working-directory: ., enabled: true}
steps:
  - start: all
  - sleep: 5
    assert: {not_contains: {app: panic}}
---
name: actions-uses
cluster: {nodes: 3}
steps:
  - uses: votesim/start@v1
  - uses: votesim/partition@v1
    with: {groups: [[1, 2], [3]]}
  - uses: votesim/heal@v1
---
test: pytest-parametrize
parametrize: {victim: [1, 2]}
marks: [slow]
cluster: {nodes: 3}
steps:
  - start: all
  - kill_node: ${victim}
  - assert: cluster.quorate
---
test: pytest-raises
cluster: {nodes: 3}
steps:
  - start: all
  - mock: {node: 1, function: trackstart, side_effect: TRY_AGAIN}
  - trackstart: {node: 1}
    assert: {raises: TRY_AGAIN}
---
test: pytest-inject
fixtures: [cluster]
cluster: {nodes: 3}
steps:
  - start: all
  - inject: {node: 1, call: trackstart, error: TRY_AGAIN, count: 2}
  - watch: {on: all, name: app, flags: CHANGE}
teardown: [stop: all]
---
test: pytest-asserts
doc: Two of three nodes fail.
cluster: {nodes: 3}
steps:
  - start: all
  - crash: 2-3
    asserts:
      - is_quorate: no
      - members: [1]
  - assert: not quorate
---
test: pytest-capsys
cluster: {nodes: 3}
programs:
  app: {path: ./service, cwd: ., boot: true}
steps:
  - start: all
    assert: {stdout_contains: ready, exitcode: running}
---
test: pytest-repeat
cluster: {nodes: 3}
steps:
  - start: all
  - repeat:
      iterations: 2
      do: [restart_node: 2, sleep: 1]
---
scenario: tc-netem
cluster: {nodes: 3}
steps:
  - start: all
  - netem: {node: 3, delay: 10ms, loss: 1%}
---
scenario: tc-command-line
cluster: {nodes: 3}
steps:
  - start: all
  - {tc: qdisc add dev eth0 root netem delay 5ms, node: 2}
  - {tc: qdisc del dev eth0 root, node: 2}
---
scenario: tc-loss
cluster: {nodes: 3}
steps:
  - start: all
  - packet_loss: {between: [1, 2], rate: 3%}
  - delay: {src: 1, dst: 2, time: 20}
---
scenario: tc-cut
cluster: {nodes: 16}
steps:
  - start: all
  - cut: {from: 3, to: 1}
  - partition: [[1..8], [9..16]]
---
scenario: tc-link
cluster: {nodes: 3}
netem: {delay: 1ms, drop: 1%}
steps:
  - start: all
  - link: {src: 1, dst: 2, delay: 5ms, jitter: 1ms, packet_loss: 2}
  - degrade: {between: [2, 3], latency: 5ms}
---
scenario: tc-program
cluster: {nodes: 3}
daemons:
  app: {exec: ./service, hosts: [1, 2], on_boot: true, client_rules: no}
steps:
  - start: all
  - add_latency: {nodes: [1, 2], ms: 10}
  - {command: echo done, node: 1}
