apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: consul-cluster
  title: Consul cluster
  description: Consul servers that never share a node, leave gracefully and keep their data where you choose
  tags: [stateful, consul, kubernetes]
spec:
  owner: maintainers
  type: service
  parameters:
    - title: App and owner
      required: [name, owner]
      properties:
        name:
          title: Name
          description: Of the app and of its component in the catalog. Lower-case letters, digits and hyphens, beginning with a letter.
          type: string
          pattern: '^[a-z]([-a-z0-9]*[a-z0-9])?$'
          maxLength: 52
          ui:field: EntityNamePicker
          ui:autofocus: true
        description:
          title: Description
          description: What it is for, in a sentence.
          type: string
          maxLength: 500
        owner:
          title: Owner
          description: >-
            The group or user who looks after it. Owners see it and may delete
            it: choose yourself or a group of yours, or you may not see it.
          type: string
          ui:field: StatefulAppOwnerPicker
          ui:options:
            catalogFilter:
              kind: [Group, User]
        # A RepoUrlPicker cannot be left empty: it fills in a host by itself and
        # then asks for the rest.
        repository:
          title: Repository for its catalog-info.yaml
          description: >-
            On GitHub, as owner/repository; Backstage has to be set up for that.
            It will be created, unless the catalog has the component already.
            Leave it empty, and the catalog reads the component from the
            cluster.
          type: string
          pattern: '^[-\w]+/[-.\w]+$'
          maxLength: 140
    - title: Place
      required: [place, storage]
      properties:
        place:
          title: Place
          type: object
          ui:field: ClusterNamespacePicker
          properties:
            cluster: { title: Cluster, type: string }
            namespace: { title: Namespace, type: string }
        storage:
          title: Storage
          type: object
          ui:field: StorageClassPicker
          properties:
            type: { title: Where the data lie, type: string }
            storageClass: { title: Storage class, type: string }
            size: { title: Size of each volume, type: string }
            accessMode: { title: Access mode, type: string }
    - title: Options
      properties:
        preset:
          title: Preset
          description: >-
            Recommended: servers start at once, are probed without asking for a
            leader, and autopilot keeps a quorum. Course: small and unprotected,
            for teaching; servers start one after another, without a probe. The
            course's own cluster has no volume and does not encrypt gossip:
            choose that, too.
          type: string
          default: recommended
          enum: [recommended, course]
          enumNames: [Recommended, Course]
          ui:widget: radio
        servers:
          title: Servers
          description: Three bear the loss of one, five of two. An even number bears no more than one less.
          type: integer
          default: 3
          enum: [1, 3, 5, 7, 9]
        antiAffinity:
          title: Servers on one node
          description: A node that is lost takes every server on it along.
          type: string
          default: required
          enum: [required, preferred, 'off']
          enumNames:
            - Never; a server without a node of its own waits
            - Avoided where there are nodes enough
            - Allowed
          ui:widget: radio
        gossipEncryption:
          title: Encrypt gossip
          description: Only servers with the key, which is made for this cluster, may join.
          type: boolean
          default: true
        tls:
          title: TLS between servers, HTTPS for clients
          description: By certificates of an authority of its own, kept in a Secret. They end after a year; run this template with the same input in the last 30 days, and do what its log says.
          type: boolean
          default: false
        acls:
          title: Access control
          description: Enables ACLs. The management token is stored in a Secret. Health checks and backups use it if Backstage has useAppSecrets enabled.
          type: boolean
          default: false
        backupSchedule:
          title: Backup schedule
          description: >-
            Optional. An interval such as 6h, a cron expression in UTC, @daily,
            or off. Requires backups to be enabled in Backstage. Default: the
            schedule in Backstage's config.
          type: string
          maxLength: 200
        podSecurity:
          title: Pod security
          description: >-
            The Recommended preset already meets Pod Security restricted.
            The preflight checks what the namespace admits. Changing this
            for an existing app replaces its pods.
          type: string
          default: default
          enum: [default, restricted, arbitrary-uid]
          enumNames:
            - As the preset
            - Pod Security restricted
            - Restricted, with a UID that the platform assigns (OpenShift)
          ui:widget: radio
    - title: Preflight
      properties:
        preflight:
          title: Preflight
          type: string
          ui:field: PreflightReview
          ui:backstage:
            review:
              show: false
          ui:options:
            action: stateful-apps:consul:create
            input:
              cluster: '{place.cluster}'
              namespace: '{place.namespace}'
              name: '{name}'
              entityRef: 'component:default/{name}'
              entity:
                owner: '{owner}'
                description: '{description}'
              preset: '{preset}'
              servers: '{servers}'
              persistence: '{storage}'
              antiAffinity:
                type: '{antiAffinity}'
              gossipEncryption: '{gossipEncryption}'
              tls: '{tls}'
              acls: '{acls}'
              backupSchedule: '{backupSchedule}'
              podSecurity: '{podSecurity}'
            # The repository describes the component then.
            unless:
              entity: '{repository}'
  steps:
    - id: create
      name: Create the Consul cluster
      action: stateful-apps:consul:create
      input:
        cluster: ${{ parameters.place.cluster }}
        namespace: ${{ parameters.place.namespace }}
        name: ${{ parameters.name }}
        entityRef: component:default/${{ parameters.name }}
        # Either the StatefulSet describes the component or a repository does.
        entity: >-
          ${{ undefined if parameters.repository else
          { owner: parameters.owner, description: parameters.description } }}
        # The repository is registered later. Until then, others could register the component.
        expectedOwner: ${{ parameters.owner }}
        preset: ${{ parameters.preset }}
        servers: ${{ parameters.servers }}
        persistence: ${{ parameters.storage }}
        antiAffinity:
          type: ${{ parameters.antiAffinity }}
        gossipEncryption: ${{ parameters.gossipEncryption }}
        tls: ${{ parameters.tls }}
        acls: ${{ parameters.acls }}
        backupSchedule: ${{ parameters.backupSchedule }}
        podSecurity: ${{ parameters.podSecurity }}
    # After the app: what fails here leaves an app that the next try finds as it
    # is, whereas a repository that is left behind stands in its way.
    - id: known
      name: 'Repository: look for the component'
      if: ${{ parameters.repository }}
      action: catalog:fetch
      input:
        entityRef: component:default/${{ parameters.name }}
        optional: true
    - id: describe
      name: 'Repository: write catalog-info.yaml'
      if: ${{ parameters.repository and not steps.known.output.entity }}
      action: fetch:template
      input:
        url: ./skeleton
        values:
          name: ${{ parameters.name }}
          description: ${{ parameters.description }}
          owner: ${{ parameters.owner }}
          cluster: ${{ parameters.place.cluster }}
          namespace: ${{ parameters.place.namespace }}
    - id: publish
      name: 'Repository: publish'
      if: ${{ parameters.repository and not steps.known.output.entity }}
      action: publish:github
      input:
        repoUrl: github.com?owner=${{ parameters.repository | replace('/', '&repo=') }}
        description: ${{ parameters.description }}
    - id: register
      name: 'Repository: register the component'
      if: ${{ steps.publish.output.repoContentsUrl }}
      action: catalog:register
      input:
        repoContentsUrl: ${{ steps.publish.output.repoContentsUrl }}
    - id: wait
      name: Wait until every server is ready and in the catalog
      action: stateful-apps:wait-ready
      input:
        cluster: ${{ steps.create.output.cluster }}
        namespace: ${{ steps.create.output.namespace }}
        name: ${{ steps.create.output.name }}
        entityRef: ${{ steps.create.output.entityRef }}
  output:
    links:
      - title: Its live tab
        icon: dashboard
        url: ${{ steps.create.output.tabPath }}
      - title: Its page in the catalog
        icon: catalog
        entityRef: ${{ steps.create.output.entityRef }}
    text:
      - title: Members
        content: |
          ```
          ${{ steps.wait.output.members }}
          ```
