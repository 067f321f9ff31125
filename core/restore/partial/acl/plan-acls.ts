import { findRecordOwner, toRecordName } from "#core/engine/archive/index.ts";
import { readDatacenters } from "#core/engine/consul/index.ts";
import { isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { isAclKind } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { NewPlanItem } from "../plan-files/plan-item.ts";
import type { SelectedSnapshotData, WantedRecord } from "../planning/plan-archive.ts";
import {
  type ComparedPlanRecord,
  type LeftOutRecord,
  needsRecordWrite,
  toLeftOutRecord,
} from "../planning/plan-record.ts";
import { getAclLinkNames, linkedKinds, linkFields, toLinks } from "../records/acl.ts";
import { parseTokenExpiryMs } from "../records/acl-token.ts";
import type { PlainFields } from "../records/kind.ts";
import { describeMissingLocalAgent, findLocalAgent } from "../records/local-agent.ts";
import { type PlanChoice, toKindAndIdentity } from "../selection/selection.ts";
import { type AclSet, getAclName } from "./acl-set.ts";
import { followDeadLinks, type LostAclSources, listDeadLinks, listUnfollowedLinks } from "./dead-links.ts";
import { excludeAclsDeletedOnPurpose } from "./intended.ts";
import { describeUnlinkedHolders, findHoldersLosingLinks, planAclLinks } from "./links.ts";
import type { LiveAcls } from "./live-acls.ts";
import { describeTokenPermissions, findTokenSkipReason, isManagementToken } from "./tokens.ts";

export type AclSources = LostAclSources & {
  reading: PlanConnection;
  nowMs: number;
  readLiveAcls: () => Promise<LiveAcls>;
};
export type AclPlanner = Awaited<ReturnType<typeof createAclPlanner>>;

const isLinkable = ({ kind }: { kind: string }): boolean => kind === "acl-policy" || kind === "acl-role";

const managementReason = "it is a management token, and may have been revoked";
const sameRuleReason = "another binding rule in the snapshot has the same effect";

const isLocal = ({ fields }: WantedRecord): boolean => fields.Local === true;

/** Plans what depends on several ACL records at once: links, renames, and which tokens can be written. */
export async function createAclPlanner(
  sources: AclSources,
  choice: PlanChoice,
  wanted: SelectedSnapshotData,
) {
  const { reading, nowMs } = sources;
  // A token that can only read may create the plan, so the rest is planned without the live records.
  const liveAclsOrProblem = wanted.records.some(
    (record) => isAclKind(record.kind) && findRecordOwner(record) !== "elsewhere",
  )
    ? await sources.readLiveAcls().catch((error: unknown) => {
        if (!isAppError(error) || !error.code.startsWith("consul_") || reading.signal.aborted) throw error;
        return error.userMessage;
      })
    : null;
  const live = typeof liveAclsOrProblem === "string" ? null : liveAclsOrProblem;
  const followed = await followDeadLinks(wanted, live, sources);
  const { snapshot, intendedIds, findIntendedDependencies } = excludeAclsDeletedOnPurpose(
    // If two records have one name, the snapshot's own comes last, and is the one that is found.
    { acls: [...followed, ...wanted.acls], records: wanted.records },
    choice,
    live,
  );
  const sets = live === null ? [snapshot] : [snapshot, live];
  const { names, liveNames, renameLinks } = findRenames(snapshot, live, choice);
  const hasAgent = !sets.some((set) => set.holders.some(isLocal)) || (await findLocalAgent(reading)) !== null;
  const effects = new Set<string>();

  function findSkipReason(record: WantedRecord, body: PlainFields): string | null {
    const { kind, identity } = record;
    const recordWithName = snapshot.get(kind, live?.findSame(record)?.identity ?? identity);
    if (recordWithName !== undefined && recordWithName.identity !== identity)
      return `${getAclName(recordWithName)} was renamed and now has its name. Restore that record first`;
    if (isLinkable(record) && names.get(identity) !== getAclName(record))
      return `it is now called ${names.get(identity)}, and another record has its old name. Rename or delete that record first`;
    if (kind === "acl-binding-rule" && effects.size === effects.add(toRecordName(kind, body)).size)
      return sameRuleReason;
    if (kind !== "acl-token") return null;
    if (live === null) return `the live tokens can't be read: ${liveAclsOrProblem}`;
    if (isLocal(record) && !hasAgent) return describeMissingLocalAgent(reading);
    const isSelected = choice.records.has(toKindAndIdentity(kind, identity));
    return (
      findTokenSkipReason(record, live, nowMs) ??
      (isSelected || !isManagementToken(body, sets) ? null : managementReason)
    );
  }

  function listDeadLinkIds(holder: WantedRecord, isCreated: boolean): string[] {
    if (!isCreated) return (live?.findDeadLinks(holder) ?? []).flatMap((idHistory) => idHistory.slice(0, 1));
    return listDeadLinks(holder, snapshot)
      .map(({ id }) => id)
      .filter((id) => !intendedIds.has(id));
  }

  return {
    snapshot,
    live,
    /** Why the live records can't be read, or null. */
    problem: typeof liveAclsOrProblem === "string" ? liveAclsOrProblem : null,
    names,
    renameLinks,
    findIntendedDependencies,
    /** Whether a record isn't from the plan's snapshot, which only has a dead link to it. */
    isFollowed: (record: WantedRecord): boolean => followed.includes(record),

    /** For each link that the written tokens and roles don't get back: `ACL policy shop for ACL role apps`. */
    describeUnfollowedLinks: (written: readonly ComparedPlanRecord[]): string[] =>
      written.flatMap(({ kind, identity, label }) => {
        const record = snapshot.get(kind, identity);
        return (record === undefined ? [] : listUnfollowedLinks(record, snapshot, live))
          .filter(({ id }) => !intendedIds.has(id))
          .map((link) => `${link.label} for ${label}`);
      }),

    /** null: only Consul's API knows. Snapshots of some versions lack auth methods, and rules have no names. */
    isInLiveAcls(record: WantedRecord): boolean | null {
      if (live === null || (record.kind !== "acl-token" && !isLinkable(record))) return null;
      return live.findSame(record) !== undefined;
    },

    findLeftOutReason(record: WantedRecord, body: PlainFields): LeftOutRecord | null {
      const reason = findSkipReason(record, body);
      const hasExpired = (parseTokenExpiryMs(record.fields) ?? nowMs) < nowMs;
      const isNamed = choice.records.has(toKindAndIdentity(record.kind, record.identity));
      if (reason === null) return null;
      const isNeedless = reason === sameRuleReason || (hasExpired && !isNamed);
      return { ...toLeftOutRecord(reason, isNeedless), mayBeRevoked: reason === managementReason };
    },

    /** The parts of an item that only ACL records have. */
    describeTokenAndDeadLinks({
      kind,
      identity,
      wanted: { body },
      live: liveRecord,
    }: ComparedPlanRecord): Pick<NewPlanItem, "detail" | "deadLinks"> {
      const holder = liveRecord === null ? snapshot.get(kind, identity) : live?.get(kind, liveRecord.ref);
      const ids = holder === undefined ? [] : listDeadLinkIds(holder, liveRecord === null);
      return {
        ...(kind === "acl-token"
          ? { detail: describeTokenPermissions(body, isManagementToken(body, sets)) }
          : {}),
        ...(holder === undefined || ids.length === 0 ? {} : { deadLinks: { of: holder.identity, ids } }),
      };
    },

    /**
     * @param records all that were selected or added, also if they exist or belong to the primary datacenter.
     * @param isSecondary only its local tokens can be changed.
     */
    async planLinks(
      records: readonly WantedRecord[],
      compared: readonly ComparedPlanRecord[],
      isSecondary: boolean,
    ) {
      if (live === null) return { links: [], losing: [], unlinked: [], notes: [] };
      const written = compared.filter(needsRecordWrite);
      const created = new Set(
        written
          .filter((record) => record.live === null && isLinkable(record))
          .map(({ identity }) => identity),
      );
      const targets = records.filter(
        (record) =>
          isLinkable(record) &&
          findRecordOwner(record) !== "elsewhere" &&
          (created.has(record.identity) || live.findByName(record.kind, getAclName(record)) !== undefined),
      );
      const linking = {
        live: { ...live, names: liveNames },
        // A snapshot from after a restore has the new ID, while the links that an undo has erased have the old one.
        targets: new Map([
          ...targets.flatMap((target) =>
            live.listIdHistory(target.identity).map((id) => [id, target] as const),
          ),
          ...targets.map((target) => [target.identity, target] as const),
        ]),
      };
      // Each token and role is written once. A selected one gets the links that it has in the snapshot.
      const resetHolders = new Set(
        written
          .map(({ kind, live: liveRecord }) => liveRecord && live.get(kind, liveRecord.ref))
          .filter((holder) => holder != null),
      );
      const holders = live.holders.filter(
        (record) => !resetHolders.has(record) && (!isSecondary || isLocal(record)),
      );
      const neededLinks = planAclLinks(holders, linking, nowMs);
      const links = neededLinks.filter(({ holder }) => hasAgent || !isLocal(holder));
      const leftOut = formatCountWithNoun(
        neededLinks.length - links.length,
        "local token doesn't get its",
        "local tokens don't get their",
      );
      return {
        links,
        unlinked: hasAgent
          ? []
          : neededLinks.filter(({ holder }) => isLocal(holder)).map(({ label }) => label),
        losing: findHoldersLosingLinks(
          [...resetHolders, ...links.map(({ holder }) => holder)],
          linking,
          intendedIds,
        ),
        notes: [
          ...(links.length < neededLinks.length
            ? [`${leftOut} links back, because ${describeMissingLocalAgent(reading)}.`]
            : []),
          ...describeUnlinkedHolders(holders, snapshot, linking),
          ...(created.size === 0 ? [] : await fetchOtherDatacenterNotes(reading)),
        ],
      };
    },
  };
}

async function fetchOtherDatacenterNotes({ client, datacenter }: PlanConnection): Promise<string[]> {
  const otherDatacenters = ((await readDatacenters(client).catch(nullIfExpected)) ?? []).filter(
    (name) => name !== datacenter,
  );
  if (otherDatacenters.length === 0) return [];
  return [
    `Local tokens of ${formatShortList(otherDatacenters)} don't get their links back. Afterwards, restore the same policies and roles with each of these datacenters as the target.`,
  ];
}

/**
 * Finds the name that each policy and role has once the plan has written it. Links are written by name, and a renamed
 * policy or role only gets its old name back if it is selected. Tokens and roles are written after their policies and
 * undone before them, so their links need these names in both directions.
 */
function findRenames(snapshot: AclSet, live: AclSet | null, choice: PlanChoice) {
  const names = new Map(snapshot.names);
  const liveNames = new Map(live?.names);
  for (const record of Object.values(linkedKinds).flatMap(snapshot.listByKind)) {
    const { kind, identity } = record;
    const liveName = liveNames.get(identity);
    if (liveName === undefined) continue;
    const isNameFree = live?.findByName(kind, getAclName(record)) === undefined;
    if (isNameFree && choice.mayChangeRecord(kind, identity)) liveNames.set(identity, getAclName(record));
    else names.set(identity, liveName);
  }
  return {
    /** The names for the links in the snapshot, and for the live ones, by ID. */
    names,
    liveNames,
    /** Gives a live token or role these names. */
    renameLinks(body: PlainFields): PlainFields {
      const renamed = { ...body };
      for (const field of linkFields.filter((name) => name in body)) {
        const findLiveId = (name: string) => live?.findByName(linkedKinds[field], name)?.identity ?? "";
        renamed[field] = toLinks(
          getAclLinkNames(body, field).map((name) => liveNames.get(findLiveId(name)) ?? name),
        );
      }
      return renamed;
    },
  };
}
