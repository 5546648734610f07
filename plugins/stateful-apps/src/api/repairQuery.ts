import { RepairRequest } from '@stateful-apps/backstage-plugin-common';

/** A repair request as query parameters. Each of `keys` becomes its own `key` parameter, because a key can contain commas. */
export function repairQuery(request: RepairRequest): URLSearchParams {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(request)) {
    if (Array.isArray(value)) {
      for (const key of value) query.append('key', key);
    } else if (typeof value === 'object') {
      if (Object.keys(value).length > 0) query.set(name, JSON.stringify(value));
    } else if (value !== undefined && value !== '') {
      query.set(name, String(value));
    }
  }
  return query;
}
