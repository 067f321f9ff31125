import { expect, it } from "vitest";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { AlertGroup, FleetRow } from "#core/monitoring/datacenters/contract.ts";
import {
  groupLinesByDatacenter,
  isAlertCoveredByStatus,
  isNotAboutOneDatacenter,
  needsStatusLine,
  type OverviewAlertLine,
} from "./alert-lines.ts";

const action = { kind: "link", label: "Open", href: "/" } as const;
const createAlert = (datacenter: string | null) =>
  ({ clusterId: "c", datacenter, detail: `Down. About ${datacenter}.`, action }) as AlertView;
const createGroup = (alerts: AlertView[], datacenters: string[], change: Partial<AlertGroup> = {}) =>
  ({
    detail: "Down.",
    action: null,
    alerts,
    datacenters: datacenters.map((datacenter) => ({ clusterId: "c", datacenter })),
    ...change,
  }) as AlertGroup;
const both = [createAlert("dc1"), createAlert("dc2")];

it.each<[string, AlertGroup, boolean, string[]]>([
  ["of one datacenter", createGroup([createAlert("dc1")], ["dc1"], { action }), false, ["dc1: Down. Open"]],
  ["of a cluster with one datacenter", createGroup([createAlert(null)], ["dc1"]), true, []],
  ["of Snapkeep", createGroup([createAlert(null)], []), true, []],
  [
    "of two datacenters",
    createGroup(both, ["dc1", "dc2"]),
    true,
    ["dc1: About dc1. Open", "dc2: About dc2. Open"],
  ],
  [
    "with one action",
    createGroup(both, ["dc1", "dc2"], { action }),
    true,
    ["dc1: About dc1.", "dc2: About dc2."],
  ],
])(
  "an alert group %s is shown above the table or in its rows, without repeating a text or button",
  (_, group, isAbove, inRows) => {
    const lines = [...groupLinesByDatacenter([group]).values()].flat();
    expect(isNotAboutOneDatacenter(group)).toBe(isAbove);
    expect(
      lines.map((line) => `${line.datacenter}: ${line.detail} ${line.action?.label ?? ""}`.trim()),
    ).toEqual(inRows);
  },
);

it.each([
  ["loss", false, [], true],
  ["removal", true, ["size"], true],
  ["removal", true, ["removal"], false],
  ["unreachable", true, [], true],
  ["unreachable", true, ["unreachable"], false],
  ["gap", false, [], false],
])(
  "a row with the status %s (in trouble: %s) and the alerts %j needs an extra line: %s",
  (kind, isInTrouble, conditions, lacks) => {
    const lines = conditions.map((condition) => ({ condition }) as OverviewAlertLine);
    expect(needsStatusLine({ kind, isInTrouble } as FleetRow["verdict"], lines)).toBe(lacks);
  },
);

it.each([
  ["no_leader", "no-leader", "critical", true],
  ["no_leader", "loss", "critical", false],
  ["removal", "loss", "critical", true],
  ["loss", "drill", "warning", false],
  ["warning", "drill", "warning", true],
  ["warning", "size", "notice", false],
] as const)(
  "the status %s on a card stands for the alert %s (%s): %s",
  (kind, condition, severity, isSaid) => {
    expect(isAlertCoveredByStatus(kind, { condition, severity })).toBe(isSaid);
  },
);
