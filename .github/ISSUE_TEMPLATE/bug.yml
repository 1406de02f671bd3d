name: Something is wrong
description: A member, a command or a check does not do what the docs say.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Could someone cause it on purpose, from outside? Then report it in private instead: Security → Report a
        vulnerability.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: With the exact command or code, and the whole error message or stack trace.
    validations:
      required: true
  - type: textarea
    id: evidence
    attributes:
      label: What shows it
      description: >-
        For `scripts/verify` and the tests: the seed, trace and step that they print, or `target/rollcall/verdict.json`.
        For a running cluster: the output of `scripts/rollcall status` and `scripts/rollcall doctor`, and of
        `scripts/rollcall journal` if the journal is on.
      render: text
  - type: input
    id: version
    attributes:
      label: Version of Rollcall
      description: The release, or the commit that you built.
    validations:
      required: true
  - type: dropdown
    id: store
    attributes:
      label: Store
      options:
        - FoundationDB
        - embedded
        - none, or does not matter
    validations:
      required: true
  - type: input
    id: environment
    attributes:
      label: Versions of Java, FoundationDB and the operating system
      placeholder: Temurin 25.0.3, FoundationDB 7.3.79, Debian 12
