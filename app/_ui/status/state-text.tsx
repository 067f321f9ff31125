import type { ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import css from "./state.module.css";
import { getStateSpec, isRunningState, type StateName } from "./states.ts";

type Props = {
  state: StateName;
  /** Replaces the state's text, for example with the time of the verification. */
  word?: ReactNode;
  /** Gray text after the state. */
  detail?: ReactNode;
  small?: boolean;
  className?: string;
};

/** A state as icon and colored text, for tables. */
export function StateText({ state, word, detail, small = false, className }: Props) {
  const spec = getStateSpec(state);
  return (
    <span
      className={joinClassNames(css.text, className)}
      data-tone={spec.tone}
      data-small={small || undefined}
    >
      <spec.icon aria-hidden className={isRunningState(state) ? "spin" : undefined} />
      {word ?? spec.word}
      {detail !== undefined && detail !== null && <span className={css.detail}>{detail}</span>}
    </span>
  );
}

/** Only the icon of a state. Set `label` unless the text is beside it. */
export function StateIcon({ state, size = 16, label }: { state: StateName; size?: number; label?: string }) {
  const spec = getStateSpec(state);
  const tone = `c-${spec.tone}`;
  const ariaProps = label === undefined ? { "aria-hidden": true } : { role: "img", "aria-label": label };
  return <spec.icon {...ariaProps} size={size} className={isRunningState(state) ? `${tone} spin` : tone} />;
}
