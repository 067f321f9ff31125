import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { showToast } from "#app/_ui/status/toast.ts";
import type { ChannelView, SaveChannelInput } from "#core/monitoring/alerts/contract.ts";
import { saveChannel, testChannel } from "../actions.ts";
import { fetchChannel } from "./channel-draft.ts";

/** Saves the channel of a form, and can test it. After a failed test, the form stays open and edits the saved channel. */
export function useSaveAndTestChannel(
  input: SaveChannelInput,
  onDone: () => void,
  check: { mergeAndThrowOnConflict: () => Promise<void>; setSaved: (channel: ChannelView) => void },
) {
  const [saved, setSaved] = useState<{ id: string } | null>(null);
  const [hasFailedTest, setHasFailedTest] = useState(false);

  const save = useActionAndRefresh<object, { tests: boolean }>(async ({ tests }) => {
    setHasFailedTest(false);
    await check.mergeAndThrowOnConflict();
    const result = await saveChannel({ ...input, ...saved });
    // Until the approval, a test would go to the old recipient.
    if (!result.ok || toastIfAwaitingApproval(result.data) || !tests) return result;
    const channel = { id: result.data.id };
    setSaved(channel);
    const [test, current] = await Promise.all([
      testChannel(channel),
      fetchChannel(channel).catch(() => undefined),
    ]);
    // Otherwise, the next save would take this one for another user's change.
    if (!test.ok && current !== undefined) check.setSaved(current);
    setHasFailedTest(!test.ok);
    if (test.ok) showToast({ tone: "good", title: "Channel saved, and test notification delivered." });
    return test;
  }, onDone);
  return { save, hasFailedTest };
}
