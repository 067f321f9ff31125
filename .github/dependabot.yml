version: 2
updates:
  - package-ecosystem: npm
    directories: ["/", "/testing/azurite"]
    schedule:
      interval: weekly
    # Most compromised releases are withdrawn within days. Security updates don't wait.
    cooldown:
      default-days: 7
    groups:
      prisma:
        patterns: ["prisma", "@prisma/*"]
      mantine:
        patterns: ["@mantine/*"]
      react:
        patterns: ["next", "react", "react-dom", "@types/react", "@types/react-dom"]
      others:
        update-types: [minor, patch]
    ignore:
      # It follows the oldest supported version of Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
