import { type Icon, IconAlertTriangle, IconCheck, IconCircle, IconX } from "@tabler/icons-react";
import type { ReactNode } from "react";
import css from "./phases.module.css";

export type PhaseState = "done" | "run" | "wait" | "bad" | "warn";
export type Phase = {
  key: string;
  what: ReactNode;
  state: PhaseState;
  /** The icon while the step waits or runs; completed and failed steps have their own. */
  icon?: Icon;
  /** On the right: duration or progress. */
  when?: ReactNode;
  more?: ReactNode;
};

const spoken: Record<PhaseState, string> = {
  done: "done",
  run: "in progress",
  wait: "not started",
  bad: "failed",
  warn: "warning",
};

/** The steps of a long action. Put at most one into an `aria-live="polite"` region. */
export function Phases({ phases }: { phases: readonly Phase[] }) {
  return (
    <ol className={css.phases}>
      {phases.map((phase) => {
        const Picture = choosePhaseIcon(phase);
        return (
          <li
            key={phase.key}
            className={css.phase}
            data-state={phase.state}
            aria-current={phase.state === "run" ? "step" : undefined}
          >
            <span className={css.dot}>
              <Picture aria-hidden />
            </span>
            <span className={css.what}>
              {phase.what}
              <span className="sr-only">, {spoken[phase.state]}</span>
            </span>
            <span className={css.when}>{phase.when}</span>
            {phase.more !== undefined && <div className={css.more}>{phase.more}</div>}
          </li>
        );
      })}
    </ol>
  );
}

function choosePhaseIcon(phase: Phase): Icon {
  switch (phase.state) {
    case "done":
      return IconCheck;
    case "bad":
      return IconX;
    case "warn":
      return IconAlertTriangle;
    case "run":
    case "wait":
      return phase.icon ?? IconCircle;
    default:
      return phase.state satisfies never;
  }
}
