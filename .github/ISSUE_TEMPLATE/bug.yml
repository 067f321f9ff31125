name: Bug
description: Snapkeep does something wrong, or says something untrue.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        **Never attach a snapshot, a database backup or a recovery kit.** A snapshot contains all ACL tokens, private keys and values of its datacenter, and this issue is public.

        For a vulnerability, follow [the security policy](../security/policy) instead.
  - type: input
    id: snapkeep
    attributes:
      label: Snapkeep version
      description: The output of `snapkeep --version`.
    validations:
      required: true
  - type: input
    id: consul
    attributes:
      label: Consul version
      description: The first line of `consul version` on a server.
    validations:
      required: true
  - type: input
    id: host
    attributes:
      label: Node version and installation
      placeholder: Node 26 in a container, with SQLite
    validations:
      required: true
  - type: textarea
    id: happened
    attributes:
      label: What happened?
      description: What you did, what Snapkeep showed, and what you expected.
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: Log lines
      description: Remove any names and addresses that you don't want to publish.
      render: text
