/**
 * Extra seconds allowed for a status when a real cluster and the backend share
 * two cores.
 */
export const BUSY_SECONDS = 30;
