approvedGitRepositories:
  - '**'

enableScripts: false

enableTelemetry: false

nodeLinker: node-modules

npmMinimalAgeGate: 3d

npmPreapprovedPackages:
  - '@backstage/*'
