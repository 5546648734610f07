apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: nginx-with-identities
  title: nginx with identities
  description: A web app of two or more instances, each with an identity and html files of its own
  tags: [stateful, nginx, kubernetes]
spec:
  owner: maintainers
  type: website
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
          ui:options:
            types: [claim, emptyDir]
          properties:
            type: { title: Where the data lie, type: string }
            storageClass: { title: Storage class, type: string }
            size: { title: Size of each volume, type: string }
            accessMode: { title: Access mode, type: string }
    - title: Options
      properties:
        replicas:
          title: Identities
          description: How many instances there are, each with its own html files.
          type: integer
          default: 2
          minimum: 1
          maximum: 50
        html:
          title: Pages
          type: object
          ui:field: IdentityPagesPicker
          properties:
            source: { title: Pages, type: string }
            repository: { title: Repository, type: string }
            ref: { title: 'Branch, tag or commit', type: string }
        podSecurity:
          title: Pod security
          description: >-
            The restricted choices run nginx as a non-root user on port 8080.
            The preflight checks what the namespace admits. Changing this
            for an existing app replaces its pods.
          type: string
          default: default
          enum: [default, restricted, arbitrary-uid]
          enumNames:
            - As the image (starts as root)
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
            # The repository describes the component then.
            unless:
              entity: '{repository}'
  steps:
    - id: create
      name: Create nginx
      action: stateful-apps:nginx:create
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
        replicas: ${{ parameters.replicas }}
        volume: ${{ parameters.storage }}
        html: ${{ parameters.html }}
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
      name: Wait until every identity is ready and in the catalog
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
