import { Note } from "#app/_ui/status/note.tsx";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import type { Effect } from "#core/backup/retention/contract.ts";
import { countOf } from "#core/kernel/words.ts";

type Props = {
  effect: Effect;
  /** Whether the form has unsaved changes. */
  isChanged: boolean;
  /** The noun in singular and plural. */
  words: readonly [one: string, several: string];
};

/** The effect of retention rules on existing snapshots or copies. */
export function EffectNote({ effect: { deleted, freedBytes, kept }, isChanged, words }: Props) {
  if (deleted === 0) {
    return (
      <Note tone="good" title={isChanged ? "Saving won't delete anything." : "Nothing is due for deletion."}>
        {`${countOf(kept, ...words)} will be kept.`}
      </Note>
    );
  }
  const what = `${countOf(deleted, ...words)}, ${formatBytes(freedBytes)}`;
  return (
    <Note
      tone="warn"
      title={
        isChanged
          ? `Retention will delete ${what} one hour after you save.`
          : `Retention will soon delete ${what}.`
      }
    >
      {formatNumber(kept)} will be kept.{isChanged && " You can change the rules until then."}
    </Note>
  );
}
