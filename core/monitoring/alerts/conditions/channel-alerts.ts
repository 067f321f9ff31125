import { formatCount, formatShortList } from "#core/kernel/text/format-text.ts";
import type { AlertFinding, AlertWording, ConditionContext } from "./condition.ts";
import { createLinkAction, listReasons } from "./condition-text.ts";

/** One alert for all failing channels. It only has their names, because an error can quote an address. */
export async function findFailingChannels({ sources }: ConditionContext): Promise<AlertFinding[]> {
  const channels = await sources.alertStore.listFailingChannels();
  if (channels.length === 0) return [];
  const names = formatShortList(
    channels.map(({ name }) => name),
    10,
  );
  const content = {
    severity: "warning",
    title: `Snapkeep can't send to ${channels.length === 1 ? `the channel ${names}` : `${formatCount(channels.length)} channels`}.`,
    detail: `The last two attempts failed${channels.length === 1 ? "" : ` for ${names}`}. The list of channels has the error. After a fix, send a test.`,
    reasons: channels.map(({ id }) => id).join(","),
    action: createLinkAction("View channels", "/alerts#channels"),
  } as const;
  return [{ content }];
}

export const isAboutFailingChannel = (
  alert: AlertWording & { condition: string },
  channelId: string,
): boolean => alert.condition === "channels" && listReasons(alert).includes(channelId);
