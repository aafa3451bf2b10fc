/** The part of `/api/openapi.json` that the API page reads. */

export interface OpenApiSchema {
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, OpenApiSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: OpenApiSchema | boolean;
  readonly items?: OpenApiSchema;
  readonly anyOf?: readonly OpenApiSchema[];
  readonly oneOf?: readonly OpenApiSchema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  /** Always in English. */
  readonly description?: string;
}

export interface OpenApiParameter {
  readonly name: string;
  readonly in: 'path' | 'query';
  readonly required: boolean;
  readonly schema: OpenApiSchema;
  readonly example?: unknown;
}

type Content = Readonly<Record<string, { readonly schema?: OpenApiSchema; readonly example?: unknown }>>;

export interface OpenApiOperation {
  readonly operationId: string;
  readonly summary: string;
  readonly 'x-topic': string;
  readonly tags: readonly string[];
  readonly 'x-right'?: string;
  readonly security: readonly object[];
  readonly parameters: readonly OpenApiParameter[];
  readonly requestBody?: { readonly content: Content };
  readonly responses: { readonly 200: { readonly content: Content } };
}

export interface ApiDescription {
  readonly paths: Readonly<Record<string, Readonly<Record<string, OpenApiOperation>>>>;
}
