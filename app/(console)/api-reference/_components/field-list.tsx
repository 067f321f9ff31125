import { IconChevronRight } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { ApiSchemaField } from "../_lib/schema-fields.ts";
import css from "./reference.module.css";

type Props = {
  fields: readonly ApiSchemaField[];
  label: string;
  /** Fields of a response are always present unless marked. Most fields of a request are optional. */
  isAnswer?: boolean;
  describeLocation?: (field: ApiSchemaField) => string;
};

/** Fields with their types. Nested fields fold open. */
export function FieldList({ fields, label, isAnswer = false, describeLocation }: Props) {
  return (
    <ul className={css.fields} aria-label={label}>
      {fields.map((field) => (
        <li key={field.name}>
          {field.children.length === 0 ? (
            <div className={css.field}>
              <Name field={field} />
              <What field={field} isAnswer={isAnswer} location={describeLocation?.(field)} />
            </div>
          ) : (
            <details className={css.nested}>
              <summary className={`focus-inside ${css.field}`}>
                <Name field={field}>
                  <IconChevronRight size={12} aria-hidden />
                </Name>
                <What field={field} isAnswer={isAnswer} location={describeLocation?.(field)} />
              </summary>
              <FieldList fields={field.children} label={`Fields of ${field.name}`} isAnswer={isAnswer} />
            </details>
          )}
        </li>
      ))}
    </ul>
  );
}

function Name({ field, children }: { field: ApiSchemaField; children?: ReactNode }) {
  return (
    <span className={css.name}>
      <code>{field.name}</code>
      {children}
    </span>
  );
}

type WhatProps = { field: ApiSchemaField; isAnswer: boolean; location: string | undefined };

function What({ field, isAnswer, location }: WhatProps) {
  const need = isAnswer ? (field.required ? undefined : "optional") : field.required ? "needed" : undefined;
  const facts = [location, need, ...field.notes].filter((fact) => fact !== undefined);
  return (
    <span className={css.what}>
      <code>{field.type}</code>
      {facts.length > 0 && ` ${facts.join(", ")}`}
    </span>
  );
}
