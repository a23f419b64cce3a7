- name: Restart each node in turn, while every VM keeps running
  hosts: nodes
  serial: 1
  gather_facts: false
  tasks:
    - name: Drain the node
      drain_node:
      register: drained
      failed_when: drained.state != 'Paused'
    - name: Restart the node
      ansible.windows.win_reboot:
    - name: Resume the node
      ansible.builtin.script: resume.ps1
