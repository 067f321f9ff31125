import { describe, expect, it } from "vitest";
import type { AlertText } from "#core/monitoring/channels/index.ts";
import { reconcileResolvedMessages, type StoredMessage } from "./resolved-messages.ts";

const alert = (key: string, day = 1): AlertText => ({
  key,
  severity: "critical",
  title: `${key} is late.`,
  detail: "",
  since: `2027-01-0${day}T00:00:00.000Z`,
});
const row = (
  text: `${"raised" | "repeated" | "resolved"} ${"waiting" | "sent" | "failed"}`,
  alerts: AlertText[],
  more: Partial<StoredMessage> = {},
) => {
  const kind = (["raised", "repeated"] as const).find((one) => text.startsWith(one)) ?? "resolved";
  const state = (["waiting", "sent"] as const).find((one) => text.endsWith(one)) ?? "failed";
  const message = { id: text, kind, alarms: alerts, link: "", ...more };
  return { id: text, kind, state, messageJson: JSON.stringify(message) } as const;
};
/** The remaining alerts of each changed message. */
const listRemainingAlerts = (...rows: ReturnType<typeof row>[]) =>
  Object.fromEntries(
    reconcileResolvedMessages(rows).map(({ id, message }) => [
      id,
      message.alarms.map(({ key }) => key).join(),
    ]),
  );

describe("the message that an alert is resolved", () => {
  it("is dropped, with any waiting first message, if the alert never arrived", () => {
    const [a, b] = [alert("a"), alert("b")];
    expect(listRemainingAlerts(row("raised waiting", [a, b]), row("resolved waiting", [a]))).toEqual({
      "raised waiting": "b",
      "resolved waiting": "",
    });
    expect(listRemainingAlerts(row("raised failed", [a]), row("resolved waiting", [a]))).toEqual({
      "resolved waiting": "",
    });
  });

  it("is sent if the alert arrived, alone or with others, or may have arrived", () => {
    const [a, b] = [alert("a"), alert("b")];
    const end = row("resolved waiting", [a]);
    expect(listRemainingAlerts(row("raised sent", [a, b]), end)).toEqual({ "resolved waiting": "a" });
    expect(listRemainingAlerts(row("raised waiting", [b], { arrived: [a] }), end)["resolved waiting"]).toBe(
      "a",
    );
    expect(
      listRemainingAlerts(row("raised failed", [a], { mayHaveArrived: true }), end)["resolved waiting"],
    ).toBe("a");
    expect(listRemainingAlerts(row("raised sent", [a]), row("repeated waiting", [a]), end)).toEqual({
      "repeated waiting": "",
      "resolved waiting": "a",
    });
  });

  it("doesn't close a newer alert for the same problem, which is resolved by its own message", () => {
    const [first, second] = [alert("a", 1), alert("a", 2)];
    const end = row("resolved waiting", [first], { isSettled: true });
    expect(listRemainingAlerts(end, row("raised sent", [second]))).toEqual({ "resolved waiting": "" });
    const changes = reconcileResolvedMessages([end, row("raised waiting", [second])]);
    const again = changes.find(({ id }) => id === "raised waiting")?.message;
    expect(again).toMatchObject({ alarms: [second], stillOpen: [second] });
    expect(
      listRemainingAlerts(row("raised waiting", [second], again), row("resolved waiting", [second])),
    ).toEqual({
      "raised waiting": "",
      "resolved waiting": "a",
    });
  });
});
