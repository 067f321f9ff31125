import type { ReactNode } from "react";
import { CopyButton } from "../controls/copy-button.tsx";
import { Panel } from "../layout/panel.tsx";
import { Glyph } from "../status/glyph.tsx";
import { type BadgeSpec, states } from "../status/states.ts";
import css from "./restore-page.module.css";

type Props = {
  label: string;
  state: Pick<BadgeSpec, "name" | "tone">;
  title: string;
  meaning: ReactNode;
  /** The exact error, for a bug report. */
  errorText: string | null;
  /** Warnings and progress. */
  children?: ReactNode;
  actions?: ReactNode;
  /** Rows at the end, from edge to edge. */
  list?: ReactNode;
};

/** The outcome of a restore or a drill in one sentence, with the next actions. */
export function ResultPanel({ label, state, title, meaning, errorText, children, actions, list }: Props) {
  return (
    <Panel aria-label={label}>
      <div className={css.result}>
        <div className={css.outcome}>
          <Glyph tone={state.tone} icon={states[state.name].icon} size="lg" />
          <div className="grow">
            <h2>{title}</h2>
            {meaning !== "" && <p>{meaning}</p>}
          </div>
        </div>
        {errorText !== null && (
          <div className={css.error}>
            <pre className="grow">{errorText}</pre>
            <CopyButton text={errorText} label="Copy details" />
          </div>
        )}
        {children}
        <div className={css.actions}>{actions}</div>
      </div>
      {list}
    </Panel>
  );
}
