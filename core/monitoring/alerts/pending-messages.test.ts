import { expect, it } from "vitest";
import { pendingMessages } from "./pending-messages.ts";
import type { AlertRecord, ChannelRecord } from "./store.ts";

const channel = { id: "n-1", clusterId: null, datacenter: null, leastSeverity: "warning", onlyJson: "[]" };
const every24h = { ...channel, repeatHours: 24 } as ChannelRecord;
const told = (at: string) =>
  ({ severity: "critical", condition: "overdue", toldJson: JSON.stringify({ "n-1": at }) }) as AlertRecord;

it.each([
  ["2027-03-02T11:59:00Z", []],
  ["2027-03-02T12:00:00Z", ["repeated"]],
  ["2027-02-28T12:00:00Z", ["repeated"]],
  ["2027-03-01T11:00:00Z", []],
])(
  "an alert that was sent on 1 March at 12:00 is repeated after a day, also by a clock that was set back: %s",
  (now, kinds) => {
    const due = pendingMessages(every24h, { open: [told("2027-03-01T12:00:00Z")], ended: [] }, new Date(now));
    expect(due.map(({ kind }) => kind)).toEqual(kinds);
  },
);

it.each([
  ["warning", "notice", []],
  ["notice", "notice", ["raised"]],
  ["notice", "critical", ["raised"]],
  ["critical", "warning", []],
] as const)("a channel for %s hears of a %s: %j", (leastSeverity, severity, kinds) => {
  const alert = { severity, condition: "approval", toldJson: "{}" } as AlertRecord;
  const due = pendingMessages({ ...every24h, leastSeverity }, { open: [alert], ended: [] }, new Date());
  expect(due.map(({ kind }) => kind)).toEqual(kinds);
});
