// Counts changed keys in the groups by which the timeline tells background writes. Names have one character for each
// byte (latin1), because a key needn't be valid UTF-8.
import { sumBy } from "#core/kernel/collections/sum.ts";
import { findCommonFolder, getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import type { ChangeType, KeyGroupScope, PackedKeyGroups } from "./contract.ts";
import type { OldKeys } from "./old-keys.ts";

/** `shared` is its only key, or else the innermost folder that has all its keys. */
type KeyGroup = { change: ChangeType; scope: KeyGroupScope; name: string; shared: string; count: number };
/** `firstKeys` is only filled for old keys. */
type TalliedGroup = KeyGroup & { firstKeys: string[] };

const groupsKept = 2_000;
/** Limits the memory if every key has a folder of its own. */
const talliedGroupsMax = 10_000;
const singleKeysPerFolderMax = 20;
/** Every summary is kept for more than a year, so a longer key only has its folder's name. */
const namedKeyBytesMax = 200;

const oldKeyScopes: readonly KeyGroupScope[] = ["oldKeys", "stableKeys"];

const toGroupId = (change: ChangeType, scope: KeyGroupScope, name: string): string =>
  `${change} ${scope} ${name}`;

const packGroups = (groups: readonly KeyGroup[]): PackedKeyGroups =>
  [...Map.groupBy(groups, ({ change, scope, count }) => `${change} ${scope} ${count}`).values()].map(
    (alike) => {
      const { change = "changed", scope = "key", count = 0 } = alike[0] ?? {};
      const names = alike.map(({ name, shared }): string | [string, string] =>
        shared === name ? name : [name, shared.slice(name.length)],
      );
      return [change, scope, count, names];
    },
  );

export function createGroupTally({ isOld, isStable, findHomeFolder }: OldKeys) {
  const groups = new Map<string, TalliedGroup>();

  function chooseScope(change: ChangeType, key: Buffer, home: Buffer): KeyGroupScope {
    if (key.includes("/", home.length)) return "subfolders";
    if (change !== "changed" || key.length > namedKeyBytesMax || !isOld(key)) return "folder";
    return isStable(key) ? "stableKeys" : "oldKeys";
  }

  const countOverwrittenOldKeys = (folder: string): number =>
    sumBy(oldKeyScopes, (scope) => groups.get(toGroupId("changed", scope, folder))?.count ?? 0);

  const splitIntoSingleKeys = ({ firstKeys, ...group }: TalliedGroup): KeyGroup[] =>
    firstKeys.length > 0 && countOverwrittenOldKeys(group.name) <= singleKeysPerFolderMax
      ? firstKeys.map((key) => ({ ...group, scope: "key", name: key, shared: key, count: 1 }))
      : [group];

  return {
    add(change: ChangeType, key: Buffer): void {
      const home = findHomeFolder(key);
      const scope = chooseScope(change, key, home);
      const text = key.toString("latin1");
      const name = text.slice(0, home.length);
      const id = toGroupId(change, scope, name);
      const group = groups.get(id);
      if (group !== undefined) {
        group.count += 1;
        group.shared = findCommonFolder(getDeepestFolder(group.shared), text);
        if (oldKeyScopes.includes(scope) && group.count <= singleKeysPerFolderMax) group.firstKeys.push(text);
      } else if (groups.size < talliedGroupsMax) {
        const shared = key.length <= namedKeyBytesMax ? text : name;
        groups.set(id, {
          change,
          scope,
          name,
          shared,
          count: 1,
          firstKeys: oldKeyScopes.includes(scope) ? [text] : [],
        });
      }
    },
    listBusiestGroups: (): PackedKeyGroups =>
      packGroups(
        [...groups.values()]
          .flatMap(splitIntoSingleKeys)
          .sort((a, b) => b.count - a.count)
          .slice(0, groupsKept),
      ),
  };
}
