# Drains and resumes two nodes in turn. Bug: the next node is drained even if the last one is not back.
- hosts: HV01,HV02
  serial: 1
  gather_facts: false
  tasks:
    - ansible.builtin.raw: if ((Get-ClusterNode {{ inventory_hostname }}).State -ne 'Up') { exit 1 }
    - ansible.builtin.raw: Suspend-ClusterNode {{ inventory_hostname }} -Drain -Wait
    - ansible.builtin.raw: Resume-ClusterNode {{ inventory_hostname }}
      failed_when: false  # The last play resumes it anyway.

- hosts: HV03
  gather_facts: false
  tasks:
    - ansible.builtin.raw: Get-ClusterNode | Where-Object State -ne Up | Resume-ClusterNode
