import { isRecord } from "#core/kernel/collections/is-record.ts";
import { buildEndpointCurl } from "./curl.ts";
import {
  type ApiBodyContent,
  type ApiSchemaField,
  type JsonSchemaObject,
  listApiSchemaFields,
  toApiSchemaField,
  toArrayOrEmpty,
  toObjectOrEmpty,
  toStringOrEmpty,
} from "./schema-fields.ts";

export type EndpointView = {
  id: string;
  method: string;
  /** Below `/api/v1`. */
  path: string;
  summary: string;
  /** null: for all signed-in callers. */
  permission: string | null;
  parameters: (ApiSchemaField & { location: "path" | "query" })[];
  body: ApiBodyContent | null;
  answer: ApiBodyContent & { status: string; words: string };
  curl: string;
};
type ApiReferenceSection = { tag: string; endpoints: EndpointView[] };

const methods = ["get", "head", "post", "put", "delete"] as const;

/** Converts the OpenAPI document for the page, grouped by tag. */
export function toApiReferenceSections(document: JsonSchemaObject): ApiReferenceSection[] {
  const base = toStringOrEmpty(toObjectOrEmpty(toArrayOrEmpty(document.servers)[0]).url);
  const sections = new Map<string, EndpointView[]>();
  for (const [path, item] of Object.entries(toObjectOrEmpty(document.paths))) {
    for (const method of methods) {
      const operation = toObjectOrEmpty(item)[method];
      if (!isRecord(operation)) continue;
      const tag = toStringOrEmpty(toArrayOrEmpty(operation.tags)[0]);
      sections.set(tag, [
        ...(sections.get(tag) ?? []),
        toEndpoint(method, path, operation, { base, document }),
      ]);
    }
  }
  return [...sections].map(([tag, endpoints]) => ({ tag, endpoints }));
}

type Around = { base: string; document: JsonSchemaObject };

function toEndpoint(
  method: string,
  path: string,
  operation: JsonSchemaObject,
  { base, document }: Around,
): EndpointView {
  const parameters = toArrayOrEmpty(operation.parameters).map((value) =>
    toParameter(toObjectOrEmpty(value), document),
  );
  const body = isRecord(operation.requestBody) ? toContentView(operation.requestBody, document) : null;
  const answer = toResponseView(toObjectOrEmpty(operation.responses), document);
  return {
    id: `${method}-${path.replace(/[{}]/g, "").split("/").filter(Boolean).join("-")}`,
    method: method.toUpperCase(),
    path,
    summary: toStringOrEmpty(operation.summary),
    permission: toStringOrEmpty(operation["x-permission"]) || null,
    parameters,
    body,
    answer,
    curl: buildEndpointCurl({ method, url: base + path, parameters, body, answer }),
  };
}

function toParameter(
  value: JsonSchemaObject,
  document: JsonSchemaObject,
): EndpointView["parameters"][number] {
  const field = toApiSchemaField(
    toStringOrEmpty(value.name),
    toObjectOrEmpty(value.schema),
    value.required === true,
    document,
  );
  return { ...field, location: value.in === "path" ? "path" : "query" };
}

function toContentView(holder: JsonSchemaObject, document: JsonSchemaObject): ApiBodyContent {
  const content = toObjectOrEmpty(holder.content);
  const schema = toObjectOrEmpty(toObjectOrEmpty(content["application/json"]).schema);
  return { types: Object.keys(content), fields: listApiSchemaFields(schema, document) };
}

function toResponseView(responses: JsonSchemaObject, document: JsonSchemaObject): EndpointView["answer"] {
  const status = Object.keys(responses).find((name) => name !== "default") ?? "200";
  const response = toObjectOrEmpty(responses[status]);
  return { status, words: toStringOrEmpty(response.description), ...toContentView(response, document) };
}
