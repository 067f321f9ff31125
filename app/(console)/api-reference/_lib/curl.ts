import { quoteForShell } from "#core/kernel/text/format-text.ts";
import type { ApiBodyContent, ApiSchemaField } from "./schema-fields.ts";

type Given = {
  method: string;
  url: string;
  parameters: (ApiSchemaField & { location: "path" | "query" })[];
  body: ApiBodyContent | null;
  answer: ApiBodyContent;
};

/** The request as a shell command. Placeholders are in capitals or an ellipsis. */
export function buildEndpointCurl({ method, url, parameters, body, answer }: Given): string {
  const requiredFields = parameters.filter(({ location, required }) => location === "query" && required);
  const query = requiredFields.map(({ name }) => `${name}=${toUpperSnakeCase(name)}`).join("&");
  const address = url.replace(/\{(\w+)\}/g, (_, name: string) => toUpperSnakeCase(name));
  return [
    "curl",
    ...buildMethodFlags(method, body),
    '-H "Authorization: Bearer $SNAPKEEP_TOKEN"',
    ...buildBodyFlags(body),
    ...(isBinaryContent(answer) && method === "get" ? ["-OJ"] : []),
    quoteForShell(query === "" ? address : `${address}?${query}`),
  ].join(" ");
}

/** `clusterId` is CLUSTER_ID. */
const toUpperSnakeCase = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase();

function buildMethodFlags(method: string, body: ApiBodyContent | null): string[] {
  if (method === "head") return ["-I"];
  return method === "get" || (method === "post" && body !== null) ? [] : ["-X", method.toUpperCase()];
}

function buildBodyFlags(body: ApiBodyContent | null): string[] {
  if (body === null) return [];
  if (!body.types.includes("application/json")) {
    return [`-H "Content-Type: ${body.types[0] ?? ""}"`, "--data-binary @backup.snap"];
  }
  const requiredFields = body.fields.filter((field) => field.required);
  const example = JSON.stringify(
    Object.fromEntries(requiredFields.map((field) => [field.name, buildExampleValue(field)])),
  );
  return ['-H "Content-Type: application/json"', `-d ${quoteForShell(example)}`];
}

const isBinaryContent = ({ types }: ApiBodyContent): boolean =>
  types.length > 0 && !types.includes("application/json");

function buildExampleValue({ type, children }: ApiSchemaField): unknown {
  const [first] = children;
  if (first !== undefined) {
    const fields = first.name === "either" ? first.children : children;
    const value = Object.fromEntries(
      fields.filter((field) => field.required).map((field) => [field.name, buildExampleValue(field)]),
    );
    return type.startsWith("list") ? [value] : value;
  }
  if (type.startsWith('"')) return JSON.parse(type.split(" | ")[0] ?? '""');
  if (type.startsWith("list")) return ["…"];
  if (type === "integer" || type === "number") return 1;
  return type === "boolean" ? true : "…";
}
