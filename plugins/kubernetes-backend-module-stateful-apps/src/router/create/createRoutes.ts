import { serveAccessReview } from '../../http/serveAccessReview';
import { serveAdmission } from '../../create/serveAdmission';
import { serveApply } from '../../create/objects';
import { serveBackupCheck } from '../../create/serveBackupCheck';
import { serveContainer } from '../../create/routes';
import { serveDelete } from './serveDelete';
import { serveObject } from './serveObject';
import { serveObjects } from './serveObjects';

const objects = '/objects/:resource';

/** The routes for creating and deleting, below `/clusters/:cluster/create`. */
export const createRoutes = [
  { method: 'get', path: objects, serve: serveObjects },
  { method: 'get', path: `${objects}/:name`, serve: serveObject },
  { method: 'patch', path: `${objects}/:name`, serve: serveApply },
  { method: 'delete', path: `${objects}/:name`, serve: serveDelete },
  {
    method: 'post',
    path: '/access-reviews',
    serve: serveAccessReview('create'),
  },
  {
    method: 'post',
    path: '/namespaces/:namespace/pods/:pod/containers/:container/operations/:operation',
    serve: serveContainer,
  },
  {
    method: 'post',
    path: '/namespaces/:namespace/admission',
    serve: serveAdmission,
  },
  {
    method: 'get',
    path: '/namespaces/:namespace/apps/:app/backup-check',
    serve: serveBackupCheck,
  },
] as const;
