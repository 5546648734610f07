/**
 * Fields of a protobuf message by their numbers: name and type. A schema
 * stands for a message, a schema in brackets for repeated messages. `bytes`
 * become base64, as in the JSON of the API.
 */
export interface MessageSchema {
  [number: number]: [name: string, type: FieldType];
}

export type FieldType =
  | 'string'
  | 'boolean'
  | 'integer'
  | 'intOrString'
  | 'strings'
  | 'stringMap'
  | 'bytesMap'
  | MessageSchema
  | [MessageSchema];
