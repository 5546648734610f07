# Generated from routes.yaml and the types in -common's model folder.
# Do not edit. Run `yarn openapi:generate`.
openapi: 3.1.0
info:
  title: stateful-apps
  version: "1"
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0.html
  description: "The live state of StatefulSets: replicas, volumes and members.
    Timestamps are ISO 8601 and sizes are bytes. Unknown fields are omitted.
    Every request requires the credentials of a Backstage user or service and,
    unless stated otherwise, the permission stateful-apps.app.read."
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
        - $ref: "#/components/parameters/clusters"
        - $ref: "#/components/parameters/namespaces"
        - $ref: "#/components/parameters/kinds"
        - $ref: "#/components/parameters/states"
        - name: search
          in: query
          allowReserved: true
          description: Text to find in the name, namespace, cluster or status message, the
            name of a pod, PVC or PersistentVolume, or a protection state.
            Case-insensitive.
          schema:
            type: string
            maxLength: 100
        - name: entityRef
          in: query
          allowReserved: true
          description: Only the apps that this entity's annotations select. The entity is
            read with the caller's permissions.
          example: component:default/consul
          schema:
            type: string
            minLength: 1
            maxLength: 400
        - name: dataAtRisk
          in: query
          allowReserved: true
          description: If true, only apps whose data is lost with a container, pod or
            node, or whose storage is unknown.
          schema:
            type: boolean
            default: false
        - name: owner
          in: query
          allowReserved: true
          description: Only apps of these owners, as entity references or names.
          schema:
            type: array
            maxItems: 50
            items:
              type: string
              minLength: 1
              maxLength: 400
        - name: mine
          in: query
          allowReserved: true
          description: If true, only apps that the caller owns.
          schema:
            type: boolean
            default: false
        - name: node
          in: query
          allowReserved: true
          description: Only apps with a pod on one of these nodes.
          schema:
            type: array
            maxItems: 50
            items:
              type: string
              maxLength: 253
              format: dns-subdomain
        - name: protection
          in: query
          allowReserved: true
          description: Only apps in one of these protection states.
          schema:
            type: array
            maxItems: 50
            items:
              $ref: "#/components/schemas/ProtectionState"
        - name: restoreTest
          in: query
          allowReserved: true
          description: Only apps whose restore tests have one of these states. An app with
            data and no `protection.test` counts as `never`.
          schema:
            type: array
            maxItems: 50
            items:
              $ref: "#/components/schemas/RestoreTestState"
        - name: unproven
          in: query
          allowReserved: true
          description: If true, only apps with data that are not `protected`, or whose
            restore test is neither `passed` nor `readable`.
          schema:
            type: boolean
            default: false
        - name: singleCopy
          in: query
          allowReserved: true
          description: If true, only apps with hasSingleCopy.
          schema:
            type: boolean
            default: false
        - name: unknownCopies
          in: query
          allowReserved: true
          description: If true, only apps with hasUnknownCopies.
          schema:
            type: boolean
            default: false
        - name: recommendation
          in: query
          allowReserved: true
          description: Only apps with one of these recommendations.
          schema:
            type: array
            items:
              $ref: "#/components/schemas/AdviceReason"
        - name: details
          in: query
          allowReserved: true
          description: If true, each row has `details`.
          schema:
            type: boolean
            default: false
        - name: noRecentBackup
          in: query
          allowReserved: true
          description: If true, only apps that hold data and have no known backup from the
            last 25 hours, or whose latest backup failed or is overdue.
          schema:
            type: boolean
            default: false
        - name: sort
          in: query
          allowReserved: true
          description: Ascending order puts first the worst state, the lowest or unknown
            canLose, the least durable storage, a missing or the oldest backup,
            and the latest change. Ties are sorted by name, namespace and
            cluster.
          schema:
            enum:
              - state
              - name
              - cluster
              - namespace
              - kind
              - replicas
              - canLose
              - storage
              - usage
              - backup
              - changed
              - protection
            default: state
        - name: order
          in: query
          allowReserved: true
          schema:
            enum:
              - asc
              - desc
            default: asc
        - name: limit
          in: query
          allowReserved: true
          schema:
            type: integer
            minimum: 1
            maximum: 200
            default: 50
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the previous page.
          schema:
            type: string
            minLength: 1
            maxLength: 2000
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AppListView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /entities:
    get:
      operationId: ListEntities
      summary: Catalog components for the apps that this plugin created
      responses:
        "200":
          description: The components of the apps that the caller may read
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedEntitiesView"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
  /events:
    get:
      operationId: WatchFleet
      summary: Changes of the rows of GET /apps, as server-sent events
      parameters:
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: Unnamed events. The data is a FleetStreamMessage as JSON, and the
            ID is the revision. A heartbeat follows 10 s without a message. Rows
            that changed in the two minutes before `after` may be repeated.
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/FleetStreamMessage"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "429":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetApp
      summary: One app
      parameters:
        - name: If-None-Match
          in: header
          schema:
            type: string
      responses:
        "200":
          description: The current view
          headers:
            ETag:
              description: Covers the revision and the entities. Responses with the same ETag
                differ only in their timestamps.
              schema:
                type: string
            Stateful-Apps-As-Of:
              description: Timestamp of the data. Also sent with 304.
              schema:
                type: string
                format: date-time
            Stateful-Apps-Sent-At:
              description: Timestamp of the response, by the same clock. Also sent with 304.
              schema:
                type: string
                format: date-time
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AppView"
        "304":
          description: Only the timestamps have changed
          headers:
            ETag:
              schema:
                type: string
            Stateful-Apps-As-Of:
              schema:
                type: string
                format: date-time
            Stateful-Apps-Sent-At:
              schema:
                type: string
                format: date-time
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/events:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: WatchApp
      summary: The views of one app as they change, as server-sent events
      parameters:
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: Unnamed events. The data is an AppStreamMessage as JSON, and the ID
            is the revision. The current view comes first unless its revision is
            `after`. A slow reader skips views.
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/AppStreamMessage"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "429":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/history:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetHistory
      summary: The app's pod replacements, newest first, at most 200
      responses:
        "200":
          description: The history
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/timeline:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetTimeline
      summary: The app's timeline, newest first, also after the app is deleted
      description: The `timeline` field of the app's view increases with each entry.
        Request the timeline again when it changes.
      parameters:
        - name: limit
          in: query
          allowReserved: true
          schema:
            type: integer
            minimum: 1
            maximum: 200
            default: 50
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the previous page.
          schema:
            type: string
            minLength: 1
            maxLength: 200
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TimelineView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/trends:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetTrends
      summary: State, leadership, replication lag, write rate, volume usage and backup
        size over time
      description: Reads recorded samples. It does not query the cluster.
      parameters:
        - name: range
          in: query
          allowReserved: true
          schema:
            enum:
              - 1h
              - 24h
              - 7d
            default: 1h
      responses:
        "200":
          description: The samples in the range
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TrendsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/advice:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetAdvice
      summary: Recommendations for the app, most severe first
      responses:
        "200":
          description: The recommendations
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AdviceView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/server-views:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetServerViews
      summary: Each Consul server's view of Raft and gossip
      responses:
        "200":
          description: The views; empty if the app is not Consul
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ServerViewsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/repair-plan:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetRepairPlan
      summary: The plan for a repair, maintenance operation or restore
      description: Read-only. A refused plan names the failed precheck and has no
        steps. A quorum repair that admission refuses keeps steps to run
        manually. The parameters are the fields of RepairRequest; each operation
        accepts only its own.
      parameters:
        - name: repair
          in: query
          allowReserved: true
          schema:
            description: Recovers from quorum loss with the surviving servers, which new
              servers then join.
            enum:
              - quorum
              - release-pod
              - recreate-claim
              - restart-pod
              - refresh-volume
              - remove-peer
              - force-leave
              - free-rollout
              - restart
              - roll-back
              - scale
              - update
              - upgrade
              - renew-certificate
              - set-schedule
              - form-cluster
              - finish
              - rescue-claim
              - expand-volumes
              - add-storage
              - delete-claim
              - snapshot-volumes
              - delete-copy
              - copy-snapshot
              - restore-volumes
              - delete-snapshot
              - restore
            default: quorum
        - name: backup
          in: query
          allowReserved: true
          description: For restore, the ID of the backup.
          schema:
            type: string
            maxLength: 100
        - name: key
          in: query
          allowReserved: true
          description: For restore, a key to restore alone. Repeat it for more keys.
          schema:
            type: array
            maxItems: 100
            items:
              type: string
        - name: prefix
          in: query
          allowReserved: true
          description: For restore, restores only the keys with this prefix.
          schema:
            type: string
            minLength: 1
            maxLength: 2048
        - name: safetyBackup
          in: query
          allowReserved: true
          description: For restore, `skip` omits the safety backup.
          schema:
            enum:
              - skip
        - name: nodeId
          in: query
          allowReserved: true
          description: "For remove-peer: the node ID of the stale peer."
          schema:
            type: string
            format: uuid
        - name: member
          in: query
          allowReserved: true
          description: "For force-leave: the name of the failed member."
          schema:
            type: string
            maxLength: 253
        - name: ordinal
          in: query
          allowReserved: true
          description: "For release-pod, recreate-claim, restart-pod, refresh-volume,
            snapshot-volumes, copy-snapshot and restore-volumes: the pod's
            ordinal, such as 1 for consul-1."
          schema:
            $ref: "#/components/schemas/Count"
        - name: replicas
          in: query
          allowReserved: true
          description: "For scale: the new number of replicas."
          schema:
            type: integer
            minimum: 0
            maximum: 100
        - name: size
          in: query
          allowReserved: true
          description: "For expand-volumes and add-storage: the size of each PVC, such as
            2Gi."
          schema:
            type: string
            maxLength: 64
        - name: template
          in: query
          allowReserved: true
          description: "For expand-volumes: the PVC template. Required if there are
            several."
          schema:
            type: string
            maxLength: 253
        - name: storageClass
          in: query
          allowReserved: true
          description: "For add-storage: the StorageClass. Default: the cluster's default."
          schema:
            type: string
            maxLength: 253
        - name: schedule
          in: query
          allowReserved: true
          description: "For set-schedule: an interval such as 6h, a cron expression in
            UTC, or off."
          schema:
            type: string
            maxLength: 200
        - name: image
          in: query
          allowReserved: true
          description: "For upgrade: a Consul version, or an image tagged with one."
          schema:
            type: string
            maxLength: 512
        - name: settings
          in: query
          allowReserved: true
          description: "For update: the inputs of the create action that change. null
            resets one. As JSON. Use POST for pages."
          schema:
            type: string
        - name: name
          in: query
          allowReserved: true
          description: "For snapshot-volumes: the name of the set. Default: today's date."
          schema:
            type: string
            maxLength: 253
        - name: snapshot
          in: query
          allowReserved: true
          description: "For copy-snapshot, restore-volumes and delete-snapshot: the name
            of a set or a VolumeSnapshot."
          schema:
            type: string
            maxLength: 253
        - name: claim
          in: query
          allowReserved: true
          description: "For rescue-claim and delete-claim: the name of the PVC."
          schema:
            type: string
            maxLength: 253
        - name: scheduleOf
          in: query
          allowReserved: true
          description: "For set-schedule: restore-tests. Default: the backups or snapshots."
          schema:
            type: string
      responses:
        "200":
          description: The prechecks and, if all pass, the steps
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairPlanView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
    post:
      operationId: PostRepairPlan
      summary: The same plan, for a request that is too large for a URL
      description: Read-only. The body can have at most 1 MiB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RepairRequest"
      responses:
        "200":
          description: The prechecks and, if all pass, the steps
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairPlanView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/repairs:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: ListRepairs
      summary: The app's repairs, newest first, 20 per page
      description: For users only.
      parameters:
        - name: cursor
          in: query
          allowReserved: true
          description: The nextCursor of the previous page.
          schema:
            type: string
            minLength: 1
            maxLength: 200
      responses:
        "200":
          description: The repairs, and the reason if the caller cannot start one
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
    post:
      operationId: StartRepair
      summary: Approves a plan and starts the repair
      description: "For users only. Requires stateful-apps.repair.execute. Responds
        without waiting; poll the repair to follow it. Responds with 409 if the
        plan has changed or another repair of the StatefulSet is running;
        error.repair identifies that repair. If the response is lost, repeat the
        approval with the same id: no second repair starts."
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RepairApproval"
      responses:
        "202":
          description: The repair that this approval started, now or when it was first sent
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairRun"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/repairs/{id}:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/repairId"
    get:
      operationId: GetRepair
      summary: One repair and its progress
      description: For users only.
      responses:
        "200":
          description: The repair
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairRun"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/repairId"
    get:
      operationId: ListRepairBackups
      summary: The files that a repair saved before it changed anything
      description: For users only. Kept for at least a week.
      responses:
        "200":
          description: The files, and the reason if the caller cannot download them
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairBackupsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups/{file}:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/repairId"
      - name: file
        in: path
        required: true
        description: A name from the list of the repair's backups.
        schema:
          type: string
          maxLength: 300
        example: consul-0-data.tar.gz
    get:
      operationId: ReadRepairBackup
      summary: Downloads a file that a repair saved before it changed anything
      description: For users only. Requires stateful-apps.snapshot.download. The file
        is decrypted and contains all of the server's data. Kept for at least a
        week.
      responses:
        "200":
          description: A gzipped tar archive
          content:
            application/octet-stream:
              schema:
                $ref: "#/components/schemas/Bytes"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/repairs/{id}/cancel:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/repairId"
    post:
      operationId: CancelRepair
      summary: Cancels a repair before its next step
      description: For users only. Requires stateful-apps.repair.execute. A repair
        that is past the point of no return continues.
      responses:
        "202":
          description: The repair, which may still finish its current step
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RepairRun"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/host-confirmations:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    post:
      operationId: ConfirmHosts
      summary: Confirms that the hosts that a plan lists are permanently off
      description: For users only, and not through another plugin. Requires
        stateful-apps.host.confirm and a group in
        statefulApps.access.adminGroups. It adds to the annotation
        stateful-apps.io/machines-off, and approves nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HostConfirmation"
      responses:
        "200":
          description: The hosts that were confirmed
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConfirmedHosts"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/accepted-losses:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    post:
      operationId: AcceptLoss
      summary: Accepts the app's open data loss or answers its question, and restores
        nothing
      description: For users only, and not through another plugin. Requires
        stateful-apps.backup.restore and enabled repairs. It sets the annotation
        stateful-apps.io/accepted-loss or, with hasData,
        stateful-apps.io/data-kept or stateful-apps.io/data-lost.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LossAcceptance"
      responses:
        "200":
          description: The loss that was accepted
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LossAcceptance"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/backups:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: ListBackups
      summary: The app's backups, recent runs and schedule
      description: Requires stateful-apps.app.read. Lists a foreign backup only to
        users with stateful-apps.snapshot.download on its source. If backups are
        disabled for the app, `disabled` gives the reason.
      parameters:
        - name: deleted
          in: query
          allowReserved: true
          description: If true, `items` has the backups of deleted apps that the caller
            can restore here.
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: Verified backups, newest first
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackupsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
    post:
      operationId: CreateBackup
      summary: Starts a backup
      description: For users only. Requires stateful-apps.backup.create. A backup that
        fails is a run with the state `failed`, not an error response.
      parameters:
        - name: wait
          in: query
          allowReserved: true
          description: Responds when the run has ended.
          schema:
            enum:
              - "true"
              - "false"
            default: "false"
      responses:
        "202":
          description: The run
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackupRun"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "429":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/backups/runs/{runId}:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - name: runId
        in: path
        required: true
        schema:
          type: string
          format: uuid
    get:
      operationId: GetBackupRun
      summary: One attempt to take a backup
      description: Requires stateful-apps.app.read.
      responses:
        "200":
          description: The run
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackupRun"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/backups/upload:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    post:
      operationId: UploadBackup
      summary: Stores a file from `consul snapshot save` as a backup
      description: For users only. Requires stateful-apps.backup.create. The size
        limit is `statefulApps.backups.maxSnapshotMiB`.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema:
              $ref: "#/components/schemas/Bytes"
      responses:
        "201":
          description: The verified backup
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackupView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "413":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/backups/{id}/download:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/backupId"
    get:
      operationId: DownloadBackup
      summary: The decrypted snapshot
      description: For users only. Requires stateful-apps.snapshot.download. The file
        contains every key, value and ACL token. If the stored file turns out to
        be damaged, the connection closes before Content-Length is reached.
      responses:
        "200":
          description: A file for `consul snapshot restore`
          content:
            application/octet-stream:
              schema:
                $ref: "#/components/schemas/Bytes"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/backups/{id}/diff:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/backupId"
    get:
      operationId: GetBackupDiff
      summary: What a restore would add, change or remove
      description: For users only. Requires a leader, stateful-apps.app.read, and the
        permissions to restore or to download.
      parameters:
        - name: prefix
          in: query
          allowReserved: true
          description: Compares only the keys with this prefix.
          schema:
            type: string
            maxLength: 2048
        - name: key
          in: query
          allowReserved: true
          description: Compares only this key. Repeat it for more keys.
          schema:
            type: array
            maxItems: 100
            items:
              type: string
        - name: values
          in: query
          allowReserved: true
          description: Includes values. Requires stateful-apps.snapshot.download.
          schema:
            enum:
              - "true"
              - "false"
            default: "false"
      responses:
        "200":
          description: The differences from the live keys
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackupDiff"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "429":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/backups/{id}/rehearsals:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/backupId"
    post:
      operationId: RehearseBackup
      summary: Restores a backup into a scratch pod, as a test
      description: Requires stateful-apps.backup.rehearse, and repairs enabled for the
        namespace. The list of backups shows the result.
      responses:
        "202":
          description: The rehearsal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Rehearsal"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/restore-tests:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: ListAppRestoreTests
      summary: An app's restore tests, newest first
      description: Requires stateful-apps.app.read.
      parameters:
        - $ref: "#/components/parameters/testsSince"
        - $ref: "#/components/parameters/testsLimit"
        - $ref: "#/components/parameters/testsCursor"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreTestList"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
    post:
      operationId: StartRestoreTest
      summary: Restores a copy into a scratch pod, and reads its data
      description: Requires stateful-apps.backup.rehearse, and repairs enabled for the
        namespace. For Consul, it starts a rehearsal, and `snapshot` is a
        backup's ID.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreTestRequest"
      responses:
        "202":
          description: The running test
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreTest"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/restore-tests/{id}:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/testId"
    get:
      operationId: GetRestoreTest
      summary: One restore test
      description: Requires stateful-apps.app.read.
      responses:
        "200":
          description: The test
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreTest"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/restore-tests/{id}/log:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/testId"
    get:
      operationId: GetRestoreTestLog
      summary: The last lines that a test's pod wrote
      description: Requires stateful-apps.diagnostics.read.
      responses:
        "200":
          description: The log
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreTestLog"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/restore-tests/{id}/accept:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/testId"
    post:
      operationId: AcceptRestoreTest
      summary: Accepts that the data which a failed test misses is gone
      description: For users only, and not through another plugin. Requires
        stateful-apps.backup.restore and enabled repairs. Later tests no longer
        compare with the earlier data.
      responses:
        "200":
          description: The test
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreTest"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
  /restore-tests:
    get:
      operationId: ListRestoreTests
      summary: The restore tests of all apps, newest first
      description: Covers the apps on which the caller has stateful-apps.app.read.
        Tests are kept for 400 days.
      parameters:
        - $ref: "#/components/parameters/testsSince"
        - $ref: "#/components/parameters/testsLimit"
        - $ref: "#/components/parameters/testsCursor"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreTestList"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
  /forecast:
    post:
      operationId: GetClusterForecast
      summary: Forecasts a node scenario for every app of a cluster
      description: Read-only. Covers the apps on which the caller has
        stateful-apps.app.read.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClusterForecastRequest"
      responses:
        "200":
          description: The outcomes, worst first
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterForecastView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "413":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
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
          schema:
            type: string
            minLength: 1
            maxLength: 253
      responses:
        "200":
          description: The nodes by zone
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodesView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/forecast:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    post:
      operationId: GetForecast
      summary: Forecasts the effect of a failure or change
      description: Read-only. Requires stateful-apps.app.read.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ForecastQuestion"
      responses:
        "200":
          description: The expected steps and outcome
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ForecastView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "413":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/drain-order:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetDrainOrder
      summary: The order in which to drain the app's nodes
      responses:
        "200":
          description: The nodes, in drain order
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrainOrderView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/recovery-check:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetRecoveryCheck
      summary: The last check of whether the app's recovery would work
      description: For users only. Sends no request to the cluster.
      responses:
        "200":
          description: The last result
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecoveryCheckView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
    post:
      operationId: CheckRecovery
      summary: Checks now whether the app's recovery would work
      description: For users only. Sends dry runs, and changes nothing.
      responses:
        "200":
          description: The last result
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecoveryCheckView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/logs:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetLogs
      summary: The latest log lines of all of the app's containers, sorted by time
      description: Requires stateful-apps.diagnostics.read, and permission.enabled set
        to true. Logs can contain secrets.
      parameters:
        - $ref: "#/components/parameters/previous"
      responses:
        "200":
          description: The logs
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LogsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "429":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/logs/events:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: WatchLogs
      summary: The logs of the app's containers, as server-sent events
      description: Requires stateful-apps.diagnostics.read, and permission.enabled set
        to true. New containers are added automatically.
      parameters:
        - $ref: "#/components/parameters/previous"
        - name: after
          in: query
          allowReserved: true
          description: The last revision that the client received. If omitted, all
            buffered lines are sent.
          schema:
            type: integer
            minimum: 0
      responses:
        "200":
          description: Unnamed events. The data is a LogStreamMessage as JSON, and the ID
            is the revision. A slow reader gets the number of skipped lines.
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/LogStreamMessage"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "429":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/consul-members:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetConsulMembers
      summary: The output of `consul members` in a ready pod of an app that this
        plugin created
      description: For users only. Requires stateful-apps.app.create and
        stateful-apps.app.read.
      responses:
        "200":
          description: The table
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConsulMembersView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/consul-voters:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    get:
      operationId: GetConsulVoters
      summary: The Raft voters, read in a ready pod of an app that this plugin created
      description: For users only. Requires stateful-apps.app.create and
        stateful-apps.app.read. Also works with ACLs, because the pod has a
        token.
      responses:
        "200":
          description: The voters
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConsulVotersView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /apps/{cluster}/{namespace}/{name}/deletion:
    parameters:
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/name"
    post:
      operationId: DeleteApp
      summary: Deletes an app that this plugin created
      description: For users only. Requires stateful-apps.app.delete. The StatefulSet
        is deleted first, and its pods terminate gracefully. Objects that do not
        belong to the app are never deleted.
      parameters:
        - $ref: "#/components/parameters/dryRun"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeletionChoices"
      responses:
        "200":
          description: The deleted and kept objects, or the failure that stopped the
            deletion
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeleteAppResult"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "404":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "503":
          $ref: "#/components/responses/Error"
  /leftover-claims:
    get:
      operationId: ListLeftoverClaims
      summary: The PVCs of deleted StatefulSets that no pod mounts, and their
        VolumeSnapshots
      description: Lists only apps that the caller could read. The name of a
        StatefulSet is inferred from the names and labels of its PVCs.
      parameters:
        - name: cluster
          in: query
          allowReserved: true
          schema:
            type: string
            maxLength: 253
        - name: namespace
          in: query
          allowReserved: true
          schema:
            type: string
            maxLength: 253
        - name: name
          in: query
          allowReserved: true
          schema:
            type: string
            maxLength: 253
      responses:
        "200":
          description: The PVCs, by StatefulSet
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LeftoverClaimsView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
  /activity:
    get:
      operationId: ListActivity
      summary: The running and past operations of all apps, newest first
      description: Lists only the runs that the caller can read on each app's page.
      parameters:
        - name: cluster
          in: query
          allowReserved: true
          schema:
            type: string
            maxLength: 253
        - name: limit
          in: query
          allowReserved: true
          schema:
            type: integer
            minimum: 1
            maximum: 200
            default: 50
        - name: cursor
          in: query
          allowReserved: true
          schema:
            type: string
            maxLength: 400
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ActivityView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
  /access:
    get:
      operationId: GetAccess
      summary: The caller's permissions, after the policy and statefulApps.access
      parameters:
        - name: app
          in: query
          allowReserved: true
          description: cluster/namespace/name of an app, which requires
            stateful-apps.app.read. Without it, only permissions that have no
            condition are listed.
          schema:
            type: string
      responses:
        "200":
          description: The permissions
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccessView"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
  /setup/check:
    post:
      operationId: CheckSetup
      summary: Tests the gateway, credentials, RBAC, pods, database and backup store
      description: Requires stateful-apps.setup.check and stateful-apps.app.read, both
        without conditions. Changes nothing in a cluster, and takes at most 50
        seconds. Overlapping requests share one run. A failed check is reported
        in the result, not as an error response.
      responses:
        "200":
          description: The result of each check
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SetupView"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
  /setup/test-alert:
    post:
      operationId: SendTestAlert
      summary: Sends a test alert to the caller
      description: For users only. Requires the permissions of the setup check. A
        failure is reported in the result, not as an error response.
      responses:
        "200":
          description: Whether Backstage accepted the alert
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SetupCheck"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
  /create/options:
    get:
      operationId: GetCreateOptions
      summary: The clusters, namespaces and StorageClasses available for a new app
      description: For users only. Requires stateful-apps.app.create.
      responses:
        "200":
          description: The choices, or why there are none
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreateOptionsView"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
  /create/preflight:
    post:
      operationId: PreflightApp
      summary: Checks whether an app can be created, without changing anything
      description: For users only. Requires stateful-apps.app.create.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateAppRequest"
      responses:
        "200":
          description: All findings
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PreflightReport"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "413":
          $ref: "#/components/responses/Error"
  /create:
    post:
      operationId: CreateApp
      summary: Creates an app, or updates one that this plugin created
      description: For users only. Requires stateful-apps.app.create. Repeating a
        request changes nothing. A failed preflight or write is reported in the
        result, not as an error response.
      parameters:
        - $ref: "#/components/parameters/dryRun"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateAppRequest"
      responses:
        "200":
          description: The change to each object
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreateAppResult"
        "400":
          $ref: "#/components/responses/Error"
        "401":
          $ref: "#/components/responses/Error"
        "403":
          $ref: "#/components/responses/Error"
        "409":
          $ref: "#/components/responses/Error"
        "413":
          $ref: "#/components/responses/Error"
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
      schema:
        type: string
        minLength: 1
        maxLength: 253
    namespace:
      name: namespace
      in: path
      required: true
      schema:
        type: string
        maxLength: 63
        format: dns-label
    name:
      name: name
      in: path
      required: true
      description: Name of the StatefulSet.
      schema:
        type: string
        maxLength: 253
        format: dns-subdomain
    repairId:
      name: id
      in: path
      required: true
      schema:
        type: string
        format: uuid
    backupId:
      name: id
      in: path
      required: true
      schema:
        type: string
        pattern: ^[\w-]{1,64}$
    testId:
      name: id
      in: path
      required: true
      schema:
        type: string
        pattern: ^[\w-]{1,64}$
    testsSince:
      name: since
      in: query
      allowReserved: true
      description: Omits the tests that started before this date or timestamp.
      schema:
        type: string
        maxLength: 40
    testsLimit:
      name: limit
      in: query
      allowReserved: true
      schema:
        type: integer
        minimum: 1
        maximum: 500
        default: 100
    testsCursor:
      name: cursor
      in: query
      allowReserved: true
      schema:
        type: string
        maxLength: 400
    previous:
      name: previous
      in: query
      allowReserved: true
      description: Reads the logs from before each container's last restart.
      schema:
        enum:
          - "true"
          - "false"
        default: "false"
    dryRun:
      name: dryRun
      in: query
      allowReserved: true
      description: Runs a server-side dry run, which changes nothing.
      schema:
        enum:
          - "true"
          - "false"
        default: "false"
    after:
      name: after
      in: query
      allowReserved: true
      description: The last revision that the client received.
      schema:
        type: integer
        minimum: 0
    clusters:
      name: cluster
      in: query
      allowReserved: true
      description: Repeatable, as are namespace, kind and state.
      schema:
        type: array
        maxItems: 50
        items:
          type: string
    namespaces:
      name: namespace
      in: query
      allowReserved: true
      schema:
        type: array
        maxItems: 50
        items:
          type: string
    kinds:
      name: kind
      in: query
      allowReserved: true
      schema:
        type: array
        items:
          $ref: "#/components/schemas/AppKindName"
    states:
      name: state
      in: query
      allowReserved: true
      schema:
        type: array
        items:
          $ref: "#/components/schemas/HealthState"
  responses:
    Error:
      description: The problem, its cause and the fix
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
  schemas:
    Error:
      type: object
      required:
        - error
        - response
      properties:
        error:
          type: object
          required:
            - name
            - message
          properties:
            name:
              type: string
            message:
              type: string
            repair:
              description: The running repair that blocks a new one.
              type: object
              additionalProperties: false
              required:
                - id
                - approvedBy
                - approvedAt
                - page
              properties:
                id:
                  type: string
                  format: uuid
                approvedBy:
                  type: string
                approvedAt:
                  $ref: "#/components/schemas/Instant"
                page:
                  description: Path of the repair's page in the Backstage app.
                  type: string
        request:
          type: object
          properties:
            method:
              type: string
            url:
              type: string
        response:
          type: object
          required:
            - statusCode
          properties:
            statusCode:
              type: integer
    Instant:
      type: string
      format: date-time
    Count:
      type: integer
      minimum: 0
    Bytes:
      type: string
      format: binary
    RepairAction:
      description: The step in the form that the plugin runs.
      type: object
      required:
        - type
    RaftMark:
      type: object
      required:
        - lastTerm
        - lastIndex
        - nodeId
        - ordinal
        - at
    PlannedBackup:
      description: The main fields of a backup's manifest.
      type: object
      required:
        - id
        - app
        - createdAt
        - consul
        - trigger
    ProtectionState:
      description: >-
        - `failing`: a schedule applies, but it failed, or is overdue or
        invalid.

        - `unprotected`: nothing is known to save all of the data regularly.

        - `local`: current copies cover all data, but do not survive a loss that
        they must.

        - `unknown`: the evidence is unreadable, not there yet, or only
        declared.

        - `protected`: current backups or snapshots cover all data, and survive
        every loss that they must.

        - `no-data`: no volume holds data, or may.
      type: string
      enum:
        - failing
        - unprotected
        - local
        - unknown
        - protected
        - no-data
    RestoreTestState:
      description: |-
        - `failed`: a test failed, and no newer copy has passed.
        - `never`: a replica's present data was never tested.
        - `not-tested`: the last test had no result.
        - `readable`: the files were read, but no database opened them.
        - `passed`: the app's engine read all data.
      type: string
      enum:
        - failed
        - never
        - not-tested
        - readable
        - passed
    AdviceReason:
      description: The code of a recommendation, stable across versions.
      type: string
      enum:
        - ManagedBySource
        - VolumeLost
        - ClaimLeftBehind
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
    AppListView:
      description: Response of `GET /apps`.
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AppSummary"
          maxItems: 200
        total:
          description: The number of matching apps across all pages.
          $ref: "#/components/schemas/Count"
        counts:
          description: Number of apps by state, with all filters applied except state.
            Only apps that the caller can read count.
          type: object
          properties:
            healthy:
              $ref: "#/components/schemas/Count"
            healing:
              $ref: "#/components/schemas/Count"
            unknown:
              $ref: "#/components/schemas/Count"
            needs-person:
              $ref: "#/components/schemas/Count"
          required:
            - healthy
            - healing
            - unknown
            - needs-person
          additionalProperties: false
        filling:
          description: How many of the healthy apps are filling up. Absent if none is.
          type: integer
          minimum: 1
        protection:
          description: Number of apps by protection state, with all filters applied except
            `protection`. Absent if there are none.
          type: object
          properties:
            failing:
              $ref: "#/components/schemas/Count"
            unprotected:
              $ref: "#/components/schemas/Count"
            local:
              $ref: "#/components/schemas/Count"
            unknown:
              $ref: "#/components/schemas/Count"
            protected:
              $ref: "#/components/schemas/Count"
            no-data:
              $ref: "#/components/schemas/Count"
          required:
            - failing
            - unprotected
            - local
            - unknown
            - protected
            - no-data
          additionalProperties: false
        restoreTests:
          description: Number of apps with data by the state of their restore tests, with
            all filters applied except `restoreTest`. An app without
            `protection.test` counts as `never`. Absent if no app has data.
          type: object
          properties:
            failed:
              $ref: "#/components/schemas/Count"
            never:
              $ref: "#/components/schemas/Count"
            not-tested:
              $ref: "#/components/schemas/Count"
            readable:
              $ref: "#/components/schemas/Count"
            passed:
              $ref: "#/components/schemas/Count"
          required:
            - failed
            - never
            - not-tested
            - readable
            - passed
          additionalProperties: false
        clusters:
          type: array
          items:
            $ref: "#/components/schemas/ClusterStatusView"
        nextCursor:
          description: Pass this as `cursor=` to get the next page. Absent on the last page.
          type: string
        revision:
          description: Revision of the whole fleet.
          $ref: "#/components/schemas/Count"
        asOf:
          $ref: "#/components/schemas/Instant"
        sentAt:
          description: As in `AppView`.
          $ref: "#/components/schemas/Instant"
        loading:
          description: Set during the first read of the clusters, when apps may be missing.
          type: boolean
        problems:
          description: "Why the list is incomplete, each with its fix: clusters that
            cannot be listed and, with `entityRef=`, annotations that are
            invalid or name a missing or unreadable StatefulSet or cluster.
            Absent if the list is complete."
          type: array
          items:
            type: string
        deleted:
          description: With entityRef, the entity's deleted apps that the caller could
            read. With `mine` or `owner`, up to five with data, deleted outside
            this plugin in the last three days. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/DeletedAppView"
        lost:
          description: For an entity, up to five apps that have a copy, and that `items`
            lacks because their cluster is lost. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/LostAppView"
      required:
        - items
        - total
        - counts
        - clusters
        - revision
        - asOf
        - sentAt
      additionalProperties: false
    AppSummary:
      description: One row of the fleet page and of the overview card. The enclosing
        list or message reports how current it is.
      type: object
      properties:
        id:
          description: "`cluster/namespace/name`, read by `parseAppId`."
          type: string
          pattern: ^.+/[^/]+/[^/]+$
        kind:
          $ref: "#/components/schemas/AppKindName"
        provider:
          description: The ID of the member health provider of an app of kind `other`,
            such as etcd.
          type: string
        state:
          $ref: "#/components/schemas/HealthState"
        checked:
          description: As in `AppVerdict`.
          $ref: "#/components/schemas/Checked"
        sentence:
          description: The status message. Absent if the app is healthy, all replicas are
            ready, and the message adds nothing to `canLose`.
          type: string
        canLose:
          description: How many more server failures are tolerated before writes stop.
            Absent if unknown, or if the app has no quorum.
          $ref: "#/components/schemas/Count"
        storage:
          description: The durability of the least durable volume that holds data.
          $ref: "#/components/schemas/Survival"
        usedPercent:
          description: The `usedPercent` of the fullest PVC. Absent if no PVC is measured.
          $ref: "#/components/schemas/Count"
        isFilling:
          description: Set if the reason code is `VolumeFilling`, whose state is `healthy`.
          type: boolean
        identities:
          description: "One letter for the state of each replica: h healthy, e healing, u
            unknown, p needs-person. Ordinals count up from 0. After a gap, the
            ordinal precedes its letter: `hh7p` means 0, 1 and 7. See
            `decodeIdentityStates`."
          type: string
          pattern: ^(\d{0,10}[heup])*$
          example: hhe
        entityRefs:
          description: As in `AppView`. Absent if there are none.
          type: array
          items:
            type: string
          minItems: 1
        owners:
          description: Entity references. Absent if there are none, and in the stream.
          type: array
          items:
            type: string
        changedAt:
          description: When the state last changed, in whole seconds. Absent until a
            change is observed.
          $ref: "#/components/schemas/Instant"
        protection:
          description: As in `AppView`.
          $ref: "#/components/schemas/Protection"
        backup:
          description: Absent unless backups are enabled for the app.
          $ref: "#/components/schemas/BackupStatus"
        snapshotAt:
          description: When the app's newest usable VolumeSnapshot was taken.
          type: string
        hasSingleCopy:
          description: Some data has one copy, or none that outlives its pod, and no
            snapshot or backup from the last 30 days.
          type: boolean
        hasUnknownCopies:
          description: Set if it is unknown whether the data has a second copy.
          type: boolean
        hasBackupTool:
          description: Set if `stateful-apps.io/snapshots` or its default names a backup
            tool.
          type: boolean
        copies:
          description: As in `AppView`.
          $ref: "#/components/schemas/Count"
        since:
          description: Since when the status has held. Absent if the app is healthy, or if
            that is unknown.
          type: string
        details:
          description: Only in a list with `details=true` or `entityRef=`.
          type: object
          properties:
            reason:
              type: string
            replicas:
              $ref: "#/components/schemas/Count"
            readyReplicas:
              $ref: "#/components/schemas/Count"
            images:
              type: array
              items:
                type: string
            recommendations:
              type: array
              items:
                type: string
          required:
            - reason
            - replicas
            - readyReplicas
            - images
            - recommendations
          additionalProperties: false
      required:
        - id
        - kind
        - state
        - storage
        - identities
      additionalProperties: false
    AppKindName:
      description: The kinds of stateful app that the plugin distinguishes.
      type: string
      enum:
        - consul
        - web
        - other
    HealthState:
      description: From best to worst. `unknown` ranks below `healing`, so an app that
        could not be checked never looks better than an app that is recovering.
      type: string
      enum:
        - healthy
        - healing
        - unknown
        - needs-person
    Checked:
      description: What the status rests on. With `pods`, the app itself is not
        queried, and the state `healthy` is shown as Pods ready. Omitted for the
        kinds `consul` and `web`, which are always queried. It is also omitted
        if the assessment failed. `members` applies to Patroni, and to apps that
        a member health provider checks.
      type: string
      enum:
        - pods
        - members
    Survival:
      description: Which failures the data on a volume survives.
      type: string
      enum:
        - survives-pod
        - dies-with-node
        - dies-with-pod
        - dies-with-container
        - not-data
        - unknown
    Protection:
      description: Whether an app's data can be brought back. Only evidence gives
        `protected`.
      type: object
      properties:
        state:
          $ref: "#/components/schemas/ProtectionState"
        code:
          description: Absent if the app could not be assessed.
          $ref: "#/components/schemas/ProtectionCode"
        reason:
          description: The evidence, or what is missing and its fix, in English sentences.
          type: string
        newestAt:
          description: When the newest backup or ready snapshot was taken, even a manual
            one.
          $ref: "#/components/schemas/Instant"
        schedule:
          description: Absent if no schedule applies, and until its status has been read.
          $ref: "#/components/schemas/ProtectionSchedule"
        lastRestore:
          description: Absent if no restore was ever tried.
          $ref: "#/components/schemas/RestoreTrial"
        test:
          description: Absent if the app has no data, or no copy that this plugin can test.
          $ref: "#/components/schemas/RestoreTestStatus"
        survives:
          description: For each loss, the worst answer of any PVC. Absent if no PVC has a
            current copy.
          type: object
          properties:
            pvc:
              $ref: "#/components/schemas/SurvivalAnswer"
            node:
              $ref: "#/components/schemas/SurvivalAnswer"
            namespace:
              $ref: "#/components/schemas/SurvivalAnswer"
            cluster:
              $ref: "#/components/schemas/SurvivalAnswer"
          required:
            - pvc
            - node
            - namespace
            - cluster
          additionalProperties: false
        volumes:
          description: The answers for each PVC with data. Only in an app's view, and only
            with `survives`.
          type: array
          items:
            $ref: "#/components/schemas/ProtectedVolume"
        tools:
          description: The other tools' schedules that apply. Only in an app's view.
          type: array
          items:
            $ref: "#/components/schemas/BackupToolStatus"
        restores:
          description: Other tools' backups with the data of an open loss. Only in an
            app's view.
          type: array
          items:
            $ref: "#/components/schemas/ToolRestore"
        isStated:
          description: Set if the state is `protected` only by a CronJob's exit code and
            its owner's statement.
          type: boolean
        isPending:
          description: Set if the state is `unknown` until a scheduled run has finished.
          type: boolean
        isSchedulable:
          description: Set without a `schedule` of this plugin, if one would protect the
            app or can be changed.
          type: boolean
      required:
        - state
        - reason
      additionalProperties: false
    ProtectionCode:
      description: >-
        The rule that gave a protection its state. The first that applies wins.


        - `DataLost`: a loss is open.

        - `DataUnconfirmed`: a replica may lack its data, and nobody has
        answered.

        - `NoData`: no volume holds data.

        - `TestFailed`: a restore test failed, and no newer copy has passed.

        - `TestRefused`: the driver has twice refused to restore a snapshot.

        - `Covered`: current copies cover all data, and survive every loss that
        they must.

        - `ScheduleFailing`, `ToolFailing`: this plugin's schedule, or another
        tool's, fails.

        - `CopyInDoubt`: a copy may not restore, or may lack data.

        - `LocationUnknown`: it is unknown which losses a copy survives.

        - `ToolUnknown`: another tool may have a copy.

        - `CopyUnusable`: the storage cannot restore its snapshots.

        - `LocalOnly`: the copies do not survive a loss that they must.

        - `Unreadable`: the PVCs or their snapshots cannot be read.

        - `RunPending`: the next scheduled run decides.

        - `ToolDeclared`: an annotation names a tool that this plugin cannot
        read.

        - `ToolIdle`: another tool is paused, or omits the data.

        - `NotSchedulable`: no schedule of this plugin can protect the app.

        - `NotScheduled`: a schedule would protect it.
      type: string
      enum:
        - DataLost
        - DataUnconfirmed
        - NoData
        - TestFailed
        - TestRefused
        - Covered
        - ScheduleFailing
        - ToolFailing
        - CopyInDoubt
        - LocationUnknown
        - ToolUnknown
        - CopyUnusable
        - LocalOnly
        - Unreadable
        - RunPending
        - ToolDeclared
        - ToolIdle
        - NotSchedulable
        - NotScheduled
    ProtectionSchedule:
      description: When an app's backups or scheduled snapshots are taken.
      type: object
      properties:
        text:
          description: The schedule as it is written. If it is invalid, the other fields
            describe the default that runs.
          type: string
        intervalSeconds:
          description: The longest time between two runs that start on time. Snapshots are
            at least an hour apart.
          $ref: "#/components/schemas/Count"
        nextAt:
          description: The earliest start of the next run, which is due if this is in the
            past. Absent with `isRunning`, and while no run can start.
          $ref: "#/components/schemas/Instant"
        isRunning:
          description: Set while a set of snapshots is being taken, or another tool runs.
          type: boolean
        tool:
          description: Set if the schedule is another tool's, such as `CronJob dump`.
          type: string
      required:
        - text
        - intervalSeconds
      additionalProperties: false
    RestoreTrial:
      description: The last time that a backup or a snapshot was read back.
      type: object
      properties:
        kind:
          description: >-
            - `restore`: a restore of volumes or of a Consul backup finished.
            Putting back replaced volumes does not count.

            - `rehearsal`: a Consul backup was restored in a scratch pod.
          type: string
          enum:
            - restore
            - rehearsal
        triedAt:
          $ref: "#/components/schemas/Instant"
      required:
        - kind
        - triedAt
      additionalProperties: false
    RestoreTestStatus:
      description: The restore tests of an app, which is only as tested as its least
        tested replica.
      type: object
      properties:
        state:
          $ref: "#/components/schemas/RestoreTestState"
        reason:
          description: In English sentences.
          type: string
        testedAt:
          description: When the test that gives the state finished.
          $ref: "#/components/schemas/Instant"
        last:
          description: That test. Only in an app's view.
          $ref: "#/components/schemas/RestoreTest"
        isRepeated:
          description: "Set if the test before `last` had the same result: on another
            copy, or for a cause that may pass. Only in an app's view."
          type: boolean
        running:
          description: Only in an app's view.
          $ref: "#/components/schemas/RestoreTest"
        schedule:
          description: The schedule of unattended tests, as it is written. Absent if none
            runs. Only in an app's view.
          type: string
        nextAt:
          description: When the next unattended test is due. Only in an app's view.
          $ref: "#/components/schemas/Instant"
        skipped:
          description: Why no unattended test runs, and the fix. Only in an app's view.
          type: string
        isAcceptable:
          description: Set if `last` failed because the data is gone, which an owner can
            accept.
          type: boolean
      required:
        - state
        - reason
      additionalProperties: false
    RestoreTest:
      description: One restore of a copy into a scratch pod. For Consul, that is a
        rehearsal.
      type: object
      properties:
        id:
          type: string
        state:
          description: "`failed` means that the copy is damaged or lacks the data. Every
            other problem is `not-tested`."
          type: string
          enum:
            - running
            - passed
            - failed
            - not-tested
        code:
          $ref: "#/components/schemas/RestoreTestCode"
        reason:
          description: What was proven, or the cause and the fix, in English sentences. It
            names no table, key or file.
          type: string
        engine:
          $ref: "#/components/schemas/RestoreTestEngine"
        trigger:
          description: "`retest` follows a failed test, with a new copy."
          type: string
          enum:
            - schedule
            - manual
            - retest
        copy:
          description: The set, the VolumeSnapshot or the Consul backup.
          type: string
        ordinal:
          description: The replica whose volumes were read. Absent for Consul.
          $ref: "#/components/schemas/Count"
        takenAt:
          description: When the copy was taken.
          $ref: "#/components/schemas/Instant"
        startedAt:
          $ref: "#/components/schemas/Instant"
        finishedAt:
          $ref: "#/components/schemas/Instant"
        usableSeconds:
          description: From the start until the engine had opened the data.
          $ref: "#/components/schemas/Count"
        counts:
          $ref: "#/components/schemas/RestoreTestCounts"
        startedBy:
          description: Who started a manual test.
          type: string
        acceptedBy:
          description: Who accepted that the data is gone.
          type: string
      required:
        - id
        - state
        - reason
        - engine
        - trigger
        - copy
        - startedAt
      additionalProperties: false
    RestoreTestCode:
      description: >-
        Why a test did not simply pass.


        - Passed, with a note: `Shrunk` if less than half is left since the last
        pass.

        - Failed: `Damaged`, `NoFiles`, or `Emptied` if all tables or files are
        gone since the last pass.

        - Not tested, from the pod: `NoProgram`, `OutOfMemory`, `NoAccess`,
        `NotOpened` if the engine refused without a sign of damage, and
        `NoResult`.

        - Not tested, from the cluster: `SnapshotRefused` by the driver,
        `NotStarted`, `NotAllowed`, `TimedOut`, and `GaveWay` to an operation, a
        set or a drain.
      type: string
      enum:
        - Shrunk
        - Damaged
        - NoFiles
        - Emptied
        - NoProgram
        - OutOfMemory
        - NoAccess
        - NotOpened
        - NoResult
        - SnapshotRefused
        - NotStarted
        - NotAllowed
        - TimedOut
        - GaveWay
    RestoreTestEngine:
      description: What reads a copy. `files` only reads the bytes, and opens no database.
      type: string
      enum:
        - postgresql
        - mysql
        - redis
        - mongodb
        - etcd
        - consul
        - files
    RestoreTestCounts:
      description: What a test has read. MongoDB's collections count as tables, and
        its documents as rows.
      type: object
      properties:
        tables:
          $ref: "#/components/schemas/Count"
        rows:
          $ref: "#/components/schemas/Count"
        keys:
          $ref: "#/components/schemas/Count"
        files:
          $ref: "#/components/schemas/Count"
        bytes:
          $ref: "#/components/schemas/Count"
        revisions:
          description: etcd's revisions and internal keys. A compaction lowers it, so it
            is never compared.
          $ref: "#/components/schemas/Count"
      additionalProperties: false
    SurvivalAnswer:
      description: Whether a current copy survives a loss.
      type: string
      enum:
        - "yes"
        - "no"
        - unknown
    ProtectedVolume:
      description: The losses that the data of one PVC survives. Consul's backups have
        one entry for the whole app.
      type: object
      properties:
        name:
          type: string
        pvc:
          $ref: "#/components/schemas/SurvivingCopy"
        node:
          $ref: "#/components/schemas/SurvivingCopy"
        namespace:
          $ref: "#/components/schemas/SurvivingCopy"
        cluster:
          $ref: "#/components/schemas/SurvivingCopy"
      required:
        - name
        - pvc
        - node
        - namespace
        - cluster
      additionalProperties: false
    SurvivingCopy:
      description: The answer for one PVC and one loss.
      type: object
      properties:
        answer:
          $ref: "#/components/schemas/SurvivalAnswer"
        basis:
          description: "`stated` by an annotation, or `assumed` for unknown storage.
            Absent if the storage is known."
          type: string
          enum:
            - stated
            - assumed
        statedBy:
          description: "With `stated`: the object or the setting that states it, such as
            `CronJob dump`."
          type: string
        source:
          description: "For `yes`: what took the newest copy that survives, such as
            `Scheduled snapshots`."
          type: string
        takenAt:
          description: "For `yes`: when that copy was taken."
          $ref: "#/components/schemas/Instant"
      required:
        - answer
      additionalProperties: false
    BackupToolStatus:
      description: How another backup tool works for an app.
      type: object
      properties:
        name:
          description: Such as `Velero schedule nightly` or `CronJob dump`.
          type: string
        state:
          description: "`idle` is paused, or was not asked to copy all data."
          type: string
          enum:
            - failing
            - unknown
            - idle
            - working
        reason:
          description: The cause and the fix, in English sentences. Absent for `working`.
          type: string
      required:
        - name
        - state
      additionalProperties: false
    ToolRestore:
      description: Another tool's backup with a copy of lost PVCs, and how to restore
        it. This plugin never runs the steps.
      type: object
      properties:
        source:
          description: The backup with its tool, such as `Velero backup nightly-0300`.
          type: string
        backup:
          type: string
        takenAt:
          $ref: "#/components/schemas/Instant"
        claims:
          type: array
          items:
            type: string
        warning:
          description: Show it before the steps.
          type: string
        steps:
          type: array
          items:
            type: object
            properties:
              sentence:
                type: string
              command:
                type: string
            required:
              - sentence
              - command
            additionalProperties: false
      required:
        - source
        - backup
        - takenAt
        - claims
        - warning
        - steps
      additionalProperties: false
    BackupStatus:
      description: The state of an app's backups, for the status line, the card and
        the fleet page.
      type: object
      properties:
        state:
          description: "`failed`: the latest attempt failed, or no store is set.
            `overdue`: a scheduled backup is missing. `none`: no backup yet, or
            none that is as recent as the schedule promises."
          type: string
          enum:
            - ok
            - failed
            - overdue
            - none
        lastAt:
          description: When the newest verified backup was taken.
          $ref: "#/components/schemas/Instant"
        graceEndsAt:
          description: "For `none` in an app's view or summary: the end of the first hour
            of an app with PVCs. Until then, the UI does not warn."
          $ref: "#/components/schemas/Instant"
        missingData:
          description: Set while an earlier backup holds data that the cluster lacks.
          type: object
          properties:
            reason:
              description: >-
                - `KeysDropped`: a backup has far fewer keys than the backup
                before it.

                - `Recreated`: the StatefulSet was recreated without its data.
              type: string
              enum:
                - KeysDropped
                - Recreated
            since:
              description: When the drop was found, or the StatefulSet was created.
              $ref: "#/components/schemas/Instant"
            message:
              type: string
            backupId:
              description: The backup that holds the data. For `Recreated`, only in the list
                of backups, if the caller may use that backup.
              type: string
          required:
            - reason
            - since
            - message
          additionalProperties: false
      required:
        - state
      additionalProperties: false
    ClusterStatusView:
      description: The connection status of one cluster.
      type: object
      properties:
        name:
          type: string
        title:
          type: string
        state:
          type: string
          enum:
            - live
            - partial
            - stale
            - failed
            - loading
        message:
          description: Why, and what to do next, unless live.
          type: string
        notLive:
          type: array
          items:
            $ref: "#/components/schemas/ResourceFreshness"
        configProblems:
          description: Mistakes in `statefulApps` that may affect this cluster. Absent if
            there are none.
          type: array
          items:
            type: string
        isLimited:
          description: Set if only some of the cluster's namespaces are watched.
          type: boolean
      required:
        - name
        - state
        - notLive
      additionalProperties: false
    ResourceFreshness:
      type: object
      properties:
        resource:
          type: string
        state:
          $ref: "#/components/schemas/FreshnessState"
        since:
          description: When it entered this state, ISO 8601.
          $ref: "#/components/schemas/Instant"
        message:
          description: The cause and the fix. Absent when live.
          type: string
        missingVerb:
          description: The verb that is missing when forbidden.
          type: string
          enum:
            - list
            - watch
        isClusterWide:
          description: Set if the fix is to grant the read role in all namespaces.
          type: boolean
      required:
        - resource
        - state
        - since
      additionalProperties: false
    FreshnessState:
      description: |-
        How current the data of one resource in one cluster is.

        - `loading`: the first list has not finished.
        - `live`: listed, and the watch is open and proven alive.
        - `partial`: live, but unreadable objects are omitted.
        - `stale`: the watch is reconnecting, and the last known data is shown.
        - `forbidden`: the credential has no permission to list or watch it.
        - `failed`: it could never be read.
      type: string
      enum:
        - loading
        - live
        - partial
        - stale
        - forbidden
        - failed
    DeletedAppView:
      description: An app whose StatefulSet was deleted after the backend had seen it.
      type: object
      properties:
        claims:
          description: The names of its PVCs.
          type: array
          items:
            type: string
        volumes:
          description: The PersistentVolumes that are retained without their PVC.
          type: array
          items:
            type: string
        secrets:
          description: The Secrets that this plugin created for it.
          type: array
          items:
            type: string
        pods:
          description: Its pods that still run.
          type: array
          items:
            type: string
        snapshots:
          description: The VolumeSnapshots of its PVCs.
          type: array
          items:
            type: string
        snapshotContents:
          description: The newest 100 VolumeSnapshotContents that are retained without
            their VolumeSnapshot. Omitted if empty.
          type: array
          items:
            type: string
        remoteSnapshots:
          description: The newest 100 `remote` snapshots that the backend recorded, and
            whose objects are all gone. Omitted if empty.
          type: array
          items:
            type: string
        backups:
          description: The backups of every app of its name, newest first.
          type: array
          items:
            type: object
            properties:
              id:
                type: string
              createdAt:
                $ref: "#/components/schemas/Instant"
            required:
              - id
              - createdAt
            additionalProperties: false
        restores:
          description: The newest Velero Backups with its deleted PVCs. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/ToolRestore"
        unknown:
          description: The lists that may be incomplete, because their source could not be
            read.
          type: array
          items:
            type: string
            enum:
              - claims
              - volumes
              - secrets
              - pods
              - snapshots
              - snapshotContents
              - remoteSnapshots
              - backups
        ref:
          $ref: "#/components/schemas/AppRef"
        deletedAt:
          description: When the backend first found it missing, ISO 8601.
          $ref: "#/components/schemas/Instant"
        owners:
          description: Its last owners, as entity references. A new app needs one of them
            to restore its copies. Omitted if empty.
          type: array
          items:
            type: string
        schedule:
          description: The last value of its annotation `stateful-apps.io/backup-schedule`.
          type: string
      required:
        - backups
        - claims
        - deletedAt
        - pods
        - ref
        - secrets
        - snapshots
        - unknown
        - volumes
      additionalProperties: false
    AppRef:
      description: "Identifies an app: one StatefulSet in one cluster."
      type: object
      properties:
        cluster:
          type: string
        namespace:
          type: string
        name:
          type: string
      required:
        - cluster
        - namespace
        - name
      additionalProperties: false
    LostAppView:
      description: An app whose cluster may be lost, with its copies outside that
        cluster. The app may still run.
      type: object
      properties:
        ref:
          $ref: "#/components/schemas/AppRef"
        reason:
          description: Whether Backstage no longer lists the cluster, or cannot reach it.
          type: string
          enum:
            - unlisted
            - unreachable
        retained:
          description: Its `remote` snapshots. Run their imports on the cluster that
            replaces `ref.cluster`.
          $ref: "#/components/schemas/RetainedSetsView"
        backups:
          description: The backups of every app of its name, newest first.
          type: array
          items:
            type: object
            properties:
              id:
                type: string
              createdAt:
                $ref: "#/components/schemas/Instant"
            required:
              - id
              - createdAt
            additionalProperties: false
        unknown:
          description: The lists that may be incomplete, because their source could not be
            read.
          type: array
          items:
            type: string
            enum:
              - remoteSnapshots
              - backups
      required:
        - ref
        - reason
        - backups
        - unknown
      additionalProperties: false
    RetainedSetsView:
      type: object
      properties:
        items:
          description: Newest first.
          type: array
          items:
            $ref: "#/components/schemas/RetainedSetView"
        omitted:
          description: How many older sets are not listed.
          $ref: "#/components/schemas/Count"
      required:
        - items
      additionalProperties: false
    RetainedSetView:
      description: A set whose VolumeSnapshots are gone, and whose
        VolumeSnapshotContents were retained.
      type: object
      properties:
        name:
          description: The name of the set after its import. It is numbered if the
            original name is taken.
          type: string
        takenAt:
          type: string
        contents:
          description: Each VolumeSnapshotContent, with the PVC that it was taken from.
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              claim:
                type: string
            required:
              - name
              - claim
            additionalProperties: false
        isRecorded:
          description: Set if the contents are gone too, and only the backend's record has
            the set. The storage was not checked.
          type: boolean
        command:
          description: Imports the set. It requires permission to create
            VolumeSnapshotContents, and is safe to repeat.
          type: string
      required:
        - name
        - contents
        - command
      additionalProperties: false
    DescribedEntitiesView:
      description: Response of `GET /entities`.
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/DescribedEntity"
        complete:
          description: Whether `items` is complete. Only then does a missing entity mean
            that it was deleted. False if a cluster with app creation enabled is
            not listed or not fully read, an app was just discovered, or the
            caller cannot read every app.
          type: boolean
        incompleteClusters:
          description: The clusters that make `complete` false. `items` is complete for
            all others. Absent if there are none, or if the caller cannot read
            every app.
          type: array
          items:
            type: string
        clusters:
          description: Entities may be missing for a cluster that is not fully readable.
          type: array
          items:
            $ref: "#/components/schemas/ClusterStatusView"
      required:
        - items
        - complete
        - clusters
      additionalProperties: false
    DescribedEntity:
      description: A catalog component that is described on its StatefulSet.
      type: object
      properties:
        ref:
          $ref: "#/components/schemas/AppRef"
        entityRef:
          description: "`component:namespace/name`, in lower case."
          type: string
          example: component:default/web
        description:
          $ref: "#/components/schemas/EntityDescription"
        createdAt:
          description: When the StatefulSet was created, ISO 8601. If several describe one
            component, the oldest wins.
          $ref: "#/components/schemas/Instant"
      required:
        - ref
        - entityRef
        - description
      additionalProperties: false
    EntityDescription:
      description: Catalog fields for a component that has no catalog-info.yaml. They
        are stored as JSON on the StatefulSet, where the catalog reads them.
      type: object
      properties:
        owner:
          description: Entity reference of a group or user.
          type: string
        title:
          type: string
          minLength: 1
          maxLength: 100
        description:
          type: string
          minLength: 1
          maxLength: 500
        system:
          description: Entity reference of a system.
          type: string
        lifecycle:
          description: "Default: `experimental`."
          type: string
        tags:
          type: array
          items:
            type: string
      required:
        - owner
      additionalProperties: false
    FleetStreamMessage:
      description: >-
        Messages of `GET /events`, the fleet stream. A client first requests the
        list, then the changes after its revision (`?after=`).


        - `changes`: new or changed rows, and apps that were deleted or are no
        longer readable. If the status of any cluster changed, `clusters` lists
        all clusters, and `problems` is set as in `AppListView`.

        - `resync`: the changes since `after` are no longer available, or the
        client's permissions have grown. Request the list again.
      oneOf:
        - type: object
          properties:
            type:
              type: string
              const: changes
            revision:
              $ref: "#/components/schemas/Count"
            asOf:
              $ref: "#/components/schemas/Instant"
            sentAt:
              $ref: "#/components/schemas/Instant"
            changed:
              type: array
              items:
                $ref: "#/components/schemas/AppSummary"
            removed:
              type: array
              items:
                $ref: "#/components/schemas/AppRef"
            clusters:
              type: array
              items:
                $ref: "#/components/schemas/ClusterStatusView"
            problems:
              type: array
              items:
                type: string
          required:
            - type
            - revision
            - asOf
            - changed
            - removed
            - sentAt
          additionalProperties: false
        - $ref: "#/components/schemas/Heartbeat"
        - description: Request the list again.
          type: object
          properties:
            type:
              type: string
              const: resync
            revision:
              $ref: "#/components/schemas/Count"
            reason:
              type: string
          required:
            - type
            - revision
            - reason
          additionalProperties: false
        - $ref: "#/components/schemas/StreamError"
    Heartbeat:
      description: Nothing has changed.
      type: object
      properties:
        type:
          type: string
          const: heartbeat
        revision:
          $ref: "#/components/schemas/Count"
        asOf:
          $ref: "#/components/schemas/Instant"
        sentAt:
          $ref: "#/components/schemas/Instant"
      required:
        - type
        - revision
        - asOf
        - sentAt
      additionalProperties: false
    StreamError:
      description: The stream ends with this error.
      type: object
      properties:
        type:
          type: string
          const: error
        revision:
          $ref: "#/components/schemas/Count"
        message:
          type: string
      required:
        - type
        - revision
        - message
      additionalProperties: false
    AppView:
      type: object
      properties:
        ref:
          $ref: "#/components/schemas/AppRef"
        kind:
          $ref: "#/components/schemas/AppKindName"
        provider:
          description: The ID of the member health provider of an app of kind `other`,
            such as etcd.
          type: string
        revision:
          description: Increases with each change of this app. Never `0`.
          type: integer
          minimum: 1
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
        sentAt:
          description: When the backend sent the view, by the same clock as `asOf`; the
            difference is the age of the data. Absent in a view that was not
            sent.
          $ref: "#/components/schemas/Instant"
        verdict:
          $ref: "#/components/schemas/Verdict"
        operation:
          description: The run that is in progress or has left something behind.
          type: object
          properties:
            id:
              description: ID of the run.
              type: string
            repair:
              type: string
            state:
              description: "`unfinished`: the run ended early, and the cluster still has a
                change of it."
              type: string
              enum:
                - running
                - unfinished
            step:
              description: The step that is due or that stopped, counted from 1.
              type: integer
            steps:
              type: integer
          required:
            - id
            - repair
            - state
            - step
            - steps
          additionalProperties: false
        set:
          $ref: "#/components/schemas/SetView"
        siblings:
          description: StatefulSets that share a client Service, a PDB or a peer list with
            the app. Absent if there are none.
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              readyPods:
                type: integer
              isReadable:
                description: Set if the caller may read that app.
                type: boolean
            required:
              - name
              - readyPods
            additionalProperties: false
        description:
          description: How the replicas of an app that the plugin does not query relate.
            An absent fact is unknown.
          type: object
          properties:
            members:
              description: The replicas, with those of siblings that share its votes or its
                data.
              $ref: "#/components/schemas/Count"
            votes:
              type: object
              properties:
                value:
                  type: boolean
                source:
                  description: Where a fact about an app comes from. `app` stands for what its
                    members or pod labels report.
                  type: string
                  enum:
                    - app
                    - annotation
                    - config
                    - image
                    - template
              required:
                - value
                - source
              additionalProperties: true
            data:
              description: What each replica has. With `own`, no replica has another's data.
              type: object
              properties:
                value:
                  type: string
                  enum:
                    - all
                    - part
                    - own
                    - none
                source:
                  description: Where a fact about an app comes from. `app` stands for what its
                    members or pod labels report.
                  type: string
                  enum:
                    - app
                    - annotation
                    - config
                    - image
                    - template
              required:
                - value
                - source
              additionalProperties: true
            volumes:
              description: The volumes that hold the data.
              type: object
              properties:
                value:
                  type: array
                  items:
                    type: string
                source:
                  description: Where a fact about an app comes from. `app` stands for what its
                    members or pod labels report.
                  type: string
                  enum:
                    - app
                    - annotation
                    - config
                    - image
                    - template
              required:
                - value
                - source
              additionalProperties: true
          required:
            - members
          additionalProperties: false
        quorum:
          $ref: "#/components/schemas/QuorumView"
        certificateExpiresAt:
          description: When the first of the servers' TLS certificates expires. Absent
            without TLS, or if no certificate can be read.
          $ref: "#/components/schemas/Instant"
        identities:
          type: array
          items:
            $ref: "#/components/schemas/IdentityView"
        otherMembers:
          description: Members that match no replica. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/MemberView"
          minItems: 1
        leftoverClaims:
          description: PVCs of ordinals that no longer exist, and those that a restore set
            aside. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/ClaimView"
          minItems: 1
        settings:
          description: A fixed list for each kind of app. Keys and tokens are shown only
            as `set`. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/DetectedSetting"
          minItems: 1
        notLive:
          description: Resources whose data is not live, with the reason. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/ResourceFreshness"
          minItems: 1
        probingOff:
          description: Why members were not queried.
          type: string
        usageUnknown:
          description: Why disk usage is unknown.
          type: string
        entityRefs:
          description: Entities whose annotations select the app, and entities that the
            StatefulSet is linked to, if the caller can read them in the
            catalog. Streams have only the linked entities, whether or not they
            exist. Omitted if empty.
          type: array
          items:
            type: string
          minItems: 1
        pointedAt:
          description: Entities that the StatefulSet is linked to, whether or not they
            exist. Only their owners are notified of changes. Omitted if equal
            to entityRefs.
          type: array
          items:
            type: string
        timeline:
          description: Sequence number of the newest timeline entry. When it changes,
            reload the timeline.
          $ref: "#/components/schemas/Count"
        advice:
          description: Number of recommendations by severity. Absent if they were not
            checked.
          type: object
          properties:
            high:
              $ref: "#/components/schemas/Count"
            medium:
              $ref: "#/components/schemas/Count"
            low:
              $ref: "#/components/schemas/Count"
          required:
            - high
            - medium
            - low
          additionalProperties: false
        adviceReasons:
          description: The recommendations that `advice` counts. Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/AdviceReason"
        copies:
          description: On how many separate disks the ready replicas keep the data, if on
            several.
          type: integer
        keptStorage:
          description: "For an app without replicas: the durability of the PVCs that it
            keeps."
          $ref: "#/components/schemas/Survival"
        hasOneRevision:
          description: There is no revision to roll back to.
          type: boolean
        protection:
          description: The backend sets it for every app.
          $ref: "#/components/schemas/Protection"
        loss:
          $ref: "#/components/schemas/OpenLoss"
        backup:
          description: Absent unless backups are enabled for the app.
          $ref: "#/components/schemas/BackupStatus"
        snapshots:
          $ref: "#/components/schemas/SnapshotsView"
        hasSingleCopy:
          description: Some data has one copy, or none that outlives its pod, and no
            snapshot or backup from the last 30 days.
          type: boolean
        hasUnknownCopies:
          description: It is unknown whether the data has a second copy.
          type: boolean
        hasBackupTool:
          description: The annotation stateful-apps.io/snapshots, or its default, names a
            backup tool.
          type: boolean
      required:
        - ref
        - kind
        - revision
        - asOf
        - verdict
        - set
        - identities
        - sentAt
      additionalProperties: false
    Verdict:
      description: The status of a whole app.
      type: object
      properties:
        state:
          $ref: "#/components/schemas/HealthState"
        reason:
          description: Reason code in PascalCase, stable across versions.
          type: string
          pattern: ^[A-Z][A-Za-z]*$
        sentence:
          description: The status message, in English.
          type: string
        since:
          description: When this status was first observed, ISO 8601 in whole seconds.
            Absent while healthy.
          $ref: "#/components/schemas/Instant"
        next:
          description: Absent if nothing is expected.
          $ref: "#/components/schemas/NextStep"
        evidence:
          type: array
          items:
            $ref: "#/components/schemas/Evidence"
        escalatedFrom:
          description: Set if only the duration of an outage requires action. It is the
            status without that rule, by which a waiting caller decides.
          type: object
          properties:
            state:
              $ref: "#/components/schemas/HealthState"
            reason:
              type: string
              pattern: ^[A-Z][A-Za-z]*$
          required:
            - state
            - reason
          additionalProperties: false
        checked:
          $ref: "#/components/schemas/Checked"
      required:
        - evidence
        - reason
        - sentence
        - state
      additionalProperties: false
    NextStep:
      description: What the cluster or an operator is expected to do next, and when.
        Timestamps derive from observed events, not from the time of the
        assessment.
      type: object
      properties:
        sentence:
          description: "One English sentence: what the app is waiting for, or what an
            operator must do."
          type: string
        since:
          description: When it started, ISO 8601 in whole seconds. Absent if unknown.
          $ref: "#/components/schemas/Instant"
        command:
          description: A shell command that performs the step or shows details.
          type: string
        by:
          description: When it is usually finished, ISO 8601 in whole seconds. Absent if
            unknown, or if it waits for an operator.
          type: string
          format: date-time
        requests:
          description: The operations that perform the step, best first. Each has its own
            plan and prechecks.
          type: array
          items:
            $ref: "#/components/schemas/RepairRequest"
      required:
        - sentence
      additionalProperties: false
    RepairRequest:
      description: A repair, maintenance operation or restore. For Consul, most of
        them require a leader.
      oneOf:
        - description: Recovers from quorum loss with the surviving servers, which new
            servers then join.
          type: object
          properties:
            repair:
              type: string
              const: quorum
          required:
            - repair
          additionalProperties: false
        - description: Force-deletes a pod on a lost node.
          type: object
          properties:
            repair:
              type: string
              const: release-pod
            ordinal:
              $ref: "#/components/schemas/Count"
          required:
            - repair
            - ordinal
          additionalProperties: false
        - description: Recreates a lost PVC.
          type: object
          properties:
            repair:
              type: string
              const: recreate-claim
            ordinal:
              $ref: "#/components/schemas/Count"
          required:
            - repair
            - ordinal
          additionalProperties: false
        - description: Replaces one pod.
          type: object
          properties:
            repair:
              type: string
              const: restart-pod
            ordinal:
              $ref: "#/components/schemas/Count"
          required:
            - repair
            - ordinal
          additionalProperties: false
        - description: Deletes one server's data and resyncs it on an empty PVC.
          type: object
          properties:
            repair:
              type: string
              const: refresh-volume
            ordinal:
              $ref: "#/components/schemas/Count"
          required:
            - repair
            - ordinal
          additionalProperties: false
        - description: Removes a stale Raft peer.
          type: object
          properties:
            repair:
              type: string
              const: remove-peer
            nodeId:
              type: string
              format: uuid
          required:
            - repair
            - nodeId
          additionalProperties: false
        - description: Removes a failed member from gossip.
          type: object
          properties:
            repair:
              type: string
              const: force-leave
            member:
              type: string
              maxLength: 253
          required:
            - repair
            - member
          additionalProperties: false
        - description: Unblocks a rollout that a broken pod holds up.
          type: object
          properties:
            repair:
              type: string
              const: free-rollout
          required:
            - repair
          additionalProperties: false
        - description: Replaces all pods.
          type: object
          properties:
            repair:
              type: string
              const: restart
          required:
            - repair
          additionalProperties: false
        - description: Returns to the previous revision.
          type: object
          properties:
            repair:
              type: string
              const: roll-back
          required:
            - repair
          additionalProperties: false
        - description: Changes the number of replicas.
          type: object
          properties:
            repair:
              type: string
              const: scale
            replicas:
              type: integer
              minimum: 0
              maximum: 100
          required:
            - repair
            - replicas
          additionalProperties: false
        - description: Changes settings of an app that the plugin created.
          type: object
          properties:
            repair:
              type: string
              const: update
            settings:
              $ref: "#/components/schemas/SettingsPatch"
          required:
            - repair
            - settings
          additionalProperties: false
        - description: Moves Consul to another image.
          type: object
          properties:
            repair:
              type: string
              const: upgrade
            image:
              type: string
              maxLength: 512
          required:
            - repair
            - image
          additionalProperties: false
        - description: Reissues and reloads the server certificate of a Consul that the
            plugin created. It requires no leader.
          type: object
          properties:
            repair:
              type: string
              const: renew-certificate
          required:
            - repair
          additionalProperties: false
        - description: Sets the schedule of a Consul's backups, of another app's
            snapshots, or of restore tests.
          type: object
          properties:
            repair:
              type: string
              const: set-schedule
            schedule:
              type: string
              maxLength: 200
            scheduleOf:
              type: string
              const: restore-tests
          required:
            - repair
            - schedule
          additionalProperties: false
        - description: Corrects `bootstrap-expect` for empty servers.
          type: object
          properties:
            repair:
              type: string
              const: form-cluster
          required:
            - repair
          additionalProperties: false
        - description: Completes a stopped run, and removes what it left.
          type: object
          properties:
            repair:
              type: string
              const: finish
          required:
            - repair
          additionalProperties: false
        - description: Keeps the data of a PVC that was deleted under its pod.
          type: object
          properties:
            repair:
              type: string
              const: rescue-claim
            claim:
              type: string
              maxLength: 253
          required:
            - repair
            - claim
          additionalProperties: false
        - description: Grows the PVCs of all replicas. `template` names the PVC template
            if there are several. It requires no leader.
          type: object
          properties:
            repair:
              type: string
              const: expand-volumes
            size:
              type: string
              maxLength: 64
            template:
              type: string
              maxLength: 253
          required:
            - repair
            - size
          additionalProperties: false
        - description: Moves a running Consul onto PVCs.
          type: object
          properties:
            repair:
              type: string
              const: add-storage
            size:
              type: string
              maxLength: 64
            storageClass:
              type: string
              maxLength: 253
          required:
            - repair
            - size
          additionalProperties: false
        - description: Deletes a leftover PVC.
          type: object
          properties:
            repair:
              type: string
              const: delete-claim
            claim:
              type: string
              maxLength: 253
          required:
            - repair
            - claim
          additionalProperties: false
        - description: Takes a VolumeSnapshot of each PVC of all replicas, or of one.
          type: object
          properties:
            repair:
              type: string
              const: snapshot-volumes
            ordinal:
              $ref: "#/components/schemas/Count"
            name:
              type: string
              maxLength: 253
          required:
            - repair
          additionalProperties: false
        - description: Deletes the pod that copy-snapshot created, and its PVCs.
          type: object
          properties:
            repair:
              type: string
              const: delete-copy
          required:
            - repair
          additionalProperties: false
        - description: Mounts one replica's data from a set or a VolumeSnapshot in a
            separate pod, for 24 hours. The default replica is the first in the
            set.
          type: object
          properties:
            repair:
              type: string
              const: copy-snapshot
            snapshot:
              type: string
              maxLength: 253
            ordinal:
              $ref: "#/components/schemas/Count"
          required:
            - repair
            - snapshot
          additionalProperties: false
        - description: Restores a set or a VolumeSnapshot in place, and keeps the replaced
            volumes.
          type: object
          properties:
            repair:
              type: string
              const: restore-volumes
            snapshot:
              type: string
              maxLength: 253
            ordinal:
              $ref: "#/components/schemas/Count"
          required:
            - repair
            - snapshot
          additionalProperties: false
        - description: Deletes a set or a VolumeSnapshot that this plugin took.
          type: object
          properties:
            repair:
              type: string
              const: delete-snapshot
            snapshot:
              type: string
              maxLength: 253
          required:
            - repair
            - snapshot
          additionalProperties: false
        - description: Restores a whole backup, or only `keys`, or only the keys under
            `prefix`. A selected key that the backup lacks is deleted. In a run,
            a caller who may not compare backups gets `…` for each key and for
            the prefix.
          type: object
          properties:
            repair:
              type: string
              const: restore
            backup:
              description: ID of the backup.
              type: string
              maxLength: 100
            keys:
              type: array
              items:
                type: string
                minLength: 1
                maxLength: 2048
              minItems: 1
              maxItems: 100
            prefix:
              type: string
              minLength: 1
              maxLength: 2048
            safetyBackup:
              description: Restores without a safety backup, so the restore cannot be undone.
              type: string
              const: skip
          required:
            - repair
            - backup
          additionalProperties: false
    SettingsPatch:
      description: A JSON merge patch of the create action's input.
      type: object
      additionalProperties: {}
    Evidence:
      description: One fact that supports a status, with enough detail to look it up.
      type: object
      properties:
        object:
          description: "`Kind/name` of the Kubernetes object, or `Consul/<server>` for a
            member's own response."
          type: string
        field:
          description: The field's path in that object, the queried endpoint, or the name
            of a remembered value.
          type: string
        value:
          description: The value as text, cut to 200 characters.
          type: string
          maxLength: 200
        at:
          description: When the value was read or reported, ISO 8601 in whole seconds.
            Absent if it equals the view's `asOf`.
          $ref: "#/components/schemas/Instant"
      required:
        - object
        - field
        - value
      additionalProperties: false
    SetView:
      type: object
      properties:
        replicas:
          $ref: "#/components/schemas/Count"
        readyReplicas:
          $ref: "#/components/schemas/Count"
        startOrdinal:
          $ref: "#/components/schemas/Count"
        podManagementPolicy:
          description: Omitted for the default, OrderedReady.
          type: string
          const: Parallel
        updateStrategy:
          description: Omitted for the default, RollingUpdate.
          type: string
          const: OnDelete
        unknownStrategy:
          description: An update strategy that the plugin does not support.
          type: string
        source:
          description: The tool that manages the StatefulSet.
          type: object
          properties:
            tool:
              description: "`Operator` is any controller that sets a controlling
                `ownerReference`."
              type: string
              enum:
                - Argo CD
                - Flux
                - Helm
                - Operator
            name:
              description: Its Application, Kustomization, HelmRelease or release, or the
                owner as `Kind/name`.
              type: string
            isInferred:
              description: Set if the only marker is a label that other tools can set too, or
                a field manager, which names no Application.
              type: boolean
          required:
            - tool
            - name
          additionalProperties: false
        partition:
          $ref: "#/components/schemas/Count"
        claimRetention:
          description: persistentVolumeClaimRetentionPolicy. Absent if both fields are the
            default, Retain.
          type: object
          properties:
            whenDeleted:
              type: string
              enum:
                - Retain
                - Delete
            whenScaled:
              type: string
              enum:
                - Retain
                - Delete
          required:
            - whenDeleted
            - whenScaled
          additionalProperties: false
        currentRevision:
          type: string
        updateRevision:
          description: Omitted if it equals currentRevision.
          type: string
        rollout:
          description: A summary of the rollout. Absent if none is in progress.
          type: string
        service:
          type: string
        isCreated:
          description: The plugin created the app, and so can change and delete it.
          type: boolean
        address:
          description: The Service through which clients reach the app. Absent if no
            Service or port of the app is known.
          type: object
          properties:
            service:
              type: string
            scheme:
              type: string
              enum:
                - http
                - https
            port:
              type: integer
            isHeadless:
              description: Set if `port` is that of the pods, which the Service need not list.
              type: boolean
          required:
            - service
            - scheme
            - port
          additionalProperties: false
        serviceHeadless:
          description: "`unknown` without permission to list Services."
          type: string
          enum:
            - "yes"
            - "no"
            - missing
            - unknown
        budgets:
          description: PodDisruptionBudgets. Omitted if empty.
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              disruptionsAllowed:
                $ref: "#/components/schemas/Count"
            required:
              - name
              - disruptionsAllowed
            additionalProperties: false
          minItems: 1
        apart:
          description: Whether one node failure can take down several pods. Omitted for a
            single pod, or if it is unknown what spreads the pods.
          type: object
          properties:
            verdict:
              type: string
              enum:
                - kept
                - by-chance
                - shared
            sentence:
              type: string
          required:
            - verdict
            - sentence
          additionalProperties: false
      required:
        - replicas
        - readyReplicas
        - startOrdinal
        - service
        - serviceHeadless
      additionalProperties: false
    QuorumView:
      description: The quorum of a Consul cluster, or of an app with a member health
        provider.
      type: object
      properties:
        leader:
          description: Name of the leader as the servers agree on it. Absent if there is
            none.
          type: string
        voters:
          description: The number of voters in the Raft configuration. This and the next
            two fields are absent if unknown.
          $ref: "#/components/schemas/Count"
        aliveVoters:
          description: Voters that are alive and follow the leader, if there is a leader.
          $ref: "#/components/schemas/Count"
        needed:
          description: Voters that must be alive for writes.
          $ref: "#/components/schemas/Count"
        unknownVoters:
          description: Voters that are known neither as alive nor as dead. Absent if there
            are none.
          $ref: "#/components/schemas/Count"
        canLose:
          description: How many more server failures are tolerated before writes stop.
            Absent if unknown.
          $ref: "#/components/schemas/Count"
        sentence:
          description: For example "Can tolerate 1 more server failure."
          type: string
      required:
        - sentence
      additionalProperties: false
    IdentityView:
      type: object
      properties:
        ordinal:
          $ref: "#/components/schemas/Count"
        name:
          description: Name of the pod, whether it exists or not.
          type: string
        state:
          $ref: "#/components/schemas/HealthState"
        reason:
          description: The reason code of the state.
          type: string
          pattern: ^[A-Z][A-Za-z]*$
        sentence:
          description: The status message of the replica.
          type: string
        since:
          description: When this status was first observed, in whole seconds. Absent while
            healthy.
          $ref: "#/components/schemas/Instant"
        next:
          description: What is expected next, if anything.
          $ref: "#/components/schemas/NextStep"
        wait:
          description: Set while its pod has an announced wait that has not reached its
            limit.
          $ref: "#/components/schemas/WaitView"
        probeOutput:
          description: The output of the failing probe. Only for callers who may read the
            app's logs.
          type: string
        role:
          description: "`condemned`: beyond `spec.replicas`, and about to be removed.
            Omitted for a regular replica."
          type: string
          enum:
            - condemned
        pod:
          description: Absent if the replica has no pod.
          $ref: "#/components/schemas/PodView"
        place:
          $ref: "#/components/schemas/PlaceView"
        dns:
          description: Omitted if the DNS name resolves.
          $ref: "#/components/schemas/DnsView"
        waitsFor:
          description: What it is waiting for in an ordered rollout.
          type: string
        turn:
          description: Position among the pods that the rollout has yet to update. The pod
            at 1 is next. Absent if no rollout will update it.
          type: object
          properties:
            at:
              type: integer
              minimum: 1
            of:
              type: integer
              minimum: 1
          required:
            - at
            - of
          additionalProperties: false
        volumes:
          type: array
          items:
            $ref: "#/components/schemas/VolumeView"
        data:
          description: "What the replica reports about its data. Absent if unknown.
            `present` data may be outdated. `started-empty`: its cluster formed
            without the earlier data. `only-copy`: no other voter of the Consul
            cluster has the data. `empty`: it has no Raft log."
          type: string
          enum:
            - present
            - only-copy
            - empty
            - started-empty
        member:
          $ref: "#/components/schemas/MemberView"
        page:
          $ref: "#/components/schemas/PageView"
        health:
          description: Set if the app has a member health provider.
          $ref: "#/components/schemas/MemberHealthView"
        appRole:
          description: The role that the pod's labels or Patroni's annotation show.
          type: object
          properties:
            name:
              description: "`primary`, `replica`, or labels such as `db-active=true`."
              type: string
            isPrimary:
              type: boolean
            timeline:
              description: Only for Patroni, like `lagBytes`.
              type: integer
            lagBytes:
              description: Pods report at different moments, so it can include ten seconds of
                writes.
              type: integer
          required:
            - name
          additionalProperties: false
        replaced:
          description: The latest replacement.
          $ref: "#/components/schemas/ReplacementView"
      required:
        - ordinal
        - name
        - state
        - reason
        - sentence
        - volumes
      additionalProperties: false
    WaitView:
      description: What a pod that does not run is waiting for, as an event has
        announced it.
      type: object
      properties:
        for:
          description: A new node, a new volume, a volume's move between nodes, or the
            copy of its data.
          type: string
          enum:
            - node
            - provisioner
            - attachment
            - restore
        since:
          description: When it was first announced, in whole seconds.
          $ref: "#/components/schemas/Instant"
        until:
          description: Its limit, in whole seconds.
          type: string
          format: date-time
      required:
        - for
        - since
        - until
      additionalProperties: false
    PodView:
      type: object
      properties:
        uid:
          type: string
        phase:
          type: string
        reason:
          description: The reason of a waiting container, or else of the pod.
          type: string
        message:
          type: string
        ready:
          type: boolean
        restarts:
          description: "Counted as in `kubectl get pods`: regular init containers count
            only until the pod is initialized."
          $ref: "#/components/schemas/Count"
        image:
          description: The image of the app's container, or else of the first.
          type: string
        createdAt:
          $ref: "#/components/schemas/Instant"
        deletionAt:
          description: The deletion deadline, if the pod is being deleted.
          $ref: "#/components/schemas/Instant"
        ip:
          type: string
        revision:
          description: Which of the StatefulSet's revisions the pod has. Omitted if the
            StatefulSet has only one revision.
          type: string
          enum:
            - current
            - update
            - other
        containers:
          type: array
          items:
            type: string
      required:
        - uid
        - phase
        - ready
        - restarts
        - containers
      additionalProperties: false
    PlaceView:
      type: object
      properties:
        node:
          type: string
        zone:
          type: string
        nodeReady:
          description: The node's Ready condition. Absent without permission to list nodes.
          type: string
          enum:
            - "True"
            - "False"
            - Unknown
      required:
        - node
      additionalProperties: false
    DnsView:
      description: Whether a replica's DNS name (see `dnsNameOf`) resolves.
      type: object
      properties:
        resolvable:
          type: string
          enum:
            - "no"
            - unknown
        why:
          description: Why, in one sentence, unless `yes`.
          type: string
      required:
        - resolvable
      additionalProperties: false
    VolumeView:
      description: If no volume covers the app's data directory, that directory
        appears with the source `container` and has only name, source and
        survival.
      type: object
      properties:
        earlierData:
          description: Set if it lacks the replica's earlier data, or may.
          type: string
          enum:
            - lost
            - unconfirmed
        name:
          description: Name of the pod's volume; for a path without a volume, that path.
          type: string
        mountPath:
          type: string
        source:
          description: Volume source as in the API, or `container` for a path that no
            volume covers.
          type: string
        survival:
          $ref: "#/components/schemas/Survival"
        sentence:
          description: One sentence on what a restart, a pod loss and a node loss cost.
            Omitted for a plain container directory.
          type: string
        isSurvivalAssumed:
          description: Set if the volume is only assumed to survive its node, because its
            CSI driver is not known.
          type: boolean
        singleCopy:
          description: Only with `dies-with-node`, if no node affinity names the node.
          $ref: "#/components/schemas/SingleCopy"
        claim:
          $ref: "#/components/schemas/ClaimView"
        usedBytes:
          $ref: "#/components/schemas/Count"
        capacityBytes:
          $ref: "#/components/schemas/Count"
        inodesUsed:
          $ref: "#/components/schemas/Count"
        inodes:
          $ref: "#/components/schemas/Count"
        usedPercent:
          description: The percentage of the capacity that is not available. Only for
            writable PVCs.
          $ref: "#/components/schemas/Count"
        sharedDisk:
          description: The figures are those of a disk much larger than the PVC.
          type: boolean
        fill:
          description: Absent if the volume has enough space, or if its usage is unknown.
          type: string
          enum:
            - full
            - filling
        fullInSeconds:
          description: The time left at the current growth. Only while it is `filling`.
          $ref: "#/components/schemas/Count"
        holdsData:
          description: Whether it holds the app's data. Absent if it does not, or if that
            is unknown.
          type: boolean
        content:
          description: Without holdsData, whether the volume is scratch space or may hold
            data.
          type: string
          enum:
            - scratch
            - maybe-data
        isGuess:
          description: Set if holdsData or content is inferred from names and mount paths.
          type: boolean
      required:
        - name
        - source
        - survival
      additionalProperties: false
    SingleCopy:
      description: >-
        How the only copy of a volume without node affinity relates to its pod.


        - `lost-on-move`: a pod on another node gets an empty volume.

        - `holds-pod`: the copy is on the pod's node, and the pod runs nowhere
        else.

        - `unknown-node`: the pod can move, and the copy may be on any node.
      type: string
      enum:
        - lost-on-move
        - holds-pod
        - unknown-node
    ClaimView:
      type: object
      properties:
        name:
          description: Omitted if it is the volume's name, a dash and the pod's name.
          type: string
        uid:
          description: The backend does not send it, because UIDs do not compress.
          type: string
        phase:
          type: string
          enum:
            - Pending
            - Bound
            - Lost
            - Unknown
            - Missing
        why:
          description: Why it is not bound.
          type: string
        comesWithPod:
          description: The PVC is missing, which is expected, because Kubernetes creates
            it with the next pod.
          type: boolean
        requestedBytes:
          description: Omitted if it equals actualBytes.
          $ref: "#/components/schemas/Count"
        actualBytes:
          $ref: "#/components/schemas/Count"
        resize:
          description: Omitted unless requestedBytes exceeds actualBytes.
          type: object
          properties:
            state:
              description: "`needs-restart`: the file system grows when the pod is replaced."
              type: string
              enum:
                - in-progress
                - needs-restart
                - failed
            isDeferred:
              description: Set if it fails only until the provider allows another change.
              type: boolean
            sentence:
              type: string
          required:
            - state
            - sentence
          additionalProperties: true
        templateBytes:
          description: The size in volumeClaimTemplates, if the PVC differs.
          $ref: "#/components/schemas/Count"
        storageClass:
          type: string
        accessModes:
          type: array
          items:
            type: string
        reclaimPolicy:
          type: string
        volume:
          type: string
        pinnedTo:
          description: Nodes or zones that the bound volume can be used from.
          type: array
          items:
            type: string
        deletionAt:
          $ref: "#/components/schemas/Instant"
        createdAt:
          description: For a leftover PVC, when it was created.
          $ref: "#/components/schemas/Instant"
        replacedIn:
          description: For a volume that a restore has replaced, the set whose restore
            brings it back.
          type: string
        replacedBy:
          description: "With `replacedIn`: `undo` if it has the restored data, which an
            undo replaced. Default: `restore`."
          type: string
          enum:
            - restore
            - undo
        isOfAllReplicas:
          description: "With `replacedIn`: set if that restore replaced the data of all
            replicas."
          type: boolean
        isAfterLoss:
          description: "With `replacedIn`: set if it lacks the data from before a loss, so
            that its restore reopens that loss."
          type: boolean
      required:
        - phase
      additionalProperties: false
    MemberView:
      type: object
      properties:
        name:
          description: Omitted if it equals the replica's name.
          type: string
        address:
          description: The gossip address. Omitted if it equals the pod's IP.
          type: string
        nodeId:
          type: string
        role:
          type: string
          enum:
            - server
            - client
        gossip:
          type: string
          enum:
            - alive
            - leaving
            - left
            - failed
            - unknown
        raft:
          type: string
          enum:
            - leader
            - follower
            - candidate
            - none
            - unknown
        voter:
          type: boolean
        lastIndex:
          $ref: "#/components/schemas/Count"
        lastTerm:
          $ref: "#/components/schemas/Count"
        lastContactMs:
          type: number
          minimum: 0
        build:
          type: string
        seenAliveBy:
          description: Ordinals of the servers that see this member alive.
          type: array
          items:
            $ref: "#/components/schemas/Count"
        error:
          description: Why some of its fields are unknown.
          type: string
        probedAt:
          description: When it was last queried, in whole seconds.
          $ref: "#/components/schemas/Instant"
      required:
        - role
        - gossip
      additionalProperties: false
    PageView:
      type: object
      properties:
        path:
          description: "The requested path. Default: `/`."
          type: string
        status:
          type: integer
        title:
          type: string
        sha256:
          type: string
          pattern: ^[0-9a-f]{64}$
        bytes:
          $ref: "#/components/schemas/Count"
        sibling:
          description: How the page compares with those of the other replicas. Absent if
            there is nothing to compare.
          type: string
          enum:
            - same
            - different
        sameAs:
          description: Ordinals that serve the same content.
          type: array
          items:
            $ref: "#/components/schemas/Count"
        error:
          type: string
        probedAt:
          $ref: "#/components/schemas/Instant"
      additionalProperties: false
    MemberHealthView:
      description: The health of a replica's member, in an app that has a provider.
      type: object
      properties:
        id:
          description: "The member's ID, as `members` lists it: letters, digits and
            `._:[]-`."
          type: string
        role:
          description: "`electing` is a member that has no role until it finds a leader,
            and implies `hasLeader: false`. `unknown` counts as no response."
          type: string
          enum:
            - leader
            - follower
            - learner
            - electing
            - unknown
        hasLeader:
          description: Whether the member knows a leader. It is healthy only if this is
            `true`.
          type: boolean
        serving:
          description: Whether its own health check passes. It is healthy only if this is
            `true`.
          type: boolean
        stopBlocker:
          description: Why this member must not be stopped now, in full sentences. It does
            not affect the status.
          type: string
        applied:
          description: The index of the last log entry that it has applied.
          $ref: "#/components/schemas/Count"
        lag:
          description: Log entries that it is behind the leader, approximately.
          $ref: "#/components/schemas/Count"
        isBehind:
          description: Set if `lag` exceeds the provider's limit.
          type: boolean
        problems:
          description: Absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/MemberProblem"
        error:
          description: Why some of its fields are unknown.
          type: string
        probedAt:
          description: When it was last queried, in whole seconds.
          $ref: "#/components/schemas/Instant"
      additionalProperties: false
      required:
        - role
    MemberProblem:
      description: Something that a member reports about itself or its cluster.
      type: object
      properties:
        severity:
          description: '`critical` makes the status "Action required". A `warning` is only
            shown.'
          type: string
          enum:
            - warning
            - critical
        message:
          description: What is wrong and what it causes, in full sentences.
          type: string
        fix:
          description: What the operator must do, in full sentences.
          type: string
        effect:
          description: >-
            For a problem with a part of the data. It refuses no operation,
            whatever its severity.


            - `writes-fail`: that part takes no writes. The app is not healthy,
            and a   `warning` requires action after a minute.

            - `catching-up`: the member's copy is behind. The app is not
            healthy, and a   restart waits.

            - `unchecked`: its health is unknown, so the app reads "Pods ready".
            With the   role `unknown`, the provider does not apply to this
            member at all.
          type: string
          enum:
            - writes-fail
            - catching-up
            - unchecked
      required:
        - severity
        - message
      additionalProperties: false
    ReplacementView:
      type: object
      properties:
        at:
          $ref: "#/components/schemas/Instant"
        fromUid:
          type: string
        toUid:
          description: Omitted in a replica's view if it is the current pod.
          type: string
        claim:
          type: string
          enum:
            - same
            - new
            - none
            - unknown
        nodeId:
          type: string
          enum:
            - same
            - new
            - unknown
      required:
        - at
        - fromUid
        - claim
        - nodeId
      additionalProperties: true
    DetectedSetting:
      description: One setting of an app, and where it was read.
      type: object
      properties:
        name:
          description: The app's own name for the setting, for example `data-dir`.
          type: string
        value:
          description: The value as text. Keys and tokens are shown only as `set`.
          type: string
        source:
          description: Where it was read. `config` is inline configuration in the pod
            template, `ports` is the container's ports, and `server` is what the
            running servers report.
          type: string
          enum:
            - args
            - config
            - env
            - ports
            - image
            - default
            - server
            - annotation
      required:
        - name
        - value
        - source
      additionalProperties: false
    OpenLoss:
      description: A data loss that is neither restored nor accepted.
      type: object
      properties:
        at:
          description: When the newest part of it happened. A request to accept the loss
            repeats this value.
          $ref: "#/components/schemas/Instant"
        warning:
          description: "Set if another replica may have the data, so that the status does
            not report the loss: what was lost, and what to do."
          type: string
        earlierAt:
          description: "Set if an earlier loss is still open: when that happened."
          $ref: "#/components/schemas/Instant"
        question:
          description: Set while only a person knows whether the data is there.
          type: object
          properties:
            text:
              description: What changed, and the question.
              type: string
            changes:
              description: The names of the changes, which an answer repeats.
              type: array
              items:
                type: string
            mayBeCopied:
              description: Whether another replica may have the data.
              type: boolean
            "yes":
              description: The commands that answer it.
              type: string
            "no":
              type: string
          required:
            - text
            - changes
            - mayBeCopied
            - "yes"
            - "no"
          additionalProperties: false
      required:
        - at
      additionalProperties: false
    SnapshotsView:
      type: object
      properties:
        items:
          description: Newest first. Of the snapshots without a set, only the newest 100.
          type: array
          items:
            $ref: "#/components/schemas/SnapshotView"
        omitted:
          description: How many older ones are not listed. None of them belongs to a set.
          $ref: "#/components/schemas/Count"
        unavailable:
          description: What is missing for snapshots of this app.
          type: string
        newestAt:
          description: When the newest ready snapshot of this app was taken.
          type: string
        notRestored:
          description: "Set for apps that are not restored from snapshots: why, and what
            to use instead."
          type: string
        copy:
          description: The pod that `copy-snapshot` created, until its PVCs are gone.
          $ref: "#/components/schemas/SnapshotCopyView"
        retained:
          description: The newest retained sets of an earlier app of this name that are
            not imported yet.
          $ref: "#/components/schemas/RetainedSetsView"
      required:
        - items
      additionalProperties: false
    SnapshotView:
      description: One VolumeSnapshot. It is crash-consistent, and not a verified backup.
      type: object
      properties:
        name:
          type: string
        claim:
          type: string
        ordinal:
          $ref: "#/components/schemas/Count"
        state:
          type: string
          enum:
            - ready
            - pending
            - deleting
        takenAt:
          type: string
        bytes:
          type: number
        error:
          type: string
        set:
          description: Absent if another tool took it.
          type: string
        scheduledSet:
          description: The name of its set, if snapscheduler took it.
          type: string
        deletionPolicy:
          type: string
        isForeign:
          description: Set if it is from an earlier app of the same name, and not known to
            have the same owner.
          type: boolean
        isImported:
          description: Set if it was imported from a VolumeSnapshotContent.
          type: boolean
        isAfterLoss:
          description: Set if it was taken after a loss that is still open, so that its
            restore does not end that loss.
          type: boolean
        isSuperseded:
          description: Set if it has data that a later restore has replaced.
          type: boolean
        test:
          description: The result of its last restore test.
          type: string
          enum:
            - passed
            - failed
      required:
        - name
        - claim
        - ordinal
        - state
      additionalProperties: false
    SnapshotCopyView:
      description: A pod that mounts one replica's data from a snapshot, beside the
        running app.
      type: object
      properties:
        pod:
          type: string
        snapshot:
          description: The set or VolumeSnapshot that it has the data of.
          type: string
        ordinal:
          $ref: "#/components/schemas/Count"
        state:
          description: That of its PVCs. The pod starts once they are `provisioned` and
            its image is pulled.
          type: string
          enum:
            - provisioning
            - provisioned
            - deleting
        problem:
          description: What its recent events report against it, such as an image that
            cannot be pulled.
          type: string
        expiresAt:
          description: When the backend deletes it, if repairs are enabled in its namespace.
          $ref: "#/components/schemas/Instant"
        command:
          description: Opens a shell in it.
          type: string
      required:
        - pod
        - snapshot
        - ordinal
        - state
        - expiresAt
        - command
      additionalProperties: false
    AppStreamMessage:
      description: Messages of the event stream of one app. Each carries the revision
        by which to resume (`?after=`). `asOf` and `sentAt` are as in `AppView`.
      oneOf:
        - type: object
          properties:
            type:
              type: string
              const: view
            revision:
              $ref: "#/components/schemas/Count"
            view:
              $ref: "#/components/schemas/AppView"
          required:
            - type
            - revision
            - view
          additionalProperties: false
        - $ref: "#/components/schemas/Heartbeat"
        - description: The StatefulSet was deleted; the stream ends.
          type: object
          properties:
            type:
              type: string
              const: gone
            revision:
              $ref: "#/components/schemas/Count"
            reason:
              type: string
          required:
            - type
            - revision
            - reason
          additionalProperties: false
        - $ref: "#/components/schemas/StreamError"
    HistoryView:
      description: An entry of `GET /apps/{cluster}/{namespace}/{name}/history`.
      type: object
      properties:
        items:
          type: array
          items:
            type: object
            additionalProperties: true
            properties:
              at:
                $ref: "#/components/schemas/Instant"
              fromUid:
                type: string
              toUid:
                description: Omitted in a replica's view if it is the current pod.
                type: string
              claim:
                type: string
                enum:
                  - same
                  - new
                  - none
                  - unknown
              nodeId:
                type: string
                enum:
                  - same
                  - new
                  - unknown
              ordinal:
                $ref: "#/components/schemas/Count"
            required:
              - ordinal
              - at
              - fromUid
              - toUid
              - claim
              - nodeId
          maxItems: 200
      required:
        - items
      additionalProperties: false
    TimelineView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/timeline`.
      type: object
      properties:
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
        items:
          description: Newest first.
          type: array
          items:
            $ref: "#/components/schemas/TimelineEntry"
          maxItems: 200
        scheduledRuns:
          description: The newest runs of the app's schedule, newest first. For snapshots,
            `backupId` names the set, and a run is `running` until its set is
            ready. Only on the first page, and absent if there are none.
          type: array
          items:
            $ref: "#/components/schemas/BackupRun"
          maxItems: 50
        nextCursor:
          description: Pass this as `cursor=` to get older entries. Absent on the last page.
          type: string
      required:
        - asOf
        - items
      additionalProperties: false
    TimelineEntry:
      description: One thing that happened to an app.
      type: object
      properties:
        at:
          description: When it was first seen, ISO 8601.
          $ref: "#/components/schemas/Instant"
        lane:
          $ref: "#/components/schemas/TimelineLane"
        ordinal:
          description: The replica that it concerns. Absent unless it concerns exactly one.
          $ref: "#/components/schemas/Count"
        reason:
          description: >-
            Reason code in PascalCase, stable across versions. A status entry
            uses the status's reason code. Events have these:


            - Pod: `PodCreated`, `PodEnding`, `PodGone`, `PodReplaced`,
            `PodMoved`, `ContainerRestarted`

            - Member: `MemberJoined`, `MemberLeft`, `MemberFailed`,
            `BecameVoter`, `LostVote`, `StartedWithoutData`, `LeaderElected`,
            `LeaderLost`, `DataRestored`

            - PVC: `ClaimCreated`, `ClaimBound`, `ClaimLost`, `ClaimDeleted`

            - Cluster: `Scaled`, `RevisionChanged`, `SetDeleted`, `SetMadeAnew`,
            `NodeReady`, `NodeNotReady`, `NodeCordoned`, `NodeUncordoned`

            - Action: `AppCreated`, `AppChanged`, `AppDeleted`, `RepairStarted`,
            `RepairDone`, `RepairStopped`, `RepairNeedsPerson`
          type: string
        sentence:
          description: The message, in English.
          type: string
        state:
          description: "Status entries: the new state."
          $ref: "#/components/schemas/HealthState"
        was:
          description: "Status entries: the previous state, which equals `state` if only
            the reason changed. Absent in the first entry."
          $ref: "#/components/schemas/HealthState"
        initiator:
          description: "Action entries: entity reference of the user who requested it."
          type: string
        evidence:
          description: Where it was read.
          type: array
          items:
            $ref: "#/components/schemas/Evidence"
      required:
        - at
        - lane
        - reason
        - sentence
        - evidence
      additionalProperties: false
    TimelineLane:
      description: |-
        The subject of a timeline entry.

        - `verdict`: the status of the app.
        - `identity`: the pod of one replica.
        - `member`: a Consul server, the leader or the voters.
        - `claim`: a PVC.
        - `cluster`: the StatefulSet, and the nodes that its pods run on.
        - `action`: something that a user did through this plugin.
      type: string
      enum:
        - verdict
        - identity
        - member
        - claim
        - cluster
        - action
    BackupRun:
      description: One attempt to take a backup.
      type: object
      properties:
        id:
          type: string
          format: uuid
        trigger:
          $ref: "#/components/schemas/BackupTrigger"
        state:
          type: string
          enum:
            - running
            - succeeded
            - failed
        startedAt:
          $ref: "#/components/schemas/Instant"
        finishedAt:
          $ref: "#/components/schemas/Instant"
        backupId:
          description: Set once it has succeeded.
          type: string
        bytes:
          $ref: "#/components/schemas/Count"
        error:
          description: The problem, its cause and the fix.
          type: string
      required:
        - id
        - trigger
        - state
        - startedAt
      additionalProperties: false
    BackupTrigger:
      description: >-
        Why a backup was taken.


        - `quorum-lost`: from a surviving server, without a leader. It can lack
        the last writes.

        - `safety`: just before a restore or an upgrade, as the way back.

        - `upload`: a file from `consul snapshot save` that a user uploaded.
      type: string
      enum:
        - manual
        - schedule
        - after-repair
        - quorum-lost
        - safety
        - upload
    TrendsView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/trends`.
      type: object
      properties:
        range:
          $ref: "#/components/schemas/TrendRange"
        from:
          description: The start of the range, rounded down to a whole step.
          type: string
          format: date-time
        asOf:
          description: "The end of the range: when the response was built."
          $ref: "#/components/schemas/Instant"
        stepMs:
          description: The time between two values of a series.
          $ref: "#/components/schemas/Count"
        lanes:
          description: The app's lane, then one lane for each replica that was observed in
            the range.
          type: array
          items:
            $ref: "#/components/schemas/StateLane"
        events:
          description: Oldest first. Each step has at most one backup and one failed backup.
          type: array
          items:
            $ref: "#/components/schemas/TrendEvent"
        replicationLag:
          description: Raft log entries that each server is behind the leader.
          $ref: "#/components/schemas/TrendMetric"
        writeRate:
          description: Raft log entries committed per second.
          $ref: "#/components/schemas/TrendMetric"
        volumeUsage:
          description: Bytes used on each volume.
          $ref: "#/components/schemas/TrendMetric"
        backupSize:
          description: Bytes of the successful backups.
          $ref: "#/components/schemas/TrendMetric"
      required:
        - range
        - from
        - asOf
        - stepMs
        - lanes
        - events
        - replicationLag
        - writeRate
        - volumeUsage
        - backupSize
      additionalProperties: false
    TrendRange:
      description: The time ranges of the history and the trend charts.
      type: string
      enum:
        - 1h
        - 24h
        - 7d
    StateLane:
      description: The states of an app or a replica over time.
      type: object
      properties:
        ordinal:
          description: Absent in the lane of the app itself.
          $ref: "#/components/schemas/Count"
        spans:
          description: Oldest first. Time that no span covers was not observed.
          type: array
          items:
            $ref: "#/components/schemas/StateSpan"
          maxItems: 200
      required:
        - spans
      additionalProperties: false
    StateSpan:
      description: A period in which an app or a replica was observed in one state.
      type: object
      properties:
        from:
          type: string
          format: date-time
        to:
          type: string
          format: date-time
        state:
          $ref: "#/components/schemas/HealthState"
        isLeader:
          description: Set if the replica was the Raft leader.
          type: boolean
      required:
        - from
        - to
        - state
      additionalProperties: false
    TrendEvent:
      description: A pod replacement, the start or end of a repair, or a backup.
      type: object
      properties:
        at:
          $ref: "#/components/schemas/Instant"
        type:
          type: string
          enum:
            - replacement
            - repair
            - backup
            - backup-failed
        ordinal:
          description: The replica whose pod was replaced.
          $ref: "#/components/schemas/Count"
        message:
          description: The timeline's message for a replacement or a repair.
          type: string
      required:
        - at
        - type
      additionalProperties: false
    TrendMetric:
      description: The lines of one chart.
      type: object
      properties:
        series:
          description: The five series with the highest peaks, sorted by name.
          type: array
          items:
            $ref: "#/components/schemas/TrendSeries"
          maxItems: 5
        total:
          description: The number of series that have samples in the range, including
            those not returned.
          $ref: "#/components/schemas/Count"
      required:
        - series
        - total
      additionalProperties: false
    TrendSeries:
      description: One line of a chart.
      type: object
      properties:
        name:
          description: The name of the pod, the volume or the app.
          type: string
        values:
          description: The highest sample in each step, starting at `from`. `null` if
            there is no sample.
          type: array
          items:
            type:
              - number
              - "null"
      required:
        - name
        - values
      additionalProperties: false
    AdviceView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/advice`.
      type: object
      properties:
        items:
          description: Highest severity first.
          type: array
          items:
            $ref: "#/components/schemas/AdviceItem"
        notChecked:
          description: Skipped checks, each with its reason. A skipped check has not passed.
          type: array
          items:
            type: object
            properties:
              reason:
                $ref: "#/components/schemas/AdviceReason"
              why:
                type: string
            required:
              - reason
              - why
            additionalProperties: false
        source:
          description: Absent if no marker of a managing tool was found.
          $ref: "#/components/schemas/AdviceSource"
        annotationError:
          description: Names the unknown codes in
            `stateful-apps.io/dismissed-recommendations`.
          type: string
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
      required:
        - asOf
        - items
        - notChecked
      additionalProperties: false
    AdviceItem:
      description: "A recommendation: one risk in an app's setup, and its fix."
      type: object
      properties:
        reason:
          $ref: "#/components/schemas/AdviceReason"
        severity:
          $ref: "#/components/schemas/AdviceSeverity"
        sentence:
          description: What was found.
          type: string
        risk:
          description: What can go wrong.
          type: string
        remedy:
          description: The fix, and its effect on the running app.
          type: string
        evidence:
          type: array
          items:
            $ref: "#/components/schemas/Evidence"
        where:
          description: "Where to make the change: in the object, or in the source that
            manages it."
          type: string
        patch:
          description: Absent if the exact change cannot be determined; `remedy` then
            describes what to look for.
          $ref: "#/components/schemas/AdvicePatch"
        commands:
          description: Shell commands that apply the fix. Run each only if the previous
            command succeeded. They expect the patch's YAML in `advice.yaml`.
          type: array
          items:
            type: string
        requests:
          description: The operations that apply the fix, best first.
          type: array
          items:
            $ref: "#/components/schemas/RepairRequest"
        isDismissed:
          description: Set if `stateful-apps.io/dismissed-recommendations` names its code.
          type: boolean
      required:
        - reason
        - severity
        - sentence
        - risk
        - remedy
        - evidence
        - where
      additionalProperties: false
    AdviceSeverity:
      description: How much is at risk if a recommendation is not applied.
      type: string
      enum:
        - high
        - medium
        - low
    AdvicePatch:
      description: A change that an operator can apply with kubectl.
      type: object
      properties:
        type:
          description: >-
            - `strategic` and `json`: the value for `kubectl patch --type`.

            - `create`: a new object, or a `List` of that object and its
            dependencies.
          type: string
          enum:
            - strategic
            - json
            - create
        object:
          description: The object that is patched or created.
          $ref: "#/components/schemas/ObjectRef"
        yaml:
          type: string
        remakes:
          description: Whether Kubernetes rejects the change for the existing object,
            which must then be recreated.
          type: boolean
      required:
        - type
        - object
        - yaml
        - remakes
      additionalProperties: false
    ObjectRef:
      type: object
      properties:
        apiVersion:
          type: string
        kind:
          type: string
        namespace:
          type: string
        name:
          type: string
      required:
        - apiVersion
        - kind
        - name
      additionalProperties: false
    AdviceSource:
      description: The tool that manages the app's objects. Changes belong in its source.
      type: object
      properties:
        tool:
          description: "`Operator` is any controller that sets a controlling
            `ownerReference`."
          type: string
          enum:
            - Argo CD
            - Flux
            - Helm
            - Operator
        name:
          description: Its Application, Kustomization, HelmRelease or release, or the
            owner as `Kind/name`.
          type: string
        isInferred:
          description: Set if the only marker is a label that other tools can set too, or
            a field manager, which names no Application.
          type: boolean
      required:
        - tool
        - name
      additionalProperties: false
    ServerViewsView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/server-views`.
      type: object
      properties:
        servers:
          description: Sorted by ordinal. Empty if the app is not Consul.
          type: array
          items:
            $ref: "#/components/schemas/ServerAnswers"
          maxItems: 50
        members:
          description: Names of all servers that any of them knows, and of the client
            agents that they see differently.
          type: array
          items:
            type: string
          maxItems: 50
        otherClients:
          description: The number of client agents on which all servers agree.
          $ref: "#/components/schemas/Count"
        comparedWith:
          description: The server whose Raft state is the baseline. Absent if fewer than
            two servers responded.
          type: object
          properties:
            name:
              type: string
            leads:
              type: boolean
          required:
            - name
            - leads
          additionalProperties: false
        differences:
          type: array
          items:
            $ref: "#/components/schemas/ServerDifference"
        notTold:
          description: The servers with missing responses, and the reason.
          type: array
          items:
            type: object
            properties:
              servers:
                type: array
                items:
                  type: string
              why:
                type: string
            required:
              - servers
              - why
            additionalProperties: false
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
      required:
        - asOf
        - differences
        - members
        - notTold
        - otherClients
        - servers
      additionalProperties: false
    ServerAnswers:
      description: What one Consul server reports from its local state. Unreported
        fields are absent, and `ServerViews.notTold` has the reason.
      type: object
      properties:
        ordinal:
          $ref: "#/components/schemas/Count"
        name:
          description: Name of its pod.
          type: string
        at:
          description: When it responded, in whole seconds. Absent without a usable
            response.
          $ref: "#/components/schemas/Instant"
        members:
          description: One entry for each of `ServerViews.members`.
          type: array
          items:
            $ref: "#/components/schemas/GossipSight"
        state:
          type: string
          enum:
            - leader
            - follower
            - candidate
            - shutdown
            - unknown
        leader:
          description: Name of the leader that it reports; `''` for none.
          type: string
        term:
          $ref: "#/components/schemas/Count"
        lastIndex:
          description: Index and term of the last entry of its log.
          $ref: "#/components/schemas/Count"
        lastTerm:
          $ref: "#/components/schemas/Count"
        peers:
          description: Its Raft configuration.
          type: array
          items:
            $ref: "#/components/schemas/RaftPeerView"
      required:
        - ordinal
        - name
      additionalProperties: false
    GossipSight:
      description: The state of one gossip member, as one server reports it.
      type: object
      properties:
        name:
          type: string
        status:
          description: "`absent`: the server does not know it."
          type: string
          enum:
            - alive
            - leaving
            - left
            - failed
            - unknown
            - absent
        address:
          description: The address that the server reports, if the member's pod now has
            another address. The status then refers to an earlier pod.
          type: string
      required:
        - name
        - status
      additionalProperties: false
    RaftPeerView:
      description: A server in a Raft configuration.
      type: object
      properties:
        name:
          description: The node name, or the address if no server knows the name.
          type: string
        voter:
          description: Absent if the server reports only addresses.
          type: boolean
      required:
        - name
      additionalProperties: false
    ServerDifference:
      type: object
      properties:
        reason:
          $ref: "#/components/schemas/ServerDifferenceReason"
        servers:
          description: Ordinals of the servers that differ.
          type: array
          items:
            $ref: "#/components/schemas/Count"
        fields:
          description: The fields that differ.
          type: array
          items:
            $ref: "#/components/schemas/ServerViewField"
        member:
          description: The member that the servers disagree about, for a gossip difference.
          type: string
        sentence:
          description: What differs.
          type: string
        explanation:
          description: What the difference means, and when it is normal.
          type: string
      required:
        - reason
        - servers
        - fields
        - sentence
        - explanation
      additionalProperties: false
    ServerDifferenceReason:
      description: |-
        The ways in which servers can disagree, most severe first.

        - `LeaderUnheard`: a server with data knows no leader, but others do.
        - `VoterUnseen`: no server sees a voter alive.
        - `LogBehind`: a log is more than 250 entries behind.
        - `KnownElsewhere`: a server is known at its earlier pod's address.
        - `SeenDifferently`: only some servers see a member alive.
      type: string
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
    ServerViewField:
      description: A field in which the responses of servers are compared.
      type: string
      enum:
        - members
        - state
        - leader
        - term
        - log
        - peers
    RepairPlanView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/repair-plan`.
      type: object
      properties:
        guards:
          description: The applicable prechecks, in order.
          type: array
          items:
            $ref: "#/components/schemas/GuardResult"
        refusedBy:
          description: "The first precheck that did not pass. The plan then has no steps,
            unless it is a quorum repair that admission refuses: that keeps
            steps to run manually."
          $ref: "#/components/schemas/RepairGuard"
        notChecked:
          description: What the prechecks could not verify, one sentence each. It does not
            refuse the plan.
          type: array
          items:
            type: string
        risks:
          description: What the approver accepts with `acceptsRisks`. Absent if there are
            none.
          type: array
          items:
            $ref: "#/components/schemas/RepairRisk"
        notes:
          description: Expected effects that need no consent, such as downtime and cleared
            scratch space.
          type: array
          items:
            type: string
        followUp:
          description: What to do afterwards in the tool that deploys the app, in order.
            The result repeats it.
          type: array
          items:
            type: string
        wait:
          description: Set if the plan is refused only because time is missing.
          $ref: "#/components/schemas/RepairWait"
        strategy:
          $ref: "#/components/schemas/RepairStrategy"
        why:
          description: Why this strategy or operation applies.
          type: string
        survivors:
          description: The most up-to-date server first.
          type: array
          items:
            $ref: "#/components/schemas/SurvivorView"
        loss:
          $ref: "#/components/schemas/LossStatement"
        steps:
          type: array
          items:
            $ref: "#/components/schemas/RepairStep"
        untouched:
          description: What the repair does not change.
          type: array
          items:
            type: string
        revision:
          description: "`status.updateRevision` of the StatefulSet. Another revision
            invalidates the plan."
          type: string
        nextOrdinal:
          description: "If the plan adds replicas: the ordinal of the first."
          $ref: "#/components/schemas/Count"
        snapshotName:
          description: "For `snapshot-volumes`: the name of the new set."
          type: string
        finishes:
          description: "For `finish`: the stopped run whose steps it continues."
          type: object
          properties:
            id:
              type: string
            request:
              $ref: "#/components/schemas/RepairRequest"
          required:
            - id
            - request
          additionalProperties: false
        leftOut:
          description: Raft IDs of the excluded servers. The repair stops if one returns.
          type: array
          items:
            type: string
        changes:
          description: "For `update` and `roll-back`: the objects that change, with their
            diffs."
          type: array
          items:
            $ref: "#/components/schemas/ObjectChange"
        settings:
          description: "For `update` without any settings: the current ones."
          type: object
        backup:
          description: The backup that a restore uses.
          $ref: "#/components/schemas/PlannedBackup"
        madeAt:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          description: When the plan expires, because its names, addresses and IDs may
            have changed.
          $ref: "#/components/schemas/Instant"
        id:
          description: A hash of the actions, their targets and the accepted loss. It does
            not depend on wording.
          type: string
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
        missingAccess:
          description: The permissions that the caller or the repair ServiceAccount lacks,
            and how to grant them. An approval is refused; the commands still
            apply.
          type: string
        cannotConfirm:
          description: Why the caller cannot confirm the `hosts` of a precheck, and whom
            to ask.
          type: string
      required:
        - asOf
        - expiresAt
        - guards
        - id
        - madeAt
        - steps
        - survivors
        - untouched
      additionalProperties: false
    GuardResult:
      description: The result of one precheck.
      type: object
      properties:
        guard:
          $ref: "#/components/schemas/RepairGuard"
        outcome:
          type: string
          enum:
            - pass
            - fail
            - unknown
        sentence:
          description: What was found and, unless it passed, how to fix it.
          type: string
        evidence:
          type: array
          items:
            $ref: "#/components/schemas/Evidence"
        command:
          description: A shell command that checks or resolves it.
          type: string
        passesAt:
          description: When it is expected to pass, ISO 8601. Set if only time is missing.
          $ref: "#/components/schemas/Instant"
        isUnchanged:
          description: Set if it fails only because the app is already as requested.
          type: boolean
        next:
          description: Operations that resolve a failed precheck, or that apply instead.
          type: array
          items:
            $ref: "#/components/schemas/RepairRequest"
        hosts:
          description: The hosts that must be confirmed off, by an administrator or with
            `command`.
          type: array
          items:
            $ref: "#/components/schemas/UnconfirmedHost"
      required:
        - guard
        - outcome
        - sentence
        - evidence
      additionalProperties: false
    RepairGuard:
      type: string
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
        - DataKept
        - OthersHaveData
        - PrimaryKept
        - QuorumKept
        - DisruptionAllowed
        - CanStart
        - VersionStep
        - BackupCompatible
        - CanRestore
        - EnoughMemory
        - FederationKept
        - Admitted
    UnconfirmedHost:
      description: A host that may still run a pod, until someone confirms that it is off.
      type: object
      properties:
        id:
          description: "`node@outage`, which names the host in this outage only."
          type: string
        node:
          description: The name of its Node.
          type: string
        providerId:
          description: The Node's `spec.providerID` when it was last seen, which names the
            cloud's instance.
          type: string
      required:
        - id
        - node
      additionalProperties: false
    RepairRisk:
      description: Harm that the prechecks can neither confirm nor rule out.
      type: object
      properties:
        code:
          $ref: "#/components/schemas/RepairRiskCode"
        sentence:
          type: string
        isRequired:
          description: Set if an approval must list the code in `acceptsRisks`. Any other
            risk is advice.
          type: boolean
        rejections:
          description: "For `WriteMayBeRejected`: the API server's messages, without
            object names. Accepting the risk covers only these."
          type: array
          items:
            type: string
      required:
        - code
        - sentence
      additionalProperties: false
    RepairRiskCode:
      description: The code of a risk, stable across versions.
      type: string
      enum:
        - EmptyDirCleared
        - ContainerDataLost
        - HostPathDataLeft
        - MajorityRemoved
        - EmptyReplica
        - EmptyStart
        - UnpacedRollout
        - PendingRevision
        - FieldManaged
        - Autoscaled
        - GossipKeyUnverified
        - LowMemory
        - ConsulDowngrade
        - CopyFailedTest
        - PartialRestore
        - RestoredFilesChanged
        - DisruptionBudgetExceeded
        - OrderedStart
        - AttributesClassDiffers
        - BrokenReplication
        - MemoryDataLost
        - SurvivorStopped
        - ManualFailover
        - ShardRemoved
        - SharedClaim
        - LicenseUnverified
        - WriteMayBeRejected
        - MemoryReduced
        - EditOverwritten
        - NoNodeFits
        - NodeBeingRemoved
        - HostDataGivenUp
        - VoterNotRemoved
        - ReplicasMayDiffer
        - ClaimManaged
        - OperatorBypassed
        - DataUnavailable
    RepairWait:
      description: What a refused plan is expected to become once its prechecks have
        had the time that they need. It cannot be approved, and the final plan
        can differ.
      type: object
      properties:
        until:
          description: When the last precheck is expected to pass, ISO 8601.
          type: string
          format: date-time
        sentence:
          description: The reason for the wait.
          type: string
        strategy:
          $ref: "#/components/schemas/RepairStrategy"
        loss:
          type: object
          required:
            - sentence
            - atLeast
        steps:
          description: They have no commands, which are not safe to run during the wait.
          type: array
          items:
            type: object
            properties:
              sentence:
                description: What the step does.
                type: string
              isPointOfNoReturn:
                description: The repair cannot be cancelled or rolled back once this step
                  starts.
                type: boolean
            required:
              - sentence
            additionalProperties: false
      required:
        - until
        - sentence
        - steps
      additionalProperties: false
    RepairStrategy:
      description: >-
        How a lost quorum is recovered.


        - `restart-in-place`: the data is on a volume that survives a container
        restart. The surviving servers are recovered with `peers.json`.

        - `save-and-rebuild`: the data is in the container. It is saved first,
        and restored into a new cluster.
      type: string
      enum:
        - restart-in-place
        - save-and-rebuild
    SurvivorView:
      description: A surviving server whose data is kept.
      type: object
      properties:
        name:
          type: string
        nodeId:
          type: string
        lastTerm:
          $ref: "#/components/schemas/Count"
        lastIndex:
          $ref: "#/components/schemas/Count"
        isLogHidden:
          description: Set if the server cannot check tokens, which hides its log.
            `nodeId` is then the recorded one, and `lastTerm` and `lastIndex`
            are 0.
          type: boolean
      required:
        - name
        - nodeId
        - lastTerm
        - lastIndex
      additionalProperties: false
    LossStatement:
      description: The data that a repair loses.
      type: object
      properties:
        sentence:
          type: string
        atLeast:
          description: A lower bound on the observed Raft entries that no surviving server
            has.
          $ref: "#/components/schemas/Count"
        replicas:
          description: "Maintenance operations: the replicas that the loss concerns, by
            pod name."
          type: array
          items:
            type: string
        hasOtherCopy:
          description: "Maintenance operations: whether other servers have a copy of the
            lost data."
          type: boolean
        isPagesOnly:
          description: Set if only a web server's pages, or edits to them, are lost.
          type: boolean
        highest:
          description: The most up-to-date log ever observed.
          $ref: "#/components/schemas/RaftMark"
        isSurvivorStale:
          description: "Set if a later leader wrote entries that no surviving server has:
            a later term was observed than that of the best survivor's last
            entry. Also set if the survivor's log is hidden. The approver
            accepts that separately."
          type: boolean
        openServices:
          description: Names of the Services that cannot be blocked during a rebuild, so
            writes through them are lost. Empty if no Service is known. Absent
            if client traffic is blocked, or need not be.
          type: array
          items:
            type: string
        isForeignBackup:
          description: Set if a restore uses a backup of another app or owner. The
            approver confirms that separately.
          type: boolean
      required:
        - sentence
        - atLeast
      additionalProperties: false
    RepairStep:
      description: One step of a repair.
      type: object
      properties:
        sentence:
          description: What the step does.
          type: string
        commands:
          description: Shell commands that perform the step, ready to run.
          type: array
          items:
            type: string
        expects:
          description: The expected result, to confirm before the next step.
          type: string
        isPointOfNoReturn:
          description: The repair cannot be cancelled or rolled back once this step starts.
          type: boolean
        action:
          description: The step as the plugin executes it. Absent if it must be run
            manually.
          $ref: "#/components/schemas/RepairAction"
      required:
        - sentence
        - commands
        - expects
      additionalProperties: false
    ObjectChange:
      description: What happened, or in a dry run would happen, to one object.
      type: object
      properties:
        object:
          $ref: "#/components/schemas/ObjectRef"
        change:
          type: string
          enum:
            - created
            - changed
            - unchanged
            - deleted
            - kept
        diff:
          description: "A YAML diff: each line begins with `+`, `-` or a space. It never
            contains the values of Secrets."
          type: array
          items:
            type: string
      required:
        - object
        - change
        - diff
      additionalProperties: false
    RepairsView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/repairs`.
      type: object
      properties:
        repairs:
          description: Newest first.
          type: array
          items:
            $ref: "#/components/schemas/RepairRun"
        nextCursor:
          description: Pass this as `cursor=` to get older repairs. Absent on the last page.
          type: string
        "off":
          description: Why the caller cannot start a repair, and how to fix that. Absent
            if the caller can.
          type: string
        isOffForAll:
          description: Whether repairs of this app are disabled for everyone. Absent
            without `off`.
          type: boolean
      required:
        - repairs
      additionalProperties: false
    RepairRun:
      description: An approved repair, as stored in the journal.
      type: object
      properties:
        id:
          type: string
          format: uuid
        ref:
          $ref: "#/components/schemas/AppRef"
        setUid:
          description: UID of the StatefulSet.
          type: string
        request:
          $ref: "#/components/schemas/RepairRequest"
        plan:
          description: The plan as it was approved.
          $ref: "#/components/schemas/RepairPlan"
        state:
          $ref: "#/components/schemas/RepairState"
        why:
          description: How the repair ended, or what it is waiting for.
          type: string
        notes:
          description: The plan's `notes` as codes. Can be absent if all are plain text.
          type: array
          items:
            $ref: "#/components/schemas/RunStatement"
        losses:
          description: "The losses that have a code: those that a restore accepts, and
            those that `why` reports."
          type: array
          items:
            $ref: "#/components/schemas/RunStatement"
        steps:
          description: One for each step of the plan.
          type: array
          items:
            $ref: "#/components/schemas/RepairStepRun"
        approvedBy:
          description: Entity ref of the user who approved it.
          type: string
        reason:
          type: string
        approvedAt:
          $ref: "#/components/schemas/Instant"
        endedAt:
          $ref: "#/components/schemas/Instant"
        isCancelled:
          description: Whether cancellation was requested. It takes effect before the next
            step.
          type: boolean
        isTaskCancelled:
          description: Set if its scaffolder task was cancelled. The scaffolder does not
            report by whom.
          type: boolean
        safetyBackup:
          description: ID of the backup that a restore took first. To undo the restore,
            repeat its request with this backup.
          type: string
        isSafetyBackupFailed:
          description: Set if a restore stopped because its safety backup failed.
          type: boolean
        isBackupRefused:
          description: Set if a restore stopped because the backup failed verification or
            Consul refused it.
          type: boolean
        changes:
          description: What a restore changes, as compared just before its first write.
          $ref: "#/components/schemas/RestoreChanges"
        next:
          description: "For an app's latest run, if it ended early: the operations that
            finish it, roll it back or try it again."
          type: array
          items:
            $ref: "#/components/schemas/RepairRequest"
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
      additionalProperties: false
    RepairPlan:
      description: The prechecks and steps of a repair. Creating a plan changes nothing.
      type: object
      properties:
        guards:
          description: The applicable prechecks, in order.
          type: array
          items:
            $ref: "#/components/schemas/GuardResult"
        refusedBy:
          description: "The first precheck that did not pass. The plan then has no steps,
            unless it is a quorum repair that admission refuses: that keeps
            steps to run manually."
          $ref: "#/components/schemas/RepairGuard"
        notChecked:
          description: What the prechecks could not verify, one sentence each. It does not
            refuse the plan.
          type: array
          items:
            type: string
        risks:
          description: What the approver accepts with `acceptsRisks`. Absent if there are
            none.
          type: array
          items:
            $ref: "#/components/schemas/RepairRisk"
        notes:
          description: Expected effects that need no consent, such as downtime and cleared
            scratch space.
          type: array
          items:
            type: string
        followUp:
          description: What to do afterwards in the tool that deploys the app, in order.
            The result repeats it.
          type: array
          items:
            type: string
        wait:
          description: Set if the plan is refused only because time is missing.
          $ref: "#/components/schemas/RepairWait"
        strategy:
          $ref: "#/components/schemas/RepairStrategy"
        why:
          description: Why this strategy or operation applies.
          type: string
        survivors:
          description: The most up-to-date server first.
          type: array
          items:
            $ref: "#/components/schemas/SurvivorView"
        loss:
          $ref: "#/components/schemas/LossStatement"
        steps:
          type: array
          items:
            $ref: "#/components/schemas/RepairStep"
        untouched:
          description: What the repair does not change.
          type: array
          items:
            type: string
        revision:
          description: "`status.updateRevision` of the StatefulSet. Another revision
            invalidates the plan."
          type: string
        nextOrdinal:
          description: "If the plan adds replicas: the ordinal of the first."
          $ref: "#/components/schemas/Count"
        snapshotName:
          description: "For `snapshot-volumes`: the name of the new set."
          type: string
        finishes:
          description: "For `finish`: the stopped run whose steps it continues."
          type: object
          properties:
            id:
              type: string
            request:
              $ref: "#/components/schemas/RepairRequest"
          required:
            - id
            - request
          additionalProperties: false
        leftOut:
          description: Raft IDs of the excluded servers. The repair stops if one returns.
          type: array
          items:
            type: string
        changes:
          description: "For `update` and `roll-back`: the objects that change, with their
            diffs."
          type: array
          items:
            $ref: "#/components/schemas/ObjectChange"
        settings:
          description: "For `update` without any settings: the current ones."
          type: object
        backup:
          description: The backup that a restore uses.
          $ref: "#/components/schemas/PlannedBackup"
        madeAt:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          description: When the plan expires, because its names, addresses and IDs may
            have changed.
          $ref: "#/components/schemas/Instant"
      required:
        - guards
        - survivors
        - steps
        - untouched
        - madeAt
        - expiresAt
      additionalProperties: false
    RepairState:
      description: >-
        The state of a repair.


        - `running`: a backend is executing it, or will resume it shortly.

        - `done`: the plan is complete. `why` lists anything that was not
        verified, with the commands to verify it.

        - `stopped`: it failed or was cancelled early. A quorum repair is rolled
        back; for a maintenance operation, `why` lists the changes that remain.

        - `needs-person`: an operator must continue; `why` names the step.
      type: string
      enum:
        - running
        - done
        - stopped
        - needs-person
    RunStatement:
      description: A note or a loss, which the plugin words when it shows a run. Any
        release can add codes.
      type: object
      properties:
        code:
          type: string
        values:
          description: Never the name of a key, a token or a service.
          type: object
          additionalProperties:
            type: string
      required:
        - code
      additionalProperties: false
    RepairStepRun:
      description: The progress of one step.
      type: object
      properties:
        startedAt:
          description: When the intent was journaled, before anything was changed. ISO 8601.
          $ref: "#/components/schemas/Instant"
        endedAt:
          $ref: "#/components/schemas/Instant"
        outcome:
          description: "`unfinished`: the repair continues, and the last note describes
            what an operator must finish."
          type: string
          enum:
            - done
            - failed
            - unfinished
        notes:
          description: Oldest first.
          type: array
          items:
            $ref: "#/components/schemas/RepairNote"
      required:
        - notes
      additionalProperties: false
    RepairNote:
      description: An observation or action recorded during a step.
      type: object
      properties:
        at:
          $ref: "#/components/schemas/Instant"
        text:
          description: For display only; the wording may change.
          type: string
        countsOnly:
          description: "`text` without its names of keys, tokens and services, for a place
            that other users can read. Omitted if it has none."
          type: string
        output:
          description: What a container printed. Only callers who may read the app's logs
            get it.
          type: string
        code:
          description: >-
            Set on notes that later decisions depend on.


            - `peers-staged`: every surviving server has the same `peers.json`.

            - `peers-unstaged`: no server read its `peers.json`, and removal has
            begun.

            - `restore-verified`: every server has the restored data.

            - `interrupted`: the backend crashed or lost its lock during the
            step.

            - `safety-backup-taken`, `safety-backup-failed`: the result of the
            backup before a restore.

            - `restore-compared`: the backup was compared with the cluster just
            before the restore.

            - `keys-held`: a restore of selected keys left locked keys alone.

            - `keys-unchanged`: a restore of selected keys wrote and deleted no
            key.

            - `clients-unknown`: after a restore into new servers, client agents
            may lack a server.

            - `token-rejected`: Consul no longer accepts the `repairToken` after
            a restore.

            - `restore-sent`: a backup is about to be sent to Consul.

            - `restore-abandoned`: the restore did not take effect and is not
            retried.

            - `backup-refused`: the backup failed verification, or Consul
            refused it.

            - `retrying`: an attempt did not finish the step, and is repeated.

            - `obstacle`: while this is its last note, the step cannot continue
            without an operator.

            - `obstacle-gone`: that obstacle is no longer reported.

            - `pods-lost`: pods were deleted while their StatefulSet was
            recreated.
          type: string
        isLoss:
          description: Set if the note describes data that the step loses.
          type: boolean
        version:
          description: The Consul version that the image of an upgrade reported.
          type: string
        backup:
          description: The ID of the backup that the step took.
          type: string
        index:
          description: "With `restore-sent`: the highest Raft index that the cluster was
            known to have committed."
          type: integer
        emptiedId:
          description: "Only in stored runs, with `restore-sent`: the ID of the emptied
            cluster, if the app had lost its data."
          type: string
        incoming:
          description: The volume that `restore-volumes` gives a PVC, and its reclaim
            policy before the restore.
          type: object
          properties:
            claim:
              type: string
            volume:
              type: string
            policy:
              type: string
          required:
            - claim
            - volume
            - policy
          additionalProperties: false
      required:
        - at
        - text
      additionalProperties: false
    RestoreChanges:
      description: What a restore changes in Consul's state.
      type: object
      properties:
        warnings:
          description: The most dangerous first.
          type: array
          items:
            $ref: "#/components/schemas/RestoreWarning"
        keys:
          description: Without the locked keys that a restore of selected keys leaves alone.
          $ref: "#/components/schemas/ChangeTotals"
        records:
          description: The types besides keys that differ. Empty for a restore of selected
            keys.
          type: array
          items:
            $ref: "#/components/schemas/RecordChanges"
        areNamesHidden:
          description: Set if the caller may neither restore nor download the backup, and
            so gets only counts.
          type: boolean
      required:
        - warnings
        - keys
        - records
      additionalProperties: false
    RestoreWarning:
      description: >-
        A consequence of a restore that needs attention.


        - `vault`: Vault stores its data in the keys that are restored.

        - `access-returns`: deleted or changed tokens, policies, roles, auth
        methods or binding rules come back.

        - `access-ends`: such records are deleted.

        - `services-vanish`: service instances leave the catalog.

        - `locks-change`: keys get another lock holder, or none.

        - `auth-methods`: components that log in only at startup need a restart.

        - `ca-changes`: the service mesh CA is replaced, so agents may need a
        restart.

        - `held-keys`: a restore of selected keys leaves these locked keys
        alone.

        - `prefix-siblings`: the prefix also matches keys outside the folder of
        that name.
      type: object
      properties:
        code:
          type: string
          enum:
            - vault
            - access-returns
            - access-ends
            - services-vanish
            - locks-change
            - auth-methods
            - ca-changes
            - held-keys
            - prefix-siblings
        message:
          description: The consequence and what to do. It names no record.
          type: string
        count:
          description: The number of records concerned.
          $ref: "#/components/schemas/Count"
        names:
          description: The first of these records. Absent if the caller may not see names.
          type: array
          items:
            type: string
          maxItems: 100
        isDataDeleted:
          description: "With `vault`: set if the backup lacks Vault's data."
          type: boolean
      required:
        - code
        - message
        - count
      additionalProperties: false
    ChangeTotals:
      type: object
      properties:
        added:
          $ref: "#/components/schemas/Count"
        changed:
          $ref: "#/components/schemas/Count"
        removed:
          $ref: "#/components/schemas/Count"
      required:
        - added
        - changed
        - removed
      additionalProperties: false
    RecordChanges:
      description: What a restore does to the records of one type.
      type: object
      properties:
        type:
          description: As in `SnapshotCounts`, such as `tokens` or `services`.
          type: string
          example: tokens
        title:
          description: The type's name for display.
          type: string
        totals:
          $ref: "#/components/schemas/ChangeTotals"
        items:
          description: The first records of each kind of change that have a name. Never
            holds a secret. Absent if the caller may not see names.
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              change:
                type: string
                enum:
                  - added
                  - changed
                  - removed
            required:
              - name
              - change
            additionalProperties: false
      required:
        - type
        - title
        - totals
      additionalProperties: false
    RepairApproval:
      description: Body of `POST /apps/{cluster}/{namespace}/{name}/repairs`.
      type: object
      properties:
        id:
          description: ID of the new repair. Generated if omitted. Repeating an approval
            with the same ID returns the same repair.
          type: string
          format: uuid
        request:
          $ref: "#/components/schemas/RepairRequest"
        planId:
          description: ID of the reviewed plan. No other plan is run. The approval is
            refused if the plan has changed.
          type: string
        expiresAt:
          description: Expiry of the reviewed plan; request the plan again after this
            time. A value beyond a plan's maximum lifetime is refused.
          $ref: "#/components/schemas/Instant"
        name:
          description: Name of the StatefulSet, typed by the approver.
          type: string
          maxLength: 253
        acceptsLoss:
          description: Must be true if the plan has a `loss`, or a risk with `isLoss`.
          type: boolean
        acceptsStaleSurvivor:
          description: Accepts that a later leader wrote entries that no surviving server
            has, or that the survivor's log is hidden. Required if the plan has
            loss.isSurvivorStale.
          type: boolean
        acceptsForeignBackup:
          description: Confirms a backup of another app or owner. Required if the plan has
            loss.isForeignBackup.
          type: boolean
        acceptsRisks:
          description: The codes of the accepted risks, including all with isRequired.
            Absent means none.
          type: array
          items:
            type: string
            maxLength: 64
          maxItems: 32
        reason:
          type: string
          minLength: 1
          maxLength: 500
      required:
        - request
        - planId
        - expiresAt
        - name
        - reason
      additionalProperties: false
    RepairBackupsView:
      description: Response of `GET
        /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups`.
      type: object
      properties:
        backups:
          description: Sorted by name. Kept for a week, or for as long as the repair needs
            an operator.
          type: array
          items:
            $ref: "#/components/schemas/RepairBackup"
        "off":
          description: Why the caller cannot download them, and how to fix that. Absent if
            the caller can.
          type: string
      required:
        - backups
      additionalProperties: false
    RepairBackup:
      description: A file that a repair saved before it changed anything.
      type: object
      properties:
        name:
          type: string
          maxLength: 300
        bytes:
          $ref: "#/components/schemas/Count"
        sha256:
          description: Hexadecimal.
          type: string
          pattern: ^[0-9a-f]{64}$
      required:
        - name
        - bytes
        - sha256
      additionalProperties: false
    HostConfirmation:
      description: Body of `POST /apps/{cluster}/{namespace}/{name}/host-confirmations`.
      type: object
      properties:
        request:
          description: The request whose plan lists the hosts.
          $ref: "#/components/schemas/RepairRequest"
        hosts:
          description: The `id` of each host, as the plan showed it.
          type: array
          items:
            type: string
        names:
          description: The node name of each host, typed by the user.
          type: array
          items:
            type: string
      required:
        - request
        - hosts
        - names
      additionalProperties: false
    ConfirmedHosts:
      description: Response of that request.
      type: object
      properties:
        hosts:
          type: array
          items:
            $ref: "#/components/schemas/UnconfirmedHost"
      required:
        - hosts
      additionalProperties: false
    LossAcceptance:
      description: Names the loss to accept.
      type: object
      properties:
        at:
          description: "`loss.at` of the app's view."
          $ref: "#/components/schemas/Instant"
        hasData:
          description: Answers `loss.question` instead. With `false`, the loss stays open.
          type: boolean
      required:
        - at
      additionalProperties: false
    BackupsView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/backups`.
      type: object
      properties:
        items:
          description: Newest first.
          type: array
          items:
            $ref: "#/components/schemas/BackupView"
        runs:
          description: Recent attempts, newest first.
          type: array
          items:
            $ref: "#/components/schemas/BackupRun"
        status:
          $ref: "#/components/schemas/BackupStatus"
        disabled:
          description: Why backups are disabled for this app. Absent if they are enabled.
          type: string
        schedule:
          type: object
          properties:
            text:
              description: The cron expression or interval, as configured.
              type: string
            source:
              type: string
              enum:
                - annotation
                - config
            nextAt:
              $ref: "#/components/schemas/Instant"
            error:
              description: Why the schedule is invalid.
              type: string
          required:
            - text
            - source
          additionalProperties: false
        storeError:
          description: "Why no backup can be saved: no store is set. Earlier backups can
            still be restored."
          type: string
        warnings:
          description: Problems that put backups at risk, such as a directory that backend
            replicas do not share.
          type: array
          items:
            type: string
        denied:
          description: For each operation that the caller cannot perform, the reason.
          type: object
          properties:
            create:
              type: string
            upload:
              type: string
            download:
              type: string
            restore:
              type: string
            rehearse:
              type: string
          additionalProperties: false
        recovery:
          description: Set while the app has lost its data and a backup from before the
            loss exists.
          type: object
          properties:
            backupId:
              type: string
            lostAt:
              description: When the loss was detected. Writes between the backup and this
                timestamp are lost.
              $ref: "#/components/schemas/Instant"
            message:
              description: How much a restore of that backup does not bring back.
              type: string
          required:
            - backupId
            - lostAt
            - message
          additionalProperties: false
      required:
        - items
        - runs
        - status
        - warnings
        - denied
      additionalProperties: false
    BackupView:
      description: A verified backup, as the API lists it.
      type: object
      properties:
        format:
          description: Version of the manifest and of the file layout in the store.
          type: number
          const: 1
        id:
          description: Unique in the store, and safe in URLs and file names.
          type: string
        app:
          $ref: "#/components/schemas/AppRef"
        setUid:
          description: UID of the StatefulSet. A recreated StatefulSet has another UID.
          type: string
        owners:
          description: Entity references of the app's owners when the backup was taken.
          type: array
          items:
            type: string
        trigger:
          $ref: "#/components/schemas/BackupTrigger"
        createdBy:
          description: The user who requested it. Absent for automatic backups.
          type: string
        createdAt:
          description: When the snapshot was taken. Order backups by this, because a
            restore changes the Raft index.
          $ref: "#/components/schemas/Instant"
        uploadedAt:
          description: When an upload arrived, if its snapshot states its own time. For an
            upload without this field, `createdAt` is the time of the upload,
            and the age of the data is unknown.
          $ref: "#/components/schemas/Instant"
        verifiedAt:
          description: When the stored file was read back and verified.
          $ref: "#/components/schemas/Instant"
        consul:
          type: object
          properties:
            index:
              description: Raft index and term of the snapshot.
              $ref: "#/components/schemas/Count"
            term:
              $ref: "#/components/schemas/Count"
            version:
              description: The snapshot does not contain these three, so an upload has none of
                them.
              type: string
            edition:
              type: string
              enum:
                - community
                - enterprise
            datacenter:
              type: string
            acl:
              description: Whether the cluster had ACLs enabled. Absent if unknown.
              type: boolean
            nodeIds:
              description: Raft node IDs of the servers, which tell a new cluster from the one
                before it.
              type: array
              items:
                type: string
            clusterId:
              description: The snapshot's cluster ID, which names its data. Absent without a
                service mesh CA, and in backups from 0.11.0 and earlier.
              type: string
          required:
            - index
            - term
          additionalProperties: false
        snapshot:
          description: The snapshot as Consul wrote it.
          type: object
          properties:
            bytes:
              $ref: "#/components/schemas/Count"
            sha256:
              type: string
            stateBytes:
              description: The size of the unpacked state. Absent in backups from 0.3.0 and
                earlier.
              $ref: "#/components/schemas/Count"
          required:
            - bytes
            - sha256
          additionalProperties: false
        file:
          description: The stored file, and the age recipient (public key) that it is
            encrypted to.
          type: object
          properties:
            bytes:
              $ref: "#/components/schemas/Count"
            sha256:
              type: string
            recipient:
              type: string
          required:
            - bytes
            - sha256
            - recipient
          additionalProperties: false
        counts:
          description: Absent if the records could not be counted.
          $ref: "#/components/schemas/SnapshotCounts"
        afterLossAt:
          description: When the cluster was found to have lost its data, if the backup was
            taken after that loss and before a restore. Such a backup is not
            offered to recover from the loss, and never displaces a backup from
            before it.
          $ref: "#/components/schemas/Instant"
        isDuringLoss:
          description: Set if nobody had accepted that loss of all data yet. The backup
            does not count as the last backup, and restoring it brings the loss
            back.
          type: boolean
        lostClusterId:
          description: "With `isDuringLoss`: the cluster ID of the lost data, if it had
            one."
          type: string
        isOfUnhealthyApp:
          description: Set if the app required action when it was taken. Retention keeps
            the newest backup without it.
          type: boolean
        beforeDrop:
          description: "Set on the first backup after a sharp drop in keys: the last
            backup from before the drop."
          type: object
          properties:
            id:
              type: string
            createdAt:
              $ref: "#/components/schemas/Instant"
            keys:
              $ref: "#/components/schemas/Count"
          required:
            - id
            - createdAt
            - keys
          additionalProperties: false
        rehearsal:
          description: The latest rehearsal of this backup.
          $ref: "#/components/schemas/Rehearsal"
        isForeign:
          description: Set if the backup is of an earlier StatefulSet with another owner.
            Using it requires the download permission on its source, and
            confirmation.
          type: boolean
      additionalProperties: false
      required:
        - app
        - consul
        - createdAt
        - file
        - format
        - id
        - owners
        - setUid
        - snapshot
        - trigger
        - verifiedAt
    SnapshotCounts:
      description: Number of records in a snapshot by type, such as `keys`, `tokens`,
        `policies` and `configEntries`.
      type: object
      additionalProperties:
        $ref: "#/components/schemas/Count"
    Rehearsal:
      description: A trial restore of a backup into a scratch pod.
      type: object
      properties:
        id:
          type: string
        backupId:
          type: string
        state:
          type: string
          enum:
            - running
            - passed
            - failed
        startedAt:
          $ref: "#/components/schemas/Instant"
        startedBy:
          description: The user who requested it. Absent for scheduled rehearsals.
          type: string
        finishedAt:
          $ref: "#/components/schemas/Instant"
        restoreMs:
          description: How long Consul took to restore the snapshot.
          type: number
          minimum: 0
        counts:
          description: Records in the scratch pod after the restore.
          $ref: "#/components/schemas/SnapshotCounts"
        note:
          description: What a running rehearsal waits for, such as a node for its pod.
          type: string
        error:
          description: Why it failed.
          type: string
        code:
          description: Set if it failed. Only `Damaged` is the backup's fault; with any
            other code, the backup is not tested.
          $ref: "#/components/schemas/RestoreTestCode"
        isRetest:
          description: Set if it follows a rehearsal that found damage, with a new backup.
          type: boolean
      required:
        - id
        - backupId
        - state
        - startedAt
      additionalProperties: false
    BackupDiff:
      description: "Response of `GET
        /apps/{cluster}/{namespace}/{name}/backups/{id}/diff`: the effect of a
        restore on the live cluster."
      type: object
      properties:
        backupId:
          type: string
        asOf:
          description: When the live keys were read.
          $ref: "#/components/schemas/Instant"
        totals:
          type: object
          properties:
            added:
              $ref: "#/components/schemas/Count"
            changed:
              $ref: "#/components/schemas/Count"
            removed:
              $ref: "#/components/schemas/Count"
            unchanged:
              $ref: "#/components/schemas/Count"
          required:
            - added
            - changed
            - removed
            - unchanged
          additionalProperties: false
        items:
          description: Sorted by key, and cut at a limit. `totals` counts all keys.
          type: array
          items:
            $ref: "#/components/schemas/KeyChange"
        isTruncated:
          type: boolean
        counts:
          description: Records of every type in the backup and in the live cluster.
          type: object
          properties:
            backup:
              $ref: "#/components/schemas/SnapshotCounts"
            live:
              $ref: "#/components/schemas/SnapshotCounts"
          required:
            - backup
            - live
          additionalProperties: false
        changes:
          description: Warnings, and the changes to records besides keys.
          $ref: "#/components/schemas/RestoreChanges"
      required:
        - backupId
        - asOf
        - totals
        - items
        - isTruncated
        - counts
      additionalProperties: false
    KeyChange:
      description: One key that a restore would add, change or remove.
      type: object
      properties:
        key:
          type: string
        change:
          type: string
          enum:
            - added
            - changed
            - removed
        values:
          description: Base64, and cut at a limit. Only on request, with the download
            permission.
          type: object
          properties:
            backup:
              type: string
            live:
              type: string
            isTruncated:
              type: boolean
          additionalProperties: false
      required:
        - key
        - change
      additionalProperties: false
    RestoreTestList:
      description: Tests, newest first.
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RestoreTestRecord"
        nextCursor:
          description: Pass it as `cursor` to get the next page.
          type: string
      required:
        - items
      additionalProperties: false
    RestoreTestRecord:
      description: A test, with its app.
      type: object
      properties:
        cluster:
          type: string
        namespace:
          type: string
        name:
          type: string
        test:
          $ref: "#/components/schemas/RestoreTest"
      required:
        - cluster
        - namespace
        - name
        - test
      additionalProperties: false
    RestoreTestRequest:
      description: Starts a test.
      type: object
      properties:
        snapshot:
          description: "A set or a VolumeSnapshot. Default: the newest one with the app's
            data."
          type: string
        ordinal:
          description: "Default: the least tested replica."
          $ref: "#/components/schemas/Count"
      additionalProperties: false
    RestoreTestLog:
      description: The last lines of a test's pod. They can name tables, keys and files.
      type: object
      properties:
        log:
          type: string
      required:
        - log
      additionalProperties: false
    ClusterForecastRequest:
      description: Body of `POST /forecast`.
      oneOf:
        - description: A node is lost permanently.
          type: object
          additionalProperties: false
          properties:
            cluster:
              type: string
              minLength: 1
              maxLength: 253
            limit:
              description: "Page size. Default: 50."
              type: integer
              minimum: 1
              maximum: 200
            cursor:
              description: The `nextCursor` of the previous page.
              type: string
              minLength: 1
              maxLength: 2000
            accept:
              description: What `gate` accepts, each as a finding begins, such as
                `shop/db=down` or `shop/db=unhealthy`.
              type: array
              items:
                type: string
                maxLength: 600
              maxItems: 200
            type:
              type: string
              const: lose-node
            node:
              type: string
              maxLength: 253
              format: dns-subdomain
          required:
            - cluster
            - node
            - type
        - description: A node is drained with kubectl drain.
          type: object
          additionalProperties: false
          properties:
            cluster:
              type: string
              minLength: 1
              maxLength: 253
            limit:
              description: "Page size. Default: 50."
              type: integer
              minimum: 1
              maximum: 200
            cursor:
              description: The `nextCursor` of the previous page.
              type: string
              minLength: 1
              maxLength: 2000
            accept:
              description: What `gate` accepts, each as a finding begins, such as
                `shop/db=down` or `shop/db=unhealthy`.
              type: array
              items:
                type: string
                maxLength: 600
              maxItems: 200
            type:
              type: string
              const: drain-node
            node:
              type: string
              maxLength: 253
              format: dns-subdomain
          required:
            - cluster
            - node
            - type
        - description: "Each node is drained as soon as the PodDisruptionBudgets allow,
            and replaced by a new one in its zone, without its local volumes.
            Default: all nodes."
          type: object
          additionalProperties: false
          properties:
            cluster:
              type: string
              minLength: 1
              maxLength: 253
            limit:
              description: "Page size. Default: 50."
              type: integer
              minimum: 1
              maximum: 200
            cursor:
              description: The `nextCursor` of the previous page.
              type: string
              minLength: 1
              maxLength: 2000
            accept:
              description: What `gate` accepts, each as a finding begins, such as
                `shop/db=down` or `shop/db=unhealthy`.
              type: array
              items:
                type: string
                maxLength: 600
              maxItems: 200
            type:
              type: string
              const: replace-nodes
            nodeSelector:
              $ref: "#/components/schemas/NodeSelector"
            node:
              description: Names one node, instead of `nodeSelector`.
              type: string
              maxLength: 253
              format: dns-subdomain
          required:
            - cluster
            - type
        - description: A zone's nodes are unreachable, and return with their disks.
          type: object
          additionalProperties: false
          properties:
            cluster:
              type: string
              minLength: 1
              maxLength: 253
            limit:
              description: "Page size. Default: 50."
              type: integer
              minimum: 1
              maximum: 200
            cursor:
              description: The `nextCursor` of the previous page.
              type: string
              minLength: 1
              maxLength: 2000
            accept:
              description: What `gate` accepts, each as a finding begins, such as
                `shop/db=down` or `shop/db=unhealthy`.
              type: array
              items:
                type: string
                maxLength: 600
              maxItems: 200
            type:
              type: string
              const: zone-outage
            zone:
              type: string
              minLength: 1
              maxLength: 63
          required:
            - cluster
            - type
            - zone
    NodeSelector:
      description: A label selector as for kubectl -l, or a map of labels.
      oneOf:
        - type: string
        - type: object
          additionalProperties:
            type: string
    ClusterForecastView:
      description: Response of `POST /forecast`.
      type: object
      properties:
        partial:
          description: Whether StatefulSets may be missing, or their data may be outdated.
          type: boolean
        problems:
          description: Why the answer is partial, one sentence each.
          type: array
          items:
            type: string
        notCovered:
          description: What no answer covers.
          type: string
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
        outcome:
          description: The worst outcome of any app. At best `unknown` if the cluster's
            data is outdated.
          $ref: "#/components/schemas/ForecastOutcome"
        counts:
          description: The number of apps by outcome, across all pages.
          type: object
          properties:
            unaffected:
              $ref: "#/components/schemas/Count"
            continues:
              $ref: "#/components/schemas/Count"
            interrupted:
              $ref: "#/components/schemas/Count"
            reduced:
              $ref: "#/components/schemas/Count"
            at-risk:
              $ref: "#/components/schemas/Count"
            blocked:
              $ref: "#/components/schemas/Count"
            unknown:
              $ref: "#/components/schemas/Count"
            quorum-lost:
              $ref: "#/components/schemas/Count"
            data-lost:
              $ref: "#/components/schemas/Count"
          required:
            - unaffected
            - continues
            - interrupted
            - reduced
            - at-risk
            - blocked
            - unknown
            - quorum-lost
            - data-lost
          additionalProperties: false
        impact:
          description: The impact on all apps together. Unlike `outcome`, it hides no harm
            behind `blocked` or `unknown`.
          $ref: "#/components/schemas/ForecastImpact"
        labelCounts:
          description: The number of apps with each label, across all pages, worst harm
            first. An app can have several.
          type: array
          items:
            type: object
            properties:
              label:
                $ref: "#/components/schemas/ForecastLabel"
              count:
                $ref: "#/components/schemas/Count"
            required:
              - label
              - count
            additionalProperties: false
        unhealthy:
          description: The number of affected apps that are not healthy now.
          $ref: "#/components/schemas/Count"
        total:
          $ref: "#/components/schemas/Count"
        items:
          description: Worst `impact` first.
          type: array
          items:
            $ref: "#/components/schemas/AppForecast"
        nextCursor:
          type: string
        gate:
          description: Whether a pipeline may go ahead, should ask again, or requires an
            operator. It covers all pages.
          type: object
          properties:
            decision:
              type: string
              enum:
                - proceed
                - wait
                - stop
            findings:
              description: Why it may not. An app's finding begins with the entry that accepts
                it.
              type: array
              items:
                type: string
            notes:
              description: The lesser harms, which stop nothing.
              type: array
              items:
                type: string
          required:
            - decision
            - findings
            - notes
          additionalProperties: false
      required:
        - asOf
        - counts
        - impact
        - items
        - labelCounts
        - notCovered
        - outcome
        - partial
        - problems
        - total
        - unhealthy
      additionalProperties: false
    ForecastOutcome:
      description: From best to worst.
      type: string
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
    ForecastImpact:
      description: What a scenario does to one app, or to several together.
      type: object
      properties:
        harm:
          description: The worst known harm. `none` promises nothing if `isUnknown` is set.
          $ref: "#/components/schemas/ForecastHarm"
        isBlocked:
          description: Set if the change does not finish without intervention. The harm
            happens anyway.
          type: boolean
        isUnknown:
          description: Set if the harm may be worse, for a reason that is unknown.
          type: boolean
      required:
        - harm
      additionalProperties: false
    ForecastHarm:
      description: From least to worst.
      type: string
      enum:
        - none
        - stays-available
        - others-serve
        - some-pods-stop
        - temporarily-unavailable
        - reduced-capacity
        - at-risk
        - down
        - quorum-lost
        - data-lost
    ForecastLabel:
      description: A harm, or what stands beside one.
      anyOf:
        - $ref: "#/components/schemas/ForecastHarm"
        - type: string
          const: blocked
        - type: string
          const: unknown
    AppForecast:
      description: One app in the forecast for a cluster.
      type: object
      properties:
        outcome:
          $ref: "#/components/schemas/ForecastOutcome"
        impact:
          description: What the labels show, and what the gate decides on.
          $ref: "#/components/schemas/ForecastImpact"
        sentence:
          description: A summary of the result.
          type: string
        staysAvailable:
          description: "With `interrupted`: set if other replicas are observed or stated
            to serve throughout."
          type: boolean
        mayStayAvailable:
          description: "With `interrupted`: set if other pods stay ready, and it is
            unknown whether they serve."
          type: boolean
        staysDown:
          description: Set if the outcome is `reduced`, and no replica is left to serve.
          type: boolean
        details:
          description: The whole answer, if `sentence` is its summary.
          type: string
        id:
          description: "`cluster/namespace/name`."
          type: string
        owners:
          description: Entity references. Empty if the app has no owner.
          type: array
          items:
            type: string
        state:
          description: The app's state now.
          $ref: "#/components/schemas/HealthState"
        isDeleted:
          description: Set if only the app's PVCs are left. Its state is then `unknown`.
          type: boolean
      required:
        - id
        - impact
        - outcome
        - owners
        - sentence
        - state
      additionalProperties: false
    NodesView:
      description: Response of `GET /nodes`.
      type: object
      properties:
        partial:
          description: Whether StatefulSets may be missing, or their data may be outdated.
          type: boolean
        problems:
          description: Why the answer is partial, one sentence each.
          type: array
          items:
            type: string
        notCovered:
          description: What no answer covers.
          type: string
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
        items:
          description: By zone, then by name.
          type: array
          items:
            $ref: "#/components/schemas/NodeSummary"
        actionRequired:
          description: The apps whose state is `needs-person`, as
            `cluster/namespace/name`, with their reason codes.
          type: array
          items:
            type: object
            properties:
              app:
                type: string
              reason:
                type: string
            required:
              - app
              - reason
            additionalProperties: false
      required:
        - asOf
        - items
        - notCovered
        - partial
        - problems
      additionalProperties: false
    NodeSummary:
      description: A node with the replicas that it runs.
      type: object
      properties:
        name:
          type: string
        zone:
          type: string
        condition:
          description: Absent if the node is ready and schedulable.
          type: string
          enum:
            - NotReady
            - SchedulingDisabled
        replicas:
          type: array
          items:
            type: object
            properties:
              app:
                description: "`cluster/namespace/name` of its app."
                type: string
              name:
                type: string
              role:
                type: string
                enum:
                  - leader
                  - primary
              impact:
                description: What draining the node does to its app.
                $ref: "#/components/schemas/ForecastImpact"
            required:
              - app
              - name
            additionalProperties: false
        drain:
          description: The worst outcome of draining it.
          $ref: "#/components/schemas/ForecastOutcome"
        impact:
          description: What draining it does to all its apps together.
          $ref: "#/components/schemas/ForecastImpact"
      required:
        - name
        - replicas
        - drain
        - impact
      additionalProperties: false
    ForecastQuestion:
      description: A what-if scenario. Numbers are ordinals or replica counts of the
        StatefulSet.
      oneOf:
        - description: "Several pods stop at once: they crash or are force-deleted."
          type: object
          properties:
            type:
              type: string
              const: lose-pods
            ordinals:
              type: array
              items:
                $ref: "#/components/schemas/Count"
              minItems: 1
              maxItems: 100
          required:
            - type
            - ordinals
          additionalProperties: false
        - description: "Several pods stop at once: they terminate gracefully."
          type: object
          properties:
            type:
              type: string
              const: delete-pods
            ordinals:
              type: array
              items:
                $ref: "#/components/schemas/Count"
              minItems: 1
              maxItems: 100
          required:
            - type
            - ordinals
          additionalProperties: false
        - description: A node is lost permanently.
          type: object
          properties:
            type:
              type: string
              const: lose-node
            node:
              type: string
              maxLength: 253
              format: dns-subdomain
          required:
            - type
            - node
          additionalProperties: false
        - description: A node is drained with kubectl drain.
          type: object
          properties:
            type:
              type: string
              const: drain-node
            node:
              type: string
              maxLength: 253
              format: dns-subdomain
          required:
            - type
            - node
          additionalProperties: false
        - type: object
          properties:
            type:
              type: string
              const: scale
            replicas:
              type: integer
              minimum: 0
              maximum: 100
          required:
            - type
            - replicas
          additionalProperties: false
        - description: All pods are replaced, as kubectl rollout restart does.
          type: object
          properties:
            type:
              type: string
              const: roll-out
          required:
            - type
          additionalProperties: false
        - description: "Each node is drained as soon as the PodDisruptionBudgets allow,
            and replaced by a new one in its zone, without its local volumes.
            Default: all nodes."
          type: object
          properties:
            type:
              type: string
              const: replace-nodes
            nodeSelector:
              $ref: "#/components/schemas/NodeSelector"
            node:
              description: Names one node, instead of `nodeSelector`.
              type: string
              maxLength: 253
              format: dns-subdomain
          required:
            - type
          additionalProperties: false
        - description: A zone's nodes are unreachable, and return with their disks.
          type: object
          properties:
            type:
              type: string
              const: zone-outage
            zone:
              type: string
              minLength: 1
              maxLength: 63
          required:
            - type
            - zone
          additionalProperties: false
    ForecastView:
      description: Response of `POST /apps/{cluster}/{namespace}/{name}/forecast`.
      type: object
      properties:
        outcome:
          $ref: "#/components/schemas/ForecastOutcome"
        impact:
          description: What the labels show, and what the gate decides on.
          $ref: "#/components/schemas/ForecastImpact"
        sentence:
          description: A summary of the result.
          type: string
        verdict:
          description: The reason code that the app would then have. Absent if unknown.
          type: string
        staysAvailable:
          description: "With `interrupted`: set if other replicas are observed or stated
            to serve throughout."
          type: boolean
        mayStayAvailable:
          description: "With `interrupted`: set if other pods stay ready, and it is
            unknown whether they serve."
          type: boolean
        staysDown:
          description: Set if the outcome is `reduced`, and no replica is left to serve.
          type: boolean
        summary:
          description: At most three sentences of a longer `sentence`.
          type: string
        steps:
          description: In chronological order. Empty if nothing happens.
          type: array
          items:
            $ref: "#/components/schemas/ForecastStep"
        notKnown:
          description: What is unknown, one sentence each. The steps assume the worst case.
          type: array
          items:
            type: string
        question:
          $ref: "#/components/schemas/ForecastQuestion"
        notChecked:
          description: What the forecast takes for granted, one sentence each.
          type: array
          items:
            type: string
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
      required:
        - asOf
        - impact
        - notKnown
        - outcome
        - question
        - sentence
        - steps
      additionalProperties: false
    ForecastStep:
      description: One step of a scenario, and the state of the app after it.
      type: object
      properties:
        identities:
          description: Names of the affected replicas.
          type: array
          items:
            type: string
        sentence:
          type: string
        seconds:
          description: The typical range of its duration, in seconds. Absent if it is
            immediate or unknown.
          type: array
          minItems: 2
          items:
            type: number
            minimum: 0
          maxItems: 2
        quorum:
          description: The quorum after the step. Absent if unknown, and for apps without
            one.
          $ref: "#/components/schemas/QuorumView"
        writes:
          description: Whether writes continue during the step. Absent for apps without a
            quorum.
          type: string
          enum:
            - "yes"
            - "no"
            - unknown
        lost:
          description: What would be lost permanently, one sentence each.
          type: array
          items:
            type: string
        blockers:
          description: What blocks the step, and how to unblock it.
          type: array
          items:
            $ref: "#/components/schemas/ForecastBlocker"
      required:
        - identities
        - sentence
        - lost
        - blockers
      additionalProperties: false
    ForecastBlocker:
      description: Something that blocks a step of a scenario.
      type: object
      properties:
        reason:
          type: string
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
        object:
          description: "`Kind/name` of the blocking object."
          type: string
        sentence:
          description: What is blocked, and how to unblock it.
          type: string
      required:
        - reason
        - object
        - sentence
      additionalProperties: false
    DrainOrderView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/drain-order`.
      type: object
      properties:
        sentence:
          description: What to watch for during the drains.
          type: string
        nodes:
          description: The nodes that run pods of the app, in drain order.
          type: array
          items:
            $ref: "#/components/schemas/DrainStep"
        otherNodes:
          description: The number of other nodes, which can be drained at any time. Absent
            without permission to list nodes.
          $ref: "#/components/schemas/Count"
        asOf:
          description: When the data was current, ISO 8601.
          $ref: "#/components/schemas/Instant"
      required:
        - asOf
        - nodes
        - sentence
      additionalProperties: false
    DrainStep:
      description: One node to drain, with what that would do to the app.
      type: object
      properties:
        node:
          type: string
        zone:
          type: string
        identities:
          description: Names of the replicas on the node.
          type: array
          items:
            type: string
        leads:
          description: Whether the leader is among them.
          type: boolean
        forecast:
          $ref: "#/components/schemas/Forecast"
      required:
        - node
        - identities
        - leads
        - forecast
      additionalProperties: false
    Forecast:
      description: The predicted result of a scenario, based on the current state.
      type: object
      properties:
        outcome:
          $ref: "#/components/schemas/ForecastOutcome"
        impact:
          description: What the labels show, and what the gate decides on.
          $ref: "#/components/schemas/ForecastImpact"
        sentence:
          description: A summary of the result.
          type: string
        verdict:
          description: The reason code that the app would then have. Absent if unknown.
          type: string
        staysAvailable:
          description: "With `interrupted`: set if other replicas are observed or stated
            to serve throughout."
          type: boolean
        mayStayAvailable:
          description: "With `interrupted`: set if other pods stay ready, and it is
            unknown whether they serve."
          type: boolean
        staysDown:
          description: Set if the outcome is `reduced`, and no replica is left to serve.
          type: boolean
        summary:
          description: At most three sentences of a longer `sentence`.
          type: string
        steps:
          description: In chronological order. Empty if nothing happens.
          type: array
          items:
            $ref: "#/components/schemas/ForecastStep"
        notKnown:
          description: What is unknown, one sentence each. The steps assume the worst case.
          type: array
          items:
            type: string
      required:
        - outcome
        - impact
        - sentence
        - steps
        - notKnown
      additionalProperties: false
    RecoveryCheckView:
      description: Response of `/apps/{cluster}/{namespace}/{name}/recovery-check`.
      type: object
      properties:
        check:
          description: The last run. Absent if there was none.
          $ref: "#/components/schemas/RecoveryCheck"
        skipped:
          description: Why the check cannot run now.
          type: string
        asOf:
          description: ISO 8601.
          $ref: "#/components/schemas/Instant"
      required:
        - asOf
      additionalProperties: false
    RecoveryCheck:
      description: One run of the recovery check.
      type: object
      properties:
        checkedAt:
          description: ISO 8601.
          $ref: "#/components/schemas/Instant"
        scenarios:
          type: array
          items:
            $ref: "#/components/schemas/RecoveryResult"
        podRejection:
          description: The API server's message, if it rejected a replica's next pod in a
            dry run.
          type: string
      required:
        - checkedAt
        - scenarios
      additionalProperties: false
    RecoveryResult:
      description: Whether one recovery would be refused.
      type: object
      properties:
        scenario:
          $ref: "#/components/schemas/RecoveryScenario"
        outcome:
          description: "`passed` means only that no obstacle was found."
          type: string
          enum:
            - passed
            - blocked
            - not-checked
        obstacle:
          description: The cause and its fix. With `not-checked`, a rule that may block
            the recovery.
          type: string
        notChecked:
          description: What the check left out, one sentence each.
          type: array
          items:
            type: string
        isUnanswered:
          description: Set if the cluster did not answer every request.
          type: boolean
      required:
        - scenario
        - outcome
        - notChecked
      additionalProperties: false
    RecoveryScenario:
      description: |-
        A recovery that is checked while the app is healthy.

        - `majority-lost`: the quorum repair of a Consul cluster.
        - `all-lost`: a new Consul cluster, and the restore of a backup into it.
        - `restore-volumes`: the restore of the app's volume snapshots.
      type: string
      enum:
        - majority-lost
        - all-lost
        - restore-volumes
    LogsView:
      description: "Response of `GET /apps/{cluster}/{namespace}/{name}/logs`: the
        latest lines of all containers, sorted by time."
      type: object
      properties:
        revision:
          description: Pass this as `after` to continue with the stream.
          $ref: "#/components/schemas/Count"
        sources:
          type: array
          items:
            $ref: "#/components/schemas/LogSourceView"
        entries:
          type: array
          items:
            $ref: "#/components/schemas/LogEntry"
      required:
        - revision
        - sources
        - entries
      additionalProperties: false
    LogSourceView:
      description: A container whose log is read.
      type: object
      properties:
        pod:
          type: string
        container:
          type: string
        state:
          type: string
          enum:
            - opening
            - open
            - ended
            - failed
        message:
          description: "With `failed`: why the log cannot be read, and how to fix that."
          type: string
      required:
        - pod
        - container
        - state
      additionalProperties: false
    LogEntry:
      description: One log line of a container, or a note that the container started
        or stopped.
      type: object
      properties:
        time:
          description: ISO 8601 in UTC with nanoseconds, by the clock of the pod's node.
            The length is fixed, so timestamps sort as strings.
          type: string
          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z$
        pod:
          type: string
        container:
          type: string
        text:
          description: "The line without terminal sequences and control characters,
            truncated to 4096 characters with `…`. For a note: why the container
            stopped, if known."
          type: string
          maxLength: 4096
        note:
          description: Marks a container start or exit. Absent for a log line.
          type: string
          enum:
            - started
            - ended
      required:
        - time
        - pod
        - container
        - text
      additionalProperties: false
    LogStreamMessage:
      description: Messages of an app's log stream. Each has the revision from which
        to resume (`?after=`).
      oneOf:
        - type: object
          properties:
            type:
              type: string
              const: entries
            revision:
              $ref: "#/components/schemas/Count"
            entries:
              description: Roughly sorted by time. Lines from a container that was unreachable
                may arrive later.
              type: array
              items:
                $ref: "#/components/schemas/LogEntry"
            leftOut:
              description: Number of earlier entries that were skipped because the client read
                too slowly.
              type: integer
              minimum: 1
            sources:
              description: All sources, sent when one changes.
              type: array
              items:
                $ref: "#/components/schemas/LogSourceView"
          required:
            - type
            - revision
            - entries
          additionalProperties: false
        - description: No new lines.
          type: object
          properties:
            type:
              type: string
              const: heartbeat
            revision:
              $ref: "#/components/schemas/Count"
          required:
            - type
            - revision
          additionalProperties: false
        - description: Request the logs again.
          type: object
          properties:
            type:
              type: string
              const: resync
            revision:
              $ref: "#/components/schemas/Count"
            reason:
              type: string
          required:
            - type
            - revision
            - reason
          additionalProperties: false
        - description: The StatefulSet was deleted; the stream ends.
          type: object
          properties:
            type:
              type: string
              const: gone
            revision:
              $ref: "#/components/schemas/Count"
            reason:
              type: string
          required:
            - type
            - revision
            - reason
          additionalProperties: false
        - $ref: "#/components/schemas/StreamError"
    ConsulMembersView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/consul-members`.
      type: object
      properties:
        text:
          description: What `consul members` prints in one of the pods.
          type: string
        pod:
          description: The pod in which the command ran.
          type: string
      required:
        - text
        - pod
      additionalProperties: false
    ConsulVotersView:
      description: Response of `GET /apps/{cluster}/{namespace}/{name}/consul-voters`.
      type: object
      properties:
        voters:
          description: Names of the voters, from `consul operator raft list-peers` in one
            of the pods. Consul reports a voter without a name as `(unknown)`.
          type: array
          items:
            type: string
        pod:
          description: The pod in which the command ran.
          type: string
      required:
        - voters
        - pod
      additionalProperties: false
    DeletionChoices:
      type: object
      properties:
        deleteClaims:
          description: Also deletes the PVCs, and with them the data on their volumes.
          type: boolean
        deleteData:
          description: Accepts the loss of data that no PVC keeps. Without it, the
            deletion of an app without PVCs fails, unless the app serves
            generated pages.
          type: boolean
        deleteSecrets:
          type: boolean
      required:
        - deleteClaims
        - deleteSecrets
      additionalProperties: false
    DeleteAppResult:
      type: object
      properties:
        dryRun:
          type: boolean
        outcome:
          type: string
          enum:
            - done
            - failed
        loss:
          description: Which data the deletion destroys. Absent if it destroys none.
          type: string
        followUp:
          description: What to do afterwards in the tool that deploys the app, in order.
          type: array
          items:
            type: string
        remains:
          description: What outlasts the deletion. Absent if it failed.
          $ref: "#/components/schemas/AppRemains"
        changes:
          description: Deleted and kept objects, always including PVCs and Secrets.
          type: array
          items:
            $ref: "#/components/schemas/ObjectChange"
        failure:
          $ref: "#/components/schemas/WriteFailure"
      required:
        - dryRun
        - outcome
        - changes
      additionalProperties: false
    AppRemains:
      description: What outlasts an app's StatefulSet, as far as the caller may see it.
      type: object
      properties:
        claims:
          description: The names of its PVCs.
          type: array
          items:
            type: string
        volumes:
          description: The PersistentVolumes that are retained without their PVC.
          type: array
          items:
            type: string
        secrets:
          description: The Secrets that this plugin created for it.
          type: array
          items:
            type: string
        pods:
          description: Its pods that still run.
          type: array
          items:
            type: string
        snapshots:
          description: The VolumeSnapshots of its PVCs.
          type: array
          items:
            type: string
        snapshotContents:
          description: The newest 100 VolumeSnapshotContents that are retained without
            their VolumeSnapshot. Omitted if empty.
          type: array
          items:
            type: string
        remoteSnapshots:
          description: The newest 100 `remote` snapshots that the backend recorded, and
            whose objects are all gone. Omitted if empty.
          type: array
          items:
            type: string
        backups:
          description: The backups of every app of its name, newest first.
          type: array
          items:
            type: object
            properties:
              id:
                type: string
              createdAt:
                $ref: "#/components/schemas/Instant"
            required:
              - id
              - createdAt
            additionalProperties: false
        restores:
          description: The newest Velero Backups with its deleted PVCs. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/ToolRestore"
        unknown:
          description: The lists that may be incomplete, because their source could not be
            read.
          type: array
          items:
            type: string
            enum:
              - claims
              - volumes
              - secrets
              - pods
              - snapshots
              - snapshotContents
              - remoteSnapshots
              - backups
      required:
        - claims
        - volumes
        - secrets
        - pods
        - snapshots
        - backups
        - unknown
      additionalProperties: false
    WriteFailure:
      description: The object that failed, the cause, and how to continue or clean up.
      type: object
      properties:
        object:
          $ref: "#/components/schemas/ObjectRef"
        message:
          type: string
        next:
          type: string
      required:
        - object
        - message
        - next
      additionalProperties: false
    LeftoverClaimsView:
      description: Response of `GET /leftover-claims`.
      type: object
      properties:
        items:
          type: array
          items:
            description: The PVCs and VolumeSnapshots that outlived a StatefulSet.
            type: object
            properties:
              ref:
                description: The name is inferred from the names and labels of the PVCs.
                $ref: "#/components/schemas/AppRef"
              claims:
                type: array
                items:
                  allOf:
                    - $ref: "#/components/schemas/ClaimView"
                    - type: object
                      required:
                        - name
                      properties:
                        name:
                          type: string
              snapshots:
                description: The newest 100 VolumeSnapshots, newest first.
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    claim:
                      type: string
                    takenAt:
                      type: string
                    bytes:
                      type: number
                  required:
                    - name
                    - claim
                  additionalProperties: false
              retained:
                description: The sets that only retained VolumeSnapshotContents still hold.
                $ref: "#/components/schemas/RetainedSetsView"
              warning:
                description: What deleting the PVCs destroys. Show it before the command.
                type: string
              command:
                description: Deletes the PVCs or, if there are none, the listed snapshots or
                  else the listed contents. Empty if none of them exists.
                type: string
            required:
              - ref
              - claims
              - warning
              - command
            additionalProperties: false
        problems:
          description: Why the list may be incomplete.
          type: array
          items:
            type: string
        deleted:
          description: Set if the request names the cluster, namespace and name of an app
            whose deletion the backend has seen.
          $ref: "#/components/schemas/DeletedAppView"
        lost:
          description: Up to 50 apps of lost clusters. Unless the request names one app,
            only those with a copy. Omitted if empty.
          type: array
          items:
            $ref: "#/components/schemas/LostAppView"
      required:
        - items
        - problems
      additionalProperties: false
    ActivityView:
      description: "Response of `GET /activity`: the operations of all apps."
      type: object
      properties:
        items:
          description: Newest first.
          type: array
          items:
            type: object
            additionalProperties: false
            properties:
              repair:
                description: The operation's name in the API.
                type: string
              title:
                description: The request as a phrase, such as "Scale to 5 replicas".
                type: string
              id:
                type: string
                format: uuid
              ref:
                $ref: "#/components/schemas/AppRef"
              state:
                $ref: "#/components/schemas/RepairState"
              why:
                description: How the repair ended, or what it is waiting for.
                type: string
              approvedBy:
                description: Entity ref of the user who approved it.
                type: string
              reason:
                type: string
              approvedAt:
                $ref: "#/components/schemas/Instant"
              endedAt:
                $ref: "#/components/schemas/Instant"
            required:
              - approvedAt
              - approvedBy
              - id
              - reason
              - ref
              - repair
              - state
              - title
        nextCursor:
          description: Pass this as `cursor=` to get older operations. Absent on the last
            page.
          type: string
      required:
        - items
      additionalProperties: false
    AccessView:
      description: Response of `GET /access`.
      type: object
      properties:
        permissions:
          description: The names of the caller's permissions on the app or, without an
            app, on all apps.
          type: array
          items:
            type: string
        ownersFrom:
          description: Where the app's owners come from, if its StatefulSet names none
            itself.
          type: string
          enum:
            - namespace
            - kubernetes-id
        isCreator:
          description: Set if the caller created the app, and so may change it without the
            permission to delete it.
          type: boolean
        whyUnowned:
          description: Why the app has no owner, as a clause. Absent if it has one.
          type: string
        missingOwners:
          description: Absent if each of the app's owners reaches a user, or the catalog
            does not respond.
          $ref: "#/components/schemas/MissingOwners"
        alertsProblem:
          description: "Without an app: why alerts are not delivered. Absent if no cause
            is known."
          type: string
      required:
        - permissions
      additionalProperties: false
    MissingOwners:
      description: The owners of an app that reach no user, for example after a team
        was renamed.
      type: object
      properties:
        owners:
          type: array
          items:
            type: object
            properties:
              owner:
                description: An entity reference.
                type: string
              namedIn:
                description: The setting to correct, as a phrase.
                type: string
              hasNoMembers:
                description: Set if the catalog has the owner. Otherwise the catalog lacks it.
                type: boolean
            required:
              - owner
              - namedIn
            additionalProperties: false
        alertsGoTo:
          description: Who still gets the app's alerts.
          type: string
          enum:
            - owners
            - administrators
            - nobody
      required:
        - owners
        - alertsGoTo
      additionalProperties: false
    SetupView:
      description: The result of one run of the setup check.
      type: object
      properties:
        asOf:
          description: When the run started, ISO 8601.
          $ref: "#/components/schemas/Instant"
        status:
          description: "The worst status of all checks: `failed`, `not-tested`, `warning`
            or `passed`."
          $ref: "#/components/schemas/SetupStatus"
        checks:
          description: The checks that belong to no cluster.
          type: array
          items:
            $ref: "#/components/schemas/SetupCheck"
        clusters:
          description: Worst first.
          type: array
          items:
            $ref: "#/components/schemas/ClusterSetupView"
      required:
        - asOf
        - status
        - checks
        - clusters
      additionalProperties: false
    SetupStatus:
      description: >-
        The result of one setup check.


        - `passed`: tested, and it works.

        - `warning`: tested, and it works with a limit or a risk.

        - `failed`: tested, and it does not work.

        - `not-tested`: it applies, but could not be tested, so the result is
        unknown.

        - `skipped`: it does not apply to this configuration.
      type: string
      enum:
        - passed
        - warning
        - failed
        - not-tested
        - skipped
    SetupCheck:
      description: One check of the installation.
      type: object
      properties:
        id:
          description: Unique within its list, such as `database` or `repair-rbac`.
          type: string
        title:
          type: string
        status:
          $ref: "#/components/schemas/SetupStatus"
        message:
          description: What was found. An error from the gateway or the store includes its
            fix.
          type: string
        fix:
          type: string
        commands:
          description: Shell commands for the fix, to run in order against the check's
            cluster.
          type: array
          items:
            type: string
      required:
        - id
        - title
        - status
        - message
      additionalProperties: false
    ClusterSetupView:
      description: The checks of one cluster.
      type: object
      properties:
        name:
          type: string
        checks:
          type: array
          items:
            $ref: "#/components/schemas/SetupCheck"
      required:
        - name
        - checks
      additionalProperties: false
    CreateOptionsView:
      description: Response of `GET /create/options`.
      type: object
      properties:
        clusters:
          type: array
          items:
            $ref: "#/components/schemas/ClusterChoice"
        message:
          description: Why no cluster is available, and how to fix that. Absent if
            `clusters` is not empty.
          type: string
        defaultImages:
          description: The images of `statefulApps.create.defaultImages`. Absent if that
            is not set.
          type: object
          properties:
            consul:
              type: string
            nginx:
              type: string
            git:
              type: string
          additionalProperties: false
      required:
        - clusters
      additionalProperties: false
    ClusterChoice:
      description: A cluster in which the caller may create apps.
      type: object
      properties:
        name:
          type: string
        title:
          type: string
        namespaces:
          type: array
          items:
            $ref: "#/components/schemas/NamespaceChoice"
        namespacePatterns:
          description: Patterns such as `team-*`. Any matching namespace can be entered.
            Absent if there are none.
          type: array
          items:
            type: string
        schedulableNodes:
          description: The number of schedulable nodes. Absent without permission to list
            nodes.
          $ref: "#/components/schemas/Count"
        storageClasses:
          description: Absent without permission to list StorageClasses.
          type: array
          items:
            $ref: "#/components/schemas/StorageClassChoice"
      required:
        - name
        - namespaces
      additionalProperties: false
    NamespaceChoice:
      description: A namespace that the caller can select.
      type: object
      properties:
        name:
          type: string
        exists:
          description: "`false` if it is created with the app. Absent if unknown."
          type: boolean
      required:
        - name
      additionalProperties: false
    StorageClassChoice:
      description: A StorageClass that the caller can select.
      type: object
      properties:
        name:
          type: string
        isDefault:
          type: boolean
        provisioner:
          type: string
        bindingMode:
          type: string
          enum:
            - Immediate
            - WaitForFirstConsumer
        reclaimPolicy:
          type: string
      required:
        - name
        - isDefault
        - provisioner
        - bindingMode
        - reclaimPolicy
      additionalProperties: false
    CreateAppRequest:
      description: At most 1 MiB.
      type: object
      properties:
        ref:
          $ref: "#/components/schemas/AppRef"
        entityRef:
          description: The catalog entity to link the StatefulSet to.
          type: string
          example: component:default/web
        entity:
          description: Registers the entity in the catalog from the StatefulSet. Requires
            an `entityRef` of a component.
          $ref: "#/components/schemas/EntityDescription"
        expectedOwner:
          description: The owner of the app if the catalog does not have entityRef yet.
            Its form is `kind:namespace/name`.
          type: string
        ifExists:
          description: What to do if the StatefulSet exists. The default is `update`.
          type: string
          enum:
            - update
            - refuse
        taskId:
          description: With `refuse`, a retry with the same ID may continue the app that
            it created.
          type: string
          maxLength: 128
        defaultedImages:
          description: The images that the caller did not choose. If they have the
            built-in default, an existing app keeps its own, and a new app gets
            those of `statefulApps.create.defaultImages`.
          type: array
          items:
            type: string
            enum:
              - app
              - git
        given:
          description: The options that the caller chose, such as `servers` or
            `leave.enabled`. The others hold defaults, in whose place an
            existing app keeps its own values. The default is all in `options`.
          type: array
          items:
            type: string
            maxLength: 64
          maxItems: 64
        overwritePages:
          description: Consent to lose the pages on the volumes of an existing or deleted
            nginx.
          type: boolean
        options:
          oneOf:
            - $ref: "#/components/schemas/ConsulOptions"
            - $ref: "#/components/schemas/NginxOptions"
      required:
        - ref
        - options
      additionalProperties: false
    ConsulOptions:
      description: The options of a Consul cluster, with all defaults applied.
      type: object
      properties:
        labels:
          description: For all objects, pods and PVCs. Selectors are unchanged.
          type: object
          additionalProperties:
            type: string
        podAnnotations:
          type: object
          additionalProperties:
            type: string
        nodeSelector:
          type: object
          additionalProperties:
            type: string
        tolerations:
          type: array
          items:
            type: object
            properties:
              key:
                type: string
              operator:
                type: string
                enum:
                  - Equal
                  - Exists
              value:
                type: string
              effect:
                type: string
                enum:
                  - NoSchedule
                  - PreferNoSchedule
                  - NoExecute
              tolerationSeconds:
                type: integer
            additionalProperties: true
        priorityClassName:
          type: string
        datacenter:
          description: "Default: `dc1`."
          type: string
        extraConfig:
          description: Further settings of Consul, from a fixed list of keys.
          type: object
        kind:
          type: string
          const: consul
        preset:
          type: string
          enum:
            - course
            - recommended
        servers:
          type: integer
          enum:
            - 1
            - 3
            - 5
            - 7
            - 9
        image:
          type: string
          minLength: 1
          maxLength: 512
        persistence:
          description: Where each replica stores its data.
          oneOf:
            - $ref: "#/components/schemas/NoPersistence"
            - $ref: "#/components/schemas/EmptyDirPersistence"
            - $ref: "#/components/schemas/ClaimPersistence"
        antiAffinity:
          type: object
          properties:
            type:
              type: string
              enum:
                - required
                - preferred
                - "off"
            topologyKey:
              type: string
              maxLength: 317
          required:
            - type
            - topologyKey
          additionalProperties: false
        leave:
          description: Whether a terminating pod leaves the cluster first, and its
            termination grace period.
          type: object
          properties:
            enabled:
              type: boolean
            gracePeriodSeconds:
              type: integer
              minimum: 1
              maximum: 600
          required:
            - enabled
            - gracePeriodSeconds
          additionalProperties: false
        gossipEncryption:
          type: boolean
        tls:
          type: boolean
        acls:
          type: boolean
        resources:
          $ref: "#/components/schemas/ResourceOptions"
        readinessProbe:
          description: Adds a readiness probe that queries the local server and does not
            depend on a leader.
          type: boolean
        podManagementPolicy:
          type: string
          enum:
            - OrderedReady
            - Parallel
        publishNotReadyAddresses:
          type: boolean
        minQuorum:
          description: Autopilot's `min_quorum`. `0` is Consul's default.
          type: integer
          minimum: 0
          maximum: 9
        backupSchedule:
          description: "Value of the StatefulSet's annotation
            `stateful-apps.io/backup-schedule`. Default: no annotation."
          type: string
          maxLength: 200
        imagePullSecrets:
          description: Names of Secrets in the namespace with credentials for the registry.
          type: array
          items:
            type: string
          maxItems: 16
        gossipSecret:
          description: "The Secret with the gossip key, after a rotation. Default: the
            Secret in use, or `<name>-gossip`."
          type: string
        podSecurity:
          description: "Default: `restricted` with the preset `recommended`; with
            `course`, the image starts as root."
          type: string
          enum:
            - restricted
            - arbitrary-uid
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
      additionalProperties: false
    NoPersistence:
      type: object
      properties:
        type:
          type: string
          const: none
      required:
        - type
      additionalProperties: false
    EmptyDirPersistence:
      type: object
      properties:
        type:
          type: string
          const: emptyDir
      required:
        - type
      additionalProperties: false
    ClaimPersistence:
      type: object
      properties:
        type:
          type: string
          const: claim
        storageClass:
          description: Defaults to the cluster's default StorageClass.
          type: string
          maxLength: 253
          format: dns-subdomain
        size:
          description: A Kubernetes quantity.
          type: string
          maxLength: 64
          example: 1Gi
        accessMode:
          type: string
          enum:
            - ReadWriteOnce
            - ReadWriteOncePod
            - ReadWriteMany
      required:
        - type
        - size
        - accessMode
      additionalProperties: false
    ResourceOptions:
      description: Requests and limits of one container.
      type: object
      properties:
        requests:
          $ref: "#/components/schemas/ResourceAmounts"
        limits:
          $ref: "#/components/schemas/ResourceAmounts"
      additionalProperties: false
    ResourceAmounts:
      description: Kubernetes quantities.
      type: object
      properties:
        cpu:
          type: string
          maxLength: 64
        memory:
          type: string
          maxLength: 64
      additionalProperties: false
    NginxOptions:
      description: The options of an nginx web app, with all defaults applied.
      type: object
      properties:
        labels:
          description: For all objects, pods and PVCs. Selectors are unchanged.
          type: object
          additionalProperties:
            type: string
        podAnnotations:
          type: object
          additionalProperties:
            type: string
        nodeSelector:
          type: object
          additionalProperties:
            type: string
        tolerations:
          type: array
          items:
            type: object
            properties:
              key:
                type: string
              operator:
                type: string
                enum:
                  - Equal
                  - Exists
              value:
                type: string
              effect:
                type: string
                enum:
                  - NoSchedule
                  - PreferNoSchedule
                  - NoExecute
              tolerationSeconds:
                type: integer
            additionalProperties: true
        priorityClassName:
          type: string
        kind:
          type: string
          const: nginx
        replicas:
          type: integer
          minimum: 1
          maximum: 50
        image:
          type: string
          minLength: 1
          maxLength: 512
        html:
          $ref: "#/components/schemas/HtmlOptions"
        volume:
          oneOf:
            - $ref: "#/components/schemas/EmptyDirPersistence"
            - $ref: "#/components/schemas/ClaimPersistence"
        resources:
          $ref: "#/components/schemas/ResourceOptions"
        imagePullSecrets:
          description: Names of Secrets in the namespace with credentials for the registry.
          type: array
          items:
            type: string
          maxItems: 16
        podSecurity:
          description: "Default: the image starts as root."
          type: string
          enum:
            - restricted
            - arbitrary-uid
      required:
        - kind
        - replicas
        - image
        - html
        - volume
        - resources
      additionalProperties: false
    HtmlOptions:
      description: The content that each replica of a web app serves.
      oneOf:
        - type: object
          properties:
            source:
              type: string
              const: generated
          required:
            - source
          additionalProperties: false
        - type: object
          properties:
            source:
              type: string
              const: inline
            pages:
              $ref: "#/components/schemas/InlinePages"
          required:
            - source
            - pages
          additionalProperties: false
        - description: A repository that an init container clones. Each replica gets the
            folder of its ordinal, or everything if there are no such folders.
          type: object
          properties:
            source:
              type: string
              const: git
            repository:
              type: string
              maxLength: 512
            ref:
              type: string
              maxLength: 255
            image:
              type: string
              minLength: 1
              maxLength: 512
          required:
            - source
            - repository
            - image
          additionalProperties: false
    InlinePages:
      description: 'Pages by ordinal. A key is in decimal, as in `{ "0": "<h1>..." }`.'
      type: object
      additionalProperties:
        type: string
    PreflightReport:
      type: object
      properties:
        findings:
          type: array
          items:
            $ref: "#/components/schemas/PreflightFinding"
        allowed:
          description: No finding is a refusal.
          type: boolean
      required:
        - findings
        - allowed
      additionalProperties: false
    PreflightFinding:
      type: object
      properties:
        check:
          $ref: "#/components/schemas/PreflightCheckName"
        level:
          description: A `refusal` prevents all writes. `unknown` means that the check
            could not run.
          type: string
          enum:
            - pass
            - warning
            - unknown
            - refusal
        sentence:
          description: What was found, on which object.
          type: string
        next:
          description: How to fix it. Absent if no action is needed.
          type: string
        page:
          description: The page of the existing app, from the root of Backstage.
          type: string
      required:
        - check
        - level
        - sentence
      additionalProperties: false
    PreflightCheckName:
      description: The preflight checks, in the order in which they are reported.
      type: string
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
    CreateAppResult:
      type: object
      properties:
        dryRun:
          type: boolean
        outcome:
          description: >-
            - `done`: all objects match the request.

            - `refused`: the preflight failed; nothing was written.

            - `failed`: a write was rejected; `changes` lists what exists so
            far.
          type: string
          enum:
            - done
            - refused
            - failed
        preflight:
          $ref: "#/components/schemas/PreflightReport"
        security:
          description: "For Consul, unless refused: what the app has. An existing app
            keeps what the request omits."
          type: object
          properties:
            tls:
              type: boolean
            acls:
              type: boolean
          required:
            - tls
            - acls
          additionalProperties: false
        changes:
          description: In the order in which they are written.
          type: array
          items:
            $ref: "#/components/schemas/ObjectChange"
        notes:
          description: Additional notes, one sentence each. For example, only the schema
            was checked because the namespace does not exist yet.
          type: array
          items:
            type: string
        failure:
          description: The object that failed, the cause, and how to continue or clean up.
          $ref: "#/components/schemas/WriteFailure"
      required:
        - dryRun
        - outcome
        - preflight
        - changes
        - notes
      additionalProperties: false
