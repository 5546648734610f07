# Base configuration of this workspace. `npm start` adds ports, database and
# clusters in a generated file. See docs/reference/configuration.md for the plugin's keys.
app:
  title: Stateful Apps
  baseUrl: http://localhost:3000
  listen:
    host: 127.0.0.1
    port: 3000
  # Load every plugin that packages/app depends on.
  packages: all
  # The cache serves the assets of earlier deployments, which a local run lacks.
  disableStaticFallbackCache: true
  extensions:
    - app/routes:
        config:
          redirects: [{ from: /, to: /stateful-apps }]
    - page:home:
        config:
          defaultConfig:
            - {
                component: MyStatefulApps,
                column: 0,
                row: 0,
                width: 12,
                height: 6,
              }
    # It calls a server on the internet.
    - home-page-widget:home/random-joke: false
    # Show both as top-level tabs, and put the card first on the overview.
    - entity-content:stateful-apps:
        config:
          group: false
    - entity-content:kubernetes/kubernetes:
        config:
          group: false
    - entity-card:stateful-apps
    - entity-card:stateful-apps/group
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
    # Pods are probed every few seconds, so request logs would hide everything else.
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
    # Expose the plugin's actions to templates and MCP clients.
    pluginSources: [stateful-apps]

auth:
  environment: development
  providers:
    guest:
      userEntityRef: user:default/guest
      ownershipEntityRefs:
        - user:default/guest
        - group:default/guests

events:
  # One process needs no event bus, and looking for one logs warnings.
  useEventBus: never

permission:
  enabled: true

statefulApps:
  access:
    # Everyone signs in to this demo as a guest. Never trust guests in production.
    adminGroups: [group:default/guests]

scaffolder:
  # Resumes a task after a restart. All templates here can repeat their steps.
  taskRecovery:
    enabled: true

catalog:
  rules:
    - allow: [Component, System, Resource, Location]
  providers:
    # Add apps that templates create to the catalog, without a Git host.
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
      # Index often: if the first run finds an empty catalog, search fails until the next.
      schedule:
        frequency: { seconds: 30 }
        timeout: { minutes: 1 }
        initialDelay: { seconds: 10 }

kubernetes:
  serviceLocatorMethod:
    type: multiTenant
  clusterLocatorMethods: []
