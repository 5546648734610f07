openapi: 3.1.0
info:
  title: stateful-apps
  version: '1'
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0.html
  description: >-
    The live state of StatefulSets: identities, volumes and members. Instants
    are ISO 8601, sizes are bytes. A field that is not known is left out.
    Every request needs the credentials of a Backstage user or service and,
    unless it says otherwise, the permission stateful-apps.app.read.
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
          description: Part of a name, namespace, cluster or sentence; letter case does not count.
          schema: { type: string, maxLength: 100 }
        - name: entityRef
          in: query
          allowReserved: true
          description: Only the apps that the annotations of this entity name, read as the caller may read it.
          example: component:default/consul
          schema: { type: string, minLength: 1, maxLength: 400 }
        - name: dataAtRisk
          in: query
          allowReserved: true
          description: If true, only apps whose data is lost with a container, pod or node, or whose storage is unknown.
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
                backup,
                changed,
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
          description: The nextCursor of the page before.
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
      summary: Components that StatefulSets created here describe, for the catalog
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
            Events without a name; the data of each is a FleetStreamMessage as
            JSON, its id the revision. Nothing is sent for longer than 10 s: then
            a heartbeat comes. Rows that changed within two minutes before
            `after` may come again.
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
          description: The present view
          headers:
            ETag:
              description: Of the revision and the entities. Answers with the same differ in their clocks at most.
              schema: { type: string }
            Stateful-Apps-As-Of:
              description: The instant of the data, also with 304.
              schema: { type: string, format: date-time }
            Stateful-Apps-Sent-At:
              description: The instant of the answer by the same clock, also with 304.
              schema: { type: string, format: date-time }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AppView' }
        '304':
          description: Nothing but time has passed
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
            Events without a name; the data of each is an AppStreamMessage as
            JSON, its id the revision. The present view comes first unless it is
            the one named by `after`. Who reads slowly skips views.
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
      summary: Pods of the app that gave way to others, newest first, at most 200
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
      summary: What happened to the app, newest first, also to one that is gone
      description: >-
        The field timeline of the app's view grows with each entry: whoever
        follows the app asks again when it does.
      parameters:
        - name: limit
          in: query
          allowReserved: true
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the page before.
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
      summary: What would make the app bear more, the gravest first
      responses:
        '200':
          description: The advice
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
      summary: What each Consul server says of the others and of raft, side by side
      responses:
        '200':
          description: The views, empty where the app is no Consul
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
      summary: How an app is repaired, or changed with the same care
      description: >-
        Reads and changes nothing. A plan that is refused says by which guard,
        and has no steps. The parameters are the fields of RepairRequest.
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
          description: Consul's id of the server that remove-peer takes out.
          schema: { type: string, format: uuid }
        - name: member
          in: query
          allowReserved: true
          description: Name of the member that force-leave takes out.
          schema: { type: string, maxLength: 253 }
        - name: ordinal
          in: query
          allowReserved: true
          description: Of the pod or claim, for repairs of a single one.
          schema: { $ref: '#/components/schemas/Count' }
        - name: replicas
          in: query
          allowReserved: true
          description: How many are wanted, for scale.
          schema: { type: integer, minimum: 0, maximum: 100 }
      responses:
        '200':
          description: The guards and, where all of them pass, the steps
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
      summary: The repairs of an app, the newest first, at most 20
      description: For users only.
      responses:
        '200':
          description: The repairs, and why the caller can start none
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairsView' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
    post:
      operationId: StartRepair
      summary: Approves a plan, and has it carried out
      description: >-
        For users only. Needs the permission stateful-apps.repair.execute. The
        answer does not wait for the repair; ask for it again to follow it. 409
        where the plan is another one by now, and while another repair of the
        same StatefulSet runs, which error.repair names then. Where the answer
        was lost, send the same approval with the same id again, and no second
        repair begins.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/RepairApproval' }
      responses:
        '202':
          description: The repair that has begun, now or when this approval was sent first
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
      summary: One repair, and what it has done so far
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
          description: The files, and why the caller can download none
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
        description: As the list of them names it.
        schema: { type: string, maxLength: 300 }
        example: consul-0-data.tar.gz
    get:
      operationId: ReadRepairBackup
      summary: What a repair saved of a server before it changed anything
      description: >-
        For users only. Needs the permission stateful-apps.snapshot.download. It
        is not encrypted any more, and holds all that the server knew. Kept for
        a week.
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
      summary: Ends a repair before its next step
      description: >-
        For users only. Needs the permission stateful-apps.repair.execute. A
        repair that is past the point of no return goes on.
      responses:
        '202':
          description: The repair, which may still end the step that it is at
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RepairRun' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }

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
      summary: The keys that a restore would add, change or remove
      description: >-
        For users only. Requires stateful-apps.app.read, and a leader.
      parameters:
        - name: prefix
          in: query
          allowReserved: true
          description: Compares only the keys with this prefix.
          schema: { type: string, maxLength: 2048 }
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

  /apps/{cluster}/{namespace}/{name}/forecast:
    parameters:
      - { $ref: '#/components/parameters/cluster' }
      - { $ref: '#/components/parameters/namespace' }
      - { $ref: '#/components/parameters/name' }
    post:
      operationId: GetForecast
      summary: What would happen to the app if ...
      description: >-
        Reads and changes nothing; needs the same permission as the app's view.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ForecastQuestion' }
      responses:
        '200':
          description: Step by step, what would happen and how it would end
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
      summary: In which order to drain the nodes that the app runs on
      responses:
        '200':
          description: The nodes, the first to drain first
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DrainOrderView' }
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
      summary: The end of the logs of all containers of one app, by time
      description: >-
        Needs the permission stateful-apps.diagnostics.read, and that
        permissions are enabled. Logs may hold secrets.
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
      summary: What the containers of one app write, as server-sent events
      description: >-
        Needs the permission stateful-apps.diagnostics.read, and that
        permissions are enabled. Containers that come up join by themselves.
      parameters:
        - { $ref: '#/components/parameters/previous' }
        - name: after
          in: query
          allowReserved: true
          description: The revision that the reader has. Left out, all comes that is kept.
          schema: { type: integer, minimum: 0 }
      responses:
        '200':
          description: >-
            Events without a name; the data of each is a LogStreamMessage as
            JSON, its id the revision. Who reads slowly is told how many lines
            were left out.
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
      summary: What consul members prints in a ready pod of an app that was created here
      description: >-
        For users only. Needs the permissions stateful-apps.app.create and
        stateful-apps.app.read.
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
      summary: Who votes, as a ready pod of an app that was created here has it
      description: >-
        For users only. Needs the permissions stateful-apps.app.create and
        stateful-apps.app.read. Answered with access control, too, as the pod
        has a token.
      responses:
        '200':
          description: The servers that vote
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
      summary: Deletes an app that was created here
      description: >-
        For users only. Needs the permission stateful-apps.app.delete. The
        StatefulSet goes first, its pods end as they are told to; what is not
        the app's own is never deleted.
      parameters:
        - { $ref: '#/components/parameters/dryRun' }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/DeletionChoices' }
      responses:
        '200':
          description: What was deleted and what was kept, or where it ended and why
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DeleteAppResult' }
        '400': { $ref: '#/components/responses/Error' }
        '401': { $ref: '#/components/responses/Error' }
        '403': { $ref: '#/components/responses/Error' }
        '404': { $ref: '#/components/responses/Error' }
        '409': { $ref: '#/components/responses/Error' }
        '503': { $ref: '#/components/responses/Error' }

  /create/options:
    get:
      operationId: GetCreateOptions
      summary: Where the caller may create apps, and of what the choices consist
      description: For users only. Needs the permission stateful-apps.app.create.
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
      summary: Everything that keeps an app from being created; writes nothing
      description: For users only. Needs the permission stateful-apps.app.create.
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
      summary: Creates an app, or brings one that was created here to what is asked for
      description: >-
        For users only. Needs the permission stateful-apps.app.create. Asked
        again with the same body it changes nothing. A refusal of the preflight
        and a write that fails are told in the answer.
      parameters:
        - { $ref: '#/components/parameters/dryRun' }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/CreateAppRequest' }
      responses:
        '200':
          description: What was done to each object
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
      description: Name of a cluster as plugin-kubernetes has it.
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
      description: Whether what was written before the last restart of each container is meant.
      schema: { enum: ['true', 'false'], default: 'false' }
    dryRun:
      name: dryRun
      in: query
      allowReserved: true
      description: Whether the API server only says what it would do.
      schema: { enum: ['true', 'false'], default: 'false' }
    after:
      name: after
      in: query
      allowReserved: true
      description: The revision that the reader has.
      schema: { type: integer, minimum: 0 }
    clusters:
      name: cluster
      in: query
      allowReserved: true
      description: May be given several times; so may the next three.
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
      description: What failed, on which object, why, and what to do next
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
              description: The repair that keeps another one from beginning.
              type: object
              additionalProperties: false
              required: [id, approvedBy, approvedAt, page]
              properties:
                id: { type: string, format: uuid }
                approvedBy: { type: string }
                approvedAt: { $ref: '#/components/schemas/Instant' }
                page:
                  description: Where it can be followed, from the root of Backstage's app.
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
    Survival:
      description: What a volume outlives.
      enum:
        - survives-pod
        - dies-with-node
        - dies-with-pod
        - dies-with-container
        - not-data
        - unknown

    AppRef:
      type: object
      additionalProperties: false
      required: [cluster, namespace, name]
      properties:
        cluster: { type: string }
        namespace: { type: string }
        name: { type: string }

    Evidence:
      type: object
      additionalProperties: false
      required: [object, field, value]
      properties:
        object: { type: string }
        field: { type: string }
        value: { type: string, maxLength: 200 }
        at: { $ref: '#/components/schemas/Instant' }

    NextStep:
      description: What is expected next, of the cluster or of a person; since when it is under way, and by when it has mostly happened.
      type: object
      additionalProperties: false
      required: [sentence]
      properties:
        sentence: { type: string }
        since: { $ref: '#/components/schemas/Instant' }
        by: { $ref: '#/components/schemas/Instant' }
        command:
          description: A shell command with which a person does it, or sees more.
          type: string

    Verdict:
      type: object
      additionalProperties: false
      required: [state, reason, sentence, evidence]
      properties:
        state: { $ref: '#/components/schemas/HealthState' }
        reason: { type: string, pattern: '^[A-Z][A-Za-z]*$' }
        sentence: { type: string }
        since: { $ref: '#/components/schemas/Instant' }
        next: { $ref: '#/components/schemas/NextStep' }
        evidence:
          type: array
          items: { $ref: '#/components/schemas/Evidence' }

    ResourceFreshness:
      type: object
      additionalProperties: false
      required: [resource, state, since]
      properties:
        resource: { type: string }
        state: { enum: [loading, live, partial, stale, forbidden, failed] }
        since: { $ref: '#/components/schemas/Instant' }
        message: { type: string }
        missingVerb: { enum: [list, watch] }

    ClusterStatusView:
      type: object
      additionalProperties: false
      required: [name, state, notLive]
      properties:
        name: { type: string }
        title: { type: string }
        state: { enum: [live, partial, stale, failed, loading] }
        configProblems:
          description: Mistakes in statefulApps that affect this cluster.
          type: array
          items: { type: string }
        message: { type: string }
        notLive:
          type: array
          items: { $ref: '#/components/schemas/ResourceFreshness' }

    AppSummary:
      type: object
      additionalProperties: false
      required: [id, kind, state, storage, identities]
      properties:
        id:
          description: cluster/namespace/name
          type: string
          pattern: '^.+/[^/]+/[^/]+$'
        kind: { $ref: '#/components/schemas/AppKindName' }
        state: { $ref: '#/components/schemas/HealthState' }
        sentence:
          description: Left out where there is no more to say than that it is healthy, its identities ready, and what canLose says.
          type: string
        canLose: { $ref: '#/components/schemas/Count' }
        storage: { $ref: '#/components/schemas/Survival' }
        identities:
          description: >-
            A letter for the state of each identity: h healthy, e healing,
            u unknown, p needs-person. Ordinals count up from 0; where one is
            not the next, it stands before its letter: hh7p are 0, 1 and 7.
          type: string
          pattern: '^(\d{0,10}[heup])*$'
          example: hhe
        entityRefs:
          description: As in AppView; left out when there are none.
          type: array
          minItems: 1
          items: { type: string }
        backup: { $ref: '#/components/schemas/BackupStatus' }
        changedAt:
          description: When the state last changed, in whole seconds.
          allOf: [{ $ref: '#/components/schemas/Instant' }]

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
          description: By state, over all that match the filters but the one on state.
          type: object
          additionalProperties: false
          required: [healthy, healing, unknown, needs-person]
          properties:
            healthy: { $ref: '#/components/schemas/Count' }
            healing: { $ref: '#/components/schemas/Count' }
            unknown: { $ref: '#/components/schemas/Count' }
            needs-person: { $ref: '#/components/schemas/Count' }
        clusters:
          type: array
          items: { $ref: '#/components/schemas/ClusterStatusView' }
        nextCursor: { type: string }
        revision: { $ref: '#/components/schemas/Count' }
        asOf: { $ref: '#/components/schemas/Instant' }
        sentAt: { $ref: '#/components/schemas/Instant' }
        loading:
          description: >-
            There while clusters are still read for the first time: apps may be
            missing.
          type: boolean
        problems: { type: array, items: { type: string } }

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
        createdAt: { $ref: '#/components/schemas/Instant' }
        deletionAt: { $ref: '#/components/schemas/Instant' }
        ip: { type: string }
        revision:
          description: Left out where the StatefulSet has only one.
          enum: [current, update, other]
        containers: { type: array, items: { type: string } }

    PlaceView:
      type: object
      additionalProperties: false
      required: [node]
      properties:
        node: { type: string }
        zone: { type: string }
        nodeReady: { enum: ['True', 'False', Unknown] }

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
          description: Left out where it is that of the volume, a dash and the identity's.
          type: string
        uid: { type: string }
        phase: { enum: [Pending, Bound, Lost, Unknown, Missing] }
        why: { type: string }
        comesWithPod:
          description: It is missing, and that is no fault, as Kubernetes makes it with the next pod.
          type: boolean
        requestedBytes:
          description: Left out where it is what the claim has.
          allOf: [{ $ref: '#/components/schemas/Count' }]
        actualBytes: { $ref: '#/components/schemas/Count' }
        storageClass: { type: string }
        accessModes: { type: array, items: { type: string } }
        reclaimPolicy: { type: string }
        volume: { type: string }
        pinnedTo: { type: array, items: { type: string } }
        deletionAt: { $ref: '#/components/schemas/Instant' }

    VolumeView:
      description: >-
        A directory of the container itself, of source container, has no more
        than its name, source and survival: it is the app's data directory, and
        no volume covers it.
      type: object
      additionalProperties: false
      required: [name, source, survival]
      properties:
        name: { type: string }
        mountPath: { type: string }
        source: { type: string }
        survival: { $ref: '#/components/schemas/Survival' }
        sentence: { type: string }
        claim: { $ref: '#/components/schemas/ClaimView' }
        usedBytes: { $ref: '#/components/schemas/Count' }
        capacityBytes: { $ref: '#/components/schemas/Count' }
        inodesUsed: { $ref: '#/components/schemas/Count' }
        inodes: { $ref: '#/components/schemas/Count' }
        holdsData: { type: boolean }

    MemberView:
      type: object
      additionalProperties: false
      required: [role, gossip]
      properties:
        name:
          description: Left out where it is that of its identity.
          type: string
        address:
          description: Left out where it is that of the pod of its identity.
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

    PageView:
      type: object
      additionalProperties: false
      properties:
        path:
          description: The requested path. Default is `/`.
          type: string
        status: { type: integer }
        title: { type: string }
        sha256: { type: string, pattern: '^[0-9a-f]{64}$' }
        bytes: { $ref: '#/components/schemas/Count' }
        sibling: { enum: [same, different] }
        sameAs: { type: array, items: { $ref: '#/components/schemas/Count' } }
        error: { type: string }
        probedAt: { $ref: '#/components/schemas/Instant' }

    ReplacementView:
      type: object
      required: [at, fromUid, claim, nodeId]
      properties:
        at: { $ref: '#/components/schemas/Instant' }
        fromUid: { type: string }
        toUid:
          description: Left out in an identity where it is the pod of now.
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
        role:
          description: Left out for a replica.
          enum: [condemned]
        pod: { $ref: '#/components/schemas/PodView' }
        place: { $ref: '#/components/schemas/PlaceView' }
        dns:
          description: Left out where its name can be resolved.
          allOf: [{ $ref: '#/components/schemas/DnsView' }]
        waitsFor: { type: string }
        turn:
          description: >-
            Its place among the pods that a roll-out still has to update; the
            first is next.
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
        podManagementPolicy:
          description: Left out where it is the default, OrderedReady.
          enum: [Parallel]
        updateStrategy:
          description: Left out where it is the default, RollingUpdate.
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
          description: Left out where it is the current one.
          type: string
        rollout: { type: string }
        service: { type: string }
        serviceHeadless: { enum: ['yes', 'no', missing, unknown] }
        budgets:
          description: Left out when there are none.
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
            Whether one node may take several pods with it; left out for a single
            pod, and where it is not known what keeps them apart.
          type: object
          additionalProperties: false
          required: [verdict, sentence]
          properties:
            verdict: { enum: [kept, by-chance, shared] }
            sentence: { type: string }

    QuorumView:
      type: object
      additionalProperties: false
      required: [sentence]
      properties:
        leader: { type: string }
        voters: { $ref: '#/components/schemas/Count' }
        aliveVoters: { $ref: '#/components/schemas/Count' }
        needed: { $ref: '#/components/schemas/Count' }
        canLose: { $ref: '#/components/schemas/Count' }
        sentence: { type: string }

    DetectedSetting:
      type: object
      additionalProperties: false
      required: [name, value, source]
      properties:
        name: { type: string }
        value: { type: string }
        source:
          description: >-
            Where it was read: arguments, configuration, env or ports of the pod
            template, or `server`, what the running servers say of their own.
          enum: [args, config, env, ports, image, default, server, annotation]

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
        revision: { type: integer, minimum: 1 }
        asOf: { $ref: '#/components/schemas/Instant' }
        sentAt: { $ref: '#/components/schemas/Instant' }
        verdict: { $ref: '#/components/schemas/Verdict' }
        set: { $ref: '#/components/schemas/SetView' }
        quorum: { $ref: '#/components/schemas/QuorumView' }
        identities:
          type: array
          items: { $ref: '#/components/schemas/IdentityView' }
        otherMembers:
          description: Members without an identity; left out when there are none.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/MemberView' }
        leftoverClaims:
          description: Claims of ordinals that no longer exist; left out when there are none.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/ClaimView' }
        settings:
          description: Left out when there are none.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/DetectedSetting' }
        notLive:
          description: Resources that are not live, and why; left out when all are.
          type: array
          minItems: 1
          items: { $ref: '#/components/schemas/ResourceFreshness' }
        probingOff: { type: string }
        usageUnknown: { type: string }
        entityRefs:
          description: >-
            Entities that claim it by their annotations, and those that the
            StatefulSet points back at, as far as the catalog shows them to the
            reader. Streams have the latter alone, whether they exist or not.
            Left out when there are none.
          type: array
          minItems: 1
          items: { type: string }
        pointedAt:
          description: >-
            Entities that the StatefulSet points back at, whether they exist or
            not: only their owners are told of changes. Left out where these are
            entityRefs.
          type: array
          items: { type: string }
        timeline:
          description: Number of the newest entry of its timeline.
          type: integer
          minimum: 0
        backup: { $ref: '#/components/schemas/BackupStatus' }
        advice:
          description: How much is advised, by severity.
          type: object
          additionalProperties: false
          required: [high, medium, low]
          properties:
            high: { $ref: '#/components/schemas/Count' }
            medium: { $ref: '#/components/schemas/Count' }
            low: { $ref: '#/components/schemas/Count' }

    AdviceReason:
      description: What advice is given on; stable across versions.
      enum:
        - ManagedBySource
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
        - RetentionDeletesData
        - MinQuorumZero
        - NoBackup
        - ServiceNotHeadless
        - NoIndexPage
        - SamePage

    AdviceItem:
      type: object
      additionalProperties: false
      required: [reason, severity, sentence, risk, remedy, evidence, where]
      properties:
        reason: { $ref: '#/components/schemas/AdviceReason' }
        severity: { enum: [high, medium, low] }
        sentence: { type: string, description: What is the case. }
        risk: { type: string, description: What it may cost. }
        remedy: { type: string, description: What to do about it. }
        evidence:
          type: array
          items: { $ref: '#/components/schemas/Evidence' }
        where:
          type: string
          description: Where the change is made, in the object or in the source that it comes from.
        patch:
          description: Left out where the change cannot be told exactly.
          type: object
          additionalProperties: false
          required: [type, object, yaml, remakes]
          properties:
            type: { enum: [strategic, json, create] }
            object: { $ref: '#/components/schemas/ObjectRef' }
            yaml: { type: string }
            remakes:
              description: Whether the object has to be made anew, as Kubernetes refuses the change.
              type: boolean
        commands:
          description: Shell commands that do it; with a patch, they expect it in advice.yaml.
          type: array
          items: { type: string }

    AdviceView:
      type: object
      additionalProperties: false
      required: [items, notChecked, asOf]
      properties:
        items:
          type: array
          items: { $ref: '#/components/schemas/AdviceItem' }
        notChecked:
          description: What could not be looked at, and why.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [reason, why]
            properties:
              reason: { $ref: '#/components/schemas/AdviceReason' }
              why: { type: string }
        source:
          description: What the objects are made from, where a mark tells it.
          type: object
          additionalProperties: false
          required: [tool, name]
          properties:
            tool: { enum: [Argo CD, Flux, Helm, Operator] }
            name: { type: string }
        asOf: { $ref: '#/components/schemas/Instant' }

    ForecastQuestion:
      oneOf:
        - type: object
          description: >-
            Pods end together: at once and without leaving (a crash, a forced
            deletion), or deleted, as they are told to.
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
          description: A machine is gone for good, or is drained with kubectl drain.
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

    ForecastOutcome:
      description: How it would go, from best to worst.
      enum:
        - unaffected
        - continues
        - interrupted
        - reduced
        - at-risk
        - blocked
        - unknown
        - quorum-lost
        - data-lost

    ForecastStep:
      type: object
      additionalProperties: false
      required: [identities, sentence, lost, blockers]
      properties:
        identities:
          type: array
          items: { type: string }
        sentence: { type: string }
        seconds:
          description: How long it usually takes, from and to.
          type: array
          minItems: 2
          maxItems: 2
          items: { type: number, minimum: 0 }
        quorum: { $ref: '#/components/schemas/QuorumView' }
        writes:
          description: Whether writes go on while it happens; left out for apps without a quorum.
          enum: ['yes', 'no', unknown]
        lost:
          description: What would be lost for good.
          type: array
          items: { type: string }
        blockers:
          description: What keeps it from going on, and what ends that.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [reason, object, sentence]
            properties:
              reason:
                enum:
                  - DisruptionBudget
                  - AntiAffinity
                  - PinnedVolume
                  - NoNode
                  - NodeLost
                  - EmptyDir
                  - OrderedReady
                  - NotReady
                  - OnDelete
                  - Partition
              object: { type: string }
              sentence: { type: string }

    Forecast:
      type: object
      required: [outcome, sentence, steps, notKnown]
      properties:
        outcome: { $ref: '#/components/schemas/ForecastOutcome' }
        sentence: { type: string, description: How it ends. }
        verdict:
          description: Reason of the verdict that the app would then have.
          type: string
        steps:
          type: array
          items: { $ref: '#/components/schemas/ForecastStep' }
        notKnown:
          description: What is not known; the steps take it at its worst.
          type: array
          items: { type: string }

    ForecastView:
      unevaluatedProperties: false
      allOf:
        - { $ref: '#/components/schemas/Forecast' }
        - type: object
          required: [question, asOf]
          properties:
            question: { $ref: '#/components/schemas/ForecastQuestion' }
            asOf: { $ref: '#/components/schemas/Instant' }

    DrainOrderView:
      type: object
      additionalProperties: false
      required: [sentence, nodes, asOf]
      properties:
        sentence: { type: string, description: What to heed on the way. }
        nodes:
          description: Those that have pods of the app, the first to drain first.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [node, identities, leads, forecast]
            properties:
              node: { type: string }
              zone: { type: string }
              identities:
                type: array
                items: { type: string }
              leads:
                description: Whether Consul's leader is on it.
                type: boolean
              forecast:
                unevaluatedProperties: false
                allOf: [{ $ref: '#/components/schemas/Forecast' }]
        otherNodes:
          description: How many others there are; left out where nodes may not be read.
          type: integer
          minimum: 0
        asOf: { $ref: '#/components/schemas/Instant' }

    GossipSight:
      description: What one server says of one member of the gossip.
      type: object
      additionalProperties: false
      required: [name, status]
      properties:
        name: { type: string }
        status: { enum: [alive, leaving, left, failed, unknown, absent] }
        address:
          description: Where the server knows it, if its pod has another address by now.
          type: string

    ServerAnswers:
      description: What one server says from its own knowledge; what it did not tell is left out.
      type: object
      additionalProperties: false
      required: [ordinal, name]
      properties:
        ordinal: { $ref: '#/components/schemas/Count' }
        name: { type: string }
        at: { $ref: '#/components/schemas/Instant' }
        members:
          description: Whom it sees; one for each of the members.
          type: array
          items: { $ref: '#/components/schemas/GossipSight' }
        state: { enum: [leader, follower, candidate, shutdown, unknown] }
        leader:
          description: Name of the leader that it knows; empty where it knows none.
          type: string
        term: { $ref: '#/components/schemas/Count' }
        lastIndex: { $ref: '#/components/schemas/Count' }
        lastTerm: { $ref: '#/components/schemas/Count' }
        peers:
          description: The servers in raft as it has them.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: { type: string }
              voter:
                description: Left out where only addresses are told.
                type: boolean

    ServerDifference:
      type: object
      additionalProperties: false
      required: [reason, servers, fields, sentence, explanation]
      properties:
        reason:
          enum:
            - TwoLeaders
            - ViewsDisagree
            - LeaderUnheard
            - Empty
            - VoterUnseen
            - OtherPeers
            - OtherTerm
            - LogBehind
            - KnownElsewhere
            - SeenDifferently
        servers:
          description: Ordinals of the servers that stand out.
          type: array
          items: { $ref: '#/components/schemas/Count' }
        fields:
          description: In which of their answers.
          type: array
          items: { enum: [members, state, leader, term, log, peers] }
        member:
          description: Of which member, where it is about what they see.
          type: string
        sentence: { type: string, description: What differs. }
        explanation:
          { type: string, description: 'What it means, and when it is usual.' }

    RepairGuard:
      enum:
        - QuorumLost
        - NoWayBack
        - LostServersFenced
        - BestSurvivor
        - NobodyElseActs
        - CanFormAgain
        - Applies
        - HasLeader
        - GoneForGood
        - OthersHaveData
        - QuorumKept
        - BackupCompatible

    RepairRequest:
      description: What is to be repaired, or changed with the same care.
      oneOf:
        - type: object
          description: >-
            The servers that are left go on alone, and new ones join them; a
            roll-out that a broken pod holds up goes on; all pods are replaced;
            the revision before comes back.
          additionalProperties: false
          required: [repair]
          properties:
            repair: { enum: [quorum, free-rollout, restart, roll-back] }
        - type: object
          description: A voter that no longer exists is taken out of raft.
          additionalProperties: false
          required: [repair, nodeId]
          properties:
            repair: { const: remove-peer }
            nodeId: { type: string, format: uuid }
        - type: object
          description: A failed member is taken out of the gossip.
          additionalProperties: false
          required: [repair, member]
          properties:
            repair: { const: force-leave }
            member: { type: string, maxLength: 253 }
        - type: object
          description: >-
            One pod is replaced; one server starts anew on an empty claim; a pod
            that a lost node holds is let go; a claim that is gone is made anew.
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

    RepairPlan:
      type: object
      required: [guards, survivors, steps, untouched, madeAt, expiresAt]
      properties:
        guards:
          description: What has to hold before anything is done, in its order.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [guard, outcome, sentence, evidence]
            properties:
              guard: { $ref: '#/components/schemas/RepairGuard' }
              outcome: { enum: [pass, fail, unknown] }
              sentence: { type: string }
              evidence:
                type: array
                items: { $ref: '#/components/schemas/Evidence' }
              command: { type: string }
        refusedBy: { $ref: '#/components/schemas/RepairGuard' }
        strategy: { enum: [restart-in-place, save-and-rebuild] }
        why: { type: string }
        survivors:
          description: The servers that have data, the furthest ahead first.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, nodeId, lastTerm, lastIndex]
            properties:
              name: { type: string }
              nodeId: { type: string }
              lastTerm: { $ref: '#/components/schemas/Count' }
              lastIndex: { $ref: '#/components/schemas/Count' }
        loss:
          type: object
          additionalProperties: false
          required: [sentence, atLeast]
          properties:
            sentence: { type: string }
            atLeast: { $ref: '#/components/schemas/Count' }
            replicas:
              description: For maintenance operations, the replicas that the loss concerns, by pod name.
              type: array
              items: { type: string }
            hasOtherCopy:
              description: For maintenance operations, whether other servers have a copy of the lost data.
              type: boolean
            highest:
              type: object
              required: [lastTerm, lastIndex, nodeId, ordinal, at]
            isForeignBackup:
              description: The restore uses a backup of another app or owner.
              type: boolean
            isSurvivorStale:
              description: A later leader wrote what no server that is left has.
              type: boolean
            openServices:
              description: >-
                Services through which clients write while a cluster is rebuilt,
                which is lost; none where no Service is known.
              type: array
              items: { type: string }
        steps:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [sentence, commands, expects]
            properties:
              sentence: { type: string }
              commands:
                type: array
                items: { type: string }
              expects: { type: string }
              isPointOfNoReturn: { type: boolean }
              action:
                description: The same as the plugin does it; left out where only a person can.
                type: object
                required: [type]
        untouched:
          type: array
          items: { type: string }
        revision:
          description: Of the StatefulSet; of another one it would be another plan.
          type: string
        leftOut:
          description: Ids of the servers that are left out; one that shows up again ends the repair.
          type: array
          items: { type: string }
        backup:
          description: For a restore, the main fields of the backup's manifest.
          type: object
          required: [id, app, createdAt, consul, trigger]
        madeAt: { $ref: '#/components/schemas/Instant' }
        expiresAt: { $ref: '#/components/schemas/Instant' }

    RepairPlanView:
      unevaluatedProperties: false
      allOf:
        - { $ref: '#/components/schemas/RepairPlan' }
        - type: object
          required: [id, asOf]
          properties:
            id:
              description: The same as long as the plan rests on the same facts.
              type: string
            asOf: { $ref: '#/components/schemas/Instant' }

    RepairApproval:
      type: object
      additionalProperties: false
      required: [request, planId, expiresAt, name, acceptsLoss, reason]
      properties:
        id:
          description: >-
            Of the repair that begins; the backend makes one where it is left
            out. The same approval with the same id gives the same repair.
          type: string
          format: uuid
        request: { $ref: '#/components/schemas/RepairRequest' }
        planId:
          description: Of the plan that was read; another one is not carried out.
          type: string
        expiresAt:
          description: >-
            Of that plan, which has to be read again after this instant. One that
            is further ahead than a plan is valid for is refused.
          type: string
          format: date-time
        name:
          description: Name of the StatefulSet, typed by the person who approves.
          type: string
          maxLength: 253
        acceptsLoss:
          description: Whether that person accepts what the plan says is lost. Nothing begins unless they do.
          type: boolean
        acceptsStaleSurvivor:
          description: >-
            Whether that person accepts that a later leader wrote what no server
            that is left has. Where the plan has loss.isSurvivorStale, nothing
            begins unless they do.
          type: boolean
        acceptsForeignBackup:
          description: Confirms a backup of another app or owner. Required if the plan has loss.isForeignBackup.
          type: boolean
        reason: { type: string, minLength: 1, maxLength: 500 }

    BackupTrigger:
      enum: [manual, schedule, after-repair, quorum-lost, safety, upload]

    SnapshotCounts:
      description: Number of records by type, such as keys, tokens and policies.
      type: object
      additionalProperties: { $ref: '#/components/schemas/Count' }

    BackupStatus:
      type: object
      additionalProperties: false
      required: [state]
      properties:
        state: { enum: [ok, failed, overdue, none] }
        lastAt:
          description: When the newest backup of this StatefulSet was taken.
          allOf: [{ $ref: '#/components/schemas/Instant' }]

    Rehearsal:
      type: object
      additionalProperties: false
      required: [id, backupId, state, startedAt]
      properties:
        id: { type: string }
        backupId: { type: string }
        state: { enum: [running, passed, failed] }
        startedAt: { $ref: '#/components/schemas/Instant' }
        startedBy: { type: string }
        finishedAt: { $ref: '#/components/schemas/Instant' }
        restoreMs: { type: number, minimum: 0 }
        counts: { $ref: '#/components/schemas/SnapshotCounts' }
        error: { type: string }

    BackupView:
      type: object
      additionalProperties: false
      required:
        [
          format,
          id,
          app,
          setUid,
          owners,
          trigger,
          createdAt,
          verifiedAt,
          consul,
          snapshot,
          file,
        ]
      properties:
        format: { const: 1 }
        id: { type: string }
        app: { $ref: '#/components/schemas/AppRef' }
        setUid: { type: string }
        owners: { type: array, items: { type: string } }
        trigger: { $ref: '#/components/schemas/BackupTrigger' }
        createdBy: { type: string }
        createdAt: { $ref: '#/components/schemas/Instant' }
        verifiedAt: { $ref: '#/components/schemas/Instant' }
        consul:
          type: object
          additionalProperties: false
          required: [index, term]
          properties:
            index: { $ref: '#/components/schemas/Count' }
            term: { $ref: '#/components/schemas/Count' }
            version: { type: string }
            edition: { enum: [community, enterprise] }
            datacenter: { type: string }
            acl: { type: boolean }
            nodeIds: { type: array, items: { type: string } }
        snapshot:
          type: object
          additionalProperties: false
          required: [bytes, sha256]
          properties:
            bytes: { $ref: '#/components/schemas/Count' }
            sha256: { type: string }
        file:
          type: object
          additionalProperties: false
          required: [bytes, sha256, recipient]
          properties:
            bytes: { $ref: '#/components/schemas/Count' }
            sha256: { type: string }
            recipient: { type: string }
        counts: { $ref: '#/components/schemas/SnapshotCounts' }
        afterLossAt:
          description: Set if the backup was taken after a data loss and before a restore.
          allOf: [{ $ref: '#/components/schemas/Instant' }]
        rehearsal: { $ref: '#/components/schemas/Rehearsal' }
        isForeign:
          description: The backup is of another app or owner.
          type: boolean

    BackupRun:
      type: object
      additionalProperties: false
      required: [id, trigger, state, startedAt]
      properties:
        id: { type: string, format: uuid }
        trigger: { $ref: '#/components/schemas/BackupTrigger' }
        state: { enum: [running, succeeded, failed] }
        startedAt: { $ref: '#/components/schemas/Instant' }
        finishedAt: { $ref: '#/components/schemas/Instant' }
        backupId: { type: string }
        bytes: { $ref: '#/components/schemas/Count' }
        error: { type: string }

    BackupsView:
      type: object
      additionalProperties: false
      required: [items, runs, status, warnings, denied]
      properties:
        items:
          { type: array, items: { $ref: '#/components/schemas/BackupView' } }
        runs: { type: array, items: { $ref: '#/components/schemas/BackupRun' } }
        status: { $ref: '#/components/schemas/BackupStatus' }
        disabled:
          description: Why backups are disabled for this app.
          type: string
        schedule:
          type: object
          additionalProperties: false
          required: [text, source]
          properties:
            text: { type: string }
            source: { enum: [annotation, config] }
            nextAt: { $ref: '#/components/schemas/Instant' }
            error:
              description: Why the schedule is invalid.
              type: string
        warnings: { type: array, items: { type: string } }
        denied:
          type: object
          additionalProperties: false
          properties:
            create: { type: string }
            upload: { type: string }
            download: { type: string }
            restore: { type: string }
            rehearse: { type: string }
        recovery:
          type: object
          additionalProperties: false
          required: [backupId, lostAt, message]
          properties:
            backupId: { type: string }
            lostAt: { $ref: '#/components/schemas/Instant' }
            message:
              description: What a restore of that backup does not bring back.
              type: string

    KeyChange:
      type: object
      additionalProperties: false
      required: [key, change]
      properties:
        key: { type: string }
        change: { enum: [added, changed, removed] }
        values:
          type: object
          additionalProperties: false
          properties:
            backup:
              description: Base64.
              type: string
            live:
              description: Base64.
              type: string
            isTruncated: { type: boolean }

    BackupDiff:
      type: object
      additionalProperties: false
      required: [backupId, asOf, totals, items, isTruncated, counts]
      properties:
        backupId: { type: string }
        asOf: { $ref: '#/components/schemas/Instant' }
        totals:
          type: object
          additionalProperties: false
          required: [added, changed, removed, unchanged]
          properties:
            added: { $ref: '#/components/schemas/Count' }
            changed: { $ref: '#/components/schemas/Count' }
            removed: { $ref: '#/components/schemas/Count' }
            unchanged: { $ref: '#/components/schemas/Count' }
        items:
          { type: array, items: { $ref: '#/components/schemas/KeyChange' } }
        isTruncated: { type: boolean }
        counts:
          type: object
          additionalProperties: false
          required: [backup, live]
          properties:
            backup: { $ref: '#/components/schemas/SnapshotCounts' }
            live: { $ref: '#/components/schemas/SnapshotCounts' }

    RepairBackupsView:
      type: object
      additionalProperties: false
      required: [backups]
      properties:
        backups:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, bytes, sha256]
            properties:
              name: { type: string, maxLength: 300 }
              bytes: { type: integer, minimum: 0 }
              sha256: { type: string, pattern: '^[0-9a-f]{64}$' }
        off:
          description: Why the caller can download none, and what to change.
          type: string

    RepairRun:
      type: object
      additionalProperties: false
      required:
        - id
        - ref
        - setUid
        - request
        - plan
        - state
        - steps
        - approvedBy
        - reason
        - approvedAt
        - isCancelled
      properties:
        id: { type: string, format: uuid }
        ref: { $ref: '#/components/schemas/AppRef' }
        setUid: { type: string }
        request: { $ref: '#/components/schemas/RepairRequest' }
        plan:
          unevaluatedProperties: false
          allOf: [{ $ref: '#/components/schemas/RepairPlan' }]
        state: { enum: [running, done, stopped, needs-person] }
        why:
          description: How it ended, or what it waits for.
          type: string
        steps:
          description: One for each step of the plan.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [notes]
            properties:
              startedAt: { $ref: '#/components/schemas/Instant' }
              endedAt: { $ref: '#/components/schemas/Instant' }
              outcome:
                description: Of one that is unfinished the last note says what is left to a person; nothing waits for it.
                enum: [done, failed, unfinished]
              notes:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [at, text]
                  properties:
                    at: { $ref: '#/components/schemas/Instant' }
                    text: { type: string }
                    code:
                      description: Set on notes that later decisions depend on, such as `peers-staged`. Unlike the text, a code does not change.
                      type: string
                    backup:
                      description: With `safety-backup-taken`, the ID of the backup.
                      type: string
                    index:
                      description: With `restore-sent`, the highest Raft index known before the restore.
                      type: integer
                    isLoss:
                      description: It tells of data that are lost by the step.
                      const: true
        approvedBy: { type: string }
        reason: { type: string }
        approvedAt: { $ref: '#/components/schemas/Instant' }
        endedAt: { $ref: '#/components/schemas/Instant' }
        isCancelled: { type: boolean }
        safetyBackup:
          description: ID of the backup that a restore took first. To undo the restore, repeat its request with this backup.
          type: string
        isSafetyBackupFailed:
          description: The restore stopped because its safety backup failed.
          const: true
        isBackupRefused:
          description: The restore stopped because the backup failed verification or Consul refused it.
          const: true

    Bytes:
      type: string
      format: binary

    RepairsView:
      type: object
      additionalProperties: false
      required: [repairs]
      properties:
        repairs:
          type: array
          items: { $ref: '#/components/schemas/RepairRun' }
        off:
          description: Why the caller can start none, and what to change.
          type: string
        isOffForAll:
          description: >-
            Whether nobody else can start one either, as repairs of this app are
            off; left out with off.
          type: boolean

    ServerViewsView:
      type: object
      additionalProperties: false
      required: [servers, members, otherClients, differences, notTold, asOf]
      properties:
        servers:
          type: array
          maxItems: 50
          items: { $ref: '#/components/schemas/ServerAnswers' }
        members:
          description: Names of all servers that any of them knows, and of the client agents that they see differently.
          type: array
          maxItems: 50
          items: { type: string }
        otherClients:
          description: How many client agents all of them see alike.
          type: integer
          minimum: 0
        comparedWith:
          description: The server whose raft the others are held against; left out where fewer than two have answered.
          type: object
          additionalProperties: false
          required: [name, leads]
          properties:
            name: { type: string }
            leads: { type: boolean }
        differences:
          type: array
          items: { $ref: '#/components/schemas/ServerDifference' }
        notTold:
          description: What was not told, and why.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [servers, why]
            properties:
              servers:
                type: array
                items: { type: string }
              why: { type: string }
        asOf: { $ref: '#/components/schemas/Instant' }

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

    TimelineEntry:
      type: object
      additionalProperties: false
      required: [at, lane, reason, sentence, evidence]
      properties:
        at: { $ref: '#/components/schemas/Instant' }
        lane:
          description: What it is about.
          enum: [verdict, identity, member, claim, cluster, action]
        ordinal: { $ref: '#/components/schemas/Count' }
        reason: { type: string }
        sentence: { type: string }
        state: { $ref: '#/components/schemas/HealthState' }
        was: { $ref: '#/components/schemas/HealthState' }
        initiator:
          description: Reference of the user who asked for it.
          type: string
        evidence:
          type: array
          items: { $ref: '#/components/schemas/Evidence' }

    TimelineView:
      type: object
      additionalProperties: false
      required: [asOf, items]
      properties:
        asOf: { $ref: '#/components/schemas/Instant' }
        items:
          type: array
          maxItems: 200
          items: { $ref: '#/components/schemas/TimelineEntry' }
        nextCursor: { type: string }

    TrendsView:
      type: object
      additionalProperties: false
      required:
        [
          range,
          from,
          asOf,
          stepMs,
          lanes,
          events,
          replicationLag,
          writeRate,
          volumeUsage,
          backupSize,
        ]
      properties:
        range: { enum: [1h, 24h, 7d] }
        from: { $ref: '#/components/schemas/Instant' }
        asOf: { $ref: '#/components/schemas/Instant' }
        stepMs: { $ref: '#/components/schemas/Count' }
        lanes:
          description: The app's lane, which has no ordinal, then one lane for each replica.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [spans]
            properties:
              ordinal: { $ref: '#/components/schemas/Count' }
              spans:
                description: Oldest first. Time that no span covers was not observed.
                type: array
                maxItems: 200
                items:
                  type: object
                  additionalProperties: false
                  required: [from, to, state]
                  properties:
                    from: { $ref: '#/components/schemas/Instant' }
                    to: { $ref: '#/components/schemas/Instant' }
                    state: { $ref: '#/components/schemas/HealthState' }
                    isLeader: { const: true }
        events:
          description: Oldest first. Each step has at most one backup and one failed backup.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [at, type]
            properties:
              at: { $ref: '#/components/schemas/Instant' }
              type: { enum: [replacement, repair, backup, backup-failed] }
              ordinal: { $ref: '#/components/schemas/Count' }
              message: { type: string }
        replicationLag:
          description: Raft log entries that each server is behind the leader.
          $ref: '#/components/schemas/TrendMetric'
        writeRate:
          description: Raft log entries committed per second.
          $ref: '#/components/schemas/TrendMetric'
        volumeUsage:
          description: Bytes used on each volume.
          $ref: '#/components/schemas/TrendMetric'
        backupSize:
          description: Bytes of the successful backups.
          $ref: '#/components/schemas/TrendMetric'

    TrendMetric:
      type: object
      additionalProperties: false
      required: [series, total]
      properties:
        series:
          description: The five series with the highest peaks, sorted by name.
          type: array
          maxItems: 5
          items:
            type: object
            additionalProperties: false
            required: [name, values]
            properties:
              name: { type: string }
              values:
                description: The highest sample in each step, starting at from; null if there is no sample.
                type: array
                items: { type: [number, 'null'] }
        total: { $ref: '#/components/schemas/Count' }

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
      description: The stream ends, and why.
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
        - description: The StatefulSet is gone; the stream ends.
          type: object
          additionalProperties: false
          required: [type, revision, reason]
          properties:
            type: { const: gone }
            revision: { $ref: '#/components/schemas/Count' }
            reason: { type: string }
        - $ref: '#/components/schemas/StreamError'

    LogEntry:
      type: object
      additionalProperties: false
      required: [time, pod, container, text]
      properties:
        time:
          description: In UTC with nanoseconds, by the clock of the pod's node.
          type: string
          pattern: '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z$'
        pod: { type: string }
        container: { type: string }
        text:
          description: >-
            Without terminal sequences and control characters; what was longer
            ends in an ellipsis. Of a note, why the container ended.
          type: string
          maxLength: 4096
        note:
          description: What became of the container; left out where it is a line of its log.
          enum: [started, ended]

    LogSourceView:
      type: object
      additionalProperties: false
      required: [pod, container, state]
      properties:
        pod: { type: string }
        container: { type: string }
        state: { enum: [opening, open, ended, failed] }
        message:
          description: Why it cannot be read, and what to do.
          type: string

    LogsView:
      type: object
      additionalProperties: false
      required: [revision, sources, entries]
      properties:
        revision: { $ref: '#/components/schemas/Count' }
        sources:
          type: array
          items: { $ref: '#/components/schemas/LogSourceView' }
        entries:
          type: array
          items: { $ref: '#/components/schemas/LogEntry' }

    LogStreamMessage:
      oneOf:
        - type: object
          additionalProperties: false
          required: [type, revision, entries]
          properties:
            type: { const: entries }
            revision: { $ref: '#/components/schemas/Count' }
            entries:
              description: Nearly by time; who was away for a while may come later.
              type: array
              items: { $ref: '#/components/schemas/LogEntry' }
            leftOut:
              description: Entries before these that came faster than they were read.
              type: integer
              minimum: 1
            sources:
              description: All of them, where one changed.
              type: array
              items: { $ref: '#/components/schemas/LogSourceView' }
        - description: Nothing was written.
          type: object
          additionalProperties: false
          required: [type, revision]
          properties:
            type: { const: heartbeat }
            revision: { $ref: '#/components/schemas/Count' }
        - description: Ask for the logs again.
          type: object
          additionalProperties: false
          required: [type, revision, reason]
          properties:
            type: { const: resync }
            revision: { $ref: '#/components/schemas/Count' }
            reason: { type: string }
        - description: The StatefulSet is gone; the stream ends.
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
        - description: Ask for the list again.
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
          description: Left out, the cluster's default class.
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
            pages:
              description: Pages by ordinal.
              type: object
              additionalProperties: { type: string }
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
        replicas: { type: integer, minimum: 1, maximum: 50 }
        image: { type: string, minLength: 1, maxLength: 512 }
        html: { $ref: '#/components/schemas/HtmlOptions' }
        volume:
          oneOf:
            - { $ref: '#/components/schemas/EmptyDirPersistence' }
            - { $ref: '#/components/schemas/ClaimPersistence' }
        resources: { $ref: '#/components/schemas/ResourceOptions' }

    EntityDescription:
      description: How the catalog describes a component that no file describes.
      type: object
      additionalProperties: false
      required: [owner]
      properties:
        owner: { type: string }
        title: { type: string, minLength: 1, maxLength: 100 }
        description: { type: string, minLength: 1, maxLength: 500 }
        system: { type: string }

    DescribedEntitiesView:
      type: object
      additionalProperties: false
      required: [items, complete, clusters]
      properties:
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [ref, entityRef, description]
            properties:
              ref: { $ref: '#/components/schemas/AppRef' }
              entityRef: { type: string, example: 'component:default/web' }
              description: { $ref: '#/components/schemas/EntityDescription' }
              createdAt: { type: string, format: date-time }
        complete:
          description: >-
            Whether these are all that there are. Where it is false, some may be
            missing: a cluster in which apps are created is not listed or not
            read as a whole, an app has just been found, or the caller may not
            read every app.
          type: boolean
        clusters:
          type: array
          items: { $ref: '#/components/schemas/ClusterStatusView' }

    CreateAppRequest:
      description: At most 1 MiB.
      type: object
      additionalProperties: false
      required: [ref, options]
      properties:
        ref: { $ref: '#/components/schemas/AppRef' }
        entityRef:
          description: The catalog entity that the StatefulSet points back at.
          type: string
          example: component:default/web
        expectedOwner:
          description: The owner of the app if the catalog does not have entityRef yet.
          type: string
        entity: { $ref: '#/components/schemas/EntityDescription' }
        options:
          oneOf:
            - { $ref: '#/components/schemas/ConsulOptions' }
            - { $ref: '#/components/schemas/NginxOptions' }

    ObjectRef:
      type: object
      additionalProperties: false
      required: [apiVersion, kind, name]
      properties:
        apiVersion: { type: string }
        kind: { type: string }
        namespace: { type: string }
        name: { type: string }

    PreflightReport:
      type: object
      additionalProperties: false
      required: [findings, allowed]
      properties:
        findings:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [check, level, sentence]
            properties:
              check:
                enum:
                  - cluster
                  - namespace
                  - rights
                  - names
                  - entity
                  - change
                  - image
                  - nodes
                  - storage
                  - secrets
                  - admission
                  - backups
              level: { enum: [pass, warning, unknown, refusal] }
              sentence: { type: string }
              next: { type: string }
        allowed:
          description: No finding is a refusal.
          type: boolean

    ObjectChange:
      type: object
      additionalProperties: false
      required: [object, change, diff]
      properties:
        object: { $ref: '#/components/schemas/ObjectRef' }
        change: { enum: [created, changed, unchanged, deleted, kept] }
        diff:
          description: Lines of YAML that begin with +, - or a blank; never the value of a Secret.
          type: array
          items: { type: string }

    WriteFailure:
      description: Where it ended, why, and how to go on or remove what exists.
      type: object
      additionalProperties: false
      required: [object, message, next]
      properties:
        object: { $ref: '#/components/schemas/ObjectRef' }
        message: { type: string }
        next: { type: string }

    CreateAppResult:
      type: object
      additionalProperties: false
      required: [dryRun, outcome, preflight, changes, notes]
      properties:
        dryRun: { type: boolean }
        outcome: { enum: [done, refused, failed] }
        preflight: { $ref: '#/components/schemas/PreflightReport' }
        changes:
          type: array
          items: { $ref: '#/components/schemas/ObjectChange' }
        notes: { type: array, items: { type: string } }
        failure: { $ref: '#/components/schemas/WriteFailure' }

    DeletionChoices:
      type: object
      additionalProperties: false
      required: [deleteClaims, deleteSecrets]
      properties:
        deleteClaims:
          description: Whether the claims go too, and the data on their volumes with them.
          type: boolean
        deleteSecrets: { type: boolean }

    DeleteAppResult:
      type: object
      additionalProperties: false
      required: [dryRun, outcome, changes]
      properties:
        dryRun: { type: boolean }
        outcome: { enum: [done, failed] }
        changes:
          type: array
          items: { $ref: '#/components/schemas/ObjectChange' }
        failure: { $ref: '#/components/schemas/WriteFailure' }

    CreateOptionsView:
      type: object
      additionalProperties: false
      required: [clusters]
      properties:
        clusters:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, namespaces]
            properties:
              name: { type: string }
              title: { type: string }
              namespaces:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [name]
                  properties:
                    name: { type: string }
                    exists:
                      description: >-
                        False where it is made along with the app; left out
                        where it is not known.
                      type: boolean
              namespacePatterns:
                description: Patterns such as team-*. Any matching namespace can be entered.
                type: array
                items: { type: string }
              schedulableNodes:
                description: Left out where nodes cannot be read.
                type: integer
                minimum: 0
              storageClasses:
                description: Left out where classes cannot be read.
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required:
                    [name, isDefault, provisioner, bindingMode, reclaimPolicy]
                  properties:
                    name: { type: string }
                    isDefault: { type: boolean }
                    provisioner: { type: string }
                    bindingMode: { enum: [Immediate, WaitForFirstConsumer] }
                    reclaimPolicy: { type: string }
        message:
          description: Why there is no cluster to choose, and what to change.
          type: string

    ConsulMembersView:
      type: object
      additionalProperties: false
      required: [text, pod]
      properties:
        text: { type: string }
        pod: { type: string }

    ConsulVotersView:
      type: object
      additionalProperties: false
      required: [voters, pod]
      properties:
        voters:
          type: array
          items: { type: string }
        pod: { type: string }
