import type { ApiEndpoint } from "./endpoints.ts";

type Match = { endpoint: ApiEndpoint; params: Record<string, string> };
type Pattern = { endpoint: ApiEndpoint; parts: readonly string[] };

const splitPath = (path: string): string[] => path.split("/").slice(1);

/**
 * Finds the endpoint of a path below `/api/v1`. Fixed parts have priority over parameters. The result is the endpoint,
 * or the allowed methods of the path (none: the path doesn't exist).
 */
export function createEndpointMatcher(endpoints: readonly ApiEndpoint[]) {
  const patterns = endpoints.map((endpoint) => ({ endpoint, parts: splitPath(endpoint.path) }));
  return (method: string, path: string) => matchRoute(patterns, method, splitPath(path));
}

function matchRoute(
  patterns: readonly Pattern[],
  method: string,
  parts: string[],
): Match | { allowed: string[] } {
  const matchingPatterns = patterns
    .filter(
      ({ parts: wanted }) =>
        wanted.length === parts.length && wanted.every((part, i) => matchesPart(part, parts[i])),
    )
    .sort((a, b) => countParameters(a.parts) - countParameters(b.parts));
  const best = matchingPatterns.filter(
    ({ parts: wanted }) => countParameters(wanted) === countParameters(matchingPatterns[0]?.parts ?? []),
  );
  const matchedPattern = best.find(({ endpoint }) => endpoint.method === method);
  if (matchedPattern === undefined) return { allowed: best.map(({ endpoint }) => endpoint.method) };
  const params = Object.fromEntries(
    matchedPattern.parts
      .map((part, i) => (isParameter(part) ? [part.slice(1, -1), decodePathPart(parts[i] ?? "")] : null))
      .filter((entry) => entry !== null),
  );
  return { endpoint: matchedPattern.endpoint, params };
}

const isParameter = (part: string): boolean => part.startsWith("{");
const countParameters = (parts: readonly string[]): number => parts.filter(isParameter).length;
const matchesPart = (wanted: string, actualPart: string | undefined): boolean =>
  isParameter(wanted) ? actualPart !== undefined && actualPart !== "" : wanted === actualPart;

/** An invalid escape sequence matches nothing. */
function decodePathPart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
