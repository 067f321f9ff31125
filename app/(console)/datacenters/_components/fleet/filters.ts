import { datacenterParams } from "#app/_client/url/datacenter-url.ts";
import { createEnumParam, textParam } from "#app/_client/url/url-params.ts";
import type { DatacenterTone, FleetRow } from "#core/monitoring/datacenters/contract.ts";
import { type SafeguardName, safeguardNames } from "#core/monitoring/protection/names.ts";

/** The tones of statuses, worst first, with their names in the address and on the page. */
export const fleetStatusFilters = [
  { name: "trouble", tone: "bad", label: "In trouble" },
  { name: "warnings", tone: "warning", label: "With warnings" },
  { name: "unchecked", tone: "neutral", label: "Not checked" },
  { name: "protected", tone: "good", label: "Protected" },
] as const satisfies readonly { name: string; tone: DatacenterTone; label: string }[];
export type FleetStatusFilter = (typeof fleetStatusFilters)[number]["name"];

/** `key` and `since` come from a link to a key's history that names no datacenter. The user chooses one here. */
export const fleetParams = {
  state: createEnumParam(fleetStatusFilters.map(({ name }) => name)),
  cluster: textParam,
  gap: createEnumParam(safeguardNames),
  key: datacenterParams.key,
  since: datacenterParams.since,
};

export const findSafeguard = (row: FleetRow, name: SafeguardName) =>
  row.facts.find((fact) => fact.name === name);
export const isSafeguardMissing = (row: FleetRow, name: SafeguardName): boolean =>
  findSafeguard(row, name)?.state === "gap";
export const matchesStatusFilter = (row: FleetRow, standing: FleetStatusFilter): boolean =>
  fleetStatusFilters.some(({ name, tone }) => name === standing && tone === row.verdict.tone);
