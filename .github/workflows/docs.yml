name: Docs

on:
  push:
    branches: [main]
  workflow_dispatch:

concurrency: docs

jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - id: pages
        uses: actions/configure-pages@v6
      # Builds the site and checks its links.
      - run: npm run docs
      - name: Build it again for its address
        run: npx vitepress build --base '${{ steps.pages.outputs.base_path }}/'
        working-directory: docs
      - uses: actions/upload-pages-artifact@v5
        with:
          path: docs/.vitepress/dist
      - id: deployment
        uses: actions/deploy-pages@v5
