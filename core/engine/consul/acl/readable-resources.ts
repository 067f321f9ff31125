import { randomUUID } from "node:crypto";
import { z } from "zod";
import { type AppError, isAppError } from "#core/kernel/errors.ts";
import type { ConsulClient } from "../client.ts";
import { parseConsulResponse } from "../cluster/facts.ts";
import { readUnlessAclsDisabled } from "./acls-disabled.ts";
import { readAclPermissionsOrError } from "./permissions.ts";

const resources = ["acl", "intention", "key", "node", "query", "service"] as const;
export type ListedResource = (typeof resources)[number];

const links = z.array(z.object({ ID: z.string() })).nullish();
/** A token, role or policy. Tokens from before 1.4 have their own rules. */
const ruleHolder = z.object({ Policies: links, Roles: links, Rules: z.string().nullish() });

/**
 * The resources that the token can read completely. Consul leaves unreadable names out of its lists, and only says so
 * since 1.11, and never to a request without a token. A token that can read a random name has a rule for all names, and
 * only a rule with `deny` can take one of them away.
 * @returns the refusal if the question about the token's permissions is refused.
 * @throws AppError if Consul doesn't respond, or doesn't let the token read its own rules.
 */
export async function readFullyReadableResources(
  client: ConsulClient,
  datacenter: string,
): Promise<ReadonlySet<ListedResource> | AppError> {
  const readAclRecord = async (what: string) => {
    const path = `/v1/acl/${what}?dc=${encodeURIComponent(datacenter)}&stale=`;
    return parseConsulResponse(ruleHolder, await client.getJson(path), path);
  };
  const token = await readUnlessAclsDisabled(client, () => readAclRecord("token/self"));
  if (token === null) return new Set(resources);
  const Segment = randomUUID();
  const rights = resources.map((Resource) => ({ Resource, Segment, Access: "read" as const }));
  const allowed = await readAclPermissionsOrError(client, { datacenter, token: undefined }, rights);
  if (isAppError(allowed)) return allowed;
  const holders = [token];
  for (const { ID } of token.Roles ?? []) holders.push(await readAclRecord(`role/${encodeURIComponent(ID)}`));
  for (const id of new Set(holders.flatMap(({ Policies }) => (Policies ?? []).map(({ ID }) => ID))))
    holders.push(await readAclRecord(`policy/${encodeURIComponent(id)}`));
  const denied = holders.flatMap(({ Rules }) => findDeniedResources(Rules ?? ""));
  return new Set(resources.filter((resource, at) => allowed[at] === true && !denied.includes(resource)));
}

/** Texts in quotes, comments, braces and words, in HCL and JSON. */
const tokens = /"(?:[^"\\]|\\.)*"|(?:#|\/\/).*|\/\*[\s\S]*?\*\/|[{}[\]]|[\w-]+/g;
/** Rules such as `operator = "write"`, which end with their value. */
const blockless = /^(acl|keyring|mesh|operator|peering)$/;

/** The resources for which rules deny something. A `deny` in an unknown block, such as a namespace, counts for all. */
export function findDeniedResources(rules: string): ListedResource[] {
  const outside = rules.trimStart().startsWith("{") ? 1 : 0;
  const denied = new Set<ListedResource>();
  let depth = 0;
  let block = "";
  for (const [token] of rules.matchAll(tokens)) {
    const word = token.replace(/^"|"$/g, "").toLowerCase();
    if (token.startsWith("#") || token.startsWith("/")) continue;
    if (token === "{" || token === "[") depth += 1;
    else if (token === "}" || token === "]") {
      depth -= 1;
      if (depth === outside) block = "";
    } else if (block === "") block = word;
    else if (blockless.test(block)) block = "";
    else if (word === "deny") for (const resource of toAffectedResources(block)) denied.add(resource);
  }
  return [...denied];
}

function toAffectedResources(block: string): readonly ListedResource[] {
  if (/^(agent|event|session)(_prefix)?$/.test(block)) return [];
  const blockResource = resources.find((resource) => block === resource || block === `${resource}_prefix`);
  if (blockResource === undefined) return resources;
  return blockResource === "service" ? ["service", "intention"] : [blockResource];
}
