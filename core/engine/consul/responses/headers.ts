import type { Dispatcher } from "undici";

export type HeaderPair = [name: string, value: string];
export type StalenessHeaders = {
  index: number | null;
  knownLeader: boolean | null;
  lastContactMs: number | null;
};

/** With raw headers, undici returns one flat list, which keeps their order and spelling. */
export function toHeaderPairs(response: Dispatcher.ResponseData): HeaderPair[] {
  const raw: unknown = response.headers;
  const flat = Array.isArray(raw) ? raw.map(String) : [];
  const result: HeaderPair[] = [];
  for (let i = 0; i + 1 < flat.length; i += 2) result.push([flat[i] ?? "", flat[i + 1] ?? ""]);
  return result;
}

/** Consul's three headers about the freshness of a response. */
export function parseStalenessHeaders(headers: HeaderPair[]): StalenessHeaders {
  return {
    index: parseNumberHeader(headers, "x-consul-index"),
    knownLeader: parseBooleanHeader(headers, "x-consul-knownleader"),
    lastContactMs: parseNumberHeader(headers, "x-consul-lastcontact"),
  };
}

export function findHeaderValue(headers: HeaderPair[], name: string): string | null {
  return headers.find(([candidate]) => candidate.toLowerCase() === name)?.[1] ?? null;
}

function parseNumberHeader(headers: HeaderPair[], name: string): number | null {
  const text = findHeaderValue(headers, name);
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : null;
}

function parseBooleanHeader(headers: HeaderPair[], name: string): boolean | null {
  const text = findHeaderValue(headers, name);
  return text === "true" ? true : text === "false" ? false : null;
}
