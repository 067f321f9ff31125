import { getAclLinkNames, linkFields, toLinks } from "../records/acl.ts";
import type { PlainFields } from "../records/kind.ts";
import type { Choice } from "../selection/selection.ts";
import { type AclSet, getAclName } from "./acl-set.ts";

const linkedKinds = { Policies: "acl-policy", Roles: "acl-role" } as const;

/**
 * Finds the name that each policy and role has once the plan has written it. Links are written by name, and a renamed
 * policy or role only gets its old name back if it is selected. Tokens and roles are written after their policies and
 * undone before them, so their links need these names in both directions.
 */
export function findRenames(snapshot: AclSet, live: AclSet | null, choice: Choice) {
  const names = new Map(snapshot.names);
  const liveNames = new Map(live?.names);
  for (const record of Object.values(linkedKinds).flatMap(snapshot.of)) {
    const { kind, identity } = record;
    const liveName = liveNames.get(identity);
    if (liveName === undefined) continue;
    const isNameFree = live?.named(kind, getAclName(record)) === undefined;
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
        const findLiveId = (name: string) => live?.named(linkedKinds[field], name)?.identity ?? "";
        renamed[field] = toLinks(
          getAclLinkNames(body, field).map((name) => liveNames.get(findLiveId(name)) ?? name),
        );
      }
      return renamed;
    },
  };
}
