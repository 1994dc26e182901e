name: Bug report
description: Something does not do what its documentation says
labels: [bug]
body:
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what did you expect?
      description: Include the whole error, with its `code`.
    validations:
      required: true
  - type: textarea
    id: reproduction
    attributes:
      label: The shortest program that shows it
      render: ts
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      placeholder: "@mtaio/core 1.7.0, Node 22.1, Valkey 8.0"
    validations:
      required: true
