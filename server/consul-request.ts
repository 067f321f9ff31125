import type { IncomingMessage } from "node:http";
import { AppError } from "#core/kernel/errors.ts";
import { parseBearerToken } from "#core/runtime/index.ts";

/** An optional cluster in the path, followed by the path of Consul's own API. */
const consulPath = /^(?:\/+consul\/([^/]+))?\/+v1\/(.*)$/;
/** They have no effect on the response, or Snapkeep reads them itself. It never waits for a change. */
const ownParameters = ["token", "dc", "datacenter", "pretty", "index", "wait", "cached"];

export type ConsulRequest = ReturnType<typeof parseConsulRequest>;

/** Reads a request in the same way as Consul's agent. */
export function parseConsulRequest({ url = "/", headers }: Pick<IncomingMessage, "url" | "headers">) {
  const { pathname, search, searchParams: query } = new URL(`http://any${url}`);
  const [, cluster = null, path = null] = consulPath.exec(pathname) ?? [];
  const header = [headers["x-consul-token"] ?? []].flat()[0];
  return {
    pathname,
    /** Without `/v1/`. null: the address has another form. */
    path,
    cluster: cluster === null ? null : decodeOrKeep(cluster),
    datacenter: query.get("datacenter") || query.get("dc") || null,
    token: query.get("token") || header || parseBearerToken(headers.authorization)?.text || "",
    /** Whatever its value, also `false`. */
    isStale: query.has("stale"),
    isPretty: query.has("pretty"),
    parameters: [...query].filter(([name]) => !ownParameters.includes(name)),
    /** Consul rejects these. Old versions read `;` as `&`, so `?stale;dc=dc2` must not return another datacenter. */
    isMalformed: /;|%(?![0-9a-f]{2})/i.test(search),
  };
}

export const createMalformedQueryError = () =>
  new AppError({
    code: "invalid_input",
    userMessage: "The query of this request is invalid. Separate its parameters with &, and encode ; and %.",
  });

/** A request for logs and pages. The rest of a path can be the name of a key, or an ACL token. */
export function describeConsulRequest(method: string, path: string | null): string {
  if (path === null) return `${method} outside of /consul/CLUSTER/v1/`;
  const [endpoint = ""] = /^kv\b|^[a-z-]{1,20}(?:\/[a-z-]{1,20})?(?=\/|$)/.exec(path) ?? [];
  return `${method} /v1/${endpoint}${endpoint === path ? "" : endpoint === "" ? "…" : "/…"}`;
}

function decodeOrKeep(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
