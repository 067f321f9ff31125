import { Fragment, type ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import css from "./facts.module.css";

export type LabeledValue = { label: ReactNode; value: ReactNode; key?: string };

type Props = {
  facts: readonly LabeledValue[];
  align?: "left" | "right";
  columns?: 1 | 2;
  className?: string;
};

/** Names and values, values at the right. `columns={2}` puts two facts on a line from 768 px on. */
export function FactList({ facts, align = "right", columns = 1, className }: Props) {
  return (
    <dl className={joinClassNames(css.facts, className)} data-align={align} data-columns={columns}>
      {facts.map((fact, index) => (
        <Fragment key={fact.key ?? (typeof fact.label === "string" ? fact.label : index)}>
          <dt>{fact.label}</dt>
          <dd>{fact.value}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
