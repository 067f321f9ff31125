import { randomUUID } from "node:crypto";
import { z } from "zod";
import { type AppError, isAppError } from "#core/kernel/errors.ts";
import { parseIfJson } from "#core/kernel/stored-json.ts";
import type { ConsulClient } from "../client.ts";
import { parseConsulResponse } from "../cluster/facts.ts";
import { readUnlessAclsDisabled } from "./acls-disabled.ts";
import { readAclPermissionsOrError } from "./permissions.ts";

const resources = ["acl", "intention", "key", "node", "query", "service"] as const;
export type ListedResource = (typeof resources)[number];

type TokenScope = { datacenter: string; token: string | undefined };

const links = z.array(z.object({ ID: z.string() })).nullish();
/** A token, role or policy. Tokens from before 1.4 have their own rules. */
const ruleHolder = z.object({ Policies: links, Roles: links, Rules: z.string().nullish() });

/** @returns a function that reads the rules of the token and of its policies. null: ACLs are disabled. */
async function openOwnRules(
  client: ConsulClient,
  { datacenter, token }: TokenScope,
): Promise<(() => Promise<string[]>) | null> {
  const readAclRecord = async (what: string) => {
    const path = `/v1/acl/${what}?dc=${encodeURIComponent(datacenter)}&stale=`;
    return parseConsulResponse(ruleHolder, await client.getJson(path, { token }), path);
  };
  const self = await readUnlessAclsDisabled(client, () => readAclRecord("token/self"));
  if (self === null) return null;
  return async () => {
    const holders = [self];
    for (const { ID } of self.Roles ?? [])
      holders.push(await readAclRecord(`role/${encodeURIComponent(ID)}`));
    for (const id of new Set(holders.flatMap(({ Policies }) => (Policies ?? []).map(({ ID }) => ID))))
      holders.push(await readAclRecord(`policy/${encodeURIComponent(id)}`));
    return holders.map(({ Rules }) => Rules ?? "");
  };
}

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
  const scope = { datacenter, token: undefined };
  const readRules = await openOwnRules(client, scope);
  if (readRules === null) return new Set(resources);
  const Segment = randomUUID();
  const rights = resources.map((Resource) => ({ Resource, Segment, Access: "read" as const }));
  const allowed = await readAclPermissionsOrError(client, scope, rights);
  if (isAppError(allowed)) return allowed;
  const denied = (await readRules()).flatMap(findDeniedResources);
  return new Set(resources.filter((resource, at) => allowed[at] === true && !denied.includes(resource)));
}

/**
 * The same for the keys of one folder, so that a `deny` elsewhere doesn't count. The rule for a key is either outside of
 * the folder, or names something in it. So it is enough to ask about each such name, and about a random one below it.
 * @throws AppError if Consul doesn't say.
 */
export async function canReadWholeFolder(
  client: ConsulClient,
  scope: TokenScope,
  folder: string,
): Promise<boolean> {
  const readRules = await openOwnRules(client, scope);
  if (readRules === null) return true;
  const names = (await readRules()).flatMap((text) => text.match(tokens) ?? []).map(unquoteRuleText);
  const rights = [...new Set([folder, ...names])]
    .filter((name) => name.startsWith(folder))
    .flatMap((name) => [name, name + randomUUID()])
    .map((Segment) => ({ Resource: "key", Segment, Access: "read" }) as const);
  const allowed = await readAclPermissionsOrError(client, scope, rights);
  if (isAppError(allowed)) throw allowed;
  return !allowed.includes(false);
}

/** HCL has JSON's escapes, and a few more that stay as they are. */
function unquoteRuleText(token: string): string {
  const text = parseIfJson(token);
  return typeof text === "string" ? text : token.replace(/^"|"$/g, "");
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
