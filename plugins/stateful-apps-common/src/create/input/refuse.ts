import { z } from 'zod/v3';

/** Makes a rule of a check that answers with what is wrong. @internal */
export function toRefinement(
  check: (value: string) => string | undefined,
): (value: string, context: z.RefinementCtx) => void {
  return (value, context) => {
    const message = check(value);
    if (message) context.addIssue({ code: 'custom', message });
  };
}
