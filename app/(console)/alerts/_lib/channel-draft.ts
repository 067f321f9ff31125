import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { type DatacenterChoice, toDatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import type { ChannelView, ConditionName } from "#core/monitoring/alerts/contract.ts";
import type { ChannelKind, Severity } from "#core/monitoring/channels/names.ts";
import { channelsQuery } from "../queries.ts";

export type ChannelDraft = {
  /** null: the user hasn't typed one, so it follows the type. */
  name: string | null;
  kind: ChannelKind;
  config: Record<string, string>;
  scope: DatacenterChoice | null;
  leastSeverity: Severity;
  only: readonly ConditionName[] | "all";
  /** One in each line. */
  folders: string;
  enabled: boolean;
};

export const toChannelDraft = (saved: ChannelView | null): ChannelDraft => ({
  name: saved?.name ?? null,
  kind: saved?.kind ?? "email",
  config: saved?.settings ?? {},
  scope: toDatacenterChoice(saved),
  leastSeverity: saved?.leastSeverity ?? "warning",
  only: saved?.only.length ? saved.only : "all",
  folders: saved?.folders.join("\n") ?? "",
  enabled: saved?.enabled ?? true,
});

export const fetchChannel = async ({ id }: { id: string }): Promise<ChannelView | undefined> =>
  (await fetchFreshBeforeSave(channelsQuery)).channels.find((channel) => channel.id === id);
