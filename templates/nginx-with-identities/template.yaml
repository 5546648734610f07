apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: nginx-with-identities
  title: nginx with identities
  description: Creates an nginx StatefulSet in which each replica has a stable identity and its own HTML files
  tags: [stateful, nginx, kubernetes]
spec:
  owner: maintainers
  type: website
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
          replicas,
          html,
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
        replicas:
          title: Replicas
          description: Each replica serves its own HTML files. If empty, 2, or as many as a deleted app of this name had.
          type: integer
          minimum: 1
          maximum: 50
          errorMessage: must be a whole number from 1 to 50.
        html:
          title: Pages
          type: object
          ui:field: IdentityPagesPicker
          properties:
            source:
              title: Pages
              type: string
              enum: [generated, inline, git]
              enumNames: [Generated, Inline HTML, From a Git repository]
            pages:
              title: HTML by replica
              type: object
              ui:backstage: { review: { explode: false } }
            repository: { title: Repository of the pages, type: string }
            ref: { title: 'Branch, tag or commit', type: string }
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
              cpu:
                title: CPU request
                description: 'For each pod. Default: the value in Backstage’s config, or 10m.'
                type: string
                maxLength: 32
                pattern: '^\s*(\+?(\d+(\.\d*)?|\.\d+)(\s*[numk]|[eE][-+]?\d+)?\s*)?$'
                errorMessage:
                  pattern: must be a number of cores, such as 0.5, or of thousandths, such as 500m.
              memory:
                title: Memory request
                description: 'For each pod. Default: the value in Backstage’s config, or 16Mi.'
                type: string
                maxLength: 32
                pattern: '^\s*(\+?([\d.]+\s*([kmgtpeKMGTPE][iI][bB]?|[kMGTPE]|[eE]\+?\d+)|[\d.]{7,}m?)\s*)?$'
                errorMessage:
                  pattern: must be a size with its unit, such as 256Mi or 1Gi.
              image:
                title: Image
                description: >-
                  A version or an image. Default: the image in Backstage's config, or nginx:stable.
                type: string
                maxLength: 512
                pattern: '^\s*([\w\[]([-\w.@+/\]]|:(?!/))*\s*)?$'
                errorMessage:
                  pattern: must be a version, such as 1.29, or an image, such as nginx:stable, without https://.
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
                  The restricted choices run nginx as a non-root user on port 8080.
                  The preflight checks what the namespace admits.
                type: string
                default: default
                enum: [default, restricted, arbitrary-uid]
                enumNames:
                  - Image default (starts as root)
                  - Pod Security restricted
                  - Restricted, with a UID that the platform assigns (OpenShift)
                ui:widget: radio
              overwritePages:
                title: Overwrite pages
                description: Only if a deleted app of this name left its PVCs. The pages and edits on them are lost.
                type: boolean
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
            types: [claim, emptyDir]
          properties:
            type:
              title: Storage type
              type: string
              enum: [claim, emptyDir]
              enumNames: [PVC, Pod volume (emptyDir)]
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
            action: stateful-apps:nginx:create
            input:
              cluster: '{place.cluster}'
              namespace: '{place.namespace}'
              name: '{name}'
              entityRef: 'component:default/{name}'
              entity:
                owner: '{owner}'
                description: '{description}'
              replicas: '{replicas}'
              volume: '{storage}'
              html: '{html}'
              podSecurity: '{podSecurity}'
              resources:
                requests: { cpu: '{cpu}', memory: '{memory}' }
              image: '{image}'
              imagePullSecrets: ['{imagePullSecret}']
              ifExists: refuse
              overwritePages: '{overwritePages}'
            # With a repository, its catalog-info.yaml describes the component.
            unless:
              entity: '{repository}'
            labels:
              entity.owner: Owner
              entity.description: Description
              resources.requests.cpu: CPU request
              resources.requests.memory: Memory request
              imagePullSecrets.0: Image pull Secret
        # Only for the review, where it replaces the typed image.
        resolvedImage:
          title: Image
          type: string
          ui:field: StatefulAppImage
          ui:widget: hidden
          ui:options: { kind: nginx }
      # The settings again, without a condition. Shown or not, each one gets its
      # default, is validated, and has its title in the review.
      allOf:
        - properties: *settings
        - properties:
            description: { ui:widget: hidden }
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
            overwritePages: { ui:widget: hidden }
  steps:
    - id: create
      name: Create nginx
      action: stateful-apps:nginx:create
      input:
        mode: ${{ 'render' if parameters.pullRequest else 'apply' }}
        targetPath: manifests
        useDefaults: true
        protectClaims: true
        gitLfs: true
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
        replicas: ${{ parameters.replicas }}
        volume: ${{ parameters.storage }}
        html: ${{ parameters.html }}
        podSecurity: ${{ parameters.podSecurity }}
        resources:
          requests:
            cpu: ${{ parameters.cpu }}
            memory: ${{ parameters.memory }}
        image: ${{ parameters.image }}
        imagePullSecrets: ${{ [parameters.imagePullSecret] if (parameters.imagePullSecret or '') | trim else undefined }}
        ifExists: refuse
        overwritePages: ${{ parameters.overwritePages }}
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
      name: Wait until every replica is ready (see the log)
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
          Opened [a pull request](${{ steps.propose.output.remoteUrl }}) for the nginx app `${{ steps.create.output.name }}`. No cluster was changed.

          Before you merge, follow its `manifests/${{ steps.create.output.name }}.md`.
      - title: Result
        if: ${{ not parameters.pullRequest }}
        content: |
          Created the nginx app [${{ steps.create.output.namespace }}/${{ steps.create.output.name }}](${{ steps.create.output.appPath }}).

          ${{ steps.wait.output.report }}
      - title: Address
        if: ${{ not parameters.pullRequest }}
        content: |
          In the cluster: `${{ steps.create.output.address }}`

          From your computer: `${{ steps.create.output.portForward }}`
