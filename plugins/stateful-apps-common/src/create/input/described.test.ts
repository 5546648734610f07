import { z } from 'zod/v3';
import { consulInputSchema, nginxInputSchema } from './inputSchemas';

/** Paths of the fields that have no description. */
function undescribed(schema: z.ZodTypeAny, path = ''): string[] {
  if (schema instanceof z.ZodOptional) {
    const inner: z.ZodTypeAny = schema.unwrap();
    return schema.description || inner.description
      ? undescribed(inner, path).filter(each => each !== path)
      : undescribed(inner, path);
  }
  if (schema instanceof z.ZodEffects) {
    return schema.description ? [] : undescribed(schema.innerType(), path);
  }
  if (schema instanceof z.ZodDiscriminatedUnion) {
    return schema.options.flatMap((option: z.ZodTypeAny) =>
      undescribed(option, path),
    );
  }
  if (schema instanceof z.ZodObject) {
    return Object.entries<z.ZodTypeAny>(schema.shape).flatMap(([name, field]) =>
      undescribed(field, path ? `${path}.${name}` : name),
    );
  }
  return schema.description || schema instanceof z.ZodLiteral ? [] : [path];
}

describe('the input of the create actions', () => {
  it.each([
    ['stateful-apps:consul:create', consulInputSchema],
    ['stateful-apps:nginx:create', nginxInputSchema],
  ])('is described field by field: %s', (_, schema) => {
    expect(undescribed(schema)).toEqual([]);
  });
});
