version: 2
updates:
  - package-ecosystem: nuget
    directories: [/, /tests]
    schedule:
      interval: weekly
    groups:
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directories: [/src/editor, /tests]
    schedule:
      interval: weekly
    groups:
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: docker
    directories: [/]
    schedule:
      interval: weekly
  - package-ecosystem: github-actions
    directories: [/]
    schedule:
      interval: weekly
