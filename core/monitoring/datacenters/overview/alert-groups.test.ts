import { expect, it } from "vitest";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { groupAlerts } from "./alert-groups.ts";

const parseDatacenterPath = (path: string) => {
  const [clusterName = "", datacenter = null] = path.split("/");
  return { clusterId: clusterName, clusterName, datacenter };
};
const alert = (path: string, condition: string, severity: string, detail = "") =>
  ({
    id: `${path} ${condition}`,
    ...parseDatacenterPath(path),
    condition,
    severity,
    detail,
    title: `${path} ${condition}.`,
    action: null,
    since: "2026-07-23T02:00:00.000Z",
  }) as AlertView;
const known = ["a/1", "a/2", "a/3", "b/1", "b/2"].map((path) => ({
  health: parseDatacenterPath(path) as DatacenterHealth,
  denial: path.startsWith("b") ? "ACL not found" : null,
}));
const sizes = new Map([
  ["a", 3],
  ["b", 2],
]);
const grouped = (...alerts: AlertView[]) =>
  groupAlerts(alerts, known, sizes).map((group) =>
    `${group.severity} ${group.datacenters.length}: ${group.title} ${group.detail}`.trim(),
  );

it("joins failed and overdue snapshots to the outage behind them, and to no other", () => {
  expect(
    grouped(
      alert("a/3", "overdue", "critical"),
      alert("a/1", "overdue", "critical"),
      alert("a/2", "failing", "warning"),
      alert("a/1", "no-leader", "notice"),
      alert("a/2", "no-leader", "critical"),
    ),
  ).toEqual([
    "critical 1: a/1 no-leader. Snapshots are overdue.",
    "critical 1: a/2 no-leader. Snapshots are failing.",
    "critical 1: a/3 overdue.",
  ]);
});

it("calls a cluster unreachable only if all its datacenters are, and says only what is true of each", () => {
  const down = (path: string) => alert(path, "unreachable", "critical", `Timed out. Lost since ${path}.`);
  expect(grouped(...["a/1", "a/2", "b/1", "b/2"].map(down))).toEqual([
    "critical 2: 2 datacenters in a are unreachable. Timed out.",
    "critical 2: Cluster b is unreachable. Timed out.",
  ]);
});

it("doesn't take two outages of one datacenter for two datacenters", () => {
  const down = alert("a/1", "unreachable", "critical");
  expect(grouped(down, { ...down, id: "earlier" })).toEqual(["critical 1: a/1 unreachable."]);
});

it("groups by token and by the error of a destination, and keeps losses apart", () => {
  expect(
    grouped(
      alert("a", "token", "warning"),
      alert("a/1", "copies", "warning", "403"),
      alert("b/1", "copies", "warning", "403"),
      alert("b/1", "no-snapshot", "critical"),
      alert("b/2", "failing", "warning"),
      alert("a/1", "loss", "critical"),
      alert("a/2", "loss", "critical"),
    ),
  ).toEqual([
    "critical 1: a/1 loss.",
    "critical 1: a/2 loss.",
    "critical 2: Consul rejected the ACL token of cluster b. ACL not found.",
    "warning 3: a token.",
    "warning 2: Copies of 2 datacenters can't be used. 403",
  ]);
});
