# The handwritten part of openapi.yaml. `yarn openapi:generate` adds each schema
# that this file refers to but does not define, from -common's type of that name.
openapi: 3.1.0
info:
  title: stateful-apps
  version: '1'
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0.html
  description: >-
    The live state of StatefulSets: replicas, volumes and members. Timestamps
    are ISO 8601 and sizes are bytes. Unknown fields are omitted. Every request
    requires the credentials of a Backstage user or service and, unless stated
    otherwise, the permission stateful-apps.app.read.
servers:
  - url: /
security:
  - JWT: []

paths:
  /apps:
    get:
      operationId: ListApps
      summary: Apps of all clusters, by default worst first, then by name
      parameters:
        - { $ref: '#/components/parameters/clusters' }
        - { $ref: '#/components/parameters/namespaces' }
        - { $ref: '#/components/parameters/kinds' }
        - { $ref: '#/components/parameters/states' }
        - name: search
          in: query
          allowReserved: true
          description: Text to find in the name, namespace, cluster or status message, or the name of a pod, PVC or PersistentVolume. Case-insensitive.
          schema: { type: string, maxLength: 100 }
        - name: entityRef
          in: query
          allowReserved: true
          description: >-
            Only the apps that this entity's annotations select. The entity is
            read with the caller's permissions.
          example: component:default/consul
          schema: { type: string, minLength: 1, maxLength: 400 }
        - name: dataAtRisk
          in: query
          allowReserved: true
          description: If true, only apps whose data is lost with a container, pod or node, or whose storage is unknown.
          schema: { type: boolean, default: false }
        - name: owner
          in: query
          allowReserved: true
          description: Only apps of these owners, as entity references or names.
          schema:
            {
              type: array,
              maxItems: 50,
              items: { type: string, minLength: 1, maxLength: 400 },
            }
        - name: mine
          in: query
          allowReserved: true
          description: If true, only apps that the caller owns.
          schema: { type: boolean, default: false }
        - name: node
          in: query
          allowReserved: true
          description: Only apps with a pod on one of these nodes.
          schema:
            {
              type: array,
              maxItems: 50,
              items: { type: string, maxLength: 253, format: dns-subdomain },
            }
        - name: protection
          in: query
          allowReserved: true
          description: Only apps in one of these protection states.
          schema:
            type: array
            maxItems: 50
            items: { $ref: '#/components/schemas/ProtectionState' }
        - name: singleCopy
          in: query
          allowReserved: true
          description: If true, only apps with hasSingleCopy.
          schema: { type: boolean, default: false }
        - name: unknownCopies
          in: query
          allowReserved: true
          description: If true, only apps with hasUnknownCopies.
          schema: { type: boolean, default: false }
        - name: recommendation
          in: query
          allowReserved: true
          description: Only apps with one of these recommendations.
          schema:
            {
              type: array,
              items: { $ref: '#/components/schemas/AdviceReason' },
            }
        - name: details
          in: query
          allowReserved: true
          description: If true, each row has `details`.
          schema: { type: boolean, default: false }
        - name: noRecentBackup
          in: query
          allowReserved: true
          description: >-
            If true, only apps that hold data and have no known backup from the
            last 25 hours, or whose latest backup failed or is overdue.
          schema: { type: boolean, default: false }
        - name: sort
          in: query
          allowReserved: true
          description: >-
            Ascending order puts first the worst state, the lowest or unknown
            canLose, the least durable storage, a missing or the oldest backup,
            and the latest change. Ties are sorted by name, namespace and cluster.
          schema:
            enum:
              [
                state,
                name,
                cluster,
                namespace,
                kind,
                replicas,
                canLose,
                storage,
                usage,
                backup,
                changed,
                protection,
              ]
            default: state
        - name: order
          in: query
          allowReserved: true
          schema: { enum: [asc, desc], default: asc }
        - name: limit
          in: query
          allowReserved: true
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the previous page.
          schema: { type: string, minLength: 1, maxLength: 2000 }
      responses:
        '200':
          description: One page
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AppListView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /entities:
    get:
      operationId: ListEntities
      summary: Catalog components for the apps that this plugin created
      responses:
        '200':
          description: The components of the apps that the caller may read
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DescribedEntitiesView' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }

  /events:
    get:
      operationId: WatchFleet
      summary: Changes of the rows of GET /apps, as server-sent events
      parameters:
        - { $ref: '#/components/parameters/after' }
      responses:
        '200':
          description: >-
            Unnamed events. The data is a FleetStreamMessage as JSON, and the ID
            is the revision. A heartbeat follows 10 s without a message. Rows
            that changed in the two minutes before `after` may be repeated.
          content:
            text/event-stream:
              schema: { $ref: '#/components/schemas/FleetStreamMessage' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '429': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetApp
      summary: One app
      parameters:
        - name: If-None-Match
          in: header
          schema: { type: string }
      responses:
        '200':
          description: The current view
          headers:
            ETag:
              description: >-
                Covers the revision and the entities. Responses with the same
                ETag differ only in their timestamps.
              schema: { type: string }
            Stateful-Apps-As-Of:
              description: Timestamp of the data. Also sent with 304.
              schema: { type: string, format: date-time }
            Stateful-Apps-Sent-At:
              description: Timestamp of the response, by the same clock. Also sent with 304.
              schema: { type: string, format: date-time }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AppView' }
        '304':
          description: Only the timestamps have changed
          headers:
            ETag: { schema: { type: string } }
            Stateful-Apps-As-Of: { schema: { type: string, format: date-time } }
            Stateful-Apps-Sent-At:
              { schema: { type: string, format: date-time } }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/events:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: WatchApp
      summary: The views of one app as they change, as server-sent events
      parameters:
        - { $ref: '#/components/parameters/after' }
      responses:
        '200':
          description: >-
            Unnamed events. The data is an AppStreamMessage as JSON, and the ID
            is the revision. The current view comes first unless its revision is
            `after`. A slow reader skips views.
          content:
            text/event-stream:
              schema: { $ref: '#/components/schemas/AppStreamMessage' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '429': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/history:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetHistory
      summary: The app's pod replacements, newest first, at most 200
      responses:
        '200':
          description: The history
          content:
            application/json:
              schema: { $ref: '#/components/schemas/HistoryView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/timeline:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetTimeline
      summary: The app's timeline, newest first, also after the app is deleted
      description: >-
        The `timeline` field of the app's view increases with each entry.
        Request the timeline again when it changes.
      parameters:
        - name: limit
          in: query
          allowReserved: true
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the previous page.
          schema: { type: string, minLength: 1, maxLength: 200 }
      responses:
        '200':
          description: One page
          content:
            application/json:
              schema: { $ref: '#/components/schemas/TimelineView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/trends:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetTrends
      summary: State, leadership, replication lag, write rate, volume usage and backup size over time
      description: Reads recorded samples. It does not query the cluster.
      parameters:
        - name: range
          in: query
          allowReserved: true
          schema: { enum: [1h, 24h, 7d], default: 1h }
      responses:
        '200':
          description: The samples in the range
          content:
            application/json:
              schema: { $ref: '#/components/schemas/TrendsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/advice:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetAdvice
      summary: Recommendations for the app, most severe first
      responses:
        '200':
          description: The recommendations
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AdviceView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/server-views:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetServerViews
      summary: Each Consul server's view of Raft and gossip
      responses:
        '200':
          description: The views; empty if the app is not Consul
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ServerViewsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/repair-plan:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetRepairPlan
      summary: The plan for a repair, maintenance operation or restore
      description: >-
        Read-only. A refused plan names the failed precheck and has no steps.
        A quorum repair that admission refuses keeps steps to run manually.
        The parameters are the fields of RepairRequest; each operation accepts only its own.
      parameters:
        - name: repair
          in: query
          allowReserved: true
          schema:
            default: quorum
            enum:
              - quorum
              - remove-peer
              - force-leave
              - restart-pod
              - refresh-volume
              - release-pod
              - recreate-claim
              - free-rollout
              - restart
              - scale
              - roll-back
              - expand-volumes
              - add-storage
              - rescue-claim
              - delete-claim
              - snapshot-volumes
              - delete-snapshot
              - restore-volumes
              - copy-snapshot
              - delete-copy
              - set-schedule
              - update
              - upgrade
              - renew-certificate
              - form-cluster
              - finish
              - restore
        - name: backup
          in: query
          allowReserved: true
          description: For restore, the ID of the backup.
          schema: { type: string, maxLength: 100 }
        - name: key
          in: query
          allowReserved: true
          description: For restore, a key to restore alone. Repeat it for more keys.
          schema: { type: array, maxItems: 100, items: { type: string } }
        - name: prefix
          in: query
          allowReserved: true
          description: For restore, restores only the keys with this prefix.
          schema: { type: string, minLength: 1, maxLength: 2048 }
        - name: safetyBackup
          in: query
          allowReserved: true
          description: For restore, `skip` omits the safety backup.
          schema: { enum: [skip] }
        - name: nodeId
          in: query
          allowReserved: true
          description: For remove-peer, the node ID of the server to remove.
          schema: { type: string, format: uuid }
        - name: member
          in: query
          allowReserved: true
          description: For force-leave, the name of the member to remove.
          schema: { type: string, maxLength: 253 }
        - name: ordinal
          in: query
          allowReserved: true
          description: For operations on one pod or PVC, its ordinal.
          schema: { $ref: '#/components/schemas/Count' }
        - name: replicas
          in: query
          allowReserved: true
          description: For scale, the target number of replicas.
          schema: { type: integer, minimum: 0, maximum: 100 }
        - name: size
          in: query
          allowReserved: true
          description: For expand-volumes and add-storage, the size of each PVC, such as 2Gi.
          schema: { type: string, maxLength: 64 }
        - name: template
          in: query
          allowReserved: true
          description: For expand-volumes, the PVC template. Required if there are several.
          schema: { type: string, maxLength: 253 }
        - name: storageClass
          in: query
          allowReserved: true
          description: For add-storage. The default is the cluster's default StorageClass.
          schema: { type: string, maxLength: 253 }
        - name: schedule
          in: query
          allowReserved: true
          description: For set-schedule, an interval such as 6h, a cron expression in UTC, or off.
          schema: { type: string, maxLength: 200 }
        - name: image
          in: query
          allowReserved: true
          description: For upgrade, the Consul image.
          schema: { type: string, maxLength: 512 }
        - name: settings
          in: query
          allowReserved: true
          description: For update, the settings that change, as JSON. Use POST for pages.
          schema: { type: string }
        - name: name
          in: query
          allowReserved: true
          description: For snapshot-volumes, the name of the set. The default is today's date.
          schema: { type: string, maxLength: 253 }
        - name: snapshot
          in: query
          allowReserved: true
          description: For restore-volumes, copy-snapshot and delete-snapshot, the name of a set or a VolumeSnapshot.
          schema: { type: string, maxLength: 253 }
        - name: claim
          in: query
          allowReserved: true
          description: For rescue-claim and delete-claim, the name of the PVC.
          schema: { type: string, maxLength: 253 }
      responses:
        '200':
          description: The prechecks and, if all pass, the steps
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairPlanView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }
    post:
      operationId: PostRepairPlan
      summary: The same plan, for a request that is too large for a URL
      description: Read-only. The body can have at most 1 MiB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/RepairRequest' }
      responses:
        '200':
          description: The prechecks and, if all pass, the steps
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairPlanView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/repairs:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: ListRepairs
      summary: The app's repairs, newest first, 20 per page
      description: For users only.
      parameters:
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the previous page.
          schema: { type: string, minLength: 1, maxLength: 200 }
      responses:
        '200':
          description: The repairs, and the reason if the caller cannot start one
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
    post:
      operationId: StartRepair
      summary: Approves a plan and starts the repair
      description: >-
        For users only. Requires stateful-apps.repair.execute. Responds without
        waiting; poll the repair to follow it. Responds with 409 if the plan has
        changed or another repair of the StatefulSet is running; error.repair
        identifies that repair. If the response is lost, repeat the approval
        with the same id: no second repair starts.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/RepairApproval' }
      responses:
        '202':
          description: The repair that this approval started, now or when it was first sent
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairRun' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/repairs/{id}:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/repairId' }
    get:
      operationId: GetRepair
      summary: One repair and its progress
      description: For users only.
      responses:
        '200':
          description: The repair
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairRun' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/repairId' }
    get:
      operationId: ListRepairBackups
      summary: The files that a repair saved before it changed anything
      description: For users only. Kept for at least a week.
      responses:
        '200':
          description: The files, and the reason if the caller cannot download them
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairBackupsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups/{file}:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/repairId' }
      - name: file
        in: path
        required: true
        description: A name from the list of the repair's backups.
        schema: { type: string, maxLength: 300 }
        example: consul-0-data.tar.gz
    get:
      operationId: ReadRepairBackup
      summary: Downloads a file that a repair saved before it changed anything
      description: >-
        For users only. Requires stateful-apps.snapshot.download. The file is
        decrypted and contains all of the server's data. Kept for at least a
        week.
      responses:
        '200':
          description: A gzipped tar archive
          content:
            application/octet-stream:
              schema: { $ref: '#/components/schemas/Bytes' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/repairs/{id}/cancel:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/repairId' }
    post:
      operationId: CancelRepair
      summary: Cancels a repair before its next step
      description: >-
        For users only. Requires stateful-apps.repair.execute. A repair that is
        past the point of no return continues.
      responses:
        '202':
          description: The repair, which may still finish its current step
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairRun' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/host-confirmations:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    post:
      operationId: ConfirmHosts
      summary: Confirms that the hosts that a plan lists are permanently off
      description: >-
        For users only, and not through another plugin. Requires
        stateful-apps.host.confirm and a group in statefulApps.access.adminGroups.
        It adds to the annotation stateful-apps.io/machines-off, and approves nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/HostConfirmation' }
      responses:
        '200':
          description: The hosts that were confirmed
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ConfirmedHosts' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/backups:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: ListBackups
      summary: The app's backups, recent runs and schedule
      description: >-
        Requires stateful-apps.app.read. Lists a foreign backup only to users with stateful-apps.snapshot.download on its source. If backups are disabled for the app, `disabled` gives the reason.
      parameters:
        - name: deleted
          in: query
          allowReserved: true
          description: If true, `items` has the backups of deleted apps that the caller can restore here.
          schema: { type: boolean, default: false }
      responses:
        '200':
          description: Verified backups, newest first
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BackupsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }
    post:
      operationId: CreateBackup
      summary: Starts a backup
      description: >-
        For users only. Requires stateful-apps.backup.create. A backup that fails is a run with the state `failed`, not an error response.
      parameters:
        - name: wait
          in: query
          allowReserved: true
          description: Responds when the run has ended.
          schema: { enum: ['true', 'false'], default: 'false' }
      responses:
        '202':
          description: The run
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BackupRun' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '429': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/backups/runs/{runId}:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - name: runId
        in: path
        required: true
        schema: { type: string, format: uuid }
    get:
      operationId: GetBackupRun
      summary: One attempt to take a backup
      description: >-
        Requires stateful-apps.app.read.
      responses:
        '200':
          description: The run
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BackupRun' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/backups/upload:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    post:
      operationId: UploadBackup
      summary: Stores a file from `consul snapshot save` as a backup
      description: >-
        For users only. Requires stateful-apps.backup.create. The size limit is `statefulApps.backups.maxSnapshotMiB`.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { $ref: '#/components/schemas/Bytes' }
      responses:
        '201':
          description: The verified backup
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BackupView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '413': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/backups/{id}/download:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/backupId' }
    get:
      operationId: DownloadBackup
      summary: The decrypted snapshot
      description: >-
        For users only. Requires stateful-apps.snapshot.download. The file contains every key, value and ACL token. If the stored file turns out to be damaged, the connection closes before Content-Length is reached.
      responses:
        '200':
          description: A file for `consul snapshot restore`
          content:
            application/octet-stream:
              schema: { $ref: '#/components/schemas/Bytes' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/backups/{id}/diff:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/backupId' }
    get:
      operationId: GetBackupDiff
      summary: What a restore would add, change or remove
      description: >-
        For users only. Requires a leader, stateful-apps.app.read, and the
        permissions to restore or to download.
      parameters:
        - name: prefix
          in: query
          allowReserved: true
          description: Compares only the keys with this prefix.
          schema: { type: string, maxLength: 2048 }
        - name: key
          in: query
          allowReserved: true
          description: Compares only this key. Repeat it for more keys.
          schema: { type: array, maxItems: 100, items: { type: string } }
        - name: values
          in: query
          allowReserved: true
          description: Includes values. Requires stateful-apps.snapshot.download.
          schema: { enum: ['true', 'false'], default: 'false' }
      responses:
        '200':
          description: The differences from the live keys
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BackupDiff' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '429': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/backups/{id}/rehearsals:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/backupId' }
    post:
      operationId: RehearseBackup
      summary: Restores a backup into a scratch pod, as a test
      description: >-
        For users only. Requires stateful-apps.backup.rehearse, and repairs enabled for the namespace. The list of backups shows the result.
      responses:
        '202':
          description: The rehearsal
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Rehearsal' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }

  /forecast:
    post:
      operationId: GetClusterForecast
      summary: Forecasts a node scenario for every app of a cluster
      description: Read-only. Covers the apps on which the caller has stateful-apps.app.read.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ClusterForecastRequest' }
      responses:
        '200':
          description: The outcomes, worst first
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ClusterForecastView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '413': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /nodes:
    get:
      operationId: ListNodes
      summary: Lists a cluster's nodes with their replicas and the outcome of a drain
      description: Covers the apps on which the caller has stateful-apps.app.read.
      parameters:
        - name: cluster
          in: query
          required: true
          allowReserved: true
          schema: { type: string, minLength: 1, maxLength: 253 }
      responses:
        '200':
          description: The nodes by zone
          content:
            application/json:
              schema: { $ref: '#/components/schemas/NodesView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/forecast:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    post:
      operationId: GetForecast
      summary: Forecasts the effect of a failure or change
      description: Read-only. Requires stateful-apps.app.read.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ForecastQuestion' }
      responses:
        '200':
          description: The expected steps and outcome
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ForecastView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '413': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/drain-order:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetDrainOrder
      summary: The order in which to drain the app's nodes
      responses:
        '200':
          description: The nodes, in drain order
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DrainOrderView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/recovery-check:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetRecoveryCheck
      summary: The last check of whether the app's recovery would work
      description: For users only. Sends no request to the cluster.
      responses:
        '200':
          description: The last result
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RecoveryCheckView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }
    post:
      operationId: CheckRecovery
      summary: Checks now whether the app's recovery would work
      description: For users only. Sends dry runs, and changes nothing.
      responses:
        '200':
          description: The last result
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RecoveryCheckView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/logs:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetLogs
      summary: The latest log lines of all of the app's containers, sorted by time
      description: >-
        Requires stateful-apps.diagnostics.read, and permission.enabled set to
        true. Logs can contain secrets.
      parameters:
        - { $ref: '#/components/parameters/previous' }
      responses:
        '200':
          description: The logs
          content:
            application/json:
              schema: { $ref: '#/components/schemas/LogsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '429': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/logs/events:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: WatchLogs
      summary: The logs of the app's containers, as server-sent events
      description: >-
        Requires stateful-apps.diagnostics.read, and permission.enabled set to
        true. New containers are added automatically.
      parameters:
        - { $ref: '#/components/parameters/previous' }
        - name: after
          in: query
          allowReserved: true
          description: The last revision that the client received. If omitted, all buffered lines are sent.
          schema: { type: integer, minimum: 0 }
      responses:
        '200':
          description: >-
            Unnamed events. The data is a LogStreamMessage as JSON, and the ID
            is the revision. A slow reader gets the number of skipped lines.
          content:
            text/event-stream:
              schema: { $ref: '#/components/schemas/LogStreamMessage' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '429': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/consul-members:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetConsulMembers
      summary: The output of `consul members` in a ready pod of an app that this plugin created
      description: For users only. Requires stateful-apps.app.create and stateful-apps.app.read.
      responses:
        '200':
          description: The table
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ConsulMembersView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/consul-voters:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: GetConsulVoters
      summary: The Raft voters, read in a ready pod of an app that this plugin created
      description: >-
        For users only. Requires stateful-apps.app.create and
        stateful-apps.app.read. Also works with ACLs, because the pod has a
        token.
      responses:
        '200':
          description: The voters
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ConsulVotersView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/deletion:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    post:
      operationId: DeleteApp
      summary: Deletes an app that this plugin created
      description: >-
        For users only. Requires stateful-apps.app.delete. The StatefulSet is
        deleted first, and its pods terminate gracefully. Objects that do not
        belong to the app are never deleted.
      parameters:
        - { $ref: '#/components/parameters/dryRun' }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/DeletionChoices' }
      responses:
        '200':
          description: The deleted and kept objects, or the failure that stopped the deletion
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DeleteAppResult' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /leftover-claims:
    get:
      operationId: ListLeftoverClaims
      summary: The PVCs of deleted StatefulSets that no pod mounts, and their VolumeSnapshots
      description: >-
        Lists only apps that the caller could read. The name of a StatefulSet is
        inferred from the names and labels of its PVCs.
      parameters:
        - name: cluster
          in: query
          allowReserved: true
          schema: { type: string, maxLength: 253 }
        - name: namespace
          in: query
          allowReserved: true
          schema: { type: string, maxLength: 253 }
        - name: name
          in: query
          allowReserved: true
          schema: { type: string, maxLength: 253 }
      responses:
        '200':
          description: The PVCs, by StatefulSet
          content:
            application/json:
              schema: { $ref: '#/components/schemas/LeftoverClaimsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }

  /activity:
    get:
      operationId: ListActivity
      summary: The running and past operations of all apps, newest first
      description: Lists only the runs that the caller can read on each app's page.
      parameters:
        - name: cluster
          in: query
          allowReserved: true
          schema: { type: string, maxLength: 253 }
        - name: limit
          in: query
          allowReserved: true
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: cursor
          in: query
          allowReserved: true
          schema: { type: string, maxLength: 400 }
      responses:
        '200':
          description: One page
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ActivityView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }

  /access:
    get:
      operationId: GetAccess
      summary: The caller's permissions, after the policy and statefulApps.access
      parameters:
        - name: app
          in: query
          allowReserved: true
          description: >-
            cluster/namespace/name of an app, which requires stateful-apps.app.read.
            Without it, only permissions that have no condition are listed.
          schema: { type: string }
      responses:
        '200':
          description: The permissions
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AccessView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }

  /setup/check:
    post:
      operationId: CheckSetup
      summary: Tests the gateway, credentials, RBAC, pods, database and backup store
      description: >-
        Requires stateful-apps.setup.check and stateful-apps.app.read, both
        without conditions. Changes nothing in a cluster, and takes at most 50
        seconds. Overlapping requests share one run. A failed check is reported
        in the result, not as an error response.
      responses:
        '200':
          description: The result of each check
          content:
            application/json:
              schema: { $ref: '#/components/schemas/SetupView' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }

  /create/options:
    get:
      operationId: GetCreateOptions
      summary: The clusters, namespaces and StorageClasses available for a new app
      description: For users only. Requires stateful-apps.app.create.
      responses:
        '200':
          description: The choices, or why there are none
          content:
            application/json:
              schema: { $ref: '#/components/schemas/CreateOptionsView' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }

  /create/preflight:
    post:
      operationId: PreflightApp
      summary: Checks whether an app can be created, without changing anything
      description: For users only. Requires stateful-apps.app.create.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/CreateAppRequest' }
      responses:
        '200':
          description: All findings
          content:
            application/json:
              schema: { $ref: '#/components/schemas/PreflightReport' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '413': { $ref: '#/components/responses/Error' }

  /create:
    post:
      operationId: CreateApp
      summary: Creates an app, or updates one that this plugin created
      description: >-
        For users only. Requires stateful-apps.app.create. Repeating a request
        changes nothing. A failed preflight or write is reported in the result,
        not as an error response.
      parameters:
        - { $ref: '#/components/parameters/dryRun' }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/CreateAppRequest' }
      responses:
        '200':
          description: The change to each object
          content:
            application/json:
              schema: { $ref: '#/components/schemas/CreateAppResult' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '413': { $ref: '#/components/responses/Error' }

components:
  securitySchemes:
    JWT:
      type: http
      scheme: bearer
      bearerFormat: JWT

  parameters:
    cluster:
      name: cluster
      in: path
      required: true
      description: The cluster's name in the Kubernetes plugin.
      schema: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      name: namespace
      in: path
      required: true
      schema: { type: string, maxLength: 63, format: dns-label }
    name:
      name: name
      in: path
      required: true
      description: Name of the StatefulSet.
      schema: { type: string, maxLength: 253, format: dns-subdomain }
    repairId:
      name: id
      in: path
      required: true
      schema: { type: string, format: uuid }
    backupId:
      name: id
      in: path
      required: true
      schema: { type: string, pattern: '^[\w-]{1,64}$' }
    previous:
      name: previous
      in: query
      allowReserved: true
      description: Reads the logs from before each container's last restart.
      schema: { enum: ['true', 'false'], default: 'false' }
    dryRun:
      name: dryRun
      in: query
      allowReserved: true
      description: Runs a server-side dry run, which changes nothing.
      schema: { enum: ['true', 'false'], default: 'false' }
    after:
      name: after
      in: query
      allowReserved: true
      description: The last revision that the client received.
      schema: { type: integer, minimum: 0 }
    clusters:
      name: cluster
      in: query
      allowReserved: true
      description: Repeatable, as are namespace, kind and state.
      schema: { type: array, maxItems: 50, items: { type: string } }
    namespaces:
      name: namespace
      in: query
      allowReserved: true
      schema: { type: array, maxItems: 50, items: { type: string } }
    kinds:
      name: kind
      in: query
      allowReserved: true
      schema:
        type: array
        items: { $ref: '#/components/schemas/AppKindName' }
    states:
      name: state
      in: query
      allowReserved: true
      schema:
        type: array
        items: { $ref: '#/components/schemas/HealthState' }

  responses:
    Error:
      description: The problem, its cause and the fix
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Error' }

  schemas:
    Error:
      type: object
      required: [error, response]
      properties:
        error:
          type: object
          required: [name, message]
          properties:
            name: { type: string }
            message: { type: string }
            repair:
              description: The running repair that blocks a new one.
              type: object
              additionalProperties: false
              required: [id, approvedBy, approvedAt, page]
              properties:
                id: { type: string, format: uuid }
                approvedBy: { type: string }
                approvedAt: { $ref: '#/components/schemas/Instant' }
                page:
                  description: Path of the repair's page in the Backstage app.
                  type: string
        request:
          type: object
          properties:
            method: { type: string }
            url: { type: string }
        response:
          type: object
          required: [statusCode]
          properties:
            statusCode: { type: integer }

    Instant: { type: string, format: date-time }
    Count: { type: integer, minimum: 0 }
    AppKindName: { enum: [consul, web, other] }
    HealthState:
      description: From best to worst.
      enum: [healthy, healing, unknown, needs-person]
    Checked:
      description: >-
        What the status rests on. With `pods`, the app itself is not queried,
        and the state `healthy` is shown as Pods ready. Omitted for the kinds
        `consul` and `web`, which are always queried.
      enum: [pods, members]
    AppRef:
      type: object
      additionalProperties: false
      required: [cluster, namespace, name]
      properties:
        cluster: { type: string }
        namespace: { type: string }
        name: { type: string }

    Verdict:
      type: object
      additionalProperties: false
      required: [state, reason, sentence, evidence]
      properties:
        state: { $ref: '#/components/schemas/HealthState' }
        checked: { $ref: '#/components/schemas/Checked' }
        reason: { type: string, pattern: '^[A-Z][A-Za-z]*$' }
        sentence: { type: string }
        since: { $ref: '#/components/schemas/Instant' }
        next: { $ref: '#/components/schemas/NextStep' }
        escalatedFrom:
          description: >-
            Set if only the duration of an outage requires action. It is the
            status without that rule, by which a waiting caller decides.
          type: object
          additionalProperties: false
          required: [state, reason]
          properties:
            state: { $ref: '#/components/schemas/HealthState' }
            reason: { type: string, pattern: '^[A-Z][A-Za-z]*$' }
        evidence:
          type: array
          items: { $ref: '#/components/schemas/Evidence' }

    AppListView:
      type: object
      additionalProperties: false
      required: [items, total, counts, clusters, revision, asOf, sentAt]
      properties:
        items:
          type: array
          maxItems: 200
          items: { $ref: '#/components/schemas/AppSummary' }
        total: { $ref: '#/components/schemas/Count' }
        counts:
          description: Number of apps by state, with all filters applied except state.
          type: object
          additionalProperties: false
          required: [healthy, healing, unknown, needs-person]
          properties:
            healthy: { $ref: '#/components/schemas/Count' }
            healing: { $ref: '#/components/schemas/Count' }
            unknown: { $ref: '#/components/schemas/Count' }
            needs-person: { $ref: '#/components/schemas/Count' }
        filling:
          description: How many of the healthy apps are filling up. Absent if none is.
          type: integer
          minimum: 1
        clusters:
          type: array
          items: { $ref: '#/components/schemas/ClusterStatusView' }
        nextCursor: { type: string }
        revision: { $ref: '#/components/schemas/Count' }
        asOf: { $ref: '#/components/schemas/Instant' }
        sentAt: { $ref: '#/components/schemas/Instant' }
        loading:
          description: Set during the first read of the clusters, when apps may be missing.
          type: boolean
        problems: { type: array, items: { type: string } }
        deleted:
          description: With entityRef, the entity's deleted apps that the caller could read.
          type: array
          items: { $ref: '#/components/schemas/DeletedAppView' }

    PodView:
      type: object
      additionalProperties: false
      required: [uid, phase, ready, restarts, containers]
      properties:
        uid: { type: string }
        phase: { type: string }
        reason: { type: string }
        message: { type: string }
        ready: { type: boolean }
        restarts: { $ref: '#/components/schemas/Count' }
        image: { type: string }
        createdAt: { $ref: '#/components/schemas/Instant' }
        deletionAt: { $ref: '#/components/schemas/Instant' }
        ip: { type: string }
        revision:
          description: Omitted if the StatefulSet has only one revision.
          enum: [current, update, other]
        containers: { type: array, items: { type: string } }

    DnsView:
      type: object
      additionalProperties: false
      required: [resolvable]
      properties:
        resolvable: { enum: ['no', unknown] }
        why: { type: string }

    ClaimView:
      type: object
      additionalProperties: false
      required: [phase]
      properties:
        name:
          description: Omitted if it is the volume's name, a dash and the pod's name.
          type: string
        uid: { type: string }
        phase: { enum: [Pending, Bound, Lost, Unknown, Missing] }
        replacedIn:
          description: For a volume that a restore has replaced, the set whose restore brings it back.
          type: string
        why: { type: string }
        comesWithPod:
          description: The PVC is missing, which is expected, because Kubernetes creates it with the next pod.
          type: boolean
        requestedBytes:
          description: Omitted if it equals actualBytes.
          allOf: [{ $ref: '#/components/schemas/Count' }]
        actualBytes: { $ref: '#/components/schemas/Count' }
        resize:
          description: Omitted unless requestedBytes exceeds actualBytes.
          type: object
          required: [state, sentence]
          properties:
            state: { enum: [in-progress, needs-restart, failed] }
            sentence: { type: string }
        templateBytes:
          description: The size in volumeClaimTemplates, if the PVC differs.
          allOf: [{ $ref: '#/components/schemas/Count' }]
        storageClass: { type: string }
        accessModes: { type: array, items: { type: string } }
        reclaimPolicy: { type: string }
        volume: { type: string }
        pinnedTo: { type: array, items: { type: string } }
        deletionAt: { $ref: '#/components/schemas/Instant' }
        createdAt:
          description: For a leftover PVC, when it was created.
          allOf: [{ $ref: '#/components/schemas/Instant' }]

    VolumeView:
      description: >-
        If no volume covers the app's data directory, that directory appears
        with the source `container` and has only name, source and survival.
      type: object
      additionalProperties: false
      required: [name, source, survival]
      properties:
        name: { type: string }
        mountPath: { type: string }
        source: { type: string }
        survival: { $ref: '#/components/schemas/Survival' }
        sentence: { type: string }
        isSurvivalAssumed:
          description: Set if the volume is only assumed to survive its node, because its CSI driver is not known.
          type: boolean
        singleCopy: { $ref: '#/components/schemas/SingleCopy' }
        claim: { $ref: '#/components/schemas/ClaimView' }
        usedBytes: { $ref: '#/components/schemas/Count' }
        capacityBytes: { $ref: '#/components/schemas/Count' }
        inodesUsed: { $ref: '#/components/schemas/Count' }
        inodes: { $ref: '#/components/schemas/Count' }
        usedPercent: { $ref: '#/components/schemas/Count' }
        sharedDisk:
          description: The figures are those of a disk much larger than the PVC.
          type: boolean
        fill: { enum: [full, filling] }
        fullInSeconds: { $ref: '#/components/schemas/Count' }
        holdsData: { type: boolean }
        content:
          description: Without holdsData, whether the volume is scratch space or may hold data.
          enum: [scratch, maybe-data]
        isGuess:
          description: Set if holdsData or content is inferred from names and mount paths.
          type: boolean

    MemberView:
      type: object
      additionalProperties: false
      required: [role, gossip]
      properties:
        name:
          description: Omitted if it equals the replica's name.
          type: string
        address:
          description: Omitted if it equals the pod's IP.
          type: string
        nodeId: { type: string }
        role: { enum: [server, client] }
        gossip: { enum: [alive, leaving, left, failed, unknown] }
        raft: { enum: [leader, follower, candidate, none, unknown] }
        voter: { type: boolean }
        lastIndex: { $ref: '#/components/schemas/Count' }
        lastTerm: { $ref: '#/components/schemas/Count' }
        lastContactMs: { type: number, minimum: 0 }
        build: { type: string }
        seenAliveBy:
          { type: array, items: { $ref: '#/components/schemas/Count' } }
        error: { type: string }
        probedAt: { $ref: '#/components/schemas/Instant' }

    ReplacementView:
      type: object
      required: [at, fromUid, claim, nodeId]
      properties:
        at: { $ref: '#/components/schemas/Instant' }
        fromUid: { type: string }
        toUid:
          description: Omitted in a replica's view if it is the current pod.
          type: string
        claim: { enum: [same, new, none, unknown] }
        nodeId: { enum: [same, new, unknown] }

    IdentityView:
      type: object
      additionalProperties: false
      required: [ordinal, name, state, reason, sentence, volumes]
      properties:
        ordinal: { $ref: '#/components/schemas/Count' }
        name: { type: string }
        state: { $ref: '#/components/schemas/HealthState' }
        reason: { type: string, pattern: '^[A-Z][A-Za-z]*$' }
        sentence: { type: string }
        since: { $ref: '#/components/schemas/Instant' }
        next: { $ref: '#/components/schemas/NextStep' }
        wait: { $ref: '#/components/schemas/WaitView' }
        role:
          description: Omitted for a regular replica.
          enum: [condemned]
        pod: { $ref: '#/components/schemas/PodView' }
        place: { $ref: '#/components/schemas/PlaceView' }
        dns:
          description: Omitted if the DNS name resolves.
          allOf: [{ $ref: '#/components/schemas/DnsView' }]
        data:
          description: >-
            What the replica reports about its data. Absent if unknown. `present`
            data may be outdated. `started-empty`: its cluster formed without the
            earlier data.
          type: string
          enum: [present, only-copy, empty, started-empty]
        appRole:
          description: The role that the pod's labels or Patroni's annotation show.
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name: { type: string }
            isPrimary: { type: boolean }
            timeline: { type: integer }
            lagBytes: { type: integer }
        probeOutput:
          description: Only for callers who may read the app's logs.
          type: string
        waitsFor: { type: string }
        turn:
          description: Position among the pods that the rollout has yet to update. The pod at 1 is next.
          type: object
          additionalProperties: false
          required: [at, of]
          properties:
            at: { type: integer, minimum: 1 }
            of: { type: integer, minimum: 1 }
        volumes:
          type: array
          items: { $ref: '#/components/schemas/VolumeView' }
        member: { $ref: '#/components/schemas/MemberView' }
        page: { $ref: '#/components/schemas/PageView' }
        health: { $ref: '#/components/schemas/MemberHealthView' }
        replaced: { $ref: '#/components/schemas/ReplacementView' }

    SetView:
      type: object
      additionalProperties: false
      required:
        - replicas
        - readyReplicas
        - startOrdinal
        - service
        - serviceHeadless
      properties:
        replicas: { $ref: '#/components/schemas/Count' }
        readyReplicas: { $ref: '#/components/schemas/Count' }
        startOrdinal: { $ref: '#/components/schemas/Count' }
        isCreated:
          description: The plugin created the app, and so can change and delete it.
          type: boolean
        address:
          description: The Service through which clients reach the app.
          type: object
          additionalProperties: false
          required: [service, scheme, port]
          properties:
            service: { type: string }
            scheme: { enum: [http, https] }
            port: { type: integer }
            isHeadless: { type: boolean }
        podManagementPolicy:
          description: Omitted for the default, OrderedReady.
          enum: [Parallel]
        updateStrategy:
          description: Omitted for the default, RollingUpdate.
          enum: [OnDelete]
        partition: { $ref: '#/components/schemas/Count' }
        claimRetention:
          description: persistentVolumeClaimRetentionPolicy. Absent if both fields are the default, Retain.
          type: object
          additionalProperties: false
          required: [whenDeleted, whenScaled]
          properties:
            whenDeleted: { enum: [Retain, Delete] }
            whenScaled: { enum: [Retain, Delete] }
        currentRevision: { type: string }
        updateRevision:
          description: Omitted if it equals currentRevision.
          type: string
        rollout: { type: string }
        service: { type: string }
        unknownStrategy:
          description: An update strategy that the plugin does not support.
          type: string
        source:
          description: The tool that manages the StatefulSet.
          type: object
          additionalProperties: false
          required: [tool, name]
          properties:
            tool: { enum: [Argo CD, Flux, Helm, Operator] }
            name: { type: string }
            isInferred: { type: boolean }
        serviceHeadless: { enum: ['yes', 'no', missing, unknown] }
        budgets:
          description: PodDisruptionBudgets. Omitted if empty.
          type: array
          minItems: 1
          items:
            type: object
            additionalProperties: false
            required: [name, disruptionsAllowed]
            properties:
              name: { type: string }
              disruptionsAllowed: { $ref: '#/components/schemas/Count' }
        apart:
          description: >-
            Whether one node failure can take down several pods. Omitted for a
            single pod, or if it is unknown what spreads the pods.
          type: object
          additionalProperties: false
          required: [verdict, sentence]
          properties:
            verdict: { enum: [kept, by-chance, shared] }
            sentence: { type: string }

    AppView:
      type: object
      additionalProperties: false
      required:
        - ref
        - kind
        - revision
        - asOf
        - sentAt
        - verdict
        - set
        - identities
      properties:
        ref: { $ref: '#/components/schemas/AppRef' }
        kind: { $ref: '#/components/schemas/AppKindName' }
        provider:
          description: The ID of the member health provider of an app of kind `other`, such as etcd.
          type: string
        revision: { type: integer, minimum: 1 }
        asOf: { $ref: '#/components/schemas/Instant' }
        sentAt: { $ref: '#/components/schemas/Instant' }
        verdict: { $ref: '#/components/schemas/Verdict' }
        set: { $ref: '#/components/schemas/SetView' }
        quorum: { $ref: '#/components/schemas/QuorumView' }
        operation:
          description: The run that is in progress or has left something behind.
          type: object
          additionalProperties: false
          required: [id, repair, state, step, steps]
          properties:
            id: { type: string }
            repair: { type: string }
            state: { enum: [running, unfinished] }
            step: { type: integer }
            steps: { type: integer }
        siblings:
          description: StatefulSets that share a client Service, a PDB or a peer list with the app.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, readyPods]
            properties:
              name: { type: string }
              readyPods: { type: integer }
              isReadable: { type: boolean }
        certificateExpiresAt: { $ref: '#/components/schemas/Instant' }
        identities:
          type: array
          items: { $ref: '#/components/schemas/IdentityView' }
        otherMembers:
          description: Members that match no replica. Omitted if empty.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/MemberView' }
        protection: { $ref: '#/components/schemas/Protection' }
        hasSingleCopy:
          description: Some data has one copy, or none that outlives its pod, and no snapshot or backup from the last 30 days.
          type: boolean
        hasUnknownCopies:
          description: It is unknown whether the data has a second copy.
          type: boolean
        hasBackupTool:
          description: The annotation stateful-apps.io/snapshots, or its default, names a backup tool.
          type: boolean
        snapshots: { $ref: '#/components/schemas/SnapshotsView' }
        description:
          description: How the replicas of an app that the plugin does not query relate. An absent fact is unknown.
          type: object
          additionalProperties: false
          required: [members]
          properties:
            members: { $ref: '#/components/schemas/Count' }
            votes:
              type: object
              required: [value, source]
              properties:
                value: { type: boolean }
                source: { enum: [app, annotation, config, image, template] }
            data:
              type: object
              required: [value, source]
              properties:
                value: { enum: [all, part, own, none] }
                source: { enum: [app, annotation, config, image, template] }
            volumes:
              type: object
              required: [value, source]
              properties:
                value: { type: array, items: { type: string } }
                source: { enum: [app, annotation, config, image, template] }
        leftoverClaims:
          description: PVCs of ordinals that no longer exist, and those that a restore set aside. Omitted if empty.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/ClaimView' }
        settings:
          description: Omitted if empty.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/DetectedSetting' }
        notLive:
          description: Resources whose data is not live, with the reason. Omitted if empty.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/ResourceFreshness' }
        probingOff: { type: string }
        usageUnknown: { type: string }
        entityRefs:
          description: >-
            Entities whose annotations select the app, and entities that the
            StatefulSet is linked to, if the caller can read them in the
            catalog. Streams have only the linked entities, whether or not they
            exist. Omitted if empty.
          type: array
          minItems: 1
          items: { type: string }
        pointedAt:
          description: >-
            Entities that the StatefulSet is linked to, whether or not they
            exist. Only their owners are notified of changes. Omitted if equal
            to entityRefs.
          type: array
          items: { type: string }
        timeline:
          description: Sequence number of the newest timeline entry.
          type: integer
          minimum: 0
        backup: { $ref: '#/components/schemas/BackupStatus' }
        adviceReasons:
          type: array
          items: { $ref: '#/components/schemas/AdviceReason' }
        copies:
          description: On how many separate disks the ready replicas keep the data, if on several.
          type: integer
        keptStorage: { $ref: '#/components/schemas/Survival' }
        hasOneRevision:
          description: There is no revision to roll back to.
          type: boolean
        advice:
          description: Number of recommendations by severity.
          type: object
          additionalProperties: false
          required: [high, medium, low]
          properties:
            high: { $ref: '#/components/schemas/Count' }
            medium: { $ref: '#/components/schemas/Count' }
            low: { $ref: '#/components/schemas/Count' }

    AdviceReason:
      description: The code of a recommendation, stable across versions.
      enum:
        - ManagedBySource
        - VolumeLost
        - CertificateExpires
        - RecoveryBlocked
        - NoPersistence
        - SharedVolume
        - LeaderProbeKillsSurvivors
        - ProbeOnWrongPort
        - ReadinessBlocksStart
        - NoBootstrapExpect
        - BootstrapExpectUnlikeReplicas
        - JoinsOtherNamespace
        - CannotRejoin
        - EvenServers
        - NotKeptApart
        - LeaveCannotWork
        - DoesNotLeave
        - LeaveCutShort
        - NoDisruptionBudget
        - DisruptionBudgetBlocks
        - NoReadinessProbe
        - ReadyBeforeVoting
        - RetentionDeletesData
        - MinQuorumZero
        - AgentTokenLost
        - NoBackup
        - SingleCopy
        - FewCopies
        - VolumeSizeDrift
        - ServiceNotHeadless
        - NoIndexPage
        - SamePage

    ForecastQuestion:
      oneOf:
        - type: object
          description: >-
            Several pods stop at once. With lose-pods they crash or are
            force-deleted; with delete-pods they terminate gracefully.
          additionalProperties: false
          required: [type, ordinals]
          properties:
            type: { enum: [lose-pods, delete-pods] }
            ordinals:
              type: array
              minItems: 1
              maxItems: 100
              items: { $ref: '#/components/schemas/Count' }
        - type: object
          description: A node is lost permanently, or drained with kubectl drain.
          additionalProperties: false
          required: [type, node]
          properties:
            type: { enum: [lose-node, drain-node] }
            node: { type: string, maxLength: 253, format: dns-subdomain }
        - type: object
          additionalProperties: false
          required: [type, replicas]
          properties:
            type: { const: scale }
            replicas: { type: integer, minimum: 0, maximum: 100 }
        - type: object
          description: All pods are replaced, as kubectl rollout restart does.
          additionalProperties: false
          required: [type]
          properties:
            type: { const: roll-out }
        - type: object
          additionalProperties: false
          required: [type]
          properties:
            type: { const: replace-nodes }
            node: { type: string, maxLength: 253, format: dns-subdomain }
            nodeSelector: { $ref: '#/components/schemas/NodeSelector' }
        - type: object
          additionalProperties: false
          required: [type, zone]
          properties:
            type: { const: zone-outage }
            zone: { type: string, minLength: 1, maxLength: 63 }

    NodeSelector:
      description: A label selector as for kubectl -l, or a map of labels.
      oneOf:
        - { type: string }
        - { type: object, additionalProperties: { type: string } }

    ClusterForecastRequest:
      oneOf:
        - type: object
          additionalProperties: false
          required: [cluster, type, node]
          properties:
            type: { enum: [lose-node, drain-node] }
            node: { type: string, maxLength: 253, format: dns-subdomain }
            cluster: { type: string, minLength: 1, maxLength: 253 }
            limit: { type: integer, minimum: 1, maximum: 200 }
            cursor: { type: string, minLength: 1, maxLength: 2000 }
            accept:
              {
                type: array,
                maxItems: 200,
                items: { type: string, maxLength: 600 },
              }
        - type: object
          additionalProperties: false
          required: [cluster, type]
          properties:
            type: { const: replace-nodes }
            node: { type: string, maxLength: 253, format: dns-subdomain }
            nodeSelector: { $ref: '#/components/schemas/NodeSelector' }
            cluster: { type: string, minLength: 1, maxLength: 253 }
            limit: { type: integer, minimum: 1, maximum: 200 }
            cursor: { type: string, minLength: 1, maxLength: 2000 }
            accept:
              {
                type: array,
                maxItems: 200,
                items: { type: string, maxLength: 600 },
              }
        - type: object
          additionalProperties: false
          required: [cluster, type, zone]
          properties:
            type: { const: zone-outage }
            zone: { type: string, minLength: 1, maxLength: 63 }
            cluster: { type: string, minLength: 1, maxLength: 253 }
            limit: { type: integer, minimum: 1, maximum: 200 }
            cursor: { type: string, minLength: 1, maxLength: 2000 }
            accept:
              {
                type: array,
                maxItems: 200,
                items: { type: string, maxLength: 600 },
              }

    LeftoverClaimsView:
      type: object
      additionalProperties: false
      required: [items, problems]
      properties:
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [ref, claims, warning, command]
            properties:
              ref: { $ref: '#/components/schemas/AppRef' }
              claims:
                type: array
                items:
                  allOf:
                    - { $ref: '#/components/schemas/ClaimView' }
                    - type: object
                      required: [name]
                      properties:
                        name: { type: string }
              snapshots:
                description: The newest 100 VolumeSnapshots, newest first.
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [name, claim]
                  properties:
                    name: { type: string }
                    claim: { type: string }
                    takenAt: { type: string }
                    bytes: { type: number }
              warning:
                description: What deleting the PVCs destroys.
                type: string
              command:
                description: Deletes the PVCs or, if there are none, the listed snapshots.
                type: string
        problems:
          description: Why the list may be incomplete.
          type: array
          items: { type: string }

    SettingsPatch:
      description: A JSON merge patch of the create action's input.
      type: object
      additionalProperties: true

    RepairRequest:
      description: A repair, maintenance operation or restore.
      oneOf:
        - type: object
          description: >-
            `quorum` recovers from quorum loss with the surviving servers, which
            new servers then join. `free-rollout` unblocks a rollout that a
            broken pod holds up. `restart` replaces all pods. `roll-back`
            returns to the previous revision. `form-cluster` corrects
            `bootstrap-expect` for empty servers. `finish` completes a stopped
            run, and removes what it left.
          additionalProperties: false
          required: [repair]
          properties:
            repair:
              {
                enum:
                  [
                    quorum,
                    free-rollout,
                    restart,
                    roll-back,
                    form-cluster,
                    finish,
                  ],
              }
        - type: object
          description: Changes settings of an app that the plugin created.
          additionalProperties: false
          required: [repair, settings]
          properties:
            repair: { const: update }
            settings: { $ref: '#/components/schemas/SettingsPatch' }
        - type: object
          description: Moves Consul to another image.
          additionalProperties: false
          required: [repair, image]
          properties:
            repair: { const: upgrade }
            image: { type: string, maxLength: 512 }
        - type: object
          description: Reissues and reloads the server certificate of a Consul that the plugin created.
          additionalProperties: false
          required: [repair]
          properties:
            repair: { const: renew-certificate }
        - type: object
          description: Removes a stale Raft peer.
          additionalProperties: false
          required: [repair, nodeId]
          properties:
            repair: { const: remove-peer }
            nodeId: { type: string, format: uuid }
        - type: object
          description: Removes a failed member from gossip.
          additionalProperties: false
          required: [repair, member]
          properties:
            repair: { const: force-leave }
            member: { type: string, maxLength: 253 }
        - type: object
          description: >-
            `restart-pod` replaces one pod. `refresh-volume` deletes one
            server's data and resyncs it on an empty PVC. `release-pod`
            force-deletes a pod on a lost node. `recreate-claim` recreates a
            lost PVC.
          additionalProperties: false
          required: [repair, ordinal]
          properties:
            repair:
              enum: [restart-pod, refresh-volume, release-pod, recreate-claim]
            ordinal: { $ref: '#/components/schemas/Count' }
        - type: object
          additionalProperties: false
          required: [repair, replicas]
          properties:
            repair: { const: scale }
            replicas: { type: integer, minimum: 0, maximum: 100 }
        - type: object
          description: Grows the PVCs of all replicas.
          additionalProperties: false
          required: [repair, size]
          properties:
            repair: { const: expand-volumes }
            size: { type: string, maxLength: 64 }
            template: { type: string, maxLength: 253 }
        - type: object
          description: Moves a running Consul onto PVCs.
          additionalProperties: false
          required: [repair, size]
          properties:
            repair: { const: add-storage }
            size: { type: string, maxLength: 64 }
            storageClass: { type: string, maxLength: 253 }
        - type: object
          description: >-
            `rescue-claim` keeps the data of a PVC that was deleted under its
            pod. `delete-claim` deletes a leftover PVC.
          additionalProperties: false
          required: [repair, claim]
          properties:
            repair: { enum: [rescue-claim, delete-claim] }
            claim: { type: string, maxLength: 253 }
        - type: object
          description: Sets the schedule of a Consul's backups, or of another app's snapshots.
          additionalProperties: false
          required: [repair, schedule]
          properties:
            repair: { const: set-schedule }
            schedule: { type: string, maxLength: 200 }
        - type: object
          description: Takes a VolumeSnapshot of each PVC of all replicas, or of one.
          additionalProperties: false
          required: [repair]
          properties:
            repair: { const: snapshot-volumes }
            ordinal: { $ref: '#/components/schemas/Count' }
            name: { type: string, maxLength: 253 }
        - type: object
          description: Deletes a set or a VolumeSnapshot that this plugin took.
          additionalProperties: false
          required: [repair, snapshot]
          properties:
            repair: { const: delete-snapshot }
            snapshot: { type: string, maxLength: 253 }
        - type: object
          description: Mounts one replica's data from a set or a VolumeSnapshot in a separate pod, for 24 hours. The default replica is the first in the set.
          additionalProperties: false
          required: [repair, snapshot]
          properties:
            repair: { const: copy-snapshot }
            snapshot: { type: string, maxLength: 253 }
            ordinal: { $ref: '#/components/schemas/Count' }
        - type: object
          description: Deletes the pod that copy-snapshot created, and its PVCs.
          additionalProperties: false
          required: [repair]
          properties:
            repair: { const: delete-copy }
        - type: object
          description: Restores a set or a VolumeSnapshot in place, and keeps the replaced volumes.
          additionalProperties: false
          required: [repair, snapshot]
          properties:
            repair: { const: restore-volumes }
            snapshot: { type: string, maxLength: 253 }
            ordinal: { $ref: '#/components/schemas/Count' }
        - type: object
          description: >-
            Restores a whole backup, or only `keys`, or only the keys under
            `prefix`. A selected key that the backup lacks is deleted.
          additionalProperties: false
          required: [repair, backup]
          properties:
            repair: { const: restore }
            backup: { type: string, maxLength: 100 }
            keys:
              type: array
              minItems: 1
              maxItems: 100
              items: { type: string, minLength: 1, maxLength: 2048 }
            prefix: { type: string, minLength: 1, maxLength: 2048 }
            safetyBackup:
              description: Restores without a safety backup, so the restore cannot be undone.
              const: skip

    RepairApproval:
      type: object
      additionalProperties: false
      required: [request, planId, expiresAt, name, reason]
      properties:
        id:
          description: >-
            ID of the new repair. Generated if omitted. Repeating an approval
            with the same ID returns the same repair.
          type: string
          format: uuid
        request: { $ref: '#/components/schemas/RepairRequest' }
        planId:
          description: ID of the reviewed plan. No other plan is run.
          type: string
        expiresAt:
          description: >-
            Expiry of the reviewed plan; request the plan again after this time.
            A value beyond a plan's maximum lifetime is refused.
          type: string
          format: date-time
        name:
          description: Name of the StatefulSet, typed by the approver.
          type: string
          maxLength: 253
        acceptsLoss:
          description: Must be true if the plan has a `loss`, or a risk with `isLoss`.
          type: boolean
        acceptsStaleSurvivor:
          description: >-
            Accepts that a later leader wrote entries that no surviving server
            has, or that the survivor's log is hidden. Required if the plan has
            loss.isSurvivorStale.
          type: boolean
        acceptsRisks:
          description: The codes of the accepted risks, including all with isRequired. Absent means none.
          type: array
          maxItems: 32
          items: { type: string, maxLength: 64 }
        acceptsForeignBackup:
          description: Confirms a backup of another app or owner. Required if the plan has loss.isForeignBackup.
          type: boolean
        reason: { type: string, minLength: 1, maxLength: 500 }

    ChangeTotals:
      type: object
      additionalProperties: false
      required: [added, changed, removed]
      properties:
        added: { $ref: '#/components/schemas/Count' }
        changed: { $ref: '#/components/schemas/Count' }
        removed: { $ref: '#/components/schemas/Count' }

    Bytes:
      type: string
      format: binary

    HistoryView:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          maxItems: 200
          items:
            allOf:
              - { $ref: '#/components/schemas/ReplacementView' }
              - type: object
                required: [ordinal, toUid]
                properties:
                  ordinal: { $ref: '#/components/schemas/Count' }

    Heartbeat:
      description: Nothing has changed.
      type: object
      additionalProperties: false
      required: [type, revision, asOf, sentAt]
      properties:
        type: { const: heartbeat }
        revision: { $ref: '#/components/schemas/Count' }
        asOf: { $ref: '#/components/schemas/Instant' }
        sentAt: { $ref: '#/components/schemas/Instant' }

    StreamError:
      description: The stream ends with this error.
      type: object
      additionalProperties: false
      required: [type, revision, message]
      properties:
        type: { const: error }
        revision: { $ref: '#/components/schemas/Count' }
        message: { type: string }

    AppStreamMessage:
      oneOf:
        - type: object
          additionalProperties: false
          required: [type, revision, view]
          properties:
            type: { const: view }
            revision: { $ref: '#/components/schemas/Count' }
            view: { $ref: '#/components/schemas/AppView' }
        - $ref: '#/components/schemas/Heartbeat'
        - description: The StatefulSet was deleted; the stream ends.
          type: object
          additionalProperties: false
          required: [type, revision, reason]
          properties:
            type: { const: gone }
            revision: { $ref: '#/components/schemas/Count' }
            reason: { type: string }
        - $ref: '#/components/schemas/StreamError'

    LogStreamMessage:
      oneOf:
        - type: object
          additionalProperties: false
          required: [type, revision, entries]
          properties:
            type: { const: entries }
            revision: { $ref: '#/components/schemas/Count' }
            entries:
              description: Roughly sorted by time. Lines from a container that was unreachable may arrive later.
              type: array
              items: { $ref: '#/components/schemas/LogEntry' }
            leftOut:
              description: Number of earlier entries that were skipped because the client read too slowly.
              type: integer
              minimum: 1
            sources:
              description: All sources, sent when one changes.
              type: array
              items: { $ref: '#/components/schemas/LogSourceView' }
        - description: No new lines.
          type: object
          additionalProperties: false
          required: [type, revision]
          properties:
            type: { const: heartbeat }
            revision: { $ref: '#/components/schemas/Count' }
        - description: Request the logs again.
          type: object
          additionalProperties: false
          required: [type, revision, reason]
          properties:
            type: { const: resync }
            revision: { $ref: '#/components/schemas/Count' }
            reason: { type: string }
        - description: The StatefulSet was deleted; the stream ends.
          type: object
          additionalProperties: false
          required: [type, revision, reason]
          properties:
            type: { const: gone }
            revision: { $ref: '#/components/schemas/Count' }
            reason: { type: string }
        - $ref: '#/components/schemas/StreamError'

    FleetStreamMessage:
      oneOf:
        - type: object
          additionalProperties: false
          required: [type, revision, asOf, sentAt, changed, removed]
          properties:
            type: { const: changes }
            revision: { $ref: '#/components/schemas/Count' }
            asOf: { $ref: '#/components/schemas/Instant' }
            sentAt: { $ref: '#/components/schemas/Instant' }
            changed:
              type: array
              items: { $ref: '#/components/schemas/AppSummary' }
            removed:
              type: array
              items: { $ref: '#/components/schemas/AppRef' }
            clusters:
              type: array
              items: { $ref: '#/components/schemas/ClusterStatusView' }
            problems: { type: array, items: { type: string } }
        - $ref: '#/components/schemas/Heartbeat'
        - description: Request the list again.
          type: object
          additionalProperties: false
          required: [type, revision, reason]
          properties:
            type: { const: resync }
            revision: { $ref: '#/components/schemas/Count' }
            reason: { type: string }
        - $ref: '#/components/schemas/StreamError'

    ResourceAmounts:
      description: Kubernetes quantities.
      type: object
      additionalProperties: false
      properties:
        cpu: { type: string, maxLength: 64 }
        memory: { type: string, maxLength: 64 }

    ResourceOptions:
      type: object
      additionalProperties: false
      properties:
        requests: { $ref: '#/components/schemas/ResourceAmounts' }
        limits: { $ref: '#/components/schemas/ResourceAmounts' }

    NoPersistence:
      type: object
      additionalProperties: false
      required: [type]
      properties:
        type: { const: none }

    EmptyDirPersistence:
      type: object
      additionalProperties: false
      required: [type]
      properties:
        type: { const: emptyDir }

    ClaimPersistence:
      type: object
      additionalProperties: false
      required: [type, size, accessMode]
      properties:
        type: { const: claim }
        storageClass:
          description: Defaults to the cluster's default StorageClass.
          type: string
          maxLength: 253
          format: dns-subdomain
        size: { type: string, maxLength: 64, example: 1Gi }
        accessMode:
          enum: [ReadWriteOnce, ReadWriteOncePod, ReadWriteMany]

    ConsulOptions:
      type: object
      additionalProperties: false
      required:
        - kind
        - preset
        - servers
        - image
        - persistence
        - antiAffinity
        - leave
        - gossipEncryption
        - tls
        - acls
        - resources
        - readinessProbe
        - podManagementPolicy
        - publishNotReadyAddresses
        - minQuorum
      properties:
        kind: { const: consul }
        preset: { enum: [course, recommended] }
        servers: { enum: [1, 3, 5, 7, 9] }
        backupSchedule: { type: string, maxLength: 200 }
        imagePullSecrets: { type: array, maxItems: 16, items: { type: string } }
        datacenter: { type: string }
        extraConfig: { type: object, additionalProperties: true }
        labels: { type: object, additionalProperties: { type: string } }
        podAnnotations: { type: object, additionalProperties: { type: string } }
        nodeSelector: { type: object, additionalProperties: { type: string } }
        tolerations:
          type: array
          items:
            type: object
            properties:
              key: { type: string }
              operator: { enum: [Equal, Exists] }
              value: { type: string }
              effect: { enum: [NoSchedule, PreferNoSchedule, NoExecute] }
              tolerationSeconds: { type: integer }
        priorityClassName: { type: string }
        gossipSecret: { type: string }
        podSecurity: { type: string, enum: [restricted, arbitrary-uid] }
        image: { type: string, minLength: 1, maxLength: 512 }
        persistence:
          oneOf:
            - { $ref: '#/components/schemas/NoPersistence' }
            - { $ref: '#/components/schemas/EmptyDirPersistence' }
            - { $ref: '#/components/schemas/ClaimPersistence' }
        antiAffinity:
          type: object
          additionalProperties: false
          required: [type, topologyKey]
          properties:
            type: { enum: [required, preferred, off] }
            topologyKey: { type: string, maxLength: 317 }
        leave:
          type: object
          additionalProperties: false
          required: [enabled, gracePeriodSeconds]
          properties:
            enabled: { type: boolean }
            gracePeriodSeconds: { type: integer, minimum: 1, maximum: 600 }
        gossipEncryption: { type: boolean }
        tls: { type: boolean }
        acls: { type: boolean }
        resources: { $ref: '#/components/schemas/ResourceOptions' }
        readinessProbe: { type: boolean }
        podManagementPolicy: { enum: [OrderedReady, Parallel] }
        publishNotReadyAddresses: { type: boolean }
        minQuorum: { type: integer, minimum: 0, maximum: 9 }

    InlinePages:
      description: Pages by ordinal.
      type: object
      additionalProperties: { type: string }

    HtmlOptions:
      oneOf:
        - type: object
          additionalProperties: false
          required: [source]
          properties:
            source: { const: generated }
        - type: object
          additionalProperties: false
          required: [source, pages]
          properties:
            source: { const: inline }
            pages: { $ref: '#/components/schemas/InlinePages' }
        - type: object
          additionalProperties: false
          required: [source, repository, image]
          properties:
            source: { const: git }
            repository: { type: string, maxLength: 512 }
            ref: { type: string, maxLength: 255 }
            image: { type: string, minLength: 1, maxLength: 512 }

    NginxOptions:
      type: object
      additionalProperties: false
      required: [kind, replicas, image, html, volume, resources]
      properties:
        podSecurity: { type: string, enum: [restricted, arbitrary-uid] }
        kind: { const: nginx }
        imagePullSecrets: { type: array, maxItems: 16, items: { type: string } }
        labels: { type: object, additionalProperties: { type: string } }
        podAnnotations: { type: object, additionalProperties: { type: string } }
        nodeSelector: { type: object, additionalProperties: { type: string } }
        tolerations:
          type: array
          items:
            type: object
            properties:
              key: { type: string }
              operator: { enum: [Equal, Exists] }
              value: { type: string }
              effect: { enum: [NoSchedule, PreferNoSchedule, NoExecute] }
              tolerationSeconds: { type: integer }
        priorityClassName: { type: string }
        replicas: { type: integer, minimum: 1, maximum: 50 }
        image: { type: string, minLength: 1, maxLength: 512 }
        html: { $ref: '#/components/schemas/HtmlOptions' }
        volume:
          oneOf:
            - { $ref: '#/components/schemas/EmptyDirPersistence' }
            - { $ref: '#/components/schemas/ClaimPersistence' }
        resources: { $ref: '#/components/schemas/ResourceOptions' }

    EntityDescription:
      description: Catalog fields for a component that has no catalog-info.yaml.
      type: object
      additionalProperties: false
      required: [owner]
      properties:
        owner: { type: string }
        title: { type: string, minLength: 1, maxLength: 100 }
        description: { type: string, minLength: 1, maxLength: 500 }
        system: { type: string }
        lifecycle: { type: string }
        tags: { type: array, items: { type: string } }

    CreateAppRequest:
      description: At most 1 MiB.
      type: object
      additionalProperties: false
      required: [ref, options]
      properties:
        ref: { $ref: '#/components/schemas/AppRef' }
        entityRef:
          description: The catalog entity to link the StatefulSet to.
          type: string
          example: component:default/web
        expectedOwner:
          description: The owner of the app if the catalog does not have entityRef yet.
          type: string
        ifExists:
          description: What to do if the StatefulSet exists. The default is `update`.
          enum: [update, refuse]
        taskId:
          description: With `refuse`, a retry with the same ID may continue the app that it created.
          type: string
          maxLength: 128
        defaultedImages:
          description: >-
            The images that the caller did not choose. If they have the built-in
            default, an existing app keeps its own, and a new app gets those of
            `statefulApps.create.defaultImages`.
          type: array
          items: { enum: [app, git] }
        given:
          description: >-
            The options that the caller chose, such as `servers` or
            `leave.enabled`. The others hold defaults, in whose place an existing
            app keeps its own values. The default is all in `options`.
          type: array
          maxItems: 64
          items: { type: string, maxLength: 64 }
        overwritePages:
          description: Consent to lose the pages on the volumes of an existing or deleted nginx.
          type: boolean
        entity: { $ref: '#/components/schemas/EntityDescription' }
        options:
          oneOf:
            - { $ref: '#/components/schemas/ConsulOptions' }
            - { $ref: '#/components/schemas/NginxOptions' }

    WriteFailure:
      description: The object that failed, the cause, and how to continue or clean up.
      type: object
      additionalProperties: false
      required: [object, message, next]
      properties:
        object: { $ref: '#/components/schemas/ObjectRef' }
        message: { type: string }
        next: { type: string }

    DeletionChoices:
      type: object
      additionalProperties: false
      required: [deleteClaims, deleteSecrets]
      properties:
        deleteClaims:
          description: Also deletes the PVCs, and with them the data on their volumes.
          type: boolean
        deleteData:
          description: >-
            Accepts the loss of data that no PVC keeps. Without it, the deletion
            of an app without PVCs fails, unless the app serves generated pages.
          type: boolean
        deleteSecrets: { type: boolean }

    # These three stay open, because stored runs have them as their release wrote them.
    RepairAction:
      description: The step in the form that the plugin runs.
      type: object
      required: [type]

    RaftMark:
      type: object
      required: [lastTerm, lastIndex, nodeId, ordinal, at]

    PlannedBackup:
      description: The main fields of a backup's manifest.
      type: object
      required: [id, app, createdAt, consul, trigger]
