# Gathers the facts of a node, and checks the result of each module that the manual lists.
- hosts: node-2
  tasks:
    - assert:
        that: [ansible_facts.hostname == 'node-2', ansible_facts.memtotal_mb == 4096, ansible_facts.processor_vcpus == 16]
    - ansible.windows.win_ping:
    - ansible.windows.win_file: {path: 'C:\work', state: directory}
    - ansible.windows.win_copy: {content: hello, dest: 'C:\work\note.txt'}
    - ansible.windows.win_stat: {path: 'C:\work\note.txt'}
      register: note
      failed_when: note.stat.size != 5
    - ansible.windows.win_powershell: {script: (Get-ClusterNode).Count}
      register: counted
      failed_when: counted.output != [3]
    - ansible.windows.win_shell: Get-Content note.txt; [Console]::In.ReadLine(); exit 4
      args: {chdir: 'C:\work', stdin: typed}
      register: shell
      failed_when: shell.stdout_lines != ['hello', 'typed'] or shell.rc != 4
    - ansible.windows.win_command: hostname
      register: named
      failed_when: named.stdout_lines != ['node-2']
    - ansible.windows.win_feature: {name: [Hyper-V, Failover-Clustering]}
      register: features
      failed_when: features.changed or not features.success
    - ansible.windows.win_service: {name: clussvc}
      register: service
      failed_when: service.changed or service.state != 'running' or service.start_mode != 'auto' or service.username != 'LocalSystem'
    - ansible.windows.win_service: {name: MSiSCSI, state: started, start_mode: auto}
      register: service
      failed_when: not service.changed or service.state != 'running'
    - ansible.windows.win_shell: $service = Get-Service MSiSCSI; "$($service.Status) $($service.StartType)"
      register: shell
      failed_when: shell.stdout_lines != ['Running Automatic']
    - ansible.windows.win_service: {name: MSiSCSI, description: other}
      register: service
      ignore_errors: true
    - assert:
        that: service.failed
    - ansible.windows.win_service: {name: MSiSCSI, state: stopped, start_mode: manual}
      register: service
      failed_when: not service.changed or service.state != 'stopped'
    - ansible.windows.win_file: {path: 'C:\work', state: absent}
      register: removed
      failed_when: not removed.changed
