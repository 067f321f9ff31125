import { isRecord } from "#core/kernel/is-record.ts";
import { buildEndpointCurl } from "./curl.ts";
import {
  type Content,
  type Field,
  type Json,
  toArrayOrEmpty,
  toField,
  toFields,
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
  parameters: (Field & { location: "path" | "query" })[];
  body: Content | null;
  answer: Content & { status: string; words: string };
  curl: string;
};
export type Section = { tag: string; endpoints: EndpointView[] };

const methods = ["get", "head", "post", "put", "delete"] as const;

/** Converts the OpenAPI document for the page, grouped by tag. */
export function toSections(document: Json): Section[] {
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

type Around = { base: string; document: Json };

function toEndpoint(method: string, path: string, operation: Json, { base, document }: Around): EndpointView {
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

function toParameter(value: Json, document: Json): EndpointView["parameters"][number] {
  const field = toField(
    toStringOrEmpty(value.name),
    toObjectOrEmpty(value.schema),
    value.required === true,
    document,
  );
  return { ...field, location: value.in === "path" ? "path" : "query" };
}

function toContentView(holder: Json, document: Json): Content {
  const content = toObjectOrEmpty(holder.content);
  const schema = toObjectOrEmpty(toObjectOrEmpty(content["application/json"]).schema);
  return { types: Object.keys(content), fields: toFields(schema, document) };
}

function toResponseView(responses: Json, document: Json): EndpointView["answer"] {
  const status = Object.keys(responses).find((name) => name !== "default") ?? "200";
  const response = toObjectOrEmpty(responses[status]);
  return { status, words: toStringOrEmpty(response.description), ...toContentView(response, document) };
}
