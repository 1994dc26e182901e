name: Bug report
description: Something doesn't work as documented
labels: [bug]
body:
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what did you expect?
      description: Include the full error and its `code`.
    validations:
      required: true
  - type: textarea
    id: reproduction
    attributes:
      label: Minimal reproduction
      render: ts
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      placeholder: "@mtaio/core 3.1.0, Node.js 26.15, Valkey 8.0"
    validations:
      required: true
