import { type AclPermission, hasConsulErrorText, readAclPermissions } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PlanConnection } from "../keys/read-keys.ts";

function toRule({ Resource, Segment, Access }: AclPermission): string {
  if (Segment === undefined) return `${Resource} = "${Access}"`;
  const [block, field] = Resource === "intention" ? ["service", "intentions"] : [Resource, "policy"];
  return `${block} ${JSON.stringify(Segment)} { ${field} = "${Access}" }`;
}

/** Adds the rules to a denial that doesn't name them. */
export function appendAclRules(text: string, missingRights: readonly AclPermission[]): string {
  if (!hasConsulErrorText("deniedWithoutRule", text) || missingRights.length === 0) return text;
  return `${ensureFullStop(text.trim())} The ACL token needs ${[...new Set(missingRights.map(toRule))].join(" and ")}.`;
}

/** Asks Consul which of these permissions the token lacks, and adds their rules to a denial. */
export async function appendMissingAclRules(
  reading: PlanConnection,
  text: string,
  neededRights: readonly AclPermission[],
): Promise<string> {
  if (!hasConsulErrorText("deniedWithoutRule", text)) return text;
  const allowed = await readAclPermissions(reading.client, reading, neededRights).catch(nullIfExpected);
  return appendAclRules(
    text,
    neededRights.filter((_, at) => allowed?.[at] === false),
  );
}
