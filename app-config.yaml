# What every way to run this workspace shares. `npm start` adds ports, database
# and clusters in a file of its own. docs/configuration.md describes all of it.
app:
  title: Stateful Apps
  baseUrl: http://localhost:3000
  listen:
    host: 127.0.0.1
    port: 3000
  # Every plugin among packages/app's dependencies is part of the app.
  packages: all
  # Old assets are kept for browsers that outlive a deployment; there is none here.
  disableStaticFallbackCache: true
  extensions:
    - page:catalog:
        config:
          path: /
    # Tabs of their own, and the card above all others on the overview.
    - entity-content:stateful-apps:
        config:
          group: false
    - entity-content:kubernetes/kubernetes:
        config:
          group: false
    - entity-card:stateful-apps
    - entity-card:catalog/depends-on-components: false
    - entity-card:catalog/depends-on-resources: false
    - entity-card:catalog/has-subcomponents: false

organization:
  name: Practice

backend:
  baseUrl: http://localhost:7007
  listen:
    host: 127.0.0.1
    port: 7007
  csp:
    connect-src: ["'self'"]
    img-src: ["'self'", 'data:']
  cors:
    origin: http://localhost:3000
    methods: [GET, HEAD, PATCH, POST, PUT, DELETE]
    credentials: true
  logger:
    # One line for each request would drown all others: members are asked every few seconds.
    overrides:
      - matchers: { service: rootHttpRouter }
        level: warn
      - matchers: { message: '/^Created new signing key/' }
        level: warn
      - matchers: { plugin: search }
        level: warn
  database:
    client: better-sqlite3
    connection: ':memory:'
  actions:
    # Templates, and assistants by MCP, may ask what these plugins offer.
    pluginSources: [stateful-apps]

auth:
  environment: development
  providers:
    guest:
      userEntityRef: user:default/guest
      ownershipEntityRefs:
        - user:default/guest
        - group:default/guests

permission:
  enabled: true

catalog:
  rules:
    - allow: [Component, System, Resource, Location]
  providers:
    # Apps that the templates create have a page as soon as they run, without a git host.
    statefulApps:
      schedule:
        frequency: { seconds: 5 }
        timeout: { seconds: 30 }
  # Paths are relative to packages/backend.
  locations:
    - type: file
      target: ../../examples/org.yaml
      rules:
        - allow: [User, Group]
    - type: file
      target: ../../examples/entities.yaml
    - type: file
      target: ../../templates/*/template.yaml
      rules:
        - allow: [Template]
    - type: file
      target: ../../catalog-info.yaml

search:
  collators:
    catalog:
      # The first index may be made before the catalog has anything, and search fails until the next one.
      schedule:
        frequency: { seconds: 30 }
        timeout: { minutes: 1 }
        initialDelay: { seconds: 10 }

techdocs:
  builder: local
  generator:
    runIn: local
  publisher:
    type: local

kubernetes:
  serviceLocatorMethod:
    type: multiTenant
  clusterLocatorMethods: []
