name: Long tests

# Weekly, and after a change to the database's code. A release runs them, too.
on:
  schedule:
    - cron: "47 5 * * 1"
  workflow_dispatch:
  push:
    branches: [main]
    paths:
      - "prisma/**"
      - "core/engine/db/**"
      - "core/runtime/database/**"
      - "core/**/queries/**"
      - "core/**/*store.ts"
      - "core/**/*sql*.ts"
      - "**/*.long.integration.test.ts"
  pull_request:
    paths:
      - "prisma/**"
      - "core/engine/db/**"
      - "core/runtime/database/**"
      - "core/**/queries/**"
      - "core/**/*store.ts"
      - "core/**/*sql*.ts"
      - "**/*.long.integration.test.ts"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  long:
    name: Long tests
    uses: ./.github/workflows/suite.yml
    with:
      suite: long
      parts: "[1, 2]"
