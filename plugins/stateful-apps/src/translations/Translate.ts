import { TranslationFunction } from '@backstage/frontend-plugin-api';
import { statefulAppsTranslationRef } from './translationRef';

type Messages = typeof statefulAppsTranslationRef.T;

type Placeholder<TText> =
  TText extends `${string}{{${infer Name}}}${infer Rest}`
    ? Name | Placeholder<Rest>
    : never;

type Plural<TKey extends string = string> = `${TKey}_${'one' | 'other'}`;

/** For each key, the names of the values that its text takes. */
type Names = {
  [Key in keyof Messages as Key extends Plural<infer Stem> ? Stem : Key]:
    | Placeholder<Messages[Key]>
    | (Key extends Plural ? 'count' : never);
};

type Values<TName extends string> = [TName] extends [never]
  ? []
  : [values: { [Name in TName]: Name extends 'count' ? number : string }];

/**
 * Looks a text of the plugin up. As strict about keys and values as Backstage's
 * `TranslationFunction`, which has the compiler go through all texts at each call.
 */
export type Translate = <TKey extends keyof Names>(
  key: TKey,
  ...values: Values<Names[TKey]>
) => string;

/** Backstage's function for our texts, by the type that is quick to check. */
export function asTranslate(
  t: TranslationFunction<typeof statefulAppsTranslationRef.T>,
): Translate {
  return t as unknown as Translate;
}
