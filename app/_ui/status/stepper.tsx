import { IconCheck } from "@tabler/icons-react";
import css from "./stepper.module.css";

type Props = {
  steps: readonly string[];
  /** The index of the current step, from 0; `steps.length` if all are completed. */
  active: number;
};

/** The current step of a form with several pages. It isn't clickable. */
export function Stepper({ steps, active }: Props) {
  return (
    <ol className={css.stepper} aria-label="Steps">
      {steps.map((name, index) => {
        const state = index < active ? "done" : index === active ? "on" : "wait";
        return (
          <li
            key={name}
            className={css.step}
            data-state={state}
            aria-current={state === "on" ? "step" : undefined}
          >
            <span className={css.number}>
              {state === "done" ? <IconCheck aria-label="Done:" /> : index + 1}
            </span>
            <span className={css.name}>{name}</span>
          </li>
        );
      })}
    </ol>
  );
}
