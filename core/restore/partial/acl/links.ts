import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { WantedRecord } from "../planning/plan-archive.ts";
import type { ComparedPlanRecord } from "../planning/plan-record.ts";
import { getAclLinkIds, getAclLinkNames, linkFields, toLinks } from "../records/acl.ts";
import { parseTokenExpiryMs } from "../records/acl-token.ts";
import { getModifyIndex } from "../records/consul-requests.ts";
import { getKindEndpoint } from "../records/index.ts";
import type { PlainFields } from "../records/kind.ts";
import { type AclSet, getAclName } from "./acl-set.ts";
import type { LiveAcls } from "./live-acls.ts";

type Linking = {
  live: LiveAcls;
  /** The policies and roles of the plan that exist after it, by their ID in the snapshot and by earlier ones. */
  targets: ReadonlyMap<string, WantedRecord>;
};
type PlannedAclLink = ComparedPlanRecord & { holder: WantedRecord };

const getLinkField = ({ kind }: WantedRecord) => (kind === "acl-role" ? "Roles" : "Policies");
const toRequestBody = ({ kind, fields }: WantedRecord, acls: AclSet) =>
  getKindEndpoint(kind).toBody(fields, acls.names);
const formatHolderLabel = (holder: WantedRecord): string =>
  getKindEndpoint(holder.kind).formatLabel(holder.fields);
const hasLink = (body: PlainFields, target: WantedRecord): boolean =>
  getAclLinkNames(body, getLinkField(target)).includes(getAclName(target));

/** The targets that a live token or role lost when they were deleted. */
function findLostTargets(holder: WantedRecord, { live, targets }: Linking): WantedRecord[] {
  return [
    ...new Set(
      live
        .findDeadLinks(holder)
        .flatMap((ids) => ids.map((id) => targets.get(id)).filter((target) => target !== undefined)),
    ),
  ];
}

/**
 * One change for each live token and role that still points to a deleted target, with all its links. The live links
 * include tokens that are newer than the snapshot, and not those whose access was revoked.
 */
export function planAclLinks(
  holders: readonly WantedRecord[],
  linking: Linking,
  nowMs: number,
): PlannedAclLink[] {
  return holders
    .map((holder): PlannedAclLink | null => {
      const { kind, identity, fields } = holder;
      const lostTargets = findLostTargets(holder, linking);
      if (lostTargets.length === 0 || (parseTokenExpiryMs(fields) ?? nowMs) < nowMs) return null;
      const before = toRequestBody(holder, linking.live);
      const addedTargets = lostTargets.filter((target) => !hasLink(before, target));
      if (addedTargets.length === 0) return null;
      const parts = linkFields.filter((field) =>
        addedTargets.some((target) => getLinkField(target) === field),
      );
      const body = { ...before };
      for (const field of parts)
        body[field] = toLinks([
          ...getAclLinkNames(before, field),
          ...addedTargets.filter((target) => getLinkField(target) === field).map(getAclName),
        ]);
      const label = `Link ${addedTargets.map(getAclName).join(", ")} to ${formatHolderLabel(holder).replace(/^ACL /, "")}`;
      const live = { body: before, index: getModifyIndex(fields), ref: identity };
      return { holder, kind, identity, label, parts, live, wanted: { body, ref: identity }, dropped: [] };
    })
    .filter((link) => link !== null);
}

/** The names of the tokens and roles whose write erases links to deleted records that someone may still want back. */
export function findHoldersLosingLinks(
  written: readonly WantedRecord[],
  { live, targets }: Linking,
  intendedIds: ReadonlySet<string>,
): string[] {
  const isRestoredOrDeletedOnPurpose = (id: string): boolean => targets.has(id) || intendedIds.has(id);
  return written
    .filter((holder) => live.findDeadLinks(holder).some((ids) => !ids.some(isRestoredOrDeletedOnPurpose)))
    .map(formatHolderLabel);
}

/**
 * A note for each target about the tokens and roles that only have their link in the snapshot.
 * @param holders those that the plan doesn't reset to the snapshot.
 */
export function describeUnlinkedHolders(
  holders: readonly WantedRecord[],
  snapshot: AclSet,
  linking: Linking,
): string[] {
  const unlinked = holders.flatMap((holder) =>
    getAclLinkIds(snapshot.findSame(holder)?.fields ?? {})
      .map((id) => linking.targets.get(id))
      .filter((target) => target !== undefined)
      .filter(
        (target) =>
          !hasLink(toRequestBody(holder, linking.live), target) &&
          !findLostTargets(holder, linking).includes(target),
      )
      .map((target) => ({ target, holder })),
  );
  return [...Map.groupBy(unlinked, ({ target }) => target)].map(([target, pairs]) => {
    const names = formatShortList(
      pairs.map(({ holder }) => formatHolderLabel(holder)),
      10,
    );
    return `${formatHolderLabel(target)} isn't linked to ${names}. Only the snapshot has this link, so it may have been removed on purpose. To restore it, select the token or role.`;
  });
}
