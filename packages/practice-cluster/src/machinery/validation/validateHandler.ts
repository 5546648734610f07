import { FieldError } from './FieldError';

const HANDLERS = ['exec', 'grpc', 'httpGet', 'sleep', 'tcpSocket'];
const SCHEMES = ['HTTP', 'HTTPS'];

/** A probe or a hook of a container, where there is one. */
export function validateHandler(
  field: string,
  handler: Record<string, any> | undefined,
): FieldError[] {
  if (!handler) return [];
  const named = HANDLERS.filter(name => handler[name] !== undefined);
  if (named.length === 0) {
    return [FieldError.required(field, 'must specify a handler type')];
  }
  const errors = named
    .slice(1)
    .map(name =>
      FieldError.forbidden(
        `${field}.${name}`,
        'may not specify more than 1 handler type',
      ),
    );
  const { exec, httpGet } = handler;
  if (exec && !exec.command?.length) {
    errors.push(FieldError.required(`${field}.exec.command`));
  }
  if (httpGet && !SCHEMES.includes(httpGet.scheme)) {
    errors.push(
      FieldError.notSupported(
        `${field}.httpGet.scheme`,
        httpGet.scheme,
        SCHEMES,
      ),
    );
  }
  return errors;
}
