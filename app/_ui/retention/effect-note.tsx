import { Note } from "#app/_ui/status/note.tsx";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

type Props = {
  effect: RetentionEffect;
  /** How many of the kept ones expire within a day, where that is known. */
  expiring?: number;
  /** Whether the form has unsaved changes. */
  isChanged: boolean;
  /** The noun in singular and plural. */
  words: readonly [one: string, several: string];
};

/** The effect of retention rules on existing snapshots or copies. */
export function RetentionEffectNote(props: Props) {
  const { tone, title, text } = describeRetentionEffect(props);
  return (
    <Note tone={tone} title={title}>
      {text}
    </Note>
  );
}

export function describeRetentionEffect({
  effect: { deleted, freedBytes, kept, held },
  expiring = 0,
  isChanged,
  words,
}: Props): { tone: "good" | "idle" | "warn"; title: string; text: string } {
  const soon =
    expiring === 0 ? "" : ` for now, and ${formatNumber(expiring)} of them will expire within a day`;
  const onHold =
    held === 0
      ? ""
      : ` ${formatNumber(held)} of them will be deleted once ${held === 1 ? "its hold ends" : "their holds end"}.`;
  if (deleted === 0) {
    return {
      tone: held > 0 ? "warn" : expiring === 0 ? "good" : "idle",
      title: isChanged
        ? `Saving won't delete anything${held === 0 ? "" : " yet"}.`
        : "Nothing is due for deletion.",
      text: `${formatCountWithNoun(kept, ...words)} will be kept${soon}.${onHold}`,
    };
  }
  const deletedText = `${formatCountWithNoun(deleted, ...words)} (${formatBytes(freedBytes)})`;
  return {
    tone: "warn",
    title: isChanged
      ? `Retention will delete ${deletedText} one hour after you save.`
      : `Retention will soon delete ${deletedText}.`,
    text: `${formatNumber(kept)} will be kept${soon}.${onHold}${isChanged ? " You can change the rules during that hour." : ""}`,
  };
}
