import { randomBytes } from "node:crypto";

const parameter = "nocache=";

/**
 * Adds a parameter that no other request has had, and that Consul ignores. Consul sends no `Cache-Control`, so Varnish
 * keeps its responses for two minutes, and an old archive would pass as a new snapshot. Headers don't help: caches
 * ignore those of a request, and don't always send `Age`.
 */
export const addCacheBuster = (url: URL): URL =>
  withParameters(url, [...listOtherParameters(url), `${parameter}${randomBytes(12).toString("hex")}`]);

/** Removes that parameter from the target of a redirect, which usually repeats the query. */
export const withoutUniqueParameter = (url: URL): URL => withParameters(url, listOtherParameters(url));

/** `searchParams` would encode the parameters again. */
const listOtherParameters = ({ search }: URL): string[] =>
  search
    .slice(1)
    .split("&")
    .filter((pair) => pair !== "" && !pair.startsWith(parameter));

const withParameters = (url: URL, parameters: string[]): URL =>
  Object.assign(new URL(url), { search: parameters.join("&") });
