apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: consul-cluster
  title: Consul cluster
  description: Creates Consul servers with anti-affinity, graceful leave and the storage that you choose
  tags: [stateful, consul, kubernetes]
spec:
  owner: maintainers
  type: service
  # Enables Retry. A repeated step resumes from its checkpoints.
  EXPERIMENTAL_recovery:
    EXPERIMENTAL_strategy: startOver
  parameters:
    - title: App
      required: [name, owner]
      # Keeps a repository's field below Delivery.
      ui:order:
        [
          name,
          owner,
          servers,
          allSettings,
          delivery,
          repository,
          pullRequest,
          '*',
        ]
      properties:
        name:
          title: Name
          description: Lowercase letters, digits and hyphens.
          type: string
          # The review lists the values with a default first.
          default: ''
          pattern: '^\s*[a-z]([-a-z0-9]{0,50}[a-z0-9])?\s*$'
          errorMessage:
            pattern: must be up to 52 lowercase letters, digits and hyphens, such as my-shop. Start with a letter, and do not end with a hyphen.
          ui:autofocus: true
        owner:
          title: Owner
          description: Choose yourself or your group, or you may lose access.
          type: string
          ui:field: StatefulAppOwnerPicker
          # A field that is not registered has no label.
          ui:placeholder: Owner
          ui:options:
            catalogFilter:
              kind: [Group, User]
        servers:
          title: Servers
          description: Three tolerate one failure, five tolerate two.
          type: integer
          default: 3
          enum: [1, 3, 5, 7, 9]
        allSettings:
          title: Show all settings
          type: boolean
          ui:backstage:
            review:
              show: false
      allOf:
        - if:
            anyOf:
              - required: [allSettings]
                properties: { allSettings: { const: true } }
              # A repository must agree with Delivery, so it reveals that choice.
              - required: [repository]
              - required: [pullRequest]
          then:
            properties: &settings
              delivery:
                title: Delivery
                type: string
                default: apply
                enum: [apply, repository, pullRequest]
                enumNames:
                  - Apply to the cluster
                  - Apply, and keep catalog-info.yaml in a new repository
                  - Open a pull request, and change no cluster
                ui:widget: radio
              description:
                title: Description
                description: What the app is for, in one sentence.
                type: string
                maxLength: 500
              preset:
                title: Preset
                description: >-
                  Recommended: servers start in parallel, each is ready once it is a
                  voter, autopilot enforces min_quorum, and clients need the CA and a token.
                  Course: for training; servers start one at a time, without a probe,
                  and any pod can read all keys. With either preset, you choose the storage on the next page.
                type: string
                default: recommended
                enum: [recommended, course]
                enumNames: [Recommended, Course]
                ui:widget: radio
              antiAffinity:
                title: Anti-affinity
                description: If a node fails, every server on it fails too.
                type: string
                default: required
                enum: [required, preferred, 'off']
                enumNames:
                  - Required (one server per node; extra servers stay Pending)
                  - Preferred (separate nodes if there are enough)
                  - Off (servers can share a node)
                ui:widget: radio
              gossipEncryption:
                title: Encrypt gossip
                description: Generates a gossip key for this cluster. Only agents with the key can join.
                type: boolean
                default: true
              tls:
                title: TLS between servers, HTTPS for clients
                description: Generates a CA and a certificate for ten years, and stores them in Secrets.
                # A blank value leaves the choice to the action. A checkbox would override the preset.
                default: ''
                enum: ['', true, false]
                enumNames: [Default (on with Recommended or ACLs), 'On', 'Off']
                ui:widget: radio
              acls:
                title: ACLs
                description: Without ACLs, any pod can read and write all keys. The management token is stored in a Secret.
                default: ''
                enum: ['', true, false]
                enumNames: [Default (on with Recommended), 'On', 'Off']
                ui:widget: radio
              datacenter:
                title: Datacenter
                description: >-
                  Optional. It cannot change later. Default: the datacenter in
                  Backstage's config, or dc1.
                type: string
                maxLength: 64
              backupSchedule:
                title: Backup schedule
                description: >-
                  Optional. An interval such as 6h, a cron expression in UTC, @daily,
                  or off. Requires backups to be enabled in Backstage. Default: the
                  schedule in Backstage's config.
                type: string
                maxLength: 200
              cpu:
                title: CPU request
                description: 'For each pod. Default: the value in Backstage’s config, or 50m. The preset Course has none.'
                type: string
                maxLength: 32
                pattern: '^\s*(\+?(\d+(\.\d*)?|\.\d+)(\s*[numk]|[eE][-+]?\d+)?\s*)?$'
                errorMessage:
                  pattern: must be a number of cores, such as 0.5, or of thousandths, such as 500m.
              memory:
                title: Memory request
                description: 'For each pod. Default: the value in Backstage’s config, or 64Mi. The preset Course has none.'
                type: string
                maxLength: 32
                pattern: '^\s*(\+?([\d.]+\s*([kmgtpeKMGTPE][iI][bB]?|[kMGTPE]|[eE]\+?\d+)|[\d.]{7,}m?)\s*)?$'
                errorMessage:
                  pattern: must be a size with its unit, such as 256Mi or 1Gi.
              image:
                title: Image
                description: >-
                  A version or an image. Default: the image in Backstage's config, or hashicorp/consul:1.22.5.
                  Consul 1.22 no longer gets fixes, and the current release, 2.1, is untested
                  with these plugins.
                type: string
                maxLength: 512
                pattern: '^\s*([\w\[]([-\w.@+/\]]|:(?!/))*\s*)?$'
                errorMessage:
                  pattern: must be a version, such as 1.22.5, or an image, such as hashicorp/consul:1.22.5, without https://.
              imagePullSecret:
                title: Image pull Secret
                description: Optional. For a private registry, the name of a Secret in the app's namespace.
                type: string
                maxLength: 253
                pattern: '^\s*([A-Za-z0-9]([-.A-Za-z0-9]*[A-Za-z0-9])?\s*)?$'
                errorMessage:
                  pattern: must be the name of one Secret, such as registry-login.
              podSecurity:
                title: Pod security
                description: >-
                  The Recommended preset already meets Pod Security restricted.
                  The preflight checks what the namespace admits.
                type: string
                default: default
                enum: [default, restricted, arbitrary-uid]
                enumNames:
                  - Preset default
                  - Pod Security restricted
                  - Restricted, with a UID that the platform assigns (OpenShift)
                ui:widget: radio
        # The steps go by these two fields, which API callers can send alone.
        - if:
            anyOf:
              - required: [repository]
              - {
                  required: [delivery],
                  properties: { delivery: { const: repository } },
                }
          then:
            required: [repository]
            properties:
              repository:
                title: Repository for catalog-info.yaml
                description: >-
                  A new GitHub repository, as owner/repository. It is not created if the component is already in the catalog.
                type: string
                pattern: '^\s*[-\w]+/[-.\w]+\s*$'
                errorMessage:
                  pattern: must be owner/repository. For https://github.com/acme/deploy, enter acme/deploy.
                maxLength: 140
        - if:
            required: [delivery, repository]
            not: { properties: { delivery: { const: repository } } }
          then:
            properties:
              repository:
                not: {}
                errorMessage:
                  not: must be empty, unless you choose its delivery.
        - if:
            anyOf:
              - required: [pullRequest]
              - {
                  required: [delivery],
                  properties: { delivery: { const: pullRequest } },
                }
          then:
            required: [pullRequest]
            properties:
              pullRequest:
                title: Repository for the pull request
                description: >-
                  An existing GitHub repository, as owner/repository. The pull request adds one folder with the manifests and catalog-info.yaml.
                type: string
                pattern: '^\s*[-\w]+/[-.\w]+\s*$'
                errorMessage:
                  pattern: must be owner/repository. For https://github.com/acme/deploy, enter acme/deploy.
                maxLength: 140
        - if:
            required: [delivery, pullRequest]
            not: { properties: { delivery: { const: pullRequest } } }
          then:
            properties:
              pullRequest:
                not: {}
                errorMessage:
                  not: must be empty, unless you choose its delivery.
    - title: Cluster and storage
      required: [place, storage]
      properties:
        place:
          title: Cluster and namespace
          type: object
          ui:field: ClusterNamespacePicker
          ui:options:
            renderField: pullRequest
          properties:
            cluster: { title: Cluster, type: string }
            namespace: { title: Namespace, type: string }
        storage:
          title: Storage
          type: object
          ui:field: StorageClassPicker
          ui:options:
            detailsField: allSettings
            renderField: pullRequest
          properties:
            type:
              title: Storage type
              type: string
              enum: [claim, emptyDir, none]
              enumNames: [PVC, Pod volume (emptyDir), No volume]
            storageClass: { title: StorageClass, type: string }
            size: { title: Size of each volume, type: string }
            accessMode: { title: Access mode, type: string }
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
            renderField: pullRequest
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
              datacenter: '{datacenter}'
              backupSchedule: '{backupSchedule}'
              podSecurity: '{podSecurity}'
              resources:
                requests: { cpu: '{cpu}', memory: '{memory}' }
              image: '{image}'
              imagePullSecrets: ['{imagePullSecret}']
              ifExists: refuse
            # With a repository, its catalog-info.yaml describes the component.
            unless:
              entity: '{repository}'
            labels:
              entity.owner: Owner
              entity.description: Description
              datacenter: Datacenter
              backupSchedule: Backup schedule
              resources.requests.cpu: CPU request
              resources.requests.memory: Memory request
              imagePullSecrets.0: Image pull Secret
        # Only for the review, where it replaces the typed image.
        resolvedImage:
          title: Image
          type: string
          ui:field: StatefulAppImage
          ui:widget: hidden
          ui:options: { kind: consul }
      # The settings again, without a condition. Shown or not, each one gets its
      # default, is validated, and has its title in the review.
      allOf:
        - properties: *settings
        - properties:
            description: { ui:widget: hidden }
            preset: { ui:widget: hidden }
            antiAffinity: { ui:widget: hidden }
            gossipEncryption: { ui:widget: hidden }
            tls: { ui:widget: hidden }
            acls: { ui:widget: hidden }
            datacenter: { ui:widget: hidden }
            backupSchedule: { ui:widget: hidden }
            cpu: { ui:widget: hidden }
            memory: { ui:widget: hidden }
            image: { ui:widget: hidden }
            imagePullSecret: { ui:widget: hidden }
            podSecurity: { ui:widget: hidden }
            delivery: { ui:widget: hidden }
            repository:
              title: Repository for catalog-info.yaml
              type: string
              ui:widget: hidden
            pullRequest:
              title: Repository for the pull request
              type: string
              ui:widget: hidden
  steps:
    - id: create
      name: Create the Consul cluster
      action: stateful-apps:consul:create
      input:
        mode: ${{ 'render' if parameters.pullRequest else 'apply' }}
        targetPath: manifests
        useDefaults: true
        protectClaims: true
        cluster: ${{ parameters.place.cluster }}
        namespace: ${{ parameters.place.namespace }}
        name: ${{ parameters.name | trim }}
        entityRef: component:default/${{ parameters.name | trim }}
        # Either the StatefulSet describes the component or a repository does.
        entity: >-
          ${{ undefined if parameters.repository or parameters.pullRequest else
          { owner: parameters.owner, description: parameters.description } }}
        # The repository is registered later. Until then, others could register the component.
        expectedOwner: ${{ parameters.owner }}
        preset: ${{ parameters.preset }}
        servers: ${{ parameters.servers }}
        persistence: ${{ parameters.storage }}
        antiAffinity:
          type: ${{ parameters.antiAffinity }}
        gossipEncryption: ${{ parameters.gossipEncryption }}
        # A render requires both values, so a pull request gets those of a new app.
        tls: >-
          ${{ parameters.tls if parameters.tls === false or not parameters.pullRequest else
          (parameters.tls or parameters.acls or parameters.preset != 'course') }}
        acls: >-
          ${{ parameters.acls if parameters.acls === false or not parameters.pullRequest else
          (parameters.acls or parameters.preset != 'course') }}
        datacenter: ${{ parameters.datacenter }}
        backupSchedule: ${{ parameters.backupSchedule }}
        podSecurity: ${{ parameters.podSecurity }}
        resources:
          requests:
            cpu: ${{ parameters.cpu }}
            memory: ${{ parameters.memory }}
        image: ${{ parameters.image }}
        imagePullSecrets: ${{ [parameters.imagePullSecret] if (parameters.imagePullSecret or '') | trim else undefined }}
        ifExists: refuse
    # The repository is created after the app: a retry reuses an existing app,
    # but would fail on a leftover repository.
    - id: known
      name: 'Repository: check whether the component exists'
      if: ${{ parameters.repository and not parameters.pullRequest }}
      action: catalog:fetch
      input:
        entityRef: component:default/${{ parameters.name | trim }}
        optional: true
    - id: describe
      name: 'Repository: write catalog-info.yaml'
      if: ${{ parameters.pullRequest or (parameters.repository and not steps.known.output.entity) }}
      action: fetch:template
      input:
        url: ./skeleton
        values:
          name: ${{ parameters.name | trim }}
          description: ${{ parameters.description }}
          owner: ${{ parameters.owner }}
          cluster: ${{ parameters.place.cluster }}
          namespace: ${{ parameters.place.namespace }}
    - id: publish
      name: 'Repository: publish'
      if: ${{ parameters.repository and not parameters.pullRequest and not steps.known.output.entity }}
      action: publish:github
      input:
        repoUrl: github.com?owner=${{ parameters.repository | trim | replace('/', '&repo=') }}
        description: ${{ parameters.description }}
    - id: register
      name: 'Repository: register the component'
      if: ${{ steps.publish.output.repoContentsUrl }}
      action: catalog:register
      input:
        repoContentsUrl: ${{ steps.publish.output.repoContentsUrl }}
    # Without this file, a GitOps tool would try to apply catalog-info.yaml.
    - id: kustomize
      name: 'Pull request: write kustomization.yaml'
      if: ${{ parameters.pullRequest }}
      action: fetch:template
      input:
        url: ./pull-request
        values:
          manifest: ${{ steps.create.output.files[0] }}
    - id: propose
      name: 'Pull request: open'
      if: ${{ parameters.pullRequest }}
      action: publish:github:pull-request
      input:
        repoUrl: github.com?owner=${{ parameters.pullRequest | trim | replace('/', '&repo=') }}
        targetPath: apps/${{ steps.create.output.folder }}
        branchName: create/${{ steps.create.output.folder }}
        title: Add ${{ steps.create.output.appId }}
        description: >-
          Before you merge, follow `manifests/${{ steps.create.output.name }}.md`
          to create any Secrets. Afterwards, register `catalog-info.yaml` unless
          the catalog discovers it.
    - id: wait
      if: ${{ not parameters.pullRequest }}
      name: Wait until every server is ready (see the log)
      action: stateful-apps:wait-ready
      input:
        cluster: ${{ steps.create.output.cluster }}
        namespace: ${{ steps.create.output.namespace }}
        name: ${{ steps.create.output.name }}
        entityRef: ${{ steps.create.output.entityRef }}
  output:
    links:
      - title: Open the pull request
        if: ${{ true if parameters.pullRequest else false }}
        url: ${{ steps.propose.output.remoteUrl }}
      - title: Open the Stateful tab
        if: ${{ not parameters.pullRequest }}
        icon: dashboard
        url: ${{ steps.create.output.appPath }}
      - title: Open in the catalog
        if: ${{ not parameters.pullRequest }}
        icon: catalog
        entityRef: ${{ steps.create.output.entityRef }}
    text:
      - title: Result
        if: ${{ true if parameters.pullRequest else false }}
        content: |
          Opened [a pull request](${{ steps.propose.output.remoteUrl }}) for the Consul cluster `${{ steps.create.output.name }}`. No cluster was changed.

          Before you merge, follow its `manifests/${{ steps.create.output.name }}.md`.
      - title: Result
        if: ${{ not parameters.pullRequest }}
        content: |
          Created the Consul cluster [${{ steps.create.output.namespace }}/${{ steps.create.output.name }}](${{ steps.create.output.appPath }}).

          ${{ steps.wait.output.report }}
      - title: Members
        if: ${{ not parameters.pullRequest }}
        content: |
          ```
          ${{ steps.wait.output.members }}
          ```
      - title: Address
        if: ${{ not parameters.pullRequest }}
        content: |
          In the cluster: `${{ steps.create.output.address }}`

          From your computer: `${{ steps.create.output.portForward }}`
      - title: Connect a client
        if: ${{ true if steps.create.output.clientAccess and not parameters.pullRequest else false }}
        content: |
          ```sh
          ${{ steps.create.output.clientAccess }}
          ```
