import { serveAccessReview } from '../../http/serveAccessReview';
import { serveCommand } from '../../repair/routes';
import { serveLoad } from '../../repair/transfer';
import { serveObject } from '../../repair/serveObject';
import { serveSave } from './serveSave';

const object = '/objects/:resource/:name';
const container = '/pods/:pod/containers/:container';

/** The routes for repairs, below `/clusters/:cluster/repair/namespaces/:namespace`. */
export const repairRoutes = [
  {
    method: 'post',
    path: '/access-reviews',
    serve: serveAccessReview('repair'),
  },
  { method: 'get', path: object, serve: serveObject('get') },
  { method: 'put', path: object, serve: serveObject('create') },
  { method: 'patch', path: object, serve: serveObject('patch') },
  { method: 'delete', path: object, serve: serveObject('delete') },
  { method: 'put', path: `${container}/command`, serve: serveCommand },
  { method: 'get', path: `${container}/content/:content`, serve: serveSave },
  { method: 'put', path: `${container}/content/:content`, serve: serveLoad },
] as const;
