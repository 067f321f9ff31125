import { AppError } from "#core/kernel/errors.ts";
import { findHeaderValue, type HeaderPair, parseStalenessHeaders } from "./headers.ts";

/** Consul 1.11 and later say so if they left out something that the token can't read. */
export const isFilteredByAcls = (headers: HeaderPair[]): boolean =>
  findHeaderValue(headers, "x-consul-results-filtered-by-acls") === "true";

/** A gateway's 404 must not look like a list without items. */
export const createMissingIndexError = (): AppError =>
  new AppError("consul_error", "The response has no X-Consul-Index header.");

/** @returns null if nothing in the headers says that the list lacks items. */
export function findIncompleteListError(headers: HeaderPair[]): AppError | null {
  if (parseStalenessHeaders(headers).index === null) return createMissingIndexError();
  if (!isFilteredByAcls(headers)) return null;
  const userMessage = "Consul's list is incomplete, because the ACL token can't read all of its items.";
  return new AppError("consul_denied", userMessage);
}
