import { z } from "zod";
import { errorTable } from "#core/kernel/errors.ts";
import type { Operations } from "../operations.ts";
import { waitSecondsMax } from "./call-endpoint.ts";
import type { ApiEndpoint } from "./endpoints.ts";
import { webhookHeaders, webhooks } from "./webhooks.ts";

type Json = Record<string, unknown>;
type JsonObject = { properties?: Record<string, Json>; required?: string[] } & Json;

type OpenApiSources = {
  operations: Operations;
  endpoints: readonly ApiEndpoint[];
  version: string;
  baseUrl: string;
};

/**
 * The OpenAPI 3.1 document of the JSON API, generated from the schemas that validate inputs and outputs, so that it
 * always matches. Created on the first request.
 */
export function createOpenApi(sources: OpenApiSources): () => Json {
  let document: Json | null = null;
  return () => {
    document ??= buildDocument(sources);
    return document;
  };
}

function buildDocument({ operations, endpoints, version, baseUrl }: OpenApiSources): Json {
  const paths: Record<string, Json> = {};
  for (const endpoint of endpoints) {
    paths[endpoint.path] ??= {};
    Object.assign(paths[endpoint.path] ?? {}, {
      [endpoint.method.toLowerCase()]: toOperation(endpoint, operations),
    });
  }
  const schemas: Record<string, unknown> = { Problem: problemSchema };
  return {
    openapi: "3.1.0",
    info: {
      title: "Snapkeep",
      version,
      description:
        "Take, verify, inspect, compare and restore Consul snapshots. Every request needs an API token and is recorded in the audit log like the same action in the browser. Consul clients can also take a snapshot at `/consul/<cluster>/v1/snapshot`, which responds like Consul's own API.",
      license: { name: "Apache-2.0", identifier: "Apache-2.0" },
    },
    servers: [{ url: `${baseUrl}/api/v1` }],
    security: [{ token: [] }],
    tags: [...new Set(endpoints.map(({ tag }) => tag))].map((name) => ({ name })),
    // First, because this adds to the components.
    paths: liftDefinitions(paths, schemas),
    webhooks: Object.fromEntries(
      Object.entries(webhooks).map(([name, webhook]) => [name, toWebhook(webhook)]),
    ),
    components: {
      securitySchemes: {
        token: { type: "http", scheme: "bearer", description: "An API token: skt_…" },
      },
      schemas,
      responses: { Problem: problemResponse },
    },
  };
}

function toWebhook({ summary, body }: { summary: string; body: z.ZodType }): Json {
  const parameters = Object.entries(webhookHeaders).map(([name, description]) => ({
    name,
    in: "header",
    required: true,
    description,
    schema: { type: "string" },
  }));
  // The schema of an input allows unknown fields, and later versions can add some.
  const content = { "application/json": { schema: toSchema(body, "input") } };
  const responses = {
    "2XX": { description: "Received. After a failure, Snapkeep sends the message again." },
  };
  return { post: { summary, security: [], parameters, requestBody: { required: true, content }, responses } };
}

type AnyOperation = Operations[keyof Operations];

const preferParameter = {
  name: "Prefer",
  in: "header",
  required: false,
  description: `With wait=${waitSecondsMax}, the response waits for the result for up to that many seconds.`,
  schema: { type: "string" },
};

function toOperation(endpoint: ApiEndpoint, operations: Operations): Json {
  const operation = operations[endpoint.operation];
  const result = endpoint.waitsWith && operations[endpoint.waitsWith];
  const input = toSchema(operation.input, "input", { isClosed: true });
  const pathParameterNames = [...endpoint.path.matchAll(/\{(\w+)\}/g)].map((match) => match[1] ?? "");
  const hasJsonBody =
    endpoint.bytes === undefined && (endpoint.method === "POST" || endpoint.method === "PUT");
  const rest = omitProperties(input, [
    ...pathParameterNames,
    ...(endpoint.bytes?.requestType === undefined ? [] : ["bytes"]),
  ]);
  return {
    operationId: toOperationId(endpoint, operation),
    summary: endpoint.summary,
    tags: [endpoint.tag],
    description: describeRequiredPermission(operation),
    "x-permission": operation.permission,
    parameters: [
      ...pathParameterNames.map((name) => buildParameter("path", name, input)),
      ...(hasJsonBody
        ? []
        : Object.keys(rest.properties ?? {}).map((name) => buildParameter("query", name, rest))),
      ...(result ? [preferParameter] : []),
    ],
    ...buildRequestBody(endpoint, hasJsonBody ? rest : null),
    responses: {
      ...(result && { 200: buildSuccessResponse({ ...endpoint, status: 200 }, result) }),
      [endpoint.status]: buildSuccessResponse(endpoint, operation),
      default: { $ref: "#/components/responses/Problem" },
    },
  };
}

/** A unique name per endpoint, also for a GET that is served as POST. */
function toOperationId({ method }: ApiEndpoint, { name, api }: AnyOperation): string {
  const id = name.replace(".", "_");
  return method === "POST" && api?.[2]?.alsoPost === true ? `${id}_by_post` : id;
}

function describeRequiredPermission({ permission }: AnyOperation): string {
  return permission === null ? "Any authenticated caller." : `Requires the \`${permission}\` permission.`;
}

function buildParameter(location: "path" | "query", name: string, from: JsonObject): Json {
  const required = location === "path" || (from.required ?? []).includes(name);
  return { name, in: location, required, schema: from.properties?.[name] ?? {} };
}

function buildRequestBody(endpoint: ApiEndpoint, json: JsonObject | null): Json {
  const bytesType = endpoint.bytes?.requestType;
  if (bytesType !== undefined)
    return {
      requestBody: {
        required: true,
        content: { [bytesType]: { schema: { type: "string", format: "binary" } } },
      },
    };
  if (json === null || Object.keys(json.properties ?? {}).length === 0) return {};
  return { requestBody: { required: true, content: { "application/json": { schema: json } } } };
}

function buildSuccessResponse(endpoint: ApiEndpoint, operation: AnyOperation): Json {
  const types = endpoint.bytes?.responseTypes;
  if (endpoint.method === "HEAD") return { description: "See the Content-Length and ETag headers." };
  if (types !== undefined) {
    const schema = { type: "string", format: "binary" };
    return {
      description: "The file contents.",
      content: Object.fromEntries(types.map((type) => [type, { schema }])),
    };
  }
  return {
    description: endpoint.status === 202 ? "Started. The response contains the ID." : "Done.",
    content: { "application/json": { schema: toSchema(operation.output, "output") } },
  };
}

/** @param isClosed whether unknown fields are refused. */
function toSchema(schema: z.ZodType, io: "input" | "output", { isClosed = false } = {}): JsonObject {
  const { $schema: _, ...rest } = z.toJSONSchema(schema, {
    io,
    unrepresentable: "any",
    override: ({ jsonSchema }) => {
      if (io === "input") joinNullableText(jsonSchema);
      if (isClosed && jsonSchema.properties !== undefined) jsonSchema.additionalProperties ??= false;
    },
  });
  return rest as JsonObject;
}

/** zod describes a text or null as alternatives once it has a limit. Generated clients should keep their one type. */
function joinNullableText(schema: z.core.JSONSchema.BaseSchema): void {
  const [text, other, ...more] = schema.anyOf ?? [];
  if (text?.type !== "string" || text.enum !== undefined || other?.type !== "null" || more.length > 0) return;
  if (text.const !== undefined) return;
  delete schema.anyOf;
  Object.assign(schema, text, { type: ["string", "null"] });
}

/**
 * Recursive schemas, such as any JSON value, contain their own definitions. This moves them to the components of the
 * document, without duplicates.
 */
function liftDefinitions(document: Json, schemas: Record<string, unknown>): Json {
  const names = new Map<string, string>();
  const assignSharedName = (definition: unknown): string => {
    const text = JSON.stringify(definition);
    return names.getOrInsertComputed(text, () => `Shared${names.size + 1}`);
  };
  const hoistNestedDefinitions = (value: unknown, local: Record<string, string>): unknown => {
    if (Array.isArray(value)) return value.map((item) => hoistNestedDefinitions(item, local));
    if (typeof value !== "object" || value === null) return value;
    const { $defs, ...rest } = value as { $defs?: Record<string, unknown> };
    const within = { ...local };
    for (const [key, definition] of Object.entries($defs ?? {}))
      within[`#/$defs/${key}`] = `#/components/schemas/${assignSharedName(definition)}`;
    for (const definition of Object.values($defs ?? {}))
      schemas[assignSharedName(definition)] ??= hoistNestedDefinitions(definition, within);
    return Object.fromEntries(
      Object.entries(rest).map(([key, item]) => [
        key,
        key === "$ref" && typeof item === "string"
          ? (within[item] ?? item)
          : hoistNestedDefinitions(item, within),
      ]),
    );
  };
  return hoistNestedDefinitions(document, {}) as Json;
}

function omitProperties(schema: JsonObject, names: readonly string[]): JsonObject {
  const properties = Object.entries(schema.properties ?? {}).filter(([name]) => !names.includes(name));
  const required = (schema.required ?? []).filter((name) => !names.includes(name));
  const { required: _, ...rest } = schema;
  return {
    ...rest,
    properties: Object.fromEntries(properties),
    ...(required.length === 0 ? {} : { required }),
  };
}

const problemSchema = {
  type: "object",
  description: "RFC 9457 problem details. Use `code` in programs; `detail` is a human-readable message.",
  required: ["type", "title", "status", "detail", "code", "retryable", "requestId"],
  properties: {
    type: { type: "string" },
    title: { type: "string" },
    status: { type: "integer" },
    detail: { type: "string" },
    code: { type: "string", enum: Object.keys(errorTable) },
    retryable: { type: "boolean" },
    requestId: { type: "string" },
    field: { type: "string" },
  },
};

const problemResponse = {
  description: "The request was rejected or failed.",
  content: { "application/problem+json": { schema: { $ref: "#/components/schemas/Problem" } } },
};
