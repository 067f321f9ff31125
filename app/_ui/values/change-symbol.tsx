import css from "../status/sign.module.css";
import type { UiTone } from "../status/states.ts";

type Props = {
  sign: string;
  tone: Extract<UiTone, "good" | "warn" | "bad" | "idle">;
  /** The meaning of the sign; leave it out if the row contains the same text. */
  word?: string;
};

/** Plus, tilde or minus, in the color of the change. */
export function ChangeSymbol({ sign, tone, word }: Props) {
  if (word === undefined) {
    return (
      <span className={css.sign} data-tone={tone} aria-hidden>
        {sign}
      </span>
    );
  }
  return (
    <span className={css.sign} data-tone={tone} title={word}>
      <span aria-hidden>{sign}</span>
      <span className="sr-only">{word}: </span>
    </span>
  );
}
