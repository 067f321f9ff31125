import { z } from "zod";
import { createFieldError } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { isHeartbeatKind } from "#core/monitoring/channels/names.ts";
import type { ChannelRecord } from "../store.ts";

type FolderColumn = Pick<ChannelRecord, "foldersJson">;

const storedFolders = defineStoredJson("the folders of a channel", z.array(z.string()));

export const parseChannelFolders = ({ foldersJson }: FolderColumn): string[] =>
  storedFolders.readOr(foldersJson, []);

/** Such a channel belongs to a team, so it gets no alerts, even if its folders can't be read. */
export const hasFolders = ({ foldersJson }: FolderColumn): boolean => foldersJson !== "[]";

/** @throws AppError `invalid_input` if a setting has no effect on a channel with folders. */
export function assertFitsFolders(channel: ChannelRecord): void {
  if (!hasFolders(channel)) return;
  const refuse = (field: string, text: string) => createFieldError(field, `A channel with folders ${text}.`);
  if (channel.clusterId === null || channel.datacenter === null)
    throw refuse("folders", "needs a cluster and a datacenter");
  if (isHeartbeatKind(channel.kind))
    throw refuse("folders", "sends messages, so it can't be a heartbeat or a Consul service");
  if (channel.onlyJson !== "[]") throw refuse("only", "gets no alerts, so it can't choose any");
  if (channel.leastSeverity === "critical") throw refuse("leastSeverity", "gets losses of any severity");
}
