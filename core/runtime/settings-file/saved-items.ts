import type { z } from "zod";
import type { Operations } from "../operations.ts";
import type { FieldValues } from "./entry-fields.ts";
import type { EntryKind } from "./read-settings-file.ts";

/** Runs an operation with its audit entry. */
export type ExecuteSetting = <Name extends keyof Operations>(
  name: Name,
  input: z.input<Operations[Name]["input"]>,
) => Promise<unknown>;

/** A cluster, schedule or other item, with its values under the names that an entry uses. */
export type SavedItem = FieldValues & { id: string };

export type SavedItemDeps = {
  execute: ExecuteSetting;
  /** The decrypted `config` of destinations and channels, by their IDs. */
  configs: ReadonlyMap<string, FieldValues | null>;
};

const lists = {
  clusters: ["clusters.list", "clusters"],
  schedules: ["schedules.list", "schedules"],
  retention: ["retention.list", "retentions"],
  drills: ["drills.schedules", "schedules"],
  destinations: ["copies.destinations", "destinations"],
  channels: ["alerts.channels", "channels"],
} as const satisfies Record<EntryKind, readonly [keyof Operations, string]>;

export async function readSavedItems(
  kind: EntryKind,
  { execute, configs }: SavedItemDeps,
): Promise<SavedItem[]> {
  const [operation, field] = lists[kind];
  const response = (await execute(operation, {})) as Record<typeof field, SavedItem[]>;
  return response[field].map((view) => {
    if (kind === "clusters") {
      const { hasToken, hasHttpAuth, hasClientKey } = view;
      return {
        ...view,
        token: hasToken || "",
        httpAuth: hasHttpAuth || "",
        clientKeyPem: hasClientKey || "",
      };
    }
    if (kind !== "destinations" && kind !== "channels") return view;
    const encryption = view.encryptionState === "none" ? "none" : null;
    return { ...view, cluster: view.clusterId, config: configs.get(view.id) ?? undefined, encryption };
  });
}
