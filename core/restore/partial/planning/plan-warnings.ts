import { mayKeepOnlyOneAuthMethod, oneAuthMethodText } from "#core/engine/archive/loadable/index.ts";
import { formatAclTokenLabel, shortenTokenDescription } from "#core/engine/archive/names.ts";
import { createUnknownAgentWarning, createVaultWarning, isVaultActive } from "#core/engine/consul/index.ts";
import { createOriginWarning, type OriginContext } from "#core/inspect/origin/index.ts";
import { parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import {
  createArchivedFactsCollector,
  createDatacenterNameWarning,
} from "#core/restore/new-servers/index.ts";
import { type PlanWarning, warnedNamesMax } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { getAclLinkIds } from "../records/acl.ts";
import { getOrCreateAuthRoute } from "../records/auth-writes.ts";
import { fetchRecord } from "../records/consul-requests.ts";
import { getPlainText } from "../records/kind.ts";
import type { PlanChoice } from "../selection/selection.ts";
import type { KeysBelow } from "./keys-below.ts";
import { checkMissingChildKeys } from "./keys-below-warning.ts";
import {
  checkChangedAcls,
  checkDeletedEntryItems,
  checkDroppedFields,
  checkLiftedDenies,
  type PlanWarningTexts,
} from "./overwrite-warnings.ts";
import type { SelectedSnapshotData } from "./plan-archive.ts";
import { formatQuotedNames } from "./plan-notes.ts";
import type { PlannedRecords } from "./plan-records.ts";

/** The names of the keys in a plan. */
type PlannedKeys = { written: readonly string[]; unchanged: readonly string[] };

/**
 * Vault only reads the subfolders of `folder` that the key `table` lists. The table is encrypted, so Snapkeep can't tell
 * what it lists, or merge two versions. Mounts that were made with `-local` are in `localTable` instead.
 */
const mountTables = [
  { folder: "logical/", table: "core/mounts", localTable: "core/local-mounts", mounts: "secrets engines" },
  { folder: "auth/", table: "core/auth", localTable: "core/local-auth", mounts: "auth methods" },
] as const;

/** The warning of a plan that writes into the storage of one or more Vaults. */
async function checkVaultWrites({ reading, wanted, keys }: PlanFacts): Promise<PlanWarningTexts> {
  const paths = wanted.vaults.filter((path) => hasWritesInFolder(path, keys));
  const warnings: ReturnType<typeof createVaultWarning>[] = [];
  for (const path of paths)
    warnings.push(
      createVaultWarning(path, await isVaultActive(reading.client, reading.datacenter, path, reading.token)),
    );
  if (warnings[0] === undefined) return null;
  const tableTexts = paths.flatMap((path) => describeVaultMountTableRisks(path, keys));
  return { ...warnings[0], detail: [...warnings.map(({ detail }) => detail), ...tableTexts].join(" ") };
}

const hasWritesInFolder = (folder: string, { written }: PlannedKeys): boolean =>
  written.some((key) => key.startsWith(folder));

const describeWrittenMountTable = (key: string, mounts: string): string =>
  `This plan writes ${key}, so Vault loses the ${mounts} that were enabled since the snapshot.`;

function describeVaultMountTableRisks(path: string, keys: PlannedKeys): string[] {
  const texts: string[] = [];
  const omittedTables: string[] = [];
  for (const { folder, table, localTable, mounts } of mountTables) {
    const localKey = `${path}${localTable}`;
    if (keys.written.includes(localKey)) texts.push(describeWrittenMountTable(localKey, `local ${mounts}`));
    const key = `${path}${table}`;
    if (keys.written.includes(key)) texts.push(describeWrittenMountTable(key, mounts));
    else if (!keys.unchanged.includes(key) && hasWritesInFolder(`${path}${folder}`, keys))
      omittedTables.push(`${key} (the list of ${mounts})`);
  }
  if (omittedTables.length > 0)
    texts.push(
      `This plan leaves out ${omittedTables.join(" and ")}. If a mount was removed or replaced, Vault won't find its restored data until you follow the steps in the docs.`,
    );
  return texts;
}

type PlanFacts = {
  reading: PlanConnection;
  route: OriginContext;
  snapshotVersion: string | null;
  choice: PlanChoice;
  wanted: SelectedSnapshotData;
  keys: PlannedKeys & { writtenLocks: readonly string[]; below: KeysBelow };
  records: PlannedRecords;
};

/** The checks of a full restore that concern what the plan writes, and those of ACL records. */
const checks: readonly (readonly [
  PlanWarning["name"],
  (facts: PlanFacts) => PlanWarningTexts | Promise<PlanWarningTexts>,
])[] = [
  ["vault", checkVaultWrites],
  ["sessions", checkWrittenLocks],
  ["same_cluster", (facts) => checkOtherOrigin("same_cluster", facts)],
  ["origin", (facts) => checkOtherOrigin("origin", facts)],
  ["datacenter_name", checkDatacenterName],
  ["auth_methods", checkLackingAuthMethods],
  ["unknown_agent", checkUnknownAgent],
  ["token", checkChangesToTokenInUse],
  ["deleted_tokens", checkRevivedTokens],
  ["links", checkAclLinks],
  ["changed_acls", checkChangedAcls],
  ["dropped_fields", checkDroppedFields],
  ["deleted_items", checkDeletedEntryItems],
  ["lifted_denies", checkLiftedDenies],
  ["keys_below", ({ reading, keys }) => checkMissingChildKeys(reading, keys.below)],
];

export async function findPlanWarnings(facts: PlanFacts): Promise<PlanWarning[]> {
  const warnings: PlanWarning[] = [];
  for (const [name, check] of checks) {
    const texts = await check(facts);
    if (texts !== null) warnings.push({ name, ...texts });
  }
  return warnings;
}

function checkWrittenLocks({ keys: { writtenLocks } }: PlanFacts): PlanWarningTexts {
  if (writtenLocks.length === 0) return null;
  return {
    title: `${formatCountWithNoun(writtenLocks.length, "selected key is a lock", "selected keys are locks")}`,
    detail: `${formatQuotedNames(writtenLocks)}. Only the value is restored, not the session. A current holder may give up its role, and a key without a session never expires.`,
    todo: "Leave the lock out, because its applications create it again. Otherwise, stop them first.",
    accept: "I want to write the old value into the lock",
  };
}

function checkOtherOrigin(name: PlanWarning["name"], { route, keys, records }: PlanFacts): PlanWarningTexts {
  const texts = createOriginWarning(route);
  if (texts?.name !== name || keys.written.length + records.restored.length === 0) return null;
  return {
    title: texts.title,
    detail: texts.detail,
    todo: "Continue only if you want to copy the data to this datacenter.",
    accept: `I want to copy data from ${texts.sourceName}`,
  };
}

function checkDatacenterName({ route, reading: { datacenter: to }, records }: PlanFacts): PlanWarningTexts {
  const from = route.origin.source?.datacenter ?? null;
  const archived = createArchivedFactsCollector();
  for (const { kind, identity, wanted } of records.restored)
    archived.addRecord(kind, { identity, fields: wanted.body });
  const texts = createDatacenterNameWarning(archived.getFacts().bound, { from, to });
  if (texts === null) return null;
  return {
    ...texts,
    todo: `Add ${to} to these records afterwards.`,
    accept: `These permissions may be denied in ${to}`,
  };
}

function checkLackingAuthMethods({
  snapshotVersion,
  choice,
  records: { acls },
}: PlanFacts): PlanWarningTexts {
  const { snapshot } = acls;
  const isWanted = (method: string) =>
    choice.wantsRecord({ kind: "acl-auth-method", identity: method, fields: {} });
  const rulesWithoutMethod = snapshot
    .listByKind("acl-binding-rule")
    .map((rule) => ({ rule, method: getPlainText(rule.fields, "AuthMethod") }))
    .filter(({ rule, method }) => isWanted(method) || choice.wantsRecord(rule))
    .filter(({ method }) => snapshot.findByName("acl-auth-method", method) === undefined);
  if (rulesWithoutMethod.length === 0 || !mayKeepOnlyOneAuthMethod(parseConsulVersion(snapshotVersion)))
    return null;
  return {
    title: "The snapshot lacks auth methods",
    detail: `${formatShortList([...new Set(rulesWithoutMethod.map(({ method }) => method))], 10)}. ${oneAuthMethodText}.`,
    todo: "If they were deleted, create them manually first. Consul rejects their binding rules until then.",
    accept: "These auth methods aren't restored",
  };
}

async function checkUnknownAgent({ reading, records }: PlanFacts): Promise<PlanWarningTexts> {
  const isRouted = records.restored.some(
    ({ kind }) => kind === "acl-auth-method" || kind === "acl-binding-rule",
  );
  if (!isRouted || (await getOrCreateAuthRoute(reading).findAuthWriteAgent()).state !== "unknown")
    return null;
  return {
    ...createUnknownAgentWarning(reading.datacenter),
    accept: `The agent is in ${reading.datacenter}, or its Consul version is recent enough`,
  };
}

async function checkChangesToTokenInUse({
  reading,
  records: { restored, acls },
}: PlanFacts): Promise<PlanWarningTexts> {
  const changed = restored.filter(
    ({ kind, live }) => live !== null && acls.live?.get(kind, live.ref) !== undefined,
  );
  const self =
    changed.length === 0 ? null : await fetchRecord(reading, "/v1/acl/token/self").catch(nullIfExpected);
  if (self === null) return null;
  const rolePolicyIds = getAclLinkIds(self).flatMap((id) =>
    getAclLinkIds(acls.live?.get("acl-role", id)?.fields ?? {}),
  );
  const ownIds = new Set([getPlainText(self, "AccessorID"), ...getAclLinkIds(self), ...rolePolicyIds]);
  const labels = changed.filter(({ live }) => ownIds.has(live?.ref ?? "")).map(({ label }) => label);
  if (labels.length === 0) return null;
  return {
    title: "The plan changes the permissions of the token in use",
    detail: `${formatShortList(labels)}. With the old permissions, the rest of the plan and later snapshots may be rejected.`,
    todo: "Have a management token ready.",
    accept: "The token in use may lose permissions",
  };
}

function checkRevivedTokens({ records }: PlanFacts): PlanWarningTexts {
  const tokens = records.restored
    .filter(({ kind, live }) => kind === "acl-token" && live === null)
    .map(({ identity, wanted }) => ({
      accessorId: identity,
      description: shortenTokenDescription(getPlainText(wanted.body, "Description")),
    }))
    .sort((a, b) => compareNames(a.description, b.description));
  if (tokens.length === 0) return null;
  const labels = tokens.map(({ accessorId, description }) => formatAclTokenLabel(accessorId, description));
  return {
    title: `${formatCountWithNoun(tokens.length, "deleted token becomes", "deleted tokens become")} valid again`,
    detail: `${formatShortList(labels, 10)}. Everyone who has the old secret gets access. A token may have been deleted because it leaked.`,
    todo: "Leave out each token that was revoked on purpose.",
    accept: "None of these tokens was revoked on purpose",
    tokens: tokens.slice(0, warnedNamesMax),
  };
}

/** A plan has one warning for each name, so it gets the details of all causes. */
function checkAclLinks({ records }: PlanFacts): PlanWarningTexts {
  const warnings = [checkUnfollowedLinks(records), checkLinksOfLiveRecords(records)].filter(
    (texts) => texts !== null,
  );
  if (warnings[0] === undefined) return null;
  return { ...warnings[0], detail: warnings.map(({ detail }) => detail).join(" ") };
}

function checkUnfollowedLinks({ unfollowedLinks }: PlannedRecords): PlanWarningTexts {
  if (unfollowedLinks.length === 0) return null;
  return {
    title: `${formatCountWithNoun(unfollowedLinks.length, "link to a deleted policy or role isn't", "links to deleted policies or roles aren't")} restored`,
    detail: `${formatShortList(unfollowedLinks, 10)}. These policies and roles were deleted before this snapshot, and Snapkeep can't restore them from a loss.`,
    todo: "If they are still needed, restore them from an earlier snapshot, before or after this plan.",
    accept: "Applications may still lack access",
  };
}

function checkLinksOfLiveRecords({ acls, items, losingLinks }: PlannedRecords): PlanWarningTexts {
  if (acls.problem !== null && items.some(({ kind }) => kind === "acl-policy" || kind === "acl-role"))
    return {
      title: "Links aren't restored",
      detail: `Could not find the tokens and roles that used these policies and roles: ${acls.problem}`,
      todo: "Fix this and create a new plan. You can also do that after applying this plan.",
      accept: "Applications may still lack access",
    };
  if (losingLinks.length === 0) return null;
  return {
    title: `${formatCountWithNoun(losingLinks.length, "token or role also links", "tokens and roles also link")} to other deleted records`,
    detail: `${formatShortList(losingLinks, 10)}. Consul erases these links when the token or role is written.`,
    todo: "If those policies or roles are needed, too, select them in the same plan.",
    accept: "The links to other deleted policies and roles may be erased",
  };
}
