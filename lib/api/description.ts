/** The part of `/api/openapi.json` that the API page reads. */

export interface SchemaText {
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, SchemaText>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: SchemaText | boolean;
  readonly items?: SchemaText;
  readonly anyOf?: readonly SchemaText[];
  readonly oneOf?: readonly SchemaText[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
}

export interface ParameterText {
  readonly name: string;
  readonly in: 'path' | 'query';
  readonly required: boolean;
  readonly schema: SchemaText;
  readonly example?: unknown;
}

type Content = Readonly<Record<string, { readonly schema?: SchemaText; readonly example?: unknown }>>;

export interface OperationText {
  readonly operationId: string;
  /** Always in English. */
  readonly summary: string;
  readonly tags: readonly string[];
  readonly 'x-right'?: string;
  readonly security: readonly object[];
  readonly parameters: readonly ParameterText[];
  readonly requestBody?: { readonly content: Content };
  readonly responses: { readonly 200: { readonly content: Content } };
}

export interface ApiDescription {
  readonly paths: Readonly<Record<string, Readonly<Record<string, OperationText>>>>;
}
