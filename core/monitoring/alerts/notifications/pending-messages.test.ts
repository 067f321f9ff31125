import { expect, it } from "vitest";
import type { AlertRecord, ChannelRecord } from "../store.ts";
import { selectPendingMessages } from "./pending-messages.ts";

const channel = {
  id: "n-1",
  clusterId: null,
  datacenter: null,
  leastSeverity: "warning",
  onlyJson: "[]",
  foldersJson: "[]",
};
const every24h = { ...channel, repeatHours: 24 } as ChannelRecord;
const told = (at: string) =>
  ({
    key: "a",
    since: new Date(at),
    severity: "critical",
    condition: "overdue",
    toldJson: JSON.stringify({ "n-1": { at } }),
  }) as AlertRecord;
const allArrived = ({ toldJson, severity }: AlertRecord) => ({
  received: toldJson === "{}" ? null : severity,
  awaited: null,
});

it.each([
  ["2027-03-02T11:59:00Z", []],
  ["2027-03-02T12:00:00Z", ["repeated"]],
  ["2027-02-28T12:00:00Z", ["repeated"]],
  ["2027-03-01T11:00:00Z", []],
])(
  "an alert that was sent on 1 March at 12:00 is repeated after a day, also by a clock that was set back: %s",
  (now, kinds) => {
    const due = selectPendingMessages(
      every24h,
      { open: [told("2027-03-01T12:00:00Z")], ended: [] },
      allArrived,
      new Date(now),
    );
    expect(due.map(({ kind }) => kind)).toEqual(kinds);
  },
);

it.each([
  ["warning", "notice", []],
  ["notice", "notice", ["raised"]],
  ["notice", "critical", ["raised"]],
  ["critical", "warning", []],
] as const)("a channel for %s hears of a %s: %j", (leastSeverity, severity, kinds) => {
  const alert = { key: "a", severity, condition: "approval", toldJson: "{}" } as AlertRecord;
  const due = selectPendingMessages(
    { ...every24h, leastSeverity },
    { open: [alert], ended: [] },
    allArrived,
    new Date(),
  );
  expect(due.map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ["[]", "{}", "raised destination/d-1"],
  ['["backup"]', "{}", "raised backup/d-1"],
  ['["overdue"]', "{}", ""],
  ["[]", '{"n-1":{"at":"2027-03-02T11:00:00Z"}}', ""],
  ["[]", '{"n-1":{"at":"2027-03-01T11:00:00Z"}}', "repeated backup/d-1"],
])(
  "a channel for %s gets at most one alert for a destination and its backup (already sent: %s)",
  (onlyJson, toldJson, sent) => {
    const now = new Date("2027-03-02T12:00:00Z");
    const common = { severity: "warning", condition: "copies", title: "", since: now, toldJson: "{}" };
    const open = [
      { ...common, key: "destination/d-1" },
      { ...common, key: "listing/d-1" },
      { ...common, key: "backup/d-1", condition: "backup", toldJson },
    ] as AlertRecord[];
    const due = selectPendingMessages({ ...every24h, onlyJson }, { open, ended: [] }, allArrived, now);
    expect(due.flatMap(({ kind, alarms }) => alarms.map(({ key }) => `${kind} ${key}`)).join()).toBe(sent);
  },
);

it.each([
  ["once", "{}", ["raised"]],
  ["once", '{"n-1":{"at":"2027-03-01T12:00:00Z"}}', []],
  ["nothing", "{}", []],
] as const)("an alert that sends %s, and was sent at %s, has no reminders", (sends, toldJson, kinds) => {
  const open = [{ ...told("2027-03-01T12:00:00Z"), sends, toldJson }];
  const due = selectPendingMessages(
    every24h,
    { open, ended: [] },
    allArrived,
    new Date("2027-03-09T12:00:00Z"),
  );
  expect(due.map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ["removal", "critical", ["repeated"]],
  ["loss", "critical", ["repeated"]],
  ["removal", "warning", []],
  ["loss", "warning", []],
] as const)("after a day, an open %s that is %s sends %j", (condition, severity, kinds) => {
  const open = [{ ...told("2027-03-01T12:00:00Z"), condition, severity }];
  const due = selectPendingMessages(
    every24h,
    { open, ended: [] },
    allArrived,
    new Date("2027-03-02T13:00:00Z"),
  );
  expect(due.map(({ kind }) => kind)).toEqual(kinds);
});
