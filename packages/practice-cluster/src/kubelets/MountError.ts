/** Why a volume cannot be mounted; the kubelet tries again. */
export class MountError extends Error {}
