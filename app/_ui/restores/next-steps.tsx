import type { ReactNode } from "react";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { ExplainedStep } from "#core/restore/verdict/contract.ts";
import classes from "./restore-page.module.css";

/** Steps that Consul doesn't do itself after a restore. */
export function StepsAfterRestore({
  steps,
  isUnproven = false,
  children,
}: {
  steps: readonly ExplainedStep[];
  isUnproven?: boolean;
  /** Items that come before the steps. */
  children?: ReactNode;
}) {
  if (steps.length === 0 && children === undefined) return null;
  return (
    <Panel>
      <PanelHeader title={isUnproven ? "If the data was replaced" : "Next steps"} />
      <ol className={`lines ${classes.nextSteps}`}>
        {children}
        {steps.map((step) => (
          <li key={step.title}>
            <div className="med">{step.title}</div>
            <p className="t2">
              {step.text} <ManualLink href={step.manual} about={step.title} />
            </p>
            {step.command !== null && (
              <CliStrip command={step.command} label={`Copy command: ${step.title}`} />
            )}
          </li>
        ))}
      </ol>
    </Panel>
  );
}
