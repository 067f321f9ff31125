import type { Dispatcher } from "undici";

export type HeaderPair = [name: string, value: string];
export type Freshness = { index: number | null; knownLeader: boolean | null; lastContactMs: number | null };

/** With raw headers, undici returns one flat list, which keeps their order and spelling. */
export function pairsOf(answer: Dispatcher.ResponseData): HeaderPair[] {
  const raw: unknown = answer.headers;
  const flat = Array.isArray(raw) ? raw.map(String) : [];
  const result: HeaderPair[] = [];
  for (let i = 0; i + 1 < flat.length; i += 2) result.push([flat[i] ?? "", flat[i + 1] ?? ""]);
  return result;
}

/** Consul's three headers about the freshness of a response. */
export function freshnessOf(headers: HeaderPair[]): Freshness {
  return {
    index: numberHeader(headers, "x-consul-index"),
    knownLeader: booleanHeader(headers, "x-consul-knownleader"),
    lastContactMs: numberHeader(headers, "x-consul-lastcontact"),
  };
}

export function headerOf(headers: HeaderPair[], name: string): string | null {
  return headers.find(([candidate]) => candidate.toLowerCase() === name)?.[1] ?? null;
}

function numberHeader(headers: HeaderPair[], name: string): number | null {
  const text = headerOf(headers, name);
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : null;
}

function booleanHeader(headers: HeaderPair[], name: string): boolean | null {
  const text = headerOf(headers, name);
  return text === "true" ? true : text === "false" ? false : null;
}
