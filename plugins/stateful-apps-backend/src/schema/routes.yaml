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
          description: Text to find in the name, namespace, cluster or status message, the name of a pod, PVC or PersistentVolume, or a protection state. Case-insensitive.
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
        - name: restoreTest
          in: query
          allowReserved: true
          description: Only apps whose restore tests have one of these states. An app with data and no `protection.test` counts as `never`.
          schema:
            type: array
            maxItems: 50
            items: { $ref: '#/components/schemas/RestoreTestState' }
        - name: unproven
          in: query
          allowReserved: true
          description: If true, only apps with data that are not `protected`, or whose restore test is neither `passed` nor `readable`.
          schema: { type: boolean, default: false }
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
            $ref: '#/components/schemas/RepairKind'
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
        # The generator adds the parameters of the maintenance operations.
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

  /apps/{cluster}/{namespace}/{name}/accepted-losses:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    post:
      operationId: AcceptLoss
      summary: Accepts the app's open data loss or answers its question, and restores nothing
      description: >-
        For users only, and not through another plugin. Requires
        stateful-apps.backup.restore and enabled repairs. It sets the annotation
        stateful-apps.io/accepted-loss or, with hasData,
        stateful-apps.io/data-kept or stateful-apps.io/data-lost.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/LossAcceptance' }
      responses:
        '200':
          description: The loss that was accepted
          content:
            application/json:
              schema: { $ref: '#/components/schemas/LossAcceptance' }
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
        Requires stateful-apps.backup.rehearse, and repairs enabled for the namespace. The list of backups shows the result.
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

  /apps/{cluster}/{namespace}/{name}/restore-tests:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    get:
      operationId: ListAppRestoreTests
      summary: An app's restore tests, newest first
      description: Requires stateful-apps.app.read.
      parameters:
        - { $ref: '#/components/parameters/testsSince' }
        - { $ref: '#/components/parameters/testsLimit' }
        - { $ref: '#/components/parameters/testsCursor' }
      responses:
        '200':
          description: One page
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RestoreTestList' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
    post:
      operationId: StartRestoreTest
      summary: Restores a copy into a scratch pod, and reads its data
      description: >-
        Requires stateful-apps.backup.rehearse, and repairs enabled for the namespace. For Consul, it starts a rehearsal, and `snapshot` is a backup's ID.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/RestoreTestRequest' }
      responses:
        '202':
          description: The running test
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RestoreTest' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/restore-tests/{id}:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/testId' }
    get:
      operationId: GetRestoreTest
      summary: One restore test
      description: Requires stateful-apps.app.read.
      responses:
        '200':
          description: The test
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RestoreTest' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/restore-tests/{id}/log:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/testId' }
    get:
      operationId: GetRestoreTestLog
      summary: The last lines that a test's pod wrote
      description: Requires stateful-apps.diagnostics.read.
      responses:
        '200':
          description: The log
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RestoreTestLog' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

  /apps/{cluster}/{namespace}/{name}/restore-tests/{id}/accept:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
      - { $ref: '#/components/parameters/testId' }
    post:
      operationId: AcceptRestoreTest
      summary: Accepts that the data which a failed test misses is gone
      description: >-
        For users only, and not through another plugin. Requires stateful-apps.backup.restore and enabled repairs. Later tests no longer compare with the earlier data.
      responses:
        '200':
          description: The test
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RestoreTest' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }

  /restore-tests:
    get:
      operationId: ListRestoreTests
      summary: The restore tests of all apps, newest first
      description: >-
        Covers the apps on which the caller has stateful-apps.app.read. Tests are kept for 400 days.
      parameters:
        - { $ref: '#/components/parameters/testsSince' }
        - { $ref: '#/components/parameters/testsLimit' }
        - { $ref: '#/components/parameters/testsCursor' }
      responses:
        '200':
          description: One page
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RestoreTestList' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }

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

  /setup/test-alert:
    post:
      operationId: SendTestAlert
      summary: Sends a test alert to the caller
      description: >-
        For users only. Requires the permissions of the setup check. A failure
        is reported in the result, not as an error response.
      responses:
        '200':
          description: Whether Backstage accepted the alert
          content:
            application/json:
              schema: { $ref: '#/components/schemas/SetupCheck' }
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
    testId:
      name: id
      in: path
      required: true
      schema: { type: string, pattern: '^[\w-]{1,64}$' }
    testsSince:
      name: since
      in: query
      allowReserved: true
      description: Omits the tests that started before this date or timestamp.
      schema: { type: string, maxLength: 40 }
    testsLimit:
      name: limit
      in: query
      allowReserved: true
      schema: { type: integer, minimum: 1, maximum: 500, default: 100 }
    testsCursor:
      name: cursor
      in: query
      allowReserved: true
      schema: { type: string, maxLength: 400 }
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
    Bytes: { type: string, format: binary }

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
