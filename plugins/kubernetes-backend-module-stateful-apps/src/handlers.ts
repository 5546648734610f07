import { GatewayRouteName } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { serveSnapshot } from './backup/serveSnapshot';
import {
  serveApply,
  serveDelete,
  serveObject,
  serveObjects,
} from './create/objects';
import { serveAdmission } from './create/serveAdmission';
import { serveBackupCheck } from './create/serveBackupCheck';
import { serveContainer } from './create/serveContainer';
import { GatewayContext } from './http/context';
import { serveAccessReview } from './http/serveAccessReview';
import { serveMember, serveMembers } from './read/members';
import { serveNodeLease, serveNodeStats } from './read/nodes';
import { serveVolumeStats } from './read/prometheus';
import {
  serveClusters,
  serveList,
  serveLog,
  serveWatch,
} from './read/resources';
import { serveAutoscalers } from './repair/serveAutoscalers';
import { serveCommand } from './repair/serveCommand';
import { serveDryRun } from './repair/serveDryRun';
import { serveObject as serveRepairObject } from './repair/serveObject';
import { servePodStart } from './repair/servePodStart';
import { serveQuotas } from './repair/serveQuotas';
import { serveLoad, serveSave } from './repair/transfer';
import { serveAccessReviews, serveIdentity } from './setup/routes';
import { serveConsulTokens } from './setup/serveConsulTokens';

type Handler = (
  context: GatewayContext,
  request: Request,
  response: Response,
) => Promise<void>;

/** The handler of each of `GATEWAY_ROUTES`. */
export const HANDLERS: Readonly<Record<GatewayRouteName, Handler>> = {
  listClusters: serveClusters,
  list: serveList,
  watch: serveWatch,
  member: serveMember,
  members: serveMembers,
  log: serveLog,
  nodeLease: serveNodeLease,
  nodeStats: serveNodeStats,
  volumeStats: serveVolumeStats,

  backupSnapshot: serveSnapshot,

  setupIdentity: serveIdentity,
  setupAccessReviews: serveAccessReviews,
  setupConsulTokens: serveConsulTokens,

  createListObjects: serveObjects,
  createGetObject: serveObject,
  createApplyObject: serveApply,
  createDeleteObject: serveDelete,
  createAccessReview: serveAccessReview('create'),
  createRunInContainer: serveContainer,
  createAdmission: serveAdmission,
  createBackupCheck: serveBackupCheck,

  repairAccessReview: serveAccessReview('repair'),
  repairPodStart: servePodStart,
  repairAutoscalers: serveAutoscalers,
  repairDryRun: serveDryRun,
  repairQuotas: serveQuotas,
  repairGetObject: serveRepairObject('get'),
  repairCreateObject: serveRepairObject('create'),
  repairPatchObject: serveRepairObject('patch'),
  repairDeleteObject: serveRepairObject('delete'),
  repairCommand: serveCommand,
  repairSave: serveSave,
  repairLoad: serveLoad,
};
