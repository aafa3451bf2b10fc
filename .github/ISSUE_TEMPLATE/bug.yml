name: Bug report
description: The console, the server or the client library does something wrong.
body:
  - type: markdown
    attributes:
      value: Report a vulnerability privately, as SECURITY.md describes. Remove passwords, tokens and private values from what you paste.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce it
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Zoodeck's version and commit
      description: Settings shows both. `zoodeck --version` prints the version.
    validations:
      required: true
  - type: input
    id: ensemble
    attributes:
      label: The ensemble
      description: Its ZooKeeper version, the number of members, and any port-forward, load balancer or tunnel in between.
  - type: input
    id: platform
    attributes:
      label: Platform
      description: The operating system or container, the Node version, and the browser.
  - type: textarea
    id: log
    attributes:
      label: Log lines and configuration
      render: text
