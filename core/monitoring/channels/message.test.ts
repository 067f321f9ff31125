import { expect, it } from "vitest";
import { type ChannelMessage, formatMessageHeadline } from "./message.ts";
import type { Severity } from "./names.ts";

it.each<[ChannelMessage["kind"], Severity[], string]>([
  ["raised", ["warning"], "A warning alert."],
  ["raised", ["critical"], "Critical: A critical alert."],
  ["raised", ["warning", "critical"], "Critical: A critical alert (1 of 2 alerts)"],
  ["repeated", ["warning"], "Reminder: A warning alert."],
  ["repeated", ["critical"], "Critical (reminder): A critical alert."],
  ["resolved", ["critical"], "Resolved: A critical alert."],
])("the headline of %s alerts with the severities %j is %j", (kind, severities, words) => {
  const alerts = severities.map((severity) => ({
    key: "",
    severity,
    title: `A ${severity} alert.`,
    detail: "",
    since: "",
  }));
  expect(formatMessageHeadline({ id: "", kind, alarms: alerts, link: "" })).toBe(words);
});
