# Drains and resumes two nodes in turn, and stops at the first node that does not come back.
- hosts: HV01,HV02
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - ansible.builtin.raw: if ((Get-ClusterNode {{ inventory_hostname }}).State -ne 'Up') { exit 1 }
    - ansible.builtin.raw: Suspend-ClusterNode {{ inventory_hostname }} -Drain -Wait
    - ansible.builtin.raw: Resume-ClusterNode {{ inventory_hostname }}
