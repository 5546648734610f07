// Generated from plugins/stateful-apps-backend/src/schema/generated/openapi.yaml.
// Do not edit. Run `yarn openapi:generate`.
/* eslint-disable */
import type { SentAppView } from '../../views/sentView';
import type * as model from '../../model';
import type { Conforming, SentAppStreamMessage } from '../bodyTypes';

export interface paths {
    "/apps": {
        parameters: {
        };
        get: operations["ListApps"];
    };
    "/entities": {
        parameters: {
        };
        get: operations["ListEntities"];
    };
    "/events": {
        parameters: {
        };
        get: operations["WatchFleet"];
    };
    "/apps/{cluster}/{namespace}/{name}": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetApp"];
    };
    "/apps/{cluster}/{namespace}/{name}/events": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["WatchApp"];
    };
    "/apps/{cluster}/{namespace}/{name}/history": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetHistory"];
    };
    "/apps/{cluster}/{namespace}/{name}/timeline": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetTimeline"];
    };
    "/apps/{cluster}/{namespace}/{name}/trends": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetTrends"];
    };
    "/apps/{cluster}/{namespace}/{name}/advice": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetAdvice"];
    };
    "/apps/{cluster}/{namespace}/{name}/server-views": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetServerViews"];
    };
    "/apps/{cluster}/{namespace}/{name}/repair-plan": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetRepairPlan"];
        post: operations["PostRepairPlan"];
    };
    "/apps/{cluster}/{namespace}/{name}/repairs": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["ListRepairs"];
        post: operations["StartRepair"];
    };
    "/apps/{cluster}/{namespace}/{name}/repairs/{id}": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
            };
        };
        get: operations["GetRepair"];
    };
    "/apps/{cluster}/{namespace}/{name}/repairs/{id}/backups": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
            };
        };
        get: operations["ListRepairBackups"];
    };
    "/apps/{cluster}/{namespace}/{name}/repairs/{id}/backups/{file}": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
                file: string;
            };
        };
        get: operations["ReadRepairBackup"];
    };
    "/apps/{cluster}/{namespace}/{name}/repairs/{id}/cancel": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
            };
        };
        post: operations["CancelRepair"];
    };
    "/apps/{cluster}/{namespace}/{name}/host-confirmations": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        post: operations["ConfirmHosts"];
    };
    "/apps/{cluster}/{namespace}/{name}/accepted-losses": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        post: operations["AcceptLoss"];
    };
    "/apps/{cluster}/{namespace}/{name}/backups": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["ListBackups"];
        post: operations["CreateBackup"];
    };
    "/apps/{cluster}/{namespace}/{name}/backups/runs/{runId}": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                runId: string;
            };
        };
        get: operations["GetBackupRun"];
    };
    "/apps/{cluster}/{namespace}/{name}/backups/upload": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        post: operations["UploadBackup"];
    };
    "/apps/{cluster}/{namespace}/{name}/backups/{id}/download": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["backupId"];
            };
        };
        get: operations["DownloadBackup"];
    };
    "/apps/{cluster}/{namespace}/{name}/backups/{id}/diff": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["backupId"];
            };
        };
        get: operations["GetBackupDiff"];
    };
    "/apps/{cluster}/{namespace}/{name}/backups/{id}/rehearsals": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["backupId"];
            };
        };
        post: operations["RehearseBackup"];
    };
    "/apps/{cluster}/{namespace}/{name}/restore-tests": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["ListAppRestoreTests"];
        post: operations["StartRestoreTest"];
    };
    "/apps/{cluster}/{namespace}/{name}/restore-tests/{id}": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["testId"];
            };
        };
        get: operations["GetRestoreTest"];
    };
    "/apps/{cluster}/{namespace}/{name}/restore-tests/{id}/log": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["testId"];
            };
        };
        get: operations["GetRestoreTestLog"];
    };
    "/apps/{cluster}/{namespace}/{name}/restore-tests/{id}/accept": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["testId"];
            };
        };
        post: operations["AcceptRestoreTest"];
    };
    "/restore-tests": {
        parameters: {
        };
        get: operations["ListRestoreTests"];
    };
    "/forecast": {
        parameters: {
        };
        post: operations["GetClusterForecast"];
    };
    "/nodes": {
        parameters: {
        };
        get: operations["ListNodes"];
    };
    "/apps/{cluster}/{namespace}/{name}/forecast": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        post: operations["GetForecast"];
    };
    "/apps/{cluster}/{namespace}/{name}/drain-order": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetDrainOrder"];
    };
    "/apps/{cluster}/{namespace}/{name}/recovery-check": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetRecoveryCheck"];
        post: operations["CheckRecovery"];
    };
    "/apps/{cluster}/{namespace}/{name}/logs": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetLogs"];
    };
    "/apps/{cluster}/{namespace}/{name}/logs/events": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["WatchLogs"];
    };
    "/apps/{cluster}/{namespace}/{name}/consul-members": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetConsulMembers"];
    };
    "/apps/{cluster}/{namespace}/{name}/consul-voters": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        get: operations["GetConsulVoters"];
    };
    "/apps/{cluster}/{namespace}/{name}/deletion": {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        post: operations["DeleteApp"];
    };
    "/leftover-claims": {
        parameters: {
        };
        get: operations["ListLeftoverClaims"];
    };
    "/activity": {
        parameters: {
        };
        get: operations["ListActivity"];
    };
    "/access": {
        parameters: {
        };
        get: operations["GetAccess"];
    };
    "/setup/check": {
        parameters: {
        };
        post: operations["CheckSetup"];
    };
    "/setup/test-alert": {
        parameters: {
        };
        post: operations["SendTestAlert"];
    };
    "/create/options": {
        parameters: {
        };
        get: operations["GetCreateOptions"];
    };
    "/create/preflight": {
        parameters: {
        };
        post: operations["PreflightApp"];
    };
    "/create": {
        parameters: {
        };
        post: operations["CreateApp"];
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        Error: {
            error: {
                name: string;
                message: string;
                repair?: {
                    id: string;
                    approvedBy: string;
                    approvedAt: components["schemas"]["Instant"];
                    page: string;
                };
            };
            request?: {
                method?: string;
                url?: string;
            };
            response: {
                statusCode: number;
            };
        };
        Instant: string;
        Count: number;
        Bytes: string;
        RepairAction: Record<string, unknown>;
        RaftMark: Record<string, unknown>;
        PlannedBackup: Record<string, unknown>;
        ProtectionState: "failing" | "unprotected" | "local" | "unknown" | "protected" | "no-data";
        RestoreTestState: "failed" | "never" | "not-tested" | "readable" | "passed";
        AdviceReason: "ManagedBySource" | "VolumeLost" | "ClaimLeftBehind" | "CertificateExpires" | "RecoveryBlocked" | "NoPersistence" | "SharedVolume" | "LeaderProbeKillsSurvivors" | "ProbeOnWrongPort" | "ReadinessBlocksStart" | "NoBootstrapExpect" | "BootstrapExpectUnlikeReplicas" | "JoinsOtherNamespace" | "CannotRejoin" | "EvenServers" | "NotKeptApart" | "LeaveCannotWork" | "DoesNotLeave" | "LeaveCutShort" | "NoDisruptionBudget" | "DisruptionBudgetBlocks" | "NoReadinessProbe" | "ReadyBeforeVoting" | "RetentionDeletesData" | "MinQuorumZero" | "AgentTokenLost" | "NoBackup" | "SingleCopy" | "FewCopies" | "VolumeSizeDrift" | "ServiceNotHeadless" | "NoIndexPage" | "SamePage";
        AppListView: {
            items: components["schemas"]["AppSummary"][];
            total: components["schemas"]["Count"];
            counts: {
                healthy: components["schemas"]["Count"];
                healing: components["schemas"]["Count"];
                unknown: components["schemas"]["Count"];
                "needs-person": components["schemas"]["Count"];
            };
            filling?: number;
            protection?: {
                failing: components["schemas"]["Count"];
                unprotected: components["schemas"]["Count"];
                local: components["schemas"]["Count"];
                unknown: components["schemas"]["Count"];
                protected: components["schemas"]["Count"];
                "no-data": components["schemas"]["Count"];
            };
            restoreTests?: {
                failed: components["schemas"]["Count"];
                never: components["schemas"]["Count"];
                "not-tested": components["schemas"]["Count"];
                readable: components["schemas"]["Count"];
                passed: components["schemas"]["Count"];
            };
            clusters: components["schemas"]["ClusterStatusView"][];
            nextCursor?: string;
            revision: components["schemas"]["Count"];
            asOf: components["schemas"]["Instant"];
            sentAt: components["schemas"]["Instant"];
            loading?: boolean;
            problems?: string[];
            deleted?: components["schemas"]["DeletedAppView"][];
            lost?: components["schemas"]["LostAppView"][];
        };
        AppSummary: {
            id: string;
            kind: components["schemas"]["AppKindName"];
            provider?: string;
            state: components["schemas"]["HealthState"];
            checked?: components["schemas"]["Checked"];
            sentence?: string;
            canLose?: components["schemas"]["Count"];
            storage: components["schemas"]["Survival"];
            usedPercent?: components["schemas"]["Count"];
            isFilling?: boolean;
            identities: string;
            entityRefs?: string[];
            owners?: string[];
            changedAt?: components["schemas"]["Instant"];
            protection?: components["schemas"]["Protection"];
            backup?: components["schemas"]["BackupStatus"];
            snapshotAt?: string;
            hasSingleCopy?: boolean;
            hasUnknownCopies?: boolean;
            hasBackupTool?: boolean;
            copies?: components["schemas"]["Count"];
            since?: string;
            details?: {
                reason: string;
                replicas: components["schemas"]["Count"];
                readyReplicas: components["schemas"]["Count"];
                images: string[];
                recommendations: string[];
            };
        };
        AppKindName: "consul" | "web" | "other";
        HealthState: "healthy" | "healing" | "unknown" | "needs-person";
        Checked: "pods" | "members";
        Survival: "survives-pod" | "dies-with-node" | "dies-with-pod" | "dies-with-container" | "not-data" | "unknown";
        Protection: {
            state: components["schemas"]["ProtectionState"];
            code?: components["schemas"]["ProtectionCode"];
            reason: string;
            newestAt?: components["schemas"]["Instant"];
            schedule?: components["schemas"]["ProtectionSchedule"];
            lastRestore?: components["schemas"]["RestoreTrial"];
            test?: components["schemas"]["RestoreTestStatus"];
            survives?: {
                pvc: components["schemas"]["SurvivalAnswer"];
                node: components["schemas"]["SurvivalAnswer"];
                namespace: components["schemas"]["SurvivalAnswer"];
                cluster: components["schemas"]["SurvivalAnswer"];
            };
            volumes?: components["schemas"]["ProtectedVolume"][];
            tools?: components["schemas"]["BackupToolStatus"][];
            restores?: components["schemas"]["ToolRestore"][];
            isStated?: boolean;
            isPending?: boolean;
            isSchedulable?: boolean;
        };
        ProtectionCode: "DataLost" | "DataUnconfirmed" | "NoData" | "TestFailed" | "TestRefused" | "Covered" | "ScheduleFailing" | "ToolFailing" | "CopyInDoubt" | "LocationUnknown" | "ToolUnknown" | "CopyUnusable" | "LocalOnly" | "Unreadable" | "RunPending" | "ToolDeclared" | "ToolIdle" | "NotSchedulable" | "NotScheduled";
        ProtectionSchedule: {
            text: string;
            intervalSeconds: components["schemas"]["Count"];
            nextAt?: components["schemas"]["Instant"];
            isRunning?: boolean;
            tool?: string;
        };
        RestoreTrial: {
            kind: "restore" | "rehearsal";
            triedAt: components["schemas"]["Instant"];
        };
        RestoreTestStatus: {
            state: components["schemas"]["RestoreTestState"];
            reason: string;
            testedAt?: components["schemas"]["Instant"];
            last?: components["schemas"]["RestoreTest"];
            isRepeated?: boolean;
            running?: components["schemas"]["RestoreTest"];
            schedule?: string;
            nextAt?: components["schemas"]["Instant"];
            skipped?: string;
            isAcceptable?: boolean;
        };
        RestoreTest: {
            id: string;
            state: "running" | "passed" | "failed" | "not-tested";
            code?: components["schemas"]["RestoreTestCode"];
            reason: string;
            engine: components["schemas"]["RestoreTestEngine"];
            trigger: "schedule" | "manual" | "retest";
            copy: string;
            ordinal?: components["schemas"]["Count"];
            takenAt?: components["schemas"]["Instant"];
            startedAt: components["schemas"]["Instant"];
            finishedAt?: components["schemas"]["Instant"];
            usableSeconds?: components["schemas"]["Count"];
            counts?: components["schemas"]["RestoreTestCounts"];
            startedBy?: string;
            acceptedBy?: string;
        };
        RestoreTestCode: "Shrunk" | "Damaged" | "NoFiles" | "Emptied" | "NoProgram" | "OutOfMemory" | "NoAccess" | "NotOpened" | "NoResult" | "SnapshotRefused" | "NotStarted" | "NotAllowed" | "TimedOut" | "GaveWay";
        RestoreTestEngine: "postgresql" | "mysql" | "redis" | "mongodb" | "etcd" | "consul" | "files";
        RestoreTestCounts: {
            tables?: components["schemas"]["Count"];
            rows?: components["schemas"]["Count"];
            keys?: components["schemas"]["Count"];
            files?: components["schemas"]["Count"];
            bytes?: components["schemas"]["Count"];
            revisions?: components["schemas"]["Count"];
        };
        SurvivalAnswer: "yes" | "no" | "unknown";
        ProtectedVolume: {
            name: string;
            pvc: components["schemas"]["SurvivingCopy"];
            node: components["schemas"]["SurvivingCopy"];
            namespace: components["schemas"]["SurvivingCopy"];
            cluster: components["schemas"]["SurvivingCopy"];
        };
        SurvivingCopy: {
            answer: components["schemas"]["SurvivalAnswer"];
            basis?: "stated" | "assumed";
            statedBy?: string;
            source?: string;
            takenAt?: components["schemas"]["Instant"];
        };
        BackupToolStatus: {
            name: string;
            state: "failing" | "unknown" | "idle" | "working";
            reason?: string;
        };
        ToolRestore: {
            source: string;
            backup: string;
            takenAt: components["schemas"]["Instant"];
            claims: string[];
            warning: string;
            steps: {
                sentence: string;
                command: string;
            }[];
        };
        BackupStatus: {
            state: "ok" | "failed" | "overdue" | "none";
            lastAt?: components["schemas"]["Instant"];
            graceEndsAt?: components["schemas"]["Instant"];
            missingData?: {
                reason: "KeysDropped" | "Recreated";
                since: components["schemas"]["Instant"];
                message: string;
                backupId?: string;
            };
        };
        ClusterStatusView: {
            name: string;
            title?: string;
            state: "live" | "partial" | "stale" | "failed" | "loading";
            message?: string;
            notLive: components["schemas"]["ResourceFreshness"][];
            configProblems?: string[];
            isLimited?: boolean;
        };
        ResourceFreshness: {
            resource: string;
            state: components["schemas"]["FreshnessState"];
            since: components["schemas"]["Instant"];
            message?: string;
            missingVerb?: "list" | "watch";
            isClusterWide?: boolean;
        };
        FreshnessState: "loading" | "live" | "partial" | "stale" | "forbidden" | "failed";
        DeletedAppView: {
            claims: string[];
            volumes: string[];
            secrets: string[];
            pods: string[];
            snapshots: string[];
            snapshotContents?: string[];
            remoteSnapshots?: string[];
            backups: {
                id: string;
                createdAt: components["schemas"]["Instant"];
            }[];
            restores?: components["schemas"]["ToolRestore"][];
            unknown: ("claims" | "volumes" | "secrets" | "pods" | "snapshots" | "snapshotContents" | "remoteSnapshots" | "backups")[];
            ref: components["schemas"]["AppRef"];
            deletedAt: components["schemas"]["Instant"];
            owners?: string[];
            schedule?: string;
        };
        AppRef: {
            cluster: string;
            namespace: string;
            name: string;
        };
        LostAppView: {
            ref: components["schemas"]["AppRef"];
            reason: "unlisted" | "unreachable";
            retained?: components["schemas"]["RetainedSetsView"];
            backups: {
                id: string;
                createdAt: components["schemas"]["Instant"];
            }[];
            unknown: ("remoteSnapshots" | "backups")[];
        };
        RetainedSetsView: {
            items: components["schemas"]["RetainedSetView"][];
            omitted?: components["schemas"]["Count"];
        };
        RetainedSetView: {
            name: string;
            takenAt?: string;
            contents: {
                name: string;
                claim: string;
            }[];
            isRecorded?: boolean;
            command: string;
        };
        DescribedEntitiesView: {
            items: components["schemas"]["DescribedEntity"][];
            complete: boolean;
            incompleteClusters?: string[];
            clusters: components["schemas"]["ClusterStatusView"][];
        };
        DescribedEntity: {
            ref: components["schemas"]["AppRef"];
            entityRef: string;
            description: components["schemas"]["EntityDescription"];
            createdAt?: components["schemas"]["Instant"];
        };
        EntityDescription: {
            owner: string;
            title?: string;
            description?: string;
            system?: string;
            lifecycle?: string;
            tags?: string[];
        };
        FleetStreamMessage: {
            type: "changes";
            revision: components["schemas"]["Count"];
            asOf: components["schemas"]["Instant"];
            sentAt: components["schemas"]["Instant"];
            changed: components["schemas"]["AppSummary"][];
            removed: components["schemas"]["AppRef"][];
            clusters?: components["schemas"]["ClusterStatusView"][];
            problems?: string[];
        } | components["schemas"]["Heartbeat"] | {
            type: "resync";
            revision: components["schemas"]["Count"];
            reason: string;
        } | components["schemas"]["StreamError"];
        Heartbeat: {
            type: "heartbeat";
            revision: components["schemas"]["Count"];
            asOf: components["schemas"]["Instant"];
            sentAt: components["schemas"]["Instant"];
        };
        StreamError: {
            type: "error";
            revision: components["schemas"]["Count"];
            message: string;
        };
        AppView: {
            ref: components["schemas"]["AppRef"];
            kind: components["schemas"]["AppKindName"];
            provider?: string;
            revision: number;
            asOf: components["schemas"]["Instant"];
            sentAt: components["schemas"]["Instant"];
            verdict: components["schemas"]["Verdict"];
            operation?: {
                id: string;
                repair: string;
                state: "running" | "unfinished";
                step: number;
                steps: number;
            };
            set: components["schemas"]["SetView"];
            siblings?: {
                name: string;
                readyPods: number;
                isReadable?: boolean;
            }[];
            description?: {
                members: components["schemas"]["Count"];
                votes?: {
                    value: boolean;
                    source: "app" | "annotation" | "config" | "image" | "template";
                } & {
                    [key: string]: unknown;
                };
                data?: {
                    value: "all" | "part" | "own" | "none";
                    source: "app" | "annotation" | "config" | "image" | "template";
                } & {
                    [key: string]: unknown;
                };
                volumes?: {
                    value: string[];
                    source: "app" | "annotation" | "config" | "image" | "template";
                } & {
                    [key: string]: unknown;
                };
            };
            quorum?: components["schemas"]["QuorumView"];
            certificateExpiresAt?: components["schemas"]["Instant"];
            identities: components["schemas"]["IdentityView"][];
            otherMembers?: components["schemas"]["MemberView"][];
            leftoverClaims?: components["schemas"]["ClaimView"][];
            settings?: components["schemas"]["DetectedSetting"][];
            notLive?: components["schemas"]["ResourceFreshness"][];
            probingOff?: string;
            usageUnknown?: string;
            entityRefs?: string[];
            pointedAt?: string[];
            timeline?: components["schemas"]["Count"];
            advice?: {
                high: components["schemas"]["Count"];
                medium: components["schemas"]["Count"];
                low: components["schemas"]["Count"];
            };
            adviceReasons?: components["schemas"]["AdviceReason"][];
            copies?: number;
            keptStorage?: components["schemas"]["Survival"];
            hasOneRevision?: boolean;
            protection?: components["schemas"]["Protection"];
            loss?: components["schemas"]["OpenLoss"];
            backup?: components["schemas"]["BackupStatus"];
            snapshots?: components["schemas"]["SnapshotsView"];
            hasSingleCopy?: boolean;
            hasUnknownCopies?: boolean;
            hasBackupTool?: boolean;
        };
        Verdict: {
            state: components["schemas"]["HealthState"];
            reason: string;
            sentence: string;
            since?: components["schemas"]["Instant"];
            next?: components["schemas"]["NextStep"];
            evidence: components["schemas"]["Evidence"][];
            escalatedFrom?: {
                state: components["schemas"]["HealthState"];
                reason: string;
            };
            checked?: components["schemas"]["Checked"];
        };
        NextStep: {
            sentence: string;
            since?: components["schemas"]["Instant"];
            command?: string;
            by?: string;
            requests?: components["schemas"]["RepairRequest"][];
        };
        RepairRequest: {
            repair: "quorum";
        } | {
            repair: "release-pod";
            ordinal: components["schemas"]["Count"];
        } | {
            repair: "recreate-claim";
            ordinal: components["schemas"]["Count"];
        } | {
            repair: "restart-pod";
            ordinal: components["schemas"]["Count"];
        } | {
            repair: "refresh-volume";
            ordinal: components["schemas"]["Count"];
        } | {
            repair: "remove-peer";
            nodeId: string;
        } | {
            repair: "force-leave";
            member: string;
        } | {
            repair: "free-rollout";
        } | {
            repair: "restart";
        } | {
            repair: "roll-back";
        } | {
            repair: "scale";
            replicas: number;
        } | {
            repair: "update";
            settings: components["schemas"]["SettingsPatch"];
        } | {
            repair: "upgrade";
            image: string;
        } | {
            repair: "renew-certificate";
        } | {
            repair: "set-schedule";
            schedule: string;
            scheduleOf?: "restore-tests";
        } | {
            repair: "form-cluster";
        } | {
            repair: "finish";
        } | {
            repair: "rescue-claim";
            claim: string;
        } | {
            repair: "expand-volumes";
            size: string;
            template?: string;
        } | {
            repair: "add-storage";
            size: string;
            storageClass?: string;
        } | {
            repair: "delete-claim";
            claim: string;
        } | {
            repair: "snapshot-volumes";
            ordinal?: components["schemas"]["Count"];
            name?: string;
        } | {
            repair: "delete-copy";
        } | {
            repair: "copy-snapshot";
            snapshot: string;
            ordinal?: components["schemas"]["Count"];
        } | {
            repair: "restore-volumes";
            snapshot: string;
            ordinal?: components["schemas"]["Count"];
        } | {
            repair: "delete-snapshot";
            snapshot: string;
        } | {
            repair: "restore";
            backup: string;
            keys?: string[];
            prefix?: string;
            safetyBackup?: "skip";
        };
        SettingsPatch: {
            [key: string]: unknown;
        };
        Evidence: {
            object: string;
            field: string;
            value: string;
            at?: components["schemas"]["Instant"];
        };
        SetView: {
            replicas: components["schemas"]["Count"];
            readyReplicas: components["schemas"]["Count"];
            startOrdinal: components["schemas"]["Count"];
            podManagementPolicy?: "Parallel";
            updateStrategy?: "OnDelete";
            unknownStrategy?: string;
            source?: {
                tool: "Argo CD" | "Flux" | "Helm" | "Operator";
                name: string;
                isInferred?: boolean;
            };
            partition?: components["schemas"]["Count"];
            claimRetention?: {
                whenDeleted: "Retain" | "Delete";
                whenScaled: "Retain" | "Delete";
            };
            currentRevision?: string;
            updateRevision?: string;
            rollout?: string;
            service: string;
            isCreated?: boolean;
            address?: {
                service: string;
                scheme: "http" | "https";
                port: number;
                isHeadless?: boolean;
            };
            serviceHeadless: "yes" | "no" | "missing" | "unknown";
            budgets?: {
                name: string;
                disruptionsAllowed: components["schemas"]["Count"];
            }[];
            apart?: {
                verdict: "kept" | "by-chance" | "shared";
                sentence: string;
            };
        };
        QuorumView: {
            leader?: string;
            voters?: components["schemas"]["Count"];
            aliveVoters?: components["schemas"]["Count"];
            needed?: components["schemas"]["Count"];
            unknownVoters?: components["schemas"]["Count"];
            canLose?: components["schemas"]["Count"];
            sentence: string;
        };
        IdentityView: {
            ordinal: components["schemas"]["Count"];
            name: string;
            state: components["schemas"]["HealthState"];
            reason: string;
            sentence: string;
            since?: components["schemas"]["Instant"];
            next?: components["schemas"]["NextStep"];
            wait?: components["schemas"]["WaitView"];
            probeOutput?: string;
            role?: "condemned";
            pod?: components["schemas"]["PodView"];
            place?: components["schemas"]["PlaceView"];
            dns?: components["schemas"]["DnsView"];
            waitsFor?: string;
            turn?: {
                at: number;
                of: number;
            };
            volumes: components["schemas"]["VolumeView"][];
            data?: "present" | "only-copy" | "empty" | "started-empty";
            member?: components["schemas"]["MemberView"];
            page?: components["schemas"]["PageView"];
            health?: components["schemas"]["MemberHealthView"];
            appRole?: {
                name: string;
                isPrimary?: boolean;
                timeline?: number;
                lagBytes?: number;
            };
            replaced?: components["schemas"]["ReplacementView"];
        };
        WaitView: {
            for: "node" | "provisioner" | "attachment" | "restore";
            since: components["schemas"]["Instant"];
            until: string;
        };
        PodView: {
            uid: string;
            phase: string;
            reason?: string;
            message?: string;
            ready: boolean;
            restarts: components["schemas"]["Count"];
            image?: string;
            createdAt?: components["schemas"]["Instant"];
            deletionAt?: components["schemas"]["Instant"];
            ip?: string;
            revision?: "current" | "update" | "other";
            containers: string[];
        };
        PlaceView: {
            node: string;
            zone?: string;
            nodeReady?: "True" | "False" | "Unknown";
        };
        DnsView: {
            resolvable: "no" | "unknown";
            why?: string;
        };
        VolumeView: {
            earlierData?: "lost" | "unconfirmed";
            name: string;
            mountPath?: string;
            source: string;
            survival: components["schemas"]["Survival"];
            sentence?: string;
            isSurvivalAssumed?: boolean;
            singleCopy?: components["schemas"]["SingleCopy"];
            claim?: components["schemas"]["ClaimView"];
            usedBytes?: components["schemas"]["Count"];
            capacityBytes?: components["schemas"]["Count"];
            inodesUsed?: components["schemas"]["Count"];
            inodes?: components["schemas"]["Count"];
            usedPercent?: components["schemas"]["Count"];
            sharedDisk?: boolean;
            fill?: "full" | "filling";
            fullInSeconds?: components["schemas"]["Count"];
            holdsData?: boolean;
            content?: "scratch" | "maybe-data";
            isGuess?: boolean;
        };
        SingleCopy: "lost-on-move" | "holds-pod" | "unknown-node";
        ClaimView: {
            name?: string;
            uid?: string;
            phase: "Pending" | "Bound" | "Lost" | "Unknown" | "Missing";
            why?: string;
            comesWithPod?: boolean;
            requestedBytes?: components["schemas"]["Count"];
            actualBytes?: components["schemas"]["Count"];
            resize?: {
                state: "in-progress" | "needs-restart" | "failed";
                isDeferred?: boolean;
                sentence: string;
            } & {
                [key: string]: unknown;
            };
            templateBytes?: components["schemas"]["Count"];
            storageClass?: string;
            accessModes?: string[];
            reclaimPolicy?: string;
            volume?: string;
            pinnedTo?: string[];
            deletionAt?: components["schemas"]["Instant"];
            createdAt?: components["schemas"]["Instant"];
            replacedIn?: string;
            replacedBy?: "restore" | "undo";
            isOfAllReplicas?: boolean;
            isAfterLoss?: boolean;
        };
        MemberView: {
            name?: string;
            address?: string;
            nodeId?: string;
            role: "server" | "client";
            gossip: "alive" | "leaving" | "left" | "failed" | "unknown";
            raft?: "leader" | "follower" | "candidate" | "none" | "unknown";
            voter?: boolean;
            lastIndex?: components["schemas"]["Count"];
            lastTerm?: components["schemas"]["Count"];
            lastContactMs?: number;
            build?: string;
            seenAliveBy?: components["schemas"]["Count"][];
            error?: string;
            probedAt?: components["schemas"]["Instant"];
        };
        PageView: {
            path?: string;
            status?: number;
            title?: string;
            sha256?: string;
            bytes?: components["schemas"]["Count"];
            sibling?: "same" | "different";
            sameAs?: components["schemas"]["Count"][];
            error?: string;
            probedAt?: components["schemas"]["Instant"];
        };
        MemberHealthView: {
            id?: string;
            role: "leader" | "follower" | "learner" | "electing" | "unknown";
            hasLeader?: boolean;
            serving?: boolean;
            stopBlocker?: string;
            applied?: components["schemas"]["Count"];
            lag?: components["schemas"]["Count"];
            isBehind?: boolean;
            problems?: components["schemas"]["MemberProblem"][];
            error?: string;
            probedAt?: components["schemas"]["Instant"];
        };
        MemberProblem: {
            severity: "warning" | "critical";
            message: string;
            fix?: string;
            effect?: "writes-fail" | "catching-up" | "unchecked";
        };
        ReplacementView: {
            at: components["schemas"]["Instant"];
            fromUid: string;
            toUid?: string;
            claim: "same" | "new" | "none" | "unknown";
            nodeId: "same" | "new" | "unknown";
        } & {
            [key: string]: unknown;
        };
        DetectedSetting: {
            name: string;
            value: string;
            source: "args" | "config" | "env" | "ports" | "image" | "default" | "server" | "annotation";
        };
        OpenLoss: {
            at: components["schemas"]["Instant"];
            warning?: string;
            earlierAt?: components["schemas"]["Instant"];
            question?: {
                text: string;
                changes: string[];
                mayBeCopied: boolean;
                yes: string;
                no: string;
            };
        };
        SnapshotsView: {
            items: components["schemas"]["SnapshotView"][];
            omitted?: components["schemas"]["Count"];
            unavailable?: string;
            newestAt?: string;
            notRestored?: string;
            copy?: components["schemas"]["SnapshotCopyView"];
            retained?: components["schemas"]["RetainedSetsView"];
        };
        SnapshotView: {
            name: string;
            claim: string;
            ordinal: components["schemas"]["Count"];
            state: "ready" | "pending" | "deleting";
            takenAt?: string;
            bytes?: number;
            error?: string;
            set?: string;
            scheduledSet?: string;
            deletionPolicy?: string;
            isForeign?: boolean;
            isImported?: boolean;
            isAfterLoss?: boolean;
            isSuperseded?: boolean;
            test?: "passed" | "failed";
        };
        SnapshotCopyView: {
            pod: string;
            snapshot: string;
            ordinal: components["schemas"]["Count"];
            state: "provisioning" | "provisioned" | "deleting";
            problem?: string;
            expiresAt: components["schemas"]["Instant"];
            command: string;
        };
        AppStreamMessage: {
            type: "view";
            revision: components["schemas"]["Count"];
            view: components["schemas"]["AppView"];
        } | components["schemas"]["Heartbeat"] | {
            type: "gone";
            revision: components["schemas"]["Count"];
            reason: string;
        } | components["schemas"]["StreamError"];
        HistoryView: {
            items: ({
                at: components["schemas"]["Instant"];
                fromUid: string;
                toUid: string;
                claim: "same" | "new" | "none" | "unknown";
                nodeId: "same" | "new" | "unknown";
                ordinal: components["schemas"]["Count"];
            } & {
                [key: string]: unknown;
            })[];
        };
        TimelineView: {
            asOf: components["schemas"]["Instant"];
            items: components["schemas"]["TimelineEntry"][];
            scheduledRuns?: components["schemas"]["BackupRun"][];
            nextCursor?: string;
        };
        TimelineEntry: {
            at: components["schemas"]["Instant"];
            lane: components["schemas"]["TimelineLane"];
            ordinal?: components["schemas"]["Count"];
            reason: string;
            sentence: string;
            state?: components["schemas"]["HealthState"];
            was?: components["schemas"]["HealthState"];
            initiator?: string;
            evidence: components["schemas"]["Evidence"][];
        };
        TimelineLane: "verdict" | "identity" | "member" | "claim" | "cluster" | "action";
        BackupRun: {
            id: string;
            trigger: components["schemas"]["BackupTrigger"];
            state: "running" | "succeeded" | "failed";
            startedAt: components["schemas"]["Instant"];
            finishedAt?: components["schemas"]["Instant"];
            backupId?: string;
            bytes?: components["schemas"]["Count"];
            error?: string;
        };
        BackupTrigger: "manual" | "schedule" | "after-repair" | "quorum-lost" | "safety" | "upload";
        TrendsView: {
            range: components["schemas"]["TrendRange"];
            from: string;
            asOf: components["schemas"]["Instant"];
            stepMs: components["schemas"]["Count"];
            lanes: components["schemas"]["StateLane"][];
            events: components["schemas"]["TrendEvent"][];
            replicationLag: components["schemas"]["TrendMetric"];
            writeRate: components["schemas"]["TrendMetric"];
            volumeUsage: components["schemas"]["TrendMetric"];
            backupSize: components["schemas"]["TrendMetric"];
        };
        TrendRange: "1h" | "24h" | "7d";
        StateLane: {
            ordinal?: components["schemas"]["Count"];
            spans: components["schemas"]["StateSpan"][];
        };
        StateSpan: {
            from: string;
            to: string;
            state: components["schemas"]["HealthState"];
            isLeader?: boolean;
        };
        TrendEvent: {
            at: components["schemas"]["Instant"];
            type: "replacement" | "repair" | "backup" | "backup-failed";
            ordinal?: components["schemas"]["Count"];
            message?: string;
        };
        TrendMetric: {
            series: components["schemas"]["TrendSeries"][];
            total: components["schemas"]["Count"];
        };
        TrendSeries: {
            name: string;
            values: (number | null)[];
        };
        AdviceView: {
            items: components["schemas"]["AdviceItem"][];
            notChecked: {
                reason: components["schemas"]["AdviceReason"];
                why: string;
            }[];
            source?: components["schemas"]["AdviceSource"];
            annotationError?: string;
            asOf: components["schemas"]["Instant"];
        };
        AdviceItem: {
            reason: components["schemas"]["AdviceReason"];
            severity: components["schemas"]["AdviceSeverity"];
            sentence: string;
            risk: string;
            remedy: string;
            evidence: components["schemas"]["Evidence"][];
            where: string;
            patch?: components["schemas"]["AdvicePatch"];
            commands?: string[];
            requests?: components["schemas"]["RepairRequest"][];
            isDismissed?: boolean;
        };
        AdviceSeverity: "high" | "medium" | "low";
        AdvicePatch: {
            type: "strategic" | "json" | "create";
            object: components["schemas"]["ObjectRef"];
            yaml: string;
            remakes: boolean;
        };
        ObjectRef: {
            apiVersion: string;
            kind: string;
            namespace?: string;
            name: string;
        };
        AdviceSource: {
            tool: "Argo CD" | "Flux" | "Helm" | "Operator";
            name: string;
            isInferred?: boolean;
        };
        ServerViewsView: {
            servers: components["schemas"]["ServerAnswers"][];
            members: string[];
            otherClients: components["schemas"]["Count"];
            comparedWith?: {
                name: string;
                leads: boolean;
            };
            differences: components["schemas"]["ServerDifference"][];
            notTold: {
                servers: string[];
                why: string;
            }[];
            asOf: components["schemas"]["Instant"];
        };
        ServerAnswers: {
            ordinal: components["schemas"]["Count"];
            name: string;
            at?: components["schemas"]["Instant"];
            members?: components["schemas"]["GossipSight"][];
            state?: "leader" | "follower" | "candidate" | "shutdown" | "unknown";
            leader?: string;
            term?: components["schemas"]["Count"];
            lastIndex?: components["schemas"]["Count"];
            lastTerm?: components["schemas"]["Count"];
            peers?: components["schemas"]["RaftPeerView"][];
        };
        GossipSight: {
            name: string;
            status: "alive" | "leaving" | "left" | "failed" | "unknown" | "absent";
            address?: string;
        };
        RaftPeerView: {
            name: string;
            voter?: boolean;
        };
        ServerDifference: {
            reason: components["schemas"]["ServerDifferenceReason"];
            servers: components["schemas"]["Count"][];
            fields: components["schemas"]["ServerViewField"][];
            member?: string;
            sentence: string;
            explanation: string;
        };
        ServerDifferenceReason: "TwoLeaders" | "ViewsDisagree" | "LeaderUnheard" | "Empty" | "VoterUnseen" | "OtherPeers" | "OtherTerm" | "LogBehind" | "KnownElsewhere" | "SeenDifferently";
        ServerViewField: "members" | "state" | "leader" | "term" | "log" | "peers";
        RepairPlanView: {
            guards: components["schemas"]["GuardResult"][];
            refusedBy?: components["schemas"]["RepairGuard"];
            notChecked?: string[];
            risks?: components["schemas"]["RepairRisk"][];
            notes?: string[];
            followUp?: string[];
            wait?: components["schemas"]["RepairWait"];
            strategy?: components["schemas"]["RepairStrategy"];
            why?: string;
            survivors: components["schemas"]["SurvivorView"][];
            loss?: components["schemas"]["LossStatement"];
            steps: components["schemas"]["RepairStep"][];
            untouched: string[];
            revision?: string;
            nextOrdinal?: components["schemas"]["Count"];
            snapshotName?: string;
            finishes?: {
                id: string;
                request: components["schemas"]["RepairRequest"];
            };
            leftOut?: string[];
            changes?: components["schemas"]["ObjectChange"][];
            settings?: Record<string, unknown>;
            backup?: components["schemas"]["PlannedBackup"];
            madeAt: components["schemas"]["Instant"];
            expiresAt: components["schemas"]["Instant"];
            id: string;
            asOf: components["schemas"]["Instant"];
            missingAccess?: string;
            cannotConfirm?: string;
        };
        GuardResult: {
            guard: components["schemas"]["RepairGuard"];
            outcome: "pass" | "fail" | "unknown";
            sentence: string;
            evidence: components["schemas"]["Evidence"][];
            command?: string;
            passesAt?: components["schemas"]["Instant"];
            isUnchanged?: boolean;
            next?: components["schemas"]["RepairRequest"][];
            hosts?: components["schemas"]["UnconfirmedHost"][];
        };
        RepairGuard: "QuorumLost" | "NoWayBack" | "LostServersFenced" | "BestSurvivor" | "NobodyElseActs" | "CanFormAgain" | "Applies" | "HasLeader" | "GoneForGood" | "DataKept" | "OthersHaveData" | "PrimaryKept" | "QuorumKept" | "DisruptionAllowed" | "CanStart" | "VersionStep" | "BackupCompatible" | "CanRestore" | "EnoughMemory" | "FederationKept" | "Admitted";
        UnconfirmedHost: {
            id: string;
            node: string;
            providerId?: string;
        };
        RepairRisk: {
            code: components["schemas"]["RepairRiskCode"];
            sentence: string;
            isRequired?: boolean;
            rejections?: string[];
        };
        RepairRiskCode: "EmptyDirCleared" | "ContainerDataLost" | "HostPathDataLeft" | "MajorityRemoved" | "EmptyReplica" | "EmptyStart" | "UnpacedRollout" | "PendingRevision" | "FieldManaged" | "Autoscaled" | "GossipKeyUnverified" | "LowMemory" | "ConsulDowngrade" | "CopyFailedTest" | "PartialRestore" | "RestoredFilesChanged" | "DisruptionBudgetExceeded" | "OrderedStart" | "AttributesClassDiffers" | "BrokenReplication" | "MemoryDataLost" | "SurvivorStopped" | "ManualFailover" | "ShardRemoved" | "SharedClaim" | "LicenseUnverified" | "WriteMayBeRejected" | "MemoryReduced" | "EditOverwritten" | "NoNodeFits" | "NodeBeingRemoved" | "HostDataGivenUp" | "VoterNotRemoved" | "ReplicasMayDiffer" | "ClaimManaged" | "OperatorBypassed" | "DataUnavailable";
        RepairWait: {
            until: string;
            sentence: string;
            strategy?: components["schemas"]["RepairStrategy"];
            loss?: Record<string, unknown>;
            steps: {
                sentence: string;
                isPointOfNoReturn?: boolean;
            }[];
        };
        RepairStrategy: "restart-in-place" | "save-and-rebuild";
        SurvivorView: {
            name: string;
            nodeId: string;
            lastTerm: components["schemas"]["Count"];
            lastIndex: components["schemas"]["Count"];
            isLogHidden?: boolean;
        };
        LossStatement: {
            sentence: string;
            atLeast: components["schemas"]["Count"];
            replicas?: string[];
            hasOtherCopy?: boolean;
            isPagesOnly?: boolean;
            highest?: components["schemas"]["RaftMark"];
            isSurvivorStale?: boolean;
            openServices?: string[];
            isForeignBackup?: boolean;
        };
        RepairStep: {
            sentence: string;
            commands: string[];
            expects: string;
            isPointOfNoReturn?: boolean;
            action?: components["schemas"]["RepairAction"];
        };
        ObjectChange: {
            object: components["schemas"]["ObjectRef"];
            change: "created" | "changed" | "unchanged" | "deleted" | "kept";
            diff: string[];
        };
        RepairsView: {
            repairs: components["schemas"]["RepairRun"][];
            nextCursor?: string;
            off?: string;
            isOffForAll?: boolean;
        };
        RepairRun: {
            id: string;
            ref: components["schemas"]["AppRef"];
            setUid: string;
            request: components["schemas"]["RepairRequest"];
            plan: components["schemas"]["RepairPlan"];
            state: components["schemas"]["RepairState"];
            why?: string;
            notes?: components["schemas"]["RunStatement"][];
            losses?: components["schemas"]["RunStatement"][];
            steps: components["schemas"]["RepairStepRun"][];
            approvedBy: string;
            reason: string;
            approvedAt: components["schemas"]["Instant"];
            endedAt?: components["schemas"]["Instant"];
            isCancelled: boolean;
            isTaskCancelled?: boolean;
            safetyBackup?: string;
            isSafetyBackupFailed?: boolean;
            isBackupRefused?: boolean;
            changes?: components["schemas"]["RestoreChanges"];
            next?: components["schemas"]["RepairRequest"][];
        };
        RepairPlan: {
            guards: components["schemas"]["GuardResult"][];
            refusedBy?: components["schemas"]["RepairGuard"];
            notChecked?: string[];
            risks?: components["schemas"]["RepairRisk"][];
            notes?: string[];
            followUp?: string[];
            wait?: components["schemas"]["RepairWait"];
            strategy?: components["schemas"]["RepairStrategy"];
            why?: string;
            survivors: components["schemas"]["SurvivorView"][];
            loss?: components["schemas"]["LossStatement"];
            steps: components["schemas"]["RepairStep"][];
            untouched: string[];
            revision?: string;
            nextOrdinal?: components["schemas"]["Count"];
            snapshotName?: string;
            finishes?: {
                id: string;
                request: components["schemas"]["RepairRequest"];
            };
            leftOut?: string[];
            changes?: components["schemas"]["ObjectChange"][];
            settings?: Record<string, unknown>;
            backup?: components["schemas"]["PlannedBackup"];
            madeAt: components["schemas"]["Instant"];
            expiresAt: components["schemas"]["Instant"];
        };
        RepairState: "running" | "done" | "stopped" | "needs-person";
        RunStatement: {
            code: string;
            values?: {
                [key: string]: string;
            };
        };
        RepairStepRun: {
            startedAt?: components["schemas"]["Instant"];
            endedAt?: components["schemas"]["Instant"];
            outcome?: "done" | "failed" | "unfinished";
            notes: components["schemas"]["RepairNote"][];
        };
        RepairNote: {
            at: components["schemas"]["Instant"];
            text: string;
            countsOnly?: string;
            output?: string;
            code?: string;
            isLoss?: boolean;
            version?: string;
            backup?: string;
            index?: number;
            emptiedId?: string;
            incoming?: {
                claim: string;
                volume: string;
                policy: string;
            };
        };
        RestoreChanges: {
            warnings: components["schemas"]["RestoreWarning"][];
            keys: components["schemas"]["ChangeTotals"];
            records: components["schemas"]["RecordChanges"][];
            areNamesHidden?: boolean;
        };
        RestoreWarning: {
            code: "vault" | "access-returns" | "access-ends" | "services-vanish" | "locks-change" | "auth-methods" | "ca-changes" | "held-keys" | "prefix-siblings";
            message: string;
            count: components["schemas"]["Count"];
            names?: string[];
            isDataDeleted?: boolean;
        };
        ChangeTotals: {
            added: components["schemas"]["Count"];
            changed: components["schemas"]["Count"];
            removed: components["schemas"]["Count"];
        };
        RecordChanges: {
            type: string;
            title: string;
            totals: components["schemas"]["ChangeTotals"];
            items?: {
                name: string;
                change: "added" | "changed" | "removed";
            }[];
        };
        RepairApproval: {
            id?: string;
            request: components["schemas"]["RepairRequest"];
            planId: string;
            expiresAt: components["schemas"]["Instant"];
            name: string;
            acceptsLoss?: boolean;
            acceptsStaleSurvivor?: boolean;
            acceptsForeignBackup?: boolean;
            acceptsRisks?: string[];
            reason: string;
        };
        RepairBackupsView: {
            backups: components["schemas"]["RepairBackup"][];
            off?: string;
        };
        RepairBackup: {
            name: string;
            bytes: components["schemas"]["Count"];
            sha256: string;
        };
        HostConfirmation: {
            request: components["schemas"]["RepairRequest"];
            hosts: string[];
            names: string[];
        };
        ConfirmedHosts: {
            hosts: components["schemas"]["UnconfirmedHost"][];
        };
        LossAcceptance: {
            at: components["schemas"]["Instant"];
            hasData?: boolean;
        };
        BackupsView: {
            items: components["schemas"]["BackupView"][];
            runs: components["schemas"]["BackupRun"][];
            status: components["schemas"]["BackupStatus"];
            disabled?: string;
            schedule?: {
                text: string;
                source: "annotation" | "config";
                nextAt?: components["schemas"]["Instant"];
                error?: string;
            };
            storeError?: string;
            warnings: string[];
            denied: {
                create?: string;
                upload?: string;
                download?: string;
                restore?: string;
                rehearse?: string;
            };
            recovery?: {
                backupId: string;
                lostAt: components["schemas"]["Instant"];
                message: string;
            };
        };
        BackupView: {
            format: 1;
            id: string;
            app: components["schemas"]["AppRef"];
            setUid: string;
            owners: string[];
            trigger: components["schemas"]["BackupTrigger"];
            createdBy?: string;
            createdAt: components["schemas"]["Instant"];
            uploadedAt?: components["schemas"]["Instant"];
            verifiedAt: components["schemas"]["Instant"];
            consul: {
                index: components["schemas"]["Count"];
                term: components["schemas"]["Count"];
                version?: string;
                edition?: "community" | "enterprise";
                datacenter?: string;
                acl?: boolean;
                nodeIds?: string[];
                clusterId?: string;
            };
            snapshot: {
                bytes: components["schemas"]["Count"];
                sha256: string;
                stateBytes?: components["schemas"]["Count"];
            };
            file: {
                bytes: components["schemas"]["Count"];
                sha256: string;
                recipient: string;
            };
            counts?: components["schemas"]["SnapshotCounts"];
            afterLossAt?: components["schemas"]["Instant"];
            isDuringLoss?: boolean;
            lostClusterId?: string;
            isOfUnhealthyApp?: boolean;
            beforeDrop?: {
                id: string;
                createdAt: components["schemas"]["Instant"];
                keys: components["schemas"]["Count"];
            };
            rehearsal?: components["schemas"]["Rehearsal"];
            isForeign?: boolean;
        };
        SnapshotCounts: {
            [key: string]: components["schemas"]["Count"];
        };
        Rehearsal: {
            id: string;
            backupId: string;
            state: "running" | "passed" | "failed";
            startedAt: components["schemas"]["Instant"];
            startedBy?: string;
            finishedAt?: components["schemas"]["Instant"];
            restoreMs?: number;
            counts?: components["schemas"]["SnapshotCounts"];
            note?: string;
            error?: string;
            code?: components["schemas"]["RestoreTestCode"];
            isRetest?: boolean;
        };
        BackupDiff: {
            backupId: string;
            asOf: components["schemas"]["Instant"];
            totals: {
                added: components["schemas"]["Count"];
                changed: components["schemas"]["Count"];
                removed: components["schemas"]["Count"];
                unchanged: components["schemas"]["Count"];
            };
            items: components["schemas"]["KeyChange"][];
            isTruncated: boolean;
            counts: {
                backup: components["schemas"]["SnapshotCounts"];
                live: components["schemas"]["SnapshotCounts"];
            };
            changes?: components["schemas"]["RestoreChanges"];
        };
        KeyChange: {
            key: string;
            change: "added" | "changed" | "removed";
            values?: {
                backup?: string;
                live?: string;
                isTruncated?: boolean;
            };
        };
        RestoreTestList: {
            items: components["schemas"]["RestoreTestRecord"][];
            nextCursor?: string;
        };
        RestoreTestRecord: {
            cluster: string;
            namespace: string;
            name: string;
            test: components["schemas"]["RestoreTest"];
        };
        RestoreTestRequest: {
            snapshot?: string;
            ordinal?: components["schemas"]["Count"];
        };
        RestoreTestLog: {
            log: string;
        };
        ClusterForecastRequest: {
            cluster: string;
            limit?: number;
            cursor?: string;
            accept?: string[];
            type: "lose-node";
            node: string;
        } | {
            cluster: string;
            limit?: number;
            cursor?: string;
            accept?: string[];
            type: "drain-node";
            node: string;
        } | {
            cluster: string;
            limit?: number;
            cursor?: string;
            accept?: string[];
            type: "replace-nodes";
            nodeSelector?: components["schemas"]["NodeSelector"];
            node?: string;
        } | {
            cluster: string;
            limit?: number;
            cursor?: string;
            accept?: string[];
            type: "zone-outage";
            zone: string;
        };
        NodeSelector: string | {
            [key: string]: string;
        };
        ClusterForecastView: {
            partial: boolean;
            problems: string[];
            notCovered: string;
            asOf: components["schemas"]["Instant"];
            outcome: components["schemas"]["ForecastOutcome"];
            counts: {
                unaffected: components["schemas"]["Count"];
                continues: components["schemas"]["Count"];
                interrupted: components["schemas"]["Count"];
                reduced: components["schemas"]["Count"];
                "at-risk": components["schemas"]["Count"];
                blocked: components["schemas"]["Count"];
                unknown: components["schemas"]["Count"];
                "quorum-lost": components["schemas"]["Count"];
                "data-lost": components["schemas"]["Count"];
            };
            impact: components["schemas"]["ForecastImpact"];
            labelCounts: {
                label: components["schemas"]["ForecastLabel"];
                count: components["schemas"]["Count"];
            }[];
            unhealthy: components["schemas"]["Count"];
            total: components["schemas"]["Count"];
            items: components["schemas"]["AppForecast"][];
            nextCursor?: string;
            gate?: {
                decision: "proceed" | "wait" | "stop";
                findings: string[];
                notes: string[];
            };
        };
        ForecastOutcome: "unaffected" | "continues" | "interrupted" | "reduced" | "at-risk" | "blocked" | "unknown" | "quorum-lost" | "data-lost";
        ForecastImpact: {
            harm: components["schemas"]["ForecastHarm"];
            isBlocked?: boolean;
            isUnknown?: boolean;
        };
        ForecastHarm: "none" | "stays-available" | "others-serve" | "some-pods-stop" | "temporarily-unavailable" | "reduced-capacity" | "at-risk" | "down" | "quorum-lost" | "data-lost";
        ForecastLabel: components["schemas"]["ForecastHarm"] | "blocked" | "unknown";
        AppForecast: {
            outcome: components["schemas"]["ForecastOutcome"];
            impact: components["schemas"]["ForecastImpact"];
            sentence: string;
            staysAvailable?: boolean;
            mayStayAvailable?: boolean;
            staysDown?: boolean;
            details?: string;
            id: string;
            owners: string[];
            state: components["schemas"]["HealthState"];
            isDeleted?: boolean;
        };
        NodesView: {
            partial: boolean;
            problems: string[];
            notCovered: string;
            asOf: components["schemas"]["Instant"];
            items: components["schemas"]["NodeSummary"][];
            actionRequired?: {
                app: string;
                reason: string;
            }[];
        };
        NodeSummary: {
            name: string;
            zone?: string;
            condition?: "NotReady" | "SchedulingDisabled";
            replicas: {
                app: string;
                name: string;
                role?: "leader" | "primary";
                impact?: components["schemas"]["ForecastImpact"];
            }[];
            drain: components["schemas"]["ForecastOutcome"];
            impact: components["schemas"]["ForecastImpact"];
        };
        ForecastQuestion: {
            type: "lose-pods";
            ordinals: components["schemas"]["Count"][];
        } | {
            type: "delete-pods";
            ordinals: components["schemas"]["Count"][];
        } | {
            type: "lose-node";
            node: string;
        } | {
            type: "drain-node";
            node: string;
        } | {
            type: "scale";
            replicas: number;
        } | {
            type: "roll-out";
        } | {
            type: "replace-nodes";
            nodeSelector?: components["schemas"]["NodeSelector"];
            node?: string;
        } | {
            type: "zone-outage";
            zone: string;
        };
        ForecastView: {
            outcome: components["schemas"]["ForecastOutcome"];
            impact: components["schemas"]["ForecastImpact"];
            sentence: string;
            verdict?: string;
            staysAvailable?: boolean;
            mayStayAvailable?: boolean;
            staysDown?: boolean;
            summary?: string;
            steps: components["schemas"]["ForecastStep"][];
            notKnown: string[];
            question: components["schemas"]["ForecastQuestion"];
            notChecked?: string[];
            asOf: components["schemas"]["Instant"];
        };
        ForecastStep: {
            identities: string[];
            sentence: string;
            seconds?: number[];
            quorum?: components["schemas"]["QuorumView"];
            writes?: "yes" | "no" | "unknown";
            lost: string[];
            blockers: components["schemas"]["ForecastBlocker"][];
        };
        ForecastBlocker: {
            reason: "DisruptionBudget" | "AntiAffinity" | "PinnedVolume" | "NoNode" | "NodeLost" | "EmptyDir" | "OrderedReady" | "NotReady" | "OnDelete" | "Partition";
            object: string;
            sentence: string;
        };
        DrainOrderView: {
            sentence: string;
            nodes: components["schemas"]["DrainStep"][];
            otherNodes?: components["schemas"]["Count"];
            asOf: components["schemas"]["Instant"];
        };
        DrainStep: {
            node: string;
            zone?: string;
            identities: string[];
            leads: boolean;
            forecast: components["schemas"]["Forecast"];
        };
        Forecast: {
            outcome: components["schemas"]["ForecastOutcome"];
            impact: components["schemas"]["ForecastImpact"];
            sentence: string;
            verdict?: string;
            staysAvailable?: boolean;
            mayStayAvailable?: boolean;
            staysDown?: boolean;
            summary?: string;
            steps: components["schemas"]["ForecastStep"][];
            notKnown: string[];
        };
        RecoveryCheckView: {
            check?: components["schemas"]["RecoveryCheck"];
            skipped?: string;
            asOf: components["schemas"]["Instant"];
        };
        RecoveryCheck: {
            checkedAt: components["schemas"]["Instant"];
            scenarios: components["schemas"]["RecoveryResult"][];
            podRejection?: string;
        };
        RecoveryResult: {
            scenario: components["schemas"]["RecoveryScenario"];
            outcome: "passed" | "blocked" | "not-checked";
            obstacle?: string;
            notChecked: string[];
            isUnanswered?: boolean;
        };
        RecoveryScenario: "majority-lost" | "all-lost" | "restore-volumes";
        LogsView: {
            revision: components["schemas"]["Count"];
            sources: components["schemas"]["LogSourceView"][];
            entries: components["schemas"]["LogEntry"][];
        };
        LogSourceView: {
            pod: string;
            container: string;
            state: "opening" | "open" | "ended" | "failed";
            message?: string;
        };
        LogEntry: {
            time: string;
            pod: string;
            container: string;
            text: string;
            note?: "started" | "ended";
        };
        LogStreamMessage: {
            type: "entries";
            revision: components["schemas"]["Count"];
            entries: components["schemas"]["LogEntry"][];
            leftOut?: number;
            sources?: components["schemas"]["LogSourceView"][];
        } | {
            type: "heartbeat";
            revision: components["schemas"]["Count"];
        } | {
            type: "resync";
            revision: components["schemas"]["Count"];
            reason: string;
        } | {
            type: "gone";
            revision: components["schemas"]["Count"];
            reason: string;
        } | components["schemas"]["StreamError"];
        ConsulMembersView: {
            text: string;
            pod: string;
        };
        ConsulVotersView: {
            voters: string[];
            pod: string;
        };
        DeletionChoices: {
            deleteClaims: boolean;
            deleteData?: boolean;
            deleteSecrets: boolean;
        };
        DeleteAppResult: {
            dryRun: boolean;
            outcome: "done" | "failed";
            loss?: string;
            followUp?: string[];
            remains?: components["schemas"]["AppRemains"];
            changes: components["schemas"]["ObjectChange"][];
            failure?: components["schemas"]["WriteFailure"];
        };
        AppRemains: {
            claims: string[];
            volumes: string[];
            secrets: string[];
            pods: string[];
            snapshots: string[];
            snapshotContents?: string[];
            remoteSnapshots?: string[];
            backups: {
                id: string;
                createdAt: components["schemas"]["Instant"];
            }[];
            restores?: components["schemas"]["ToolRestore"][];
            unknown: ("claims" | "volumes" | "secrets" | "pods" | "snapshots" | "snapshotContents" | "remoteSnapshots" | "backups")[];
        };
        WriteFailure: {
            object: components["schemas"]["ObjectRef"];
            message: string;
            next: string;
        };
        LeftoverClaimsView: {
            items: {
                ref: components["schemas"]["AppRef"];
                claims: (components["schemas"]["ClaimView"] & {
                    name: string;
                })[];
                snapshots?: {
                    name: string;
                    claim: string;
                    takenAt?: string;
                    bytes?: number;
                }[];
                retained?: components["schemas"]["RetainedSetsView"];
                warning: string;
                command: string;
            }[];
            problems: string[];
            deleted?: components["schemas"]["DeletedAppView"];
            lost?: components["schemas"]["LostAppView"][];
        };
        ActivityView: {
            items: {
                repair: string;
                title: string;
                id: string;
                ref: components["schemas"]["AppRef"];
                state: components["schemas"]["RepairState"];
                why?: string;
                approvedBy: string;
                reason: string;
                approvedAt: components["schemas"]["Instant"];
                endedAt?: components["schemas"]["Instant"];
            }[];
            nextCursor?: string;
        };
        AccessView: {
            permissions: string[];
            ownersFrom?: "namespace" | "kubernetes-id";
            isCreator?: boolean;
            whyUnowned?: string;
            missingOwners?: components["schemas"]["MissingOwners"];
            alertsProblem?: string;
        };
        MissingOwners: {
            owners: {
                owner: string;
                namedIn: string;
                hasNoMembers?: boolean;
            }[];
            alertsGoTo: "owners" | "administrators" | "nobody";
        };
        SetupView: {
            asOf: components["schemas"]["Instant"];
            status: components["schemas"]["SetupStatus"];
            checks: components["schemas"]["SetupCheck"][];
            clusters: components["schemas"]["ClusterSetupView"][];
        };
        SetupStatus: "passed" | "warning" | "failed" | "not-tested" | "skipped";
        SetupCheck: {
            id: string;
            title: string;
            status: components["schemas"]["SetupStatus"];
            message: string;
            fix?: string;
            commands?: string[];
        };
        ClusterSetupView: {
            name: string;
            checks: components["schemas"]["SetupCheck"][];
        };
        CreateOptionsView: {
            clusters: components["schemas"]["ClusterChoice"][];
            message?: string;
            defaultImages?: {
                consul?: string;
                nginx?: string;
                git?: string;
            };
        };
        ClusterChoice: {
            name: string;
            title?: string;
            namespaces: components["schemas"]["NamespaceChoice"][];
            namespacePatterns?: string[];
            schedulableNodes?: components["schemas"]["Count"];
            storageClasses?: components["schemas"]["StorageClassChoice"][];
        };
        NamespaceChoice: {
            name: string;
            exists?: boolean;
        };
        StorageClassChoice: {
            name: string;
            isDefault: boolean;
            provisioner: string;
            bindingMode: "Immediate" | "WaitForFirstConsumer";
            reclaimPolicy: string;
        };
        CreateAppRequest: {
            ref: components["schemas"]["AppRef"];
            entityRef?: string;
            entity?: components["schemas"]["EntityDescription"];
            expectedOwner?: string;
            ifExists?: "update" | "refuse";
            taskId?: string;
            defaultedImages?: ("app" | "git")[];
            given?: string[];
            overwritePages?: boolean;
            options: components["schemas"]["ConsulOptions"] | components["schemas"]["NginxOptions"];
        };
        ConsulOptions: {
            labels?: {
                [key: string]: string;
            };
            podAnnotations?: {
                [key: string]: string;
            };
            nodeSelector?: {
                [key: string]: string;
            };
            tolerations?: ({
                key?: string;
                operator?: "Equal" | "Exists";
                value?: string;
                effect?: "NoSchedule" | "PreferNoSchedule" | "NoExecute";
                tolerationSeconds?: number;
            } & {
                [key: string]: unknown;
            })[];
            priorityClassName?: string;
            datacenter?: string;
            extraConfig?: Record<string, unknown>;
            kind: "consul";
            preset: "course" | "recommended";
            servers: 1 | 3 | 5 | 7 | 9;
            image: string;
            persistence: components["schemas"]["NoPersistence"] | components["schemas"]["EmptyDirPersistence"] | components["schemas"]["ClaimPersistence"];
            antiAffinity: {
                type: "required" | "preferred" | "off";
                topologyKey: string;
            };
            leave: {
                enabled: boolean;
                gracePeriodSeconds: number;
            };
            gossipEncryption: boolean;
            tls: boolean;
            acls: boolean;
            resources: components["schemas"]["ResourceOptions"];
            readinessProbe: boolean;
            podManagementPolicy: "OrderedReady" | "Parallel";
            publishNotReadyAddresses: boolean;
            minQuorum: number;
            backupSchedule?: string;
            imagePullSecrets?: string[];
            gossipSecret?: string;
            podSecurity?: "restricted" | "arbitrary-uid";
        };
        NoPersistence: {
            type: "none";
        };
        EmptyDirPersistence: {
            type: "emptyDir";
        };
        ClaimPersistence: {
            type: "claim";
            storageClass?: string;
            size: string;
            accessMode: "ReadWriteOnce" | "ReadWriteOncePod" | "ReadWriteMany";
        };
        ResourceOptions: {
            requests?: components["schemas"]["ResourceAmounts"];
            limits?: components["schemas"]["ResourceAmounts"];
        };
        ResourceAmounts: {
            cpu?: string;
            memory?: string;
        };
        NginxOptions: {
            labels?: {
                [key: string]: string;
            };
            podAnnotations?: {
                [key: string]: string;
            };
            nodeSelector?: {
                [key: string]: string;
            };
            tolerations?: ({
                key?: string;
                operator?: "Equal" | "Exists";
                value?: string;
                effect?: "NoSchedule" | "PreferNoSchedule" | "NoExecute";
                tolerationSeconds?: number;
            } & {
                [key: string]: unknown;
            })[];
            priorityClassName?: string;
            kind: "nginx";
            replicas: number;
            image: string;
            html: components["schemas"]["HtmlOptions"];
            volume: components["schemas"]["EmptyDirPersistence"] | components["schemas"]["ClaimPersistence"];
            resources: components["schemas"]["ResourceOptions"];
            imagePullSecrets?: string[];
            podSecurity?: "restricted" | "arbitrary-uid";
        };
        HtmlOptions: {
            source: "generated";
        } | {
            source: "inline";
            pages: components["schemas"]["InlinePages"];
        } | {
            source: "git";
            repository: string;
            ref?: string;
            image: string;
        };
        InlinePages: {
            [key: string]: string;
        };
        PreflightReport: {
            findings: components["schemas"]["PreflightFinding"][];
            allowed: boolean;
        };
        PreflightFinding: {
            check: components["schemas"]["PreflightCheckName"];
            level: "pass" | "warning" | "unknown" | "refusal";
            sentence: string;
            next?: string;
            page?: string;
        };
        PreflightCheckName: "cluster" | "namespace" | "rights" | "names" | "entity" | "change" | "image" | "nodes" | "storage" | "secrets" | "admission" | "backups";
        CreateAppResult: {
            dryRun: boolean;
            outcome: "done" | "refused" | "failed";
            preflight: components["schemas"]["PreflightReport"];
            security?: {
                tls: boolean;
                acls: boolean;
            };
            changes: components["schemas"]["ObjectChange"][];
            notes: string[];
            failure?: components["schemas"]["WriteFailure"];
        };
    };
    responses: {
        Error: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
            };
        };
    };
    parameters: {
        cluster: string;
        namespace: string;
        name: string;
        repairId: string;
        backupId: string;
        testId: string;
        testsSince: string;
        testsLimit: number;
        testsCursor: string;
        previous: "true" | "false";
        dryRun: "true" | "false";
        after: number;
        clusters: string[];
        namespaces: string[];
        kinds: components["schemas"]["AppKindName"][];
        states: components["schemas"]["HealthState"][];
    };
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    ListApps: {
        parameters: {
            query?: {
                cluster?: components["parameters"]["clusters"];
                namespace?: components["parameters"]["namespaces"];
                kind?: components["parameters"]["kinds"];
                state?: components["parameters"]["states"];
                search?: string;
                entityRef?: string;
                dataAtRisk?: boolean;
                owner?: string[];
                mine?: boolean;
                node?: string[];
                protection?: components["schemas"]["ProtectionState"][];
                restoreTest?: components["schemas"]["RestoreTestState"][];
                unproven?: boolean;
                singleCopy?: boolean;
                unknownCopies?: boolean;
                recommendation?: components["schemas"]["AdviceReason"][];
                details?: boolean;
                noRecentBackup?: boolean;
                sort?: "state" | "name" | "cluster" | "namespace" | "kind" | "replicas" | "canLose" | "storage" | "usage" | "backup" | "changed" | "protection";
                order?: "asc" | "desc";
                limit?: number;
                cursor?: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.AppListView, components["schemas"]["AppListView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    ListEntities: {
        parameters: {
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.DescribedEntitiesView, components["schemas"]["DescribedEntitiesView"]>;
                };
            };
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    WatchFleet: {
        parameters: {
            query?: {
                after?: components["parameters"]["after"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": Conforming<model.FleetStreamMessage, components["schemas"]["FleetStreamMessage"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            429: components["responses"]["Error"];
        };
    };
    GetApp: {
        parameters: {
            header?: {
                "If-None-Match"?: string;
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    ETag?: string;
                    "Stateful-Apps-As-Of"?: string;
                    "Stateful-Apps-Sent-At"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": SentAppView;
                };
            };
            304: {
                headers: {
                    ETag?: string;
                    "Stateful-Apps-As-Of"?: string;
                    "Stateful-Apps-Sent-At"?: string;
                    [name: string]: unknown;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    WatchApp: {
        parameters: {
            query?: {
                after?: components["parameters"]["after"];
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": SentAppStreamMessage;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            429: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetHistory: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.HistoryView, components["schemas"]["HistoryView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetTimeline: {
        parameters: {
            query?: {
                limit?: number;
                cursor?: string;
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.TimelineView, components["schemas"]["TimelineView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetTrends: {
        parameters: {
            query?: {
                range?: "1h" | "24h" | "7d";
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.TrendsView, components["schemas"]["TrendsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetAdvice: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.AdviceView, components["schemas"]["AdviceView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetServerViews: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ServerViewsView, components["schemas"]["ServerViewsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetRepairPlan: {
        parameters: {
            query?: {
                repair?: "quorum" | "release-pod" | "recreate-claim" | "restart-pod" | "refresh-volume" | "remove-peer" | "force-leave" | "free-rollout" | "restart" | "roll-back" | "scale" | "update" | "upgrade" | "renew-certificate" | "set-schedule" | "form-cluster" | "finish" | "rescue-claim" | "expand-volumes" | "add-storage" | "delete-claim" | "snapshot-volumes" | "delete-copy" | "copy-snapshot" | "restore-volumes" | "delete-snapshot" | "restore";
                backup?: string;
                key?: string[];
                prefix?: string;
                safetyBackup?: "skip";
                nodeId?: string;
                member?: string;
                ordinal?: components["schemas"]["Count"];
                replicas?: number;
                size?: string;
                template?: string;
                storageClass?: string;
                schedule?: string;
                image?: string;
                settings?: string;
                name?: string;
                snapshot?: string;
                claim?: string;
                scheduleOf?: string;
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairPlanView, components["schemas"]["RepairPlanView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    PostRepairPlan: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.RepairRequest, components["schemas"]["RepairRequest"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairPlanView, components["schemas"]["RepairPlanView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    ListRepairs: {
        parameters: {
            query?: {
                cursor?: string;
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairsView, components["schemas"]["RepairsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    StartRepair: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.RepairApproval, components["schemas"]["RepairApproval"]>;
            };
        };
        responses: {
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairRun, components["schemas"]["RepairRun"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetRepair: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairRun, components["schemas"]["RepairRun"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    ListRepairBackups: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairBackupsView, components["schemas"]["RepairBackupsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    ReadRepairBackup: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
                file: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/octet-stream": Blob;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    CancelRepair: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["repairId"];
            };
        };
        responses: {
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RepairRun, components["schemas"]["RepairRun"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    ConfirmHosts: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.HostConfirmation, components["schemas"]["HostConfirmation"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ConfirmedHosts, components["schemas"]["ConfirmedHosts"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    AcceptLoss: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.LossAcceptance, components["schemas"]["LossAcceptance"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.LossAcceptance, components["schemas"]["LossAcceptance"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    ListBackups: {
        parameters: {
            query?: {
                deleted?: boolean;
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.BackupsView, components["schemas"]["BackupsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    CreateBackup: {
        parameters: {
            query?: {
                wait?: "true" | "false";
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.BackupRun, components["schemas"]["BackupRun"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            429: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetBackupRun: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                runId: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.BackupRun, components["schemas"]["BackupRun"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    UploadBackup: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": Blob;
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.BackupView, components["schemas"]["BackupView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            413: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    DownloadBackup: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["backupId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/octet-stream": Blob;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetBackupDiff: {
        parameters: {
            query?: {
                prefix?: string;
                key?: string[];
                values?: "true" | "false";
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["backupId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.BackupDiff, components["schemas"]["BackupDiff"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            429: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    RehearseBackup: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["backupId"];
            };
        };
        responses: {
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.Rehearsal, components["schemas"]["Rehearsal"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
        };
    };
    ListAppRestoreTests: {
        parameters: {
            query?: {
                since?: components["parameters"]["testsSince"];
                limit?: components["parameters"]["testsLimit"];
                cursor?: components["parameters"]["testsCursor"];
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RestoreTestList, components["schemas"]["RestoreTestList"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    StartRestoreTest: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.RestoreTestRequest, components["schemas"]["RestoreTestRequest"]>;
            };
        };
        responses: {
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RestoreTest, components["schemas"]["RestoreTest"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetRestoreTest: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["testId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RestoreTest, components["schemas"]["RestoreTest"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    GetRestoreTestLog: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["testId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RestoreTestLog, components["schemas"]["RestoreTestLog"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
        };
    };
    AcceptRestoreTest: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
                id: components["parameters"]["testId"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RestoreTest, components["schemas"]["RestoreTest"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
        };
    };
    ListRestoreTests: {
        parameters: {
            query?: {
                since?: components["parameters"]["testsSince"];
                limit?: components["parameters"]["testsLimit"];
                cursor?: components["parameters"]["testsCursor"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RestoreTestList, components["schemas"]["RestoreTestList"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    GetClusterForecast: {
        parameters: {
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.ClusterForecastRequest, components["schemas"]["ClusterForecastRequest"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ClusterForecastView, components["schemas"]["ClusterForecastView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            413: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    ListNodes: {
        parameters: {
            query: {
                cluster: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.NodesView, components["schemas"]["NodesView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetForecast: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.ForecastQuestion, components["schemas"]["ForecastQuestion"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ForecastView, components["schemas"]["ForecastView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            413: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetDrainOrder: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.DrainOrderView, components["schemas"]["DrainOrderView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetRecoveryCheck: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RecoveryCheckView, components["schemas"]["RecoveryCheckView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    CheckRecovery: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.RecoveryCheckView, components["schemas"]["RecoveryCheckView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetLogs: {
        parameters: {
            query?: {
                previous?: components["parameters"]["previous"];
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.LogsView, components["schemas"]["LogsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            429: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    WatchLogs: {
        parameters: {
            query?: {
                previous?: components["parameters"]["previous"];
                after?: number;
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": Conforming<model.LogStreamMessage, components["schemas"]["LogStreamMessage"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            429: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetConsulMembers: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ConsulMembersView, components["schemas"]["ConsulMembersView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    GetConsulVoters: {
        parameters: {
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ConsulVotersView, components["schemas"]["ConsulVotersView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    DeleteApp: {
        parameters: {
            query?: {
                dryRun?: components["parameters"]["dryRun"];
            };
            path: {
                cluster: components["parameters"]["cluster"];
                namespace: components["parameters"]["namespace"];
                name: components["parameters"]["name"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.DeletionChoices, components["schemas"]["DeletionChoices"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.DeleteAppResult, components["schemas"]["DeleteAppResult"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            404: components["responses"]["Error"];
            409: components["responses"]["Error"];
            503: components["responses"]["Error"];
        };
    };
    ListLeftoverClaims: {
        parameters: {
            query?: {
                cluster?: string;
                namespace?: string;
                name?: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.LeftoverClaimsView, components["schemas"]["LeftoverClaimsView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
        };
    };
    ListActivity: {
        parameters: {
            query?: {
                cluster?: string;
                limit?: number;
                cursor?: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.ActivityView, components["schemas"]["ActivityView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
        };
    };
    GetAccess: {
        parameters: {
            query?: {
                app?: string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.AccessView, components["schemas"]["AccessView"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    CheckSetup: {
        parameters: {
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.SetupView, components["schemas"]["SetupView"]>;
                };
            };
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    SendTestAlert: {
        parameters: {
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.SetupCheck, components["schemas"]["SetupCheck"]>;
                };
            };
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    GetCreateOptions: {
        parameters: {
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.CreateOptionsView, components["schemas"]["CreateOptionsView"]>;
                };
            };
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
        };
    };
    PreflightApp: {
        parameters: {
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.CreateAppRequest, components["schemas"]["CreateAppRequest"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.PreflightReport, components["schemas"]["PreflightReport"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            413: components["responses"]["Error"];
        };
    };
    CreateApp: {
        parameters: {
            query?: {
                dryRun?: components["parameters"]["dryRun"];
            };
        };
        requestBody: {
            content: {
                "application/json": Conforming<model.CreateAppRequest, components["schemas"]["CreateAppRequest"]>;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Conforming<model.CreateAppResult, components["schemas"]["CreateAppResult"]>;
                };
            };
            400: components["responses"]["Error"];
            401: components["responses"]["Error"];
            403: components["responses"]["Error"];
            409: components["responses"]["Error"];
            413: components["responses"]["Error"];
        };
    };
}
